// The group's key: who has none can neither speak for a member nor listen.
#include <openssl/evp.h>
#include <openssl/x509.h>
#include <sys/stat.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/impl/src.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>
#include <fstream>

#include "net/client/line_call.hpp"
#include "net/mesh/datagrams.hpp"
#include "net/mesh/mesh.hpp"
#include "net/secure/credentials.hpp"
#include "tests/net/messages.hpp"
#include "tests/support/addresses.hpp"
#include "tests/support/folder.hpp"
#include "tests/support/until.hpp"

namespace {

namespace asio = boost::asio;
namespace fs = std::filesystem;
using asio::ip::tcp;
using net::DatagramSeal, net::GroupKeys;
using Problem = net::DatagramSeal::Problem;

const std::string kOne(32, '1'), kTwo(32, '2');

struct KeyFolder : tests::Folder {
  KeyFolder() : Folder{"keys"} {}

  // Why the file with this text is refused.
  [[nodiscard]] std::string problem(const std::string& text, mode_t mode = 0600) const {
    const fs::path file = path / "wrong.key";
    std::ofstream(file) << text;
    chmod(file.c_str(), mode);
    try {
      static_cast<void>(GroupKeys::read(file, "demo"));
    } catch (const net::KeyError& error) {
      return error.what();
    }
    return "";
  }
};

struct Received final : net::MessageHandler {
  std::vector<core::Message> messages;
  void on_message(core::Message message, std::string_view) override { messages.push_back(std::move(message)); }
  void on_link_down(core::Member) override {}
};

// The second of two members; what reaches it, and what it complains about.
struct Guarded {
  asio::io_context io;
  core::Config config = tests::group_of(2);
  net::MessageCodec codec{config, "demo"};
  std::vector<tcp::endpoint> addresses = tests::free_addresses(io, 2);
  net::Credentials own{GroupKeys({kOne}, "demo"), {{0, 2}, 1}};
  Received received;
  std::vector<std::string> complaints;
  net::Receivers receivers{codec, received, nullptr, &own,
                           [this](const std::string& why) { complaints.push_back(why); }};
  std::optional<net::Mesh> mesh{std::in_place,    tcp::acceptor(io, addresses[1]), receivers, 1, addresses,
                                net::Form::binary};

  [[nodiscard]] std::string claim(std::uint64_t epoch) const {
    return codec.encode({0, core::Claim{epoch}, {}}, net::Form::binary);
  }
  [[nodiscard]] bool complains(const std::string& about) const {
    return std::ranges::any_of(complaints, [&](const auto& one) { return one.find(about) != std::string::npos; });
  }
};

// Accepts TLS with a certificate that it has made itself.
struct Impostor {
  asio::ssl::context context{asio::ssl::context::tls_server};
  Impostor() {
    EVP_PKEY* const key = EVP_EC_gen("P-256");
    X509* const certificate = X509_new();
    X509_gmtime_adj(X509_getm_notBefore(certificate), 0);
    X509_gmtime_adj(X509_getm_notAfter(certificate), 3600);
    X509_set_pubkey(certificate, key);
    X509_sign(certificate, key, EVP_sha256());
    REQUIRE(SSL_CTX_use_certificate(context.native_handle(), certificate) == 1);
    REQUIRE(SSL_CTX_use_PrivateKey(context.native_handle(), key) == 1);
    X509_free(certificate);
    EVP_PKEY_free(key);
  }
};

}  // namespace

TEST_CASE("a key file is its owner's alone, and is never overwritten") {
  const KeyFolder folder;
  const fs::path file = folder.path / "group.key";
  net::write_new_key(file);
  struct stat status {};
  REQUIRE(stat(file.c_str(), &status) == 0);
  CHECK((status.st_mode & 0777) == 0600);
  const GroupKeys keys = GroupKeys::read(file, "demo"), other_group = GroupKeys::read(file, "other");
  CHECK(keys.used().tls != keys.used().datagrams);
  CHECK(keys.used().tls != other_group.used().tls);
  CHECK(other_group.find(keys.used().id) == nullptr);
  CHECK_THROWS_WITH(net::write_new_key(file), Catch::Contains("exists already"));
  CHECK(GroupKeys::read(file, "demo").used().id == keys.used().id);

  const std::string good(64, 'a');
  CHECK(folder.problem("# comment\n\n" + good + "\r\n" + std::string(64, 'b')).empty());
  CHECK(folder.problem(good, 0640).find("chmod 600") != std::string::npos);
  CHECK(folder.problem("").find("has no key") != std::string::npos);
  CHECK(folder.problem(good + "\n" + good.substr(1)).find("line 2") != std::string::npos);
  CHECK(folder.problem(std::string(64, 'g')).find("line 1") != std::string::npos);
}

TEST_CASE("a sealed datagram counts once, and not at all if anything was changed") {
  const GroupKeys keys({kOne}, "demo"), changed({kTwo, kOne}, "demo"), others({kOne}, "other");
  net::Sender self{{7, 9}, 5};
  DatagramSeal sender(keys, self), receiver(keys, self);
  const std::string sealed = sender.seal("hello");
  for (std::size_t i = 0; i < sealed.size(); ++i) {
    std::string forged = sealed;
    forged[i] = static_cast<char>(forged[i] ^ 1);
    REQUIRE(receiver.open(forged).problem != Problem::none);
    REQUIRE(receiver.open(sealed.substr(0, i)).problem != Problem::none);
  }
  CHECK(DatagramSeal(others, self).open(sealed).problem == Problem::other_key);
  CHECK(DatagramSeal(changed, self).open(sealed).content == "hello");
  CHECK(receiver.open(sealed).content == "hello");
  CHECK(receiver.open(sealed).problem == Problem::repeated);

  // They may overtake each other, by up to 63.
  std::vector<std::string> later;
  for (int i = 0; i < 65; ++i) later.push_back(sender.seal(std::to_string(i)));
  CHECK(receiver.open(later[64]).content == "64");
  CHECK(receiver.open(later[1]).content == "1");
  CHECK(receiver.open(later[1]).problem == Problem::repeated);
  CHECK(receiver.open(later[0]).problem == Problem::repeated);

  // Nothing that was sent before a later start of the sender.
  const std::string old = sender.seal("old");
  net::Sender restarted{{7, 9}, 6};
  CHECK(receiver.open(DatagramSeal(keys, restarted).seal("new")).content == "new");
  CHECK(receiver.open(old).problem == Problem::repeated);
}

