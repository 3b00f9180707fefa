#include "node/scrub/state_repair.h"

#include <filesystem>
#include <utility>

#include "contracts/genesis_state.h"
#include "contracts/governance/epochs.h"
#include "ledger/state/record_format.h"
#include "ledger/store/file_check.h"
#include "node/base/log.h"
#include "node/executor/block_rules.h"
#include "node/scrub/staged_repair.h"
#include "node/scrub/stoppable_env.h"
#include "node/service/execute_again.h"

namespace sanquan::node {
namespace {

// The kernel must read a page of which only a part is written, and a bad sector cannot be read.
constexpr std::uint64_t kRepairPageBytes = 4'096;

struct LogDamage {
    const std::vector<StoredFile>& files;  // of the state
    const StoredFile& segment;
    std::uint64_t offset = 0;  // of the first damaged record in it
};

// Fills `folder` with the log as it was before the damaged record.
Status link_log_before(const RepairParts& parts, const LogDamage& damage,
                       const std::string& folder) {
    Env& env = posix_env();
    SANQUAN_TRY(env.make_directory(folder));
    const bool is_very_first =
        damage.offset == 0 && damage.segment.name.find_first_of("123456789") == std::string::npos;
    for (const StoredFile& file : damage.files) {
        if (file.is_checkpoint() ? !is_very_first : file.name < damage.segment.name) {
            std::error_code seen_by_the_replay;
            std::filesystem::create_hard_link(parts.directory + "/" + file.path(),
                                              folder + "/" + file.name, seen_by_the_replay);
        }
    }
    SANQUAN_TRY_ASSIGN(
        const auto source,
        open_disk_file(parts.directory + "/" + damage.segment.path(), parts.goes_on));
    SANQUAN_TRY_ASSIGN(const Bytes intact, source->read(0, damage.offset));
    return write_file_atomically(env, folder, damage.segment.name, intact);
}

Result<Block> block_to_execute(const RepairParts& parts, const StateStore& again) {
    const Height height = again.height().next();
    auto raw = parts.blocks.block(height);
    if (raw || parts.source == nullptr) {
        SANQUAN_TRY(raw);
        return decode_whole_block(std::move(*raw), parts.genesis.chain);
    }
    const auto digest = parts.blocks.digest(height);
    SANQUAN_TRY_ASSIGN(
        const CheckedRange range,
        parts.source->fetch(height, contracts::epoch_at(*again.head(), height).validators,
                            [&](const CheckedRange& sent) {
                                return digest ? sent.blocks.front()->digest == *digest
                                              : !sent.is_restart;
                            }));
    return *range.blocks.front();
}

Status append_next_record(const RepairParts& parts, StateStore& again) {
    const auto parent = again.head();
    if (parent->live_keys() > 0) {
        SANQUAN_TRY_ASSIGN(const Block block, block_to_execute(parts, again));
        SANQUAN_TRY(commit_again(parts.genesis.chain, block, again));
        return {};
    }
    SANQUAN_TRY_ASSIGN(const StateWrites writes, contracts::genesis_state(parts.genesis));
    SANQUAN_TRY_ASSIGN(const auto next, again.extend(parent, Height{}, writes));
    return again.commit(next);
}

// Every segment begins with a header that no member wrote.
RecordSalt find_log_salt(const RepairParts& parts, const LogDamage& damage) {
    for (const StoredFile& file : damage.files) {
        const auto opened = open_disk_file(parts.directory + "/" + file.path(), unpaced);
        const Bytes front =
            opened ? (*opened)->read(0, kRecordHeaderBytes).value_or(Bytes()) : Bytes();
        if (const auto header = parse_record_header(front)) {
            return header->salt;
        }
    }
    return kNoSalt;
}

// Appends records to the second log until it has passed the damage, and returns them under the salt of the real log.
Result<Bytes> remake_records(const RepairParts& parts, const LogDamage& damage, StateStore& again,
                             const std::string& second_path) {
    SANQUAN_TRY_ASSIGN(
        const auto real,
        open_disk_file(parts.directory + "/" + damage.segment.path(), parts.goes_on));
    SANQUAN_TRY_ASSIGN(const auto second, posix_env().open_random(second_path));
    std::vector<Bytes> records;
    RecordSalt salt = find_log_salt(parts, damage);
    for (std::uint64_t at = damage.offset; at < damage.segment.bytes;) {
        SANQUAN_TRY(parts.goes_on(0));
        SANQUAN_TRY_ASSIGN(const Bytes front, second->read(at, kRecordHeaderBytes));
        if (front.empty()) {
            // The records of blocks that are not stored yet were written a moment ago, or will be cut off.
            if (!records.empty() && again.head()->live_keys() > 0 &&
                again.height() >= parts.blocks.height()) {
                break;
            }
            SANQUAN_TRY(append_next_record(parts, again));
            continue;
        }
        SANQUAN_TRY_ASSIGN(const RecordHeader header, parse_record_header(front));
        SANQUAN_TRY_ASSIGN(Bytes record, second->read(at, kRecordHeaderBytes + header.body_bytes));
        const Bytes stored = real->read(at, record.size()).value_or(Bytes());
        const auto stored_header = parse_record_header(stored, salt);
        salt = stored_header ? stored_header->salt : salt;
        at += record.size();
        if ((stored_header &&
             stored.substr(0, kRecordHeaderBytes) != salted_header(record, salt)) ||
            (!damage.segment.is_growing && at > damage.segment.bytes)) {
            return fail(Code::kStateMismatch, "executing the blocks again gives another state log");
        }
        const bool is_intact = stored_header && ByteView(stored).substr(kRecordHeaderBytes) ==
                                                    ByteView(record).substr(kRecordHeaderBytes);
        records.push_back(std::move(record));
        if (is_intact) {
            break;
        }
    }
    // A running node remembers the salt, and its next record will tell it.
    if (salt == kNoSalt && parts.state != nullptr) {
        return fail(Code::kCorrupt, "no record of the state log is left");
    }
    salt = salt == kNoSalt ? draw_salt() : salt;
    Bytes bytes;
    for (const Bytes& record : records) {
        bytes.append(salted_header(record, salt)).append(record, kRecordHeaderBytes);
    }
    return bytes;
}

Status repair_segment(const RepairParts& parts, const LogDamage& damage) {
    SANQUAN_TRY_ASSIGN(const std::string workspace, make_repair_workspace(parts.directory));
    const std::string folder = workspace + "/" + std::string(kStateFolder);
    SANQUAN_TRY(link_log_before(parts, damage, folder));
    StateOptions options;
    options.hash = parts.genesis.chain.hash;
    options.reappends_per_entry = parts.genesis.message.state_reappends_per_entry();
    options.keep_history = false;
    options.segment_bytes = UINT64_MAX;
    options.checkpoint_bytes = UINT64_MAX;
    StoppableEnv env(parts.goes_on);
    const auto again = StateStore::open(env, folder, options);
    SANQUAN_TRY(parts.goes_on(0));
    if (!again && again.error().code == Code::kCorrupt) {
        return fail(Code::kHistoryPruned, "this node keeps no state from before the damage");
    }
    if (!again) {
        return tl::unexpected(again.error());
    }
    const std::string second_path = folder + "/" + damage.segment.name;
    SANQUAN_TRY_ASSIGN(const Bytes records, remake_records(parts, damage, **again, second_path));
    SANQUAN_TRY_ASSIGN(const auto second, posix_env().open_random(second_path));
    const std::uint64_t page = damage.offset - damage.offset % kRepairPageBytes;
    SANQUAN_TRY_ASSIGN(const Bytes lead, second->read(page, damage.offset - page));
    log(LogLevel::kInfo, "state_records_rewritten",
        {{"file", damage.segment.path()}, {"offset", damage.offset}, {"bytes", records.size()}});
    return overwrite_in_file(parts.directory + "/" + damage.segment.path(), page, lead + records);
}

}  // namespace

Result<bool> repair_state_log(const RepairParts& parts) {
    bool has_repaired = false;
    SANQUAN_TRY_ASSIGN(const auto files, list_stored_files(parts.directory, kStateFolder));
    // ORDER: from the oldest segment on, because the second state reads those before the one that it repairs.
    for (const StoredFile& file : files) {
        for (std::optional<std::uint64_t> before; file.is_segment();) {
            SANQUAN_TRY_ASSIGN(const auto offset,
                               find_segment_damage(parts.directory, file, parts.goes_on));
            if (!offset) {
                break;
            }
            if (offset <= before) {
                return fail(Code::kIo, "the disk does not keep what is written to " + file.path());
            }
            SANQUAN_TRY(repair_segment(parts, {files, file, *offset}));
            before = offset;
            has_repaired = true;
        }
    }
    SANQUAN_TRY(remove_repair_workspace(parts.directory));
    return has_repaired;
}

}  // namespace sanquan::node
