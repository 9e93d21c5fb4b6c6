#include "net/member/find_twin.hpp"

#include <utility>

#include "net/client/line_call.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace tools {
namespace {

std::optional<Twin> twin_in(const net::Json& status, const std::string& group, const net::Peer& self) {
  try {
    if (net::name_at(status, "group") != group) return std::nullopt;
    const net::Peer other = net::peer_in(net::field_at(status, "node"));
    const bool same_process = net::tcp_endpoint(other.address) == net::tcp_endpoint(self.address);
    if (other.identity.id != self.identity.id || same_process) return std::nullopt;
    const bool member = net::text_at(status, "state") == "member";
    return Twin{other.address, member ? net::number_at(status, "incarnation") : 0};
  } catch (const net::BadValue&) {  // another program, or an error
    return std::nullopt;
  }
}

}  // namespace

void find_twin(boost::asio::io_context& io, net::Credentials* credentials, const std::string& group,
               const net::Peer& self, const net::Address& at, std::function<void(const std::optional<Twin>&)> then) {
  const auto on_answer = [group, self, then = std::move(then)](const net::LineCall::Answer& answer) {
    then(twin_in(net::parse_received(answer.line), group, self));
  };
  net::LineCall::begin(io, net::tcp_endpoint(at), R"({"type":"STATUS"})", on_answer, credentials);
}

}  // namespace tools
