#include "ledger/store/leveldb_witness.h"

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

#include "ledger/base/checksum.h"
#include "ledger/proof/big_endian.h"
#include "ledger/store/leveldb_tail.h"

namespace sanquan {
namespace {

constexpr std::string_view kManifestPrefix = "MANIFEST-";
constexpr const char* kLogWitness = "SYNCED";
constexpr const char* kManifestWitness = "SYNCED-MANIFEST";
constexpr std::size_t kWitnessBytes = 20;

struct LogName {
    bool is_manifest = false;
    std::uint64_t number = 0;
};

std::optional<LogName> parse_log_name(std::string_view name) {
    LogName log{name.starts_with(kManifestPrefix)};
    name.remove_prefix(log.is_manifest ? kManifestPrefix.size() : 0);
    const auto [end, error] = std::from_chars(name.begin(), name.end(), log.number);
    const std::string_view suffix(end, name.end());
    return error == std::errc() && suffix == (log.is_manifest ? "" : ".log") ? std::optional(log)
                                                                             : std::nullopt;
}

struct Confirmed {
    std::uint64_t number = 0;  // no file has 0
    std::uint64_t bytes = 0;
};

Bytes encode_witness(const Confirmed& confirmed) {
    Bytes out;
    append_u64(out, confirmed.number);
    append_u64(out, confirmed.bytes);
    append_u32(out, crc32c(out));
    return out;
}

Result<Confirmed> load_witness(Env& env, const std::string& path) {
    SANQUAN_TRY_ASSIGN(const bool is_there, is_present(env, path));
    if (!is_there) {
        return Confirmed();
    }
    SANQUAN_TRY_ASSIGN(const auto file, env.open_random(path));
    SANQUAN_TRY_ASSIGN(const Bytes bytes, file->read(0, kWitnessBytes + 1));
    if (bytes.find_first_not_of('\0') == Bytes::npos) {
        return Confirmed();  // a power cut came before it reached the disk
    }
    if (bytes.size() == kWitnessBytes) {
        const Confirmed confirmed{load_u64(bytes), load_u64(ByteView(bytes).substr(8))};
        if (encode_witness(confirmed) == bytes) {
            return confirmed;
        }
    }
    return fail(Code::kCorrupt, path + " is damaged; remove this file and start again");
}

tl::unexpected<Error> lost_writes(const std::string& what) {
    return fail(Code::kCorrupt,
                what + ": the disk lost confirmed writes; see docs/operating/recover.md");
}

Status check_log(Env& env, const std::string& path, ByteView salt, std::uint64_t confirmed) {
    SANQUAN_TRY_ASSIGN(const Bytes log, read_whole_file(env, path, kLevelDbLogBytesMax));
    const auto offset = find_loss(log, salt, confirmed);
    return offset ? lost_writes(path + " breaks off at offset " + std::to_string(*offset))
                  : Status();
}

}  // namespace

bool is_leveldb_log(const std::filesystem::path& file) {
    return parse_log_name(file.filename().string()).has_value();
}

LogWitness::LogWitness(const std::filesystem::path& log) {
    const LogName name = parse_log_name(log.filename().string()).value_or(LogName());
    number_ = name.number;
    const auto path = log.parent_path() / (name.is_manifest ? kManifestWitness : kLogWitness);
    std::error_code error;
    std::filesystem::remove(path, error);  // it may be a link into a directory that is only read
    if (!error) {
        file_.open(path, std::ios::binary);
    }
}

void LogWitness::confirm(std::uint64_t bytes) {
    file_.seekp(0) << encode_witness({number_, bytes}) << std::flush;
}

Status check_leveldb_logs(Env& env, const std::string& directory, ByteView salt) {
    const std::string folder = directory + "/";
    SANQUAN_TRY_ASSIGN(const Confirmed of_log, load_witness(env, folder + kLogWitness));
    SANQUAN_TRY_ASSIGN(const Confirmed of_manifest, load_witness(env, folder + kManifestWitness));
    SANQUAN_TRY_ASSIGN(const auto names, env.list(directory));
    // LevelDB removes a log only after it has begun a newer one.
    bool has_newest = of_log.number == 0;
    for (const std::string& name : names) {
        if (const auto log = parse_log_name(name)) {
            const Confirmed& confirmed = log->is_manifest ? of_manifest : of_log;
            SANQUAN_TRY(check_log(env, folder + name, log->is_manifest ? ByteView() : salt,
                                  log->number == confirmed.number ? confirmed.bytes : 0));
            has_newest = has_newest || (!log->is_manifest && log->number >= of_log.number);
        }
    }
    return has_newest
               ? Status()
               : lost_writes(directory + " lacks log number " + std::to_string(of_log.number));
}

}  // namespace sanquan
