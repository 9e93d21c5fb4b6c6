// The fuzz targets. Each takes any bytes; a crash, an exception or a report of a sanitizer is a finding.
#pragma once

#include <string_view>

namespace fuzzers {

void frames(std::string_view bytes);
void lines(std::string_view bytes);
void beacons(std::string_view bytes);
void http(std::string_view bytes);
void recordings(std::string_view bytes);
void traces(std::string_view bytes);
void stores(std::string_view bytes);
void scenarios(std::string_view bytes);
void histories(std::string_view bytes);
void edn(std::string_view bytes);
void backups(std::string_view bytes);
void placeholders(std::string_view bytes);
void node(std::string_view bytes);

}  // namespace fuzzers
