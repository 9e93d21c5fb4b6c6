// This directory is so large a unit that g++ uses up its budget for inlining, and then calls even the smallest
// functions. So the three functions that a message passes have all their calls inlined, except those of rare work,
// which is marked `noinline`. With link-time optimisation that would inline all of the judge, and the link would
// not end, so CMake allows it only where it knows that there is none.
#pragma once

#ifdef BELLWETHER_MAY_FLATTEN
#define BELLWETHER_FLATTEN [[gnu::flatten, gnu::noinline]]
#else
#define BELLWETHER_FLATTEN
#endif
