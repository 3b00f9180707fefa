#include "client/import/datasets/holdings.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <functional>

#include "client/import/datasets/normalise.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/progress.h"
#include "client/support/reader.h"
#include "ledger/codec/json_format.h"

namespace sanquan::imports {
namespace {

namespace json = boost::json;

// Unlike walk_pages, it takes pages of any size and copies no entry.
Status read_list(const Session& session, Holdings& ledger, const std::string& target,
                 const std::string& list, const std::function<void(const json::object&)>& take) {
    Progress progress(session, session.say("Reading the ledger", "读取账本"));
    std::size_t count = 0;
    for (std::string next = target;;) {
        SANQUAN_TRY_ASSIGN(const auto page, get_page(*ledger.client, next));
        const auto* entries = page.if_contains(list);
        if (entries == nullptr || !entries->is_array()) {
            return fail(Code::kBadAnswer, "the answer has no " + list);
        }
        for (const auto& entry : entries->get_array()) {
            if (entry.is_object()) {
                take(entry.get_object());
                ++count;
            }
        }
        progress.update(std::to_string(count));
        const std::string cursor = member_text(page, "next_cursor");
        if (cursor.empty()) {
            return {};
        }
        next = target + "&cursor=" + client::percent_encode(cursor);
    }
}

HeldDataset held_dataset(const json::object& entry, const json::object& asset) {
    HeldDataset held;
    held.code = member_text(entry, "code");
    held.catalogue = member_text(entry, "catalogue");
    held.identifier = member_text(entry, "identifier");
    wire::AccessLevel_Parse(member_text(asset, "access"), &held.access);
    wire::SourceClass_Parse(member_text(asset, "source_class"), &held.source_class);
    const std::string status = member_text(asset, "status");
    held.has_ended = status == "ASSET_CANCELLED" || status == "ASSET_REFUSED";
    return held;
}

Status load_entries(const Session& session, Holdings& ledger) {
    const auto take = [&](const json::object& entry) {
        HeldDataset& held = ledger.datasets.emplace_back(held_dataset(entry, entry));
        held.publisher = fold_name(member_text(entry, "publisher"));
        held.path = path_key(member_texts(entry, "publisher_path"));
        held.digest = member_text(entry, "digest");
        held.fingerprint = member_text(entry, "fingerprint");
        held.registered_by = member_text(entry, "registered_by");
        held.owners = member_texts(entry, "owners");
        held.is_revised = member_number(entry, "revisions") > 0;
        held.is_gone = member_is_true(entry, "gone");
    };
    SANQUAN_TRY(read_list(session, ledger, "/v1/catalogue/entries?limit=5000", "entries", take));
    std::ranges::sort(ledger.datasets, {}, &HeldDataset::code);
    return {};
}

// Nodes of release 0.1 have no bulk route.
Status load_released_entries(const Session& session, Holdings& ledger) {
    ledger.datasets.clear();
    const auto take_asset = [&](const json::object& entry) {
        const auto& asset = member_object(entry, "asset");
        HeldDataset& held = ledger.datasets.emplace_back(held_dataset(entry, asset));
        for (const auto& share : member_objects(asset, "owners")) {
            held.owners.push_back(member_text(share, "organisation"));
        }
    };
    SANQUAN_TRY(read_list(session, ledger, "/v1/assets?limit=500", "assets", take_asset));
    const auto take_dataset = [&](const json::object& entry) {
        const std::string key = member_text(entry, "key");
        const std::string code = key.substr(key.find('/') + 1);
        const auto held = std::ranges::lower_bound(ledger.datasets, code, {}, &HeldDataset::code);
        if (held != ledger.datasets.end() && held->code == code) {
            const auto& record = member_object(entry, "record");
            held->registered_by = member_text(record, "registered_by");
            held->publisher = fold_name(member_text(record, "dataset.publisher"));
            held->digest = member_text(record, "dataset.description");
        }
    };
    return read_list(session, ledger, "/v1/records?key=dataset/&limit=500", "records",
                     take_dataset);
}

std::set<std::string> folded_names(const json::object& record) {
    const auto& name = member_object(record, "name");
    std::set<std::string> names{fold_name(member_text(name, "zh")),
                                fold_name(member_text(name, "en"))};
    names.erase("");
    return names;
}

Status load_parties(const Session& session, Holdings& ledger) {
    const auto take_organisation = [&](const json::object& entry) {
        const auto& record = member_object(entry, "organisation");
        ledger.organisations[member_text(entry, "id")] = {folded_names(record),
                                                          member_text(record, "source"),
                                                          member_number(record, "threshold") > 0};
    };
    SANQUAN_TRY(read_list(session, ledger, "/v1/organisations?limit=500", "organisations",
                          take_organisation));
    const auto take_role = [&](const json::object& entry) {
        const std::string key = member_text(entry, "key");  // role/HOLDER/ROLE[/SECTOR]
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
    return read_list(session, ledger, "/v1/records?key=role/&limit=500", "records", take_role);
}

Status load_sectors(const Session& session, Holdings& ledger) {
    const auto take = [&](const json::object& entry) {
        const std::string key = member_text(entry, "key");
        const std::string code = key.substr(key.find('/') + 1);
        ledger.sectors[fold_name(code)] = code;
        for (const auto& name : folded_names(member_object(entry, "record"))) {
            ledger.sectors.emplace(name, code);
        }
    };
    return read_list(session, ledger, "/v1/records?key=sector/&limit=500", "records", take);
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
    SANQUAN_TRY_ASSIGN(const auto answer, get_page(*client, "/v1/assets/" + code));
    wire::RegisterAsset fields;
    SANQUAN_TRY(from_json(member_object(answer, "dataset.dataset"), *fields.mutable_dataset()));
    SANQUAN_TRY(from_json(member_object(answer, "details"), *fields.mutable_details()));
    return fields;
}

Result<bool> Holdings::is_access_set_by_hand(const Session& session, const std::string& code) {
    bool is_by_hand = false;
    const auto take = [&](const json::object& revision) {
        const auto changed = member_texts(revision, "fields");
        if (std::ranges::count(changed, "access") > 0) {
            is_by_hand = std::ranges::count(changed, "description") == 0;
        }
    };
    SANQUAN_TRY(read_list(session, *this, "/v1/assets/" + code + "/revisions?limit=100",
                          "revisions", take));
    return is_by_hand;
}

Result<Holdings> load_holdings(Session& session, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    Holdings ledger;
    ledger.chain = profile->chain.id.hex();
    ledger.sender = as.empty() ? as : profile->organisation_id(as);
    SANQUAN_TRY_ASSIGN(ledger.client, open_ledger(session, as));
    SANQUAN_TRY_ASSIGN(const auto status, get_page(*ledger.client, "/v1/status"));
    ledger.rules = member_number(status, "rules") > kFirstRules ? kNewestRules : kFirstRules;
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
