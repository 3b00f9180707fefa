// Provided datasets, the applications for them, and who may have their files.
//
// SECURITY: each list is made only of the index's lists that the caller may read whole, so no cursor tells of another statement.
#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/base/number.h"
#include "ledger/model/asset_code.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/entrusting_view.h"
#include "node/gateway/views/assets/provision_view.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/split_at.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: a filter that fits little gives short pages.
constexpr std::size_t kPlacesReadPerItem = 10;
constexpr std::size_t kOverseenSectorsMax = 1'000;
constexpr double kPlacesPerToken = 20;

using ShownStatement = std::optional<json::object>;
using ShowStatement = std::function<ShownStatement(ProvisionView&, const wire::StatementRecord&)>;

Result<StatementPlace> read_statement_cursor(const Call& call) {
    const auto cursor = call.parameter("cursor");
    if (!cursor) {
        return StatementPlace{UINT64_MAX, ""};
    }
    const auto parts = split_at(*cursor, '_');
    const auto time = parts.size() == 2 ? parse_whole<std::uint64_t>(parts[0]) : std::nullopt;
    if (!time) {
        return tl::unexpected(bad_cursor());
    }
    return StatementPlace{*time, parts[1]};
}

Result<Answer> statement_page(const RouteContext& context, const Call& call, const Viewer& viewer,
                              const std::vector<StatementList>& lists, const ShowStatement& show) {
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    SANQUAN_TRY_ASSIGN(const StatementPlace before, read_statement_cursor(call));
    const std::size_t most = limit * kPlacesReadPerItem;
    SANQUAN_TRY_ASSIGN(const auto places,
                       find_places(context.indexes->provisions(), call, lists, before, most + 1));
    const StateSnapshot state = context.ledger.state();
    ProvisionView provided(context.ledger, state, call, viewer);
    Page page{stamp_of(state), {}, {}};
    for (const auto& [time, id] : places) {
        const auto record = contracts::find_statement(*state.view, id);
        if (record &&
            reports::is_provision_form(*state.view, provided.now(), record->terms().form())) {
            if (ShownStatement shown = show(provided, *record)) {
                page.items.emplace_back(*std::move(shown));
            }
        }
        ++page.scanned;
        if (page.scanned < places.size() && (page.scanned == most || page.items.size() == limit)) {
            page.next_cursor = std::to_string(time) + '_' + id;
            break;
        }
    }
    const double work = static_cast<double>(page.scanned) / kPlacesPerToken;
    Answer answer = page_answer(call.path.substr(call.path.rfind('/') + 1), std::move(page));
    answer.work = work;
    return answer;
}

bool oversees_sector(const StateSnapshot& state, const Viewer& viewer, const std::string& sector) {
    return viewer.sees_everything ||
           has_role(state, viewer.organisation, wire::SECTOR_AUTHORITY, sector);
}

Result<Answer> show_provision(const RouteContext& context, const Call& call,
                              const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY(load_asset(state, code));
    json::object body;
    ProvisionView provided(context.ledger, state, call, viewer);
    SANQUAN_TRY(provided.add_whole(context.indexes->provisions(), code, body));
    if (body.empty()) {
        SANQUAN_TRY(readable_asset(state, code, viewer));
    }
    double work = 0;
    if (const auto provision = provided.find(code);
        provision && provision->way == ProvisionWay::kEntrusted && viewer &&
        viewer->organisation == provision->provider) {
        Lineage lineage(context.ledger, context.indexes->history(), viewer, state.height);
        body["provision"].as_object()["ending"] =
            entrusting_end_json(*state.view, provided.block(), code, *provision, lineage);
        work = lineage.work();
    }
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work += work;
    return answer;
}

