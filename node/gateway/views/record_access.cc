#include "node/gateway/views/record_access.h"

#include <algorithm>
#include <iterator>

#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/state_record.h"
#include "node/gateway/views/asset_access.h"
#include "node/gateway/views/subjects.h"

namespace sanquan::node {
namespace {

constexpr std::string_view kPublic[] = {
    "network",      "governance", "sector", "region",    "currency", "parameter",
    "node",         "node-key",   "nodes",  "epoch",     "epochs",   "role",
    "organisation", "key",        "supply", "franchise", "tender"};

std::vector<std::string> segments(const std::string& key) {
    std::vector<std::string> parts;
    std::size_t start = 0;
    while (true) {
        const auto slash = key.find('/', start);
        parts.push_back(key.substr(start, slash - start));
        if (slash == std::string::npos) {
            return parts;
        }
        start = slash + 1;
    }
}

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
    return record && record->organiser() == viewer.organisation;
}

// Those whom neither key nor record names, and whose work it is all the same.
bool needs(const StateSnapshot& state, const std::vector<std::string>& parts,
           const Viewer& viewer) {
    if (parts.front() == "proposal") {  // who votes on it
        return has_role(state, viewer.organisation, wire::LEADING_GROUP);
    }
    if (parts.front() == "balance") {
        return has_role(state, viewer.organisation, wire::SETTLEMENT_BANK);
    }
    return parts.front() == "bid" && parts.size() == 3 && organises(state, parts[1], viewer);
}

// Whether the record says the viewer's id, or concerns an asset that the viewer sees in full; `subject` is what its key
// says that it is about.
bool concerns(const StateSnapshot& state, const Bytes& key, const std::string& subject,
              const Viewer& viewer) {
    const auto value = state.view->get(key);
    const auto record = value ? decode_record(key, *value) : nullptr;
    if (record == nullptr) {
        return sees_any_asset(state, {subject}, viewer);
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

}  // namespace

Status may_read(const StateSnapshot& state, const Bytes& key, const MaybeViewer& viewer) {
    const auto parts = segments(key);
    if (std::find(std::begin(kPublic), std::end(kPublic), parts.front()) != std::end(kPublic)) {
        return {};
    }
    if (parts.front() == "asset" || parts.front() == "dataset") {
        return may_read_asset(state, key, parts.size() == 2 ? parts[1] : std::string(), viewer);
    }
    if (!viewer) {
        return fail(Code::kAuthenticationRequired, "key=" + key);
    }
    // SECURITY: the tail of a reference is free text of its writer, who alone is named before it.
    const auto named_end =
        parts.begin() + static_cast<std::ptrdiff_t>(parts.front() == "reference"
                                                        ? std::min<std::size_t>(2, parts.size())
                                                        : parts.size());
    const std::size_t about = parts.front() == "freeze" ? 2 : 1;  // freeze/asset/CODE
    if (viewer->sees_everything ||
        std::find(parts.begin(), named_end, viewer->organisation) != named_end ||
        needs(state, parts, *viewer) ||
        concerns(state, key, parts.size() > about ? parts[about] : std::string(), *viewer)) {
        return {};
    }
    return fail(Code::kForbidden, "this record concerns others");
}

}  // namespace sanquan::node
