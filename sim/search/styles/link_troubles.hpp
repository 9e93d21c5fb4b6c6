// Keeps what a style has drawn for links to the troubles that the search allows: loss, delay, reordering, duplicates.
#pragma once

#include "sim/search/styles/draft.hpp"

namespace sim {

// Little bandwidth counts as delay. A link that loses everything is a partition too.
LinkPatch allowed_part(const Draft& draft, LinkPatch patch);

// `given` with the allowed values of `drawn`.
LinkModel allowed_network(const Draft& draft, LinkModel given, const LinkModel& drawn);

// Of all faults of links. Those of which nothing is left are dropped.
void keep_allowed_link_troubles(Draft& draft);

}  // namespace sim
