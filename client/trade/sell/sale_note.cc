#include "client/trade/sell/sale_note.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <filesystem>

#include "client/seller/fingerprints.h"
#include "client/seller/samples.h"
#include "client/support/answer.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "client/trade/sell/api_sale.h"
#include "client/trade/sell/packed_folder.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kSaleNoteBytesMax = 1U << 20U;
constexpr std::size_t kNoteNameDigits = 32;
// These belong to one listing, and the other options to the asset.
constexpr std::array kListingOptions{"price",      "term",   "until",  "until_ms",   "purpose",
                                     "uses",       "fee",    "tax",    "exchange",   "route",
                                     "call-price", "window", "sealed", "sealed-only"};

std::filesystem::path note_path(const SellingParty& party, const seller::ServedFile& file) {
    const Bytes place = file.path.string() + '\n' + file.store + '\n' + file.object;
    return party.folder / "sales" /
           (hash(HashAlgorithm::kSha256, {place}).hex().substr(0, kNoteNameDigits) + ".json");
}

// A ZIP file's path changes with its contents, so the note belongs to its folder.
seller::ServedFile noted_place(const Sale& sale) {
    return sale.packed_from.empty() ? sale.file
                                    : seller::ServedFile{.asset = {}, .path = sale.packed_from};
}

Result<boost::json::object> load_sale_note(const std::filesystem::path& path) {
    if (std::error_code absent; !std::filesystem::exists(path, absent)) {
        return boost::json::object();
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(path, kSaleNoteBytesMax));
    const auto parsed = parse_strict_json(text);
    if (!parsed || !parsed->is_object()) {
        return fail(Code::kCorrupt, path.string() + " is damaged; remove it, and give all options");
    }
    return parsed->get_object();
}

std::string size_text(const std::filesystem::path& file) {
    std::error_code absent;
    return std::to_string(std::filesystem::file_size(file, absent));
}

// A file that was renamed or moved is still the same asset.
Result<boost::json::object> note_of_moved_file(const Session& session, const SellingParty& party,
                                               const LostFiles& lost, Sale& sale) {
    const auto of_size = lost.find(size_text(sale.file.path));
    if (of_size == lost.end()) {
        return boost::json::object();
    }
    for (const auto& [salt, notes] : of_size->second) {
        SANQUAN_TRY_ASSIGN(const auto content, seller::load_file_fingerprint(session, party.folder,
                                                                             sale.file.path, salt));
        if (const auto note = notes.find(content); note != notes.end()) {
            sale.moved_from = member_text(note->second, "path");
            return note->second;
        }
    }
    return boost::json::object();
}

// A note describes the sale's own listing, so the terms of another plan must not get into it.
void keep_own_terms(const boost::json::object& earlier, const Sale& sale,
                    boost::json::object& note) {
    for (const char* option : kListingOptions) {
        if (sale.chosen.is_side_plan) {
            note.erase(option);
        }
        if (const auto* value = earlier.if_contains(option)) {
            note.emplace(option, *value);
        }
    }
}

Status save_sale_note(const SellingParty& party, const Sale& sale) {
    boost::json::object note;
    for (const auto& [option, text] : sale.choices) {
        note[option] = text;
    }
    note.erase("asset");
    note.erase("listing");
    // A later run must not renew a consent that was withdrawn.
    note.erase("sample");
    if (!sale.file.asset.empty()) {
        note["asset"] = sale.file.asset;
    }
    note["path"] = noted_place(sale).path.string();
    note["size"] = size_text(sale.file.path);
    note["content"] = to_hex(sale.fingerprint);
    const auto path = note_path(party, noted_place(sale));
    const auto moved_note = note_path(party, {.asset = {}, .path = sale.moved_from});
    SANQUAN_TRY_ASSIGN(const auto earlier, load_sale_note(path));
    if (sale.file.asset.empty() && earlier.contains("salt") && !sale.stated.contains("salt") &&
        member_text(earlier, "salt") != sale.choice("salt")) {
        return fail(Code::kIo, sale.name + ": another run has just salted it; run this again");
    }
    if (sale.choices.contains("listing")) {
        SANQUAN_TRY_ASSIGN(const auto own,
                           load_sale_note(sale.moved_from.empty() ? path : moved_note));
        keep_own_terms(own, sale, note);
    }
    SANQUAN_TRY(replace_file(path, boost::json::serialize(note) + '\n'));
    if (std::error_code ignored; !sale.moved_from.empty()) {
        std::filesystem::remove(moved_note, ignored);
    }
    return {};
}

}  // namespace

