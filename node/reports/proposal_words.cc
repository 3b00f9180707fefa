#include "node/reports/proposal_words.h"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/display/time_text.h"
#include "ledger/display/word_tables.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {
namespace {

// Words a proposal in one language.
class ProposalWording {
  public:
    ProposalWording(const ReadView& state, const contracts::Context& now, bool chinese)
        : state_(state), now_(now), chinese_(chinese) {}

    [[nodiscard]] std::string sentences(const wire::ProposalRecord& record) const {
        return say("%0 proposes to %1. Reason: “%2”", "%0提议%1。理由：“%2”",
                   {party(record.proposer()), action(record), record.proposal().reason()});
    }

  private:
    // Fills in %0 to %9. The values are not searched, so what users wrote stays text.
    [[nodiscard]] std::string say(std::string_view english, std::string_view chinese,
                                  std::initializer_list<std::string> values = {}) const {
        std::string_view pattern = chinese_ ? chinese : english;
        std::string text;
        for (auto at = pattern.find('%'); at != std::string_view::npos; at = pattern.find('%')) {
            text.append(pattern.substr(0, at))
                .append(*std::next(values.begin(), pattern[at + 1] - '0'));
            pattern.remove_prefix(at + 2);
        }
        return text.append(pattern);
    }

    [[nodiscard]] std::string named(const wire::Text& name, const std::string& id) const {
        const bool takes_chinese = name.en().empty() || (chinese_ && !name.zh().empty());
        const std::string& chosen = takes_chinese ? name.zh() : name.en();
        return chosen.empty() || chosen == id ? id : say("%0 (%1)", "%0（%1）", {chosen, id});
    }

    [[nodiscard]] std::string party(const std::string& id) const {
        const auto found =
            contracts::load<wire::OrganisationRecord>(state_, keys::organisation(id));
        return found ? named(found->name(), id) : id;
    }

    [[nodiscard]] std::string in_sector(const std::string& code) const {
        const auto found = contracts::load<wire::SectorRecord>(state_, keys::sector(code));
        return code.empty() ? code
                            : say(" in the sector %0", "，限于行业：%0",
                                  {found ? named(found->name(), code) : code});
    }

    // SECTOR_AUTHORITY is "sector authority" or 行业主管部门.
    [[nodiscard]] std::string word(std::string name) const {
        static const WordList kWords("records");
        if (chinese_ && !kWords.find(name).empty()) {
            return std::string(kWords.find(name));
        }
        std::ranges::transform(name, name.begin(), [](char letter) {
            const bool is_capital = letter >= 'A' && letter <= 'Z';
            const char small = is_capital ? static_cast<char>(letter - 'A' + 'a') : letter;
            return small == '_' ? ' ' : small;
        });
        return name;
    }

    template <typename RoleChange>
    [[nodiscard]] std::string role(const RoleChange& change) const {
        const std::string kind =
            change.provider_kind() == wire::PROVIDER_KIND_UNSPECIFIED
                ? std::string()
                : say(" for %0", "（%0）", {word(wire::ProviderKind_Name(change.provider_kind()))});
        return say("the role of %0%1%2", "“%0%1”角色%2",
                   {word(wire::Role_Name(change.role())), kind, in_sector(change.sector())});
    }

    [[nodiscard]] std::string because(const std::string& reason) const {
        return reason.empty() ? reason : say(" (“%0”)", "（“%0”）", {reason});
    }

    [[nodiscard]] std::string from_block(std::uint64_t height) const {
        return height == 0 ? std::string()
                           : say(", from block %0 at the earliest", "，最早自区块 %0 起生效",
                                 {std::to_string(height)});
    }

    [[nodiscard]] std::string figure(const std::string& parameter, std::uint64_t value) const {
        return parameter.find("_ms") == std::string::npos ? std::to_string(value)
                                                          : duration_text(value, chinese_);
    }

    [[nodiscard]] std::string loss_before(std::uint64_t first) const {
        if (first <= 1) {
            return say(", which records that no history is lost", "，即登记历史完整无缺");
        }
        return say(", which records blocks 1 to %0 as lost and lets validators drop their copies",
                   "，即登记区块 1 至 %0 已丢失，并允许验证节点删除其副本",
                   {std::to_string(first - 1)});
    }

    [[nodiscard]] std::string of(const wire::SetRuleParameter& change, bool is_open) const {
        const std::string& name = change.name();
        const std::string value = figure(name, change.value());
        if (change.withdraw()) {
            return say("withdraw the change of the parameter %0 to %1 that is planned for block %2",
                       "撤回原定于区块 %2 将参数 %0 改为 %1 的变更",
                       {name, value, std::to_string(change.activation_height())});
        }
        const auto known = contracts::find_parameter(name, now_.rules);
        const std::string present =
            known && is_open ? say(" (now %0)", "（现为 %0）",
                                   {figure(name, contracts::parameter(state_, now_, *known))})
                             : std::string();
        return say(
            "set the parameter %0 to %1%2%3%4", "将参数 %0 设为 %1%2%3%4",
            {name, value, present, from_block(change.activation_height()),
             known == contracts::Parameter::kHistoryFirstBlock ? loss_before(change.value()) : ""});
    }

