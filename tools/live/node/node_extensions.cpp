#include "tools/live/node/node_extensions.hpp"

#include <unistd.h>

#include "core/base/bad_input.hpp"
#include "net/city/city_extension.hpp"
#include "net/member/node_status.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/status/status_server.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/live/node/city_actions.hpp"
#include "tools/live/node/line_printer.hpp"
#include "tools/live/node/memory_report.hpp"
#include "tools/runs/page/pages.hpp"

namespace tools {
namespace {

class HttpExtension final : public Extension {
 public:
  HttpExtension(const ExtensionContext& context, const boost::asio::ip::tcp::endpoint& at)
      : server_{context.io,    at, context.node, live_page(), context.options.http_names, context.credentials,
                city_actions()} {
    context.log("live page: http://" + net::text_of(server_.at()) + "/");
  }

  void on_member(NodeRuntime& runtime, const net::Membership& membership) override {
    server_.begin(runtime, membership);
  }
  void on_record(const core::Record& record) override { server_.on(record); }

 private:
  StatusServer server_;
};

class PrintExtension final : public Extension {
 public:
  explicit PrintExtension(const ExtensionContext& context) : node_{context.node}, log_{context.log} {}

  void on_record(const core::Record& record) override {
    if (record.kind != core::Kind::deliver) return;
    if (const std::string news = printer_.print(inert_json(line_for(node_.config(), record))); !news.empty())
      log_("stdout " + news);
  }

 private:
  const net::NodeApi& node_;
  const Log& log_;
  LinePrinter printer_{STDOUT_FILENO};
};

std::unique_ptr<Extension> http_extension(const ExtensionContext& context, const HttpOptions& http) {
  const boost::asio::ip::tcp::endpoint at(boost::asio::ip::make_address(http.host), http.port);
  try {
    return std::make_unique<HttpExtension>(context, at);
  } catch (const boost::system::system_error& error) {
    throw BadInput("bellwether: cannot serve HTTP at " + net::text_of(at) + ": " + error.code().message() +
                   "; choose another --http, or 0 for any free port");
  }
}

}  // namespace

Extensions node_extensions(const ExtensionContext& context) {
  Extensions all;
  if (context.options.output.print) all.push_back(std::make_unique<PrintExtension>(context));
  all.push_back(store_size_extension());
  all.push_back(city_extension(context));
  if (context.options.http) all.push_back(http_extension(context, *context.options.http));
  return all;
}

}  // namespace tools
