#include "client/trade/provide/withdrawal.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/trade/sell/provision_plan.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/model/provision.h"

namespace sanquan::trade {
namespace {

wire::Operation statement_ending(const std::string& id, const std::string& reason) {
    wire::Operation ending;
    ending.mutable_end_statement()->set_statement(id);
    ending.mutable_end_statement()->set_reason(reason);
    return ending;
}

// SECURITY: of the node's proposal, only the ids of the grants are used.
void end_holding(const api::DataHolder& holder, const ProvisionWithdrawal& request,
                 std::vector<wire::Operation>& operations) {
    operations.push_back(statement_ending(holder.statement(), request.reason));
    for (const auto& entry : holder.withdrawal()) {
        if (wire::Operation proposed;
            read_record(entry.json(), proposed) && proposed.has_revoke_right()) {
            proposed.mutable_revoke_right()->set_reason(request.reason);
            operations.push_back(proposed);
        }
    }
}

// SECURITY: of the node's proposal, only the ids of statements and grants are used.
Result<std::vector<wire::Operation>> entrusting_endings(Ledger& ledger, const std::string& asset,
                                                        const std::string& reason) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_provision(ledger, asset));
    std::vector<wire::Operation> operations{
        statement_ending(answer.provision().statement(), reason)};
    for (const auto& entry : answer.provision().withdrawal()) {
        wire::Operation proposed;
        SANQUAN_TRY(read_record(entry.json(), proposed));
        if (proposed.has_revoke_right()) {
            proposed.mutable_revoke_right()->set_reason(reason);
            operations.push_back(proposed);
        } else if (const auto& id = proposed.end_statement().statement();
                   id != answer.provision().statement()) {
            operations.push_back(statement_ending(id, reason));
        }
    }
    return operations;
}

}  // namespace

Result<std::vector<wire::Operation>> plan_withdrawal(const Session& session, Ledger& ledger,
                                                     const ProvisionWithdrawal& request) {
    SANQUAN_TRY_ASSIGN(const auto steps, api::get_steps(ledger, request.asset));
    if (const auto stated = steps.provision().entrusting();
        !stated.empty() && (request.party.empty() || request.party == stated.platform())) {
        return entrusting_endings(ledger, request.asset, request.reason);
    }
    auto terms = provision_in(steps).stated;
    std::vector<wire::Operation> operations;
    if (request.party.empty()) {
        SANQUAN_TRY_ASSIGN(const auto earlier,
                           load_statements(ledger, "asset/" + request.asset, kProvisionForm, ""));
        if (earlier.empty()) {
            return fail(
                Code::kNotFound,
                session.say(
                    "you have not provided {0}. If its channel was set by hand, see `sanquan asset "
                    "channel --help`",
                    "贵方未曾提供 {0}。如其渠道系手工设置，见 `sanquan asset channel --help`",
                    request.asset));
        }
        return terms ? std::vector{statement_ending(steps.provision().statement(), request.reason)}
                     : operations;
    }
    SANQUAN_TRY_ASSIGN(const auto holders,
                       load_list(ledger, api::ListDataHolders(request.asset).limit(200),
                                 &api::DataHolderPage::holders, kEveryPage));
    bool is_known = false;
    for (const auto& holder : holders) {
        is_known = is_known || holder.holder() == request.party;
        if (holder.holder() == request.party && holder.ended_ms() == 0) {
            end_holding(holder, request, operations);
        }
    }
    // Any host may hold open data, so the end of its consent alone would not stop it.
    SANQUAN_TRY_ASSIGN(const auto service, api::get_service(ledger, ledger.member().id));
    if (service.host() == request.party &&
        std::ranges::count(service.hosted_assets(), request.asset) > 0) {
        wire::EndHosting& ending = *operations.emplace_back().mutable_end_hosting();
        ending.set_asset(request.asset);
    }
    if (terms && terms->offices.erase(request.party) > 0) {
        operations.push_back(provision_statement(request.asset, *terms));
    }
    if (operations.empty() && !is_known) {
        return fail(
            Code::kNotFound,
            session.say(
                "you have given {0} no access of its own; see `sanquan asset holders {1} --as {2}`",
                "贵方未曾单独授予 {0} 访问权；见 `sanquan asset holders {1} --as {2}`",
                request.party, request.asset, ledger.member().id));
    }
    return operations;
}

}  // namespace sanquan::trade
