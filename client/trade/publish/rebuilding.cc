#include "client/trade/publish/rebuilding.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "client/lib/take_text.h"
#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"
#include "client/support/file_digest.h"
#include "client/support/progress.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/trade/sell/files/packed_folder.h"
#include "client/trade/sell/sale_note.h"
#include "ledger/base/text.h"

namespace sanquan::trade {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kSearchedObjectScheme = "s3://";
constexpr std::size_t kSaltBesideBytesMax = 256;

std::string searched_place_text(const seller::ServedFile& file) {
    return file.store.empty() ? file.path.string()
                              : std::string(kSearchedObjectScheme) + file.store + '/' + file.object;
}

// Buyers and kept copies have it there. Empty if there is none.
Bytes load_salt_beside(const fs::path& file) {
    const Bytes line =
        read_whole_file(file.string() + ".salt", kSaltBesideBytesMax).value_or(Bytes());
    return parse_salt(line.substr(0, 2 * kDigestBytes)).value_or(Bytes());
}

class FileFinder {
  public:
    FileFinder(const Session& session, const SellerLedger& seller, const FileSearch& search,
               std::vector<StockFile>& files)
        : session_(session), search_(search) {
        party_.id = seller.ledger->member().id;
        party_.chain = seller.ledger->member().chain;
        party_.folder = seller.folder;
        for (StockFile& file : files) {
            wanted_[file.content].push_back(&file);
            names_.insert(file.name);
        }
    }

    Status run() {
        SANQUAN_TRY_ASSIGN(list_, seller::load_served_files(party_.folder));
        moved_ = load_lost_files(party_);
        note_present();
        for (const std::string& place : search_.places) {
            SANQUAN_TRY(search_place(place));
        }
        std::vector<const Sale*> sales;
        sales.reserve(sales_.size());
        for (const Sale& sale : sales_) {
            sales.push_back(&sale);
        }
        SANQUAN_TRY(found_.empty() ? Status() : seller::add_served_files(party_.folder, found_));
        return save_sales(session_, party_, sales);
    }

  private:
    Result<std::vector<StockFile*>> identify(const seller::ServedFile& file) {
        progress_.update(visible(searched_place_text(file)));
        SANQUAN_TRY_ASSIGN(const auto source, seller::open_source(list_, file));
        SANQUAN_TRY_ASSIGN(const auto content, seller::load_source_fingerprint(
                                                   session_, party_.folder, *source, file.salt));
        const auto found = wanted_.find(content);
        return found == wanted_.end() ? std::vector<StockFile*>() : found->second;
    }

    void note_served(const seller::ServedFile& file) {
        for (StockFile* wanted : identify(file).value_or(std::vector<StockFile*>())) {
            if (wanted->asset == file.asset && !wanted->is_sample) {
                wanted->found_at = searched_place_text(file);
            }
        }
    }

    void note_present() {
        for (const auto& [content, files] : wanted_) {
            for (StockFile* wanted : files) {
                if (const auto kept =
                        seller::find_kept_edition(party_.folder, wanted->asset, content)) {
                    note_served(*kept);
                } else if (wanted->is_sample &&
                           seller::load_sample(party_.folder, party_.chain.content_hash(),
                                               wanted->asset, content)) {
                    wanted->found_at = party_.folder.string();
                }
            }
        }
        for (const auto& entry : list_.files) {
            note_served(entry.second);
        }
    }

    void warn_of(const std::string& place, const std::string& reason) const {
        session_.warn(
            session_.say("Skipped {0}: {1}", "已跳过 {0}：{1}", visible(place), visible(reason)));
    }

    Status search_place(std::string_view place) {
        if (place.starts_with(kSearchedObjectScheme)) {
            place.remove_prefix(kSearchedObjectScheme.size());
            const std::string store(client::take_until(place, "/"));
            if (!list_.stores.contains(store) || place.empty()) {
                return fail(Code::kBadRequest,
                            session_.say("write s3://STORE/OBJECT, and first add [stores.{0}] to "
                                         "{1}; see docs/reference/delivery-protocol.md",
                                         "请写作 s3://存储名/对象名，并先在 {1} 中添加 "
                                         "[stores.{0}]；见 docs/reference/delivery-protocol.md",
                                         store, (party_.folder / seller::kFileListName).string()));
            }
            return try_file({.asset = {}, .store = store, .object = std::string(place)}, {});
        }
        std::error_code absent;
        if (fs::is_directory(place, absent)) {
            return search_folder(full_folder_path(place));
        }
        if (!fs::is_regular_file(place, absent)) {
            return fail(Code::kBadRequest,
                        session_.say("'{0}' is neither a file nor a folder", "'{0}' 不是文件或目录",
                                     std::string(place)));
        }
        return try_file({.asset = {}, .path = fs::absolute(place, absent).lexically_normal()}, {});
    }

