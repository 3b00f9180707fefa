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
    if (flags.names.empty() && (decides || flags.yes)) {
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
            return fail(Code::kBadRequest,
                        context.say("'{0}' is not an asset code, a listing id or a file",
                                    "“{0}”不是资产编码、挂牌编号或文件", name));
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

void add_decision_flags(Subcommand& command, const Context& context, ApproveFlags& flags) {
    command.add_flag("--yes", flags.yes,
                     context.say("Do not ask about the named cases", "对指明的事项不再询问"));
    Option* refuse = command.add_flag("--refuse", flags.refuse,
                                      context.say("Refuse the named cases", "拒绝指明的事项"));
    command
        .add_option("--level", flags.level,
                    context.say("Approve the named cases at this level: general, important or core",
                                "按该级别批准指明的事项：一般、重要或核心"))
        ->excludes(refuse);
    command.add_option("--reason", flags.reason,
                       context.say("Why you refuse, or lower the level; the ledger records it",
                                   "拒绝或降级的理由，记入账本"));
    Option* file = command.add_option(
        "--evidence", flags.evidence.file,
        context.say(
            "The file on which a grading, a review or a refusal rests (default: the case as shown)",
            "分级、审查或拒绝所依据的文件（默认为所示事项内容）"));
    command
        .add_option(
            "--note", flags.evidence.note,
            context.say("A text as the evidence, instead of a file", "以一段文字代替文件作为依据"))
        ->excludes(file);
    command.add_option(
        "--keep-in", flags.evidence.folder,
        context.say("Folder that keeps the evidence (default: evidence, beside the keys)",
                    "保存依据的目录（默认为密钥目录旁的 evidence）"));
    command.add_option("--until", flags.until,
                       context.say("When a passed review expires", "审查结论的有效期截止时间"));
}

}  // namespace

void add_approve_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ApproveFlags>();
    auto* command = app.add_subcommand(
        "approve", context.say("Decide the gradings, certificates, reviews, listings and "
                               "applications that wait for your office",
                               "办理本机构的待审批事项：分级、发证、审查、挂牌和入会申请"));
    command->add_option(
        "cases", flags->names,
        context.say(
            "Asset codes, listing ids or application files (default: ask about each waiting case)",
            "资产编码、挂牌编号或申请文件（默认逐项询问全部待办事项）"));
    command
        ->add_option("--as", flags->as,
                     context.say("The office (alias or id)", "办理机构（别名或编号）"))
        ->required();
    command->add_flag("--wait", flags->wait,
                      context.say("Wait until a case is there and its public notice has ended",
                                  "等待事项到达且公示期满"));
    add_decision_flags(*command, context, *flags);
    command
        ->add_option("--limit", flags->limit,
                     context.say("Cases in one run", "每次最多办理的事项数"))
        ->in_range(1U, kCasesPerRunMax);
    command->footer(
        context.say("Each case is shown first. Answer on the terminal or on standard input; the "
                    "decisions are signed together at the end.\n"
                    "Without an answer, or with --json, nothing is signed unless you name the "
                    "cases.\n"
                    "A case that has changed since it was shown, or since it was listed as "
                    "CODE@MARK, is not signed.\n",
                    "每项先显示后办理。可在终端或标准输入中答复，各项决定在最后一并签名。\n"
                    "没有答复或使用 --json 时，除指明的事项外不作任何签名。\n"
                    "事项在显示之后，或在列为“编码@标记”之后发生变更的，不予签名。\n") +
        example_footer(
            context,
            "sanquan approve --as sector-authority\n"
            "  sanquan approve 530000S0100000001S --evidence report.pdf --as secrecy-authority\n"
            "  sanquan approve LISTING --refuse --reason 'the title misleads' --as data-exchange\n"
            "  sanquan approve lake-weather.application.json --as informatisation-authority"));
    on_call(command, context, [&context, flags] { return run_approve(context, *flags); });
}

}  // namespace sanquan::cli
