#include "node/index/alert_memory.h"

#include <cstddef>
#include <utility>

namespace sanquan::node {
namespace {

constexpr std::size_t kRememberedPerScan = 256;

Bytes remembered_key(ByteView key) { return Bytes("m").append(key); }

}  // namespace

Bytes AlertMemory::get(ByteView key) {
    auto value = store_.get(remembered_key(key));
    if (!value) {
        status_ = tl::unexpected(value.error());
        return {};
    }
    return std::move(*value);
}

void AlertMemory::scan(ByteView prefix, const alerts::EntryVisitor& visit) {
    for (KvRange range{remembered_key(prefix), {}, kRememberedPerScan};;) {
        const auto entries = store_.scan(range);
        if (!entries) {
            status_ = tl::unexpected(entries.error());
            return;
        }
        for (const auto& [key, value] : *entries) {
            visit(ByteView(key).substr(1), value);
        }
        if (entries->size() < range.limit) {
            return;
        }
        range.after = entries->back().first;
    }
}

void AlertMemory::add_changes(alerts::Detector& detector, KvBatch& batch) {
    detector.list_changes([&batch](ByteView key, ByteView value) {
        if (value.empty()) {
            batch.erase(remembered_key(key));
        } else {
            batch.put(remembered_key(key), value);
        }
    });
}

}  // namespace sanquan::node
