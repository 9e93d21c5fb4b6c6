#include "sim/programs/output/node_numbers.hpp"

#include <algorithm>
#include <cctype>

#include "sim/scenario/servers.hpp"

namespace sim {
namespace {

// How likely a placeholder is to be the number by which the servers know each other. After a digit, as in 700{number},
// it is part of another number, and does not count.
enum class NumberUse : std::uint8_t { none, in_word, by_itself };

NumberUse use_of(std::string_view placeholder, const std::string& text) {
  NumberUse use = NumberUse::none;
  for (std::size_t at = text.find(placeholder); at != std::string::npos; at = text.find(placeholder, at + 1)) {
    const auto before = static_cast<unsigned char>(at == 0 ? ' ' : text[at - 1]);
    if (std::isdigit(before) != 0 || before == '$') continue;
    const bool in_word =
        std::isalpha(before) != 0 || std::string_view{"-_./"}.find(static_cast<char>(before)) != std::string_view::npos;
    use = std::max(use, in_word ? NumberUse::in_word : NumberUse::by_itself);
  }
  return use;
}

// All that the servers are told.
std::string given_to_servers(const Scenario& scenario) {
  std::string text;
  if (!scenario.servers) return text;
  for (const ServerSetup& node : scenario.servers->nodes) {
    for (const auto* commands : {&node.commands, &node.setup})
      for (const std::string& command : *commands) text += command + '\n';
    for (const NamedTexts* texts : {&node.env, &node.files})
      for (const auto& [name, value] : *texts) text += value + '\n';
  }
  for (const Fault& fault : scenario.faults)
    if (const auto* input = std::get_if<InputLine>(&fault.action)) text += input->line + '\n';
  return text;
}

}  // namespace

NodeNumbers::NodeNumbers(const Scenario& scenario) {
  const std::string given = given_to_servers(scenario);
  const NumberUse from_zero = use_of("{number0}", given);
  const NumberUse from_one = use_of("{number}", given);
  const bool know_names = use_of("{name}", given) != NumberUse::none;
  for (Member node = 0; node < scenario.group.size(); ++node) {
    const core::MemberInfo& member = scenario.group.members[node];
    const std::string stem = member.name.substr(0, member.name.find_last_not_of("0123456789") + 1);
    const bool captures_name = know_names && (scenario.observe.leader.find(stem + "(?<leader>") != std::string::npos ||
                                              scenario.observe.suspect.find(stem + "(?<peer>") != std::string::npos);
    std::string number = stem == member.name ? std::to_string(node + 1) : member.name.substr(stem.size());
    if (member.id.high == 0) {
      number = std::to_string(member.id.low);
    } else if (from_zero > from_one && !captures_name) {
      number = std::to_string(node);
    } else if (from_zero == from_one && from_zero != NumberUse::none && !captures_name) {
      ambiguous_.insert({number, std::to_string(node)});
    }
    for (const std::string& word : {member.name, address_text(address_of(node)), number}) nodes_.emplace(word, node);
  }
}

Member NodeNumbers::node_called(const std::string& text) const {
  const std::size_t colon = text.rfind(':');
  for (const std::string& part : {text.substr(0, colon), text.substr(colon + 1)})
    if (nodes_.contains(part)) return nodes_.at(part);
  return core::kNobody;
}

}  // namespace sim
