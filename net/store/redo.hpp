// The redo record of a batch: its WriteAheadRecords as bytes, from which it can be written again (see SyncMarks). Only
// small batches have one, and only with the records that each event causes: there the time of a sync counts.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/store/persistent_state.hpp"

namespace net {

// Empty: the batch has other records, or needs more than `most` bytes.
[[nodiscard]] std::string encode_redo(std::span<const core::WriteAheadRecord> records, std::size_t most);
// Records with the same effect. Nothing: encode_redo() has not made these bytes.
[[nodiscard]] std::optional<std::vector<core::WriteAheadRecord>> decode_redo(std::string_view bytes);

}  // namespace net
