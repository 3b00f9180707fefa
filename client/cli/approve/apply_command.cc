// `sanquan apply` shows a dataset's conditions, applies for it, and says what became of the application. Main thread.
#include <chrono>
#include <iostream>
#include <memory>
#include <sstream>
#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/cli/approve/commands.h"
#include "client/cli/approve/decisions.h"
#include "client/cli/approve/provision_case.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/model/asset_code.h"

namespace sanquan::cli {
namespace {

constexpr auto kApplicantPauseMin = std::chrono::milliseconds(200);
constexpr auto kApplicantPauseMax = std::chrono::seconds(30);

struct ApplyFlags {
    std::string asset;
    std::string as;
    std::string purpose;
    std::string reason;
    bool wait = false;
    bool again = false;
    bool withdraw = false;
    bool yes = false;

    [[nodiscard]] bool applies() const {
        return !withdraw && (again || !purpose.empty() || !reason.empty());
    }
};

Status check_apply_flags(const Context& context, const ApplyFlags& flags) {
    SANQUAN_TRY(parse_asset_code(flags.asset));
    if (flags.as.empty() && (flags.applies() || flags.withdraw || flags.wait)) {
        return fail(
            Code::kBadRequest,
            context.say(
                "name the applicant with --as; to get an account, see `sanquan join --help`",
                "请用 --as 指定申请方；尚无账号的，见 `sanquan join --help`"));
    }
    for (const std::string& text : {flags.purpose, flags.reason}) {
        if ((flags.applies() && text.find_first_not_of(' ') == std::string::npos) ||
            text.size() > limits::kNameBytesMax || !check_utf8(text) || visible(text) != text) {
            return fail(
                Code::kBadRequest,
                context.say("give --purpose and --reason, each as one line of at most 512 bytes",
                            "请填写 --purpose 和 --reason，各为一行且不超过 512 字节"));
        }
    }
    return {};
}

class Applicant {
  public:
    Applicant(Context& context, const ApplyFlags& flags, client::LedgerClient& ledger)
        : context_(context), flags_(flags), ledger_(ledger) {}

    Status run() {
        SANQUAN_TRY(load());
        if (!context_.json) {
            std::cout << offer_text() << std::flush;
        }
        const bool sends = flags_.withdraw || needs_application();
        if (sends) {
            SANQUAN_TRY_ASSIGN(const Decision sent, flags_.withdraw ? withdraw() : apply());
            if (!sent.is_done()) {
                context_.exit = ExitCode::kRefused;
                show(context_, {{"sent", false}, {"refusal", sent.refusal}},
                     decision_text(context_, sent));
                return {};
            }
            SANQUAN_TRY(load());
        }
        if (provision_.has_application() && !context_.json) {
            LabelledLines lines(context_);
            add_data_application_lines(context_, provision_.application(), lines);
            std::cout << lines.text() << std::flush;
        }
        SANQUAN_TRY(flags_.wait ? await_answer() : Status());
        if ((flags_.applies() || flags_.wait) && !may_fetch() &&
            !is_pending(provision_.application())) {
            context_.exit = ExitCode::kRefused;
        }
        show(context_, {{"sent", sends}, {"provision", provision_.json()}}, outcome_text());
        return {};
    }

  private:
    Status load() {
        const auto answer = api::get_provision(patient(ledger_), flags_.asset);
        if (!answer && answer.error().code != Code::kNotFound) {
            return tl::unexpected(answer.error());
        }
        if (!answer || !answer->has_provision()) {
            return fail(Code::kNotOnApplication, flags_.asset);
        }
        provision_ = answer->provision();
        return {};
    }

    [[nodiscard]] bool is_open() const { return provision_.way() == api::ProvisionWay::kOpen; }
    [[nodiscard]] bool may_fetch() const { return is_open() || provision_.held(); }
    [[nodiscard]] bool repeats() const {
        return provision_.application().purpose() == flags_.purpose &&
               provision_.application().reason() == flags_.reason;
    }

    // People repeat the command to see the answer, which must not bury a refusal under a new application.
    [[nodiscard]] bool needs_application() const {
        const auto last = provision_.application();
        return flags_.applies() && (!may_fetch() || (flags_.again && !is_open())) &&
               !is_pending(last) &&
               (flags_.again || !repeats() ||
                last.status() == api::DataApplicationStatus::kWithdrawn);
    }

    Result<Decision> send(wire::Operation operation) {
        SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
        std::vector<Decision> one{{flags_.asset, heading(), "", "", {std::move(operation)}}};
        SANQUAN_TRY(send_decisions(context_, ledger_, profile->organisation_id(flags_.as), one));
        return one.front();
    }

    Result<Decision> apply() {
        if (!flags_.yes && can_ask(context_) &&
            !ask_yes(context_.say("Apply on these conditions?", "按以上条件提交申请？"))) {
            return fail(Code::kNotConfirmed);
        }
        return send(make_data_application(provision_, flags_.purpose, flags_.reason));
    }

    Result<Decision> withdraw() {
        if (!is_pending(provision_.application())) {
            return fail(Code::kBadRequest,
                        context_.say("no application of yours waits for an answer; see `{0}`",
                                     "本机构没有待答复的申请；见 `{0}`", command("apply")));
        }
        wire::Operation operation;
        operation.mutable_end_statement()->set_statement(provision_.application().id());
        operation.mutable_end_statement()->set_reason(
            flags_.reason.empty() ? context_.say("Withdrawn by the applicant", "申请方撤回")
                                  : flags_.reason);
        return send(operation);
    }

