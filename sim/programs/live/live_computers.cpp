#include "sim/programs/live/live_computers.hpp"

#include <sys/mount.h>

#include <csignal>
#include <map>
#include <set>

#include "core/group/names.hpp"
#include "sim/base/text/group_text.hpp"
#include "sim/base/text/words.hpp"
#include "sim/kernel/system/fixed_files.hpp"
#include "sim/kernel/system/here_alias.hpp"
#include "sim/kernel/tracee/open_files.hpp"
#include "sim/programs/live/ext4_disk.hpp"
#include "sim/programs/live/overlay.hpp"
#include "sim/programs/live/real_process.hpp"
#include "sim/programs/live/run_clock.hpp"
#include "sim/programs/live/switch.hpp"
#include "sim/run/record/recorder.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::live {
namespace {

using core::Duration;
using core::Member;

constexpr Duration kLongestWait = Duration::ms(20);  // then it looks at Ctrl-C, log files and prompts
constexpr Duration kLongestStart = Duration::s(120);

// It runs only if this process is killed. The nodes are then dying, and may still write.
void remove_after_kill(const std::filesystem::path& directory) {
  for (char none = 0; read(STDIN_FILENO, &none, 1) > 0;) continue;
  std::error_code busy;
  for (const std::filesystem::path& entry : std::filesystem::directory_iterator{directory, busy})
    umount2(entry.c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  for (int tries = 0; tries < 20 && std::filesystem::remove_all(directory, busy) != 0; ++tries) usleep(50'000);
}

// Process ids rise with the node and vary with the seed, as in the simulation. They lie further apart, since the number
// of real threads differs between nodes.
pid_t start_of_ids(const ComputerRun& run, Member member) {
  constexpr std::uint64_t kLowest = 2'000;
  constexpr std::uint64_t kBySeed = 3'000;
  constexpr std::uint64_t kForAllNodes = 27'000;
  const std::uint64_t share = kForAllNodes / run.scenario.group.size();
  return static_cast<pid_t>(kLowest + core::mix64(run.seed) % kBySeed + share * member);
}

class LiveComputers final : public Computers, RealKernel, sim::Pacer {
 public:
  LiveComputers(ComputerRun run, const Abilities& abilities)
      : run_{std::move(run)},
        abilities_{abilities},
        cleaner_{[] {}, [this] { lifeline_.become_stdin(); }, [this] { remove_after_kill(run_.directory); }},
        nodes_(run_.scenario.group.size()) {
    allow_many_files();
    for (Member member = 0; member < nodes_.size(); ++member) {
      nodes_[member].last_id = start_of_ids(run_, member);
      nodes_[member].processes.before_stop = [this, member] { switch_.remember_ports(member); };
      std::filesystem::create_directory(disk_of(member));
      std::filesystem::create_directory(run_.directory / ("." + name_of(member)));  // for what this process keeps open
      if (can_lose_writes(run_.scenario) && !abilities.mkfs.empty()) add_disk(member);
      if (!nodes_[member].disk && abilities.no_namespaces.empty() && !can_hold_upper_layer(disk_of(member)))
        nodes_[member].memory.emplace(disk_of(member));
    }
    run_.kernel = this;
    inner_ = make_computers(run_);
    clock_ = {};
  }

  std::unique_ptr<sim::Actor> start(const sim::NodeStart& start) override {
    std::unique_ptr<sim::Actor> actor = inner_->start(start);
    Node& node = nodes_[start.member];
    if (node.machine && node.machine->is_usable()) return actor;
    const std::filesystem::path directory = inner_->files_of(start.member).directory;
    RootPlan plan{directory,
                  disk_of(start.member) / ("." + directory.filename().native()),
                  here(),
                  program::name_files(switch_.subnet(), start.member, node.boot),
                  abilities_.mounts,
                  commands()};
    plan.files["/etc/resolv.conf"] = "nameserver 127.0.0.1\n";  // which refuses at once
    node.machine.emplace(name_of(start.member), node.last_id, plan,
                         abilities_.no_namespaces.empty() ? &switch_.power_on(start.member) : nullptr);
    left_out_.merge(directories_left_out(plan));
    sync(start.member);
    return actor;
  }

  // The end of a machine syncs its disk, so the power fails first.
  void on_crash(Member member, sim::Disk::OnCrash writes, bool power_off) override {
    Node& node = nodes_[member];
    switch_.remember_ports(member);  // those of daemons
    node.machine->signal_all(SIGKILL);
    node.last_id = node.machine->last_id();
    if (power_off) ++node.boot;
    const bool loses_writes = node.disk && writes != sim::Disk::OnCrash::kill;
    if (loses_writes) node.disk->lose_power();
    if (loses_writes || power_off) node.machine.reset();
    if (loses_writes) node.disk->recover();
    if (power_off) switch_.power_off(member);
    inner_->on_crash(member, writes, power_off);
  }

  void on_pause(Member member, bool paused) override {
    nodes_[member].machine->signal_all(paused ? SIGSTOP : SIGCONT);
    inner_->on_pause(member, paused);
  }

  void on_due(const sim::Due& due) override {
    switch_.on_due(due);
    inner_->on_due(due);
  }

  bool damage_file(Member member, const sim::DiskFault& fault) override {
    const bool struck = inner_->damage_file(member, fault);
    sync(member);
    return struck;
  }

  [[nodiscard]] bool are_starting() const override { return inner_->are_starting(); }
  // For programs, that would only name their directories, which end() does.
  sim::Notes end_time() override { return run_.scenario.servers ? inner_->end_time() : sim::Notes{}; }

  // `expect.command` finds the directories at rest, and by the names of their nodes.
  sim::Notes end() override {
    for (Member member = 0; member < nodes_.size(); ++member) {
      if (nodes_[member].machine) nodes_[member].machine->signal_all(SIGSTOP);
      std::filesystem::create_symlink(files_of(member).directory, run_.directory / name_of(member));
    }
    sim::Notes notes = inner_->end();
    clock_.add_notes(notes);
    if (const Duration first = first_trouble(run_.scenario); first > Duration{} && first < clock_.held())
      notes.push_back(sim::untested("faults during the start, since they wait for the nodes; aim one with `when`"));
    if (hides_first_election())
      notes.push_back(sim::untested("`leader_within` during that wait; leave out `observe.ready` to count it"));
    for (const auto& [problem, names] : without_disk_)
      notes.push_back(sim::untested("the loss of unsynced writes on " + list_text(names) + " (" + problem + ")"));
    for (const std::string& directory : left_out_)
      notes.push_back({"the nodes saw " + directory + " as empty, since its file system takes no overlay"});
    return notes;
  }

  [[nodiscard]] std::vector<sim::RuleAccount> accounts() const override { return inner_->accounts(); }
  [[nodiscard]] core::Instant ready_at() const override { return inner_->ready_at(); }
  NodeFiles files_of(Member member) override { return inner_->files_of(member); }
  sim::Pacer* pacer() override { return this; }

 private:
  struct Node {
    std::optional<Ext4Disk> disk;
    std::optional<MemoryDisk> memory;
    std::optional<RealMachine> machine;
    NodeProcesses processes;
    std::uint64_t boot = 0;
    pid_t last_id = 0;                             // of a process; those of its next machine follow it
    std::size_t first_polled = 0, end_polled = 0;  // its wires, and then the files of its processes
  };

  [[nodiscard]] const std::string& name_of(Member member) const { return run_.scenario.group.members[member].name; }
  [[nodiscard]] std::string here() const { return run_.scenario.servers ? run_.scenario.servers->here : ""; }
  [[nodiscard]] core::Instant now() const { return run_.parts.timeline.now(); }

  [[nodiscard]] std::vector<std::string> commands() const {
    std::vector<std::string> all = run_.scenario.test->program;
    if (!run_.scenario.servers) return all;
    for (const sim::ServerSetup& node : run_.scenario.servers->nodes)
      all.insert(all.end(), node.commands.begin(), node.commands.end());
    return all;
  }

  void add_disk(Member member) {
    try {
      nodes_[member].disk.emplace(disk_of(member), abilities_.mkfs);
    } catch (const NoLoopDevice& problem) {
      without_disk_[problem.what()].push_back(name_of(member));
    }
  }

  // The alias is only a link here, and a program may go up from it without following that.
  std::unique_ptr<NodeProcess> launch(const ProgramOptions& given) override {
    ProgramOptions options = given;
    for (std::vector<std::string>* texts : {&options.command, &options.environment})
      for (std::string& text : *texts) text = sim::replaced(text, program::HereAlias::kName, here());
    Node& node = nodes_[core::member_named(run_.scenario.group, options.name).value()];
    return std::make_unique<RealProcess>(options, *node.machine, node.processes);
  }
  [[nodiscard]] std::filesystem::path disk_of(Member member) const override {
    return run_.directory / (std::string{kDiskPrefix} + std::to_string(member));
  }
  void sync(Member member) override {
    if (nodes_[member].disk) nodes_[member].disk->sync();
  }
  [[nodiscard]] Duration on_timeline(Duration real) const override { return real / clock_.slowness(); }

  // The wait for the nodes was a relevant part of the time that an election may take.
  [[nodiscard]] bool hides_first_election() const {
    return clock_.held() * 10 > run_.scenario.expect.leader_within.value_or(Duration::forever());
  }

  // A fault at the very start may be what keeps a server from getting ready.
  [[nodiscard]] bool awaits_nodes() const {
    const sim::Recorder& records = run_.parts.recorder;
    if (now() == core::Instant{}) return true;
    for (const core::Kind kind : {core::Kind::violation, core::Kind::pause, core::Kind::crash})
      if (records.count(kind) > 0) return false;
    const bool is_disturbed = now() >= core::Instant{} + first_trouble(run_.scenario);
    if (ready_at() == core::Instant::never() && !is_disturbed)
      return clock_.elapsed() < std::clamp(run_.scenario.duration, kLongestStart / 4, kLongestStart);
    const auto owes_answer = [](const Node& node) {
      return std::ranges::any_of(node.processes.all, &RealProcess::owes_first_answer);
    };
    return clock_.elapsed() < Duration::s(10) && std::ranges::any_of(nodes_, owes_answer);
  }

  core::Instant wait_until(core::Instant next) override {
    run_.output.on_step();
    if (clock_.holds() && !awaits_nodes()) clock_.release(now());
    polled_.clear();
    for (Member member = 0; member < nodes_.size(); ++member) {
      nodes_[member].first_polled = polled_.size();
      for (const int wire : switch_.wires(member)) polled_.push_back({wire, POLLIN, 0});
      for (const RealProcess* process : nodes_[member].processes.all) process->add_awaited(polled_);
      nodes_[member].end_polled = polled_.size();
    }
    const Duration wait = std::clamp(next - clock_.now(), Duration{}, on_timeline(kLongestWait)) * clock_.slowness();
    const timespec timeout{0, wait.ns};
    // What is due goes first, or a steady stream of input would keep the timeline at this instant.
    if (next > now()) ppoll(polled_.data(), polled_.size(), &timeout, nullptr);
    clock_.wait_for(next);
    return std::clamp(clock_.now(), now(), next);
  }

  // Whether the node may have lines that poll() does not report: a prompt, or those of log files.
  bool check_unpolled(Node& node) const {
    for (RealProcess* process : node.processes.all) process->check_input();
    return !run_.scenario.observe.files.empty() || std::ranges::any_of(node.processes.all, &RealProcess::has_prompt);
  }

  void take_input() override {
    if (clock_.holds()) inner_->on_uncounted_time(clock_.take_uncounted());
    const bool is_check_due = clock_.elapsed() > last_check_ + kLongestWait;
    if (is_check_due) last_check_ = clock_.elapsed();
    for (Member member = 0; member < nodes_.size(); ++member) {
      Node& node = nodes_[member];
      const std::span files{&polled_[node.first_polled], node.end_polled - node.first_polled};
      for (std::size_t wire = 0; wire < Switch::kWires; ++wire)
        if (files[wire].revents != 0) switch_.forward(member, wire, clock_.holds());
      const bool may_have_lines = is_check_due && check_unpolled(node);
      if (!may_have_lines && std::ranges::none_of(files.subspan(Switch::kWires), &pollfd::revents)) continue;
      for (RealProcess* process : node.processes.all) process->exchange(now());
      node.processes.have_news = true;
      run_.parts.timeline.push({now(), sim::Due::Kind::kernel, member});  // the node is then asked for its next timer
    }
  }

  ComputerRun run_;
  const Abilities& abilities_;
  Channel lifeline_;
  Child cleaner_;
  Switch switch_{run_};
  std::vector<Node> nodes_;
  std::unique_ptr<Computers> inner_;
  RunClock clock_;
  std::vector<pollfd> polled_;
  Duration last_check_;
  std::set<std::string> left_out_;
  std::map<std::string, std::vector<std::string>> without_disk_;  // names of nodes, by the reason
};

}  // namespace

std::unique_ptr<Computers> make_live_computers(const ComputerRun& run, const Abilities& abilities) {
  return std::make_unique<LiveComputers>(run, abilities);
}

}  // namespace tools::live
