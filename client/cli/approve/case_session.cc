#include "client/cli/approve/case_session.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <iostream>
#include <map>
#include <set>
#include <utility>

#include "client/cli/approve/decisions.h"
#include "client/cli/approve/office_case.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/shell/command.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr RulesVersion kRulesWithSeen = 3;
constexpr std::size_t kUnripeShownMax = 10;

class CaseSession {
  public:
    CaseSession(Context& context, const ApproveFlags& flags, client::LedgerClient& ledger,
                EvidenceKeeper& evidence, std::string office, TimeMs until)
        : context_(context),
          flags_(flags),
          ledger_(ledger),
          evidence_(evidence),
          office_(std::move(office)),
          until_(until) {}

    Status run() {
        SANQUAN_TRY_ASSIGN(const OfficerAnswer named, named_answer());
        SANQUAN_TRY_ASSIGN(queue_, await_cases(context_, ledger_, flags_));
        const bool may_entrust = flags_.names.empty() && !flags_.refuse;
        if (queue_.cases.empty() && may_entrust) {
            SANQUAN_TRY_ASSIGN(const bool was_offered,
                               offer_entrusting_again(context_, ledger_, flags_));
            if (was_offered) {
                return {};
            }
        }
        now_ = ripeness_time(context_);
        check_listings();
        SANQUAN_TRY(load_case_inspections(context_, ledger_, queue_));
        if (flags_.all) {
            SANQUAN_TRY(decide_all(named));
        } else {
            SANQUAN_TRY(flags_.names.empty() ? ask_about_queue() : decide_named(named));
        }
        SANQUAN_TRY(drop_changed());
        SANQUAN_TRY(make_decisions());
        Status sent = send_decisions(context_, ledger_, office_, decisions_);
        if (sent || !context_.json) {
            show(context_, outcome_json(), outcome_text());
        }
        if (!std::ranges::all_of(decisions_, &Decision::is_done)) {
            context_.exit = ExitCode::kRefused;
        }
        // It comes last, so that prepared answers meet their cases. A program gets only one JSON object.
        if (sent && may_entrust && !queue_.cases.empty() && !context_.json) {
            SANQUAN_TRY(offer_entrusting_again(context_, ledger_, flags_));
        }
        return sent;
    }

  private:
    using Cases = std::vector<const OfficeCase*>;

    [[nodiscard]] Result<OfficerAnswer> named_answer() const {
        OfficerAnswer answer{flags_.refuse ? Choice::kRefuse : Choice::kApprove};
        answer.reason = flags_.reason;
        if (!flags_.level.empty()) {
            SANQUAN_TRY_ASSIGN(answer.level, parse_level_word(context_, flags_.level));
        }
        return answer;
    }

    void check_listings() {
        std::vector<OfficeCase*> cases;
        std::vector<const wire::ListingRecord*> listings;
        for (OfficeCase& one : queue_.cases) {
            if (one.is_listing()) {
                cases.push_back(&one);
                listings.push_back(&one.listing);
            }
        }
        auto checks = load_listing_checks(context_, ledger_, *trade::make_seller_link(), listings);
        for (std::size_t i = 0; i < cases.size(); ++i) {
            cases[i]->checks = std::move(checks[i]);
        }
    }

    [[nodiscard]] Cases cases_that_are(bool ripe) const {
        Cases found;
        for (const OfficeCase& one : queue_.cases) {
            if ((one.ripe <= now_) == ripe) {
                found.push_back(&one);
            }
        }
        return found;
    }

    void print(const Cases& cases, std::size_t index) const {
        if (!context_.json) {
            const OfficeCase& one = *cases[index];
            std::cout << (cases.size() == 1 ? ""
                                            : fmt::format("[{0}/{1}] ", index + 1, cases.size()))
                      << paint(context_, 'b', case_heading(context_, one)) << '\n'
                      << case_lines(context_, one, until_) << std::endl;
        }
    }

    // A person is asked again after a wrong answer. A program's later answers might then meet the wrong cases.
    Result<std::optional<OfficerAnswer>> ask_about(const OfficeCase& one, bool more_follow) const {
        const std::string question = context_.say(
            "y approve · {0}{1}s skip{2}?", "y 批准 · {0}{1}s 跳过{2}？",
            one.extension ? "" : context_.say("n REASON refuse · ", "n 理由 拒绝 · "),
            one.subject != one.code
                ? ""
                : context_.say("l LEVEL approve at that level · ", "l 级别 按该级别批准 · "),
            more_follow ? context_.say(" · a show all the rest · q sign and stop",
                                       " · a 显示其余全部 · q 签名并结束")
                        : "");
        while (const auto line = ask_officer(context_, question)) {
            const auto answer = parse_officer_answer(context_, *line);
            const Status fits =
                answer ? check_answer_fits(context_, one, *answer) : tl::unexpected(answer.error());
            if (fits) {
                return std::optional(*answer);
            }
            if (!has_officer_terminal(context_)) {
                return fail(Code::kBadRequest,
                            context_.say("{0}; nothing was signed", "{0}；未作任何签名",
                                         fits.error().context));
            }
            std::cerr << message_text(context_, fits.error().context) << '\n';
        }
        return std::optional<OfficerAnswer>();
    }

