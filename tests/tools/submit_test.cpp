// `submit` and `client` as processes, whose node is a socket of the test.
#include <fcntl.h>

#include <boost/asio/read_until.hpp>
#include <catch2/catch.hpp>
#include <optional>
#include <thread>

#include "tests/support/child.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"
#include "tests/tools/line_server.hpp"
#include "tests/tools/text.hpp"

using tests::has;

namespace {

// `submit` with a node that has got two lines and has not answered yet.
struct Submission {
  tests::Folder folder;
  boost::asio::io_context io;
  std::optional<tests::LineServer> node{std::in_place, io, R"({"type":"STATUS","peers":[]})"};
  tests::Pipe input;
  tests::Child submit{{"submit", "--to", "127.0.0.1:" + std::to_string(node->port())},
                      folder.path / "acks",
                      folder.path / "problems",
                      input.ends[0]};

  explicit Submission(const std::string& name) : folder{name} {
    input.write("one\ntwo\n");
    tests::until(io, [&] { return !node->callers.empty(); });
    std::string requests;
    boost::asio::read_until(node->callers.back(), boost::asio::dynamic_buffer(requests), R"("payload":"two")");
  }
  void acknowledge(const std::string& line) {
    const std::string answer =
        R"({"type":"ACK","request":)" + line + R"(,"event":"n1:)" + line + R"(","seq":)" + line + "}\n";
    boost::asio::write(node->callers.back(), boost::asio::buffer(answer));
  }
  // It is gone, and nobody listens at its port.
  void lose_node() {
    node.reset();
    tests::until(io, [&] { return has(folder.read("problems"), "has closed the connection"); });
  }
};

}  // namespace

TEST_CASE("submit tells after Ctrl-C which lines are uncertain, also while it looks for another node", "[live]") {
  Submission submission("submit_interrupted");
  submission.lose_node();
  CHECK(submission.submit.end(SIGINT) == 130);
  CHECK(has(submission.folder.read("problems"),
            "line 1 is uncertain: it may be ordered or not, and so is all up to line 2"));
}

TEST_CASE("submit needs no node any more when all is acknowledged and the input ends", "[live]") {
  Submission submission("submit_acknowledged");
  for (const char* line : {"1", "2"}) submission.acknowledge(line);
  tests::until(submission.io, [&] { return has(submission.folder.read("acks"), "n1:2  2\n"); });
  submission.lose_node();
  submission.input.finish();
  CHECK(submission.submit.end(0) == 0);
  CHECK_FALSE(has(submission.folder.read("problems"), "not submitted"));
}

TEST_CASE("submit links no line to one that it submits again: the group rejects repetitions", "[live]") {
  const tests::Folder folder("submit_chain");
  boost::asio::io_context io;
  const std::string status = R"({"type":"STATUS","peers":[]})";
  std::optional<tests::LineServer> first{std::in_place, io, status};
  tests::LineServer second{io, status};
  const tests::Pipe input;
  const auto at = [](const tests::LineServer& node) { return "127.0.0.1:" + std::to_string(node.port()); };
  tests::Child submit({"submit", "--chain", "--to", at(*first), "--to", at(second)}, folder.path / "acks",
                      folder.path / "problems", input.ends[0]);
  input.write("one\ntwo\n");
  const auto lines_at = [&](tests::LineServer& node, const std::string& last) {
    tests::until(io, [&] { return !node.callers.empty(); });
    std::string requests;
    boost::asio::read_until(node.callers.back(), boost::asio::dynamic_buffer(requests), last);
    return requests;
  };
  CHECK(tests::count(lines_at(*first, R"("number":2)"), R"("chain":true)") == 2);
  first.reset();
  input.write("three\nfour\n");
  CHECK(tests::count(lines_at(second, R"("payload":"four")"), R"("chain":true)") == 2);  // one and four
}

TEST_CASE("submit rejects a line that no node takes, and goes on", "[live]") {
  Submission submission("submit_too_long");
  std::string more = std::string(2 << 20, 'x') + "\nfour\n";
  std::jthread writer([&] { submission.input.write(more); });
  std::string requests;
  boost::asio::read_until(submission.node->callers.back(), boost::asio::dynamic_buffer(requests),
                          R"("payload":"four")");
  CHECK(has(submission.folder.read("problems"), "line 3 is rejected: longer than 1048576 bytes"));
}

TEST_CASE("client leaves its input blocking, as the next program that reads the terminal needs it", "[live]") {
  const tests::Folder folder("client_input");
  const tests::Pipe input;
  tests::Child client({"client", "--type", "car", "--server", "127.0.0.1:1", "--discover-timeout", "0.3"},
                      folder.path / "out", folder.path / "err", input.ends[0]);
  CHECK(client.end(0) == 1);
  CHECK(has(folder.read("err"), "no server has accepted this client"));
  CHECK((fcntl(input.ends[0], F_GETFL) & O_NONBLOCK) == 0);
}
