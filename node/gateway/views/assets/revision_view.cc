#include "node/gateway/views/assets/revision_view.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/record_access.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: a revision may fill most of a state record, so this keeps a page near two megabytes.
constexpr std::size_t kRevisionsPerPageMax = 50;

json::object earlier_values(const wire::DatasetRevisionRecord& record) {
    json::object all = to_json(record.dataset_before());
    for (const auto& member : to_json(record.details_before())) {
        all[std::string("details.").append(member.key())] = member.value();
    }
    all["source_class"] = wire::SourceClass_Name(record.source_class_before());
    all["owner"] = record.owner_before();
    json::object earlier;
    for (const std::string& field : record.changed()) {
        if (const json::value* value = all.if_contains(field)) {
            earlier[field] = *value;
        }
    }
    return earlier;
}

json::object revision_json(const StateSnapshot& state, const std::string& code,
                           std::uint32_t number, const MaybeViewer& viewer) {
    const Bytes key = keys::dataset_revision(code, number);
    const auto record = contracts::load_existing<wire::DatasetRevisionRecord>(*state.view, key);
    json::object shown;
    shown["revision"] = number;
    shown["time_ms"] = std::to_string(record.time_ms());
    shown["fields"] = json::array(record.changed().begin(), record.changed().end());
    if (may_read(state, key, viewer)) {
        shown["revised_by"] = record.revised_by();
        shown["reason"] = record.reason();
        shown["earlier"] = earlier_values(record);
        if (!record.evidence().empty()) {
            shown["evidence"] = to_hex(record.evidence());
        }
    }
    return shown;
}

wire::DatasetDetailsRecord details_or_blank(const StateSnapshot& state, const std::string& code) {
    return contracts::load<wire::DatasetDetailsRecord>(*state.view, keys::dataset_details(code))
        .value_or(wire::DatasetDetailsRecord());
}

}  // namespace

void add_dataset_details(const StateSnapshot& state, const std::string& code,
                         const MaybeViewer& viewer, json::object& body) {
    const wire::DatasetDetailsRecord record = details_or_blank(state, code);
    if (record.details().ByteSizeLong() != 0) {
        body["details"] = to_json(record.details());
    }
    if (record.revisions() != 0) {
        body["gone"] = record.gone();
        body["revisions"] = record.revisions();
        body["last_revision"] = revision_json(state, code, record.revisions(), viewer);
    }
}

Result<Page> read_revisions(const StateSnapshot& state, const std::string& code, const Call& call,
                            const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    const auto after = parse_whole<std::uint32_t>(call.parameter("cursor").value_or("0"));
    if (!after) {
        return tl::unexpected(bad_cursor());
    }
    std::uint32_t number = *after;
    const std::uint32_t last = details_or_blank(state, code).revisions();
    Page page;
    page.stamp = stamp_of(state);
    while (number < last && page.items.size() < std::min(limit, kRevisionsPerPageMax)) {
        page.items.push_back(revision_json(state, code, ++number, viewer));
    }
    page.scanned = page.items.size();
    if (number < last) {
        page.next_cursor = std::to_string(number);
    }
    return page;
}

}  // namespace sanquan::node
