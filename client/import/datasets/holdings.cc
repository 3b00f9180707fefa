#include "client/import/datasets/holdings.h"

#include <algorithm>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/import/datasets/normalise.h"
#include "client/support/pages.h"
#include "client/support/progress.h"
#include "client/support/reader.h"
#include "ledger/codec/json_format.h"

namespace sanquan::imports {
namespace {

// Unlike walk_pages, it takes pages of any size and copies no entry.
template <typename Page, typename Entries, typename Take>
Status read_list(const Session& session, Holdings& ledger, api::Request request,
                 Entries (Page::*list)() const, const Take& take) {
    Progress progress(session, session.say("Reading the ledger", "读取账本"));
    std::size_t count = 0;
    for (;;) {
        SANQUAN_TRY_ASSIGN(const auto page, Page::read(request.get_json(patient(*ledger.client))));
        for (const auto& entry : (page.*list)()) {
            take(entry);
            ++count;
        }
        progress.update(std::to_string(count));
        const std::string cursor = page.next_cursor();
        if (cursor.empty()) {
            return {};
        }
        request.set("cursor", cursor);
    }
}

HeldDataset held_dataset(const auto& entry, const std::string& access,
                         const std::string& source_class, const std::string& status) {
    HeldDataset held;
    held.code = entry.code();
    held.catalogue = entry.catalogue();
    held.identifier = entry.identifier();
    wire::AccessLevel_Parse(access, &held.access);
    wire::SourceClass_Parse(source_class, &held.source_class);
    held.has_ended = status == word_of(api::AssetStatus::kCancelled) ||
                     status == word_of(api::AssetStatus::kRefused);
    return held;
}

Status load_entries(const Session& session, Holdings& ledger) {
    const auto take = [&](const api::CatalogueEntry& entry) {
        HeldDataset& held = ledger.datasets.emplace_back(
            held_dataset(entry, entry.access(), entry.source_class(), entry.status()));
        held.publisher = fold_name(entry.publisher());
        held.path = path_key(entry.publisher_path());
        held.digest = entry.digest();
        held.fingerprint = entry.fingerprint();
        held.registered_by = entry.registered_by();
        held.owners = entry.owners();
        held.is_revised = entry.revisions() > 0;
        held.is_gone = entry.gone();
    };
    SANQUAN_TRY(read_list(session, ledger, api::ListCatalogueEntries().limit(5000),
                          &api::CatalogueEntryPage::entries, take));
    std::ranges::sort(ledger.datasets, {}, &HeldDataset::code);
    return {};
}

// Nodes of release 0.1 have no bulk route.
Status load_released_entries(const Session& session, Holdings& ledger) {
    ledger.datasets.clear();
    const auto take_asset = [&](const api::AssetEntry& entry) {
        const auto asset = entry.asset();
        HeldDataset& held = ledger.datasets.emplace_back(held_dataset(
            entry, asset.access_text(), asset.source_class_text(), asset.status_text()));
        for (const auto& share : asset.owners()) {
            held.owners.push_back(share.organisation());
        }
    };
    SANQUAN_TRY(read_list(session, ledger, api::ListAssets().limit(500), &api::AssetPage::assets,
                          take_asset));
    const auto take_dataset = [&](const api::RecordEntry& entry) {
        const std::string key = entry.key();
        const std::string code = key.substr(key.find('/') + 1);
        const auto held = std::ranges::lower_bound(ledger.datasets, code, {}, &HeldDataset::code);
        if (held != ledger.datasets.end() && held->code == code) {
            const api::DatasetRecord record(entry.record());
            held->registered_by = record.registered_by();
            held->publisher = fold_name(record.dataset().publisher());
            held->digest = record.dataset().description();
        }
    };
    return read_list(session, ledger, api::ListRecords("dataset/").limit(500),
                     &api::RecordPage::records, take_dataset);
}

std::set<std::string> folded_names(const api::Text& name) {
    std::set<std::string> names{fold_name(name.zh()), fold_name(name.en())};
    names.erase("");
    return names;
}

Status load_parties(const Session& session, Holdings& ledger) {
    const auto take_organisation = [&](const api::OrganisationEntry& entry) {
        const auto record = entry.organisation();
        ledger.organisations[entry.id()] = {folded_names(record.name()), record.source(),
                                            record.threshold() > 0};
    };
    SANQUAN_TRY(read_list(session, ledger, api::ListOrganisations().limit(500),
                          &api::OrganisationPage::organisations, take_organisation));
    const auto take_role = [&](const api::RecordEntry& entry) {
        const std::string key = entry.key();  // role/HOLDER/ROLE[/SECTOR]
        const std::size_t start = key.find('/') + 1;
        const std::size_t end = key.find('/', start);
        const std::string holder = key.substr(start, end - start);
        const std::string role = key.substr(end + 1);
        const bool registers_owners = role == "informatisation-authority";
        if (registers_owners || role == "exchange" || role.starts_with("sector-authority")) {
            ledger.registrars.insert(holder);
        }
        ledger.sender_registers_owners |= registers_owners && holder == ledger.sender;
    };
    return read_list(session, ledger, api::ListRecords("role/").limit(500),
                     &api::RecordPage::records, take_role);
}

Status load_sectors(const Session& session, Holdings& ledger) {
    const auto take = [&](const api::RecordEntry& entry) {
        const std::string key = entry.key();
        const std::string code = key.substr(key.find('/') + 1);
        ledger.sectors[fold_name(code)] = code;
        for (const auto& name : folded_names(api::SectorRecord(entry.record()).name())) {
            ledger.sectors.emplace(name, code);
        }
    };
    return read_list(session, ledger, api::ListRecords("sector/").limit(500),
                     &api::RecordPage::records, take);
}

}  // namespace

bool HeldDataset::is_owned_by(const std::string& organisation) const {
    return std::ranges::find(owners, organisation) != owners.end();
}

const HeldDataset* Holdings::find(const std::string& code) const {
    const auto held = std::ranges::lower_bound(datasets, code, {}, &HeldDataset::code);
    return held != datasets.end() && held->code == code ? &*held : nullptr;
}

Result<wire::RegisterAsset> Holdings::load_fields(const std::string& code) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_asset(patient(*client), code));
    wire::RegisterAsset fields;
    SANQUAN_TRY(from_json(answer.dataset().dataset().json(), *fields.mutable_dataset()));
    SANQUAN_TRY(from_json(answer.details().json(), *fields.mutable_details()));
    return fields;
}

