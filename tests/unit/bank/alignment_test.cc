// Goal: whatever part of an account's history a statement shows, exactly its unbooked lines count as new.
// Method: small chains, and every window of a longer one.
#include "client/bank/alignment.h"

#include <vector>

#include "client/bank/values.h"
#include "tests/support/catch.h"

namespace sanquan::bank {
namespace {

using DatedChanges = std::vector<std::pair<std::uint32_t, std::int64_t>>;
constexpr std::uint32_t kAlignedDay = 20'000;

// The account opened with 1000 on day 1.
Result<Alignment> aligned(const DatedChanges& booked, std::int64_t opening,
                          const DatedChanges& shown) {
    wire::CustodyRecord head;
    head.mutable_terms()->set_opening(1000);
    head.mutable_terms()->set_day(kAlignedDay + 1);
    head.set_balance(1000);
    head.set_day(kAlignedDay + 1);
    head.set_lines(booked.size());
    std::vector<wire::BankLineRecord> lines;
    for (const auto& [day, change] : booked) {
        head.set_day(kAlignedDay + day);
        head.set_balance(head.balance() + change);
        wire::BookLine& entry = *lines.emplace_back().mutable_entry();
        entry.set_day(head.day());
        entry.set_change(change);
        entry.set_balance(head.balance());
    }
    Statement statement;
    statement.last_day = text_of_day(kAlignedDay + 9);
    for (const auto& [day, change] : shown) {
        StatementLine& line = statement.lines.emplace_back();
        line.row = statement.lines.size();
        line.day = text_of_day(kAlignedDay + day);
        line.amount = change;
        line.balance = opening += change;
    }
    statement.closing = opening;
    return align(statement, head, lines, Session());
}

std::string misalignment(const Result<Alignment>& result) {
    return result ? "" : to_string(result.error());
}

TEST_CASE("every window of the history is placed, or refused for its gap", "[bank]") {
    const DatedChanges all = {{1, 500}, {1, 500}, {1, -300}, {2, 70}, {2, 500}, {5, 500}, {5, -1}};
    for (int booked = 0; booked <= 7; ++booked) {
        std::int64_t opening = 1000;
        for (int first = 0; first < 7; opening += all.begin()[first++].second) {
            for (int end = first + 1; end <= 7; ++end) {
                CAPTURE(booked, first, end);
                const auto place = aligned({all.begin(), all.begin() + booked}, opening,
                                           {all.begin() + first, all.begin() + end});
                if (first > booked) {
                    CHECK(misalignment(place).starts_with("BALANCE_JUMPS"));
                } else {
                    CHECK(place.value().known ==
                          static_cast<std::size_t>(std::min(end, booked) - first));
                }
            }
        }
    }
}

TEST_CASE("a balance that recurs leads to no second credit", "[bank]") {
    const DatedChanges circle = {{1, 500}, {1, -500}};
    CHECK(aligned(circle, 1000, {{1, 500}}).value().known == 1);
    CHECK(aligned(circle, 1000, {{1, 500}, {1, -500}, {1, 500}}).value().known == 2);
    CHECK(aligned(circle, 1000, {{1, -500}, {1, 500}, {1, 9}}).value().known == 2);
    CHECK_FALSE(aligned(circle, 1000, {{1, 9}, {1, 500}, {1, -500}}));
    CHECK(aligned(circle, 1000, {{1, 9}}).value().known == 0);
    CHECK(aligned(circle, 1000, {{2, 500}, {2, -500}}).value().known == 0);
}

TEST_CASE("lines before the opening are left out", "[bank]") {
    CHECK(aligned({}, 900, {{0, 100}, {1, 5}}).value().before == 1);
    const Alignment midday = aligned({{1, 5}}, 900, {{1, 100}, {1, 5}, {1, 6}}).value();
    CHECK((midday.before == 1 && midday.known == 1));
    CHECK(misalignment(aligned({}, 900, {{1, 5}})).find("bank open --balance 9.00") !=
          std::string::npos);
}

TEST_CASE("a contradiction names its row, and a quiet day keeps the balance", "[bank]") {
    const DatedChanges booked = {{1, 5}, {1, 6}, {2, 7}};
    CHECK(
        misalignment(aligned(booked, 1000, {{1, 5}, {1, 8}})).starts_with("LINE_MISMATCH: row 2"));
    CHECK(misalignment(aligned(booked, 1018, {{1, 5}})).starts_with("LINE_MISMATCH: row 1"));
    CHECK(aligned(booked, 1018, {}));
    CHECK(misalignment(aligned(booked, 1019, {})).starts_with("BALANCE_JUMPS"));
}

}  // namespace
}  // namespace sanquan::bank
