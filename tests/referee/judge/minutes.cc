#include "tests/referee/judge/minutes.h"

namespace sanquan::referee {

Fen flow_of(const Flows& flows, const std::string& party) {
    const auto flow = flows.find(party);
    return flow == flows.end() ? 0 : flow->second;
}

std::int64_t Deal::uses() const {
    for (const auto& constraint : terms->constraints()) {
        if (constraint.left_operand() == "count") {
            return std::stoll(constraint.right_operand(0));
        }
    }
    return 0;
}

Fen Deal::held() const {
    Fen sum = 0;
    for (const auto& [party, flow] : flows) {
        sum -= flow;
    }
    return sum;
}

const wire::Operation& Minutes::origin(const std::string& id) const {
    const auto act = origins.find(id);
    return act == origins.end() ? wire::Operation::default_instance() : act->second->operation;
}

Deal* Minutes::deal_of(const Event& event) {
    const std::string& stated = event.act.operation.make_statement().subject();
    std::string id = stated.starts_with("order/") ? stated.substr(6) : event.receipt.subject;
    if (meters.contains(id)) {
        id = meters.at(id).deal;
    }
    return deals.contains(id) ? &deals.at(id) : nullptr;
}

std::vector<Event> Minutes::steps_of(const Event& event) const {
    if (!event.act.operation.has_sign_draft() || fact_in(event.receipt, "status") != "done") {
        return {event};
    }
    const Act& submitted = *origins.at(event.receipt.subject);
    const auto& draft = submitted.operation.submit_draft();
    Names signers(draft.signers().begin(), draft.signers().end());
    signers.insert(submitted.sender);
    std::vector<Event> steps;
    for (const auto& operation : draft.operations()) {
        steps.push_back({{submitted.sender, signers, operation, submitted.key},
                         {Code::kOk, fact_in(event.receipt, "made")},
                         event.flows,
                         event.time,
                         event.receipt.subject});
    }
    return steps;
}

std::map<std::string, Promise> Minutes::promises_behind(const std::string& asset,
                                                        const std::string& grant) const {
    std::map<std::string, Promise> behind{
        {asset, promises.contains(grant) ? promises.at(grant) : Promise()}};
    for (const auto& [source, licence] : assets.at(asset).sources) {
        behind.merge(promises_behind(source, licence));
    }
    return behind;
}

}  // namespace sanquan::referee
