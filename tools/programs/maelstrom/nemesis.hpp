// `--nemesis`: faults as Jepsen draws them. Each kind comes and goes by itself, with 0 to 2 intervals between its
// steps. All have ended at the time limit.
#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "sim/judge/verdict/note.hpp"
#include "tools/programs/maelstrom/maelstrom_test.hpp"

namespace tools {

constexpr std::array<std::string_view, 3> kNemeses{"partition", "kill", "pause"};

std::vector<sim::Fault> nemesis_faults(const MaelstromFlags& flags, std::size_t nodes, std::uint64_t seed);

// Tells which of the requested kinds never struck.
class NemesisWatch final : public core::RecordSink {
 public:
  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  void add_notes(const MaelstromFlags& flags, sim::Notes& notes) const;

 private:
  std::array<bool, kNemeses.size()> struck_{};
};

}  // namespace tools
