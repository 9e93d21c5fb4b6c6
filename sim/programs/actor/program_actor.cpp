#include "sim/programs/actor/program_actor.hpp"

#include <algorithm>
#include <cstring>
#include <string_view>
#include <utility>

#include "core/base/bad_input.hpp"
#include "core/group/names.hpp"
#include "sim/base/text/excerpt.hpp"
#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/programs/actor/cause_of_end.hpp"
#include "sim/scenario/program_names.hpp"

namespace tools {
namespace {

// Lines of clients count from 1.
constexpr std::uint64_t kFirstId = 1'000'000'000;
constexpr std::size_t kMaxQuoted = 300;

// To whom a line goes, if that can be told without reading all of it.
std::optional<std::string_view> destination_in(std::string_view line) {
  constexpr std::string_view kKey = R"("dest")";
  const std::size_t key = line.find(kKey);
  if (key == line.npos || line.find(kKey, key + 1) != line.npos || line.find('\\') != line.npos) return std::nullopt;
  const std::size_t begin = line.find_first_not_of(" :", key + kKey.size());
  if (begin == line.npos || line[begin] != '"') return std::nullopt;
  return line.substr(begin + 1, line.find('"', begin + 1) - begin - 1);
}

}  // namespace

ProgramActor::~ProgramActor() {
  if (!process_) return;
  for (const std::string& warning : process_->warnings()) output_.warn(as_utf8(warning));
  if (output_.on_end) output_.on_end(self_);
}

void ProgramActor::start(core::Instant now, core::Effects& out) {
  options_.started = now;
  try {
    process_ = start_process(options_);
  } catch (const ProgramError& error) {
    throw BadInput("bellwether: " + std::string{error.what()});
  }
  run(now, out);
}

void ProgramActor::set_wall_clock(core::Duration ahead) {
  options_.wall_clock_ahead = ahead;
  if (process_) process_->set_wall_clock(ahead);
}

void ProgramActor::on_message(core::Instant now, const core::Message& message, core::Effects& out) {
  if (const auto* foreign = std::get_if<core::ProgramMessage>(&message.body)) write_message(message.from, *foreign);
  run(now, out);
}

void ProgramActor::on_timers(core::Instant now, core::Effects& out) {
  if (own_due_ <= now) {
    for (const core::ProgramMessage& own : std::exchange(own_messages_, {})) write_message(self_, own);
    own_due_ = core::Instant::never();
  }
  run(now, out);
}

core::Instant ProgramActor::next_timer() const {
  return process_ ? std::min(process_->next_wakeup(), own_due_) : core::Instant::never();
}

void ProgramActor::on_device(core::Instant now, std::string_view report, core::Effects& out) {
  write_line(std::string{report});
  run(now, out);
}

void ProgramActor::write_line(std::string line) {
  last_line_ = line;
  process_->write_line(std::move(line));
}

void ProgramActor::write_message(core::Member from, const core::ProgramMessage& message) {
  const std::string& source = message.source.empty() ? group_.members[from].name : message.source;
  write_line("{\"id\":" + std::to_string(kFirstId + ++lines_) + ",\"src\":\"" + source + "\",\"dest\":\"" +
             group_.members[self_].name + "\",\"body\":" + message.body + "}");
}

void ProgramActor::run(core::Instant now, core::Effects& out) {
  if (output_.on_step) output_.on_step();
  if (output_.stopped) return out.fact(core::Record{.kind = core::Kind::crash, .node = self_});
  const std::vector<std::string> lines = process_->run(now);
  for (const NodeProcess::LogLine& line : process_->take_log()) record_log({self_, line.at, line.text}, output_, out);
  for (const std::string& line : lines) {
    core::Hasher text;
    text.text(line);
    output_.printed.push_back({self_, now, text.digest()});
    output_.count_printed(now, line.size());
    output_.advise_on(line);
    pass_on(line, now, out);
  }
  if (const auto end = process_->ended())
    report_end(now, *end, out);
  else if (!lines.empty() && output_.is_storm(now))
    stop("message-storm", stop_storm(now, last_line_, output_), out);
}

// Clients and services also get what is wrong with a line: they tell. So what is for them is not read here.
void ProgramActor::pass_on(const std::string& line, core::Instant now, core::Effects& out) {
  if (const auto name = destination_in(line); name && !core::member_named(group_, *name)) return out.command({line});
  const NodeLine read = read_line(mark_long_integers(line));
  const core::Member to =
      read.message ? core::member_named(group_, read.message->dest).value_or(core::kNobody) : core::kNobody;
  if (to == core::kNobody || !read.rule.empty()) out.command({line});
  if (to == core::kNobody) return;
  core::ProgramMessage message{type_in(read.message->body), body_text(read.message->body)};
  // A node may pass on the message of another, so that the answer goes straight there.
  const std::string& source = read.message->src;
  if (core::member_named(group_, source) || sim::is_client_or_service(source)) message.source = source;
  if (to == self_) {
    own_messages_.push_back(std::move(message));
    own_due_ = std::min(own_due_, now + kToItself);
  } else {
    out.send(to, out.make(self_, std::move(message), now));
  }
}

void ProgramActor::report_end(core::Instant now, const NodeProcess::End& end, core::Effects& out) const {
  const sim::CrashCause cause = program::cause_of_end(output_, self_, now, end);
  for (const std::string& line : output_.last_words(self_)) output_.advise_on(line);
  const bool is_named = !cause.message.empty();
  std::string how = group_.members[self_].name + " " + way_of(end) + " at " + sim::in_seconds(now) +
                    (is_named ? ": " + cause.text() : "") + program::frames_text(cause);
  const std::string gap = is_named || !cause.frames.empty() ? "\n  " : "; ";
  if (!last_line_.empty()) how += gap + "the last line for it was " + cut(last_line_, kMaxQuoted);
  if (!cause.other_lines.empty())
    how += gap + (is_named ? "its other last lines on stderr:" : "the end of its stderr:") +
           program::other_lines_text(cause);
  else if (!is_named)
    how += gap + "it wrote nothing to stderr";
  out.fact(core::Record{.kind = core::Kind::violation, .node = self_},
           core::Details{.text = "program-ended", .detail = how, .fact = signature_of(cause, now, end)});
  out.fact(core::Record{.kind = core::Kind::crash, .node = self_});
}

// A program may end in one place for many reasons, or print only a line of its own, so its words count too.
std::string ProgramActor::signature_of(const sim::CrashCause& cause, core::Instant now,
                                       const NodeProcess::End& end) const {
  const std::string words = sim::lasting_words(cause.message);
  if (!cause.frames.empty()) return cause.frames.front() + (words.empty() ? "" : ": " + words);
  if (!cause.message.empty()) return cause.signature();
  if (!end.reason.empty()) return sim::lasting_words(end.reason);
  const std::vector<std::string> lines = program::recent_lines(output_, self_, now);
  if (lines.empty() || end.signal != 0) return way_of(end);
  return way_of(end) + ": " + cut(sim::lasting_words(lines.back()), kMaxQuoted);
}

std::string stop_storm(core::Instant now, std::string_view last_input, ProgramOutput& output) {
  output.stopped = true;
  const bool large = output.bytes_in_second > ProgramOutput::kStormBytes;
  return "and the others printed " + (large ? "128 MB" : std::to_string(ProgramOutput::kStorm) + " lines") +
         " within a second, and were stopped at " + sim::in_seconds(now) +
         ". Do they pass on what they have seen before, or answer answers? " + "The last line for this node was " +
         cut(std::string{last_input}, kMaxQuoted);
}

void record_log(ProgramOutput::LogLine line, ProgramOutput& output, core::Effects& out) {
  output.logged += line.text.size() + ProgramOutput::kEachLogLine;
  if (output.logged > ProgramOutput::kMostLog)
    return output.warn("the programs have written 64 MB to stderr; the rest is left out");
  line.text = as_utf8(line.text);
  out.fact(core::Record{.kind = core::Kind::log, .node = line.node}, core::Details{.text = line.text});
  if (output.observe) output.observe(line.node, line.text, out);
  output.add_log(std::move(line));
}

void ProgramActor::stop(const std::string& rule, const std::string& detail, core::Effects& out) const {
  stop_node(self_, rule, group_.members[self_].name + " " + detail, out);
}

void stop_node(core::Member node, const std::string& rule, const std::string& detail, core::Effects& out) {
  out.fact(core::Record{.kind = core::Kind::violation, .node = node}, core::Details{.text = rule, .detail = detail});
  out.fact(core::Record{.kind = core::Kind::crash, .node = node});
}

std::string way_of(const NodeProcess::End& end) {
  if (!end.reason.empty()) return end.reason;
  if (end.signal == 0) return "ended by itself with exit code " + std::to_string(end.code);
  return "was killed by signal " + std::to_string(end.signal) + " (" + strsignal(end.signal) + ")";
}

}  // namespace tools
