#include "client/trade/publish/edition_file.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <tuple>
#include <utility>
#include <vector>

#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/kept_editions.h"
#include "client/support/visible.h"
#include "client/trade/sell/files/packed_folder.h"

namespace sanquan::trade {
namespace {

constexpr std::string_view kEditionObjectScheme = "s3://";
constexpr std::size_t kPublishedNameBytesMax = 200;  // the ledger's bound

Result<std::filesystem::path> pack_edition(const Session& session,
                                           const std::filesystem::path& folder,
                                           const std::filesystem::path& data) {
    SANQUAN_TRY_ASSIGN(const auto contents, load_folder_contents(session, data));
    if (!contents.left_out.empty()) {
        session.warn(
            session.say("Hidden files, links and litter are left out, such as {0} ({1} in all).",
                        "已略去隐藏文件、链接和临时文件，如 {0}（共 {1} 个）。",
                        visible(contents.left_out.front()), contents.left_out.size()));
    }
    return pack_folder(session, folder, contents);
}

}  // namespace

EditionFile::EditionFile(const Session& session, std::filesystem::path folder,
                         seller::ServedFile file)
    : session_(&session), folder_(std::move(folder)), file_(std::move(file)) {}

Result<EditionFile> EditionFile::open(const Session& session, const std::filesystem::path& folder,
                                      const std::string& asset, const std::string& name) {
    EditionFile opened(session, folder, {.asset = asset});
    seller::ServedFile& file = opened.file_;
    if (name.starts_with(kEditionObjectScheme)) {
        const std::size_t start = kEditionObjectScheme.size();
        const std::size_t slash = name.find('/', start);
        if (slash == std::string::npos || slash == start || name.ends_with('/')) {
            return fail(Code::kBadRequest, session.say("'{0}': write s3://STORE/OBJECT",
                                                       "'{0}'：请写作 s3://存储名/对象名", name));
        }
        file.store = name.substr(start, slash - start);
        file.object = name.substr(slash + 1);
        return opened;
    }
    std::error_code failed;
    file.path = std::filesystem::absolute(name, failed).lexically_normal();
    opened.is_packed_ = !name.empty() && std::filesystem::is_directory(file.path, failed);
    if (opened.is_packed_) {
        SANQUAN_TRY_ASSIGN(file.path, pack_edition(session, folder, file.path));
    } else if (!std::filesystem::is_regular_file(file.path, failed)) {
        return fail(Code::kBadRequest, session.say("'{0}' is not a file", "'{0}' 不是文件", name));
    }
    return opened;
}

std::string EditionFile::name() const {
    std::string name =
        (file_.store.empty() ? file_.path : std::filesystem::path(file_.object)).filename();
    const bool fits = name.size() <= kPublishedNameBytesMax && visible(name) == name &&
                      name.find('\\') == std::string::npos && !name.starts_with(' ') &&
                      !name.ends_with(' ');
    return fits ? name : "";
}

Result<std::optional<Bytes>> EditionFile::load_salt(
    const std::vector<std::string>& fingerprints) const {
    for (const std::string& fingerprint : fingerprints) {
        if (const auto kept = seller::find_kept_edition(folder_, file_.asset, fingerprint)) {
            return std::optional(kept->salt);
        }
    }
    SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(folder_));
    const auto [first, end] = list.files.equal_range(file_.asset);
    return first == end ? std::nullopt : std::optional(std::prev(end)->second.salt);
}

Status EditionFile::load_fingerprint(const Bytes& salt) {
    file_.salt = salt;
    seller::ServedFiles list;
    if (!file_.store.empty()) {
        SANQUAN_TRY_ASSIGN(list, seller::load_served_files(folder_));
        if (!list.stores.contains(file_.store)) {
            return fail(Code::kBadRequest,
                        session_->say(
                            "add [stores.{0}] to {1}; see docs/reference/delivery-protocol.md",
                            "请在 {1} 中添加 [stores.{0}]；见 docs/reference/delivery-protocol.md",
                            file_.store, (folder_ / seller::kFileListName).string()));
        }
    }
    const std::string shown = file_.store.empty() ? file_.path.string() : file_.object;
    const auto source = seller::open_source(list, file_);
    if (!source) {
        return fail(Code::kIo, shown + ": " + source.error().context);
    }
    size_ = (*source)->facts().size;
    // A job that failed often leaves an empty file, and subscribers would take it for the day's data.
    if (size_ == 0) {
        return fail(Code::kBadRequest, session_->say("'{0}' is empty", "'{0}' 是空文件", shown));
    }
    SANQUAN_TRY_ASSIGN(fingerprint_,
                       seller::load_source_fingerprint(*session_, folder_, **source, salt));
    return {};
}

Result<bool> EditionFile::keep() {
    if (!file_.store.empty()) {
        SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(folder_));
        SANQUAN_TRY(seller::add_served_files(folder_, {file_}));
        return !list.contains(file_);
    }
    SANQUAN_TRY_ASSIGN(const auto copy,
                       seller::keep_edition(*session_, folder_,
                                            {file_.asset, file_.path, file_.salt, fingerprint_}));
    has_made_copy_ = has_made_copy_ || copy.is_new;
    return copy.is_new;
}

void EditionFile::discard_copy() {
    // `serve clean` finds a copy that stays behind.
    if (std::exchange(has_made_copy_, false)) {
        std::ignore = seller::remove_kept_edition(folder_, file_.asset, fingerprint_);
    }
}

void EditionFile::discard_zip_file() const {
    if (!is_packed_) {
        return;
    }
    const auto list = seller::load_served_files(folder_);
    std::error_code ignored;
    const auto names_it = [&](const auto& entry) {
        return std::filesystem::equivalent(entry.second.path, file_.path, ignored);
    };
    if (list && std::ranges::none_of(list->files, names_it)) {
        std::filesystem::remove(file_.path, ignored);
        std::filesystem::remove(file_.path.parent_path(), ignored);
    }
}

}  // namespace sanquan::trade
