// Results for CI: JUnit XML, and the text in it.
#include "tools/runs/report/junit.hpp"

#include <catch2/catch.hpp>

#include "tests/support/folder.hpp"
#include "tests/tools/text.hpp"
#include "tools/runs/report/markup_text.hpp"

using tests::has;

TEST_CASE("text in XML and HTML: markup is escaped, and what XML cannot contain is replaced") {
  CHECK(tools::markup_text("a < b && \"c\" > 'd'") == "a &lt; b &amp;&amp; &quot;c&quot; &gt; &#39;d&#39;");
  CHECK(tools::markup_text("n1 → n2\n\tφ") == "n1 → n2\n\tφ");
  CHECK(tools::markup_text(std::string("\0\x1b[31m", 6)) == "\uFFFD\uFFFD[31m");
  CHECK(tools::markup_text("\xff\xc3") == "\uFFFD\uFFFD");
  CHECK(tools::markup_text("\uFFFF\uFFFC") == "\uFFFD\uFFFC");
}

TEST_CASE("JUnit XML has a suite with test cases, and failures with message and text") {
  const tools::JunitCase passed{.group = "ann", .name = "calm", .seconds = 1.5};
  tools::JunitCase failed = passed;
  failed.name = "cut";
  failed.failure = {"lost-broadcast", "n1 lacks \"5\"", "1 < 2"};
  CHECK(tools::junit_xml({{"ann & bob", {passed, failed}}}) ==
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        "<testsuites>\n"
        "  <testsuite name=\"ann &amp; bob\" tests=\"2\" failures=\"1\" errors=\"0\" time=\"3.000\">\n"
        "    <testcase classname=\"ann\" name=\"calm\" time=\"1.500\"/>\n"
        "    <testcase classname=\"ann\" name=\"cut\" time=\"1.500\">\n"
        "      <failure type=\"lost-broadcast\" message=\"n1 lacks &quot;5&quot;\">1 &lt; 2</failure>\n"
        "    </testcase>\n"
        "  </testsuite>\n"
        "</testsuites>\n");
}

TEST_CASE("run --junit: a test case for each scenario, whatever the number of seeds") {
  const tests::Folder folder{"junit"};
  folder.write("good.yaml", "version: 1\nduration: 10s\nnodes: 3\n");
  folder.write("fails.yaml", "version: 1\nduration: 10s\nnodes: 3\nexpect: {at_least: {pause: 1}}\n");
  CHECK(folder.call("run good.yaml fails.yaml --seeds 1..3 --junit out.xml") == 1);
  const std::string many = folder.read("out.xml");
  INFO(many);
  CHECK(has(many, "tests=\"2\" failures=\"1\""));
  CHECK(has(many, "classname=\"fails.yaml\" name=\"fails\""));
  CHECK(has(many, "message=\"expect at_least with seed 1: "));
  CHECK(has(many, "0 of 3 runs passed"));
  CHECK(has(many, "run fails.yaml --seed 1\n"));
  CHECK(folder.call("run good.yaml --json --junit out.xml") == 0);
  CHECK(has(folder.read("out.xml"), "tests=\"1\" failures=\"0\""));
  CHECK(folder.call("run good.yaml --junit good.yaml") == 2);
  CHECK(has(folder.read("err"), "would be overwritten"));
}
