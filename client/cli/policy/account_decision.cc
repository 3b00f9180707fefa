#include "client/cli/policy/account_decision.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/api/bookings.h"
#include "client/api/requests.h"
#include "client/cli/queries/standing.h"
#include "client/cli/shell/confirm.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "ledger/base/rfc3339.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/account_requests.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kPayoutDraftMs = 7 * 86'400'000ULL;
// A member may send its notice days after the bank has credited the transfer.
constexpr std::uint64_t kLateNoticeMs = 7 * 86'400'000ULL;

// The bank's bookings of the same amount for the same holder. None of them names a request.
struct SimilarBookings {
    std::size_t by_hand = 0;  // made or drafted apart from any decision
    std::size_t claimed = 0;  // approvals that came apart from any booking
    std::string own_draft;    // an open draft that holds this request's decision
};

class AccountDecision {
  public:
    AccountDecision(Context& context, client::LedgerClient& ledger, const client::Profile& profile,
                    const wire::StatementRecord& request, const wire::Operation& decision,
                    const SendOptions& sending)
        : context_(context),
          ledger_(ledger),
          profile_(profile),
          request_(request),
          decision_(decision),
          sending_(sending) {}

    Status admit(bool carries_out) {
        SANQUAN_TRY_ASSIGN(const auto standing,
                           load_standing(ledger_, request_.signer(), context_.ledger_time()));
        if (standing.is_member) {
            return send_operation(context_, decision_, sending_);
        }
        if (!carries_out && !can_ask(context_)) {
            return send_alone("grant-role --role EXCHANGE_MEMBER --organisation " +
                              request_.signer());
        }
        if (!carries_out) {
            return fail(
                Code::kMissingField,
                context_.say(
                    "this would close the request without admitting {0}. To do both, run:\n  {1}",
                    "此命令只会办结申请，不会吸收{0}为会员。如需一并办理，请执行：\n  {1}",
                    holder(), command("--carry-out")));
        }
        wire::Operation admission;
        admission.mutable_grant_role()->set_organisation(request_.signer());
        admission.mutable_grant_role()->set_role(wire::EXCHANGE_MEMBER);
        return send_operations(context_, {decision_, admission}, sending_);
    }

    Status close_if_booked() {
        const auto similar = load_similar(request_.made_ms());
        if (similar && similar->by_hand > similar->claimed) {
            return send_operation(context_, decision_, sending_);
        }
        // Closing the request would void a draft that holds its decision.
        if (similar && !similar->own_draft.empty()) {
            return check_no_draft();
        }
        if (!can_ask(context_)) {
            return send_alone(
                fmt::format("{} {} --money {}:{} --reference {}{}",
                            is_deposit() ? "issue-money --to" : "redeem-money --from",
                            request_.signer(), minor_units_, money_.currency(), request_.id(),
                            is_deposit() ? "" : " --out payout.tx --also " + request_.signer()));
        }
        SANQUAN_TRY(similar);
        return fail(
            Code::kMissingField,
            context_.say("this would close the request without booking {0} for {1}. To do both, "
                         "run:\n  {2}\n"
                         "If you have booked it already, run:\n  {3}",
                         "此命令只会办结申请，不会为{1}记账 {0}。如需一并办理，请执行：\n  {2}\n"
                         "如已记账，请执行：\n  {3}",
                         sum(), holder(), command("--carry-out"), command("--already-done")));
    }

    Status book() {
        std::string reference = decision_.make_statement().reference();
        SANQUAN_TRY(check_no_draft());
        // The ledger takes a booking number once, so one from the bank's books needs no further guard.
        if (reference.empty()) {
            SANQUAN_TRY(check_not_booked());
            reference = request_.id();
        }
        wire::Operation booking;
        if (is_deposit()) {
            booking.mutable_issue_money()->set_to(request_.signer());
            booking.mutable_issue_money()->set_reference(reference);
            *booking.mutable_issue_money()->mutable_money() = money_;
        } else {
            booking.mutable_redeem_money()->set_from(request_.signer());
            booking.mutable_redeem_money()->set_reference(reference);
            *booking.mutable_redeem_money()->mutable_money() = money_;
        }
        return is_deposit() || holder_signs()
                   ? send_operations(context_, {decision_, booking}, sending_)
                   : send_draft(booking);
    }

