#include "node/reports/entrusting_duties.h"

#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/entrusting.h"

namespace sanquan::reports {

void EntrustingDuties::count(Duty duty, const std::string& party, const Item& item) {
    if (const Reader& reader = agenda_.source.reader;
        !reader.sees_everything && !reader.may_read(item.key)) {
        return;
    }
    Group& group = groups_[{duty, party, item.subject}];
    if (group.datasets++ == 0 || item.deadline_ms < group.item.deadline_ms) {
        group.item = item;
    }
}

void EntrustingDuties::note(const wire::StatementRecord& statement) {
    if (statement.terms().form() != kProvisionForm) {
        return;
    }
    const std::string platform(contracts::statement_value(statement.terms(), "platform"));
    const std::string& office = statement.signer();
    if (platform.empty() || !(agenda_.asks_about(office) || agenda_.asks_about(platform))) {
        return;
    }
    const std::string& code = statement.asset();
    const auto provision = find_provision(agenda_.state, agenda_.source.context, code);
    if (!provision || provision->statement != statement.id() ||
        contracts::has_ended(contracts::peek_asset(agenda_.state, code)->status())) {
        return;
    }
    const auto [status, successor] =
        steps::entrusting_of(agenda_.state, agenda_.source.context, code, *provision);
    if (status == steps::Entrusting::Status::kLapsed) {
        count(successor.empty() ? Duty::kEntrustingLapsed : Duty::kEntrustAgain, office,
              {keys::statement(statement.id()), successor.empty() ? platform : successor});
    }
    if (status != steps::Entrusting::Status::kEntrusted) {
        return;
    }
    const auto grant = contracts::peek_term(agenda_.state, provision->grant);
    const Bytes key = keys::grant(provision->grant);
    if (const auto end_ms = grant->valid_until_ms(); agenda_.ends_soon(end_ms)) {
        count(Duty::kEntrustingEnds, office,
              {key, platform, {}, end_ms, successor.empty() ? "--list" : "--entrust --again"});
        count(Duty::kEntrustingEnds, platform, {key, office, {}, end_ms, "--list --received"});
    }
    if (agenda_.party_in_question() == platform && agenda_.is_news(grant->granted_ms())) {
        count(Duty::kDataEntrusted, platform, {key, office});
    }
}

void EntrustingDuties::add_all() {
    for (auto& [key, group] : groups_) {
        const std::string number = std::to_string(group.datasets);
        group.item.about =
            Cell(number + (group.datasets == 1 ? " dataset" : " datasets"), number + " 个数据集");
        agenda_.add(std::get<Duty>(key), std::get<1>(key), group.item);
    }
}

}  // namespace sanquan::reports
