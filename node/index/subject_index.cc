#include "node/index/subject_index.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include "ledger/base/number.h"
#include "ledger/proof/big_endian.h"
#include "ledger/state/read_meter.h"
#include "node/base/log.h"
#include "node/index/state_range.h"
#include "node/reports/subjects/filing.h"

namespace sanquan::node {
namespace {

using reports::subjects::Entries;
using reports::subjects::filed_prefixes;

// No list begins with one of these. The second leads from a record to its entries, so that they can be erased.
constexpr ByteView kSubjectProgressKey = "!";
constexpr char kFiledMark = '#';

// BOUND: one step, which is one write to the disk.
constexpr std::size_t kSubjectKeysPerStep = 2'000;
constexpr std::size_t kSubjectWritesPerStep = 50'000;
// Blocks that change no entry are not worth a write each.
constexpr std::uint64_t kUnstoredBlocksMax = 64;

Bytes pack_entries(const Entries& entries) {
    Bytes packed;
    for (const auto& [key, value] : entries) {
        for (const Bytes* part : {&key, &value}) {
            append_u32(packed, static_cast<std::uint32_t>(part->size()));
            packed.append(*part);
        }
    }
    return packed;
}

Entries unpack_entries(ByteView packed) {
    const auto take = [&](std::size_t count) {
        const ByteView part = packed.substr(0, count);
        packed.remove_prefix(part.size());
        return part;
    };
    const auto take_part = [&] {
        const ByteView size = take(sizeof(std::uint32_t));
        return take(size.size() == sizeof(std::uint32_t) ? load_u32(size) : 0);
    };
    Entries entries;
    while (!packed.empty()) {
        const ByteView key = take_part();
        entries.emplace(key, take_part());
    }
    return entries;
}

// A restored ledger may have reached the same height by other blocks, so the root belongs to the mark.
Bytes filing_mark(const Chain& chain, const StateSnapshot& state) {
    return chain.id.bytes() + state.root.bytes() + Bytes(reports::subjects::kFilingVersion) +
           std::to_string(filed_prefixes().size());
}

}  // namespace

// The entries that were erased or changed since one reader began.
struct SubjectIndex::Replaced {
    std::mutex mutex;
    Entries entries;

