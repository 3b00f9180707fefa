// The catalogue, one asset, its history and where it comes from.
#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "contracts/assets/provenance.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/named_officer.h"
#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/catalogue/search_page.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/api_routes_view.h"
#include "node/gateway/views/assets/copy_view.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/gateway/views/assets/grant_terms.h"
#include "node/gateway/views/assets/provision_view.h"
#include "node/gateway/views/assets/review_view.h"
#include "node/gateway/views/assets/revision_view.h"
#include "node/gateway/views/assets/series_view.h"
#include "node/gateway/views/history_entry.h"
#include "node/gateway/views/history_gap.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/market/payments.h"
#include "node/gateway/views/market/sale_view.h"
#include "node/gateway/views/receipt_json.h"
#include "node/gateway/views/trace/content_matches.h"
#include "node/gateway/views/trace/lineage.h"
#include "node/gateway/views/trace/trace_view.h"
#include "node/gateway/views/transaction_view.h"
#include "node/index/candidates.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of the blocks that one page of a history reads; whoever wants more asks again, and pays first.
constexpr std::size_t kHistoryBytesMax = 8U << 20U;

template <typename Record>
Result<Record> load(const StateSnapshot& state, const Bytes& key) {
    const auto bytes = state.view->get(key);
    if (!bytes) {
        return fail(Code::kNotFound, key);
    }
    return decode<Record>(*bytes, limits::kStateValueBytesMax);
}

bool fits(const Call& call, const std::string& code, const wire::AssetRecord& asset) {
    const auto sector = call.parameter("sector");
    const auto region = call.parameter("region");
    const auto owner = call.parameter("owner");
    const auto content = call.parameter("content");
    const bool owned =
        !owner || std::any_of(asset.owners().begin(), asset.owners().end(),
                              [&](const auto& share) { return share.organisation() == *owner; });
    return owned && (!content || to_hex(asset.content()) == *content) &&
           (!sector || sector_of(code) == *sector) && (!region || region_of(code) == *region);
}

Result<Answer> list_assets(const RouteContext& context, const Call& call,
                           const MaybeViewer& viewer) {
    if (is_search(call)) {
        return search_page(context.ledger, *context.indexes, call, viewer);
    }
    SANQUAN_TRY_ASSIGN(const auto status, read_status<wire::AssetStatus>(call));
    Candidates candidates(context.indexes->subjects());
    for (const auto& [name, facet] :
         {std::pair("content", Facet::kContent), std::pair("owner", Facet::kParty),
          std::pair("sector", Facet::kSector), std::pair("region", Facet::kRegion)}) {
        candidates.filter("asset/", facet, call.parameter(name));
    }
    if (status) {
        candidates.filter("asset/", Facet::kStatus, std::to_string(*status));
    }
    if (!viewer) {
        candidates.keep({candidates.filed("asset/", Facet::kOpen)});
    }
    EffectiveStatus effective(context.ledger.chain(), viewer);
    SANQUAN_TRY_ASSIGN(
        auto page,
        read_page(
            context.ledger, call, "asset/",
            [](const std::string& cursor) { return parse_asset_code(cursor).has_value(); },
            listable_assets(viewer),
            [&](const StateSnapshot& state, const std::string& code,
                const Bytes& value) -> Result<std::optional<json::value>> {
                SANQUAN_TRY_ASSIGN(const auto asset,
                                   decode<wire::AssetRecord>(value, limits::kStateValueBytesMax));
                if (!may_list(asset, viewer) || (status && asset.status() != *status) ||
                    !fits(call, code, asset)) {
                    return std::optional<json::value>();
                }
                json::object entry{{"code", code}, {"asset", to_json(asset)}};
                effective.add(state, code, asset, entry);
                const auto dataset = load<wire::DatasetRecord>(state, keys::dataset(code));
                if (dataset) {
                    entry["title"] = to_json(dataset->dataset().title());
                    entry["catalogue"] = dataset->dataset().catalogue();
                    entry["identifier"] = dataset->dataset().identifier();
                }
                return std::optional<json::value>(std::move(entry));
            },
            &candidates));
    Answer answer = page_answer("assets", std::move(page));
    answer.work += effective.work();
    return answer;
}

