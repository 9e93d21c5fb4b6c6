#include "sim/programs/computer/computer.hpp"

#include "sim/scenario/start_date.hpp"

namespace tools::program {
namespace {

// Some programs make their id a part of their seed or name, so it differs from node to node.
int first_id_of(std::uint64_t seed, core::Member self) {
  return 2'000 + (100 * self) + static_cast<int>(core::mix64(seed) % 3'000);
}

}  // namespace

Computer::Computer(Site& site, core::Member self, sim::Disk& disk)
    : site_{site},
      self_{self},
      plan_{server_plan(site.run.scenario, self)},
      directory_{site.run.scenario, site.run.disk_of(self) / name(), site.run.disk_of(self) / ("." + name()),
                 plan_.files, core::Rng::stream(site.run.seed, core::Purpose::disk, {self, 1})},
      view_{directory_, site.run.scenario.servers->here, {site.lan.subnet(), site.lan.stack(self), self}},
      listings_{view_, directory_.identities()},
      status_{view_, directory_.identities(), disk},
      sockets_{site.lan.stack(self), view_, site.run.directory / ("." + name())},
      disk_{directory_,
            disk,
            {self, site.run.parts.timeline, site.run.parts.recorder, std::bind_front(&FileView::name_of, &view_)}},
      next_id_{first_id_of(site.run.seed, self)} {}

ProgramOptions node_options(const ComputerRun& run, core::Member self, NodeDirectory& directory) {
  const std::string& name = run.scenario.group.members[self].name;
  return {.command = {},
          .name = name,
          .folder = directory.path(),
          .threads = switches_of(run.scenario, self),
          .date = sim::start_date(run.scenario),
          .file_times = directory.times(),
          .warnings = run.output.of_machines,
          .print_call = run.output.calls_of == name ? run.output.print_call : nullptr,
          .sample_call = run.output.sample_call,
          .boot = &directory.boot(),
          .debugger = run.output.debugger,
          .kernel = run.kernel};
}

ProgramOptions Computer::options_for(const ServerPlan::Command& command, std::uint64_t seed) {
  ProgramOptions options = node_options(site_.run, self_, directory_);
  options.command = command;
  options.seed = seed;
  options.layers = {&disk_, &view_, &listings_, &status_, &sockets_, &ipc_};
  options.executable = view_.executable(command.front());
  options.writable = {directory_.path(), directory_.hidden()};
  options.environment = plan_.environment;
  options.first_id = next_id_;
  return options;
}

void Computer::settle() {
  constexpr std::size_t kMostRemarks = 5;  // a program may try all addresses
  for (const std::string& remark : site_.lan.stack(self_).take_remarks())
    if (remarks_.size() < kMostRemarks && remarks_.insert(remark).second)
      site_.run.output.of_machines->add({.what = remark, .nodes = {name()}, .first = site_.run.parts.timeline.now()});
  sockets_.bells().ring();
  site_.lan.flush(self_);
}

}  // namespace tools::program
