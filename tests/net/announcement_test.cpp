// Announcements of nodes survive encoding, and other data is not accepted as one.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "net/discovery/group_file.hpp"
#include "net/wire/json_value.hpp"
#include "tests/net/peers.hpp"
#include "tests/support/folder.hpp"

namespace {

namespace fs = std::filesystem;
using net::Announcement;
using net::Json;

Announcement whole() {
  Announcement told = tests::announcement(2, 3);
  told.config = tests::bootstrap_config({1, 2, 3});
  told.founded = true;
  told.membership = net::Membership(*told.config);
  return told;
}

std::string wrong_with(const Json& json) {
  const auto read = net::announcement_in(json);
  REQUIRE(std::holds_alternative<std::string>(read));
  return std::get<std::string>(read);
}

}  // namespace

TEST_CASE("an announcement is equal after encoding and decoding") {
  const Announcement told = GENERATE(tests::announcement(2, 3), whole());
  const auto read = net::decode_announcement(net::encode(told));
  REQUIRE(std::holds_alternative<Announcement>(read));
  CHECK(net::encode(std::get<Announcement>(read)) == net::encode(told));
}

TEST_CASE("other datagrams on the same port are ignored") {
  const std::vector<std::string> texts{
      "", "garbage", "[1]", R"({"type":"server_beacon","server_id":"x"})", R"({"type":7})", std::string(100'000, '{')};
  for (const std::string& text : texts) CHECK(std::holds_alternative<net::Unrelated>(net::decode_announcement(text)));
}

TEST_CASE("an invalid announcement is rejected with a reason") {
  Json json = Json::parse(net::encode(whole()));
  SECTION("version") {
    json["version"] = 2U;
    CHECK(wrong_with(json) == "bad announcement: is of version 2; known: 1");
  }
  SECTION("missing") {
    json["node"].erase("id");
    CHECK(wrong_with(json) == "bad announcement: has no `id`");
  }
  SECTION("port") {
    json["node"]["tcp_port"] = 70'000;
    CHECK(wrong_with(json) == "bad announcement: `tcp_port` is more than 65535");
  }
  SECTION("name") {
    json["node"]["name"] = "\x1b[31m";
    CHECK(wrong_with(json) == "bad announcement: `name` may only have letters, digits and - _ .");
  }
  SECTION("too many") {
    for (int i = 0; i < 300; ++i) json["charter"]["founders"].push_back(json["charter"]["founders"][0]);
    CHECK(wrong_with(json) == "bad announcement: `founders` is not a list with at most 200");
  }
  SECTION("founders out of order") {
    std::swap(json["charter"]["founders"][0], json["charter"]["founders"][1]);
    CHECK(wrong_with(json) == "bad announcement: `founders` is not a sorted list that fits `places`");
  }
  SECTION("members of another group") {
    json["charter"]["places"] = 9U;
    CHECK(wrong_with(json) == "bad announcement: has another charter in its `roster`");
  }
}

TEST_CASE("announcements with changed bytes do no harm") {
  const std::string text = net::encode(whole());
  for (std::size_t i = 0; i < text.size(); ++i)
    for (const char byte : {'\0', '9', '"', '}', '\xFF'}) {
      std::string changed = text;
      changed[i] = byte;
      static_cast<void>(net::decode_announcement(changed));
      static_cast<void>(net::decode_announcement(std::string_view(text).substr(0, i)));
    }
}

TEST_CASE("a flipped bit anywhere in the group file changes nothing") {
  const tests::Folder folder("group_file");
  const fs::path path = folder.path / "group.json";
  net::GroupFile written;
  written.group = "demo";
  written.self = tests::peer(2).identity;
  written.boots = 7, written.incarnation = 3;
  net::write_group_file(path, written);
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  int noticed = 0;
  for (std::size_t i = 0; i < text.str().size() * 8; ++i) {
    std::string bytes = text.str();
    bytes[i / 8] = static_cast<char>(bytes[i / 8] ^ (1 << i % 8));
    std::ofstream(path) << bytes;
    std::string damage;
    const auto read = net::read_group_file(path, damage);
    REQUIRE(read);
    CHECK((read->boots == 7 && read->incarnation == 3 && read->self == written.self && read->group == "demo"));
    noticed += damage.empty() ? 0 : 1;
  }
  CHECK(noticed > 1000);
}

TEST_CASE("the group file is read back, and a damaged one differs from a missing one") {
  const tests::Folder folder("group_file");
  const fs::path path = folder.path / "group.json";
  std::string damage;
  CHECK_FALSE(net::read_group_file(path, damage));
  net::GroupFile written;
  written.group = "demo";
  written.self = tests::peer(2).identity;
  written.boots = 7, written.incarnation = 3;
  written.bootstrap.config = tests::bootstrap_config({1, 2, 3});
  written.bootstrap.founded = true;
  written.membership = whole().membership;
  net::write_group_file(path, written);
  const auto read = net::read_group_file(path, damage);
  REQUIRE(read);
  CHECK(damage.empty());
  CHECK(read->self == written.self);
  CHECK((read->boots == 7 && read->incarnation == 3 && read->bootstrap.founded));
  CHECK(read->bootstrap.config == written.bootstrap.config);
  CHECK(read->membership->to_json() == written.membership->to_json());
  std::ofstream(path) << "{";
  CHECK(net::read_group_file(path, damage));  // its copy is whole
  CHECK_THAT(damage, Catch::Contains("group.json") && Catch::Contains("replaces it"));
  std::ofstream(path.string() + ".copy") << "{";
  CHECK_THROWS_WITH(net::read_group_file(path, damage),
                    Catch::Contains("group.json") && Catch::Contains("move this one aside"));
  CHECK_THROWS_AS(net::write_group_file(folder.path / "none" / "group.json", written), net::StoreError);
}
