// /v1/changes: the records that each block wrote or deleted, for programs that keep a copy of the state.
#include <algorithm>
#include <array>
#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/codec/json_format.h"
#include "ledger/model/state_record.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/period.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: a page ends with the block that passes this many written bytes, shown or not.
constexpr std::size_t kChangedBytesMax = 512U << 10U;
constexpr double kChangesPerToken = 100;

using RecordTypes = std::set<std::string, std::less<>>;

Result<RecordTypes> read_record_types(const Call& call) {
    const std::string text = call.parameter("types").value_or("");
    RecordTypes types;
    for (std::size_t start = 0; start < text.size();) {
        const std::size_t end = std::min(text.find(',', start), text.size());
        const std::string type = text.substr(start, end - start);
        if (type.find('/') != std::string::npos || decode_record(type, {}) == nullptr) {
            return fail(Code::kBadRequest,
                        "types: '" + type + "' is not a record type, such as asset or balance");
        }
        types.insert(type);
        start = end + 1;
    }
    return types;
}

// These keep their parties, and are never deleted.
constexpr auto kLastingDeals = std::to_array<std::string_view>(
    {"order", "grant", "deposit", "holding", "refund", "payout", "correction"});

// The records that a member may read whatever roles and assets it has. Its copy of any other would go stale without
// notice when those change.
bool is_own_record(const StateSnapshot& now, const Bytes& key, const std::optional<Bytes>& value,
                   const std::string& member) {
    const KeyShape shape = shape_of(key);
    if (reads_any_value(now, shape, std::nullopt) || is_catalogue_entry(shape) ||
        std::ranges::count(shape.parties, member) > 0) {
        return true;
    }
    if (std::ranges::count(kLastingDeals, shape.type) == 0 || !value ||
        value->find(member) == Bytes::npos) {
        return false;
    }
    const auto record = decode_record(key, *value);
    json::object fields = record == nullptr ? json::object() : to_json(*record);
    return std::ranges::any_of(
        std::array{"buyer", "seller", "exchange", "grantor", "holder", "member", "bank"},
        [&](const char* party) { return fields[party] == json::string(member); });
}

using ChangeFilter = std::function<bool(const Bytes& key, const std::optional<Bytes>& value)>;

Result<json::array> changes_json(const StateWrites& writes, const ChangeFilter& is_shown) {
    json::array changes;
    for (const auto& [key, value] : writes) {
        if (!is_shown(key, value)) {
            continue;
        }
        json::object change{{"key", key}};
        if (value) {
            const auto record = decode_record(key, *value);
            if (record == nullptr) {
                return fail(Code::kCorrupt, "record " + key);
            }
            change["record"] = to_json(*record);
        }
        changes.push_back(std::move(change));
    }
    return changes;
}

Result<Answer> list_changes(const LedgerService& ledger, const Call& call, const Viewer& viewer) {
    const auto own = call.parameter("own");
    if (own && own != "true") {
        return fail(Code::kBadRequest, "own: write true, or leave it out");
    }
    if (!own && !viewer.sees_everything) {
        return fail(Code::kForbidden,
                    "only an auditor or the informatisation authority may follow all records; "
                    "add own=true for your own");
    }
    SANQUAN_TRY_ASSIGN(const Height from, parse_height(call.parameter("from").value_or("0")));
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    SANQUAN_TRY_ASSIGN(const RecordTypes types, read_record_types(call));
    const StateSnapshot now = ledger.state();
    const ChangeFilter is_shown = [&](const Bytes& key, const std::optional<Bytes>& value) {
        return (types.empty() || types.contains(ByteView(key).substr(0, key.find('/')))) &&
               (!own || is_own_record(now, key, value, viewer.organisation));
    };
    json::array blocks;
    std::size_t bytes = 0;
    std::size_t charged = 0;
    const auto add = [&](Height height, const StateWrites& writes) -> Result<bool> {
        SANQUAN_TRY_ASSIGN(const BlockStamp stamp, load_stamp(ledger, height));
        SANQUAN_TRY_ASSIGN(json::array changes, changes_json(writes, is_shown));
        charged += own ? writes.size() : changes.size();
        for (const auto& [key, value] : writes) {
            bytes += key.size() + (value ? value->size() : 0);
        }
        json::object block{{"height", std::to_string(height.value)},
                           {"time_ms", std::to_string(stamp.time.value)},
                           {"state_root", stamp.root.hex()},
                           {"header_digest", stamp.digest.hex()}};
        block["changes"] = std::move(changes);
        blocks.push_back(std::move(block));
        return blocks.size() < limit && bytes < kChangedBytesMax;
    };
    SANQUAN_TRY(ledger.walk_changes(from, add));
    json::object body;
    body["blocks"] = std::move(blocks);
    Answer answer = json_answer(stamp_of(ledger.state()), std::move(body));
    answer.work = static_cast<double>(charged) / kChangesPerToken;
    return answer;
}

}  // namespace

void add_change_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kListChanges,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return list_changes(context->ledger, call, viewer);
               }));
}

}  // namespace sanquan::node
