// Adds records to the digest of a run. The order of the words is fixed: any change here changes every digest.
#pragma once

#include "core/base/digest.hpp"
#include "core/trace/record.hpp"

namespace sim {

// First the time, then kind, type, node and peer in one word, then the fields of the kind. Payloads are left out, and
// so is phi, which is a floating-point number.
void absorb(core::Hasher& hasher, const core::Record& record);

}  // namespace sim