Result<Answer> show_asset(const RouteContext& context, const Call& call,
                          const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY_ASSIGN(const auto asset, readable_asset(state, code, viewer));
    json::object body;
    body["code"] = code;
    body["sector"] = std::string(sector_of(code));
    body["region"] = std::string(region_of(code));
    body["asset"] = to_json(asset);
    if (const auto officer = contracts::waiting_officer(*state.view, code, asset);
        !officer.empty() && viewer) {
        body["officer_must_sign"] = officer;
    }
    EffectiveStatus effective(context.ledger.chain(), viewer);
    effective.add(state, code, asset, body);
    effective.add_freeze(state, code, viewer, body);
    if (const auto channel = load<wire::ChannelRecord>(state, keys::channel(code))) {
        body["channel"] = wire::Channel_Name(channel->channel());
        if (!channel->bodies().empty() && may_read(state, keys::channel(code), viewer)) {
            body["bodies"] = to_json(*channel).at("bodies");
        }
    }
    const auto dataset = load<wire::DatasetRecord>(state, keys::dataset(code));
    body["dataset"] = dataset ? json::value(to_json(*dataset)) : json::value(json::object());
    add_dataset_details(state, code, viewer, body);
    const auto block = present_block(state, context.ledger.chain(), call);
    add_series(*state.view, block, code, body);
    add_review(*state.view, block, code, viewer, body);
    if (viewer) {
        add_api_routes(*state.view, block, code, body);
    }
    add_copies(state, context.ledger.chain(), code, asset, viewer, body);
    SANQUAN_TRY(ProvisionView(context.ledger, state, call, viewer)
                    .add_whole(context.indexes->provisions(), code, body));
    return json_answer(stamp_of(state), std::move(body));
}

Result<Answer> show_revisions(const RouteContext& context, const Call& call,
                              const MaybeViewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(readable_asset(state, call.value("code"), viewer));
    SANQUAN_TRY_ASSIGN(Page page, read_revisions(state, call.value("code"), call, viewer));
    return page_answer("revisions", std::move(page));
}

// The edition that the operation recorded or changed. Whoever may read the asset may read its editions.
void add_edition_number(const HistoryEntry& found, json::object& entry) {
    const wire::Operation& operation = found.operation();
    const auto result = found.outcome();
    if (!result || result->code() != 0) {
        return;
    }
    if (operation.has_change_edition()) {
        entry["edition"] = operation.change_edition().edition();
        entry["edition_change"] = wire::EditionChange_Name(operation.change_edition().change());
    } else if (operation.has_record_collection() || operation.has_process_asset()) {
        const auto fact = std::ranges::find(result->facts(), "edition", &wire::Fact::name);
        if (fact != result->facts().end()) {
            entry["edition"] = parse_whole<std::uint32_t>(fact->value()).value_or(0);
        }
    }
}

// One operation, as far as the viewer may see it.
json::object entry_json(const HistoryEntry& found, bool in_full) {
    json::object entry;
    entry["transaction_id"] = found.transaction->id.hex();
    entry["height"] = std::to_string(found.place.height.value);
    entry["index"] = found.place.transaction;
    entry["operation"] = found.place.operation;
    entry["time_ms"] = std::to_string(found.time.value);
    json::object operation = to_json(found.operation());
    entry["kind"] = operation.empty() ? json::value("") : json::value(operation.begin()->key());
    wire::Receipt one;
    if (const auto result = found.outcome()) {
        *one.add_results() = *result;
        json::object shown = in_full ? receipt_json(one) : receipt_summary(one);
        for (auto& member : shown["results"].as_array().at(0).as_object()) {
            entry[member.key()] = std::move(member.value());
        }
    }
    add_edition_number(found, entry);
    if (in_full) {
        entry["sender"] = found.transaction->body.sender();
        entry["details"] = std::move(operation);
    }
    return entry;
}