  private:
    [[nodiscard]] bool is_deposit() const { return request_.terms().form() == kDepositNoticeForm; }
    [[nodiscard]] std::string holder() const {
        return context_.directory().organisation(request_.signer());
    }
    [[nodiscard]] std::string sum() const {
        return context_.directory().money(minor_units_, money_.currency());
    }
    [[nodiscard]] std::string command(const char* option) const {
        return fmt::format("sanquan statements answer {} {} --as {}", request_.id(), option,
                           office_);
    }
    [[nodiscard]] bool is_same_sum(const wire::Money& other) const {
        return other.amount() == money_.amount() && other.currency() == money_.currency();
    }
    [[nodiscard]] bool holder_signs() const {
        return office_ == request_.signer() ||
               std::ranges::any_of(sending_.also, [&](const std::string& name) {
                   return organisation_named(context_, name).value_or(name) == request_.signer();
               });
    }

    // A released script may decide first and act afterwards, so it is warned and not stopped.
    Status send_alone(const std::string& deed) {
        SANQUAN_TRY(send_operation(context_, decision_, sending_));
        if (context_.exit == ExitCode::kOk) {
            context_.warn(context_.say(
                "warning: without --carry-out, the decision only closes the request. If it is not "
                "carried out in another way, run:\n  sanquan org {0} --as {1}",
                "警告：未加 --carry-out 时，该决定仅办结申请。如未另行办理，请执行：\n  "
                "sanquan org {0} --as {1}",
                deed, office_));
        }
        return {};
    }

    // Money leaves a balance only with its holder's signature. The decision waits in the same draft.
    Status send_draft(const wire::Operation& booking) {
        wire::Operation operation;
        wire::SubmitDraft& draft = *operation.mutable_submit_draft();
        draft.set_expires_ms(context_.ledger_time().value + kPayoutDraftMs);
        draft.set_reference(fmt::format("{}-{}", request_.id(), draft.expires_ms()));
        draft.add_signers(request_.signer());
        *draft.add_operations() = decision_;
        *draft.add_operations() = booking;
        SANQUAN_TRY(send_operation(context_, operation, sending_));
        if (context_.exit == ExitCode::kOk && !context_.json) {
            context_.warn(
                context_.say("Transfer nothing yet. {0} finds this draft with `sanquan waiting`, "
                             "and its signature debits {1} and closes the request.",
                             "请暂勿汇款。{0}可用 `sanquan waiting` 查到该待签文件，其签署后即扣款 "
                             "{1} 并办结申请。",
                             holder(), sum()));
        }
        return {};
    }

    Status check_no_draft() {
        SimilarBookings similar;
        SANQUAN_TRY(is_deposit() ? Status() : add_open_drafts(similar));
        if (!similar.own_draft.empty()) {
            return fail(
                Code::kReferenceUsed,
                context_.say("this payout already waits for the signature of {0}; see `sanquan "
                             "draft show {1} --as {2}`",
                             "该笔出金已在等待{0}签署；见 `sanquan draft show {1} --as {2}`",
                             holder(), similar.own_draft, office_));
        }
        return {};
    }

    Status check_not_booked() {
        const std::uint64_t lead_ms =
            is_deposit() ? std::min(kLateNoticeMs, request_.made_ms()) : 0;
        SANQUAN_TRY_ASSIGN(const auto similar, load_similar(request_.made_ms() - lead_ms));
        if (similar.by_hand == 0) {
            return {};
        }
        return fail(
            Code::kMissingField,
            context_.say(
                "you have recently booked {0} for {1}. If that was the same money, "
                "run:\n  {2}\n"
                "If this is another payment, give its booking number:\n  {3} --reference NUMBER",
                "贵行近期已为{1}记账 {0}。如为同一笔款项，请执行：\n  {2}\n"
                "如为另一笔款项，请提供其银行流水号：\n  {3} --reference 流水号",
                sum(), holder(), command("--already-done"), command("--carry-out")));
    }

    Result<SimilarBookings> load_similar(std::uint64_t since_ms) {
        SANQUAN_TRY_ASSIGN(auto approvals, load_approval_times(since_ms));
        auto bookings = load_booking_times(since_ms);
        if (!bookings) {
            bookings.error().context += context_.say(
                "\nEarlier bookings cannot be checked. Use --carry-out with --reference, or "
                "--already-done.",
                "\n无法核对此前的记账。请使用 --carry-out 并提供 --reference，或使用 "
                "--already-done。");
            return tl::unexpected(bookings.error());
        }
        SimilarBookings similar;
        for (const std::uint64_t time_ms : *bookings) {
            similar.by_hand += approvals.extract(time_ms).empty() ? 1U : 0U;
        }
        similar.claimed = approvals.size();
        SANQUAN_TRY(is_deposit() ? Status() : add_open_drafts(similar));
        return similar;
    }

