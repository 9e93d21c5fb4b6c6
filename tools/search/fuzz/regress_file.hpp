// Writes a failure as a scenario file for people: it fails until the bug is fixed, and then guards against it.
#pragma once

#include <string>

#include "tools/search/fuzz/shrink_failure.hpp"

namespace tools {

// How large it is: "3 nodes, 2 faults, 1 send"; without the parts that the scenario does not have.
std::string size_in_words(const sim::Scenario& scenario);

// Whether the scenario is 1-minimal, or shrinking ended before that was shown.
std::string minimality_in_words(const sim::Shrunk& shrunk);

// "fails with 4 of the seeds 1..10"
std::string seeds_in_words(unsigned failing);

// Writes the file, and replaces an existing one. A comment says what fails, how small the scenario is, what led to the
// failure, and how to run it. Throws BadInput if it cannot be written. Also if the scenario would not fail in the same
// way when it is read again; then nothing is written. If these runs are interrupted, the comment is brief.
void write_regress_file(const ShrinkResult& result, const std::string& program, const std::string& path);

// Shrinks, and keeps the smallest scenario so far in the file. `request.time` limits all runs of programs.
// See shrink_failure().
std::optional<ShrinkResult> shrink_into_file(ShrinkRequest request, const std::string& program,
                                             const std::string& path);

}  // namespace tools
