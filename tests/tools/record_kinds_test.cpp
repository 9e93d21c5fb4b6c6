// The words for the kinds of records, and the manual's list of their fields, follow the table.
#include "tools/runs/trace/record_kinds.hpp"

#include <catch2/catch.hpp>
#include <fstream>
#include <optional>
#include <sstream>

#include "core/trace/record.hpp"
#include "tests/pinned.hpp"
#include "tools/runs/trace/record_fields.hpp"

namespace {

// The visitor that lists the fields of a kind: "`seq`, `epoch`, (`name`)".
class FieldLister {
 public:
  static std::string list_of(core::Kind kind) {
    FieldLister lister;
    const core::Record record{.kind = kind};
    tools::record_form::visit_fields(record, lister, sim::Scenario{});
    if (lister.sometimes_.empty()) return lister.always_;
    return lister.always_ + (lister.always_.empty() ? "(" : ", (") + lister.sometimes_ + ")";
  }

  template <class Form>
  void operator()(std::string_view name, const auto&, Form) {
    namespace form = tools::record_form;
    add(name, std::same_as<Form, form::Flag> || std::same_as<Form, form::EventName> || std::same_as<Form, form::Map>);
  }
  void optional(std::string_view, bool, const auto& fields) {
    ++depth_;
    fields();
    --depth_;
  }
  void told(std::string_view name, const auto& tell) { add(name, !std::same_as<decltype(tell()), std::string>); }
  void fact(const auto& fact, const auto& fields) { fields(fact); }
  [[nodiscard]] const core::Details& details() const { return details_; }
  [[nodiscard]] const core::Event& event() const { return event_; }

 private:
  void add(std::string_view name, bool is_optional) {
    std::string& list = is_optional || depth_ > 0 ? sometimes_ : always_;
    if (name != "node") list.append(list.empty() ? "`" : ", `").append(name).append("`");
  }

  std::string always_, sometimes_;
  int depth_ = 0;
  core::Details details_;
  core::Event event_;
};

}  // namespace

TEST_CASE("the table has all kinds of records, in their order") {
  const std::vector<tools::RecordKind>& kinds = tools::record_kinds();
  REQUIRE(kinds.size() == core::kKinds + 2);
  for (std::size_t i = 0; i < core::kKinds; ++i) CHECK(kinds[i].name == name_of(static_cast<core::Kind>(i)));
  for (const tools::RecordKind& kind : kinds) {
    CAPTURE(kind.name);
    CHECK(kind.meaning.ends_with('.'));
    REQUIRE_FALSE(kind.texts.empty());
    CHECK(kind.texts.back().first == "else");
  }
}

TEST_CASE("tools/docs/formats.md lists the fields of each kind", "[pinned]") {
  const std::string path = SOURCE_DIR "/tools/docs/formats.md";
  std::ifstream page{path};
  std::string rewritten;
  std::size_t listed = 0;
  bool is_in_table = false;
  for (std::string line; std::getline(page, line); rewritten += line + "\n") {
    is_in_table = line.starts_with("| kind | fields") || (is_in_table && line.starts_with('|'));
    if (!is_in_table || !line.starts_with("| `")) continue;
    const std::size_t second = line.find('|', 1), third = line.find('|', second + 1);
    std::istringstream kinds{line.substr(0, second)};
    std::optional<std::string> fields;
    for (std::string name; std::getline(kinds, name, '`');) {
      const std::optional<core::Kind> kind = core::kind_named(name);
      if (!kind) continue;
      CAPTURE(name);
      CHECK(fields.value_or(FieldLister::list_of(*kind)) == FieldLister::list_of(*kind));
      fields = FieldLister::list_of(*kind);
      ++listed;
    }
    if (fields) line.replace(second + 1, third - second - 1, fields->empty() ? " " : " " + *fields + " ");
  }
  CHECK(listed == core::kKinds);
  tests::check_pinned(path, rewritten);
}
