#include "tools/base/shard.hpp"

#include "tools/base/flag_values.hpp"

namespace tools {
namespace {

constexpr std::uint64_t kMostShards = 100'000;

struct Found {
  std::uint64_t index = 1;  // from 1
  std::uint64_t count = 0;  // 0: unknown
  std::string from;
  bool partial = false;  // an array that begins in the middle: it may be some tasks that were submitted again
};

// Reads the environment variables of tools that start many processes.
class Reader {
 public:
  explicit Reader(const Environment& environment) : environment_(environment) {}

  [[nodiscard]] std::optional<std::uint64_t> number(const char* name) const {
    const char* text = environment_(name);
    if (text == nullptr || *text == '\0') return std::nullopt;
    return whole_number(name, text, 0, UINT32_MAX);
  }

  // Task ids go from MIN to MAX in steps of STEP.
  [[nodiscard]] std::optional<Found> slurm() const {
    const auto id = number("SLURM_ARRAY_TASK_ID");
    if (!id) return std::nullopt;
    const std::uint64_t min = number("SLURM_ARRAY_TASK_MIN").value_or(0);
    const std::uint64_t step = number("SLURM_ARRAY_TASK_STEP").value_or(1);
    const auto max = number("SLURM_ARRAY_TASK_MAX");
    if (step == 0 || *id < min || (*id - min) % step != 0)
      wrong_usage("SLURM_ARRAY_TASK_ID: " + std::to_string(*id) +
                  " is not one of evenly spaced task ids; use --array=1-N, or say --shard I/N yourself");
    const std::uint64_t count = max && *max >= min ? (*max - min) / step + 1 : 0;
    return Found{(*id - min) / step + 1, number("SLURM_ARRAY_TASK_COUNT").value_or(count), "SLURM_ARRAY_TASK_ID",
                 min > 1};
  }

  [[nodiscard]] std::optional<Found> open_mpi() const {
    const auto rank = number("OMPI_COMM_WORLD_RANK");
    if (!rank) return std::nullopt;
    return Found{*rank + 1, number("OMPI_COMM_WORLD_SIZE").value_or(0), "OMPI_COMM_WORLD_RANK"};
  }

  [[nodiscard]] std::optional<Found> mpich() const { return one_of_several("PMI_RANK", "PMI_SIZE"); }

  // The script of sbatch has SLURM_PROCID and SLURM_NTASKS too, but runs only once, and is no step.
  [[nodiscard]] std::optional<Found> srun() const {
    const bool is_step = number("SLURM_STEP_NUM_TASKS").has_value();
    if (!is_step && number("SLURM_JOB_ID")) return std::nullopt;
    return one_of_several("SLURM_PROCID", is_step ? "SLURM_STEP_NUM_TASKS" : "SLURM_NTASKS");
  }

  // Kubernetes does not say how many jobs there are.
  [[nodiscard]] std::optional<Found> kubernetes() const {
    const auto index = number("JOB_COMPLETION_INDEX");
    if (!index) return std::nullopt;
    return Found{*index + 1, 0, "JOB_COMPLETION_INDEX"};
  }

  // The ranks within a task of an array share its part.
  [[nodiscard]] std::optional<Found> any() const {
    const auto task = slurm();
    for (const auto find : {&Reader::open_mpi, &Reader::mpich, &Reader::srun}) {
      auto rank = (this->*find)();
      if (!rank) continue;
      if (!task || rank->count == 0) return rank;
      return Found{(task->index - 1) * rank->count + rank->index, task->count * rank->count,
                   task->from + " with " + rank->from, task->partial};
    }
    return task ? task : kubernetes();
  }

 private:
  [[nodiscard]] std::optional<Found> one_of_several(const char* rank_name, const char* count_name) const {
    const auto rank = number(rank_name), count = number(count_name);
    if (!rank || count == 1 || (rank == 0 && !count)) return std::nullopt;
    return Found{*rank + 1, count.value_or(0), rank_name};
  }

  const Environment& environment_;
};

Shard checked(const std::string& where, std::uint64_t index, std::uint64_t count) {
  if (index == 0 || index > count)
    wrong_usage(where + ": there is no shard " + std::to_string(index) + " of " + std::to_string(count) +
                "; they are numbered from 1");
  return {static_cast<std::uint32_t>(index), static_cast<std::uint32_t>(count)};
}

}  // namespace

ShardChoice choose_shard(const std::string& text, const Environment& environment) {
  const Reader reader(environment);
  const std::size_t slash = text.find('/');
  if (!text.empty() && slash == std::string::npos)
    wrong_usage("--shard: '" + text + "' is not of the form I/N; the third of eight is 3/8");
  const std::string index = text.substr(0, text.empty() ? 0 : slash);
  const std::uint64_t count =
      text.empty() ? 0 : whole_number("--shard", std::string_view(text).substr(slash + 1), 1, kMostShards);
  if (!text.empty() && index != "*")
    return {checked("--shard", whole_number("--shard", index, 0, kMostShards), count), {}};
  const auto found = reader.any();
  if (!found && text.empty()) return {};
  if (!found)
    wrong_usage(
        "--shard: nothing in the environment says which shard this is (SLURM_ARRAY_TASK_ID, "
        "SLURM_PROCID, OMPI_COMM_WORLD_RANK, PMI_RANK or JOB_COMPLETION_INDEX would)");
  if (found->partial && count != 0 && found->count != 0 && count != found->count)
    wrong_usage("--shard: this array has " + std::to_string(found->count) + " of " + std::to_string(count) +
                " tasks, so its ids do not tell the shards; say --shard I/" + std::to_string(count) + " yourself");
  const std::uint64_t of = count != 0 ? count : found->count;
  if (of == 0)
    wrong_usage(found->from + " is set, but not how many shards there are; say --shard '*/N', or --shard 1/1 for all");
  const bool may_be_ignored = text.empty() && (found->from == "SLURM_PROCID" || found->from == "PMI_RANK");
  return {checked(found->from, found->index, of), found->from, may_be_ignored};
}

std::uint64_t runs_of(const Shard& shard, std::uint64_t all) {
  return all / shard.count + (shard.index <= all % shard.count ? 1 : 0);
}

std::uint64_t place_of(const Shard& shard, std::uint64_t run) {
  return run * shard.count + shard.index - 1;
}

}  // namespace tools
