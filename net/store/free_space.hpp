// Gives the unused pages of a database back to the file system.
#pragma once

#include "net/store/sqlite.hpp"

namespace net {

// Rebuilds the database of an older release, which cannot shrink. On a full disk it stays as it is.
void make_shrinkable(Sqlite& database);

// Shrinks it a little. False: it has no more free pages than it will soon need.
bool shrink_by_a_step(Sqlite& database);

}  // namespace net
