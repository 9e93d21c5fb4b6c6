#include "sim/programs/computer/computers.hpp"

#include <deque>

#include "sim/kernel/disk/file_damage.hpp"
#include "sim/kernel/system/program_view.hpp"
#include "sim/kernel/tracee/open_files.hpp"
#include "sim/programs/computer/program_computers.hpp"
#include "sim/programs/computer/server_actor.hpp"
#include "sim/programs/output/check_patterns.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/scenario/command_words.hpp"

namespace tools {
namespace {

// A note for each `io_error` that has had no effect. `disk_of`: gives that of one of the nodes.
sim::Notes notes_on_errors(const sim::Scenario& scenario, auto& nodes, const auto& disk_of) {
  sim::Notes notes;
  for (const sim::Fault& fault : scenario.faults) {
    const auto* error = std::get_if<sim::DiskFault>(&fault.action);
    if (error == nullptr || error->what != sim::DiskFault::What::io_error) continue;
    if (std::ranges::none_of(nodes,
                             [&](auto& one) { return std::invoke(disk_of, one.second).has_failed(error->file); }))
      notes.push_back(sim::untested("io_error, since no changed file " +
                                    (error->file.empty() ? "" : "like " + error->file + " ") +
                                    "was synced while it lasted"));
  }
  return notes;
}

// For programs that talk only through stdin and stdout.
class Directories final : public ProgramComputers {
 public:
  explicit Directories(ComputerRun run) : ProgramComputers{run}, run_{std::move(run)} {
    for (core::Member member = 0; member < run_.scenario.group.size(); ++member) {
      const std::string number = std::to_string(member + 1);
      directories_.emplace_back(run_.scenario, run_.disk_of(member) / number, run_.disk_of(member) / ("." + number),
                                program::FirstFiles{}, core::Rng::stream(run_.seed, core::Purpose::disk, {member, 1}));
    }
  }

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override {
    program::NodeDirectory& directory = directories_[start.member];
    directory.on_start(start.forgot, run_.parts.timeline.now());
    ProgramOptions options = program::node_options(run_, start.member, directory);
    options.command = sim::parse_command(program::program_of(run_.scenario, start.member)).value.value();
    options.seed = random_for(run_.seed, start).next();
    if (const std::uint64_t shared = run_.scenario.test->program_seed; shared != 0) {
      options.shared_seed = random_for(shared, start).next();
      options.zygotes = run_.zygotes;
    }
    program::FileView& view = views_.try_emplace(start.member, directory).first->second;
    options.layers.view = &view;
    options.layers.listings = &listings_.try_emplace(start.member, view, directory.identities()).first->second;
    if (simulates_files(run_.scenario)) {
      const program::DiskRecords records{start.member, run_.parts.timeline, run_.parts.recorder,
                                         std::bind_front(&program::FileView::name_of, &view)};
      options.layers.disk = &disks_.try_emplace(start.member, directory, start.disk, records).first->second;
    }
    return std::make_unique<ProgramActor>(run_.scenario.group, start.member, std::move(options), run_.output);
  }

  void on_crash(core::Member member, sim::Disk::OnCrash writes, bool power_off) override {
    const auto losses = directories_[member].on_crash(writes, power_off, run_.parts.timeline.now());
    if (disks_.contains(member)) disks_.at(member).records().on_crash(losses);
    ProgramComputers::on_crash(member, writes, power_off);
  }
  bool damage_file(core::Member member, const sim::DiskFault& fault) override {
    return program::damage_file(directories_[member], disks_.at(member).records(), fault);
  }
  void on_due(const sim::Due& due) override {
    if (disks_.contains(due.node())) disks_.at(due.node()).records().on_due(due);
    ProgramComputers::on_due(due);
  }
  void keep_old_copy(core::Member member) override { directories_[member].keep_old_copy(); }
  sim::Notes end_time() override {
    for (std::size_t i = 0; i < directories_.size() && !run_.scenario.expect.command.empty(); ++i) {
      std::error_code name_is_taken;
      std::filesystem::create_symlink(directories_[i].path(), run_.directory / run_.scenario.group.members[i].name,
                                      name_is_taken);
    }
    return {};
  }
  sim::Notes end() override {
    sim::Notes notes = notes_on_errors(run_.scenario, disks_, std::identity{});
    std::ranges::copy(ProgramComputers::end(), std::back_inserter(notes));
    return notes;
  }
  NodeFiles files_of(core::Member member) override {
    return {directories_[member].path(), directories_[member].copies().root()};
  }

 private:
  ComputerRun run_;
  std::deque<program::NodeDirectory> directories_;
  std::map<core::Member, program::ProgramView> views_;
  std::map<core::Member, program::Listings> listings_;
  std::map<core::Member, program::DiskLayer> disks_;
};

sim::sockets::Subnet subnet_of(const sim::Scenario& scenario) {
  sim::sockets::Subnet subnet{{}, scenario.servers->shared_localhost};
  for (const core::MemberInfo& member : scenario.group.members) subnet.names.push_back(member.name);
  return subnet;
}

class ServerComputers final : public Computers {
 public:
  explicit ServerComputers(const ComputerRun& run)
      : patterns_{run.scenario},
        site_{run,
              {subnet_of(run.scenario), run.seed, run.parts.timeline, run.parts.network, run.parts.recorder},
              {run.scenario, run.parts.timeline, run.parts.network, run.parts.recorder},
              sim::Readiness{run.scenario},
              patterns_} {
    run.parts.recorder.match_lines_by(patterns_);
    allow_many_files();
  }

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override {
    program::Computer& computer = computers_.try_emplace(start.member, site_, start.member, start.disk).first->second;
    const SetupResult* const setup = site_.setup_at_start(start.member);
    computer.directory().on_start(start.forgot, now(), setup != nullptr ? setup->disk.get() : nullptr);
    if (setup != nullptr) {
      computer.set_next_id(setup->next_id);
      site_.run.output.of_machines->add_all(setup->warnings);
    }
    site_.lan.set_power(start.member, true);
    return std::make_unique<program::ServerActor>(site_, computer, start.member, random_for(site_.run.seed, start));
  }

