// Goal: an operation that somebody adds later cannot move money in a way that a repeat would move it again.
// Method: the test writes what such an operation would write, and hands that to the door.
#include "contracts/core/checks.h"
#include "contracts/money/balances.h"
#include "contracts/postconditions/doors.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {

TEST_CASE("The door for payments refuses money that moves without a reference",
          "[contracts][payment]") {
    World world;
    const Context context = world.context();
    Overlay& overlay = world.state();
    const wire::Operation operation;
    Outcome outcome;
    overlay.begin();
    const Overlay::Position start = overlay.position();
    const auto judge = [&] {
        Passage passage(operation, context, overlay, start, outcome);
        return pass_payment_door(passage);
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
