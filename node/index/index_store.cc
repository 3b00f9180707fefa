#include "node/index/index_store.h"

#include <mutex>

#include "ledger/store/memory_kv_store.h"
#include "node/index/usual_priority.h"

namespace sanquan::node {
namespace {

Result<std::unique_ptr<KvStore>> open_index_database(const std::filesystem::path& folder) {
    Result<std::unique_ptr<KvStore>> opened = fail(Code::kIo);
    run_at_usual_priority([&] { opened = open_leveldb(folder.string()); });
    return opened;
}

}  // namespace

Result<std::unique_ptr<KvStore>> open_empty_index(const std::filesystem::path& folder) {
    if (folder.empty()) {
        return std::make_unique<MemoryKvStore>();
    }
    std::error_code error;
    std::filesystem::remove_all(folder, error);
    return error ? fail(Code::kIo, folder.string() + ": " + error.message())
                 : open_index_database(folder);
}

Result<std::unique_ptr<KvStore>> open_index(const std::filesystem::path& folder) {
    auto opened = folder.empty() ? open_empty_index(folder) : open_index_database(folder);
    if (!opened && opened.error().code == Code::kCorrupt) {
        return open_empty_index(folder);
    }
    return opened;
}

template <typename Use>
auto IndexStore::with_store(const Use& use) const {
    const std::shared_lock lock(mutex_);
    auto result = store_ == nullptr ? fail(Code::kCorrupt) : use(*store_);
    if (!result && result.error().code == Code::kCorrupt) {
        result = tl::unexpected(report_damage());
    }
    return result;
}

Result<std::vector<std::pair<Bytes, Bytes>>> IndexStore::scan(const KvRange& range) const {
    return with_store([&](const KvStore& store) { return store.scan(range); });
}

Result<std::optional<Bytes>> IndexStore::find(ByteView key) const {
    return with_store([&](const KvStore& store) { return store.get(key); });
}

Result<Bytes> IndexStore::get(ByteView key) const {
    SANQUAN_TRY_ASSIGN(const auto value, find(key));
    return value.value_or(Bytes());
}

Status IndexStore::write(const KvBatch& batch) {
    return with_store([&](KvStore& store) { return store.write(batch, /*sync=*/true); });
}

void IndexStore::compact(ByteView first, ByteView last) {
    const std::shared_lock lock(mutex_);
    if (store_ != nullptr) {
        store_->compact(first, last);
    }
}

Error IndexStore::report_damage() const {
    is_damaged_ = true;
    return {Code::kTimeout, "an index of this node was damaged and is being rebuilt; ask again"};
}

Status IndexStore::clear() {
    if (const auto first = scan({{}, {}, 1}); first && first->empty() && !is_damaged_) {
        return {};
    }
    const std::unique_lock lock(mutex_);
    ++generation_;
    store_.reset();
    SANQUAN_TRY_ASSIGN(store_, open_empty_index(folder_));
    is_damaged_ = false;
    return {};
}

}  // namespace sanquan::node
