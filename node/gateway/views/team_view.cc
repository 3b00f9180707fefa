#include "node/gateway/views/team_view.h"

#include <boost/json/array.hpp>

#include "contracts/core/records.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/team_keys.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/team_keys.h"
#include "node/reports/journal/row.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

json::array powers_json(const contracts::KeyWithPowers& key) {
    json::array names;
    for (int value = wire::POWER_READ; value <= wire::Power_MAX; ++value) {
        if (key.has(contracts::power::of(value))) {
            names.emplace_back(wire::Power_Name(value));
        }
    }
    return names;
}

json::array daily_sums_json(const contracts::Sums& sums) {
    json::array list;
    for (const wire::Money& sum : sums) {
        list.emplace_back(to_json(sum));
    }
    return list;
}

json::object key_standing_json(const contracts::KeyWithPowers& key, ByteView id, TimeMs now) {
    const char* limited = key.team ? "TEAM" : "DELIVERY";
    return {{"key_id", to_hex(id)},
            {"kind", key.team || key.signs_alone() ? limited : "ORDINARY"},
            {"live", contracts::is_live(*key.record, now)},
            {"powers", powers_json(key)}};
}

void add_key_cells(const wire::SignedTransaction& transaction, const ReadView& view,
                   const Viewer& viewer, std::vector<journal::Cell>& row) {
    std::string ids;
    std::string labels;
    for (const wire::Signature& signature : transaction.signatures()) {
        const contracts::KeyWithPowers key = contracts::find_key(view, signature.key_id());
        if (key.record &&
            (viewer.sees_everything || key.record->organisation() == viewer.organisation)) {
            ids.append(ids.empty() ? "" : " ").append(to_hex(signature.key_id()));
            if (key.team) {
                labels.append(labels.empty() ? "" : ", ").append(key.team->label());
            }
        }
    }
    row.emplace_back(std::move(ids));
    row.emplace_back(std::move(labels));
}

}  // namespace

Result<json::object> public_key_json(const ReadView& view, ByteView key_id, TimeMs now) {
    const contracts::KeyWithPowers key = contracts::find_key(view, key_id);
    if (!key.record) {
        return fail(Code::kNotFound, "key " + to_hex(key_id));
    }
    json::object shown = key_standing_json(key, key_id, now);
    shown["organisation"] = key.record->organisation();
    shown["key"] = to_json(key.record->key());
    return shown;
}

json::object person_json(const ReadView& view, ByteView key_id, TimeMs now) {
    const contracts::KeyWithPowers key = contracts::find_key(view, key_id);
    const auto team = contracts::or_blank(key.team);
    json::object shown = key_standing_json(key, key_id, now);
    shown["label"] = team->label();
    shown["daily"] = daily_sums_json(team->daily());
    shown["spent_today"] = daily_sums_json(contracts::spent_today(*team, now));
    shown["added_ms"] = std::to_string(team->since_ms());
    shown["valid_until_ms"] = std::to_string(key.record->valid_until_ms());
    return shown;
}

void add_team_keys(const ReadView& view, const std::string& organisation, json::object& entry) {
    const wire::DeliveryKeysRecord team = contracts::load_key_list(view, keys::team(organisation));
    json::array list;
    for (const Bytes& id : team.keys()) {
        const contracts::KeyWithPowers key = contracts::find_key(view, id);
        json::object shown = to_json(*key.record);
        shown["key_id"] = to_hex(id);
        shown["powers"] = powers_json(key);
        shown["signs_alone"] = key.signs_alone();
        list.emplace_back(std::move(shown));
    }
    if (!list.empty()) {
        entry["team_keys"] = std::move(list);
    }
}

Status add_signing_keys(const LedgerService& ledger, const Viewer& viewer, journal::Table& rows) {
    rows.columns.push_back({"keys", "签名密钥", journal::Type::kList});
    rows.columns.push_back({"key_label", "经办岗位"});
    const StateSnapshot state = ledger.state();
    wire::Block block;
    Height loaded;
    for (std::vector<journal::Cell>& row : rows.rows) {
        const journal::Place place =
            journal::parse_place(row.front().text).value_or(journal::Place());
        if (place.height != loaded) {
            SANQUAN_TRY_ASSIGN(const StoredBlock stored, ledger.bare_block(place.height));
            SANQUAN_TRY_ASSIGN(block, decode<wire::Block>(stored.block, stored.block.size()));
            loaded = place.height;
        }
        const auto index = static_cast<int>(place.transaction);
        wire::SignedTransaction transaction;
        if (index >= block.transactions_size() ||
            !transaction.ParseFromString(block.transactions(index))) {
            return fail(
                Code::kStateMismatch,
                "row " + row.front().text + " is not in its block; run sanquan-node verify-data");
        }
        add_key_cells(transaction, *state.view, viewer, row);
    }
    return {};
}

}  // namespace sanquan::node
