#include "client/trade/sell/sale_note.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <sstream>
#include <string_view>
#include <utility>

#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/samples.h"
#include "client/support/answer.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/files/packed_folder.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/sale_quotas.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kSaleNoteBytesMax = 1U << 20U;
constexpr std::size_t kNoteNameDigits = 32;
constexpr const char* kPendingPlans = "plans";

SaleOptions noted_options(const boost::json::object& stored) {
    SaleOptions options;
    for (const auto& entry : stored) {
        if (SaleOption* option = options.find(entry.key())) {
            option->set(member_text(stored, entry.key()));
        }
    }
    return options;
}

boost::json::object options_json(const SaleOptions& options) {
    boost::json::object stored;
    for (const auto member : kSaleOptions) {
        if (const SaleOption& option = options.*member; option.is_set) {
            stored[option.name] = option.text;
        }
    }
    return stored;
}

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

Result<SaleNote> load_sale_note(const std::filesystem::path& path) {
    if (std::error_code absent; !std::filesystem::exists(path, absent)) {
        return SaleNote();
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(path, kSaleNoteBytesMax));
    const auto parsed = parse_strict_json(text);
    if (!parsed || !parsed->is_object()) {
        return fail(Code::kCorrupt, path.string() + " is damaged; remove it, and give all options");
    }
    const boost::json::object& stored = parsed->get_object();
    return SaleNote{noted_options(stored), member_object(stored, kPendingPlans), stored};
}

std::string size_text(const std::filesystem::path& file) {
    std::error_code absent;
    return std::to_string(std::filesystem::file_size(file, absent));
}

// A file that was renamed or moved is still the same asset.
Result<SaleNote> note_of_moved_file(const Session& session, const SellingParty& party,
                                    const LostFiles& lost, Sale& sale) {
    const auto of_size = lost.find(size_text(sale.file.path));
    if (of_size == lost.end()) {
        return SaleNote();
    }
    for (const auto& [salt, notes] : of_size->second) {
        SANQUAN_TRY_ASSIGN(const auto content, seller::load_file_fingerprint(session, party.folder,
                                                                             sale.file.path, salt));
        if (const auto note = notes.find(content); note != notes.end()) {
            sale.moved_from = note->second.options.path.text;
            return note->second;
        }
    }
    return SaleNote();
}

// Without a file, the note that has the asset's terms serves.
std::filesystem::path note_of_asset(const SellingParty& party, const std::string& asset) {
    std::filesystem::path found;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(party.folder / "sales", failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        const auto note = load_sale_note(entry->path()).value_or(SaleNote());
        if (note.options.asset.text == asset &&
            (note.options.term.is_set || note.options.way.is_set) && !note.options.api.is_set) {
            found = std::max(found, entry->path());
        }
    }
    return found.empty() ? note_path(party, {.asset = {}, .object = "asset/" + asset}) : found;
}

// A note describes the sale's own listing, so the terms of another plan must not get into it.
void keep_own_terms(const SaleOptions& earlier, const Sale& sale, SaleOptions& note) {
    for (const auto member : kSaleOptions) {
        SaleOption& option = note.*member;
        if (option.is_of_listing() && (sale.chosen.is_side_plan || !option.is_set)) {
            option = earlier.*member;
        }
    }
}

// The terms of a further plan are kept only until the ledger has them.
void keep_pending_plans(boost::json::object plans, const Sale& sale, boost::json::object& note) {
    if (sale.chosen.is_side_plan) {
        plans.erase(sale.options.plan.text);
    }
    if (is_pending_plan(sale)) {
        SaleOptions terms = sale.options;
        for (const auto member : kSaleOptions) {
            if (SaleOption& option = terms.*member;
                !option.is_of_listing() || option.is_inherited) {
                option.clear();
            }
        }
        terms.extend.clear();
        plans[sale.options.plan.text] = options_json(terms);
    }
    if (!plans.empty()) {
        note[kPendingPlans] = std::move(plans);
    }
}

