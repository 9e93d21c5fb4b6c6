// The run-time functions of C++ exceptions, which Debian's libc++abi for WebAssembly leaves out. The browser unwinds
// the stack; these keep the thrown object and choose the handler. One thread, no std::exception_ptr.
// Sources: Itanium C++ ABI, "Exception Handling", sections 2.4 and 2.5; WebAssembly tool conventions, "EHScheme".
#include <cstdint>
#include <cstdlib>
#include <new>
#include <typeinfo>

namespace __cxxabiv1 {

// libc++abi derives all its type_info objects from this; only the layout of the virtual functions matters.
struct __shim_type_info : std::type_info {
  ~__shim_type_info() override;
  virtual void noop1() const;
  virtual void noop2() const;
  virtual bool can_catch(const __shim_type_info* thrown, void*& object) const = 0;
};

}  // namespace __cxxabiv1

namespace {

using TypeInfo = __cxxabiv1::__shim_type_info;
using Destructor = void* (*)(void*);  // in WebAssembly it returns its argument

// In front of each thrown object.
struct alignas(16) Header {
  const TypeInfo* type = nullptr;
  Destructor destructor = nullptr;
  void* adjusted = nullptr;  // the base of the object that the handler asks for
  Header* outer = nullptr;   // the exception that was being handled when this one was caught
  int handlers = 0;
  bool rethrown = false;

  static Header& of(void* object) { return static_cast<Header*>(object)[-1]; }
};

Header* handled = nullptr;

// Reads the table that the compiler writes for each function with handlers (LSDA).
struct TableReader {
  const std::uint8_t* at;

  std::int32_t leb128(bool is_signed = false) {
    std::int64_t value = 0;
    int bits = 0;
    do {
      value |= std::int64_t{*at & 0x7f} << bits;
      bits += 7;
    } while (*at++ >= 0x80);
    if (is_signed && (at[-1] & 0x40) != 0) value -= std::int64_t{1} << bits;
    return static_cast<std::int32_t>(value);
  }
};

// The number of the first type that a landing pad catches and the object has; 0: none.
std::int32_t select_handler(TableReader table, std::uintptr_t landing_pad, void* object) {
  constexpr std::uint8_t kOmitted = 0xff;
  ++table.at;  // the base of landing pads is always omitted
  if (*table.at++ == kOmitted) return 0;
  const std::int32_t to_types = table.leb128();
  const auto* const types = reinterpret_cast<const TypeInfo* const*>(table.at + to_types);  // counted backwards
  ++table.at;  // call sites are always pairs of LEB128
  const std::int32_t to_actions = table.leb128();
  const std::uint8_t* action = table.at + to_actions - 1;  // offsets count from 1
  for (std::uintptr_t i = 0; i < 2 * landing_pad + 1; ++i) table.leb128();
  Header& header = Header::of(object);
  for (std::int32_t offset = table.leb128(); offset != 0; offset = table.leb128(true)) {
    table.at = action + offset;
    const std::int32_t type = table.leb128(true);
    action = table.at;
    header.adjusted = object;
    if (type > 0 && (types[-type] == nullptr || types[-type]->can_catch(header.type, header.adjusted))) return type;
  }
  return 0;
}

}  // namespace

extern "C" {

struct LandingPadContext {
  std::uintptr_t index;
  const std::uint8_t* table;
  std::int32_t selector;
};
thread_local LandingPadContext __wasm_lpad_context;

int _Unwind_CallPersonality(void* object) {
  LandingPadContext& pad = __wasm_lpad_context;
  pad.selector = select_handler({pad.table}, pad.index, object);
  return 0;
}

void* __cxa_allocate_exception(std::size_t size) noexcept {
  void* const memory = std::malloc(sizeof(Header) + size);
  if (memory == nullptr) std::abort();
  return new (memory) Header + 1;
}

void __cxa_free_exception(void* object) noexcept {
  std::free(&Header::of(object));
}

// clang 19 crashes if the builtin is inlined into a try block, so this source is compiled by itself.
[[noreturn]] void __cxa_throw(void* object, std::type_info* type, Destructor destructor) {
  Header::of(object) = {static_cast<const TypeInfo*>(type), destructor, object};
  __builtin_wasm_throw(0, object);
}

[[noreturn]] void __cxa_rethrow() {
  handled->rethrown = true;
  __builtin_wasm_throw(0, handled + 1);
}

void* __cxa_get_exception_ptr(void* object) noexcept {
  return Header::of(object).adjusted;
}

void* __cxa_begin_catch(void* object) noexcept {
  Header& header = Header::of(object);
  header.rethrown = false;
  if (header.handlers++ == 0) header.outer = handled, handled = &header;
  return header.adjusted;
}

void __cxa_end_catch() {
  Header* const header = handled;
  if (--header->handlers > 0) return;
  handled = header->outer;
  if (header->rethrown) return;
  if (header->destructor != nullptr) header->destructor(header + 1);
  std::free(header);
}
}