Result<Answer> show_history(const RouteContext& context, const Call& call,
                            const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    // Each state is let go before history is read, which may take long: a held one costs every reader (StateStore::head).
    Stamp stamp;
    {
        const StateSnapshot state = context.ledger.state();
        SANQUAN_TRY(readable_asset(state, code, viewer));
        stamp = stamp_of(state);
    }
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    const auto cursor = call.parameter("cursor");
    if (cursor && cursor->empty()) {
        return tl::unexpected(bad_cursor());
    }
    const auto only = call.parameter("only");
    if (only && *only != "done") {
        return fail(Code::kBadRequest, "only: write only=done, or leave it out");
    }
    SANQUAN_TRY_ASSIGN(const auto page, context.indexes->history().find(
                                            code, cursor.value_or(""), limit,
                                            only ? HistoryList::kDone : HistoryList::kAll));
    json::array entries;
    HistoryReader reader(context.ledger);
    std::string next_cursor = page.next_cursor;
    if (next_cursor.empty() && page.indexed_to < stamp.height) {
        // The index is still being built: the next page goes on where it ends now.
        const HistoryPlace end{page.indexed_to, UINT32_MAX, UINT32_MAX};
        const bool is_beyond = !page.places.empty() && page.places.back().height > end.height;
        next_cursor = cursor_after(is_beyond ? page.places.back() : end);
    }
    for (const auto& place : page.places) {
        if (place.height > stamp.height) {  // final since: of another state than the stamp names
            next_cursor.clear();
            break;
        }
        if (reader.bytes() >= kHistoryBytesMax) {
            next_cursor = cursor_after(page.places[entries.size() - 1]);
            break;
        }
        SANQUAN_TRY_ASSIGN(const auto entry, reader.load(place));
        // SECURITY: the index finds, it does not open: an operation decides itself who sees it.
        entries.push_back(entry_json(
            entry, sees_operation(context.ledger.state(), entry.transaction->body,
                                  static_cast<int>(place.operation), entry.result(), viewer)));
    }
    const double work = static_cast<double>(reader.blocks()) +
                        static_cast<double>(entries.size()) / kOperationsPerToken;
    json::object body;
    body["code"] = code;
    body["entries"] = std::move(entries);
    body["indexed_to"] = std::to_string(std::min(page.indexed_to, stamp.height).value);
    if (page.indexed_from.value > 1) {
        body["indexed_from"] = std::to_string(page.indexed_from.value);
        add_history_gap(context.ledger, body);
    }
    if (!next_cursor.empty()) {
        body["next_cursor"] = next_cursor;
    }
    Answer answer = json_answer(stamp, std::move(body));
    answer.work = work;
    return answer;
}

json::object node_json(const StateSnapshot& state, const contracts::ProvenanceNode& node,
                       const MaybeViewer& viewer, bool in_full) {
    json::object object;
    object["code"] = node.asset;
    object["asset"] = to_json(node.record);
    object["title"] = to_json(node.dataset.dataset().title());
    object["publisher"] = node.dataset.dataset().publisher();
    if (node.derivation) {
        object["derivation"] = to_json(*node.derivation);
    }
    json::array processings;
    for (const auto& processing : node.processings) {
        processings.push_back(to_json(processing));
    }
    object["processings"] = std::move(processings);
    object["processings_left_off"] = node.processings_left_off;
    json::array not_needed;
    for (const auto& [stage, record] : node.not_needed) {
        not_needed.push_back({{"stage", stage}, {"record", to_json(record)}});
    }
    object["not_needed"] = std::move(not_needed);
    json::array sources;
    for (const auto& source : node.sources) {
        json::object entry{{"node", source.node}, {"grant", source.grant}};
        if (in_full) {
            entry["grant_record"] = to_json(source.grant_record);
        }
        add_revenue_terms(state, source.grant, viewer, entry);
        sources.push_back(std::move(entry));
    }
    object["sources"] = std::move(sources);
    object["sources_left_off"] = node.sources_left_off;
    return object;
}

struct Graph {
    Stamp stamp;
    json::array nodes;
    double work = 0;
    std::vector<std::pair<std::string, bool>>
        open;  // code, and whether the viewer sees all of it; by node
};

// All that the state says of where an asset comes from.
Result<Graph> graph_of(const RouteContext& context, const std::string& code,
                       const MaybeViewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(readable_asset(state, code, viewer));
    const auto provenance = contracts::provenance_of(*state.view, code);
    if (!provenance) {
        return fail(Code::kNotFound, "asset " + code);
    }
    Graph graph;
    EffectiveStatus effective(context.ledger.chain(), viewer);
    graph.stamp = stamp_of(state);
    for (const auto& node : provenance->nodes) {
        if (!may_list(node.record, viewer)) {
            graph.nodes.push_back(json::object{{"code", node.asset}, {"open", false}});
            graph.open.emplace_back();
            continue;
        }
        const bool sees_all = sees_asset(state, node.asset, node.record, viewer);
        graph.nodes.push_back(node_json(state, node, viewer, sees_all));
        effective.add(state, node.asset, node.record, graph.nodes.back().as_object());
        graph.open.emplace_back(node.asset, sees_all);
    }
    graph.work = effective.work();
    return graph;
}