    // The case at `first` is on the screen already.
    void print_rest(const Cases& cases, std::size_t first) const {
        for (std::size_t i = first + 1; i < cases.size(); ++i) {
            print(cases, i);
        }
    }

    Status ask_about_rest(const Cases& rest) {
        SANQUAN_TRY_ASSIGN(
            const auto yes,
            ask_officer_yes(context_, context_.say("Approve these {0} cases?", "批准以上 {0} 项？",
                                                   rest.size())));
        if (!yes.value_or(false)) {
            unanswered_ = rest;
            return {};
        }
        for (const OfficeCase* one : rest) {
            answered_.emplace_back(one, OfficerAnswer{Choice::kApprove});
        }
        return {};
    }

    Status ask_about_queue() {
        const Cases cases = cases_that_are(/*ripe=*/true);
        for (std::size_t i = 0; i < cases.size(); ++i) {
            print(cases, i);
            SANQUAN_TRY_ASSIGN(const auto answer, ask_about(*cases[i], i + 1 < cases.size()));
            if (!answer || answer->choice == Choice::kAll) {
                print_rest(cases, i);
                const Cases rest(std::next(cases.begin(), static_cast<std::ptrdiff_t>(i)),
                                 cases.end());
                if (answer) {
                    return ask_about_rest(rest);
                }
                unanswered_ = rest;
                break;
            }
            if (answer->choice == Choice::kQuit) {
                break;
            }
            if (answer->choice != Choice::kSkip) {
                answered_.emplace_back(cases[i], *answer);
            }
        }
        return {};
    }

    void note_failure(const std::string& subject, const OfficeCase* one, Code code) {
        decisions_.push_back(
            {subject, one == nullptr ? subject : case_heading(context_, *one), "none", {}});
        decisions_.back().fail_with(code);
    }

    Status decide_named(const OfficerAnswer& answer) {
        std::map<std::string, const OfficeCase*> waiting;
        for (const OfficeCase& one : queue_.cases) {
            waiting[one.subject] = one.is_from(flags_.from) ? &one : nullptr;
        }
        Cases cases;
        std::set<std::string> taken;
        for (const std::string& name : flags_.names) {
            const std::string subject = subject_of_name(name);
            const OfficeCase* one = waiting[subject];
            if (!taken.insert(subject).second) {
                continue;
            }
            if (one == nullptr || !one->has_name(name)) {
                note_failure(subject, one,
                             one == nullptr ? Code::kCaseNotWaiting : Code::kCaseChanged);
            } else if (one->ripe > now_ && !flags_.refuse) {
                note_failure(subject, one, Code::kNoticeOpen);
            } else {
                SANQUAN_TRY(check_answer_fits(context_, *one, answer));
                cases.push_back(one);
            }
        }
        for (std::size_t i = 0; i < cases.size(); ++i) {
            print(cases, i);
            answered_.emplace_back(cases[i], answer);
        }
        return cases.empty() || flags_.yes || !has_officer_terminal(context_) ? Status()
                                                                              : confirm_named();
    }

    // Nobody has named these cases, so a script must agree to them too.
    Status decide_all(const OfficerAnswer& answer) {
        Cases cases;
        for (const OfficeCase& one : queue_.cases) {
            if (flags_.refuse || one.ripe <= now_) {
                SANQUAN_TRY(check_answer_fits(context_, one, answer));
                cases.push_back(&one);
                answered_.emplace_back(&one, answer);
            }
        }
        if (!context_.json) {
            std::cout << cases_overview(context_, cases, until_);
        }
        return cases.empty() || flags_.yes ? Status() : confirm_named();
    }

    Status confirm_named() {
        std::string question = flags_.refuse ? context_.say("Refuse the above?", "拒绝以上事项？")
                                             : context_.say("Approve the above?", "批准以上事项？");
        if (!flags_.level.empty()) {
            question = context_.say("Approve the above at the level {0}?",
                                    "按级别 {0} 批准以上事项？", visible(flags_.level));
        }
        SANQUAN_TRY_ASSIGN(const auto yes, ask_officer_yes(context_, question));
        if (!yes.value_or(false)) {
            answered_.clear();
        }
        return {};
    }

