// Goal: a line moves money only when nothing about it is in doubt. Method: two members, three payouts, one line at a time.
#include "client/bank/matcher.h"

#include "client/bank/values.h"
#include "ledger/base/amount.h"
#include "ledger/model/payment_reference.h"
#include "tests/support/catch.h"

namespace sanquan::bank {
namespace {

struct MatchedMarket {
    MatchedMarket() {
        wire::Text names;
        names.set_zh("青山（昆明）茶业有限公司");
        names.set_en("Hill Tea Co., Ltd.");
        matcher.add_member("X-TEA", names);
        names.Clear();
        names.set_en("Mill");
        matcher.add_member("X-MILL", names);
        matcher.add_account("X-MILL", "222222");
        for (const char* seed : {"a", "b", "c"}) {
            matcher.add_payout(payout_id(seed), {wire::PAYOUT_FILED, 300, 1, "Mill", "222222"});
        }
    }

    // The cause of waiting, the member credited, or the kind.
    std::string judged(std::int64_t amount, const char* name, const char* account,
                       const std::string& remark, LineMark mark = LineMark::kNone) {
        line.day = text_of_day(day);
        line.amount = amount;
        line.name = name;
        line.account = account;
        line.remark = remark;
        line.mark = mark;
        const Verdict verdict = matcher.judge(line);
        entry.set_line(entry.line() + 1);
        entry.set_change(amount);
        *entry.mutable_meaning() = verdict.meaning;
        matcher.add_line(entry, name);
        const std::string words = verdict.cause + verdict.meaning.member();
        return words.empty() ? wire::LineKind_Name(verdict.meaning.kind()) : words;
    }

    Matcher matcher;
    StatementLine line;
    wire::BookLine entry;
    std::uint32_t day = 20'000;
    std::string tea = payment_reference("X-TEA");
};

TEST_CASE_METHOD(MatchedMarket, "a deposit needs an identity and the name", "[bank]") {
    CHECK(judged(5, "青山(昆明)茶业有限公司", "", "货款" + tea) == "X-TEA");
    CHECK(judged(5, "HILL TEA CO LTD", "", "sq " + tea.substr(2, 5) + ' ' + tea.substr(7)) ==
          "X-TEA");
    CHECK(judged(5, "Mill", "222 222", "") == "X-MILL");
    CHECK(judged(5, "Mill", "999999", "") == "unidentified");
    CHECK(judged(5, "青山茶业", "", tea) == "name_differs");
    CHECK(judged(5, "", "222222", "") == "name_missing");
    CHECK(judged(5, "Mill", "222222", tea) == "several_members");
    CHECK(judged(5, "Mill", "", tea + ", " + payment_reference("X-MILL")) == "several_members");
    CHECK(judged(5, "Stranger", "", "", LineMark::kInterest) == "unidentified");
    CHECK(judged(5, "", "", "", LineMark::kInterest) == "LINE_OWN");
    tea[4] = tea[4] == '0' ? '1' : '0';
    CHECK(judged(5, "Hill Tea Co., Ltd.", "", tea) == "unidentified");
    matcher.add_missing_account("X-TEA");
    CHECK(judged(5, "Hill Tea Co., Ltd.", "111111", "") == "account_file_missing");
}

TEST_CASE_METHOD(MatchedMarket, "a payout is confirmed once and returned once", "[bank]") {
    const std::string id = payout_id("a");
    CHECK(judged(300, "Mill", "222222", id) == "payout_differs");
    CHECK(judged(-301, "Mill", "222222", id) == "payout_differs");
    CHECK(judged(-300, "Mill", "999999", id) == "payout_differs");
    CHECK(judged(-2, "", "", id, LineMark::kCharge) == "LINE_OWN");
    CHECK(judged(-300, "Mill", "222222", id) == "LINE_PAYOUT");
    CHECK(judged(-300, "Mill", "222222", id) == "paid_twice");
    CHECK(judged(300, "Stranger", "999999", id) == "payout_differs");
    CHECK(judged(300, "Mill", "222222", id) == "LINE_PAYOUT_RETURNED");
    CHECK(judged(300, "Mill", "222222", id) == "payout_differs");
}

TEST_CASE_METHOD(MatchedMarket, "a bank may drop remarks, or debit a batch at once", "[bank]") {
    CHECK(judged(-300, "Mill", "222222", "") == "LINE_PAYOUT");
    CHECK(judged(300, "Mill", "222222", "", LineMark::kReturn) == "LINE_PAYOUT_RETURNED");
    CHECK(judged(300, "Mill", "222222", "", LineMark::kReturn) == "unknown_return");
    CHECK(judged(-600, "Stranger", "999999", "") == "unknown_debit");
    CHECK(judged(-600, "", "", "") == "LINE_PAYOUT");
    CHECK(entry.meaning().payouts_size() == 2);
    CHECK(judged(-300, "Mill", "222222", "") == "unknown_debit");
}

TEST_CASE_METHOD(MatchedMarket, "a reversal finds its line", "[bank]") {
    CHECK(judged(7, "Stranger", "", "") == "unidentified");
    CHECK(judged(7, "Mill", "222222", "") == "X-MILL");
    CHECK(judged(-7, "Stranger", "", "", LineMark::kReversal) == "LINE_REVERSAL");
    CHECK(entry.meaning().reverses() == 1);
    CHECK(judged(-7, "Mill", "", "", LineMark::kReversal) == "reversed_deposit");
    CHECK(judged(-7, "Mill", "", "", LineMark::kReversal) == "unknown_return");
}

TEST_CASE_METHOD(MatchedMarket, "what was credited by hand is not credited again", "[bank]") {
    wire::CreditRecord credit;
    credit.set_member("X-MILL");
    credit.mutable_money()->set_amount(Amount(40).encode());
    credit.set_time_ms(day * 86'400'000ULL);
    matcher.add_hand_credit("B7", credit);
    CHECK(judged(40, "Mill", "222222", "") == "credited_by_hand");
    CHECK(judged(41, "Mill", "222222", "") == "X-MILL");
    line.serial = "B7";
    day += 30;
    CHECK(judged(40, "Mill", "222222", "") == "X-MILL");
    day -= 30;
    CHECK(judged(40, "Mill", "222222", "") == "LINE_BY_HAND");
}

}  // namespace
}  // namespace sanquan::bank
