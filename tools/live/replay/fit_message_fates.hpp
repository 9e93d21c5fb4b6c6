// Makes a simulated run as similar to the live one as possible, by the fates of its messages. Simulated nodes take no
// time for their work and their timers are never late, so now and then they send a message more or less than the live
// ones. From then on the nth message is not the live nth message. So the scenario is run several times: each time, the
// messages get the fates of the live messages that were sent at about the same time in the last try. The best try
// counts.
#pragma once

#include "tools/live/replay/message_deliveries.hpp"
#include "tools/live/replay/similarity.hpp"

namespace tools {

// Sets the fates of the scenario's messages. Throws CutShort after Ctrl-C.
void fit_message_fates(sim::Scenario& scenario, const MessageDeliveries& messages, const RunSummary& live);

}  // namespace tools
