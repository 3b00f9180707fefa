#include "ledger/store/leveldb_tables.h"

#include <leveldb/comparator.h>
#include <leveldb/dumpfile.h>
#include <leveldb/env.h>
#include <leveldb/filter_policy.h>
#include <leveldb/iterator.h>
#include <leveldb/options.h>
#include <leveldb/table.h>
#include <leveldb/table_builder.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "ledger/base/checksum.h"
#include "ledger/store/leveldb_remains.h"
#include "ledger/store/leveldb_tail.h"

namespace sanquan {
namespace {

// From LevelDB's doc/table_format.md and table/format.h.
constexpr std::size_t kTableFooterBytes = 48;
constexpr std::size_t kTableChecksumBytes = 4;
constexpr std::size_t kTableKeyTagBytes = 8;  // sequence and kind, after the user's key
constexpr std::size_t kTableNameDigits = 6;

constexpr std::uint64_t kCurrentFileBytesMax = 64;
// Larger blocks and no filter make a salvaged table smaller than the original.
constexpr std::size_t kSalvagedBlockBytes = 16U << 10U;

std::uint64_t load_little_endian(ByteView bytes) {
    std::uint64_t number = 0;
    for (auto at = bytes.rbegin(); at != bytes.rend(); ++at) {
        number = (number << 8U) | static_cast<std::uint8_t>(*at);
    }
    return number;
}

ByteView user_key_of(const leveldb::Slice& key) {
    return {key.data(), key.size() - std::min(key.size(), kTableKeyTagBytes)};
}

// The order in a database's tables, which LevelDB does not export: by key, and the newest entry first.
class TableOrder final : public leveldb::Comparator {
  public:
    [[nodiscard]] int Compare(const leveldb::Slice& left,
                              const leveldb::Slice& right) const override {
        const int order = user_key_of(left).compare(user_key_of(right));
        return order != 0 ? order
                          : static_cast<int>(tag(left) < tag(right)) -
                                static_cast<int>(tag(left) > tag(right));
    }
    [[nodiscard]] const char* Name() const override { return "leveldb.InternalKeyComparator"; }
    void FindShortestSeparator(std::string* /*start*/,
                               const leveldb::Slice& /*limit*/) const override {}
    void FindShortSuccessor(std::string* /*key*/) const override {}

  private:
    static std::uint64_t tag(const leveldb::Slice& key) {
        return load_little_endian(ByteView(key.data(), key.size()).substr(user_key_of(key).size()));
    }
};

class CollectedFile final : public leveldb::WritableFile {
  public:
    leveldb::Status Append(const leveldb::Slice& data) override {
        bytes.append(data.data(), data.size());
        return {};
    }
    leveldb::Status Close() override { return {}; }
    leveldb::Status Flush() override { return {}; }
    leveldb::Status Sync() override { return {}; }

    Bytes bytes;
};

// Checks each block that LevelDB asks for. LevelDB itself ignores a damaged filter, and does not say where it skipped.
class WatchedTable final : public leveldb::RandomAccessFile {
  public:
    WatchedTable(const RandomFile& file, std::uint64_t bytes) : file_(file), bytes_(bytes) {}

    leveldb::Status Read(std::uint64_t offset, std::size_t length, leveldb::Slice* result,
                         char* scratch) const override {
        const Result<Bytes> bytes =
            other_error ? tl::unexpected(*other_error) : file_.read(offset, length);
        if (!bytes && bytes.error().code != Code::kCorrupt) {
            other_error = bytes.error();
            return leveldb::Status::IOError("not read");
        }
        const bool is_footer = offset + kTableFooterBytes == bytes_;
        if (!bytes || bytes->size() < length || !(is_footer || is_intact(*bytes))) {
            bad_offsets.push_back(offset);
            return leveldb::Status::Corruption("damaged");
        }
        *result = {scratch, bytes->copy(scratch, length)};
        return {};
    }

    mutable std::vector<std::uint64_t> bad_offsets;
    mutable std::optional<Error> other_error;

  private:
    static bool is_intact(ByteView block) {
        const std::size_t checked = block.size() - std::min(block.size(), kTableChecksumBytes);
        return masked_checksum(crc32c(block.substr(0, checked))) ==
               load_little_endian(block.substr(checked));
    }

    const RandomFile& file_;
    std::uint64_t bytes_;
};

class TableInMemory final : public RandomFile {
  public:
    explicit TableInMemory(ByteView bytes) : bytes_(bytes) {}

    [[nodiscard]] Result<Bytes> read(std::uint64_t offset, std::size_t length) const override {
        return Bytes(bytes_.substr(std::min<std::size_t>(offset, bytes_.size()), length));
    }

