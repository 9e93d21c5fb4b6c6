#include "tools/live/node/memory_report.hpp"

#include <atomic>

#include "net/member/store_access.hpp"
#include "tools/base/out_of_memory.hpp"

namespace tools {
namespace {

// Global, because the report may come from any thread, and after the member is gone. 0: it is empty, or not loaded yet.
std::atomic<std::uint64_t> store_mb{0};

std::uint64_t planned_mb(std::uint64_t stored_mb) {
  return (3 * stored_mb) + 150;
}

class StoreSizeExtension final : public Extension {
 public:
  void on_member(NodeRuntime& runtime, const net::Membership& /*membership*/) override {
    node_ = &runtime.engine.node();
    measure();
  }
  void on_record(const core::Record& record) override {
    if (record.kind == core::Kind::commit || record.kind == core::Kind::snapshot) measure();
  }

 private:
  void measure() const {
    if (const core::OnDemandStore* const store = store_of(*node_))
      store_mb.store(store->values().bytes() >> 20, std::memory_order_relaxed);
  }

  const core::Node* node_ = nullptr;
};

}  // namespace

void report_memory_of_node(std::uint64_t quota_mb) {
  fatal_out_of_memory = [quota_mb](std::ostream& out) {
    out << "a node needs three times the size of its key-value store, and 150 MB more. That is ";
    if (const std::uint64_t size = store_mb; size > 0)
      out << planned_mb(size) << " MB for the " << size << " MiB that it holds, and ";
    out << planned_mb(quota_mb) << " MB at its --quota of " << quota_mb
        << " MiB. Start it again with more memory; it keeps its data\n";
  };
}

std::unique_ptr<Extension> store_size_extension() {
  return std::make_unique<StoreSizeExtension>();
}

}  // namespace tools
