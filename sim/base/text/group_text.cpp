#include "sim/base/text/group_text.hpp"

#include <algorithm>
#include <map>

namespace tools {
namespace {

using core::Link;
using core::Member;
using Members = std::vector<Member>;

constexpr std::size_t kMostItems = 6, kMostLinks = 4;  // longer lists are cut

// In a clean partition, a node cannot reach exactly the nodes outside its side. Empty: there is no clean partition.
std::vector<Members> sides(const std::vector<Link>& closed, std::size_t size) {
  std::vector<Members> unreachable(size);
  for (const Link& link : closed) unreachable.at(link.from).push_back(link.to);
  std::map<Members, Members> by_unreachable;
  for (std::size_t i = 0; i < size; ++i) by_unreachable[unreachable[i]].push_back(static_cast<Member>(i));
  std::vector<Members> found;
  for (const auto& [others, side] : by_unreachable) {
    Members both;
    std::set_intersection(others.begin(), others.end(), side.begin(), side.end(), std::back_inserter(both));
    if (others.size() + side.size() != size || !both.empty()) return {};
    found.push_back(side);
  }
  std::sort(found.begin(), found.end());
  return found;
}

std::string side_text(const Members& side, const core::Config& group) {
  std::string out;
  const std::size_t shown = side.size() <= kMostItems ? side.size() : kMostItems - 2;
  for (std::size_t i = 0; i < shown; ++i) out += (i > 0 ? " " : "") + group.members.at(side[i]).name;
  return shown == side.size() ? out : out + " … " + std::to_string(side.size() - shown) + " more";
}

std::string closed_links_text(const std::vector<Link>& closed, const core::Config& group) {
  std::string out;
  std::size_t count = 0;
  for (const Link& link : closed) {
    const bool both = std::binary_search(closed.begin(), closed.end(), Link{link.to, link.from});
    if (both && link.to < link.from) continue;  // its other direction has come before
    if (++count > kMostLinks) continue;
    out += (count > 1 ? ", " : "") + group.members.at(link.from).name + (both ? " ↔ " : " → ") +
           group.members.at(link.to).name;
  }
  if (count > kMostLinks) out += " and " + std::to_string(count - kMostLinks) + " more";
  return out + (count == 1 ? " is closed" : " are closed");
}

}  // namespace

std::string list_text(const std::vector<std::string>& items) {
  const std::size_t total = items.size(), shown = total <= kMostItems ? total : kMostItems - 2;
  std::string out;
  for (std::size_t i = 0; i < shown; ++i) out += (i == 0 ? "" : i + 1 == total ? " and " : ", ") + items[i];
  return shown == total ? out : out + " and " + std::to_string(total - shown) + " more";
}

std::string members_text(const Members& members, const core::Config& group) {
  std::vector<std::string> names;
  for (const Member member : members) names.push_back(group.members.at(member).name);
  return list_text(names);
}

std::string links_text(const std::vector<Link>& closed, const core::Config& group) {
  if (closed.empty()) return "all links are open";
  const std::vector<Members> parts = sides(closed, group.size());
  if (parts.empty()) return closed_links_text(closed, group);
  std::string out;
  for (std::size_t i = 0; i < std::min(parts.size(), kMostItems); ++i)
    out += (i > 0 ? " | " : "") + side_text(parts[i], group);
  return parts.size() <= kMostItems ? out : out + " | … " + std::to_string(parts.size() - kMostItems) + " more";
}

}  // namespace tools
