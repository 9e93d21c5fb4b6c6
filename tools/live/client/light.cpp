#include "tools/live/client/light.hpp"

#include <boost/asio/signal_set.hpp>
#include <csignal>
#include <iostream>

#include "net/city/client/lamp_client.hpp"
#include "net/port/clock.hpp"
#include "tools/live/client/servers.hpp"

namespace tools {

using boost::system::error_code;

namespace {

class Light {
 public:
  explicit Light(const ClientOptions& options)
      : options_{options},
        finder_{options.search.servers, options.search.token, options.search.group},
        lamp_{io_, finder_, options.lamp->name, options.lamp->plan,
              [this](const net::Json& event) { on_event(event); }},
        signals_{io_, SIGINT, SIGTERM},
        discover_timer_{io_},
        end_timer_{io_} {
    listen_for_servers(finder_, io_, options.search);
  }

  ExitCode run() {
    signals_.async_wait([this](error_code error, int signal) {
      if (!error) finish(signal == SIGINT ? ExitCode::interrupted : ExitCode::held);
    });
    after(discover_timer_, options_.search.timeout, [this] {
      if (connected_) return;
      std::cerr << nobody_answered(finder_);
      finish(ExitCode::failed);
    });
    if (options_.lasts) after(end_timer_, *options_.lasts, [this] { finish(ExitCode::held); });
    lamp_.start();
    io_.run();
    return code_;
  }

 private:
  static void after(boost::asio::steady_timer& timer, core::Duration span, auto then) {
    timer.expires_after(std::chrono::nanoseconds(span.ns));
    timer.async_wait([then](error_code error) {
      if (!error) then();
    });
  }

  void on_event(const net::Json& event) {
    const std::string kind = event["event"];
    connected_ = connected_ || kind == "connected";
    if (options_.json)
      std::cout << event.dump() << std::endl;
    else
      std::cout << options_.lamp->text << "  " << (kind == "colour" ? event["colour"].get<std::string>() : kind)
                << std::endl;
    if (kind != "unknown") return;
    std::cerr << "there is no lamp " << options_.lamp->text << ": " << event["why"].dump() << '\n';
    finish(ExitCode::failed);
  }

  void finish(ExitCode code) {
    code_ = code;
    io_.stop();
  }

  const ClientOptions& options_;
  boost::asio::io_context io_;
  net::Finder finder_;
  net::LampClient lamp_;
  boost::asio::signal_set signals_;
  boost::asio::steady_timer discover_timer_, end_timer_;
  bool connected_ = false;
  ExitCode code_ = ExitCode::held;
};

}  // namespace

ExitCode run_light(const ClientOptions& options) {
  return Light(options).run();
}

}  // namespace tools
