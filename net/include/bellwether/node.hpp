// Your own protocol, as a state machine that bellwether tests. This file is all that it needs: there is nothing to
// link.
//
//   c++ -std=c++20 -O1 -shared -fPIC raft.cpp -o raft.so   runs inside the simulator's process
//   c++ -std=c++20 -O1 raft.cpp -o raft                    a program that reads stdin and writes stdout
//
// Begin at the class Node. The manual's page is nodes.md.
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>
#include <vector>

// Inside a struct that is sent or saved: its name, and all its fields in their order.
#define BELLWETHER_FIELDS(Type, ...)                                                                       \
  static constexpr std::string_view kBellwetherType = #Type;                                               \
  static constexpr auto kBellwetherNames = ::bellwether::detail::field_names(#__VA_ARGS__);                \
  static auto bellwether_fields([[maybe_unused]] auto& bellwether_self) {                                  \
    __VA_OPT__(auto& [__VA_ARGS__] = bellwether_self;) /* an error here: the list must name every field */ \
    return std::tie(__VA_ARGS__);                                                                          \
  }

// Once, outside any namespace: your class, and each type of message that it receives.
#define BELLWETHER_NODE(...)                                                                      \
  extern "C" [[gnu::visibility("default")]] const ::bellwether::abi::Entry* bellwether_node_1() { \
    return &::bellwether::detail::Driver<__VA_ARGS__>::kEntry;                                    \
  }                                                                                               \
  int main(int count, char** words) {                                                             \
    return ::bellwether::detail::run_process(*bellwether_node_1(), {words + 1, words + count});   \
  }

// What passes between a node and its host. It is as plain as C, so that the two may come from different compilers.
namespace bellwether::abi {

enum class Kind : std::int32_t {
  argument,  // in, first: `text`
  saved,     // out; and in, before `init`: `name` is the key, `text` its value
  line,      // both ways: `text` is a line from or for a client, as on stdin and stdout
  message,   // both ways: `peer`, the type as `name`, the body as `text`
  timer,     // in
  log,       // out: `text`
  failure    // out: `text`. The node ends, and of this step only its log counts.
};

struct Text {
  const char* bytes = "";
  std::size_t size = 0;

  Text() = default;
  Text(std::string_view text) : bytes{text.data()}, size{text.size()} {}
  Text(const std::string& text) : bytes{text.data()}, size{text.size()} {}
  [[nodiscard]] std::string_view view() const { return {bytes, size}; }
  [[nodiscard]] std::string copy() const { return {bytes, size}; }
};

struct Item {
  Kind kind;
  Text text{};
  Text name{};
  std::int32_t peer = 0;
};

using Emit = void(void* host, const Item* item);
constexpr std::int64_t kNever = INT64_MAX;

struct Entry {
  void* (*make)(std::uint64_t seed, Emit* emit, void* host);
  std::int64_t (*step)(void* node, std::int64_t now, const Item* input);  // returns the next timer; both in ns
  void (*destroy)(void* node);
};

}  // namespace bellwether::abi

namespace bellwether {

// Any JSON value, for what a node only stores or passes on.
struct Json {
  std::string text = "null";
  friend auto operator<=>(const Json&, const Json&) = default;
};

// Values as JSON text. A library would take longer to compile than the node, and most of the time of a run.
namespace detail {

constexpr std::array<std::string_view, 32> field_names(std::string_view list) {
  std::array<std::string_view, 32> names;
  names.fill("");
  for (std::size_t count = 0, at = 0; at < list.size(); ++count) {
    const std::size_t end = list.find_first_of(", ", at);
    names.at(count) = list.substr(at, end - at);
    at = list.find_first_not_of(", ", end);
  }
  return names;
}

// clang-format off
template <class T> concept Struct = requires { T::kBellwetherType; };
template <class T> concept Tuple = requires { std::tuple_size<T>::value; };
template <class T> concept Duration = requires { typename T::period; };
template <class T> concept Optional = requires(T value) { value.has_value(); };
template <class T> concept List = requires(T value) { value.begin(); };
template <class T> concept Map = requires { typename T::mapped_type; };
template <class T> concept Object = Map<T> && std::is_same_v<typename T::key_type, std::string>;
// clang-format on

void each_field(auto& value, const auto& visit) {
  const auto* name = value.kBellwetherNames.begin();
  std::apply([&](auto&... field) { (visit(*name++, field), ...); }, value.bellwether_fields(value));
}

// A comma follows each value, until a bracket replaces it.
class Writer {
 public:
  template <class T>
  void value(const T& given) {
    if constexpr (std::is_same_v<T, bool>) {
      raw(given ? "true" : "false");
    } else if constexpr (std::is_arithmetic_v<T>) {
      char digits[48];
      raw({digits, std::to_chars(digits, std::end(digits), given).ptr});
      if (text_[text_.size() - 2] > '9') throw std::domain_error("JSON has no infinity and no NaN");
    } else if constexpr (std::is_enum_v<T>) {
      value(static_cast<std::int64_t>(given));
    } else if constexpr (Duration<T>) {
      value(given.count());
    } else if constexpr (std::is_same_v<T, Json>) {
      raw(given.text);
    } else if constexpr (std::is_convertible_v<T, std::string_view>) {
      quoted(given);
    } else if constexpr (Optional<T>) {
      given ? value(*given) : raw("null");
    } else {
      open(Struct<T> || Object<T> ? '{' : '[');
      parts(given);
      close(Struct<T> || Object<T> ? '}' : ']');
    }
  }

  template <class T>
  void parts(const T& whole) {
    if constexpr (Struct<T>) {
      each_field(whole, [this](std::string_view name, const auto& field) { this->fields(name, field); });
    } else if constexpr (Object<T>) {
      for (const auto& [name, field] : whole) fields(name, field);
    } else if constexpr (Tuple<T>) {
      std::apply([this](const auto&... part) { (this->value(part), ...); }, whole);
    } else {
      static_assert(List<T>, "a struct that is sent or saved needs BELLWETHER_FIELDS");
      for (const typename T::value_type& part : whole) value(part);
    }
  }

  void fields(std::string_view name, const auto& field, const auto&... more) {
    quoted(name);
    text_.back() = ':';
    value(field);
    if constexpr (sizeof...(more) > 0) fields(more...);
  }

  void open(char bracket) { text_ += bracket; }
  void close(char bracket) {
    if (text_.back() == ',') text_.pop_back();
    text_ += {bracket, ','};
  }
  std::string take() {
    text_.pop_back();
    return std::move(text_);
  }

 private:
  void raw(std::string_view part) { text_.append(part).push_back(','); }
  void quoted(std::string_view text) {
    constexpr std::string_view kHex = "0123456789abcdef";
    const auto is_plain = [](unsigned char one) { return one >= ' ' && one != '"' && one != '\\'; };
    const auto plain = static_cast<std::size_t>(std::ranges::find_if_not(text, is_plain) - text.begin());
    text_ += '"';
    text_ += text.substr(0, plain);
    for (const char one : text.substr(plain)) {
      const auto code = static_cast<unsigned char>(one);
      if (one == '"' || one == '\\') text_ += '\\';
      if (code < ' ')
        text_ += {'\\', 'u', '0', '0', kHex[code / 16], kHex[code % 16]};
      else
        text_ += one;
    }
    text_ += "\",";
  }

  std::string text_;
};

// Unknown fields are skipped, and missing ones keep their defaults. Throws if a value does not fit its type.
class Reader {
 public:
  explicit Reader(std::string_view text) : rest_{text} {}

  template <class T>
  T value() {
    T out{};
    if constexpr (std::is_same_v<T, bool>) {
      out = take("true");
      if (!out && !take("false")) refuse("true or false");
    } else if constexpr (std::is_arithmetic_v<T>) {
      skip_blanks();
      const auto [end, error] = std::from_chars(rest_.data(), rest_.data() + rest_.size(), out);
      if (error != std::errc{}) refuse("a number that fits its type");
      rest_.remove_prefix(static_cast<std::size_t>(end - rest_.data()));
    } else if constexpr (std::is_enum_v<T>) {
      out = static_cast<T>(value<std::int64_t>());
    } else if constexpr (Duration<T>) {
      out = T{value<typename T::rep>()};
    } else if constexpr (std::is_same_v<T, Json>) {
      out.text = raw();
    } else if constexpr (std::is_same_v<T, std::string>) {
      out = unescaped(quoted());
    } else if constexpr (Optional<T>) {
      if (!take("null")) out = value<typename T::value_type>();
    } else if constexpr (Struct<T> || Object<T>) {
      for (need("{"); !take("}"); take(",")) field_of(out);
    } else if constexpr (Tuple<T>) {
      need("[");
      std::apply([this](auto&... part) { (this->next(part), ...); }, out);
      need("]");
    } else if constexpr (Map<T>) {
      for (need("["); !take("]"); take(","))
        out.insert(value<std::pair<typename T::key_type, typename T::mapped_type>>());
    } else {
      for (need("["); !take("]"); take(",")) out.insert(out.end(), value<typename T::value_type>());
    }
    return out;
  }

  // Goes to the value of this field of an object.
  bool find(std::string_view name) {
    for (need("{"); !take("}"); take(",")) {
      if (key() == name) return true;
      raw();
    }
    return false;
  }

 private:
  template <class T>
  void next(T& out) {
    out = value<T>();
    take(",");
  }

  template <class T>
  void field_of(T& whole) {
    const std::string_view name = key();
    const std::size_t before = rest_.size();
    if constexpr (Object<T>)
      whole.emplace(unescaped(name), value<typename T::mapped_type>());
    else
      each_field(whole, [&](std::string_view own, auto& field) {
        if (own == name) next(field);
      });
    if (rest_.size() == before) raw();
  }

  std::string_view key() {
    const std::string_view name = quoted();
    need(":");
    return name;
  }

  std::string_view quoted() {
    need("\"");
    std::size_t end = 0;
    while (rest_.at(end) != '"') end += rest_[end] == '\\' ? 2U : 1U;
    return std::exchange(rest_, rest_.substr(end + 1)).substr(0, end);
  }

  std::string_view raw() {
    skip_blanks();
    const std::string_view all = rest_;
    for (int depth = 0; !rest_.empty();) {
      const char one = rest_.front();
      if (one == '{' || one == '[') ++depth;
      if (one == '}' || one == ']') --depth;
      if (depth < 0 || (depth == 0 && one == ',')) break;
      if (one == '"')
        quoted();
      else
        rest_.remove_prefix(1);
    }
    if (rest_.size() == all.size()) refuse("a value");
    return all.substr(0, all.size() - rest_.size());
  }

  [[nodiscard]] std::string unescaped(std::string_view text) const {
    constexpr std::string_view kEscapes = "\"\\/bfnrt";
    constexpr std::string_view kMeanings = "\"\\/\b\f\n\r\t";
    std::string out;
    for (std::size_t at = text.find('\\'); at != text.npos; at = text.find('\\')) {
      const bool numeric = text[at + 1] == 'u';
      const int code = numeric ? std::stoi(std::string{text.substr(at + 2, 4)}, nullptr, 16)
                               : kMeanings.at(kEscapes.find(text[at + 1]));
      if (code > 127) refuse("UTF-8 in place of \\u");
      out.append(text.substr(0, at)).push_back(static_cast<char>(code));
      text = text.substr(at + (numeric ? 6 : 2));
    }
    out += text;
    return out;
  }

  void skip_blanks() {
    while (!rest_.empty() && static_cast<unsigned char>(rest_.front()) <= ' ') rest_.remove_prefix(1);
  }
  bool take(std::string_view word) {
    skip_blanks();
    if (rest_.empty() || rest_[0] != word[0] || (word.size() > 1 && !rest_.starts_with(word))) return false;
    rest_.remove_prefix(word.size());
    return true;
  }
  void need(std::string_view word) {
    if (!take(word)) refuse(word);
  }
  [[noreturn]] void refuse(std::string_view expected) const {
    throw std::invalid_argument(
        std::string{"a value has another type: expected "}.append(expected).append(" at ").append(rest_.substr(0, 40)));
  }

  std::string_view rest_;
};

std::string encoded(const auto& value) {
  Writer out;
  out.value(value);
  return out.take();
}

Json object(const auto&... names_and_values) {
  Writer out;
  out.open('{');
  out.fields(names_and_values...);
  out.close('}');
  return {out.take()};
}

template <class T>
T field(std::string_view text, std::string_view name) {
  Reader in{text};
  if (in.find(name)) return in.value<T>();
  if constexpr (Optional<T>) return {};
  throw std::invalid_argument(std::string{"there is no field '"}.append(name).append("' in ").append(text));
}

template <class Own, class... Messages>
struct Driver;

}  // namespace detail

using namespace std::chrono_literals;
using NodeId = int;  // from 0 to size() - 1, in the order of the scenario's nodes
constexpr NodeId kNoNode = -1;

// What a client asks. It can be sent and saved, and any node may answer it.
struct Request {
  std::string client;
  Json body;
  BELLWETHER_FIELDS(Request, client, body)

  [[nodiscard]] std::string type() const { return get<std::string>("type"); }
  // Throws if the field has another type, or is missing and T is no std::optional.
  template <class T>
  [[nodiscard]] T get(std::string_view name) const {
    return detail::field<T>(body.text, name);
  }
  friend auto operator<=>(const Request&, const Request&) = default;
};

// A node reads no clock, does no I/O, starts no thread and changes no global variable. Its handlers take no time.
class Node {
 public:
  using Time = std::chrono::nanoseconds;
  virtual ~Node() = default;

  // The handlers. Add one for each type of message, too: void on_message(NodeId from, const Vote& vote).
  virtual void on_start() {}  // also after a crash, in a new object
  virtual void on_timer(int /*timer*/) {}
  virtual void on_request(const Request& request) { refuse(request, 10); }

  // All that follows is for handlers, not for the constructor.
  [[nodiscard]] NodeId self() const { return running().self; }
  [[nodiscard]] int size() const { return static_cast<int>(running().names.size()); }
  [[nodiscard]] const std::string& name_of(NodeId id) const {
    if (id < 0 || id >= size()) throw std::out_of_range("there is no node " + std::to_string(id));
    return running().names[static_cast<std::size_t>(id)];
  }
  [[nodiscard]] const std::vector<std::string>& arguments() const { return running().arguments; }
  [[nodiscard]] Time now() const { return running().now; }  // of this node's monotonic clock

  // From 0 to `count` - 1. The generator is SplitMix64.
  int random(int count) {
    require(count > 0, "random() needs a count above 0");
    running().seed += 0x9E3779B97F4A7C15;
    std::uint64_t bits = running().seed;
    bits = (bits ^ bits >> 30) * 0xBF58476D1CE4E5B9;
    bits = (bits ^ bits >> 27) * 0x94D049BB133111EB;
    return static_cast<int>((bits ^ bits >> 31) % static_cast<std::uint64_t>(count));
  }

  template <class Message>
  void send(NodeId to, const Message& message) {
    static_assert(detail::Struct<Message>, "a message needs BELLWETHER_FIELDS");
    static_assert(std::ranges::count(Message::kBellwetherNames, "type") == 0, "rename the message's field `type`");
    static_cast<void>(name_of(to));
    detail::Writer out;
    out.open('{');
    out.fields("type", Message::kBellwetherType);
    out.parts(message);
    out.close('}');
    emit({abi::Kind::message, out.take(), Message::kBellwetherType, to});
  }
  // To all others.
  void broadcast(const auto& message) {
    for (NodeId to = 0; to < size(); ++to)
      if (to != self()) send(to, message);
  }

  // A timer fires once. Setting it again replaces its time.
  void set_timer(int timer, Time after) { running().timers[timer] = now() + after; }
  void cancel_timer(int timer) { running().timers.erase(timer); }

  // All that a handler saves becomes durable together, before anything that it sends leaves the node.
  void save(const std::string& key, const auto& value) {
    std::string& text = running().saved[key];
    text = detail::encoded(value);
    emit({abi::Kind::saved, text, key});
  }
  // False: nothing was saved, and `value` stays as it is.
  template <class T>
  bool load(const std::string& key, T& value) const {
    if (!running().saved.contains(key)) return false;
    value = detail::Reader{running().saved[key]}.value<T>();
    return true;
  }

  // Success, as in reply(request) or reply(request, "value", 7).
  void reply(const Request& request, const auto&... names_and_values) {
    answer(request, request.type() + "_ok", names_and_values...);
  }
  // The request has not taken effect, and never will. 11: not now; 20: no such key; 22: it has another value.
  void refuse(const Request& request, int code = 11) { answer(request, "error", "code", code); }
  // For the test total-order. `seq` counts from 1.
  void deliver(std::uint64_t seq, const std::string& event) {
    tell("judge", detail::object("type", "deliver", "seq", seq, "event", event));
  }

  // From the notes that these leave in the binary, the simulator knows before a run how to judge leaders.
  void lead() {
    asm(".ident \"bellwether::Node::lead()\"");
    log("I lead");
  }
  void lead(std::int64_t epoch) {
    asm(".ident \"bellwether::Node::lead(epoch)\"");
    log("I lead epoch ", epoch);
  }
  void step_down() { log("I step down"); }

  // One line of these texts and values, for traces and `observe`.
  void log(const auto&... parts) {
    std::string line;
    (line.append(shown(parts)), ...);
    emit({abi::Kind::log, line});
  }
  // Like any exception, this ends the node and fails the run.
  static void require(bool holds, std::string_view rule) {
    if (!holds) throw std::logic_error(std::string{"a requirement is violated: "}.append(rule));
  }

 private:
  template <class, class...>
  friend struct detail::Driver;

  struct Running {
    std::uint64_t seed;
    abi::Emit* emit;
    void* host;
    NodeId self = kNoNode;
    Time now{};
    std::vector<std::string> names{}, arguments{};
    std::map<int, Time> timers{};
    std::map<std::string, std::string> saved{};
    std::size_t output = 0;  // of this step, in bytes
  };

  [[nodiscard]] Running& running() const {
    require(running_ != nullptr, "a node begins its work in on_start(), not in its constructor");
    return *running_;
  }
  void emit(const abi::Item& item) {
    running().output += item.text.size + 1024;
    require(running().output < (64U << 20),
            "a handler ends before it has sent, saved and logged 60,000 times or 64 MB");
    running().emit(running().host, &item);
  }
  void tell(std::string_view to, const Json& body) {
    emit({abi::Kind::line, detail::object("src", name_of(self()), "dest", to, "body", body).text});
  }
  void answer(const Request& request, std::string_view type, const auto&... more) {
    tell(request.client, detail::object("type", type, "in_reply_to", request.get<Json>("msg_id"), more...));
  }
  template <class T>
  static std::string shown(const T& part) {
    if constexpr (std::is_convertible_v<T, std::string_view> || std::is_same_v<T, char>)
      return std::string{part};
    else
      return detail::encoded(part);
  }

  Running* running_ = nullptr;
};

namespace detail {

inline NodeId place_of(const std::string& name, const std::vector<std::string>& names) {
  const auto found = std::find(names.begin(), names.end(), name);
  return found == names.end() ? kNoNode : static_cast<NodeId>(found - names.begin());
}

// Turns the inputs of a host into calls of the handlers. The node exists from `init` on.
template <class Own, class... Messages>
struct Driver {
  Node::Running state;
  std::optional<Own> own{};

  std::int64_t step(std::int64_t now, const abi::Item& input) {
    state.now = Node::Time{now};
    state.output = 0;
    try {
      take(input);
    } catch (const std::exception& error) {
      fail(error.what());
    } catch (...) {
      fail("it has thrown something that is no std::exception");
    }
    return state.timers.empty() ? abi::kNever : next_timer()->second.count();
  }

  void take(const abi::Item& input) {
    if (input.kind == abi::Kind::argument) state.arguments.push_back(input.text.copy());
    if (input.kind == abi::Kind::saved) state.saved[input.name.copy()] = input.text.view();
    if (input.kind == abi::Kind::line)
      on_request({field<std::string>(input.text.view(), "src"), field<Json>(input.text.view(), "body")});
    if (input.kind == abi::Kind::message && own && !(on_message<Messages>(input) || ...))
      fail(input.name.copy() + " has no handler; add this type to BELLWETHER_NODE");
    if (input.kind == abi::Kind::timer && !state.timers.empty() && next_timer()->second <= state.now)
      node().on_timer(state.timers.extract(next_timer()).key());
  }

  void on_request(const Request& request) {
    if (own) return node().on_request(request);
    if (request.type() != "init") return;
    state.names = request.get<std::vector<std::string>>("node_ids");
    state.self = place_of(request.get<std::string>("node_id"), state.names);
    own.emplace();
    node().running_ = &state;
    node().reply(request);
    node().on_start();
  }

  template <class Message>
  bool on_message(const abi::Item& input) {
    if (input.name.view() != Message::kBellwetherType) return false;
    own->on_message(input.peer, Reader{input.text.view()}.value<Message>());
    return true;
  }

  void fail(std::string_view why) const {
    const abi::Item failure{abi::Kind::failure, why};
    state.emit(state.host, &failure);
  }
  Node& node() { return *own; }
  auto next_timer() {
    return std::ranges::min_element(state.timers, {}, [](const auto& timer) { return timer.second; });
  }

  static constexpr abi::Entry kEntry{[](std::uint64_t seed, abi::Emit* emit, void* host) -> void* {
                                       return new Driver{{seed, emit, host}};
                                     },
                                     [](void* self, std::int64_t now, const abi::Item* input) {
                                       return static_cast<Driver*>(self)->step(now, *input);
                                     },
                                     [](void* self) { delete static_cast<Driver*>(self); }};
};

inline std::size_t checked(ssize_t result, const char* what) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), what);
  return static_cast<std::size_t>(result);
}

