// `sanquan govern upgrade`: proposes the next rules version, with defaults for everything else that a proposal needs.
#include <chrono>
#include <iostream>
#include <memory>
#include <string>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/command.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"
#include "ledger/model/rules_version.h"

namespace sanquan::cli {
namespace {

struct UpgradeFlags {
    RulesVersion rules = 0;
    std::uint64_t height = 0;
    std::string reason;
    std::string reference;
    std::string voting_ends;
    SendOptions sending;
};

// A node of the first release answers only that a field is unknown, so this names the nodes in its place.
Error name_old_nodes(const client::Profile& profile, Error refusal) {
    std::string names;
    for (const NodeState& state : ask_nodes(profile.nodes, std::chrono::seconds(3))) {
        if (state.answered && state.rules_known == kFirstRules) {
            names += ", " + state.address.name + " (knows 1)";
        }
    }
    if (names.empty()) {
        return refusal;
    }
    return {Code::kNodesBehind, "not ready for newer rules:" + names.substr(1)};
}

// One line for each complaint whose time for a decision ends before `until_ms`.
Result<std::string> overdue_complaints(Context& context, const std::string& reader,
                                       std::uint64_t until_ms) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, reader));
    if (ledger.rules() != kFirstRules) {
        return std::string();
    }
    std::string lines;
    auto request = api::ListComplaints().limit(500);
    while (true) {
        SANQUAN_TRY_ASSIGN(const auto page, ask_patiently([&] { return request.get(ledger); }));
        for (const auto& complaint : page.complaints()) {
            const TimeMs deadline{complaint.decision_deadline_ms()};
            const std::string order = visible(complaint.order());
            if (deadline < context.ledger_time()) {
                lines += context.say("  {0}  overdue at once\n", "  {0}  升级后立即逾期\n", order);
            } else if (deadline.value < until_ms) {
                lines += context.say("  {0}  overdue after {1}\n", "  {0}  {1} 之后逾期\n", order,
                                     time_text(deadline, context.zone));
            }
        }
        const std::string cursor = page.next_cursor();
        if (cursor.empty()) {
            return lines;
        }
        request.cursor(cursor);
    }
}

// A complaint has no deadline under rules version 1, and version 2 counts one from before the upgrade.
void warn_of_overdue_complaints(Context& context, const std::string& reader,
                                std::uint64_t voting_ends_ms) {
    const auto lines = overdue_complaints(context, reader, voting_ends_ms);
    if (!lines) {
        std::cerr << context.say(
            "warning: the complaints that this upgrade would make overdue could not be read "
            "({0})\n",
            "警告：无法读取将因本次升级而逾期的投诉（{0}）\n", text(lines.error().code));
    } else if (!lines->empty()) {
        std::cerr << context.say(
            "warning: under rules version 2, a buyer can take back the price once its complaint is "
            "overdue:\n{0}"
            "Have these complaints decided before the vote, with `sanquan trade "
            "resolve-complaint`.\n",
            "警告：在规则版本 2 下，投诉逾期未裁定的，买方可取回价款：\n{0}"
            "请在表决前用 `sanquan trade resolve-complaint` 处理这些投诉。\n",
            *lines);
    }
}

Status propose_upgrade(Context& context, const UpgradeFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const char* usual_end = profile->chain.profile == ChainProfile::kDemo ? "+30m" : "+7d";
    SANQUAN_TRY_ASSIGN(
        const auto ends_ms,
        parse_time_ms(context, flags.voting_ends.empty() ? usual_end : flags.voting_ends));
    if (flags.rules == kFirstRules + 1) {
        warn_of_overdue_complaints(context, flags.sending.as, ends_ms);
    }
    const std::string version = std::to_string(flags.rules);
    wire::Operation operation;
    auto& proposal = *operation.mutable_submit_proposal();
    proposal.set_reference(flags.reference.empty()
                               ? "rules-" + version + "-" + std::to_string(ends_ms)
                               : flags.reference);
    proposal.set_reason(flags.reason.empty()
                            ? context.say("Adopt rules version {0}", "采用规则版本 {0}", version)
                            : flags.reason);
    proposal.set_voting_ends_ms(ends_ms);
    proposal.mutable_upgrade_rules()->set_version(flags.rules);
    proposal.mutable_upgrade_rules()->set_activation_height(flags.height);
    Status sent = send_operation(context, std::move(operation), flags.sending);
    if (!sent && sent.error().code == Code::kUnknownField) {
        return tl::unexpected(name_old_nodes(*profile, sent.error()));
    }
    return sent;
}

}  // namespace

void add_upgrade_command(Subcommand& app, Context& context) {
    auto* command = app.get_subcommand("govern")->add_command(
        "upgrade",
        "Propose the next rules version; the leading group then decides with `sanquan govern vote`",
        "提议升级到下一规则版本，再由领导小组用 `sanquan govern vote` 表决",
        "sanquan govern upgrade --rules 2 --as leading-group-1");
    const auto flags = std::make_shared<UpgradeFlags>();
    command->add_options(
        {{"--rules", &flags->rules, "The version to adopt", "拟采用的规则版本", mandatory()}});
    command
        ->add_option(
            "--at-height", flags->height,
            context.say(
                "Earliest activation height (default: as soon after the vote as the rules allow)",
                "最早生效高度（默认：表决通过后尽早生效）"))
        ->not_negative();
    command->add_options({
        {"--voting-ends", &flags->voting_ends,
         "End of voting (default: +7d, or +30m on a demo network)",
         "表决截止时间（默认 +7d，演示网络为 +30m）"},
        {"--reason", &flags->reason, "Reason for the upgrade", "升级理由"},
        {"--reference", &flags->reference, "Your own unique reference (default: generated)",
         "本机构内唯一的编号（默认自动生成）"},
    });
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return propose_upgrade(context, *flags); });
}

}  // namespace sanquan::cli
