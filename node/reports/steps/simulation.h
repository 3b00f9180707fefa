// Runs the missing operations of one asset through the contracts, on a scratch copy of the state, and notes a step for each.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/policy/rule_book.h"
#include "ledger/state/overlay.h"
#include "node/reports/steps/steps.h"

namespace sanquan::steps {

class Simulation {
  public:
    using Check = std::function<contracts::Verdict(const ReadView&, const contracts::Context&)>;

    explicit Simulation(const Question& asked) : question(asked), scratch_(asked.state) {}

    // The asset after the steps so far, with the verdicts that reach it from elsewhere.
    [[nodiscard]] wire::AssetRecord asset() const;
    [[nodiscard]] const ReadView& scratch() const { return scratch_; }
    // The present, as `party` meets it; `party` must outlive the context.
    [[nodiscard]] contracts::Context as(const std::string& party) const;
    [[nodiscard]] contracts::Context now() const { return as(question.reader); }
    // The time after the steps so far, which may have waited for the public notice.
    [[nodiscard]] std::uint64_t time_ms() const;
    // Whether a step will give the asset new content, which ends every review and many statements.
    [[nodiscard]] bool awaits_content() const;
    // The known offices that `admits`.
    [[nodiscard]] std::vector<std::string> offices(
        const std::function<bool(const contracts::Context&)>& admits) const;

    void done(Kind kind) { steps.push_back({kind}); }
    // Notes the step and plays `move`, which the first of `step.by` sends. Owners sign together.
    // Returns what the move created, or nothing when it was not played.
    std::string play(Step step, const wire::Operation& move);
    // Notes a step that needs facts or signers from outside, and writes its effect.
    void assume(Step step, const std::function<void(wire::AssetRecord&)>& effect);
    // Notes a step whose outcome nobody can foresee. Later steps are then listed without being played.
    void halt(Step step);
    // Notes whatever `check` still refuses after the steps so far, and says whether it passes.
    bool require(const Check& check);

    const Question& question;
    std::vector<Step> steps;
    // SECURITY: an owner can name anybody as its seller, and must not probe that party's statements so.
    bool hides_sellers_affairs = false;

  private:
    contracts::Verdict without_requirements(const Check& attempt);
    void note_requirement(const wire::RuleRow& row, const contracts::Refusal& refusal);
    [[nodiscard]] bool hides(const wire::RuleRow& row) const;
    [[nodiscard]] State state_by_order() const;
    [[nodiscard]] contracts::Verdict try_now(const Step& step, const wire::Operation& move) const;

    Overlay scratch_;
    contracts::RuleBook book_;  // without the requirements that already have a step
    std::set<std::string> no_signers_;
    std::uint64_t waited_until_ms_ = 0;
    bool is_halted_ = false;
};

// Whether the content is there, and need not change before it is sold.
bool has_reviewable_content(const ReadView& view, const std::string& code,
                            const wire::AssetRecord& asset);

}  // namespace sanquan::steps
