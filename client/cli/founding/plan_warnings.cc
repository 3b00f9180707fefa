// What a valid plan's network could not do, because no founder holds a role that a trade needs, or archives are too few.

#include <array>
#include <set>

#include "client/cli/founding/plan_file.h"

namespace sanquan::cli {
namespace {

struct NeededRole {
    wire::Role role;
    const char* without;
    const char* without_zh;
};

constexpr auto kNeededRoles = std::to_array<NeededRole>({
    {wire::SECRECY_AUTHORITY, "no asset can pass the secrecy review that every sale needs",
     "资产无法通过出售前必需的保密审查"},
    {wire::EXCHANGE, "nothing can be listed", "资产无法挂牌"},
    {wire::SETTLEMENT_BANK, "no buyer can get money to pay with", "买方无法取得用于付款的资金"},
    {wire::CYBER_SECURITY_AUTHORITY, "data that needs a security review cannot be sold",
     "须经安全审查的数据无法出售"},
});

}  // namespace

std::vector<std::string> plan_warnings(const Context& context, const NetworkPlan& plan) {
    std::set<wire::Role> held;
    std::set<std::string> served;
    for (const PlannedOrganisation& organisation : plan.organisations) {
        for (const PlannedRole& role : organisation.roles) {
            held.insert(role.role);
            served.insert(role.sector);
        }
    }
    std::vector<std::string> warnings;
    for (const NeededRole& needed : kNeededRoles) {
        if (!held.contains(needed.role)) {
            warnings.push_back(context.say(
                "No founder has the role {0}, so {1}. Add it to an organisation's `roles`.",
                "没有创始机构担任 {0}，因此{1}。请将其加入某一机构的 `roles`。",
                plan_words(needed.role).back(), context.say(needed.without, needed.without_zh)));
        }
    }
    std::string unserved;
    if (plan.code_lists) {
        for (const auto& sector : plan.code_lists->sectors()) {
            unserved += served.contains(sector.code()) ? "" : ' ' + sector.code();
        }
    }
    if (!unserved.empty()) {
        warnings.push_back(context.say(
            "No asset can be certified in a sector without an authority:{0}. Add each "
            "to an organisation's `leads`.",
            "下列行业没有主管部门，其资产无法确权：{0}。请将其加入某一机构的 `leads`。", unserved));
    }
    return warnings;
}

std::string archives_text(const Context& context, const NetworkPlan& plan) {
    if (plan.archives() == 0) {
        return context.say("It has no archive node, so validators keep all history.\n",
                           "方案没有归档节点，验证节点将保留全部历史。\n");
    }
    if (plan.archive_confirmations > 1) {
        return context.say("A block may be pruned once {0} of the {1} archive nodes hold it.\n",
                           "{1} 个归档节点中有 {0} 个确认后，区块才可裁剪。\n",
                           plan.archive_confirmations, plan.archives());
    }
    return context.say(
        "Pruning would rest on one archive node. Before you prune, {0}write archive_confirmations "
        "= 2.\n",
        "裁剪将仅依赖一个归档节点。如需裁剪，请先{0}设置 archive_confirmations = 2。\n",
        plan.archives() > 1 ? ""
                            : context.say("add a second audit node and ", "增加一个审计节点，并"));
}

}  // namespace sanquan::cli
