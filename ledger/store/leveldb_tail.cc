#include "ledger/store/leveldb_tail.h"

#include <algorithm>
#include <tuple>

#include "ledger/base/checksum.h"
#include "ledger/crypto/random.h"
#include "ledger/proof/big_endian.h"
#include "ledger/state/record_format.h"

namespace sanquan {
namespace {

constexpr std::size_t kBlockBytes = 32U << 10U;
constexpr std::size_t kHeaderBytes = 7;
constexpr std::size_t kBatchHeadBytes = 12;
constexpr std::string_view kSaltFile = "SALT";
constexpr std::size_t kSaltBytes = 16;
constexpr std::string_view kDeletionOfSalt("\0\x10", 2);  // kind of update, length of its key

enum class Type : std::uint8_t { kFull = 1, kFirst = 2, kMiddle = 3, kLast = 4 };

struct Fragment {
    Type type = Type::kFull;
    ByteView data;
    std::size_t end = 0;
    [[nodiscard]] bool begins() const { return type == Type::kFull || type == Type::kFirst; }
    [[nodiscard]] bool ends() const { return type == Type::kFull || type == Type::kLast; }
};

std::uint32_t little_endian(ByteView bytes) {
    std::uint32_t value = 0;
    for (std::size_t i = bytes.size(); i > 0; --i) {
        value = (value << 8U) | static_cast<std::uint8_t>(bytes[i - 1]);
    }
    return value;
}

// The intact fragment at `at`, if there is one.
std::optional<Fragment> fragment_at(ByteView log, std::size_t at) {
    const ByteView room = log.substr(at, kBlockBytes - at % kBlockBytes);
    if (room.size() < kHeaderBytes) {
        return std::nullopt;
    }
    const std::size_t length = little_endian(room.substr(4, 2));
    const auto type = static_cast<Type>(room[6]);
    if (type < Type::kFull || type > Type::kLast || length > room.size() - kHeaderBytes ||
        masked_checksum(crc32c(room.substr(6, 1 + length))) != little_endian(room.substr(0, 4))) {
        return std::nullopt;
    }
    return Fragment{type, room.substr(kHeaderBytes, length), at + kHeaderBytes + length};
}

// Where the next fragment begins, given that one ended at `at`.
std::size_t next_after(std::size_t at) {
    const std::size_t room = kBlockBytes - at % kBlockBytes;
    return room < kHeaderBytes ? at + room : at;
}

std::size_t whole_records(ByteView log) {
    std::size_t whole = 0;
    bool is_inside = false;
    for (std::size_t at = 0; at < log.size();) {
        const auto fragment = fragment_at(log, at);
        if (!fragment || fragment->begins() == is_inside) {
            break;
        }
        at = next_after(fragment->end);
        is_inside = !fragment->ends();
        if (!is_inside) {
            whole = std::min(at, log.size());
        }
    }
    return whole;
}

// Whether the record that begins with `fragment` has the mark.
bool is_marked(ByteView log, Fragment fragment, ByteView salt) {
    if (salt.empty()) {
        return true;
    }
    const Bytes mark = Bytes(kDeletionOfSalt) + Bytes(salt);
    Bytes front(fragment.data);
    // Of a record that begins at the end of a block, the mark may stand in the next one.
    while (front.size() < kBatchHeadBytes + mark.size() && !fragment.ends()) {
        const auto next = fragment_at(log, fragment.end);
        if (!next || next->begins()) {
            return false;
        }
        fragment = *next;
        front.append(fragment.data);
    }
    return front.size() >= kBatchHeadBytes &&
           ByteView(front).substr(kBatchHeadBytes).starts_with(mark);
}

// Whether a marked write begins after `from`: what was synced before it had been confirmed then.
bool begins_after(ByteView log, std::size_t from, ByteView salt) {
    for (std::size_t at = from; at < log.size();) {
        const auto fragment = fragment_at(log, at);
        if (fragment && fragment->begins() && at > from && is_marked(log, *fragment, salt)) {
            return true;
        }
        at = fragment ? fragment->end : at + 1;
    }
    return false;
}

}  // namespace

std::uint32_t masked_checksum(std::uint32_t checksum) {
    return ((checksum >> 15U) | (checksum << 17U)) + 0xA282EAD8U;
}

std::vector<Bytes> intact_records(ByteView log) {
    std::vector<Bytes> records;
    Bytes record;
    bool is_inside = false;
    for (std::size_t at = 0; at < log.size();) {
        const auto fragment = fragment_at(log, at);
        at = fragment ? next_after(fragment->end) : at + 1;
        is_inside = fragment && (is_inside || fragment->begins());
        if (!is_inside) {
            continue;
        }
        record.resize(fragment->begins() ? 0 : record.size());
        record.append(fragment->data);
        if (fragment->ends()) {
            records.push_back(record);
            is_inside = false;
        }
    }
    return records;
}

Result<Bytes> read_salt(Env& env, const std::string& directory) {
    const std::string path = directory + "/" + std::string(kSaltFile);
    SANQUAN_TRY_ASSIGN(const bool has_salt, is_present(env, path));
    if (!has_salt) {
        return Bytes();
    }
    SANQUAN_TRY_ASSIGN(const auto file, env.open_random(path));
    SANQUAN_TRY_ASSIGN(Bytes salt, file->read(0, kSaltBytes + 4 + 1));
    if (salt.size() != kSaltBytes + 4 || crc32c(ByteView(salt).substr(0, kSaltBytes)) !=
                                             load_u32(ByteView(salt).substr(kSaltBytes))) {
        return fail(Code::kCorrupt, path + " is damaged; remove this file, and it is made anew");
    }
    salt.resize(kSaltBytes);
    return salt;
}

Result<Bytes> make_salt(Env& env, const std::string& directory) {
    Bytes salt = random_bytes(kSaltBytes);
    Bytes file = salt;
    append_u32(file, crc32c(salt));
    SANQUAN_TRY(write_file_atomically(env, directory, std::string(kSaltFile), file));
    return salt;
}

std::optional<std::size_t> before_torn_tail(ByteView log, ByteView salt) {
    const std::size_t whole = whole_records(log);
    const bool is_torn =
        has_unwritten_sector(log.substr(whole), whole) && !begins_after(log, whole, salt);
    return is_torn ? std::optional(whole) : std::nullopt;
}

std::optional<std::size_t> find_loss(ByteView log, ByteView salt, std::uint64_t confirmed) {
    const std::size_t whole = whole_records(log);
    return whole < confirmed || begins_after(log, whole, salt) ? std::optional(whole)
                                                               : std::nullopt;
}

Result<bool> cut_torn_tail(Env& env, const std::string& directory, ByteView salt) {
    const auto cut = [&](const std::string& name, ByteView mark) -> Result<bool> {
        if (name.empty() || !env.exists(directory + "/" + name)) {
            return false;
        }
        SANQUAN_TRY_ASSIGN(const Bytes log,
                           read_whole_file(env, directory + "/" + name, kLevelDbLogBytesMax));
        const auto whole = before_torn_tail(log, mark);
        if (whole) {
            SANQUAN_TRY(
                write_file_atomically(env, directory, name, ByteView(log).substr(0, *whole)));
        }
        return whole.has_value();
    };
    // The list of files is such a log, too. Each of its records is synced before the next: all count as marked.
    std::string list;
    if (env.exists(directory + "/CURRENT")) {
        SANQUAN_TRY_ASSIGN(list, read_whole_file(env, directory + "/CURRENT", kLevelDbLogBytesMax));
        list.resize(list.find_last_not_of('\n') + 1);
    }
    SANQUAN_TRY_ASSIGN(const bool list_was_torn, cut(list, {}));
    SANQUAN_TRY_ASSIGN(const std::vector<std::string> names, env.list(directory));
    std::string newest;  // numbers have six digits, or more where they need them
    for (const std::string& name : names) {
        if (name.ends_with(".log") &&
            std::tuple(name.size(), name) > std::tuple(newest.size(), newest)) {
            newest = name;
        }
    }
    SANQUAN_TRY_ASSIGN(const bool log_was_torn, cut(newest, salt));
    return list_was_torn || log_was_torn;
}

}  // namespace sanquan