inline void write_all(int file, std::string_view bytes) {
  while (!bytes.empty()) bytes.remove_prefix(checked(::write(file, bytes.data(), bytes.size()), "write"));
}

// False at the end of the file.
inline bool read_more(int file, std::string& bytes) {
  char more[1 << 16];
  const std::size_t count = checked(::read(file, more, sizeof more), "read");
  bytes.append(more, count);
  return count > 0;
}

// The saves of a process: a line for each step, which begins with its checksum (FNV-1a).
class SaveFile {
 public:
  using Values = std::map<std::string, Json>;

  // Only the last line can be torn.
  Values open(const std::string& path) {
    file_ = ::open(path.c_str(), O_RDWR | O_APPEND | O_CREAT, 0600);
    checked(file_, path.c_str());
    std::string bytes;
    while (read_more(file_, bytes)) continue;
    Values values;
    std::size_t whole = 0;
    for (std::size_t end = bytes.find('\n'); end != bytes.npos; end = bytes.find('\n', whole)) {
      const std::string line = bytes.substr(whole, end - whole);
      const std::string text = line.substr(line.find(' ') + 1);
      if (line != with_checksum(text)) break;
      for (auto& [key, value] : Reader{text}.value<Values>()) values[key] = std::move(value);
      whole = end + 1;
    }
    if (!bytes.empty() && bytes.find('\n', whole) < bytes.size() - 1) throw std::runtime_error(path + " is damaged");
    checked(::ftruncate(file_, static_cast<off_t>(whole)), "ftruncate");
    checked(::fsync(file_), "fsync");
    checked(::fsync(::open(".", O_RDONLY)), "fsync");
    return values;
  }