  private:
    ByteView bytes_;
};

struct TableWalk {
    std::optional<std::uint64_t> first_damage;  // an offset
    std::vector<KeySpan> lost;
    bool has_index = true;
    Bytes last_key;
};

using EntryVisitor = std::function<void(const leveldb::Slice& key, const leveldb::Slice& value)>;

// Passes every readable entry to `visit`, if there is one.
Result<TableWalk> walk_table(const RandomFile& file, std::uint64_t bytes,
                             const EntryVisitor& visit) {
    WatchedTable watched(file, bytes);
    const std::unique_ptr<const leveldb::FilterPolicy> filter(leveldb::NewBloomFilterPolicy(1));
    const TableOrder order;
    leveldb::Options options;
    options.comparator = &order;
    options.filter_policy = visit ? nullptr : filter.get();  // a check reads the filter too
    leveldb::Table* opened = nullptr;
    const leveldb::Status status = leveldb::Table::Open(options, &watched, bytes, &opened);
    const std::unique_ptr<leveldb::Table> table(opened);
    TableWalk walk;
    if (!status.ok()) {
        watched.bad_offsets.push_back(bytes - std::min(bytes, std::uint64_t{kTableFooterBytes}));
        walk.has_index = false;
    } else {
        std::size_t seen = watched.bad_offsets.size();
        Bytes& before = walk.last_key;
        const std::unique_ptr<leveldb::Iterator> at(table->NewIterator({}));
        for (at->SeekToFirst(); at->Valid(); at->Next()) {
            if (std::exchange(seen, watched.bad_offsets.size()) != watched.bad_offsets.size()) {
                walk.lost.push_back({before, Bytes(user_key_of(at->key()))});
            }
            if (visit) {
                before = user_key_of(at->key());
                visit(at->key(), at->value());
            }
        }
        if (seen != watched.bad_offsets.size()) {
            walk.lost.push_back({before, std::nullopt});
        }
    }
    if (watched.other_error) {
        return tl::unexpected(*watched.other_error);
    }
    if (!watched.bad_offsets.empty()) {
        walk.first_damage = watched.bad_offsets.front();
    }
    return walk;
}

Result<TableWalk> walk_remains(const std::string& path, std::uint64_t bytes, const ReadPace& pace,
                               const EntryVisitor& visit) {
    SANQUAN_TRY_ASSIGN(const auto file, open_disk_file(path, pace));
    if (auto walk = walk_table(*file, bytes, visit); !walk || walk->has_index) {
        return walk;
    }
    SANQUAN_TRY_ASSIGN(const ReindexedTable table, reindex_table(path, pace));
    SANQUAN_TRY_ASSIGN(TableWalk walk,
                       walk_table(TableInMemory(table.file), table.file.size(), visit));
    if (!table.is_whole || !walk.has_index) {
        walk.lost.push_back({walk.last_key, std::nullopt});
    }
    return walk;
}

}  // namespace

Result<std::string> find_manifest(const std::string& database) {
    SANQUAN_TRY_ASSIGN(const Bytes line,
                       read_whole_file(posix_env(), database + "/CURRENT", kCurrentFileBytesMax));
    return database + "/" + line.substr(0, line.find('\n'));
}

Result<std::map<std::string, std::uint64_t>> list_tables(const std::string& database) {
    SANQUAN_TRY_ASSIGN(const std::string manifest, find_manifest(database));
    // This dump is LevelDB's only public reader of a MANIFEST. It escapes the line breaks in keys.
    CollectedFile dump;
    if (const leveldb::Status status = leveldb::DumpFile(leveldb::Env::Default(), manifest, &dump);
        !status.ok()) {
        return fail(status.IsNotFound() ? Code::kNotFound : Code::kIo, status.ToString());
    }
    std::map<std::string, std::uint64_t> tables;
    std::istringstream lines(dump.bytes);
    for (std::string line; std::getline(lines, line);) {
        std::string word;
        std::string level;
        std::string name;
        std::uint64_t bytes = 0;
        std::istringstream(line) >> word >> level >> name >> bytes;
        name.insert(0, kTableNameDigits - std::min(name.size(), kTableNameDigits), '0')
            .append(".ldb");
        if (word == "corruption:") {
            return fail(Code::kCorrupt, manifest + " is damaged");
        }
        if (word == "AddFile:") {
            tables[name] = bytes;
        } else if (word == "RemoveFile:" ||
                   word == "DeleteFile:") {  // its name before LevelDB 1.23
            tables.erase(name);
        }
    }
    return tables;
}

Status check_table(const std::string& path, std::uint64_t bytes, const ReadPace& pace) {
    SANQUAN_TRY_ASSIGN(const auto file, open_disk_file(path, pace));
    SANQUAN_TRY_ASSIGN(const TableWalk walk, walk_table(*file, bytes, nullptr));
    return walk.first_damage ? fail(Code::kCorrupt, path + " is damaged at offset " +
                                                        std::to_string(*walk.first_damage))
                             : Status();
}

Result<SalvagedTable> salvage_table(const std::string& path, std::uint64_t bytes,
                                    const ReadPace& pace) {
    const TableOrder order;
    leveldb::Options options;
    options.comparator = &order;
    options.block_size = kSalvagedBlockBytes;
    CollectedFile out;
    leveldb::TableBuilder builder(options, &out);
    Result<TableWalk> walk =
        walk_remains(path, bytes, pace, std::bind_front(&leveldb::TableBuilder::Add, &builder));
    const bool is_built = builder.Finish().ok();
    if (!walk && walk.error().code == Code::kNotFound) {
        walk = TableWalk{0, {KeySpan()}, false, {}};
    }
    SANQUAN_TRY(walk);
    if (!is_built || out.bytes.size() > bytes) {
        return fail(Code::kTooLong, "what remains of " + path + " does not fit into its size");
    }
    // LevelDB finds the footer at the end, and everything else from the footer.
    out.bytes.insert(out.bytes.size() - kTableFooterBytes, bytes - out.bytes.size(), '\0');
    return SalvagedTable{std::move(out.bytes), std::move(walk->lost)};
}

Status visit_table(const std::string& path, const PutVisitor& visit) {
    SANQUAN_TRY_ASSIGN(const std::uint64_t bytes, posix_env().file_size(path));
    const auto visit_if_put = [&](const leveldb::Slice& key, const leveldb::Slice& value) {
        if (key.size() >= kTableKeyTagBytes && key[key.size() - kTableKeyTagBytes] == 1) {
            visit(user_key_of(key), {value.data(), value.size()});
        }
    };
    SANQUAN_TRY(walk_remains(path, bytes, unpaced, visit_if_put));
    return {};
}

}  // namespace sanquan