    // An officer may think for hours, and meanwhile an owner may change a case, or a colleague decide it.
    Status drop_changed() {
        std::set<std::string> subjects;
        for (const auto& [one, answer] : answered_) {
            subjects.insert(one->subject);
        }
        if (subjects.empty() || (!flags_.names.empty() && !has_officer_terminal(context_))) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const OfficeQueue present,
                           load_named_cases(context_, ledger_, subjects));
        std::map<std::string, std::string> names;
        for (const OfficeCase& one : present.cases) {
            names[one.subject] = one.name();
        }
        std::erase_if(answered_, [&](const auto& entry) {
            const OfficeCase& one = *entry.first;
            const std::string& name = names[one.subject];
            if (name != one.name()) {
                note_failure(one.subject, &one,
                             name.empty() ? Code::kCaseNotWaiting : Code::kCaseChanged);
            }
            return name != one.name();
        });
        return {};
    }

    [[nodiscard]] std::string decision_note(const OfficeCase& one, const Decision& decision,
                                            const OfficerAnswer& answer) const {
        const bool regrades = answer.level != wire::LEVEL_UNSPECIFIED;
        return fmt::format("{0}\n{1}\n{2}{3}: {4} {5}\n{6}\n", decision.heading,
                           case_lines(context_, one, until_), decision.done,
                           regrades ? " (" + wire::Level_Name(answer.level) + ')' : "",
                           context_.directory().organisation(office_),
                           time_text(now_, context_.zone), answer.reason);
    }

    Status make_decisions() {
        SANQUAN_TRY_ASSIGN(const Chain chain, context_.chain());
        const RulesVersion rules = answered_.empty() ? client::kRulesUnknown : ledger_.rules();
        const bool names_seen = rules == client::kRulesUnknown || rules >= kRulesWithSeen;
        Progress progress(context_, context_.say("keeping the evidence", "正在保存依据"));
        for (const auto& [one, answer] : answered_) {
            const bool refuses = answer.choice == Choice::kRefuse;
            Decision decision{
                one->subject, case_heading(context_, *one), refuses ? "refused" : "approved",
                refuses ? context_.say("Refused", "已拒绝") : context_.say("Approved", "已批准"),
                decision_operations(chain, *one, answer, until_, names_seen)};
            decision.is_atomic = one->application && !refuses;
            Bytes digest;
            for (wire::Operation& operation : decision.operations) {
                std::string* field = one->extension && operation.has_make_statement()
                                         ? operation.mutable_make_statement()->mutable_evidence()
                                         : evidence_field(operation);
                // Under rules version 1, a refused registration has no field for its evidence.
                if (field == nullptr || (rules == 1 && operation.has_change_asset_status())) {
                    continue;
                }
                if (digest.empty()) {
                    SANQUAN_TRY_ASSIGN(digest,
                                       evidence_.keep(decision_note(*one, decision, answer)));
                }
                *field = digest;
            }
            decision.evidence = to_hex(digest);
            decisions_.push_back(std::move(decision));
            progress.update(std::to_string(decisions_.size()));
        }
        return {};
    }

    [[nodiscard]] std::string naming_command(const char* between) const {
        std::string command = "sanquan approve";
        for (const OfficeCase* one : unanswered_) {
            command.append(unanswered_.size() == 1 ? " " : between).append(one->name());
        }
        return command + " --as " + shell_word(flags_.as);
    }

    [[nodiscard]] std::string unripe_text() const {
        Cases unripe = flags_.refuse ? Cases() : cases_that_are(/*ripe=*/false);
        std::ranges::stable_sort(unripe, {}, &OfficeCase::ripe);
        std::string text;
        for (std::size_t i = 0; i < std::min(unripe.size(), kUnripeShownMax); ++i) {
            text +=
                context_.say("Not yet ripe: {0} is on public notice until {1}.\n",
                             "尚不能办理：{0}公示至 {1}。\n", case_heading(context_, *unripe[i]),
                             time_text(unripe[i]->ripe, context_.zone));
        }
        if (unripe.size() > kUnripeShownMax) {
            text += context_.say("{0} more are on public notice.\n", "另有 {0} 项正在公示。\n",
                                 unripe.size() - kUnripeShownMax);
        }
        return unripe.empty() || flags_.wait
                   ? text
                   : text + context_.say("To wait for the first, add --wait.\n",
                                         "如需等候，请加 --wait。\n");
    }

    [[nodiscard]] std::string outcome_text() const {
        std::string text;
        for (const Decision& decision : decisions_) {
            text += flags_.all && decision.is_done() ? "" : decision_text(context_, decision);
        }
        if (const auto done = std::ranges::count_if(decisions_, &Decision::is_done);
            flags_.all && done > 0) {
            text += flags_.refuse
                        ? context_.say("Refused: {0} of {1}\n", "已拒绝 {0} 项，共 {1} 项\n", done,
                                       decisions_.size())
                        : context_.say("Approved: {0} of {1}\n", "已批准 {0} 项，共 {1} 项\n", done,
                                       decisions_.size());
        }
        if (!evidence_.last_file().empty()) {
            const auto& file = evidence_.last_file();
            text += context_.say("The evidence is kept in {0}\n", "依据已保存于 {0}\n",
                                 visible(file.parent_path().string()));
        }
        if (!unanswered_.empty()) {
            text += context_.say(
                "Nothing was signed for {0} of the cases above. To approve them as shown:\n  {1}\n",
                "以上有 {0} 项未作签名。如按所示内容批准，请执行：\n  {1}\n", unanswered_.size(),
                naming_command(" \\\n    "));
        }
        text += unripe_text();
        if (queue_.has_more) {
            text += context_.say("More cases wait; run the command again, or raise --limit.\n",
                                 "还有其他待办事项；请再次执行，或调高 --limit。\n");
        }
        if (queue_.cases.empty() && flags_.names.empty()) {
            return context_.say(
                "No case waits for {0}. To wait for one, add --wait; for other duties, see sanquan "
                "waiting.\n",
                "{0}暂无待审批事项。如需等候，请加 --wait；其他待办见 sanquan waiting。\n",
                context_.directory().organisation(office_));
        }
        return text.empty() ? context_.say("Nothing was signed.\n", "未作任何签名。\n") : text;
    }

    [[nodiscard]] boost::json::object outcome_json() const {
        boost::json::array cases;
        for (const OfficeCase& one : queue_.cases) {
            cases.push_back(office_case_json(one, now_));
        }
        boost::json::object shown{{"office", office_},
                                  {"cases", std::move(cases)},
                                  {"more", queue_.has_more},
                                  {"decisions", decisions_json(decisions_)}};
        if (!unanswered_.empty()) {
            shown["command"] = naming_command(" ");
        }
        return shown;
    }

    Context& context_;
    const ApproveFlags& flags_;
    client::LedgerClient& ledger_;
    EvidenceKeeper& evidence_;
    std::string office_;
    TimeMs until_;
    TimeMs now_;
    OfficeQueue queue_;
    std::vector<std::pair<const OfficeCase*, OfficerAnswer>> answered_;
    Cases unanswered_;  // shown, but nobody answered
    std::vector<Decision> decisions_;
};