    // Links to folders are not followed, because they may form a circle.
    Status search_folder(const fs::path& top) {
        for (std::vector<fs::path> folders{top}; !folders.empty();) {
            const fs::path folder = std::move(folders.back());
            folders.pop_back();
            if (std::error_code absent; fs::equivalent(folder, party_.folder, absent)) {
                continue;
            }
            if ((search_.packs_folders && folder == top) ||
                names_.contains(folder.parent_path().filename().string() + ".zip")) {
                SANQUAN_TRY(try_packed(folder));
            }
            std::error_code failed;
            for (fs::directory_iterator entry(folder, failed);
                 !failed && entry != fs::directory_iterator(); entry.increment(failed)) {
                if (std::error_code gone; entry->is_regular_file(gone)) {
                    SANQUAN_TRY(try_file({.asset = {}, .path = entry->path()}, {}));
                } else if (entry->is_directory(gone) && !entry->is_symlink(gone)) {
                    folders.push_back(entry->path() / "");
                }
            }
            if (failed) {
                warn_of(folder.string(), failed.message());
            }
        }
        return {};
    }

    Status try_packed(const fs::path& folder) {
        const auto contents = load_folder_contents(session_, folder);
        const auto packed = contents ? pack_folder(session_, party_.folder, *contents)
                                     : tl::unexpected(contents.error());
        if (!packed) {
            warn_of(folder.string(), packed.error().context);
            return {};
        }
        const std::size_t before = found_.size();
        SANQUAN_TRY(try_file({.asset = {}, .path = *packed}, folder));
        const auto names_it = [&](const auto& entry) { return entry.second.path == *packed; };
        if (std::error_code ignored;
            found_.size() == before && std::ranges::none_of(list_.files, names_it)) {
            fs::remove(*packed, ignored);
        }
        return {};
    }

    Status try_file(seller::ServedFile file, const fs::path& packed_from) {
        std::set<Bytes> salts(search_.salts.begin(), search_.salts.end());
        salts.insert({Bytes(), file.path.empty() ? Bytes() : load_salt_beside(file.path)});
        for (const Bytes& salt : salts) {
            file.salt = salt;
            auto matches = identify(file);
            if (!matches) {
                warn_of(searched_place_text(file), matches.error().context);
                break;
            }
            // Several assets may have the same bytes, and `sell` takes a file for the first of them.
            const fs::path name = fs::path(searched_place_text(file)).filename();
            std::ranges::stable_partition(*matches,
                                          [&](const StockFile* one) { return one->is_due; });
            std::ranges::stable_partition(
                *matches, [&](const StockFile* one) { return one->name == name.string(); });
            for (StockFile* wanted : *matches) {
                file.asset = wanted->asset;
                SANQUAN_TRY(wanted->is_sample ? take_sample(file, *wanted)
                                              : take(file, packed_from, *wanted));
            }
        }
        return {};
    }

    Status take_sample(const seller::ServedFile& file, StockFile& wanted) const {
        if (const auto sample = read_whole_file(file.path, seller::kSampleBytesMax)) {
            SANQUAN_TRY(seller::save_sample(party_.folder, party_.chain.content_hash(), file.asset,
                                            *sample));
            wanted.found_at = file.path.string();
        }
        return {};
    }

    Status take(const seller::ServedFile& file, const fs::path& packed_from, StockFile& wanted) {
        wanted.found_at = searched_place_text(file);
        // The list of files can hold only names in UTF-8.
        const bool can_be_listed = check_utf8(wanted.found_at).has_value();
        if (!can_be_listed || (wanted.is_copied && file.store.empty() && packed_from.empty())) {
            SANQUAN_TRY(seller::keep_edition(session_, party_.folder,
                                             {file.asset, file.path, file.salt, wanted.content}));
        }
        if (!can_be_listed) {
            return {};
        }
        found_.push_back(file);
        Sale sale{wanted.found_at, file, {}};
        sale.packed_from = packed_from;
        SANQUAN_TRY(recall_choices(session_, party_, moved_, sale));
        // A note that exists knows more than the ledger does.
        if ((sale.options.empty() || !sale.moved_from.empty()) &&
            noted_.insert(sale.note_file).second) {
            SANQUAN_TRY_ASSIGN(sale.fingerprint, from_hex(wanted.content));
            if (!file.salt.empty()) {
                sale.options.salt.set(to_hex(file.salt));
            }
            sales_.push_back(std::move(sale));
        }
        return {};
    }

    const Session& session_;
    const FileSearch& search_;
    Progress progress_{session_, session_.say("Looking for the files", "正在查找文件")};
    SellingParty party_;
    seller::ServedFiles list_;
    LostFiles moved_;
    std::map<std::string, std::vector<StockFile*>> wanted_;  // by fingerprint
    std::set<std::string> names_;
    std::vector<seller::ServedFile> found_;
    std::vector<Sale> sales_;
    std::set<fs::path> noted_;
};

}  // namespace

Status restore_files(const Session& session, const SellerLedger& seller, const FileSearch& search,
                     std::vector<StockFile>& files) {
    return FileFinder(session, seller, search, files).run();
}

}  // namespace sanquan::trade
