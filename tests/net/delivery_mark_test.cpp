// The note of the last delivered entry: it protects that entry, and never another.
#include "net/store/delivery_mark.hpp"

#include <catch2/catch.hpp>

#include "tests/support/folder.hpp"

namespace {

core::Log log_of_epoch(core::Epoch epoch, core::Seq size) {
  std::vector<core::Entry> entries;
  for (core::Seq seq = 1; seq <= size; ++seq) entries.push_back({seq, epoch, std::make_shared<const core::Event>()});
  return core::Log{entries};
}

}  // namespace

TEST_CASE("the mark of deliveries outlives its process, and does not go back with the next one") {
  const tests::Folder folder{"mark_outlives"};
  const core::Log log = log_of_epoch(2, 300);
  net::DeliveryMark{folder.path / "mark"}.write({2, 200});
  net::DeliveryMark next{folder.path / "mark"};
  CHECK(next.load(log) == core::Point{2, 200});
  next.write({2, 5});
  next.sync();
  CHECK(net::DeliveryMark{folder.path / "mark"}.load(log) == core::Point{2, 200});
}

TEST_CASE("a mark of deliveries that is damaged, or of another log, protects nothing") {
  const tests::Folder folder{"mark_damaged"};
  const auto load = [&](const core::Log& log) { return net::DeliveryMark{folder.path / "mark"}.load(log); };
  const core::Log log = log_of_epoch(2, 300);
  CHECK(load(log) == core::Point{});
  net::DeliveryMark{folder.path / "mark"}.write({2, 200});
  CHECK(load(log_of_epoch(3, 300)) == core::Point{});
  CHECK(load(log_of_epoch(2, 199)) == core::Point{});
  const std::string whole = folder.read("mark");
  for (std::size_t i = 0; i < whole.size(); ++i) {
    std::string damaged = whole;
    damaged[i] = static_cast<char>(damaged[i] ^ 1);
    folder.write("mark", damaged);
    CHECK(load(log) == core::Point{});
  }
}
