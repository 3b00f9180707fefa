#include "node/service/outcome_tally.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>

#include "ledger/codec/block.pb.h"

namespace sanquan::node {
namespace {

// Parsing every receipt would slow execution. In canonical form, a result begins with its code unless that is 0.
bool has_refused_result(const Bytes& receipt) {
    using Format = google::protobuf::internal::WireFormatLite;
    google::protobuf::io::CodedInputStream in(as_octets(receipt), static_cast<int>(receipt.size()));
    Bytes result;
    for (std::uint32_t tag = in.ReadTag(); tag != 0; tag = in.ReadTag()) {
        if (Format::GetTagFieldNumber(tag) != wire::Receipt::kResultsFieldNumber) {
            Format::SkipField(&in, tag);
        } else if (Format::ReadBytes(&in, &result) &&
                   Format::GetTagFieldNumber(static_cast<std::uint8_t>(result[0])) ==
                       wire::OperationResult::kCodeFieldNumber) {
            return true;
        }
    }
    return false;
}

}  // namespace

void OutcomeTally::add_wait(std::chrono::duration<double> wait) {
    const auto bucket =
        std::ranges::lower_bound(kBoundsSeconds, wait.count()) - kBoundsSeconds.begin();
    const std::lock_guard lock(mutex_);
    ++figures_.waits[static_cast<std::size_t>(bucket)];
    figures_.waited_seconds += wait.count();
}

void OutcomeTally::add_failure(Code code) {
    const std::lock_guard lock(mutex_);
    ++figures_.submissions[code];
}

void OutcomeTally::add_receipts(const std::vector<Bytes>& receipts) {
    wire::Receipt receipt;  // reused, so that parsing seldom allocates
    for (const Bytes& bytes : receipts) {
        // This node wrote them, so the check for canonical form would be wasted.
        if (!has_refused_result(bytes) || !receipt.ParseFromString(bytes)) {
            continue;
        }
        for (const wire::OperationResult& result : receipt.results()) {
            if (result.code() != 0) {
                const std::lock_guard lock(mutex_);
                ++figures_.operations[static_cast<Code>(result.code())];
            }
        }
    }
}

OutcomeTally::Figures OutcomeTally::figures() const {
    const std::lock_guard lock(mutex_);
    return figures_;
}

}  // namespace sanquan::node
