#include "node/gateway/access/record_access.h"

#include <algorithm>
#include <iterator>

#include "contracts/policy/statements.h"
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/state_record.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/bank_access.h"
#include "node/gateway/access/statement_access.h"
#include "node/index/subjects.h"

namespace sanquan::node {
namespace {

constexpr std::string_view kPublic[] = {
    "network",      "governance",   "sector",         "region",     "currency",      "parameter",
    "node",         "node-key",     "nodes",          "epoch",      "epochs",        "role",
    "organisation", "key",          "supply",         "franchise",  "franchise-end", "pilot",
    "tender",       "unconfirmed",  "former-periods", "acceptance", "stakes",        "rule",
    "rule-index",   "delivery-key", "delivery-keys",  "service",    "sealing",       "host-service",
    "custodians",   "vat",          "vat-exemption"};

constexpr std::string_view kBesideOrder[] = {"order-sale", "deposit", "first-fee",
                                             "holding",    "refund",  "order-account"};

// As for reading it: an open asset's record is everybody's, another one any registered organisation's. That a code is
// not in use is no secret.
Status may_read_asset(const StateSnapshot& state, const Bytes& key, const std::string& code,
                      const MaybeViewer& viewer) {
    // SECURITY: judged by the record of today; a proof of the past must not undo that an asset was closed since.
    const auto asset = load_asset(state, code);
    if (asset ? may_list(*asset, viewer) : viewer || !state.view->get(key)) {
        return {};
    }
    return fail(Code::kAuthenticationRequired, "key=" + key + "; this asset is not open");
}

bool organises(const StateSnapshot& state, const std::string& tender, const Viewer& viewer) {
    const auto value = state.view->get(keys::tender(tender));
    const auto record = value ? decode<wire::TenderRecord>(*value, limits::kStateValueBytesMax)
                              : fail(Code::kNotFound);
    if (!record || record->organiser() == viewer.organisation) {
        return record.has_value();
    }
    // Whoever stands in for an organiser that has lost its role needs the bids, once they can no longer change.
    const std::string& sector = record->terms().sector();
    return state.time.value >= record->terms().reveal_ends_ms() &&
           record->status() == wire::TENDER_OPEN &&
           !has_role(state, record->organiser(), wire::SECTOR_AUTHORITY, sector) &&
           !state.view->get(keys::bid(tender, viewer.organisation)) &&
           (has_role(state, viewer.organisation, wire::SECTOR_AUTHORITY, sector) ||
            has_role(state, viewer.organisation, wire::INFORMATISATION_AUTHORITY));
}

// Whether the record names the viewer, or concerns an asset that the viewer sees in full; `subject` is the id in its key.
bool concerns(const StateSnapshot& state, const Bytes& key, const std::string& subject,
              const Viewer& viewer) {
    // SECURITY: a statement's form alone says who reads it, and its indexes list other signers' statements too.
    if (key.starts_with("statement")) {
        return false;
    }
    // SECURITY: it lists the purchases of related companies, and from every seller.
    if (key.starts_with("collected/")) {
        return false;
    }
    const auto value = state.view->get(key);
    const auto record = value ? decode_record(key, *value) : nullptr;
    if (record == nullptr) {
        return false;
    }
    if (names(*record, viewer.organisation)) {
        return true;
    }
    if (const auto* draft = dynamic_cast<const wire::DraftRecord*>(record.get())) {
        const auto terms = decode<wire::SubmitDraft>(draft->draft(), limits::kStateValueBytesMax);
        return terms && names(*terms, viewer.organisation);
    }
    return sees_any_asset(state, subjects_of(*state.view, *record, {subject}), viewer);
}

// The record whose parties also read the one at `key`, which does not name them all. Empty if there is none.
Bytes main_record_of(const Bytes& key, const KeyShape& shape) {
    if (shape.id.empty()) {
        return {};
    }
    if (shape.type == "revocation") {
        return key.substr(key.find('/') + 1);
    }
    if (shape.type == "hearing") {
        return keys::dispute(shape.id);
    }
    if (shape.type == "listing-split") {
        return keys::listing(shape.id);
    }
    if (shape.type == "revenue-promise") {
        return keys::revenue(shape.id);
    }
    if (shape.type == "private-offer" || shape.type == "priced") {
        return keys::negotiation(shape.id);
    }
    return std::ranges::find(kBesideOrder, shape.type) != std::end(kBesideOrder)
               ? keys::order(shape.id)
               : Bytes();
}

}  // namespace

bool oversees(const StateSnapshot& state, const KeyShape& shape, const Viewer& viewer) {
    if (viewer.sees_everything || is_inherited_record(state, shape, viewer)) {
        return true;
    }
    const bool is_about_appeal = shape.type == "stop-case" || shape.type == "stop-appeal" ||
                                 shape.type == "revocation" || shape.type == "correction";
    if (shape.type == "proposal" ||
        (is_about_appeal && has_role(state, viewer.organisation, wire::LEADING_GROUP))) {
        return has_role(state, viewer.organisation, wire::LEADING_GROUP);
    }
    if (shape.type == "collected") {
        return has_role(state, viewer.organisation, wire::SECRECY_AUTHORITY);
    }
    if (shape.type == "balance" || shape.type == "bank-debt") {
        return has_role(state, viewer.organisation, wire::SETTLEMENT_BANK);
    }
    if (shape.type == "bid") {
        return organises(state, shape.id, viewer);
    }
    return sees_any_asset(state, {shape.asset}, viewer);
}

bool is_catalogue_entry(const KeyShape& shape) {
    return shape.type == "asset" || shape.type == "dataset" || shape.type == "dataset-details" ||
           shape.type == "edition" || shape.type == "series" || shape.type == "calendar" ||
           shape.type == "periods";
}

bool reads_any_value(const StateSnapshot& state, const KeyShape& shape, const MaybeViewer& viewer) {
    if (std::find(std::begin(kPublic), std::end(kPublic), shape.type) != std::end(kPublic)) {
        return true;
    }
    // A plan names nobody, and a buyer must be able to prove which editions it was offered.
    // A member must be able to prove where to pay in, and that the bank covers its money.
    return viewer &&
           (is_catalogue_entry(shape) || shape.type == "plan" || shape.type == "custody" ||
            shape.type == "bank-day" ||
            std::ranges::find(shape.parties, viewer->organisation) != shape.parties.end() ||
            oversees(state, shape, *viewer));
}

Status may_read(const StateSnapshot& state, const Bytes& key, const MaybeViewer& viewer) {
    const KeyShape shape = shape_of(key);
    if (reads_any_value(state, shape, viewer)) {
        return {};
    }
    if (is_catalogue_entry(shape)) {
        return may_read_asset(state, key, shape.asset, viewer);
    }
    if (shape.type == "statement") {
        const auto statement = contracts::find_statement(*state.view, shape.id);
        if (statement && sees_statement(state, *statement, viewer)) {
            return {};
        }
    }
    if (!viewer) {
        return fail(Code::kAuthenticationRequired, "key=" + key);
    }
    const Bytes main_key = main_record_of(key, shape);
    if (concerns(state, key, shape.id, *viewer) ||
        (!main_key.empty() && concerns(state, main_key, shape.id, *viewer))) {
        return {};
    }
    return fail(Code::kForbidden, "you are not a party to this record");
}

}  // namespace sanquan::node
