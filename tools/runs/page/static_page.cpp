#include "tools/runs/page/static_page.hpp"

#include "tools/runs/page/pages.hpp"

namespace tools {
namespace {

constexpr std::string_view kStaticStyle = R"(
main { max-width: 60rem; margin: 0 auto; padding: 16px; }
h1 { font-size: 20px; }
h2 { margin: 28px 0 8px; font-size: 16px; }
h3 { margin: 0 0 6px; font-size: 14px; }
a { color: var(--accent); }
table { border-collapse: collapse; }
th, td { padding: 4px 10px; border-bottom: 1px solid var(--faint); text-align: right; vertical-align: bottom; }
th:first-child { text-align: left; }
td { font-variant-numeric: tabular-nums; }
.quiet { color: var(--quiet); }
.all { color: var(--good); font-weight: 600; }
article { margin: 8px 0; padding: 8px 12px; border: 1px solid var(--line); border-left: 4px solid var(--bad);
  border-radius: 6px; background: var(--raised); }
article p { margin: 0 0 6px; white-space: pre-wrap; overflow-wrap: anywhere; }
h1, h2, h3, tbody th { overflow-wrap: anywhere; }
tbody th { min-width: 6em; }
.wide { overflow-x: auto; }
@media (width < 600px) {
  main { padding: 8px; }
  th, td { padding: 4px 3px; font-size: 12px; }
}
code { font: 12px/1.4 ui-monospace, 'DejaVu Sans Mono', monospace; }
)";

}  // namespace

std::string element(const std::string& tag, const std::string& content) {
  return "<" + tag + ">" + content + "</" + tag.substr(0, tag.find(' ')) + ">";
}

std::string static_page(const std::string& title, const std::string& body) {
  return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
         "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n" +
         element("title", title) + "\n" + element("style", std::string{page_style()}.append(kStaticStyle)) +
         "\n</head>\n<body>\n" + element("main", body) + "\n</body>\n</html>\n";
}

}  // namespace tools