Result<bool> Holdings::is_access_set_by_hand(const Session& session, const std::string& code) {
    bool is_by_hand = false;
    const auto take = [&](const api::DatasetRevision& revision) {
        const auto changed = revision.fields();
        if (std::ranges::count(changed, "access") > 0) {
            is_by_hand = std::ranges::count(changed, "description") == 0;
        }
    };
    SANQUAN_TRY(read_list(session, *this, api::ListAssetRevisions(code).limit(100),
                          &api::RevisionPage::revisions, take));
    return is_by_hand;
}

Result<Holdings> load_holdings(Session& session, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    Holdings ledger;
    ledger.chain = profile->chain.id.hex();
    ledger.sender = as.empty() ? as : profile->organisation_id(as);
    SANQUAN_TRY_ASSIGN(ledger.client, open_ledger(session, as));
    SANQUAN_TRY_ASSIGN(const auto status, api::get_status(patient(*ledger.client)));
    ledger.rules = status.rules() > kFirstRules ? kNewestRules : kFirstRules;
    auto loaded = load_entries(session, ledger);
    if (!loaded && !ledger.has_revisions()) {
        loaded = load_released_entries(session, ledger);
    }
    SANQUAN_TRY(loaded);
    SANQUAN_TRY(load_parties(session, ledger));
    SANQUAN_TRY(load_sectors(session, ledger));
    return ledger;
}

}  // namespace sanquan::imports
