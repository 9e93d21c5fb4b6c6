// A node that makes the mistake that its argument names, after a restart. Without one, it sends and saves each kind of
// value, and requires that all come back.
#include <bellwether/node.hpp>
#include <cstdlib>
#include <set>

using namespace bellwether;

enum class Colour { red, green };
struct Part {
  std::string type;
  std::optional<Colour> colour;
  BELLWETHER_FIELDS(Part, type, colour)
  friend bool operator==(const Part&, const Part&) = default;
};
struct All {
  std::tuple<std::int64_t, std::uint64_t, double, Node::Time> numbers;
  std::map<std::string, std::vector<Part>> parts;
  std::map<int, std::set<int>> sets;
  std::vector<bool> flags;
  Json any;
  BELLWETHER_FIELDS(All, numbers, parts, sets, flags, any)
  friend bool operator==(const All&, const All&) = default;
};
struct Unlisted {
  std::string text;
  BELLWETHER_FIELDS(Unlisted, text)
};

const All kAll{{INT64_MIN, UINT64_MAX, 1.5e-300, 3ms},
               {{"", {}}, {"\"", {{"a\\\n\x01 é},", Colour::green}, {"", {}}}}},
               {{-1, {}}, {2, {3, 4}}},
               {true, false},
               {R"([{"]":null},1])"}};

int restarts = 0;

struct Faulty : Node {
  void on_start() override {
    log("starts with ", random(1000), ' ', arguments());
    set_timer(0, 1s);
    All saved;
    if (!load("all", saved)) return save("all", kAll);
    require(saved == kAll, "what is saved comes back");
    log("has loaded");
    if (!arguments().empty()) make_mistake(arguments().front());
  }
  void on_timer(int /*timer*/) override { broadcast(kAll); }
  void on_message(NodeId /*from*/, const All& all) {
    require(all == kAll, "what is sent arrives");
    log("has received");
  }
  void on_request(const Request& request) override { reply(request, "echo", request.get<Json>("echo")); }

  void make_mistake(const std::string& name) {
    if (name == "global") require(++restarts == 1, "no other start has counted");
    if (name == "null") *nowhere = 1;
    if (name == "abort") std::abort();
    if (name == "terminate") std::terminate();
    if (name == "recursion") descend();
    if (name == "requirement") require(false, "it never restarts");
    if (name == "nobody") send(kNoNode, kAll);
    if (name == "unlisted") send(self(), Unlisted{});
    if (name == "bytes") send(self(), Unlisted{"\xff"});
    if (name == "exit") std::exit(0);
    if (name == "_exit") _exit(0);
    if (name == "_Exit") std::_Exit(0);
    if (name == "quick_exit") std::quick_exit(0);
    if (name == "heap") {
      void* volatile block = std::malloc(8);
      std::free(block);
      std::free(block);
    }
    for (const volatile bool loops = name == "loop"; loops;) nowhere = nullptr;
    while (name == "flood") send(self(), Unlisted{});
  }
  void descend() {
    if (nowhere == nullptr) descend();
    nowhere = nullptr;
  }

  int* volatile nowhere = nullptr;
};

BELLWETHER_NODE(Faulty, All)
