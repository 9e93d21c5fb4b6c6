#include "net/member/submissions.hpp"

#include <utility>

#include "core/client/answers.hpp"
#include "core/group/names.hpp"
#include "core/node/causes.hpp"

namespace tools {
namespace {

// Returns what is wrong with a cause; empty: nothing.
std::string add_causes(Session& session, const std::vector<std::string>& causes, core::Submission& submission) {
  for (const std::string& cause : causes) {
    const std::optional<core::EventId> id = core::event_named(session.config(), cause);
    if (!id || id->number == 0 || id->number >= core::kCounterLimit || id->internal() || id->of_client())
      return "cause \"" + cause + "\": is not the id of an event of a member";
    const core::CauseReport report =
        core::check_causes(session.engine()->node().parts(), session.config(), session.self(), {&*id, 1});
    if (report.state == core::CauseReport::State::impossible) return "cause \"" + cause + "\": " + report.reason;
    submission.depends_on.push_back(*id);
  }
  return "";
}

}  // namespace

using Outcome = bellwether::Decision::Outcome;

void OwnSubmissions::submit_to(Session& session) {
  net::Engine& engine = *session.engine();
  while (!queued_.empty()) {
    const bellwether::Event& event = queued_.front().event;
    core::Submission submission{{}, event.type, event.payload};
    const std::string wrong = add_causes(session, queued_.front().causes, submission);
    const core::EventId id = wrong.empty() ? engine.step(std::move(submission)) : core::EventId{};
    OwnEvent own = std::move(queued_.front());
    queued_.pop_front();
    const core::Participation& node = engine.node().parts().participation;
    if (id.number != 0)
      undecided_.emplace(id, std::move(own));
    else if (!wrong.empty())
      own.on_decision({Outcome::rejected, 0, wrong});
    else if (node.divergence())
      own.on_decision({Outcome::rejected, 0, "this member " + *node.divergence()});
    else
      own.on_decision(
          {Outcome::rejected, 0, node.retiring() || node.leaving() || engine.stopped() ? "stopping" : "overloaded"});
  }
}

void OwnSubmissions::on_record(const core::Node& node, const core::Record& record) {
  if (undecided_.empty()) return;
  results_.on(record);
  if (record.kind == core::Kind::ack) decide(record.id, {Outcome::applied, record.seq, "", results_.of(record.seq)});
  if (record.kind == core::Kind::reject) decide(record.id, {Outcome::rejected, 0, record.more->text});
  if (record.kind == core::Kind::snapshot)
    for (const auto& [id, own] : undecided_)
      if (core::is_ordered(node, id)) covered_.push_back(id);
  // A node whose disk has gone back unnoticed gives its events numbers that others have had.
  if (const auto own = record.kind == core::Kind::deliver ? undecided_.find(record.id) : undecided_.end();
      own != undecided_.end() &&
      (own->second.event.type != record.event->type || own->second.event.payload != record.event->payload))
    decide(record.id,
           {Outcome::rejected, 0, "another event has its id: this member's directory has gone back in time"});
}

void OwnSubmissions::acknowledge_covered() {
  for (const core::EventId id : std::exchange(covered_, {})) decide(id, {Outcome::applied});
}

void OwnSubmissions::decide(core::EventId id, const bellwether::Decision& decision) {
  if (auto own = undecided_.extract(id)) own.mapped().on_decision(decision);
}

void OwnSubmissions::abandon_undecided(const std::string& reason) {
  covered_.clear();
  while (!undecided_.empty()) decide(undecided_.begin()->first, {Outcome::unknown, 0, reason});
}

void OwnSubmissions::reject_queued(const std::string& reason) {
  while (!queued_.empty()) {
    const OwnEvent own = std::move(queued_.front());
    queued_.pop_front();
    own.on_decision({Outcome::rejected, 0, reason});
  }
}

}  // namespace tools
