// Decides whether a signed statement bars operations, and until when. It does so if a requirement
// forbids such a statement, or if it is unfavourable where a requirement needs a favourable one. No
// form is named here, so this also works for the forms that a network adds.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "contracts/core/contract.h"
#include "contracts/policy/requirement_syntax.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan::contracts {

enum class StopEffect : std::uint8_t {
    kNone,
    kProhibition,  // a requirement of the kind "no …" reads it
    kFinding,      // it contradicts a statement that a requirement asks for
};

// A statement that stands in the way of a requirement now.
struct StatementStop {
    wire::StatementRecord statement;
    policy::Need need = policy::Need::kStatement;
    std::uint64_t until_ms = 0;  // kNoStopEnd: until it is answered
};

// The effect that the statement has on any operation that meets the requirement. A withdrawal of consent has none here,
// because no appeal and no term may overrule the person.
StopEffect stop_effect(const ReadView& view, const Context& context,
                       const wire::StatementRecord& statement);

// The forms that some requirement in force names.
std::set<std::string> required_forms(const ReadView& view, const Context& context);

// Whether a comparison grades the subject, as `risk neq high` does. Others choose the statements that are relevant.
bool is_grading(const wire::Form& form, const policy::Requirement& requirement,
                const policy::Comparison& comparison);
// Whether the statement is negative, or has a value that fails such a comparison.
bool is_adverse(const wire::Form& form, const policy::Requirement& requirement,
                const wire::StatementRecord& statement);

// The time, in milliseconds, at which the stop ends if nobody acts. It may be in the past.
std::uint64_t stop_end(const ReadView& view, const Context& context,
                       const wire::StatementRecord& statement, StopEffect effect);

// The answer to this question that still awaits an office.
std::optional<wire::PendingAnswer> find_pending_answer(const ReadView& view, TimeMs now,
                                                       const wire::StatementRecord& question);
// Changes how long that answer waits. A time that has come removes it.
void set_pending_answer(Overlay& overlay, TimeMs now, const wire::StatementRecord& question,
                        std::uint64_t until_ms, bool rejected = false);

// Makes later sales look for stops on the subject.
void watch_subject(Overlay& overlay, TimeMs now, ByteView subject);
// The same for the statement's subject and for the owners of its asset.
void watch_statement(Overlay& overlay, TimeMs now, const wire::StatementRecord& statement);

// The refusal of an operation that the stop is in the way of.
Verdict refuse_stopped(const StatementStop& stop);

}  // namespace sanquan::contracts