    Status await_answer() {
        if (is_pending(provision_.application()) && !context_.json) {
            std::cerr << context_.say("waiting for the answer; Ctrl-C stops\n",
                                      "等待答复；按 Ctrl-C 结束\n");
        }
        const Poll poll(Poll::kForever, kApplicantPauseMin, kApplicantPauseMax);
        while (is_pending(provision_.application()) && poll.again()) {
            // A node that restarts must not end a wait of days.
            if (Status read = load();
                !read && info(read.error().code).group != CodeGroup::kOperating) {
                return read;
            }
        }
        return {};
    }

    [[nodiscard]] std::string heading() const {
        return context_.say("{0} ({1})", "{0}（{1}）",
                            value_text(context_, "title", provision_.title().json()), flags_.asset);
    }

    [[nodiscard]] std::string command(const char* name, const char* options = "") const {
        return fmt::format("sanquan {0} {1}{2}{3}", name, flags_.asset, options,
                           flag_with("as", flags_.as));
    }

    [[nodiscard]] std::string offer_text() const {
        LabelledLines lines(context_);
        lines.add("provider", "提供方", context_.directory().organisation(provision_.provider()));
        std::istringstream conditions(provision_.conditions());
        for (std::string line; std::getline(conditions, line);) {
            lines.add("conditions", "开放条件", line);
        }
        lines.add("terms of use", "使用条款", provision_.terms());
        return paint(context_, 'b', heading()) + '\n' + lines.text();
    }

    [[nodiscard]] std::string outcome_text() const {
        const auto last = provision_.application();
        if (is_open()) {
            return context_.say("This data is open, so it needs no application:\n  {0}\n",
                                "该数据无条件开放，无需申请：\n  {0}\n", command("fetch"));
        }
        // A holder that has applied for a longer term needs the news of that application.
        if (provision_.held() && !is_pending(last) &&
            last.status() != api::DataApplicationStatus::kRefused) {
            return context_.say("The provider has approved your access. Get the file:\n  {0}\n",
                                "提供方已批准本机构获取该数据。下载文件：\n  {0}\n",
                                command("fetch"));
        }
        if (is_pending(last)) {
            return flags_.applies() && !repeats()
                       ? context_.say(
                             "The application above still waits. To change it, first withdraw "
                             "it:\n  {0}\n",
                             "以上申请尚待答复。如需修改，请先撤回：\n  {0}\n",
                             command("apply", " --withdraw"))
                       : context_.say(
                             "Your application waits for the provider. To see the answer:\n  {0}\n",
                             "申请已提交，等待提供方答复。查看结果：\n  {0}\n", command("apply"));
        }
        const char* fields =
            context_.say(" --purpose PURPOSE --reason REASON", " --purpose 用途 --reason 理由");
        if (!provision_.has_application()) {
            return context_.say("To apply:\n  {0}\n", "提交申请：\n  {0}\n",
                                command("apply", fields));
        }
        std::string end = context_.say("The application, or the access that it gave, has ended.",
                                       "该申请或据此取得的权限已终止。");
        if (last.status() == api::DataApplicationStatus::kRefused) {
            end = context_.say("The provider refused: {0}", "提供方已拒绝：{0}",
                               visible(last.answer_reason()));
        } else if (last.status() == api::DataApplicationStatus::kWithdrawn) {
            end = context_.say("You have withdrawn the application.", "申请已撤回。");
        }
        return context_.say("{0}\nTo apply again:\n  {1} --again\n",
                            "{0}\n重新申请：\n  {1} --again\n", end, command("apply", fields));
    }

    Context& context_;
    const ApplyFlags& flags_;
    client::LedgerClient& ledger_;
    api::Provision provision_;
};

}  // namespace

void add_apply_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ApplyFlags>();
    auto* command = app.add_command(
        "apply", "Apply for public data, and see the answer",
        "申请使用有条件开放的数据，并查看答复",
        "sanquan apply Hotels --purpose research --reason 'A study of occupancy' --as lake-ferry\n"
        "  sanquan apply Hotels --as lake-ferry");
    command->add_note(
        "Without --purpose it only shows the conditions, and your deadline or answer.\n"
        "Purpose and reason stay on the ledger, so name no person in them.\n",
        "不加 --purpose "
        "时，仅显示开放条件以及答复期限或结果。\n用途和理由永久记入账本，请勿填写个人信息。\n");
    command->add_options({
        {"asset", &flags->asset, "The dataset's code", "数据集的资产编码", mandatory()},
        {"--as", &flags->as, "The applicant (alias or id)", "申请方（别名或编号）"},
        {"--purpose", &flags->purpose, "What you will use the data for", "数据用途"},
        {"--reason", &flags->reason, "Why you need it", "申请理由"},
        {"--wait", &flags->wait, "Wait for the answer", "等待答复"},
        {"--again", &flags->again, "Apply again after a refusal, or for a longer term",
         "被拒绝后再次申请，或申请延长期限"},
        {"--withdraw", &flags->withdraw, "Withdraw your waiting application", "撤回尚待答复的申请",
         not_with("--purpose")},
        {"--yes", &flags->yes, "Do not ask", "不再询问"},
    });
    on_call(command, context, [&context, flags]() -> Status {
        SANQUAN_TRY(check_apply_flags(context, *flags));
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags->as));
        return Applicant(context, *flags, ledger).run();
    });
}

}  // namespace sanquan::cli