LostFiles load_lost_files(const SellingParty& party) {
    LostFiles lost;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(party.folder / "sales", failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        const auto note = load_sale_note(entry->path()).value_or(boost::json::object());
        const std::string path = member_text(note, "path");
        if (std::error_code unknown;
            !path.empty() && !std::filesystem::exists(path, unknown) && !unknown) {
            const Bytes salt = from_hex(member_text(note, "salt")).value_or(Bytes());
            lost[member_text(note, "size")][salt].emplace(member_text(note, "content"), note);
        }
    }
    return lost;
}

Status recall_choices(const Session& session, const SellingParty& party, const LostFiles& lost,
                      Sale& sale) {
    SANQUAN_TRY_ASSIGN(auto note, load_sale_note(note_path(party, noted_place(sale))));
    if (note.empty() && !sale.stated.contains("identifier") && !sale.stated.contains("asset")) {
        SANQUAN_TRY_ASSIGN(note, note_of_moved_file(session, party, lost, sale));
    }
    const auto is_new = [&](const char* option) {
        return sale.stated.contains(option) && sale.choice(option) != member_text(note, option);
    };
    // Another identifier makes the file another dataset.
    if (is_new("identifier")) {
        note.erase("asset");
    }
    if (is_new("until")) {
        note.erase("until_ms");
    }
    // The identifier marks a file that the party registered, and --asset may name anybody's.
    if (sale.stated.contains("asset")) {
        note.erase("identifier");
    }
    // A listing that is named keeps every term that this run does not state.
    if (sale.stated.contains("listing")) {
        for (const char* option : kListingOptions) {
            note.erase(option);
        }
    }
    for (const auto& entry : note) {
        sale.choices.emplace(entry.key(), member_text(note, entry.key()));
    }
    return {};
}

bool states_listing_terms(const Sale& sale) {
    return std::ranges::any_of(kListingOptions,
                               [&](const char* option) { return sale.stated.contains(option); });
}

bool was_sold_packed(const SellingParty& party, const std::filesystem::path& folder) {
    std::error_code absent;
    return std::filesystem::exists(
        note_path(party, {.asset = {}, .path = full_folder_path(folder)}), absent);
}

Status save_sales(const SellingParty& party, const std::vector<const Sale*>& sales) {
    if (sales.empty()) {
        return {};
    }
    // SECURITY: a note may hold a salt, so only its owner may enter the folder.
    SANQUAN_TRY(make_private_folder(party.folder));
    SANQUAN_TRY(make_private_folder(party.folder / "sales"));
    SANQUAN_TRY_ASSIGN(const OpenFile lock,
                       lock_file(party.folder / "sales" / "lock", /*wait=*/true));
    std::vector<seller::ServedFile> files;
    for (const Sale* sale : sales) {
        SANQUAN_TRY(save_sale_note(party, *sale));
        if (sale->file.asset.empty() || sale->terms.seller != party.id) {
            continue;
        }
        if (!sale->sample.empty()) {
            SANQUAN_TRY(seller::save_sample(party.folder, party.chain.content_hash(),
                                            sale->file.asset, sale->sample));
        }
        if (sale->is_api()) {
            SANQUAN_TRY(save_api(party, *sale));
        } else {
            files.push_back(sale->file);
        }
    }
    // Each addition reads and writes the whole list.
    return files.empty() ? Status() : seller::add_served_files(party.folder, files);
}

}  // namespace sanquan::trade
