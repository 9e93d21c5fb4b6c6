// Programs as nodes of a simulated group.
#include <catch2/catch.hpp>

#include "sim/programs/actor/program_actor.hpp"
#include "tests/tools/programs.hpp"
#include "tests/tools/virtual_program.hpp"

TEST_CASE("other programs get integers above 64 bits as they were printed", "[programs]") {
  if (!tests::can_run("sh")) return;
  const std::string body =
      R"({"type":"gossip","ids":[340282366920938463463374607431768211455,-18446744073709551616],"x":0.5})";
  const tests::Program program("sh", "echo '{\"src\": \"n1\", \"dest\": \"n2\", \"body\": " + body + "}'");
  core::Config group;
  for (const char* name : {"n1", "n2"}) group.members.push_back({.name = name, .id = {}});
  tools::ProgramOutput output;
  tools::ProgramActor actor(group, 0, program.options(), output);
  core::Effects out;
  actor.start({}, out);
  REQUIRE(out.messages().size() == 1);
  CHECK(std::get<core::ProgramMessage>(out.messages()[0].body).body == body);
}
