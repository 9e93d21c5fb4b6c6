// Merge keys, `include`, `matrix` and overrides.
#include <catch2/catch.hpp>
#include <map>

#include "sim/scenario/decode.hpp"

namespace {

using Catch::Matchers::StartsWith;
using core::Duration;
using Texts = std::vector<std::string>;

struct Files : sim::FileReader {
  std::map<std::string, std::string> texts{
      {"d/base.yaml",
       "version: 1\nname: base\nnodes: 5\ntiming: {retransmit: 70ms, hold_timeout: 9s}\n"
       "network: {default: {latency: {exponential: 5ms}}}\nfaults: [{at: 1s, crash: n1}, {at: 2s, crash: n4}]"},
      {"d/sub/a.yaml", "include: b.yaml"},
      {"d/sub/b.yaml", "\xEF\xBB\xBFnodes: 7\r\n"},
      {"d/typo.yaml", "\nseeed: 1"},
      {"d/list.yaml", "[1]"},
      {"d/loop.yaml", "include: f"}};

  [[nodiscard]] sim::Parsed<std::string> read(const std::string& path) const override {
    if (path.ends_with("endless")) return std::string{"include: [./endless, ./endless]"};
    return texts.contains(path) ? texts.at(path) : sim::Parsed<std::string>::wrong(path + " is missing");
  }
};

auto decoded(const std::string& text, const Texts& overrides) {
  const Files files;
  return sim::decode_all(text, "d/f", {.files = &files, .overrides = overrides});
}

std::vector<sim::Scenario> variants(const std::string& text, const Texts& overrides = {}) {
  return std::get<0>(decoded("include: base.yaml\n" + text, overrides));
}

std::string problem(const std::string& text, const Texts& overrides = {}) {
  return describe(std::get<1>(decoded(text, overrides)).front(), "d/f");
}

}  // namespace

TEST_CASE("merge keys: a map's own keys win, then those of the earlier map") {
  const core::Timing timing =
      variants(
          "x-a: &a {retransmit: 1ms, hold_timeout: 1s}\nx-b: &b {hold_timeout: 2s, answer_timeout: 2s}\n"
          "timing: {<<: [*a, *b], retransmit: 3ms}")[0]
          .group.timing;
  CHECK(timing.retransmit == Duration::ms(3));
  CHECK(timing.hold_timeout == Duration::s(1));
  CHECK(timing.answer_timeout == Duration::s(2));
}

TEST_CASE("include: maps are merged, lists and latencies are replaced, null removes") {
  const sim::Scenario one = variants(
      "timing: {retransmit: 3ms}\nfaults: [{at: 5s, pause: n2}]\n"
      "network: {default: {latency: {normal: [5ms, 1ms]}}}")[0];
  CHECK(one.name == "f");
  CHECK(one.group.timing.retransmit == Duration::ms(3));
  CHECK(one.group.timing.hold_timeout == Duration::s(9));
  CHECK(one.faults.size() == 1);
  CHECK(variants("faults: null")[0].faults.empty());
  const sim::Scenario nested = std::get<0>(decoded("include: [base.yaml, sub/a.yaml]", {}))[0];
  CHECK(nested.group.size() == 7);
  CHECK(nested.included == Texts{"d/base.yaml", "d/sub/a.yaml", "d/sub/b.yaml"});
}

TEST_CASE("include: a mistake is shown in the file that has it") {
  CHECK(problem("include: [base.yaml, typo.yaml]")
            .starts_with(
                "d/typo.yaml:2:1: unknown key 'seeed'; did you mean 'seed'?\n  seeed: 1\n  ^\n  keys     version, "));
  CHECK_THAT(problem("include: none"), StartsWith("d/f:1:10: include: d/none is missing"));
  CHECK_THAT(problem("include: list.yaml"), StartsWith("d/list.yaml:1:1: an included file has keys"));
  CHECK_THAT(problem("include: loop.yaml"), StartsWith("d/loop.yaml:1:10: include: 'f' would include itself"));
  CHECK(problem("include: endless").find("more than 32 files") != std::string::npos);
  CHECK_THAT(std::get<1>(sim::decode("include: a", "f"))[0].message, StartsWith("include: there are no files"));
}

TEST_CASE("matrix: all combinations, and the overrides of each choose it again") {
  const std::string text =
      "matrix:\n  nodes: [4, 6]\n  faults.1: [{at: 3s, pause: [n1, n2]}]\n  description: ['a, \"b\"', null]";
  const auto all = variants(text);
  REQUIRE(all.size() == 4);
  CHECK(sim::variant_of(all[1]) == "nodes=4 faults.1={at: 3s, pause: [n1, n2]} description=null");
  CHECK(all[2].group.size() == 6);
  CHECK(std::holds_alternative<sim::Pause>(all[2].faults[1].action));
  for (const sim::Scenario& one : all) {
    const auto again = variants(text, one.overrides);
    REQUIRE(again.size() == 1);
    CHECK(again[0].overrides == one.overrides);
    CHECK(again[0].description == one.description);
  }
  CHECK(variants(text, {"group.quorum=none"})[3].group.quorum == core::Quorum::none);
}

TEST_CASE("a path may use the short form of `network`, whichever form the file has") {
  const std::string file =
      std::string{"version: 1\nnodes: 3\nduration: 9s\n"} +
      GENERATE("network: {loss: 1%, duplicate: 2%}\n", "network: {default: {loss: 1%, duplicate: 2%}}\n");
  const std::string path = GENERATE("network.loss", "network.default.loss");
  const sim::LinkModel link = std::get<0>(decoded(file, {path + "=0%"})).at(0).network;
  CHECK(link.loss_ppm == 0);
  CHECK(link.duplicate_ppm == 20'000);
  CHECK(std::get<0>(decoded(file + "matrix: {" + path + ": [0%, 5%]}", {})).at(1).network.loss_ppm == 50'000);
}

TEST_CASE("matrix: mistakes name their place and their variant") {
  const std::string head = "include: base.yaml\nmatrix: ", ten = "[1, 2, 3, 4, 5, 6, 7, 8, 9, 10]";
  CHECK(problem(head + "{nodes: [5, 3]}").find("(with nodes=3)") != std::string::npos);
  CHECK_THAT(problem(head + "{nodes: []}"), StartsWith("d/f:2:10: matrix: 'nodes' needs a list"));
  CHECK_THAT(problem(head + "{timing.retransmt: [1s]}"), StartsWith("d/f:2:10: unknown key 'retransmt'"));
  CHECK_THAT(problem(head + "{faults.2.at: [1s]}"),
             StartsWith("d/f:2:10: 'faults.2.at': there is no '2' in a list of 2"));
  CHECK(problem(head + "{a: &t " + ten + ", b: *t, c: *t, d: *t}").find("more than 1000") != std::string::npos);
  CHECK_THAT(problem(head + "{}", {"seed=x"}), StartsWith("--set seed:1:1: seed:"));
}
