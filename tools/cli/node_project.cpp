#include "tools/cli/node_project.hpp"

#include <cstring>
#include <map>
#include <vector>

#include "core/base/bad_input.hpp"
#include "tools/base/output_file.hpp"
#include "tools/search/fuzz/saved_failures.hpp"

// The assembler reads the files. Each has its name and its text, with a zero after both; a last zero ends the list.
#define EMBEDDED(directory, name) ".asciz \"" name "\"\n.incbin \"" SOURCE_ROOT directory name "\"\n.byte 0\n"
#define EXAMPLE(name) EMBEDDED("/tools/examples/nodes/", name)
// clang-format off
asm(".pushsection .rodata\n"
    "bellwether_project_files:\n"
    EMBEDDED("/net/include/", "bellwether/node.hpp") EMBEDDED("/net/include/", "bellwether/monitor.hpp")
    EXAMPLE("Makefile")
    EXAMPLE("bully.cpp") EXAMPLE("bully.yaml")
    EXAMPLE("sequencer.cpp") EXAMPLE("sequencer.yaml")
    EXAMPLE("raft.cpp") EXAMPLE("raft.yaml") EXAMPLE("raft-batches.yaml")
    ".byte 0\n"
    ".popsection\n");
// clang-format on
extern "C" const char kProjectFiles[] asm("bellwether_project_files");

namespace tools {

void write_node_project(const std::filesystem::path& directory, const std::string& example) {
  std::map<std::string, std::string_view> texts;
  for (const char* name = kProjectFiles; *name != '\0';) {
    const std::string_view text = name + std::strlen(name) + 1;
    texts[name] = text;
    name = text.end() + 1;
  }
  if (!texts.contains(example + ".cpp"))
    throw BadInput("--example: expected bully, sequencer or raft, not '" + example + "'");

  std::vector<std::string> names{"Makefile", "bellwether/node.hpp", "bellwether/monitor.hpp"};
  for (const auto& [name, text] : texts)
    if (name.starts_with(example)) names.push_back(name);
  for (const std::string& name : names)
    if (std::error_code unreadable; std::filesystem::exists(directory / name, unreadable))
      throw BadInput("--node: " + (directory / name).native() + " exists; name a new directory");
  make_folder(directory / "bellwether");
  for (const std::string& name : names) {
    OutputFile file{directory / name};
    file.write(texts[name]);
    file.commit();
  }
}

}  // namespace tools
