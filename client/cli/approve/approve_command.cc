// The flags and help of `sanquan approve`.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <system_error>

#include "client/cli/approve/case_session.h"
#include "client/cli/approve/commands.h"
#include "client/cli/approve/office_case.h"

namespace sanquan::cli {
namespace {

constexpr unsigned kCasesPerRunMax = 100'000;

Status run_approve(Context& context, const ApproveFlags& flags) {
    const auto is_case = [](const std::string& name) { return !subject_of_name(name).empty(); };
    const bool decides = flags.refuse || !flags.level.empty() || !flags.reason.empty();
    if (flags.all && (flags.from.empty() || !flags.names.empty())) {
        return fail(
            Code::kBadRequest,
            context.say(
                "--all decides the cases of one organisation; name it with --from, and name no "
                "case",
                "--all 用于办理同一机构的全部事项；请用 --from 指明该机构，且不要另列事项"));
    }
    if (flags.names.empty() && !flags.all && (decides || flags.yes)) {
        return fail(Code::kBadRequest,
                    context.say("--yes, --refuse, --level and --reason apply only to named cases; "
                                "leave them out to see the cases and their names",
                                "--yes、--refuse、--level 和 --reason 仅用于指明的事项；"
                                "去掉这些选项即可查看事项及其名称"));
    }
    if (std::ranges::all_of(flags.names, is_case)) {
        return decide_cases(context, flags);
    }
    for (const std::string& name : flags.names) {
        if (std::error_code ignored; !is_case(name) && !std::filesystem::exists(name, ignored)) {
            return fail(
                Code::kBadRequest,
                context.say("'{0}' is not an asset code, a listing id, an edition or a file",
                            "“{0}”不是资产编码、挂牌编号、版次或文件", name));
        }
    }
    if (decides || std::ranges::any_of(flags.names, is_case)) {
        return fail(Code::kBadRequest,
                    context.say("name application files alone. An application is not on the "
                                "ledger, so to refuse it, just tell the applicant",
                                "申请文件须单独办理。申请不在账本上，如予拒绝，告知申请方即可"));
    }
    return decide_applications(context, flags);
}

void add_decision_flags(Subcommand& command, ApproveFlags& flags) {
    command.add_options({
        {"--from", &flags.from, "Only the cases of this owner, seller or applicant",
         "仅办理该所有权人、卖方或申请方的事项"},
        {"--all", &flags.all,
         "With --from: show its cases as one summary, and decide them together",
         "与 --from 同用：汇总显示其全部事项，一并办理"},
        {"--yes", &flags.yes, "Do not ask about the named cases", "对指明的事项不再询问"},
        {"--refuse", &flags.refuse, "Refuse the named cases", "拒绝指明的事项"},
        {"--level", &flags.level,
         "Approve the named cases at this level: general, important or core",
         "按该级别批准指明的事项：一般、重要或核心", not_with("--refuse")},
        {"--reason", &flags.reason, "Why you refuse, or lower the level; the ledger records it",
         "拒绝或降级的理由，记入账本"},
        {"--evidence", &flags.evidence.file,
         "The file on which a grading, a review or a refusal rests (default: the case as shown)",
         "分级、审查或拒绝所依据的文件（默认为所示事项内容）"},
        {"--note", &flags.evidence.note, "A text as the evidence, instead of a file",
         "以一段文字代替文件作为依据", not_with("--evidence")},
        {"--keep-in", &flags.evidence.folder,
         "Folder that keeps the evidence (default: evidence, beside the keys)",
         "保存依据的目录（默认为密钥目录旁的 evidence）"},
        {"--until", &flags.until, "When a passed review, or an applicant's access, expires",
         "审查结论或申请方使用权的有效期截止时间"},
    });
}

}  // namespace

void add_approve_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ApproveFlags>();
    auto* command = app.add_command(
        "approve",
        "Decide the gradings, certificates, reviews, listings, provisions, editions and "
        "applications that wait for your office",
        "办理本机构的待审批事项：分级、发证、审查、挂牌、开放共享、版次及各类申请",
        "sanquan approve --as sector-authority\n"
        "  sanquan approve 530000S0100000001S --evidence report.pdf --as secrecy-authority\n"
        "  sanquan approve --all --from tourism-bureau --as sector-authority\n"
        "  sanquan approve LISTING --refuse --reason 'the title misleads' --as data-exchange\n"
        "  sanquan approve lake-weather.application.json --as informatisation-authority");
    command->add_note(
        "Each case is shown first. Answer on the terminal or on standard input; the decisions are "
        "signed together at the end.\n"
        "Without an answer, or with --json, nothing is signed unless you name the cases.\n"
        "A case that has changed since it was shown, or since it was listed as CODE@MARK, is not "
        "signed.\n",
        "每项先显示后办理。可在终端或标准输入中答复，各项决定在最后一并签名。\n"
        "没有答复或使用 --json 时，除指明的事项外不作任何签名。\n"
        "事项在显示之后，或在列为“编码@标记”之后发生变更的，不予签名。\n");
    command->add_options({
        {"cases", &flags->names,
         "Asset codes, listing ids, editions as CODE/NUMBER, or application files (default: ask "
         "about each waiting case)",
         "资产编码、挂牌编号、版次（资产编码/版次编号）或申请文件（默认逐项询问全部待办事项）"},
        {"--as", &flags->as, "The office (alias or id)", "办理机构（别名或编号）", mandatory()},
        {"--wait", &flags->wait, "Wait until a case is there and its public notice has ended",
         "等待事项到达且公示期满"},
    });
    add_decision_flags(*command, *flags);
    command->add_options({{"--limit", &flags->limit, "Cases in one run", "每次最多办理的事项数",
                           from_to(1U, kCasesPerRunMax)}});
    on_call(command, context, [&context, flags] { return run_approve(context, *flags); });
    add_desensitise_command(*app.get_subcommand("asset"), context);
    add_tariff_command(*app.get_subcommand("market"), context);
}

}  // namespace sanquan::cli
