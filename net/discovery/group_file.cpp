#include "net/discovery/group_file.hpp"

#include <fstream>

#include "core/base/text_input.hpp"
#include "core/order/snapshot.hpp"
#include "net/store/disk_file.hpp"
#include "net/wire/hex.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr const char* kFormat = "bellwether-group";
constexpr std::uint64_t kGroupFileVersion = 4;  // 3 reuses no place; 2 also has no id of the group, and no starts
constexpr std::uint64_t kUncheckedVersion = 1;  // has no checksum, and no second copy

std::string checksum_of(Json json) {
  json.erase("checksum");
  return std::to_string(core::checksum(json.dump()));
}

struct NewerGroupFile : BadValue {
  using BadValue::BadValue;
};

void check_format(const Json& json) {
  if (text_at(json, "format") != kFormat) throw BadValue("is not of a bellwether node");
  const std::uint64_t version = number_at(json, "version");
  if (version == kUncheckedVersion) return;
  if (version > kGroupFileVersion)
    throw NewerGroupFile("is of version " + std::to_string(version) + ", written by a newer bellwether");
  if (text_at(json, "checksum") != checksum_of(json)) throw BadValue("is damaged: its checksum is wrong");
}

GroupFile content_of(const Json& json) {
  check_format(json);
  GroupFile file;
  file.group = name_at(json, "group");
  file.self = identity_in(field_at(json, "self"));
  file.boots = number_at(json, "boots");
  file.incarnation = number_at(json, "incarnation");
  file.bootstrap.founded = truth_at(json, "founded");
  file.bootstrap.lost_state = truth_at(json, "forgotten");
  if (const Json& config = field_at(json, "charter"); !config.is_null())
    file.bootstrap.config = bootstrap_config_in(config);
  if (const Json& membership = field_at(json, "roster"); !membership.is_null())
    file.membership = Membership::from_json(membership);
  if (file.bootstrap.founded && !file.bootstrap.config) throw BadValue("is founded without a charter");
  file.acquired_id = group_id_at(json, "acquired_id");
  if (!json.contains("starts")) return file;
  for (const Json& start : list_at(json, "starts", GroupFile::kMostStarts)) {
    if (!start.is_number_unsigned()) throw BadValue("`starts` is not a list of numbers");
    file.starts.push_back(start);
  }
  return file;
}

std::string text_of(const GroupFile& file) {
  const BootstrapState& bootstrap = file.bootstrap;
  Json json{{"format", kFormat},
            {"version", kGroupFileVersion},
            {"group", file.group},
            {"self", to_json(file.self)},
            {"boots", file.boots},
            {"incarnation", file.incarnation},
            {"starts", file.starts},
            {"acquired_id", hex_of(file.acquired_id)},
            {"founded", bootstrap.founded},
            {"forgotten", bootstrap.lost_state},
            {"charter", bootstrap.config ? to_json(*bootstrap.config) : Json()},
            {"roster", file.membership ? file.membership->to_json() : Json()}};
  json["checksum"] = checksum_of(json);
  return json.dump(2) + "\n";
}

struct OneFile {
  std::optional<GroupFile> content;
  std::string problem;  // why there is none
  bool newer = false;
};

OneFile read_one(const std::filesystem::path& file) {
  if (!std::filesystem::exists(file)) return {{}, "is missing"};
  const std::string text = core::read_all(std::ifstream{file});
  try {
    return {content_of(Json::parse_or_discard(text)), ""};
  } catch (const NewerGroupFile& newer) {
    return {{}, newer.what(), true};
  } catch (const BadValue& bad) {
    return {{}, bad.what()};
  }
}

std::filesystem::path copy_of(const std::filesystem::path& file) {
  return file.string() + ".copy";
}

}  // namespace

// The copy is written first, so it is never the older one.
std::optional<GroupFile> read_group_file(const std::filesystem::path& file, std::string& damage) {
  if (!std::filesystem::exists(file) && !std::filesystem::exists(copy_of(file))) return std::nullopt;
  OneFile found = read_one(file);
  if (found.content) return found.content;
  OneFile copy = read_one(copy_of(file));
  if (copy.content) {
    damage = file.string() + ": " + found.problem + "; " + copy_of(file).filename().string() + " replaces it";
    return copy.content;
  }
  if (found.newer) throw GroupFileError(file.string() + ": " + found.problem + "; start the node with that one");
  throw GroupFileError(
      file.string() + ": " + found.problem +
      "; choose another folder, or move this one aside: then the node begins anew, and with the same " +
      "--id it is given its place and memory back by the others");
}

void write_group_file(const std::filesystem::path& file, const GroupFile& content) {
  const std::string text = text_of(content);
  replace_file(copy_of(file), text, kPublicFile);
  replace_file(file, text, kPublicFile);
}

}  // namespace net
