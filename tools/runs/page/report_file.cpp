#include "tools/runs/page/report_file.hpp"

#include "core/base/check.hpp"
#include "sim/base/text/words.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/runs/page/pages.hpp"

namespace tools {
namespace {

std::string_view head() {
  const std::string_view page = report_page();
  const std::size_t place = page.find(kPageData);
  core::check(place != std::string_view::npos, "the page says where its data goes");
  return page.substr(0, place);
}

}  // namespace

// No HTML parser takes anything in it for the end of the script.
std::string json_script(const std::string& id, const Json& json) {
  const std::string text = sim::replaced(json.dump_lossy(), "<", "\\u003c");
  return "<script type=\"application/json\" id=\"" + id + "\">" + text + "</script>\n";
}

ReportFile::ReportFile(const std::string& path) : file_{path} {
  file_.write(head());
}

ByteSink& ReportFile::next_trace(const sim::Scenario& scenario) {
  runnable_ = runnable_ || !sim::node_traits(scenario).are_processes;
  file_.write("<script type=\"application/octet-stream\" id=\"trace-" + std::to_string(traces_++) + "\">");
  packed_.emplace(file_);
  return *this;
}

void ReportFile::end(Json traces) {
  const Json account{{"format", "bellwether-report"},
                     {"version", 1},
                     {"program", "bellwether " BELLWETHER_VERSION},
                     {"traces", std::move(traces)}};
  file_.write(json_script("account", account));
  const std::string_view rest = report_page().substr(head().size() + kPageData.size());
  file_.write(runnable_ ? rest : rest.substr(rest.rfind("</body>")));
  file_.commit();
}

void ReportFile::write(std::string_view bytes) {
  packed_->write(bytes);
}

void ReportFile::commit() {
  packed_->commit();
  file_.write("</script>\n");
}

}  // namespace tools
