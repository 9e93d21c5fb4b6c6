#include "net/status/tail_feed.hpp"

#include <charconv>

#include "net/secure/mac.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

namespace {

// Nothing: the request is wrong. 0: it names no event.
std::optional<core::Seq> first_wanted(const net::FeedRequest& request) {
  const bool resumes = !request.last_event_id.empty();
  if (!resumes && request.query.empty()) return 0;
  if (!resumes && !request.query.starts_with("from=")) return std::nullopt;
  const std::string_view digits = resumes ? request.last_event_id : request.query.substr(5);
  core::Seq seq = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), seq);
  if (error != std::errc{} || end != digits.data() + digits.size()) return std::nullopt;
  return resumes ? seq + 1 : seq;
}

struct TailFeed {
  const net::NodeApi& node;
  core::Seq next;
  const std::string& token;
  std::string shown = token;
  bool gone = false;

  std::optional<std::string> operator()() {
    if (gone || shown != token) return std::nullopt;
    if (!node.unavailable_because().empty()) return "";
    const net::Json answer = node.events_from(next);
    gone = answer["type"] == "GONE";
    if (gone) return "event: gone\ndata: " + net::dumped(answer) + "\n\n";
    std::string text;
    for (const net::Json& event : answer["events"]) {
      text += "id: " + event["seq"].dump() + "\ndata: " + net::dumped(event) + "\n\n";
      next = event["seq"].get<core::Seq>() + 1;
    }
    return text;
  }
};

}  // namespace

std::variant<net::HttpFeed, net::HttpAnswer> open_tail(const net::NodeApi& node, const std::string& token,
                                                       const net::FeedRequest& request) {
  if (!token.empty() && !net::same_secret(request.authorization, "Bearer " + token))
    return net::HttpAnswer{403, "text/plain", "403: send the token of clients, as `Authorization: Bearer TOKEN`.\n"};
  const auto first = first_wanted(request);
  if (!first) return net::HttpAnswer{400, "text/plain", "400: give a sequence number, as in /tail?from=1\n"};
  return TailFeed{node, *first, token};
}

}  // namespace tools
