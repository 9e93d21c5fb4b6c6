// The file of a backup.
#include <catch2/catch.hpp>
#include "net/backup/backup_reader.hpp"
#include "net/backup/backup_writer.hpp"
#include "tests/net/peers.hpp"
#include "tests/support/folder.hpp"

namespace {

core::Entry backed_up(core::Seq seq) {
  return {seq, 1,
          std::make_shared<const core::Event>(core::Event{core::EventId::of(0, seq), {}, "message", "text", {}})};
}

// A history of these entries, a log from 4 to 6, and a snapshot at 5.
std::vector<std::string> backup_blocks(std::initializer_list<core::Seq> kept) {
  const tests::Folder folder{"backup"};
  net::EventHistory history{folder.path / "history", 1 << 20};
  for (const core::Seq seq : kept) history.add(seq, 1, *backed_up(seq).event);
  history.flush();
  net::Backup backup{.group = "demo", .member = "n1", .charter = tests::bootstrap_config({1, 2, 3}), .promised = 1};
  backup.snapshot = core::keep({{1, 5}, core::MemberSet{5}, {}, "state"});
  backup.log.begin_after({1, 3});
  backup.log.write(std::vector{backed_up(4), backed_up(5), backed_up(6)});
  std::vector<std::string> blocks;
  for (net::BackupWriter writer{backup, history}; !writer.done();) blocks.push_back(writer.next());
  return blocks;
}

core::Seq read_backup(const std::vector<std::string>& pieces) {
  net::BackupReader reader;
  for (const std::string& piece : pieces) reader.feed(piece);
  const net::Backup backup = reader.finish();
  CHECK(backup.snapshot->state.applications == "state");
  CHECK(backup.log.at(6) == backed_up(6));
  return reader.unbroken_from();
}

}  // namespace

TEST_CASE("a backup tells from which event on its history has no gap") {
  CHECK(read_backup(backup_blocks({1, 2, 3, 4, 5})) == 1);
  CHECK(read_backup(backup_blocks({1, 3})) == 3);
  CHECK(read_backup(backup_blocks({1, 2})) == 4);
  CHECK(read_backup(backup_blocks({})) == 4);
}

TEST_CASE("a backup is refused if any byte is changed, or its end or a block is missing") {
  const std::vector<std::string> blocks = backup_blocks({1, 3});
  std::string whole;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    whole += blocks[i];
    std::vector<std::string> fewer = blocks;
    fewer[i].clear();
    CHECK_THROWS_AS(read_backup(fewer), net::BadBackup);
  }
  for (std::size_t at = 0; at < whole.size(); ++at) {
    std::string rest = whole.substr(at);
    CHECK(read_backup({whole.substr(0, at), rest}) == 3);
    CHECK_THROWS_AS(read_backup({whole.substr(0, at)}), net::BadBackup);
    rest[0] = static_cast<char>(rest[0] ^ (1 << (at % 8)));
    CHECK_THROWS_AS(read_backup({whole.substr(0, at), rest}), net::BadBackup);
  }
}
