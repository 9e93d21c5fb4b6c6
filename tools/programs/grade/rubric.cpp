#include "tools/programs/grade/rubric.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/exponents.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/request_rates.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/scenario_files.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kVersion = 1, kMostPoints = 10'000;
constexpr std::string_view kExample = "- {scenario: broadcast.yaml, seeds: 1..10, points: 6}";

// "" if the scenario can tell a right program from a wrong one.
std::string unfit(const sim::Scenario& scenario) {
  if (!node_traits(scenario).serve_requests)
    return "tests no program; add a test to its workload, as in {test: broadcast}";
  if (has_clients(scenario) && !makes_requests(scenario))
    return "tests nothing, since its clients make no request; start them earlier, or give a longer duration";
  if (has_clients(scenario) && stops_all_before_load(scenario))
    return "tests nothing, since no node runs while its clients ask; end that fault with `for`";
  if (scenario.expect.violations.empty()) return "";
  return "passes only if the program is wrong; leave out `violations` under `expect`";
}

void read_scenario(sim::Fields& fields, const std::string& rubric_file, RubricItem& item, sim::Problems& problems) {
  std::string path;
  fields.need("scenario");
  if (!fields.text("scenario", path)) return;
  const std::string file = (fs::path(rubric_file).parent_path() / path).lexically_normal();
  std::error_code ignored;
  if (!fs::is_regular_file(file, ignored))
    return problems.add(fields.value("scenario"),
                        "scenario: there is no file " + file + "; paths count from the folder of the rubric");
  item.scenario = load_scenario(file);
  item.texts.push_back(read_file(file));
  for (const std::string& included : item.scenario.included) item.texts.push_back(read_file(included));
  item.seeds = {item.scenario.seed, item.scenario.seed};
  if (const std::string why = unfit(item.scenario); !why.empty())
    problems.add(fields.value("scenario"), "scenario: " + file + " " + why);
}

sim::Parsed<Points> parse_points(std::string_view text) {
  if (const std::string plain = sim::without_exponent(text); plain != text) return parse_points(plain);
  const std::size_t point = std::min(text.find('.'), text.size());
  const std::string fraction = std::string{text.substr(std::min(point + 1, text.size()))} + "00";
  const auto whole = sim::parse_count(text.substr(0, point)).value,
             cents = sim::parse_count("1" + fraction.substr(0, 2)).value;
  if (!whole || !cents || fraction.find_first_not_of('0', 2) != std::string::npos)
    return sim::Parsed<Points>::wrong(sim::quoted(text) + " is not a number such as 6 or 2.25");
  const Points points{std::min(*whole, kMostPoints + 1) * 100 + *cents - 100};
  if (points.hundredths == 0 || points.hundredths > kMostPoints * 100)
    return sim::Parsed<Points>::wrong(std::string{text} + " is out of range; it must be from 0.01 to 10000");
  return points;
}

void read_item(const sim::yaml::Node& node, Rubric& rubric, sim::Problems& problems) {
  sim::Fields fields(node, "scenarios", problems);
  RubricItem& item = rubric.items.emplace_back();
  read_scenario(fields, rubric.file, item, problems);
  fields.get("seeds", item.seeds, parse_seeds);
  fields.need("points");
  fields.get("points", item.points, parse_points);
  fields.finish();
}

// The list in keys with values; null: there is none.
const sim::yaml::Node* read_keys(const sim::yaml::Node& root, Rubric& rubric, sim::Problems& problems) {
  sim::Fields fields(root, "", problems);
  std::uint64_t version = kVersion;
  fields.need("version");
  fields.count("version", version, 0, UINT64_MAX);
  if (version != kVersion)
    problems.add(fields.value("version"), "version: this program reads version 1, not " + std::to_string(version));
  const sim::yaml::Node* program = fields.find("program");
  if (program != nullptr && read(*program, "program", sim::parse_command, problems)) rubric.program = program->text;
  if (fields.text("build", rubric.build) && program == nullptr)
    problems.add(fields.key("build"), "build: also say what to start afterwards, as in `program: ./node`");
  fields.duration("build_timeout", rubric.build_timeout, core::Duration::s(1), core::Duration::s(3600));
  fields.need("scenarios");
  const sim::yaml::Node* list = fields.list("scenarios");
  fields.finish();
  return list;
}

void read_rubric(const sim::yaml::Node& root, Rubric& rubric, sim::Problems& problems) {
  const sim::yaml::Node* list = root.map() ? read_keys(root, rubric, problems) : &root;
  if (list == nullptr) return;
  if (!list->list() || list->items.empty())
    return problems.add(*list, "a rubric is a list of scenarios, as in `" + std::string{kExample} + "`");
  for (const sim::yaml::Node& item : list->items) read_item(item, rubric, problems);
}

}  // namespace

std::string show(Points points) {
  std::string text = std::to_string(points.hundredths / 100);
  const std::uint64_t rest = points.hundredths % 100;
  if (rest != 0) text += "." + std::to_string(rest / 10);
  if (rest % 10 != 0) text += std::to_string(rest % 10);
  return text;
}

std::string counted(Points points) {
  return show(points) + (points.hundredths == 100 ? " point" : " points");
}

Points Rubric::points() const {
  Points all;
  for (const RubricItem& item : items) all += item.points;
  return all;
}

Rubric load_rubric(const std::string& file) {
  std::error_code ignored;
  if (fs::is_directory(file, ignored)) throw BadInput(file + ": is a folder; the rubric comes first, then the folder");
  const std::string text = read_file(file);
  Rubric rubric{.file = file, .program = "", .items = {}};
  sim::Problems problems;
  const auto parsed = sim::yaml::parse(text);
  if (const auto* refused = std::get_if<sim::yaml::Refusal>(&parsed))
    problems.add(refused->line, refused->column, refused->message);
  else
    read_rubric(std::get<sim::yaml::Node>(parsed), rubric, problems);
  std::string complaints;
  for (const sim::Problem& problem : problems.listed(text)) complaints += sim::describe(problem, file);
  if (!complaints.empty()) throw BadInput(complaints.substr(0, complaints.size() - 1));
  return rubric;
}

}  // namespace tools
