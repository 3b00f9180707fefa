#include "contracts/policy/answers.h"

#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statement_index.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

bool takes_answer(wire::AnswerEffect effect, const wire::StatementRecord& question,
                  StatementStatus status) {
    if (effect == wire::ANSWER_DECIDES) {
        return question.decision().empty() &&
               (is_live(status) || status == StatementStatus::kAnswered);
    }
    // A person whose consent has expired can still withdraw it, which asks for the data to be deleted.
    return effect == wire::ANSWER_ENDS ? question.ended_ms() == 0 : is_live(status);
}

// When the order or grant at a state key was made; 0 for any other key.
std::uint64_t deal_time(const ReadView& view, const std::string& key) {
    if (key.starts_with("order/")) {
        return load<wire::OrderRecord>(view, key).value_or(wire::OrderRecord()).placed_ms();
    }
    return key.starts_with("grant/")
               ? load<wire::GrantRecord>(view, key).value_or(wire::GrantRecord()).granted_ms()
               : 0;
}

// An insurer could otherwise end its cover as soon as a claim is in sight.
bool cites_deal_of_its_time(const ReadView& view, const Context& context, const wire::Form& form,
                            const wire::StatementRecord& cover, const wire::MakeStatement& claim) {
    if (!context.has(Change::kStopsEnd) || form.effect() != wire::ANSWER_ADDS ||
        cover.terms().due_ms() != 0) {
        return false;
    }
    const auto was_covered = [&](std::uint64_t time) {
        const std::uint64_t term_end = cover.terms().valid_until_ms();
        return time >= cover.made_ms() && (term_end == 0 || time < term_end) &&
               (cover.ended_ms() == 0 || time <= cover.ended_ms());
    };
    bool cites = false;
    for (const wire::Fact& value : claim.values()) {
        const wire::FormField* field = find_field(form, value.name());
        if (field != nullptr && field->type() == wire::FIELD_RECORD) {
            if (!was_covered(deal_time(view, value.value()))) {
                return false;
            }
            cites = true;
        }
    }
    return cites;
}

Verdict refuse_answerer(const Context& context, const wire::StatementRecord& question,
                        bool may_read) {
    const wire::AnswerRule& rule = question.answer_rule();
    std::vector<Fact> would_pass{fact("signers", word_list(rule.by()))};
    if (may_read && !rule.stand_ins().empty()) {
        would_pass.push_back(fact("stand_in", word_list(rule.stand_ins())));
        would_pass.push_back(fact("not_before", TimeMs{question.terms().due_ms()}));
    }
    return refuse(Code::kStatementSigner,
                  {fact("sender", context.sender), fact("statement", question.id())},
                  std::move(would_pass));
}

}  // namespace

Verdict check_answered(const ReadView& view, const wire::Form& form,
                       const wire::MakeStatement& operation) {
    if (operation.answers().empty() && form.answers().empty()) {
        return kPass;
    }
    const auto question = find_statement(view, operation.answers());
    if (!question && !operation.answers().empty()) {
        return refuse(Code::kNoSuchStatement, {fact("statement", operation.answers())});
    }
    if (!question || !has_word(form.answers(), question->terms().form())) {
        return refuse(
            Code::kAnswerMismatch, {fact("form", operation.form())},
            {fact("answers", form.answers().empty() ? "none" : word_list(form.answers()))});
    }
    if (!operation.subject().empty() && operation.subject() != question->terms().subject()) {
        return refuse(Code::kAnswerMismatch,
                      {fact("statement", question->id()), fact("subject", operation.subject())});
    }
    return kPass;
}

Verdict check_answer_time(const ReadView& view, const Context& context, const wire::Form& form,
                          const wire::StatementRecord& question,
                          const wire::MakeStatement& answer) {
    const StatementStatus status = statement_status(view, context.time, question);
    const bool closes = form.effect() == wire::ANSWER_CLOSES;
    // SECURITY: such a form may have no signers of its own, and a stranger must not learn the question's status.
    if (closes && !may_read_statement(view, context, question, context.sender)) {
        return refuse_answerer(context, question, /*may_read=*/false);
    }
    if (!takes_answer(form.effect(), question, status) &&
        !cites_deal_of_its_time(view, context, form, question, answer)) {
        return refuse(Code::kStatementClosed,
                      {fact("statement", question.id()), fact("status", name_of(status))});
    }
    if (closes && answer_duty(view, context, question, context.sender) == AnswerDuty::kNone) {
        return refuse_answerer(context, question, /*may_read=*/true);
    }
    if (form.effect() == wire::ANSWER_DECIDES && status == StatementStatus::kOpen) {
        return refuse(Code::kAnswersPending, {fact("statement", question.id())},
                      {fact("not_before", TimeMs{question.terms().due_ms()})});
    }
    return kPass;
}

void apply_answer(Overlay& overlay, const Context& context, const wire::Form& form,
                  const wire::StatementRecord& answer) {
    if (form.answers().empty() || form.effect() == wire::ANSWER_ADDS) {
        return;
    }
    const Bytes key = keys::statement(answer.terms().answers());
    auto question = load_existing<wire::StatementRecord>(overlay, key);
    if (form.effect() == wire::ANSWER_ENDS) {
        end_statement(overlay, context, std::move(question), answer.terms().form(), answer.id());
        return;
    }
    if (form.effect() == wire::ANSWER_DECIDES) {
        question.set_decision(answer.id());
    } else {
        const bool is_one_of_many =
            question.answer_rule().every_addressee() &&
            answer_duty(overlay, context, question, context.sender) == AnswerDuty::kMustAnswer;
        if (!has_word(question.answered_by(), context.sender)) {
            insert_ascending(*question.mutable_answered_by(), context.sender);
        }
        if (is_one_of_many && question.answered_by_size() < question.terms().addressees_size()) {
            store(overlay, key, question);
            return;
        }
    }
    if (question.answered_ms() == 0) {
        question.set_answered_ms(context.time.value);
        question.set_answer(answer.id());
    }
    close_statement(overlay, question);
}

bool is_signer_entitled(const ReadView& view, const Context& context, const wire::Form& form,
                        const wire::StatementRecord& statement) {
    // An answer's signer is judged by the question, so that it cannot name itself as the addressee.
    auto frame = find_statement(view, statement.terms().answers()).value_or(statement);
    frame.set_asker(statement.asker());
    return form.signers().empty() ||
           is_actor(view, context, frame, form.signers(), statement.signer());
}

}  // namespace sanquan::contracts
