#include "node/gateway/views/commitment_view.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <optional>
#include <utility>

#include "contracts/parties/commitments.h"
#include "contracts/parties/team_keys.h"
#include "contracts/team/commitment_kinds.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/team_keys.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/readable_records.h"
#include "node/reports/commitments.h"

namespace sanquan::node {
namespace {

// BOUND: one transaction can keep this many.
constexpr std::size_t kCommitmentsShownMax = 1024;

// Empty for what is not the party's, no longer acts, depends on no key, or was not begun by `key_id`.
boost::json::object commitment_json(const ReadView& view, TimeMs now, const std::string& party,
                                    const std::string& name, const Bytes& key_id) {
    const auto found = contracts::find_commitment(view, now, party, name);
    if (!found) {
        return {};
    }
    const auto begun = contracts::or_blank(
        contracts::peek<wire::CommitmentRecord>(view, keys::commitment(party, name)));
    const bool has_ended = contracts::require_commitment(view, now, party, name).refused();
    if (key_id.empty() ? !has_ended && begun->keys().empty()
                       : std::ranges::count(begun->keys(), key_id) == 0) {
        return {};
    }
    boost::json::array labels;
    for (const Bytes& id : begun->keys()) {
        labels.emplace_back(contracts::find_team_key(view, id)->label());
    }
    boost::json::object shown{
        {"commitment", name},          {"kind", name.substr(0, name.find('/'))},
        {"asset", found->asset},       {"party", found->other_side},
        {"labels", std::move(labels)}, {"ended", has_ended}};
    if (!found->price.currency().empty()) {
        shown["price"] = to_json(found->price);
    }
    return shown;
}

}  // namespace

Result<boost::json::object> commitments_json(const LedgerService& ledger, const Call& call,
                                             const std::string& party) {
    Bytes key_id;
    if (const auto asked = call.parameter("key")) {
        const auto id = KeyId::parse(*asked);
        if (!id) {
            return fail(Code::kBadRequest, "a key id has 32 hexadecimal digits");
        }
        key_id = id->bytes();
    }
    boost::json::array list;
    for (const Bytes& prefix : reports::commitment_prefixes(*ledger.state().view, party)) {
        boost::json::object shown;
        ReadableRecords records(
            ledger, call, prefix,
            [&](const StateSnapshot& state, const std::string& rest, const Bytes&) {
                const TimeMs now = present_time(state, call);
                const std::string name =
                    reports::commitment_named_by(*state.view, now, party, prefix + rest);
                shown = commitment_json(*state.view, now, party, name, key_id);
                return !shown.empty();
            });
        while (list.size() <= kCommitmentsShownMax) {
            SANQUAN_TRY_ASSIGN(const auto record, records.next());
            if (!record) {
                break;
            }
            list.emplace_back(shown);
        }
    }
    const bool is_complete = list.size() <= kCommitmentsShownMax;
    list.resize(std::min(list.size(), kCommitmentsShownMax));
    return boost::json::object{
        {"organisation", party}, {"complete", is_complete}, {"commitments", std::move(list)}};
}

}  // namespace sanquan::node