// A dataset's code, and so its title, also names the one application that waits for it.
Status name_applications(const Context& context, client::LedgerClient& ledger,
                         ApproveFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto waiting, load_application_cases(context, ledger));
    for (std::string& name : flags.names) {
        const auto fits = [&](const OfficeCase& one) {
            return one.code == name && one.is_from(flags.from);
        };
        const auto count = std::ranges::count_if(waiting, fits);
        if (count == 0) {
            continue;
        }
        // An authority may own data too, and the code has always named the asset's own case.
        SANQUAN_TRY_ASSIGN(const auto own, load_named_cases(context, ledger, {name}));
        if (!own.cases.empty() && own.cases.front().is_from(flags.from)) {
            continue;
        }
        if (count > 1) {
            return fail(Code::kBadRequest,
                        context.say("{0} applications wait for {1}; name the applicant with "
                                    "--from, or see them with `sanquan approve{2}`",
                                    "{1} 有 {0} 项待办申请；请用 --from 指明申请方，或用 `sanquan "
                                    "approve{2}` 逐项查看",
                                    count, name, flag_with("as", flags.as)));
        }
        name = std::ranges::find_if(waiting, fits)->subject;
    }
    return {};
}

}  // namespace

Status decide_cases(Context& context, ApproveFlags flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    if (!flags.from.empty()) {
        SANQUAN_TRY_ASSIGN(flags.from, organisation_named(context, flags.from));
    }
    SANQUAN_TRY(flags.names.empty() ? Status() : name_applications(context, ledger, flags));
    SANQUAN_TRY_ASSIGN(auto evidence, EvidenceKeeper::open(context, flags.evidence));
    SANQUAN_TRY_ASSIGN(const std::uint64_t until_ms, parse_time_ms(context, flags.until));
    return CaseSession(context, flags, ledger, evidence, profile->organisation_id(flags.as),
                       TimeMs{until_ms})
        .run();
}

}  // namespace sanquan::cli