Result<Answer> list_provisions(const RouteContext& context, const Call& call,
                               const Viewer& viewer) {
    using enum StatementList::By;
    const std::string side = call.parameter("side").value_or("provider");
    if (side != "provider" && side != "recipient") {
        return fail(Code::kBadRequest, "side: write provider or recipient");
    }
    const auto way = call.parameter("way");
    if (way && !provision_way(*way)) {
        return fail(Code::kBadRequest, "way: write open, application, shared or entrusted");
    }
    const auto show = [&](ProvisionView& provided, const wire::StatementRecord& record) {
        const auto provision = provided.find(record.asset());
        if (!provision || (way && *way != word_of(provision->way))) {
            return ShownStatement();
        }
        const auto consent = reports::running_consent(provided.view(), provided.now(),
                                                      record.asset(), viewer.organisation);
        const bool stands =
            record.id() == provision->statement || (consent && record.id() == consent->id());
        return stands ? ShownStatement(provided.dataset(record.asset(), *provision))
                      : ShownStatement();
    };
    const StatementList list =
        side == "provider" ? StatementList{kProvisionForm, kSigner, viewer.organisation}
                           : StatementList{kDeliveryConsentForm, kNamed, viewer.organisation};
    return statement_page(context, call, viewer, {list}, show);
}

Result<std::vector<StatementList>> application_lists(const LedgerService& ledger, const Call& call,
                                                     const Viewer& viewer) {
    using enum StatementList::By;
    const auto side = call.parameter("side");
    if (side && side != "provider" && side != "applicant") {
        return fail(Code::kBadRequest, "side: write applicant or provider");
    }
    const std::string asset = call.parameter("asset").value_or("");
    if (call.parameter("asset")) {
        SANQUAN_TRY(load_asset(ledger.state(), asset));
    }
    std::vector<StatementList> lists;
    if (side != "provider") {
        lists.push_back({kDataApplicationForm, kSigner, viewer.organisation, asset});
    }
    if (side != "applicant") {
        lists.push_back({kDataApplicationForm, kNamed, viewer.organisation, asset});
    }
    if (!side) {
        const StateRange sectors = read_range(ledger, "sector/", "", kOverseenSectorsMax);
        for (const auto& record : sectors.records) {
            const std::string sector = record.first.substr(record.first.find('/') + 1);
            if (oversees_sector(sectors.state, viewer, sector)) {
                lists.push_back({kDataApplicationForm, kSector, sector, asset});
            }
        }
    }
    return lists;
}

Result<Answer> list_data_applications(const RouteContext& context, const Call& call,
                                      const Viewer& viewer) {
    const auto status = application_status_named(call.parameter("status").value_or(""));
    if (call.parameter("status") && !status) {
        return fail(Code::kBadRequest,
                    "status: write OPEN, OVERDUE, APPROVED, REFUSED, WITHDRAWN or ENDED");
    }
    SANQUAN_TRY_ASSIGN(const auto lists, application_lists(context.ledger, call, viewer));
    const auto show = [&](const ProvisionView& provided, const wire::StatementRecord& record) {
        const bool fits = !status || status == reports::application_status(provided.view(),
                                                                           provided.now(), record);
        return fits ? ShownStatement(provided.application(record)) : ShownStatement();
    };
    return statement_page(context, call, viewer, lists, show);
}

Result<Answer> list_data_holders(const RouteContext& context, const Call& call,
                                 const Viewer& viewer) {
    using enum StatementList::By;
    const std::string& code = call.value("code");
    SANQUAN_TRY_ASSIGN(const auto asset, load_asset(context.ledger.state(), code));
    const std::string sector(sector_of(code));
    const bool sees_all = contracts::share_of(asset, viewer.organisation) > 0 ||
                          oversees_sector(context.ledger.state(), viewer, sector);
    const StatementList::By by = sees_all ? kSector : kNamed;
    const std::string& who = sees_all ? sector : viewer.organisation;
    return statement_page(
        context, call, viewer,
        {{kDeliveryConsentForm, by, who, code}, {kHostingConsentForm, by, who, code}},
        &ProvisionView::holder);
}

}  // namespace

void add_provision_routes(Router& router, const RouteContextPtr& context) {
    const auto with_context = [&](auto read) {
        return [context, read](const Call& call, const auto& viewer) {
            return read(*context, call, viewer);
        };
    };
    router.add(api::kGetProvision, public_list(router, context, with_context(show_provision)));
    router.add(api::kListDataHolders,
               member_list(router, context, with_context(list_data_holders)));
    router.add(api::kListProvisions, member_list(router, context, with_context(list_provisions)));
    router.add(api::kListDataApplications,
               member_list(router, context, with_context(list_data_applications)));
}

}  // namespace sanquan::node