  void on_crash(core::Member member, sim::Disk::OnCrash writes, bool power_off) override {
    program::Computer& computer = computers_.at(member);
    site_.lan.stack(member);  // sets its time
    computer.sockets().bells().close_all();
    site_.lan.set_power(member, !power_off);
    if (power_off) computer.ipc().clear();
    computer.settle();
    computer.disk().records().on_crash(computer.directory().on_crash(writes, power_off, now()));
    site_.observer.on_crash(member);
  }

  void on_pause(core::Member member, bool paused) override { site_.observer.on_pause(member, paused); }
  void on_uncounted_time(core::Duration time) override { site_.observer.on_uncounted_time(time); }
  void keep_old_copy(core::Member member) override { computers_.at(member).directory().keep_old_copy(); }
  bool damage_file(core::Member member, const sim::DiskFault& fault) override {
    return program::damage_file(computers_.at(member).directory(), computers_.at(member).disk().records(), fault);
  }

  void on_due(const sim::Due& due) override {
    computers_.at(due.node()).disk().records().on_due(due);
    site_.lan.on_due(due);
    computers_.at(due.node()).settle();
    site_.observer.on_due();
  }

  [[nodiscard]] bool are_starting() const override {
    return ready_at() == core::Instant::never() || site_.crash_loops.any_goes_on(now());
  }

  sim::Notes end_time() override {
    core::Effects found;
    site_.crash_loops.report(now(), found);
    site_.readiness.end(found);
    for (const core::Record& one : found.facts()) site_.run.parts.recorder.on(one);
    return {};
  }

  sim::Notes end() override {
    core::Effects found;
    for (const auto& [member, actor] : site_.running) actor->end(found);
    site_.crash_loops.report(now(), found);
    for (const core::Record& one : found.facts()) site_.run.parts.recorder.on(one);
    const std::string remark = site_.lan.localhost_remark();
    if (!remark.empty()) site_.run.output.warn(remark);

    const sim::Scenario& scenario = site_.run.scenario;
    sim::Notes notes = notes_on_errors(scenario, computers_, &program::Computer::disk);
    if (!remark.empty() && site_.run.parts.recorder.count(core::Kind::send) == 0)
      notes.push_back(sim::untested("the nodes as a group, since none has reached another"));
    if (!scenario.observe.judges() && !has_clients(scenario) && scenario.expect.command.empty() &&
        site_.checked_outputs == 0)
      notes.push_back(sim::untested(
          "anything but that the servers keep running; add a test, rules under `observe`, or `expect.command`"));
    std::ranges::copy(site_.observer.end(), std::back_inserter(notes));
    std::ranges::copy(site_.notes, std::back_inserter(notes));
    const std::vector<std::string>& files = scenario.observe.files;
    for (std::size_t i = 0; i < files.size(); ++i)
      if (!site_.found_files.contains(i))
        notes.push_back(
            sim::untested("observe.files: no node has a file like " + files[i] + "; --store DIR keeps their files"));
    return notes;
  }

  [[nodiscard]] std::vector<sim::RuleAccount> accounts() const override {
    std::vector<sim::RuleAccount> rules = site_.observer.accounts();
    if (site_.checked_outputs > 0) rules.push_back({"prints", site_.checked_outputs, site_.missed_output});
    return rules;
  }
  [[nodiscard]] core::Instant ready_at() const override { return site_.readiness.all_ready_at(); }
  [[nodiscard]] core::Instant started_at() const override { return site_.readiness.all_started_at(); }
  NodeFiles files_of(core::Member member) override {
    if (!computers_.contains(member)) return {};
    program::NodeDirectory& directory = computers_.at(member).directory();
    return {directory.path(), directory.copies().root()};
  }

  bool has_used_network(core::Member member) override { return site_.lan.stack(member).was_used(); }
  std::optional<SetupResult> setup_result(core::Member member) override {
    program::Computer& computer = computers_.at(member);
    if (computer.directory().needs_setup() || has_used_network(member) || !computer.ipc().empty()) return std::nullopt;
    const auto disk = std::make_shared<program::DiskImage>(computer.directory().image());
    if (!disk->can_be_copied()) return std::nullopt;
    return SetupResult{disk, ready_at(), computer.next_id(), *site_.run.output.of_machines};
  }

 private:
  [[nodiscard]] core::Instant now() const { return site_.now(); }

  sim::FaultPatterns patterns_;
  program::Site site_;
  std::map<core::Member, program::Computer> computers_;
};

}  // namespace

std::unique_ptr<Computers> make_computers(const ComputerRun& run) {
  if (run.scenario.servers) return std::make_unique<ServerComputers>(run);
  return std::make_unique<Directories>(run);
}

void check_servers(const sim::Scenario& scenario) {
  sim::check_patterns(scenario);
  for (core::Member member = 0; member < scenario.group.size(); ++member) program::server_plan(scenario, member);
  sim::Scenario copy = scenario;
  sim::Servers servers = *scenario.servers;
  each_command(copy, servers,
               [&](const std::string& line, core::Member member) { program::command_for(scenario, member, line); });
}

}  // namespace tools
