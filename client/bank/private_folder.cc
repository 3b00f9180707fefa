#include "client/bank/private_folder.h"

#include <fcntl.h>

#include <boost/json/serialize.hpp>
#include <fstream>

#include "client/bank/values.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::bank {
namespace {

constexpr std::size_t kMemoBytesMax = std::size_t{64} << 20U;

// A torn or missing entry reads as empty.
api::Part stored_object(std::string_view text) {
    auto value = parse_strict_json(text, kMemoBytesMax);
    return value && value->is_object() ? api::Part::unchecked(std::move(value->get_object()))
                                       : api::Part();
}

Status append_durably(const std::filesystem::path& path, const std::string& text) {
    SANQUAN_TRY_ASSIGN(const OpenFile file, OpenFile::open(path, O_WRONLY | O_CREAT));
    std::error_code error;
    const std::uint64_t size = std::filesystem::file_size(path, error);
    if (error) {
        return fail(Code::kIo, error.message());
    }
    // The line break ends an entry that a crash may have cut short.
    SANQUAN_TRY(file.write_at(size, size == 0 ? text : '\n' + text));
    SANQUAN_TRY(file.sync());
    sync_folder_of(path);
    return {};
}

}  // namespace

Status replace_private_file(const std::filesystem::path& file, const std::string& content) {
    std::error_code error;
    if (std::filesystem::exists(file, error) && !std::filesystem::is_regular_file(file, error)) {
        return replace_file(file, content);  // a pipe or a device must not be renamed over
    }
    const std::filesystem::path target = std::filesystem::is_symlink(file, error)
                                             ? std::filesystem::weakly_canonical(file, error)
                                             : file;
    const std::filesystem::path beside = target.string() + ".tmp";
    std::filesystem::remove(beside, error);
    SANQUAN_TRY(write_file(beside, content, /*owner_only=*/true));
    std::filesystem::rename(beside, target, error);
    if (error) {
        return fail(Code::kIo, "cannot replace " + file.string() + ": " + error.message());
    }
    sync_folder_of(target);
    return {};
}

Result<PrivateFolder> PrivateFolder::open(const std::filesystem::path& path, Suite suite,
                                          bool is_written) {
    PrivateFolder folder(path, suite);
    if (is_written) {
        for (const auto& part : {path, path / "accounts", path / "lines", path / "memos"}) {
            if (std::error_code error; !std::filesystem::is_directory(part, error)) {
                SANQUAN_TRY(make_private_folder(part));
                sync_folder_of(part);
            }
        }
        SANQUAN_TRY_ASSIGN(OpenFile lock, lock_file(path / "lock", /*wait=*/true));
        folder.lock_.emplace(std::move(lock));
    }
    return folder;
}

std::optional<AccountFile> PrivateFolder::load_account(ByteView digest) const {
    const auto text =
        read_whole_file(path_ / "accounts" / (to_hex(digest) + ".json"), kAccountFileBytesMax);
    auto account = parse_account_file(text.value_or(""), Language{});
    if (!account || account_digest(*account, suite_) != digest) {
        return std::nullopt;
    }
    return std::move(*account);
}

Status PrivateFolder::save_account(const AccountFile& account) const {
    return replace_private_file(
        path_ / "accounts" / (to_hex(account_digest(account, suite_)) + ".json"),
        account_file_text(account));
}

std::filesystem::path PrivateFolder::file_of_day(std::uint32_t day) const {
    return path_ / "lines" / (text_of_day(day) + ".jsonl");
}

Bytes PrivateFolder::digest_of(const LineNote& note) const {
    return Bytes(hash(suite_ == Suite::kSm ? HashAlgorithm::kSm3 : HashAlgorithm::kSha256,
                      {"sanquan-payer\n", note.name, "\n", note.account, "\n", note.salt})
                     .view());
}

const LineNote* PrivateFolder::load_note(const wire::BookLine& line) {
    const auto [day, is_new] = notes_.try_emplace(line.day());
    if (is_new) {
        std::ifstream file(file_of_day(line.day()));
        for (std::string text; std::getline(file, text);) {
            const api::ClerkNote entry(stored_object(text));
            const LineNote note{entry.salt(),   entry.name(),  entry.account(),  entry.branch(),
                                entry.remark(), entry.cause(), entry.suggested()};
            if (note.salt.empty() || to_hex(digest_of(note)) == entry.digest()) {
                day->second[entry.digest()] = note;
            }
        }
    }
    const auto found = day->second.find(to_hex(line.payer()));
    return found == day->second.end() ? nullptr : &found->second;
}

void PrivateFolder::add_note(const wire::BookLine& line, const LineNote& note) {
    unsaved_[line.day()] +=
        boost::json::serialize(boost::json::object{{"digest", to_hex(line.payer())},
                                                   {"salt", note.salt},
                                                   {"name", note.name},
                                                   {"account", note.account},
                                                   {"branch", note.branch},
                                                   {"remark", note.remark},
                                                   {"cause", note.cause},
                                                   {"suggested", note.suggested}}) +
        '\n';
    if (const auto day = notes_.find(line.day()); day != notes_.end()) {
        day->second[to_hex(line.payer())] = note;
    }
}

Status PrivateFolder::save_notes() {
    for (const auto& [day, text] : unsaved_) {
        if (const Status saved = append_durably(file_of_day(day), text); !saved) {
            return fail(Code::kIo, file_of_day(day).string() + ": " + saved.error().context);
        }
    }
    unsaved_.clear();
    return {};
}

api::ClerkMemo PrivateFolder::load_memo(const std::string& name) const {
    return api::ClerkMemo(
        stored_object(read_whole_file(path_ / "memos" / name, kMemoBytesMax).value_or("")));
}

Status PrivateFolder::save_memo(const std::string& name, const boost::json::object& memo) const {
    return replace_private_file(path_ / "memos" / name, boost::json::serialize(memo) + '\n');
}

}  // namespace sanquan::bank
