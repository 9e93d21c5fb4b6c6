// The passes that make a scenario smaller. Each one tries its changes until none of them helps any more.
#pragma once

#include "sim/search/shrinking/shrink_search.hpp"

namespace sim {

void expect_no_more(ShrinkSearch& search);   // `expect` with its default values
void cut_duration(ShrinkSearch& search);     // to a round time
void leave_out_parts(ShrinkSearch& search);  // loads, faults, membership changes, events and fates, many at once first
void leave_out_idle_faults(ShrinkSearch& search);  // all at once that never strike, or change no link
void leave_out_stretches(ShrinkSearch& search);     // of the time of a test, which makes all later runs cheaper
void leave_out_steps(ShrinkSearch& search);
void leave_out_pairs(ShrinkSearch& search);  // parts that can only go together, such as a crash and its restart
void inject_at_times(ShrinkSearch& search);  // faults that wait for a record get a time instead
// Leaves out a part together with the messages that it causes, so the `nth` of later messages becomes smaller.
void leave_out_and_recount(ShrinkSearch& search);
void leave_out_nodes(ShrinkSearch& search);
void thin_loads(ShrinkSearch& search);       // shorter, with fewer submissions, and finally as single events
void thin_dispatch(ShrinkSearch& search);    // fewer clients, fewer crashes, default times
void simplify_group(ShrinkSearch& search);   // default settings, timing, names and ids
void simplify_lights(ShrinkSearch& search);  // fewer intersections, default plan
void simplify_network(ShrinkSearch& search);
void simplify_faults(ShrinkSearch& search);  // fewer targets, fewer keys, simpler kinds
void join_faults(ShrinkSearch& search);      // two faults that can be written as one
void simplify_events(ShrinkSearch& search);  // sizes, causes
void stop_at_failure(ShrinkSearch& search);  // clients ask nothing after the wrong answer
void keep_last_faults(ShrinkSearch& search);  // before the failure, with many other changes at once
void list_requests(ShrinkSearch& search);    // to programs: single ones in place of random ones
void leave_out_causes(ShrinkSearch& search);  // of all events of a test
void thin_test(ShrinkSearch& search);        // fewer random requests to programs
void simplify_races(ShrinkSearch& search);   // no bursts of requests, the usual switches of threads
void narrow_switches(ShrinkSearch& search);  // of threads; last, since each change of a time draws other switches
void shorten_gaps(ShrinkSearch& search);     // less time between two events
void round_times(ShrinkSearch& search);
void round_end(ShrinkSearch& search);      // of a test, even if that makes it a little longer
bool name_messages(ShrinkSearch& search);  // in place of rates of loss and duplication; false: nothing has changed
// If many parts are left, tries random smaller scenarios with other seeds. `network`: as it was before shrinking.
// False: it has found none.
bool search_again(ShrinkSearch& search, const LinkModel& network);

// The test with all requests of its run as single ones, and with only those that contradict each other.
std::vector<Scenario> with_listed_requests(const Scenario& scenario);
// With `for` in place of `heal` and `calm`, so that each fault can be left out alone.
Scenario with_own_ends(Scenario out);

}  // namespace sim
