#include "contracts/parties/frozen_sender.h"

#include "contracts/core/operation_rows.h"

namespace sanquan::contracts {
namespace {

// A period for appeal runs during a freeze, so an office could otherwise freeze an owner and make its own ruling final.
bool passes_freeze(const wire::AppealObjection& /*appeal*/, const Context& context) {
    return context.has(Change::kStopsEnd);
}

bool passes_freeze(const wire::MakeStatement& statement, const Context& /*context*/) {
    return statement.form() == "dispute-appeal";
}

// A seller that has claimed everything only returns the rest of the buyer's deposit.
bool passes_freeze(const wire::CloseMeter& closing, const Context& /*context*/) {
    return closing.all_claimed();
}

// The wait for a new account runs during a freeze, so the member must be able to withdraw the change.
bool passes_freeze(const wire::RegisterAccount& change, const Context& /*context*/) {
    return change.account().empty();
}

// The office that replaces keys can also freeze, and must not silence the objection.
bool passes_freeze(const wire::CancelDraft& /*objection*/, const Context& context) {
    return context.has(Change::kRecoveriesContested);
}

}  // namespace

bool may_send_while_frozen(const wire::Operation& operation, const Context& context) {
    return visit_message(operation, false, [&]<typename Message>(const Message& message) {
        if constexpr (columns::Of<Message>::kFrozen == columns::kFrozenSometimes) {
            return passes_freeze(message, context);
        } else {
            return columns::Of<Message>::kFrozen == columns::kFrozenAlways;
        }
    });
}

}  // namespace sanquan::contracts
