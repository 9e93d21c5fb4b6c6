// The pages that the program has inside, each one HTML file that needs nothing else: made from tools/web/src.
#pragma once

#include <string_view>

namespace tools {

// The playground. With a run in place of kPageData it is a report: see tools/runs/page/report_file.hpp. All that
// follows in its body is the engine.
std::string_view report_page();
constexpr std::string_view kPageData = "<!--bellwether:data-->";

// The report of many runs, with their figures in place of kPageData: see tools/runs/statistics/statistics_page.hpp.
std::string_view study_page();

// Colours and letters of all pages, as CSS.
std::string_view page_style();

// Of a live node: it asks for /events of where it came from.
std::string_view live_page();

}  // namespace tools
