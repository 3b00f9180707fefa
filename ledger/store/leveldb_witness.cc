#include "ledger/store/leveldb_witness.h"

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

#include "ledger/store/leveldb_tail.h"

namespace sanquan {
namespace {

constexpr std::string_view kManifestPrefix = "MANIFEST-";
constexpr const char* kLogWitness = "SYNCED";
constexpr const char* kManifestWitness = "SYNCED-MANIFEST";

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

SyncWitness make_leveldb_witness(const std::filesystem::path& log) {
    const LogName name = parse_log_name(log.filename().string()).value_or(LogName());
    return {log.parent_path() / (name.is_manifest ? kManifestWitness : kLogWitness), name.number};
}

Status check_leveldb_logs(Env& env, const std::string& directory, ByteView salt) {
    const std::string folder = directory + "/";
    SANQUAN_TRY_ASSIGN(const ConfirmedLog of_log, load_witness(env, folder + kLogWitness));
    SANQUAN_TRY_ASSIGN(const ConfirmedLog of_manifest,
                       load_witness(env, folder + kManifestWitness));
    SANQUAN_TRY_ASSIGN(const auto names, env.list(directory));
    // LevelDB removes a log only after it has begun a newer one.
    bool has_newest = of_log.number == 0;
    for (const std::string& name : names) {
        if (const auto log = parse_log_name(name)) {
            const ConfirmedLog& confirmed = log->is_manifest ? of_manifest : of_log;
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
