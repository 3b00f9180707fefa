// Decides requirements for the operands of one operation. It fails closed: what is unknown makes a requirement apply, and never meets one.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "contracts/policy/operands.h"
#include "contracts/policy/requirement_syntax.h"
#include "contracts/policy/statement_stops.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::policy {

// Says which statements count as stops. An empty one counts all.
using StopFilter = std::function<bool(const wire::StatementRecord&)>;

class RequirementCheck {
  public:
    // All checks together read at most `reads_max` statements, indexes, sums and codes.
    RequirementCheck(const ReadView& view, const Context& context, Operands& operands,
                     std::size_t reads_max)
        : view_(view), context_(context), operands_(operands), reads_max_(reads_max) {}

    Verdict check(const Requirement& requirement);
    // The statements that stand in its way, whether or not a favourable one exists (requirement_stops.cc).
    std::vector<StatementStop> stops(const Requirement& requirement, const StopFilter& counts);

  private:
    bool may_read() { return ++reads_ <= reads_max_; }
    Values subjects(const Term& term);
    // These two return a view of the operands or of the row where they can, and otherwise of `room`.
    ValuesView values(const Term& term, Values& room);
    const Bounds& bounds(const Comparison& comparison, Bounds& room);
    Values field_values(const wire::StatementMark& mark, const std::string& field);
    Truth decide(const Comparison& comparison, const std::string& value, const Bounds& right);
    bool any_holds(const Comparison& comparison, ValuesView left, bool if_unknown);
    bool all_hold(const Comparison& comparison);
    std::vector<wire::StatementMark> candidates(const Requirement& requirement,
                                                const std::string& name,
                                                const std::string& subject);
    bool is_question_of_other_sector(const wire::StatementMark& mark);
    std::optional<wire::StatementMark> find(const Requirement& requirement, const std::string& form,
                                            const std::string& subject);
    Verdict check_statements(const Requirement& requirement, const std::string& subject);
    std::optional<StatementStop> find_stop(const Requirement& requirement,
                                           const std::string& subject, const StopFilter& counts);
    Verdict check_stops(const Requirement& requirement, const std::string& subject);
    Verdict check_listed(const Requirement& requirement);
    bool applies(const Requirement& requirement);
    Verdict check_need(const Requirement& requirement);

    const ReadView& view_;
    const Context& context_;
    Operands& operands_;
    std::size_t reads_max_;
    std::size_t reads_ = 0;
};

}  // namespace sanquan::contracts::policy