TEST_CASE("members with the group's key hear each other") {
  Guarded group;
  net::Credentials other{GroupKeys({kOne}, "demo"), {{0, 1}, 1}};
  Received nothing;
  net::Mesh mesh(tcp::acceptor(group.io, group.addresses[0]),
                 {group.codec, nothing, nullptr, &other, [](const std::string&) {}}, 0, group.addresses,
                 net::Form::binary);
  tests::until(group.io, [&] { return mesh.is_connected(1); });
  const std::size_t many = 100'000;  // more than fits into one record of TLS, or into the buffers of the sockets
  for (std::size_t i = 0; i < many; ++i) mesh.send(1, group.claim(i + 1));
  mesh.flush();
  tests::until(group.io, [&] { return group.received.messages.size() == many; });
  CHECK(group.received.messages.back() == core::Message{0, core::Claim{many}, {}});

  // The key is changed: who has only the old one is refused as soon as it connects anew.
  other.keys = GroupKeys({kTwo, kOne}, "demo");
  group.own.keys = GroupKeys({kTwo}, "demo");
  mesh.set_address(1, {asio::ip::address_v4::loopback(), 9});  // nobody is there
  mesh.set_address(1, group.addresses[1]);
  tests::until(group.io, [&] { return mesh.is_connected(1); });
  other.keys = GroupKeys({kOne}, "demo");
  mesh.set_address(1, {asio::ip::address_v4::loopback(), 9});
  mesh.set_address(1, group.addresses[1]);
  tests::until(group.io, [&] { return group.complains("does not have this group's key"); });
  CHECK_FALSE(mesh.is_connected(1));
}

TEST_CASE("without the group's key, nothing that looks like a member's message is even read") {
  Guarded group;
  SECTION("a connection") {
    const net::Form form = GENERATE(net::Form::binary, net::Form::json);
    std::string bytes = net::preamble(form, "demo");
    net::append_frame(bytes, form, group.codec.encode({0, core::Claim{9}, {}}, form));
    tcp::socket stranger(group.io);
    stranger.connect(group.addresses[1]);
    asio::write(stranger, asio::buffer(bytes));
    tests::until(group.io, [&] { return group.complains("does not have the group's key"); });
  }
  SECTION("a datagram") {
    const asio::ip::udp::endpoint at(asio::ip::address_v4::loopback(), 0);
    net::Datagrams datagrams(group.io, group.receivers, 1, {at, at}, net::Form::binary);
    std::string bytes = net::preamble(net::Form::binary, "demo");
    net::append_frame(bytes, net::Form::binary, group.claim(9));
    asio::ip::udp::socket(group.io, at).send_to(asio::buffer(bytes), datagrams.at());
    tests::until(group.io, [&] { return group.complains("was sent without a key"); });
    net::Sender self{{0, 1}, 1};
    asio::ip::udp::socket(group.io, at)
        .send_to(asio::buffer(DatagramSeal(group.own.keys, self).seal(bytes)), datagrams.at());
    tests::until(group.io, [&] { return group.received.messages.size() == 1; });
    group.received.messages.clear();
  }
  CHECK(group.received.messages.empty());
}

TEST_CASE("a server with a certificate is no member") {
  Guarded group;
  Impostor impostor;
  tcp::acceptor acceptor(group.io, {asio::ip::address_v4::loopback(), 0});
  tcp::socket accepted(group.io);
  std::optional<asio::ssl::stream<tcp::socket&>> tls;
  bool refused = false;
  acceptor.async_accept(accepted, [&](boost::system::error_code) {
    tls.emplace(accepted, impostor.context);
    tls->async_handshake(asio::ssl::stream_base::server, [&](boost::system::error_code error) { refused = !!error; });
  });
  std::optional<net::LineCall::Answer> answer;
  net::LineCall::begin(
      group.io, acceptor.local_endpoint(), "{}", [&](const auto& told) { answer = told; }, &group.own);
  tests::until(group.io, [&] { return answer && refused; });
  CHECK(answer->error.find("does not have this group's key") != std::string::npos);
}

TEST_CASE("datagrams of new members are accepted after a thousand others, and a steady one is not forgotten") {
  const GroupKeys keys({kOne}, "demo");
  net::Sender self{{7, 9}, 5};
  DatagramSeal steady(keys, self), receiver(keys, self);
  for (std::uint64_t id = 1; id <= 1'100; ++id) {
    const std::string heartbeat = steady.seal("steady");
    net::Sender newcomer{{0, id}, 6};
    REQUIRE(receiver.open(heartbeat).problem == Problem::none);
    REQUIRE(receiver.open(DatagramSeal(keys, newcomer).seal("new")).problem == Problem::none);
    REQUIRE(receiver.open(heartbeat).problem == Problem::repeated);
  }
}