  void append(const Values& values) const {
    write_all(file_, with_checksum(encoded(values)) + '\n');
    checked(::fdatasync(file_), "fdatasync");
  }

 private:
  static std::string with_checksum(const std::string& text) {
    std::uint32_t sum = 2166136261;
    for (const char one : text) sum = (sum ^ static_cast<unsigned char>(one)) * 16777619;
    return std::to_string(sum) + ' ' + text;
  }

  int file_ = -1;
};

// The host of a node that is a program.
class Process {
 public:
  explicit Process(const abi::Entry& entry) : entry_{entry} {
    std::uint64_t seed = 0;
    checked(::getentropy(&seed, sizeof seed), "getentropy");
    const auto emit = [](void* self, const abi::Item* output) { static_cast<Process*>(self)->take(*output); };
    node_ = entry.make(seed, emit, this);
  }
  ~Process() { entry_.destroy(node_); }
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void run(const std::vector<std::string>& arguments) {
    for (const std::string& argument : arguments) step({abi::Kind::argument, argument});
    for (std::string input;;) {
      if (next_timer_ <= now()) step({abi::Kind::timer});
      if (!wait_for_input()) continue;
      if (!read_more(STDIN_FILENO, input)) return;
      for (std::size_t end = input.find('\n'); end != input.npos; end = input.find('\n')) {
        on_line(input.substr(0, end));
        input.erase(0, end + 1);
      }
    }
  }

