// The messages on which a program has probably acted. Its protocol is unknown, so they are chosen by time and text.
#pragma once

#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

// A `recv` with contents: not the opening or closing of a connection.
bool brings_data(const core::Record& record);

// The `recv` records, from `from` on: the newest of each peer that was heard shortly before the record. For a delivery,
// the newest that has the text of the event, if any has.
std::vector<RecordIndex> deciding_messages(const CausalGraph& graph, RecordIndex record, RecordIndex from);

// For a `send`, `recv` or `drop`: the `send` that the program made, not one that TCP has repeated.
RecordIndex first_transmission(const CausalGraph& graph, RecordIndex message);

// "text" or "sockets" of the record of a packet; "": it has none.
std::string packet_field(const core::Details& packet, std::string_view key);

}  // namespace tools