    [[nodiscard]] std::string of(const wire::GrantRole& grant) const {
        const std::string term =
            grant.valid_until_ms() == 0
                ? std::string()
                : say(", until %0", "，有效期至 %0", {time_text({grant.valid_until_ms()}, Zone())});
        return say("give %0 %1%2%3", "授予%0%1%2%3",
                   {party(grant.organisation()), role(grant),
                    grant.lead() ? say(", as its lead", "，并担任牵头部门") : "", term});
    }

    [[nodiscard]] std::string of(const wire::AdmitNode& node) const {
        return say(
            "admit the node %0 of %1%2, %3", "准入%1的节点 %0%2，%3",
            {node.name(), party(node.organisation()),
             node.address().empty() ? "" : say(" at %0", "（地址 %0）", {node.address()}),
             node.has_vote_key() ? say("which may become a validator", "该节点可成为验证节点")
                                 : say("as an audit node", "作为审计节点")});
    }

    [[nodiscard]] std::string of(const wire::SetValidators& next) const {
        std::string nodes;
        for (const std::string& node : next.nodes()) {
            nodes.append(nodes.empty() ? "" : say(", ", "、")).append(node);
        }
        return say("make these nodes the only validators from the next epoch on: %0",
                   "自下一纪元起仅由以下节点担任验证节点：%0", {nodes});
    }

    [[nodiscard]] std::string of(const wire::SetRuleRow& change) const {
        const wire::RuleRow& row = change.row();
        std::string kind = say("the entry", "条目");
        std::string list = say(" of the code list %0", "（代码表 %0）", {row.table()});
        if (row.table() == "form" || row.table() == "requirement") {
            kind = row.table() == "form" ? say("the form", "表单")
                                         : say("the requirement", "合规要求");
            list.clear();
        }
        return say("%0 %1 %2%3%4%5", "%0%1：%2%3%4%5",
                   {row.retired() ? say("retire", "停用") : say("adopt", "采用"), kind,
                    named(row.title(), row.key()), list, in_sector(row.sector()),
                    from_block(change.activation_height())});
    }

    [[nodiscard]] std::string of(const wire::SetHolidays& change) const {
        const auto listed = [&](const auto& spans) {
            std::string days;
            for (const std::string& span : spans) {
                days.append(days.empty() ? "" : say(", ", "、")).append(span);
            }
            return days.empty() ? say("none", "无") : days;
        };
        return say("add holidays (%0) and weekend days that are worked (%1)",
                   "增加节假日（%0）和调休工作日（%1）",
                   {listed(change.holidays()), listed(change.workdays())});
    }

    [[nodiscard]] std::string action(const wire::ProposalRecord& record) const {
        const wire::SubmitProposal& proposal = record.proposal();
        if (proposal.has_grant_role()) {
            return of(proposal.grant_role());
        }
        if (const auto& revocation = proposal.revoke_role(); proposal.has_revoke_role()) {
            return say(
                "take from %0 %1%2", "撤销%0的%1%2",
                {party(revocation.organisation()), role(revocation), because(revocation.reason())});
        }
        if (proposal.has_admit_node()) {
            return of(proposal.admit_node());
        }
        if (const auto& node = proposal.remove_node(); proposal.has_remove_node()) {
            return say("remove the node %0%1", "移除节点 %0%1",
                       {node.name(), because(node.reason())});
        }
        if (proposal.has_set_validators()) {
            return of(proposal.set_validators());
        }
        if (const auto& upgrade = proposal.upgrade_rules(); proposal.has_upgrade_rules()) {
            return say(
                "upgrade the ledger to rules version %0%1", "将账本升级到规则版本 %0%1",
                {std::to_string(upgrade.version()), from_block(upgrade.activation_height())});
        }
        if (proposal.has_set_holidays()) {
            return of(proposal.set_holidays());
        }
        return proposal.has_set_rule_row()
                   ? of(proposal.set_rule_row())
                   : of(proposal.set_rule_parameter(), record.status() == wire::PROPOSAL_OPEN);
    }

    const ReadView& state_;
    const contracts::Context& now_;
    bool chinese_;
};

}  // namespace

journal::Cell proposal_words(const ReadView& state, const contracts::Context& now,
                             const wire::ProposalRecord& record) {
    return {ProposalWording(state, now, /*chinese=*/false).sentences(record),
            ProposalWording(state, now, /*chinese=*/true).sentences(record)};
}

}  // namespace sanquan::reports
