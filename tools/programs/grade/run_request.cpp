#include "tools/programs/grade/run_request.hpp"

#include <iomanip>
#include <sstream>

namespace tools {

std::string request_as_bytes(const RunRequest& request) {
  std::ostringstream out;
  out << request.seed << ' ' << request.memory_mb << ' ';
  for (const std::string* text :
       {&request.file, &request.command, &request.page, &request.grader, &request.programs_path})
    out << std::quoted(*text);
  for (const auto& [file, text] : request.texts) out << std::quoted(file) << std::quoted(text);
  return std::move(out).str();
}

RunRequest request_from_bytes(const std::string& bytes) {
  RunRequest request;
  std::istringstream in{bytes};
  in >> request.seed >> request.memory_mb;
  for (std::string* text : {&request.file, &request.command, &request.page, &request.grader, &request.programs_path})
    in >> std::quoted(*text);
  for (std::string file; in >> std::quoted(file);) in >> std::quoted(request.texts[file]);
  return request;
}

}  // namespace tools
