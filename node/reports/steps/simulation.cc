#include "node/reports/steps/simulation.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/requirement_syntax.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/model/form_words.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/desensitising_steps.h"
#include "node/reports/steps/dry_run.h"

namespace sanquan::steps {
namespace {

using contracts::Context;
using contracts::Verdict;

// BOUND: each unmet requirement costs one more run of the operation.
constexpr int kUnmetRequirementsMax = 16;

// The rules refuse a price above the ceiling as if the sector had none.
void explain_ceiling(const ReadView& view, TimeMs now, const std::string& subject, Step& step) {
    const auto ceiling = step.form == "fee-ceiling"
                             ? contracts::statement_in_force(view, now, {step.form, subject})
                             : std::nullopt;
    if (ceiling) {
        const auto say = [&](const char* english, const char* chinese) {
            step.sentence.set_en(english + ceiling->id());
            step.sentence.set_zh(chinese + ceiling->id());
        };
        say("The price is above the sector's ceiling. Lower it, or ask for a higher ceiling. See: "
            "sanquan statements show ",
            "价格高于本行业的收费上限。请降低价格，或申请提高上限。查看：sanquan statements show ");
    }
}

constexpr auto kStepRoles = std::to_array<std::string_view>({
#define SANQUAN_STEP(Name, word, role, ...) role,
#include "node/reports/steps/steps.def"
#undef SANQUAN_STEP
});

std::string fact_value(const std::vector<contracts::Fact>& facts, std::string_view name) {
    const auto found = std::ranges::find(facts, name, &contracts::Fact::name);
    return found == facts.end() ? std::string() : found->value;
}

std::vector<std::string> signers_of(const Step& step) {
    const bool is_of_owners = kStepRoles.at(static_cast<std::size_t>(step.kind)) == "owner";
    return is_of_owners ? step.by : std::vector{step.by.front()};
}

// `attest` makes the digest of a person itself.
std::string with_person_option(std::string command) {
    for (const std::string_view typed : {"--set staff=DIGEST", "--set person=DIGEST"}) {
        if (const auto at = command.find(typed); at != std::string::npos) {
            command.replace(at, typed.size(), "--person TEXT");
        }
    }
    return command;
}

}  // namespace

wire::AssetRecord Simulation::asset() const {
    return with_all_verdicts(scratch_, now(), question.asset,
                             load_asset_now(scratch_, now(), question.asset));
}

Context Simulation::as(const std::string& party) const {
    const contracts::BlockContext& block = question.block;
    return {block.chain, block.height, block.time, {}, 0, party, no_signers_, block.rules};
}

std::uint64_t Simulation::time_ms() const {
    return std::max(question.block.time.value, waited_until_ms_);
}

std::vector<std::string> Simulation::offices(
    const std::function<bool(const Context&)>& admits) const {
    std::vector<std::string> found;
    for (const std::string& office : question.offices) {
        if (admits(as(office))) {
            found.push_back(office);
        }
    }
    return found;
}

bool has_reviewable_content(const ReadView& view, const std::string& code,
                            const wire::AssetRecord& asset) {
    return !asset.content().empty() && !find_desensitising(view, code, asset) &&
           (asset.source_class() != wire::PERSONAL_DATA || asset.desensitised());
}

bool Simulation::awaits_content() const {
    return !has_reviewable_content(question.state, question.asset,
                                   load_asset_now(question.state, now(), question.asset));
}

State Simulation::state_by_order() const {
    return std::ranges::all_of(steps, [](const Step& step) { return step.state == State::kDone; })
               ? State::kReady
               : State::kLater;
}

Verdict Simulation::try_now(const Step& step, const wire::Operation& move) const {
    Overlay present(question.state);
    contracts::RuleBook book;
    Context context = now();
    context.rule_book = &book;
    while (true) {
        Verdict verdict = carry_out(present, context, signers_of(step), move);
        const auto unmet = verdict.refused()
                               ? book.set_aside(fact_value(verdict.refusal().facts, "requirement"))
                               : nullptr;
        if (!unmet || !hides(unmet->row)) {
            return verdict;
        }
    }
}

bool Simulation::hides(const wire::RuleRow& row) const {
    const std::string text = row.requirement().when() + ' ' + row.requirement().needs();
    const auto is_named = [&](const char* word) { return text.find(word) != std::string::npos; };
    return hides_sellers_affairs && (is_named("seller") || is_named("sender") || is_named("buyer"));
}

void Simulation::note_requirement(const wire::RuleRow& row, const contracts::Refusal& refusal) {
    // What was found in the present file says nothing about the one that will be sold.
    if (row.requirement().needs().find("$content") != std::string::npos && awaits_content()) {
        return;
    }
    Step step{Kind::kObstacle, State::kBlocked};
    step.refusal = refusal;
    step.sentence = row.title();
    step.detail = fact_value(refusal.would_pass, "command");
    const auto form = contracts::find_row(scratch_, question.block.height, contracts::kFormTable,
                                          fact_value(refusal.would_pass, "form"));
    if (refusal.code == Code::kStatementMissing && form) {
        step.kind = Kind::kStatement;
        step.form = form->key();
        const std::string subject = fact_value(refusal.would_pass, "subject");
        explain_ceiling(question.state, question.block.time, subject, step);
        const bool would_end =
            form->form().ends_on_change() && subject == keys::asset(question.asset);
        step.state = would_end && awaits_content() ? State::kLater : State::kReady;
        step.roles.assign(form->form().signers().begin(), form->form().signers().end());
        if (form->form().review() == wire::REVIEW_KIND_UNSPECIFIED) {
            step.detail = with_person_option(attest_command(*form, subject, ""));
        }
    }
    // The listing and an order may each have a row for the same statement.
    const auto asks_the_same = [&](const Step& other) {
        return other.kind == Kind::kStatement && other.detail == step.detail;
    };
    if (step.kind != Kind::kStatement || std::ranges::none_of(steps, asks_the_same)) {
        steps.push_back(std::move(step));
    }
}

// The rules name one unmet requirement at a time. Setting each aside in turn finds them all.
Verdict Simulation::without_requirements(const Check& attempt) {
    Context context = now();
    context.time = TimeMs{time_ms()};
    context.operation_index = static_cast<std::uint32_t>(steps.size());
    context.rule_book = &book_;
    Verdict verdict = attempt(scratch_, context);
    for (int round = 0; round < kUnmetRequirementsMax && verdict.refused(); ++round) {
        const auto unmet = book_.set_aside(fact_value(verdict.refusal().facts, "requirement"));
        if (!unmet) {
            break;
        }
        if (!hides(unmet->row)) {
            note_requirement(unmet->row, verdict.refusal());
        }
        verdict = attempt(scratch_, context);
    }
    return verdict;
}

std::string Simulation::play(Step step, const wire::Operation& move) {
    if (const auto own = std::ranges::find(step.by, question.reader); own != step.by.end()) {
        std::rotate(step.by.begin(), own, own + 1);
    }
    // SECURITY: a refusal may rest on secret grants and statements, so outsiders try only their own steps.
    if (step.by.empty() ||
        (question.insight == Insight::kPublic && step.by.front() != question.reader)) {
        halt(std::move(step));
        return {};
    }
    const Verdict present = try_now(step, move);
    const bool is_early = present.refused() && present.refusal().code == Code::kNoticeOpen;
    step.state = is_early ? State::kWaiting : State::kLater;
    waited_until_ms_ = std::max(waited_until_ms_, step.not_before_ms);
    std::string subject;
    if (!is_halted_) {
        const std::size_t earlier = steps.size();
        const Verdict verdict =
            without_requirements([&](const ReadView& /*state*/, const Context& context) {
                return carry_out(scratch_, context, signers_of(step), move, &subject);
            });
        if (verdict.refused()) {
            step.state = State::kBlocked;
            step.refusal = verdict.refusal();
            is_halted_ = true;
        } else if (steps.size() > earlier) {
            step.state = State::kLater;
        }
    }
    if (present.passed()) {
        step.state = State::kReady;
        step.refusal.reset();
    }
    steps.push_back(std::move(step));
    return subject;
}

void Simulation::assume(Step step, const std::function<void(wire::AssetRecord&)>& effect) {
    if (step.state == State::kDone) {
        step.state = state_by_order();
    }
    steps.push_back(std::move(step));
    wire::AssetRecord record = load_asset_now(scratch_, now(), question.asset);
    effect(record);
    contracts::store(scratch_, keys::asset(question.asset), record);
}

void Simulation::halt(Step step) {
    if (step.state == State::kDone) {
        const bool is_early = step.not_before_ms > question.block.time.value;
        step.state = is_early ? State::kWaiting : state_by_order();
    }
    steps.push_back(std::move(step));
    is_halted_ = true;
}

bool Simulation::require(const Check& check) {
    if (is_halted_) {
        return false;
    }
    const Verdict verdict =
        question.insight == Insight::kPublic ? check(scratch_, now()) : without_requirements(check);
    if (verdict.refused()) {
        halt({.state = State::kBlocked, .refusal = verdict.refusal()});
    }
    return verdict.passed();
}

}  // namespace sanquan::steps