 private:
  static std::int64_t now() { return Node::Time{std::chrono::steady_clock::now().time_since_epoch()}.count(); }

  [[nodiscard]] bool wait_for_input() const {
    constexpr std::int64_t kSecond = 1'000'000'000;
    const std::int64_t wait = std::clamp<std::int64_t>(next_timer_ - now(), 0, 3600 * kSecond);
    const timespec timeout{wait / kSecond, wait % kSecond};
    pollfd input{STDIN_FILENO, POLLIN, 0};
    return ::ppoll(&input, 1, &timeout, nullptr) > 0;
  }

  void on_line(const std::string& line) {
    const std::string body = field<Json>(line, "body").text;
    const auto type = field<std::string>(body, "type");
    const NodeId from = place_of(field<std::string>(line, "src"), names_);
    if (from != kNoNode) return step({abi::Kind::message, body, type, from});
    if (type == "init") {
      name_ = field<std::string>(body, "node_id");
      names_ = field<std::vector<std::string>>(body, "node_ids");
      for (const auto& [key, value] : file_.open(name_ + ".saved")) step({abi::Kind::saved, value.text, key});
    }
    step({abi::Kind::line, line});
  }

  void step(const abi::Item& input) {
    next_timer_ = entry_.step(node_, now(), &input);
    if (!failure_ && !saves_.empty()) file_.append(std::exchange(saves_, {}));
    write_all(STDERR_FILENO, std::exchange(log_, {}));
    if (failure_) throw std::runtime_error(*failure_);
    write_all(STDOUT_FILENO, std::exchange(lines_, {}));
  }

  void take(const abi::Item& output) {
    const std::string text = output.text.copy();
    if (output.kind == abi::Kind::saved) saves_[output.name.copy()].text = text;
    if (output.kind == abi::Kind::line) lines_ += text + '\n';
    if (output.kind == abi::Kind::log) log_ += text + '\n';
    if (output.kind == abi::Kind::failure) failure_ = text;
    if (output.kind != abi::Kind::message) return;
    const std::string& to = names_[static_cast<std::size_t>(output.peer)];
    lines_ += object("src", name_, "dest", to, "body", Json{text}).text + '\n';
  }

  const abi::Entry& entry_;
  void* node_ = nullptr;
  std::int64_t next_timer_ = abi::kNever;
  std::string name_;
  std::vector<std::string> names_;
  SaveFile file_;
  // Of the present step.
  SaveFile::Values saves_;
  std::string lines_, log_;
  std::optional<std::string> failure_;
};

inline int run_process(const abi::Entry& entry, const std::vector<std::string>& arguments) try {
  Process{entry}.run(arguments);
  return 0;
} catch (const std::exception& error) {
  std::fprintf(stderr, "%s\n", error.what());
  return 1;
}

}  // namespace detail
}  // namespace bellwether