Status save_sale_note(const SellingParty& party, const Sale& sale) {
    SaleOptions note = sale.options;
    // A later run must not renew a consent that was withdrawn, or extend what should end.
    for (auto* option : {&note.asset, &note.listing, &note.sample, &note.extend, &note.date}) {
        option->clear();
    }
    if (!sale.file.asset.empty()) {
        note.asset.set(sale.file.asset);
    }
    if (sale.has_file() || sale.is_api()) {
        note.path.set(noted_place(sale).path.string());
        note.size.set(size_text(sale.file.path));
        note.content.set(to_hex(sale.fingerprint));
    }
    const auto moved_note = note_path(party, {.asset = {}, .path = sale.moved_from});
    SANQUAN_TRY_ASSIGN(auto earlier, load_sale_note(sale.note_file));
    if (sale.file.asset.empty() && earlier.options.salt.is_set && !sale.options.salt.is_stated &&
        earlier.options.salt.text != sale.options.salt.text) {
        return fail(Code::kIo, sale.name + ": another run has just salted it; run this again");
    }
    const boost::json::object present = earlier.stored;
    if (present.empty() && !sale.moved_from.empty()) {
        SANQUAN_TRY_ASSIGN(earlier, load_sale_note(moved_note));
    }
    if (sale.options.listing.is_set || sale.chosen.is_side_plan) {
        keep_own_terms(earlier.options, sale, note);
    }
    boost::json::object stored = options_json(note);
    // What a later release has noted stays.
    for (const auto& entry : earlier.stored) {
        if (entry.key() != kPendingPlans && note.find(entry.key()) == nullptr) {
            stored.insert(entry);
        }
    }
    if (sale.earlier_asset.empty()) {
        keep_pending_plans(earlier.plans, sale, stored);
    }
    // Each write is synced, and a large folder is sold in many runs that change few notes.
    if (stored != present) {
        SANQUAN_TRY(replace_file(sale.note_file, boost::json::serialize(stored) + '\n'));
    }
    if (std::error_code ignored; !sale.moved_from.empty()) {
        std::filesystem::remove(moved_note, ignored);
    }
    return {};
}

// Leaves in `note` the terms of the plan that the run names, if that is not the sale's own.
void recall_plan(const boost::json::object& plans, SaleOptions& note, Sale& sale) {
    const std::string name = sale.options.plan.text;
    if (!sale.options.plan.is_stated || name == note.plan.text || note.operated_by.is_set ||
        sale.options.operated_by.is_stated) {
        return;
    }
    const auto* pending = plans.if_contains(name);
    // A name alone is for the sale's own listing, unless the ledger knows a plan of that name.
    sale.is_further_plan =
        pending != nullptr || (note.term.is_set && (note.plan.is_set || states_an_offer(sale)));
    sale.chosen.is_side_plan = sale.is_further_plan;
    const SaleOptions terms = pending != nullptr && pending->is_object()
                                  ? noted_options(pending->get_object())
                                  : SaleOptions();
    for (const auto member : kSaleOptions) {
        SaleOption& option = note.*member;
        if ((terms.*member).is_set ||
            (sale.is_further_plan && option.scope == OptionScope::kListing)) {
            option = terms.*member;
        } else {
            option.is_inherited = option.is_set && option.is_of_listing();
        }
    }
}

}  // namespace

LostFiles load_lost_files(const SellingParty& party) {
    LostFiles lost;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(party.folder / "sales", failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        const auto note = load_sale_note(entry->path()).value_or(SaleNote());
        const std::string path = note.options.path.text;
        if (std::error_code unknown;
            !path.empty() && !std::filesystem::exists(path, unknown) && !unknown) {
            const Bytes salt = from_hex(note.options.salt.text).value_or(Bytes());
            lost[note.options.size.text][salt].emplace(note.options.content.text, note);
        }
    }
    return lost;
}

