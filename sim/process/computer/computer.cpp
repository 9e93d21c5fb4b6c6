#include "sim/process/computer/computer.hpp"

#include "sim/process/computer/terminal_text.hpp"

namespace tools::program {

Computer::Computer(Site& site, core::Member self, sim::Disk& disk)
    : site_{site},
      self_{self},
      plan_{server_plan(site.run.scenario, self, site.run.directory / name())},
      directory_{site.run.scenario, site.run.directory / name(), site.run.directory / ("." + name()), plan_.files,
                 core::Rng::stream(site.run.seed, core::Purpose::disk, {self, 1})},
      view_{directory_, site.lan.subnet(), self},
      status_{view_, directory_.identities(), disk},
      sockets_{site.lan.stack(self), view_, directory_.hidden()},
      disk_{directory_, disk, site.run.parts.timeline} {}

ProgramOptions Computer::options_for(const ServerPlan::Command& command, std::uint64_t seed) {
  return {.command = command,
          .name = name(),
          .seed = seed,
          .folder = directory_.path(),
          .layers = {&disk_, &view_, &status_, &sockets_},
          .environment = plan_.environment,
          .threads = switches_of(site_.run.scenario, self_)};
}

void Computer::settle() {
  constexpr std::size_t kMostRemarks = 5;  // a program may try all addresses
  for (const std::string& remark : site_.lan.stack(self_).take_remarks())
    if (remarks_.size() < kMostRemarks && remarks_.insert(remark).second)
      site_.run.output.warn(name() + " " + plain_text(remark));
  sockets_.bells().ring();
  site_.lan.flush(self_);
}

}  // namespace tools::program
