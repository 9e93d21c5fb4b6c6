// The flags of `grade`.
#include <memory>

#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/programs/grade/grade.hpp"

namespace tools {
namespace {

constexpr const char* kHelp =
    "RUBRIC.yaml lists scenarios that test programs or servers (tools/docs/programs.md), with points.\n"
    "Paths are relative to its directory:\n"
    "  - {scenario: quiet.yaml, seeds: 1..5, points: 4}\n"
    "  - {scenario: partition.yaml, seeds: 1..20, points: 6}\n"
    "A program gets points in proportion to the seeds with which it passes, rounded down to hundredths.\n"
    "DIR has one submission for each student or group: a script or executable file, a directory, or an archive\n"
    "(zip, tar, 7z). The rubric can also say what to build and start in each; the list then goes under `scenarios`:\n"
    "  version: 1\n"
    "  build: javac Main.java\n"
    "  program: java -cp . Main\n"
    "  scenarios: [...]\n"
    "A single program, or an archive of the class, can stand in place of DIR. Names that begin with . or __ are "
    "skipped.\n"
    "A submission writes only its own directories, and reads neither the others nor the rubric or the results.\n"
    "That stops careless programs, not hostile ones: grade those that you do not trust in a container.\n"
    "Examples:\n"
    "  bellwether grade scenarios/programs/rubric.yml scenarios/programs\n"
    "  bellwether grade rubric.yaml submissions --report grades.html    explains each lost point by a run\n"
    "  bellwether grade rubric.yaml submissions/ann --junit ann.xml     one program, for CI\n"
    "Exit codes: 0 every program has all points, 1 one has not, 2 bad usage or input, 130 interrupted.";

}  // namespace

void add_grade(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<GradeOptions>();
  options->grading.program = invocation.program;
  command.add_option("RUBRIC.yaml", options->rubric, "Scenarios and their points")->required();
  command.add_option("DIR", options->folder, "The programs")->required();
  command.add_option("--junit", options->junit, "Write the results as JUnit XML, for CI")->type_name("FILE");
  command
      .add_option("--report", options->report,
                  "Write an HTML page with the grades; a directory beside it gets a page for each run that cost points")
      ->type_name("OUT.html");
  command.add_option("--csv", options->csv, "Write a row for each program, for a grade book")->type_name("FILE");
  command
      .add_option(
          "--keep", options->grading.keep,
          "A new directory for the submissions that are unpacked or built, so that `run` can reproduce their runs")
      ->type_name("DIR");
  add_number(command, "--memory", options->grading.memory_mb, {0, 1'000'000},
             "Stop a program when one of its processes uses more memory; 0: no limit (default: 2048)")
      ->type_name("MB");
  command.add_flag("--allow-unconfined", options->grading.allow_unconfined,
                   "Without Landlock (Linux 5.19), run builds and shared objects though they can change your files");
  command.add_flag("--json", options->json, "Print the grades as one JSON document");
  add_threads(command, options->grading.threads);
  add_duration(command, "--timeout", options->grading.time_limit,
               "Real-time limit for one run; once exceeded, the remaining seeds count as failed (default: 60s)");
  command.footer(kHelp);
  command.callback([options, &invocation] { invocation.exit_code = grade(*options); });
}

}  // namespace tools
