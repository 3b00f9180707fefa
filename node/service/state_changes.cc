#include "node/service/state_changes.h"

#include <cstdint>
#include <shared_mutex>
#include <string>

#include "ledger/state/record_format.h"
#include "ledger/state/state_base.h"
#include "ledger/store/state_recovery.h"

namespace sanquan::node {
namespace {

struct LoggedBlock {
    Height height;
    std::uint32_t body_bytes = 0;
};

Result<LoggedBlock> load_logged_block(const LogBytes& log, std::uint64_t offset) {
    SANQUAN_TRY_ASSIGN(const Bytes front,
                       log.read(offset, kRecordHeaderBytes + kStateBodyHeadBytes));
    SANQUAN_TRY_ASSIGN(const RecordHeader header, parse_record_header(front));
    SANQUAN_TRY_ASSIGN(const StateBodyHead head,
                       parse_body_head(ByteView(front).substr(kRecordHeaderBytes)));
    return LoggedBlock{head.height, header.body_bytes};
}

// The start of the last twig that began before block `from`. The lock is never held across a disk read.
Result<std::uint64_t> offset_before(const StateBase& base, Height from) {
    std::shared_lock lock(base.mutex());
    std::uint64_t found = base.twigs().front().start;
    for (std::size_t low = 1, high = base.twigs().size(); low < high; lock.lock()) {
        const std::size_t middle = low + (high - low) / 2;
        const std::uint64_t start = base.twigs()[middle].start;
        lock.unlock();
        const auto block = load_logged_block(base.log(), start);
        const bool is_pruned = !block && block.error().code == Code::kNotFound;
        SANQUAN_TRY(block || is_pruned ? Status() : tl::unexpected(block.error()));
        if (is_pruned || block->height < from) {
            found = start;
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return found;
}

}  // namespace

Status walk_state_changes(const StateVersion& head, Height from, const ChangesVisitor& visit) {
    if (from > head.height()) {
        return {};
    }
    const StateBase& base = *head.delta().base;
    const auto first = base.history_from();  // held, so that the log stays
    if (base.environment().tombstones == nullptr || (first->value > 0 && from <= *first)) {
        return fail(Code::kHistoryPruned, "this node lacks the changes of block " +
                                              std::to_string(from.value) +
                                              "; ask a node with the whole history");
    }
    SANQUAN_TRY_ASSIGN(std::uint64_t offset, offset_before(base, from));
    while (offset < head.delta().tip.end_offset) {
        SANQUAN_TRY_ASSIGN(const LoggedBlock block, load_logged_block(base.log(), offset));
        // The log's first record holds only the sentinel, and shares height 0 with genesis.
        if (offset > 0 && block.height >= from) {
            SANQUAN_TRY_ASSIGN(const Bytes body,
                               base.log().read(offset + kRecordHeaderBytes, block.body_bytes));
            SANQUAN_TRY_ASSIGN(const StateWrites writes, writes_of_record(body));
            SANQUAN_TRY_ASSIGN(const bool goes_on, visit(block.height, writes));
            if (!goes_on) {
                break;
            }
        }
        offset += kRecordHeaderBytes + block.body_bytes;
    }
    return {};
}

}  // namespace sanquan::node