    // ORDER: the store first. The writer notes an entry here before it takes it from the store.
    Result<Entries> read(const IndexStore& store, const KvRange& range) {
        SANQUAN_TRY_ASSIGN(auto stored, store.scan(range));
        Entries page(std::make_move_iterator(stored.begin()),
                     std::make_move_iterator(stored.end()));
        const std::lock_guard lock(mutex);
        auto old = entries.upper_bound(std::max(range.prefix, range.after));
        for (std::size_t left = range.limit;
             left > 0 && old != entries.end() && old->first.starts_with(range.prefix);
             --left, ++old) {
            page[old->first] = old->second;
        }
        while (page.size() > range.limit) {
            page.erase(std::prev(page.end()));
        }
        return page;
    }
};

Result<SubjectIndex::Level> SubjectIndex::open(Clock::duration patience) {
    const Clock::time_point end = Clock::now() + patience;
    std::optional<StateSnapshot> state;
    // The thread sanitizer knows only the lock that waits by the system's clock.
    const std::unique_lock lock(mutex_, std::chrono::system_clock::now() + patience);
    if (lock) {
        SANQUAN_TRY_ASSIGN(state, work_until(end));
    }
    if (!state) {
        return fail(Code::kTimeout, "the node is building its index of tasks, and has read " +
                                        std::to_string(filed_) + " records; ask again");
    }
    const auto replaced = std::make_shared<Replaced>();
    readers_.push_back(replaced);
    const auto read = [replaced, store = &*store_, generation = store_->generation()](
                          const Bytes& prefix, const Bytes& after,
                          std::size_t limit) -> Result<Entries> {
        auto page = replaced->read(*store, {prefix, after, limit});
        if (store->generation() != generation) {
            return fail(Code::kTimeout, "the index of tasks is being rebuilt; ask again");
        }
        return page;
    };
    return Level{*std::move(state), read};
}

Result<std::optional<SubjectIndex::Level>> SubjectIndex::open_if_sound() {
    auto level = open();
    if (!level && level.error().code == Code::kTimeout) {
        return tl::unexpected(level.error());
    }
    return level ? std::optional(*std::move(level)) : std::nullopt;
}

SubjectIndex::Clock::duration SubjectIndex::take_turn() {
    using namespace std::chrono_literals;
    const std::unique_lock lock(mutex_, std::try_to_lock);
    if (!lock) {
        return 100ms;
    }
    const auto state = work_until(Clock::now() + 50ms);
    if (!state) {
        log(LogLevel::kWarn, "subjects_behind", {{"why", to_string(state.error())}});
        return 10s;
    }
    // An order that is placed and settled within the pause is filed only once.
    return *state ? 1'000ms : 5ms;
}

Result<std::optional<StateSnapshot>> SubjectIndex::work_until(Clock::time_point end) {
    const UncountedReads for_all;
    std::erase_if(readers_, [](const auto& reader) { return reader.expired(); });
    while (true) {
        auto state = step();
        if (!state) {
            progress_.reset();
        }
        if (!state || *state || Clock::now() >= end) {
            return state;
        }
    }
}

Status SubjectIndex::load() {
    if (!store_) {
        SANQUAN_TRY_ASSIGN(auto opened, open_index(folder_));
        store_.emplace(std::move(opened), folder_);
    }
    const auto packed = store_->get(kSubjectProgressKey);
    if (store_->is_damaged()) {
        return begin_anew();
    }
    SANQUAN_TRY(packed);
    Entries stored = unpack_entries(*packed);
    const auto number = [&](const char* name) {
        return parse_whole<std::uint64_t>(stored[name]).value_or(0);
    };
    const Progress found{Height{number("level")}, Height{number("seen")}, number("tables"),
                         stored["cursor"]};
    const auto then = packed->empty() ? fail(Code::kNotFound) : ledger_.state_at(found.seen);
    if (!then || stored["mark"] != filing_mark(ledger_.chain(), then->state)) {
        return begin_anew();
    }
    progress_ = found;
    stored_level_ = found.level;
    return {};
}

Status SubjectIndex::begin_anew() {
    SANQUAN_TRY(store_->clear());
    stored_level_ = ledger_.state().height;
    progress_ = Progress{stored_level_, stored_level_};
    return {};
}

// Returns the state with which the lists are level now, if there is one.
Result<std::optional<StateSnapshot>> SubjectIndex::step() {
    SANQUAN_TRY(progress_ && !store_->is_damaged() ? Status() : load());
    std::set<Bytes> keys;
    // ORDER: the keys before the state. A record that the listing missed was then written in a block that is followed.
    gather_unfiled(keys);
    StateSnapshot state = ledger_.state();
    if (state.height < progress_->seen || !gather_changes(state.height, keys)) {
        SANQUAN_TRY(begin_anew());
        return std::nullopt;
    }
    KvBatch batch;
    for (const Bytes& key : keys) {
        SANQUAN_TRY(file(*state.view, key, batch));
    }
    Progress& progress = *progress_;
    progress.seen = state.height;
    if (!batch.empty() || progress.level.value >= stored_level_.value + kUnstoredBlocksMax) {
        batch.put(kSubjectProgressKey,
                  pack_entries({{"mark", filing_mark(ledger_.chain(), state)},
                                {"level", std::to_string(progress.level.value)},
                                {"seen", std::to_string(progress.seen.value)},
                                {"tables", std::to_string(progress.tables)},
                                {"cursor", progress.cursor}}));
        SANQUAN_TRY(store_->write(batch));
        stored_level_ = progress.level;
    }
    if (progress.level < state.height || progress.tables < filed_prefixes().size()) {
        filed_ += keys.size();
        return std::nullopt;
    }
    filed_ = 0;
    return state;
}

void SubjectIndex::gather_unfiled(std::set<Bytes>& keys) {
    Progress& progress = *progress_;
    while (progress.tables < filed_prefixes().size() && keys.size() < kSubjectKeysPerStep) {
        const StateRange range = read_range(ledger_, filed_prefixes()[progress.tables],
                                            progress.cursor, kSubjectKeysPerStep);
        for (const auto& record : range.records) {
            keys.insert(record.first);
        }
        const bool is_last = range.records.size() < kSubjectKeysPerStep;
        progress.tables += is_last ? 1 : 0;
        progress.cursor = is_last ? Bytes() : range.records.back().first;
    }
}

// Returns false if the log lacks those changes, as it does after pruning or a snapshot.
bool SubjectIndex::gather_changes(Height head, std::set<Bytes>& keys) {
    Height& level = progress_->level;
    const Height before = level;
    const std::size_t keys_max = keys.size() + kSubjectKeysPerStep;
    std::size_t read = 0;
    const auto gather = [&](Height height, const StateWrites& writes) {
        for (const ByteView prefix : filed_prefixes()) {
            for (auto write = writes.lower_bound(prefix);
                 write != writes.end() && write->first.starts_with(prefix); ++write) {
                keys.insert(write->first);
            }
        }
        for (const ByteView prefix : reports::subjects::kDatasetParts) {
            for (auto write = writes.lower_bound(prefix);
                 write != writes.end() && write->first.starts_with(prefix); ++write) {
                keys.insert("dataset/" + write->first.substr(prefix.size()));
            }
        }
        read += writes.size() + 1;
        level = std::min(height, head);
        return Result<bool>(level < head && keys.size() < keys_max && read < kSubjectWritesPerStep);
    };
    return level == head || (ledger_.walk_changes(level.next(), gather) && level > before);
}

Status SubjectIndex::file(const ReadView& state, const Bytes& key, KvBatch& batch) {
    const Bytes filed_key = kFiledMark + key;
    SANQUAN_TRY_ASSIGN(const Bytes before, store_->get(filed_key));
    Entries entries = reports::subjects::entries_of(state, ledger_.chain(), key);
    const Bytes packed = pack_entries(entries);
    if (packed == before) {
        return {};
    }
    packed.empty() ? batch.erase(filed_key) : batch.put(filed_key, packed);
    for (const auto& [place, leads] : unpack_entries(before)) {
        if (const auto kept = entries.find(place); kept != entries.end() && kept->second == leads) {
            entries.erase(kept);
            continue;
        }
        batch.erase(place + key);
        for (const auto& reader : readers_) {
            if (const auto replaced = reader.lock()) {
                const std::lock_guard lock(replaced->mutex);
                replaced->entries.emplace(place + key, leads);
            }
        }
    }
    for (const auto& [place, leads] : entries) {
        batch.put(place + key, leads);
    }
    return {};
}

}  // namespace sanquan::node
