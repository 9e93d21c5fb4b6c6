#include "net/member/early_listener.hpp"

#include <utility>

namespace tools {

EarlyListener::EarlyListener(boost::asio::ip::tcp::acceptor acceptor, const std::string& group,
                             net::LineHandler& clients, net::Credentials* credentials)
    : codec_{no_members_, group},
      connections_{acceptor.get_executor(), {codec_, *this, &clients, credentials, [](const std::string&) {}}},
      listener_{std::move(acceptor),
                [this](boost::asio::ip::tcp::socket socket) { connections_.add(std::move(socket)); }} {}

}  // namespace tools
