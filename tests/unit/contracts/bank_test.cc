// What guarantees/bank.table cannot say: check digits, a damaged state, and steps in an order that nobody planned.
#include <google/protobuf/text_format.h>

#include <random>
#include <set>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/payment_reference.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

// A bank and two members who take steps at random. Sums are 1 or 2 fen, so that lines and payouts often fit.
class CarelessBank {
  public:
    explicit CarelessBank(std::uint64_t seed) : random_(seed) {
        run("BANK", "open_custody { currency: 'CNY' account_name: 'n' account_number: '1' }");
        for (const char* member : {"OW1", "OW2"}) {
            run(member, "register_account { currency: 'CNY' account: " + digest_ + "}");
        }
    }

    World& world() { return world_; }
    wire::CustodyRecord head() const { return custody_accounts(world_.state(), "CNY").at(0); }
    std::size_t kinds_accepted() const { return accepted_.size(); }

    void step() {
        const std::string payout = "'" + recent(payouts_) + "' ";
        const std::string money =
            "money { currency: 'CNY' amount: '\\" + std::to_string(1 + below(2)) + "' } ";
        switch (below(10)) {
            case 0:
                run(member(), "request_payout { " + money + "reference: '" +
                                  std::to_string(random_()) + "' }");
                break;
            case 1:
                run("BANK", "file_payouts { currency: 'CNY' file: " +
                                std::to_string(head().files() + 1) + " payouts: " + payout + "}");
                break;
            case 2:
                run(below(2) == 0 ? member() : "BANK",
                    "end_payout { reason: 'r' payout: " + payout + "}");
                break;
            case 3:
                run("BANK", "correct_credit { reason: 'r' " + money +
                                (below(3) == 0 ? "payout: " + payout : "line: " + line()) + "}");
                break;
            case 4:
                run("LG1", "decide_stop { reason: 'r' subject: 'revocation/correction/" +
                               recent(corrections_) + "' }");
                break;
            case 5:
                run("BANK",
                    "resolve_line { currency: 'CNY' line: " + line() + meaning(payout) + "}");
                break;
            default:
                book(payout);
        }
    }

  private:
    std::uint64_t below(std::uint64_t end) { return random_() % end; }
    std::string member() { return below(2) == 0 ? "OW1" : "OW2"; }
    std::string line() { return std::to_string(head().lines() - below(4)) + " "; }
    std::string recent(const std::vector<std::string>& ids) {
        return ids[ids.size() - 1 - below(2)];
    }

    std::string meaning(const std::string& payout) {
        const std::vector<std::string> all{"WAITING",
                                           "OWN",
                                           "BY_HAND",
                                           "SENT_BACK",
                                           "DEPOSIT member: 'OW1'",
                                           "DEPOSIT member: 'OW2'",
                                           "PAYOUT payouts: " + payout,
                                           "PAYOUT_RETURNED payouts: " + payout,
                                           "REVERSAL reverses: " + line()};
        return "meaning { kind: LINE_" + all[below(all.size())] + " }";
    }

    void book(const std::string& payout) {
        const std::int64_t change = static_cast<std::int64_t>(below(5)) - 2;
        run("BANK", "book_line { currency: 'CNY' day: 1 line: " +
                        std::to_string(head().lines() + 1) + " change: " + std::to_string(change) +
                        " balance: " + std::to_string(head().balance() + change) +
                        " payer: " + digest_ + meaning(payout) + "}");
    }

    void run(const std::string& sender, const std::string& step) {
        INFO(step);
        wire::Operation operation;
        REQUIRE(google::protobuf::TextFormat::ParseFromString(step, &operation));
        const Ran ran = world_.run(sender, {"LG2"}, operation);
        REQUIRE(ran.code != Code::kInvariantBreach);
        if (ran.code != Code::kOk) {
            return;
        }
        accepted_.insert(operation.kind_case());
        if (operation.has_correct_credit()) {
            corrections_.push_back(ran.subject);
        }
        for (const Fact& one : ran.facts) {
            if (one.name == "payout") {
                payouts_.push_back(one.value);
            }
        }
    }

    World world_;
    std::mt19937_64 random_;
    std::string digest_ = "'" + Bytes(32, 'd') + "' ";
    std::vector<std::string> payouts_{"none", "none"};
    std::vector<std::string> corrections_{"none", "none"};
    std::set<int> accepted_;
};

}  // namespace

TEST_CASE("a custody account adds up after any steps, and damage to it is found",
          "[contracts][bank]") {
    CarelessBank bank(1);
    World& world = bank.world();
    for (int i = 0; i < 6'000; ++i) {
        bank.step();
        REQUIRE(bank_sum(cover_of(world.state(), world.rules(), world.time(), "CNY").supply()) ==
                bank.head().issued());
    }
    CHECK(bank.kinds_accepted() == 9);
    CHECK(whole_breach_of(world.state()).empty());

    wire::CustodyRecord head = bank.head();
    const auto write = [&](Overlay& state) { store(state, keys::custody("CNY", "BANK"), head); };
    head.set_own(head.own() + 1);
    CHECK(breach_of(world, write).ends_with("has a balance that its sums do not explain"));
    head.set_held(head.held() - 1);
    CHECK(breach_of(world, write).ends_with("disagrees with its lines and payouts"));
    write(world.state());
    CHECK(whole_breach_of(world.state()).find("custody_adds_up") != std::string::npos);
}

TEST_CASE("a payment reference is found in a memo, unless it was mistyped", "[contracts][bank]") {
    const std::string right = payment_reference("X-FERRY");
    CHECK(right == "SQ27626171124458");  // members keep it in their banks' templates
    CHECK(payment_references_in("货款sq " + right.substr(2, 4) + "-" + right.substr(6) + " 2026 " +
                                right) == std::vector{right});
    CHECK(payment_references_in(right.substr(0, right.size() - 1)).empty());
    CHECK(payout_ids_in(right + "TX" + payout_id("1")) == std::vector{payout_id("1")});
    for (std::size_t i = 2; i < right.size(); ++i) {
        std::string typed = right;
        std::swap(typed[i - 1], typed[i]);
        CHECK(payment_references_in(typed).empty() == (typed != right));
        typed = right;
        for (typed[i] = '0'; typed[i] <= '9'; ++typed[i]) {
            CHECK(payment_references_in(typed).empty() == (typed != right));
        }
    }
}

}  // namespace sanquan::contracts::testing
