// How events come into the order, are committed and delivered. Rules that need several parts of a node; which role it
// has may change (core/node/node_parts.hpp), elections are not known here.
#pragma once

#include <span>

#include "core/node/node_parts.hpp"

namespace core {

// Leader: appends events to the log and sends them to all.
void order_events(NodeParts& node, const Context& c, const std::vector<EventRef>& events);
// Leader: the other voters could go on by themselves. Enough of them have their memory, keep up with the log, and have
// been heard since this was first asked.
bool can_spare(NodeParts& node, const Context& c, Member leaver);
// Leader: gives the member a vote, or takes it away. Nothing happens if that cannot be done now: it is asked again.
void change_vote(NodeParts& node, const Context& c, Member member, bool votes);
// Leader: commits and delivers what a quorum holds by now.
void commit_held(NodeParts& node, const Context& c);
// Sends this node's own events to the leader, which may be the node itself.
void submit_pending(NodeParts& node, const Context& c);

// Follower: takes entries of the leader, or of a node that answers for it.
void on_order(NodeParts& node, const Context& c, const Order& m);
// Follower: a heartbeat reports how far the log of the leader reaches and what is committed.
void on_log_end(NodeParts& node, const Context& c, Member from, const Heartbeat& m);
// Follower or claimant: takes a piece of a snapshot. True: this log has all that the snapshot covers.
bool on_snapshot_piece(NodeParts& node, const Context& c, Member from, const StateSync& m);

// Delivers what earlier processes of the node have delivered.
void deliver_again(NodeParts& node, const Context& c);

// Takes entries that connect to the log. False: they are refused, since they would replace a committed one.
bool accept_entries(NodeParts& node, const Context& c, std::span<const Entry> entries);
// This log is known to equal the leader's up to `seq`.
void match(NodeParts& node, const Context& c, Seq seq);

void start_applications(NodeParts& node, const Context& c);
// Submits what the applications propose.
void ask_applications(NodeParts& node, const Context& c);
bool takes_events(const NodeParts& node);
// `gathers`: the caller will call submit_pending().
EventId submit(NodeParts& node, const Context& c, Submission submission, bool gathers = false);

}  // namespace core