Status recall_choices(const Session& session, const SellingParty& party, const LostFiles& lost,
                      Sale& sale) {
    sale.note_file = sale.has_file() || sale.is_api()
                         ? note_path(party, noted_place(sale))
                         : note_of_asset(party, sale.options.asset.text);
    SANQUAN_TRY_ASSIGN(auto found, load_sale_note(sale.note_file));
    if (found.stored.empty() && !sale.options.identifier.is_stated &&
        !sale.options.asset.is_stated) {
        SANQUAN_TRY_ASSIGN(found, note_of_moved_file(session, party, lost, sale));
    }
    SaleOptions& note = found.options;
    // Another identifier makes the file another dataset.
    if (sale.options.identifier.is_stated && sale.options.identifier.text != note.identifier.text) {
        sale.earlier_asset = sale.options.asset.is_stated ? "" : note.asset.text;
        note.asset.clear();
        found.plans.clear();
        note.waiting_terms.clear();
    }
    if (!sale.options.listing.is_stated) {
        recall_plan(found.plans, note, sale);
    }
    if (!sale.options.plan.is_stated && !sale.options.listing.is_stated && !sale.is_provided) {
        for (const auto& entry : found.plans) {
            sale.pending_plans.emplace_back(entry.key());
        }
    }
    if ((sale.options.until.is_stated && sale.options.until.text != note.until.text) ||
        sale.options.extend.is_stated) {
        note.until.clear();
        note.until_ms.clear();
    }
    // The identifier marks a file that the party registered, and --asset may name anybody's.
    if (sale.options.asset.is_stated && (sale.has_file() || sale.is_api())) {
        note.identifier.clear();
    }
    // A listing that is named keeps every term that this run does not state.
    for (const auto member : kSaleOptions) {
        SaleOption& option = sale.options.*member;
        if (!option.is_set && !(option.is_of_listing() && sale.options.listing.is_stated)) {
            option = note.*member;
        }
    }
    std::istringstream waiting(sale.options.waiting_terms.text);
    for (std::string name; waiting >> name;) {
        if (SaleOption* option = sale.options.find(name)) {
            option->is_stated = option->is_set;
        }
    }
    return {};
}

Status recall_sale(const Session& session, const SellingParty& party, const LostFiles& lost,
                   Sale& sale) {
    for (const auto option : kSaleOptions) {
        (sale.options.*option).is_stated = (sale.options.*option).is_set;
    }
    SANQUAN_TRY(recall_choices(session, party, lost, sale));
    sale.file.asset = sale.options.asset.text;
    return {};
}

void note_waiting_terms(bool are_waiting, Sale& sale) {
    sale.options.waiting_terms.clear();
    for (const auto member : kSaleOptions) {
        const SaleOption& option = sale.options.*member;
        if (are_waiting && option.is_of_listing() && option.is_stated) {
            sale.options.waiting_terms.append(std::string(option.name) + ' ', "");
        }
    }
}

bool has_waiting_terms(const Sale& sale) { return sale.options.waiting_terms.is_set; }

bool is_pending_plan(const Sale& sale) {
    const bool has_terms = sale.options.term.is_set || sale.listed;
    return sale.chosen.is_side_plan && sale.options.plan.is_set && has_terms &&
           !sale.options.listing.is_set && (!sale.failure || waits_for_quota(sale)) &&
           (!sale.listed || has_waiting_terms(sale) || !sale.draft.empty());
}

bool states_an_offer(const Sale& sale) {
    return sale.options.price.is_stated || sale.options.term.is_stated ||
           sale.options.trial.is_stated || sale.options.call_price.is_stated;
}

bool states_listing_terms(const Sale& sale) {
    return std::ranges::any_of(kSaleOptions, [&](auto member) {
        const SaleOption& option = sale.options.*member;
        return option.is_of_listing() && option.is_stated;
    });
}

std::string load_noted_explanations(const std::filesystem::path& folder, const std::string& asset) {
    SellingParty party;
    party.folder = folder;
    return load_sale_note(note_of_asset(party, asset))
        .value_or(SaleNote())
        .options.not_personal.text;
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
