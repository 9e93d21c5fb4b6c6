// A group of real processes on the loopback, as users start them in several shells.
#pragma once

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <catch2/catch.hpp>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/child.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"

namespace tests {

// Nodes n1, n2, ... on ports of their own, quick enough for a test.
struct LiveGroup {
  Folder folder;
  std::vector<std::string> ports;
  std::vector<std::unique_ptr<Child>> nodes;
  std::size_t first_id = 1;        // the others count up
  std::vector<std::string> extra;  // flags of all

  // `settings`: of the group.
  LiveGroup(const std::string& name, std::size_t size, const std::string& settings = "storage: durable")
      : folder{name, memory_directory()}, nodes(size) {
    boost::asio::io_context io;
    for (const auto& address : free_addresses(io, size)) ports.push_back(std::to_string(address.port()));
    folder.write("node.yaml", "group: {" + settings +
                                  "}\n"
                                  "timing: {heartbeat_interval: 50ms, phi_acceptable_pause: 200ms, phi_min_stddev: "
                                  "20ms, answer_timeout: 100ms}\n"
                                  "interval: 200ms\n");
  }
  [[nodiscard]] std::string path(const std::string& name) const { return (folder.path / name).string(); }
  [[nodiscard]] std::string at(std::size_t i) const { return "127.0.0.1:" + ports[i]; }

  void start(std::size_t i, const std::vector<std::string>& flags) {
    const std::string name = "n" + std::to_string(i + 1);
    std::vector<std::string> words{"node",       "--config", path("node.yaml"),
                                   "--tcp-port", ports[i],   "--data",
                                   path(name),   "--id",     std::to_string(first_id + i)};
    words.insert(words.end(), flags.begin(), flags.end());
    words.insert(words.end(), extra.begin(), extra.end());
    nodes[i] = std::make_unique<Child>(words, path(name + ".out"), path(name + ".err"));
  }
  void found(std::size_t size) {
    for (std::size_t i = 0; i < size; ++i)
      start(i, {"--expect", std::to_string(size), "--discovery", "seeds", "--seed", at(0)});
  }
  // What the nodes say of themselves; null: nobody answers.
  [[nodiscard]] core::Json status(std::size_t i) const {
    if (folder.call("status --json " + at(i)) != 0) return {};
    return core::Json::parse(folder.read("out"));
  }
  // The leader that `size` members agree upon; "": none.
  [[nodiscard]] std::string leader(std::size_t asked, std::size_t size) const {
    const core::Json said = status(asked);
    std::string leader;
    if (said.is_null() || said["nodes"].size() != size) return "";
    for (const core::Json& node : said["nodes"]) {
      if (node["state"] != "member" || node["leader"].is_null()) return "";
      if (leader.empty()) leader = node["leader"];
      if (node["leader"] != leader) return "";
    }
    return leader;
  }
  void until(const std::function<bool()>& holds) const {
    tests::until([&] {
      if (holds()) return true;
      for (std::size_t i = 0; i < nodes.size(); ++i) UNSCOPED_INFO(folder.read("n" + std::to_string(i + 1) + ".err"));
      return false;
    });
  }
  [[nodiscard]] std::size_t lines(const std::string& file) const {
    const std::string text = folder.read(file);
    return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
  }
};

}  // namespace tests
