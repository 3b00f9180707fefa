#include "client/portal/paper_access.h"

#include <algorithm>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/portal/portal_members.h"

namespace sanquan::portal {
namespace {

bool holds_power(const PortalMember& member, const char* power) {
    return std::ranges::count(member.powers, power) > 0;
}

Result<PaperAccess> load_order_access(const std::string& order, const PortalMember& member,
                                      const std::string& standing, NodeForwarder& nodes) {
    // SECURITY: otherwise anybody could borrow a signature that a party has sent to a node.
    const ServerRequest asked{"", "", "", {{"authorization", standing}}};
    if (claimed_key_id(asked) != member.key_id || standing.find("key=") != standing.rfind("key=")) {
        return fail(Code::kForbidden);
    }
    SANQUAN_TRY_ASSIGN(const auto answer, api::OrderAnswer::read(nodes.get(
                                              api::GetOrder(order).target(), asked.headers)));
    const bool is_side = answer.order().buyer() == member.organisation ||
                         answer.order().seller() == member.organisation;
    const bool has_complaint = answer.has_dispute() || !answer.order().complaint().empty();
    if (!is_side && !(has_complaint && member.decides)) {
        return fail(Code::kForbidden);
    }
    const bool acts =
        member.decides || holds_power(member, "POWER_SPEND") || holds_power(member, "POWER_SELL");
    return PaperAccess{.sends = acts, .withdraws = acts, .opens_own = true, .opens_others = true};
}

Result<PaperAccess> load_account_access(const std::string& paying_bank, const PortalMember& member,
                                        bool is_sending, NodeForwarder& nodes) {
    // A mistyped id must not show the account to another member.
    if (is_sending) {
        SANQUAN_TRY_ASSIGN(const auto entry, api::get_organisation(nodes, paying_bank));
        if (std::ranges::none_of(
                entry.roles(), [](const auto& held) { return held.role() == "settlement-bank"; })) {
            return fail(Code::kForbidden);
        }
    }
    const bool keeps_money = member.administers || holds_power(member, "POWER_PAYOUT");
    const bool is_clerk = member.organisation == paying_bank && member.decides;
    return PaperAccess{.sends = keeps_money,
                       .withdraws = member.administers,
                       .opens_own = keeps_money || is_clerk,
                       .opens_others = is_clerk,
                       .answers = is_clerk};
}

}  // namespace

Result<PaperAccess> load_paper_access(const PaperKey& topic, const PortalMember& member,
                                      const ServerRequest& request, NodeForwarder& nodes) {
    if (topic.kind == "order") {
        return load_order_access(topic.subject, member, request.header(kStandingHeader), nodes);
    }
    if (topic.kind == "account") {
        return load_account_access(topic.subject, member,
                                   request.method == "POST" && topic.name.empty(), nodes);
    }
    if (topic.kind != "sale" && topic.kind != "contact") {
        return fail(Code::kNotFound);
    }
    if (topic.subject != member.organisation) {
        return fail(Code::kForbidden);
    }
    // SECURITY: a contact vouches for a company whose keys are lost or stolen, so no key can send another.
    if (topic.kind == "contact") {
        return PaperAccess{.withdraws = member.administers, .opens_own = true};
    }
    const bool sells = holds_power(member, "POWER_SELL");
    return PaperAccess{.sends = sells, .withdraws = sells, .opens_own = true};
}

}  // namespace sanquan::portal
