// `sanquan tender surrender` and `tender revoke`: the two ways in which a franchise ends before its term.
#include <memory>
#include <string>
#include <utility>

#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/notation.h"
#include "client/cli/shell/command.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"

namespace sanquan::cli {
namespace {

struct FranchiseFlags {
    std::string company;
    std::string sector;
    std::string reason;
    std::string finding;
    std::string voting_ends;
    SendOptions sending;
};

Result<wire::RevokeRole> loss_of_franchise(Context& context, const FranchiseFlags& flags,
                                           const std::string& company) {
    SANQUAN_TRY_ASSIGN(const std::string company_id, organisation_named(context, company));
    wire::RevokeRole revocation;
    revocation.set_organisation(company_id);
    revocation.set_role(wire::PLATFORM_COMPANY);
    SANQUAN_TRY_ASSIGN(*revocation.mutable_sector(), context.directory().sector_code(flags.sector));
    revocation.set_reason(flags.reason);
    return revocation;
}

Status surrender_franchise(Context& context, const FranchiseFlags& flags) {
    wire::Operation operation;
    SANQUAN_TRY_ASSIGN(*operation.mutable_revoke_role(),
                       loss_of_franchise(context, flags, flags.sending.as));
    return send_operation(context, std::move(operation), flags.sending);
}

// Signs the authority's decision, and puts it to the leading group in the same transaction.
Status revoke_franchise(Context& context, const FranchiseFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto revocation, loss_of_franchise(context, flags, flags.company));
    SANQUAN_TRY_ASSIGN(const auto finding, subject_key(context, flags.finding));
    const char* usual_end = profile->chain.profile == ChainProfile::kDemo ? "+30m" : "+7d";
    SANQUAN_TRY_ASSIGN(
        const auto ends_ms,
        parse_time_ms(context, flags.voting_ends.empty() ? usual_end : flags.voting_ends));

    wire::Operation decide;
    wire::MakeStatement& decision = *decide.mutable_make_statement();
    decision.set_form("franchise-revocation");
    decision.set_subject("organisation/" + revocation.organisation());
    const auto set = [&](const char* name, const std::string& text) {
        wire::Fact& value = *decision.add_values();
        value.set_name(name);
        value.set_value(text);
    };
    set("sector", revocation.sector());
    set("finding", finding);
    set("reason", flags.reason);

    wire::Operation propose;
    wire::SubmitProposal& proposal = *propose.mutable_submit_proposal();
    proposal.set_reference("franchise-" + revocation.sector() + "-" + std::to_string(ends_ms));
    proposal.set_reason(flags.reason);
    proposal.set_voting_ends_ms(ends_ms);
    *proposal.mutable_revoke_role() = revocation;
    return send_operations(context, {decide, propose}, flags.sending);
}

void add_franchise_flags(Subcommand* command, FranchiseFlags& flags) {
    command->add_options({
        {"--sector", &flags.sector, "Code or name, such as S01 or Tourism",
         "行业代码或名称，如 S01 或 旅游", mandatory()},
        {"--reason", &flags.reason, "Reason", "原因", mandatory()},
    });
    add_send_flags(command, flags.sending);
}

std::string franchise_end_help(const Context& context) {
    return context.say(
        "The company's operation rights under an exclusive franchise end with it. Paid licences "
        "go on, and the sector can be tendered again.\n",
        "独家特许经营终止后，该公司据此取得的经营管理权随之终止；已付费的许可继续有效，"
        "该行业可重新招标。\n");
}

}  // namespace

void add_franchise_commands(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<FranchiseFlags>();
    auto* tender = app.get_subcommand("tender");
    auto* surrender =
        tender->add_command("surrender", "Platform company: give up your franchise in a sector",
                            "平台公司：交回某一行业的特许经营权");
    add_franchise_flags(surrender, *flags);
    surrender->footer(
        franchise_end_help(context) +
        example_footer(context,
                       "sanquan tender surrender --sector S02 --reason 'we leave the market' \\\n"
                       "    --as platform-company"));
    on_call(surrender, context, [&context, flags] { return surrender_franchise(context, *flags); });

    auto* revoke = tender->add_command(
        "revoke",
        "Authority: revoke a franchise on a finding; the leading group must ratify it with "
        "`sanquan govern vote`",
        "主管部门：依据整改通知撤销特许经营权；须经领导小组用 `sanquan govern vote` 表决批准");
    revoke->add_options({
        {"--company", &flags->company, "The platform company", "平台公司", mandatory()},
        {"--finding", &flags->finding,
         "Id of a finding on the company; see `sanquan forms show finding`",
         "针对该公司的整改通知编号；见 `sanquan forms show finding`", mandatory()},
        {"--voting-ends", &flags->voting_ends,
         "End of voting (default: +7d, or +30m on a demo network)",
         "表决截止时间（默认 +7d，演示网络为 +30m）"},
    });
    add_franchise_flags(revoke, *flags);
    revoke->footer(
        franchise_end_help(context) +
        example_footer(
            context,
            "sanquan tender revoke --sector S02 --company platform-company --finding STATEMENT \\\n"
            "    --reason 'no service for a year' --as sector-authority"));
    on_call(revoke, context, [&context, flags] { return revoke_franchise(context, *flags); });
}

}  // namespace sanquan::cli
