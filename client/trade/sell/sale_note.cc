#include "client/trade/sell/sale_note.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <sstream>
#include <string_view>
#include <utility>

#include "client/seller/fingerprints.h"
#include "client/seller/samples.h"
#include "client/support/answer.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "client/trade/sell/api_sale.h"
#include "client/trade/sell/packed_folder.h"
#include "client/trade/sell/sale_quotas.h"
#include "client/trade/sell/series_sale.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kSaleNoteBytesMax = 1U << 20U;
constexpr std::size_t kNoteNameDigits = 32;
constexpr const char* kWaitingTerms = "waiting-terms";
// These belong to one listing, and the other options to the asset.
constexpr std::array kListingOptions{
    "price", "term",     "until",   "until_ms",   "purpose", "uses",       "fee",
    "tax",   "exchange", "route",   "call-price", "window",  "sealed",     "sealed-only",
    "plan",  "trial",    "history", "extend",     "vat",     kWaitingTerms};
// A further plan has these from the sale's own, unless the user states them.
constexpr auto kInheritedOptions = std::to_array<std::string_view>(
    {"purpose", "fee", "tax", "exchange", "route", "window", "vat"});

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

// Without a file, the note that has the asset's terms serves.
std::filesystem::path note_of_asset(const SellingParty& party, const std::string& asset) {
    std::filesystem::path found;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(party.folder / "sales", failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        const auto note = load_sale_note(entry->path()).value_or(boost::json::object());
        if (member_text(note, "asset") == asset && note.contains("term") && !note.contains("api")) {
            found = std::max(found, entry->path());
        }
    }
    return found.empty() ? note_path(party, {.asset = {}, .object = "asset/" + asset}) : found;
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

// The terms of a further plan are kept only until the ledger has them.
void keep_pending_plans(const boost::json::object& earlier, const Sale& sale,
                        boost::json::object& note) {
    boost::json::object plans = member_object(earlier, "plans");
    if (sale.chosen.is_side_plan) {
        plans.erase(sale.choice("plan"));
    }
    if (is_pending_plan(sale)) {
        boost::json::object& terms = plans[sale.choice("plan")].emplace_object();
        for (const char* option : kListingOptions) {
            if (sale.choices.contains(option) && !sale.inherited.contains(option)) {
                terms[option] = sale.choice(option);
            }
        }
        terms.erase("extend");
    }
    if (!plans.empty()) {
        note["plans"] = std::move(plans);
    }
}

Status save_sale_note(const SellingParty& party, const Sale& sale) {
    boost::json::object note;
    for (const auto& [option, text] : sale.choices) {
        note[option] = text;
    }
    // A later run must not renew a consent that was withdrawn, or extend what should end.
    for (const char* option : {"asset", "listing", "sample", "extend", "date"}) {
        note.erase(option);
    }
    if (!sale.file.asset.empty()) {
        note["asset"] = sale.file.asset;
    }
    if (sale.has_file() || sale.is_api()) {
        note["path"] = noted_place(sale).path.string();
        note["size"] = size_text(sale.file.path);
        note["content"] = to_hex(sale.fingerprint);
    }
    const auto moved_note = note_path(party, {.asset = {}, .path = sale.moved_from});
    SANQUAN_TRY_ASSIGN(auto earlier, load_sale_note(sale.note_file));
    if (sale.file.asset.empty() && earlier.contains("salt") && !sale.stated.contains("salt") &&
        member_text(earlier, "salt") != sale.choice("salt")) {
        return fail(Code::kIo, sale.name + ": another run has just salted it; run this again");
    }
    const boost::json::object present = earlier;
    if (earlier.empty() && !sale.moved_from.empty()) {
        SANQUAN_TRY_ASSIGN(earlier, load_sale_note(moved_note));
    }
    if (sale.choices.contains("listing") || sale.chosen.is_side_plan) {
        keep_own_terms(earlier, sale, note);
    }
    if (sale.earlier_asset.empty()) {
        keep_pending_plans(earlier, sale, note);
    }
    // Each write is synced, and a large folder is sold in many runs that change few notes.
    if (note != present) {
        SANQUAN_TRY(replace_file(sale.note_file, boost::json::serialize(note) + '\n'));
    }
    if (std::error_code ignored; !sale.moved_from.empty()) {
        std::filesystem::remove(moved_note, ignored);
    }
    return {};
}

// Leaves in `note` the terms of the plan that the run names, if that is not the sale's own.
void recall_plan(const boost::json::object& plans, boost::json::object& note, Sale& sale) {
    const std::string name = sale.choice("plan");
    if (!sale.stated.contains("plan") || name == member_text(note, "plan") ||
        note.contains("operator") || sale.stated.contains("operator")) {
        return;
    }
    const auto* pending = plans.if_contains(name);
    // A name alone is for the sale's own listing, unless the ledger knows a plan of that name.
    sale.is_further_plan = pending != nullptr || (note.contains("term") &&
                                                  (note.contains("plan") || states_an_offer(sale)));
    sale.chosen.is_side_plan = sale.is_further_plan;
    for (const char* option : kListingOptions) {
        if (sale.is_further_plan && std::ranges::count(kInheritedOptions, option) == 0) {
            note.erase(option);
        } else if (note.contains(option) && !sale.stated.contains(option)) {
            sale.inherited.insert(option);
        }
    }
    if (pending != nullptr && pending->is_object()) {
        for (const auto& entry : pending->get_object()) {
            note[entry.key()] = entry.value();
            sale.inherited.erase(std::string(entry.key()));
        }
    }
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
    sale.note_file = sale.has_file() || sale.is_api() ? note_path(party, noted_place(sale))
                                                      : note_of_asset(party, sale.choice("asset"));
    SANQUAN_TRY_ASSIGN(auto note, load_sale_note(sale.note_file));
    if (note.empty() && !sale.stated.contains("identifier") && !sale.stated.contains("asset")) {
        SANQUAN_TRY_ASSIGN(note, note_of_moved_file(session, party, lost, sale));
    }
    const auto is_new = [&](const char* option) {
        return sale.stated.contains(option) && sale.choice(option) != member_text(note, option);
    };
    // Another identifier makes the file another dataset.
    if (is_new("identifier")) {
        sale.earlier_asset = sale.stated.contains("asset") ? "" : member_text(note, "asset");
        note.erase("asset");
        note.erase("plans");
        note.erase(kWaitingTerms);
    }
    const boost::json::object plans = member_object(note, "plans");
    note.erase("plans");
    if (!sale.stated.contains("listing")) {
        recall_plan(plans, note, sale);
    }
    if (!sale.stated.contains("plan") && !sale.stated.contains("listing")) {
        for (const auto& entry : plans) {
            sale.pending_plans.emplace_back(entry.key());
        }
    }
    if (is_new("until") || sale.stated.contains("extend")) {
        note.erase("until");
        note.erase("until_ms");
    }
    // The identifier marks a file that the party registered, and --asset may name anybody's.
    if (sale.stated.contains("asset") && (sale.has_file() || sale.is_api())) {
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
    std::istringstream waiting(sale.choice(kWaitingTerms));
    for (std::string option; waiting >> option;) {
        if (sale.choices.contains(option)) {
            sale.stated.insert(option);
        }
    }
    return {};
}

Status recall_sale(const Session& session, const SellingParty& party, const LostFiles& lost,
                   Sale& sale) {
    for (const auto& [option, text] : sale.choices) {
        sale.stated.insert(option);
    }
    SANQUAN_TRY(recall_choices(session, party, lost, sale));
    sale.file.asset = sale.choice("asset");
    return {};
}

void note_waiting_terms(bool are_waiting, Sale& sale) {
    sale.choices.erase(kWaitingTerms);
    for (const char* option : kListingOptions) {
        if (are_waiting && sale.stated.contains(option)) {
            sale.choices[kWaitingTerms] += std::string(option) + ' ';
        }
    }
}

bool has_waiting_terms(const Sale& sale) { return sale.choices.contains(kWaitingTerms); }

bool is_pending_plan(const Sale& sale) {
    const bool has_terms = sale.choices.contains("term") || sale.listed;
    return sale.chosen.is_side_plan && sale.choices.contains("plan") && has_terms &&
           !sale.choices.contains("listing") && (!sale.failure || waits_for_quota(sale)) &&
           (!sale.listed || has_waiting_terms(sale) || !sale.draft.empty());
}

bool states_an_offer(const Sale& sale) {
    return sale.stated.contains("price") || sale.stated.contains("term") ||
           sale.stated.contains("trial") || sale.stated.contains("call-price");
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

Status save_sales(const Session& session, const SellingParty& party,
                  const std::vector<const Sale*>& sales) {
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
        if (sale->file.asset.empty() || sale->terms.seller != party.id ||
            (sale->failure && sale->chosen.is_side_plan)) {
            continue;
        }
        if (!sale->sample.empty()) {
            SANQUAN_TRY(seller::save_sample(party.folder, party.chain.content_hash(),
                                            sale->file.asset, sale->sample));
        }
        if (sale->is_api()) {
            SANQUAN_TRY(save_api(party, *sale));
        } else if (sale->has_file() && !sale->is_changed) {
            SANQUAN_TRY(keep_series_file(session, party, *sale));
            files.push_back(sale->file);
        }
    }
    // Each addition reads and writes the whole list.
    return files.empty() ? Status() : seller::add_served_files(party.folder, files);
}

}  // namespace sanquan::trade
