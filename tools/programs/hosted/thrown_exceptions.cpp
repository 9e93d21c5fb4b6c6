// Notes where a node's code throws, for the verdict if no handler catches that.
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/hidden_functions.hpp"

extern "C" {

void on_throw(void* exception, void* type, void (*destroy)(void*)) asm("__cxa_throw");
[[gnu::used]] void on_throw(void* exception, void* type, void (*destroy)(void*)) {
  if (tools::is_in_guarded_call()) tools::note_throw();
  tools::hidden_by<on_throw>("__cxa_throw")(exception, type, destroy);
  __builtin_unreachable();  // so that this frame is on the stack, as GuardedCall::frames() expects
}

}  // extern "C"
