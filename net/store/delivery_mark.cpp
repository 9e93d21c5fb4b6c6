#include "net/store/delivery_mark.hpp"

#include <fstream>

#include "core/base/codec.hpp"
#include "core/base/text_input.hpp"
#include "core/order/snapshot.hpp"

namespace net {
namespace {

constexpr std::string_view kDeliveredHead = "bellwether-delivered 1\n";

std::string content_of(core::Point delivered) {
  core::Writer out{std::string(kDeliveredHead)};
  out.put(delivered);
  const std::string bytes = out.take();
  core::Writer sealed{bytes};
  sealed.put(core::checksum(bytes));
  return sealed.take();
}

}  // namespace

core::Point DeliveryMark::load(const core::Log& log) {
  const std::string content = core::read_all(std::ifstream{path_});
  if (!content.starts_with(kDeliveredHead)) return {};
  core::Point delivered;
  core::Reader(std::string_view{content}.substr(kDeliveredHead.size())).get(delivered);
  if (!content.starts_with(content_of(delivered)) || !log.has(delivered)) return {};
  written_ = delivered.seq;
  return delivered;
}

void DeliveryMark::write(core::Point delivered) {
  if (!file_) file_.emplace(path_, O_WRONLY | O_CREAT);
  if (delivered.seq <= written_) return;
  file_->write(content_of(delivered));
  written_ = delivered.seq;
}

void DeliveryMark::sync() {
  file_->sync_data();
  if (!std::exchange(has_name_, true)) sync_folder(path_.parent_path());
}

}  // namespace net
