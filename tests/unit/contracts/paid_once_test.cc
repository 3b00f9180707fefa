// Goal: an operation that somebody adds later cannot move money in a way that a repeat would move it again.
// Method: the test writes what such an operation would write, and hands that to the postcondition.
#include "contracts/core/checks.h"
#include "contracts/money/balances.h"
#include "contracts/postconditions/postconditions.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {

TEST_CASE("The postcondition for payments refuses money that moves without a reference",
          "[contracts][payment]") {
    World world;
    const Context context = world.context();
    Overlay& overlay = world.state();
    const wire::Operation operation;
    Outcome outcome;
    overlay.begin();
    const Overlay::Position start = overlay.position();
    const auto judge = [&] {
        WriteSet writes(operation, context, overlay, start, outcome);
        return check_payment_postcondition(writes);
    };
    CHECK(judge().passed());

    credit(overlay, "US", "CNY", Amount(1));
    const Verdict verdict = judge();
    REQUIRE(verdict.refused());
    CHECK(verdict.refusal().code == Code::kPaymentRepeatable);

    use_reference(overlay, context, "gift", "r", "US");
    CHECK(judge().passed());
    overlay.rollback();
}

}  // namespace sanquan::contracts::testing