Result<Answer> show_provenance(const RouteContext& context, const Call& call,
                               const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(Graph graph, graph_of(context, call.value("code"), viewer));
    SANQUAN_TRY(check_built(context.indexes->history(), graph.stamp.height));
    PaymentSearch search(context.ledger, graph.stamp.height);
    for (std::size_t i = 0; viewer && i < graph.open.size(); ++i) {
        const auto& [asset, sees_all] = graph.open[i];
        if (asset.empty()) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(auto payments, payments_of(search, context.indexes->history(), asset,
                                                      sees_all, *viewer));
        json::object& shown = graph.nodes[i].as_object();
        shown["payments"] = std::move(payments.list);
        shown["payments_left_off"] = payments.left_off;
    }
    Lineage lineage(context.ledger, context.indexes->history(), viewer, graph.stamp.height);
    for (std::size_t i = 0; i < graph.open.size(); ++i) {
        lineage.add_trades(graph.open[i].first, graph.nodes[i].as_object());
    }
    json::object body;
    body["nodes"] = std::move(graph.nodes);
    lineage.add_descendants(call.value("code"), body);
    add_history_gap(context.ledger, body);
    Answer answer = json_answer(graph.stamp, std::move(body));
    answer.work = graph.work + lineage.work();
    return answer;
}

Result<SharesOnSale> shares_on_sale(const Call& call, const wire::AssetRecord& asset) {
    SharesOnSale shares{call.parameter("seller").value_or(""),
                        call.parameter("buyer").value_or("")};
    const auto points = call.parameter("basis_points");
    if (shares.seller.empty() && !points) {
        return shares;
    }
    shares.basis_points = parse_whole<std::uint32_t>(points.value_or("")).value_or(0);
    if (shares.basis_points == 0 ||
        shares.basis_points > contracts::share_of(asset, shares.seller)) {
        return fail(Code::kBadRequest,
                    "seller must be an owner, and basis_points between 1 and its share");
    }
    return shares;
}

Result<Answer> show_sale(const RouteContext& context, const Call& call) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY_ASSIGN(const auto asset, load_asset(state, code));
    const auto block =
        contracts::block_on(*state.view, context.ledger.chain(), state.height.next(), state.time);
    SANQUAN_TRY_ASSIGN(const SharesOnSale shares, shares_on_sale(call, asset));
    return json_answer(stamp_of(state), sale_json(*state.view, block, code, asset, shares));
}

}  // namespace

void add_asset_routes(Router& router, const RouteContextPtr& context) {
    const auto route = [&](const RouteSpec& spec, auto show) {
        router.add(spec, public_read(context,
                                     [context, show](const Call& call, const MaybeViewer& viewer) {
                                         return show(*context, call, viewer);
                                     }));
    };
    router.add(api::kListAssets,
               public_list(router, context, [context](const Call& call, const MaybeViewer& viewer) {
                   return list_assets(*context, call, viewer);
               }));
    route(api::kGetAsset, &show_asset);
    route(api::kGetAssetHistory, &show_history);
    route(api::kListAssetRevisions, &show_revisions);
    router.add(api::kGetProvenance,
               public_list(router, context, [context](const Call& call, const MaybeViewer& viewer) {
                   return show_provenance(*context, call, viewer);
               }));
    router.add(api::kGetTrace,
               public_list(router, context, [context](const Call& call, const MaybeViewer& viewer) {
                   return trace_answer(context->ledger, context->indexes->history(),
                                       context->indexes->subjects(), call, viewer);
               }));
    router.add(api::kGetContent,
               public_list(router, context, [context](const Call& call, const MaybeViewer& viewer) {
                   return content_matches(context->ledger, context->indexes->subjects(), call,
                                          viewer);
               }));
    router.add(api::kGetSaleTerms, member_read(context, [context](const Call& call, const Viewer&) {
                   return show_sale(*context, call);
               }));
}

}  // namespace sanquan::node