    // When the bank has approved requests like this one.
    Result<std::multiset<std::uint64_t>> load_approval_times(std::uint64_t since_ms) {
        std::set<std::string> alike;
        std::vector<wire::StatementRecord> approvals;
        PageWalk walk{api::ListStatements().subject(request_.terms().subject()).target(), SIZE_MAX};
        const auto take = [&](const api::StatementEntry& entry) {
            wire::StatementRecord one;
            if (!read_record(entry.statement().json(), one)) {
                return;
            }
            if (one.terms().form() == request_.terms().form() &&
                is_same_sum(requested_money(one.terms()))) {
                alike.insert(one.id());
            } else if (approves_account_request(one.terms()) && one.signer() == office_ &&
                       one.made_ms() >= since_ms) {
                approvals.push_back(std::move(one));
            }
        };
        SANQUAN_TRY(walk_pages(context_, ledger_, walk, &api::StatementPage::statements, take));
        std::multiset<std::uint64_t> times;
        for (const wire::StatementRecord& approval : approvals) {
            if (alike.contains(approval.terms().answers())) {
                times.insert(approval.made_ms());
            }
        }
        return times;
    }

    Result<std::vector<std::uint64_t>> load_booking_times(std::uint64_t since_ms) {
        auto journal = api::GetJournal()
                           .kind(is_deposit() ? "issue" : "redemption")
                           .party(request_.signer())
                           .from(format_rfc3339(static_cast<std::int64_t>(since_ms / 1'000)));
        std::vector<std::uint64_t> times;
        std::string cursor;
        do {
            SANQUAN_TRY_ASSIGN(const auto page, journal.cursor(cursor).get(patient(ledger_)));

            SANQUAN_TRY_ASSIGN(const auto rows,
                               api::BookingRow::read_rows(page.tables().front().rows()));
            for (const auto& row : rows) {
                const std::uint64_t time_ms = row.time();
                // A correction or a returned payout carries out no request.
                const std::string detail = row.detail();
                if ((detail.empty() || detail == "DEPOSIT") && time_ms >= since_ms &&
                    row.sender() == office_ && row.amount() == minor_units_ &&
                    row.currency() == money_.currency()) {
                    times.push_back(time_ms);
                }
            }
            cursor = page.next_cursor();
        } while (!cursor.empty());
        return times;
    }

    Status add_open_drafts(SimilarBookings& similar) {
        PageWalk walk{api::ListDrafts().target(), SIZE_MAX};
        return walk_pages(
            context_, ledger_, walk, &api::DraftPage::drafts, [&](const api::Draft& entry) {
                wire::SubmitDraft draft;
                if (entry.submitter() != office_ || entry.submitted_ms() < request_.made_ms() ||
                    !read_record(entry.draft().json(), draft) ||
                    draft.expires_ms() <= context_.ledger_time().value) {
                    return;
                }
                bool pays = false;
                std::string closes;
                for (const wire::Operation& one : draft.operations()) {
                    pays = pays || (one.redeem_money().from() == request_.signer() &&
                                    is_same_sum(one.redeem_money().money()));
                    closes = one.has_make_statement() ? one.make_statement().answers() : closes;
                }
                if (pays && closes == request_.id()) {
                    similar.own_draft = entry.id();
                } else if (pays && closes.empty()) {
                    ++similar.by_hand;
                }
            });
    }

    Context& context_;
    client::LedgerClient& ledger_;
    const client::Profile& profile_;
    const wire::StatementRecord& request_;
    const wire::Operation& decision_;
    const SendOptions& sending_;
    std::string office_ = profile_.organisation_id(sending_.as);
    wire::Money money_ = requested_money(request_.terms());
    std::string minor_units_ = Amount::decode(money_.amount()).value_or(Amount()).to_string();
};

}  // namespace

bool approves_account_request(const wire::MakeStatement& terms) {
    return terms.form() == kAccountDecisionForm && !terms.negative() && !terms.answers().empty();
}

Status send_account_decision(Context& context, const wire::Operation& decision, bool carries_out,
                             const SendOptions& sending) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, sending.as));
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        api::get_signed_statement(patient(ledger), decision.make_statement().answers()));
    wire::StatementRecord request;
    SANQUAN_TRY(read_record(answer.statement().json(), request));
    // The ledger says why a closed request takes no answer.
    if (request.answered_ms() != 0 || request.ended_ms() != 0 ||
        !is_account_request(request.terms())) {
        return send_operation(context, decision, sending);
    }
    AccountDecision account(context, ledger, *profile, request, decision, sending);
    if (request.terms().form() == kMembershipRequestForm) {
        return account.admit(carries_out);
    }
    return carries_out ? account.book() : account.close_if_booked();
}

}  // namespace sanquan::cli
