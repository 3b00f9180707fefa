// Goal: a table for `sell` gives the terms that its author meant, a question, or a refusal that names the cell.
// Method: tables of spellings, each read as the only row of a file.
#include "client/import/offers/offer_table.h"

#include <array>
#include <catch2/catch.hpp>

#include "client/import/offers/offer_columns.h"

namespace sanquan::imports {
namespace {

Result<Offers> offers_in(const std::string& csv, OfferKind kind = OfferKind::kSale) {
    SANQUAN_TRY_ASSIGN(const auto sheets, read_sheets(csv, "", {}));
    SANQUAN_TRY_ASSIGN(const auto table, find_offer_table(sheets, "", {}, kind));
    const auto exponent_of = [](const std::string& code) {
        return code == "CNY" || code == "USD" ? Result<unsigned>(2U)
                                              : fail(Code::kBadAmount, "no currency " + code);
    };
    return read_offers(
        table, {"t.csv", exponent_of, [](const std::string& name) { return name == "sum"; }, kind},
        {});
}

// Each case has headings, cells, and a part of the options, the doubts or the refusal.
void check_offers(const std::vector<std::array<const char*, 3>>& cases,
                  OfferKind kind = OfferKind::kSale) {
    for (const auto& [headings, cells, expected] : cases) {
        const auto offers = offers_in(fmt::format("file;{}\nfog.csv;{}\n", headings, cells), kind);
        std::string said = offers ? "[" : offers.error().context;
        if (offers) {
            for (const auto& [option, value] : offers->rows.at(0).choices) {
                said += fmt::format("{}{}={}", said.size() > 1 ? " " : "", option, value);
            }
            said += offers->doubts.empty() ? "]" : "? " + offers->doubts.front();
        }
        CAPTURE(headings, cells);
        CHECK_THAT(said, Catch::Contains(expected) && !Catch::Contains("--currency") &&
                             !Catch::Contains("--decimal"));
    }
}

TEST_CASE("an inventory never opens a row in doubt", "[offers]") {
    check_offers(
        {{"开放属性;开放条件;浏览量", "无条件开放;无条件开放;7", "[way=open]"},
         {"开放类型;开放条件", "依申请开放;仅限科研", "[conditions=仅限科研 way=application]"},
         {"opening", "On application", "[way=application]"},
         {"开放属性;共享对象", "无条件共享;交通局", "[share-with=交通局 way=shared]"},
         {"share_with", "roads", "[share-with=roads way=shared]"},
         {"开放属性;开放条件", "无条件开放;仅限科研", "bind nobody"},
         {"开放属性", "待定", "write open"},
         {"开放属性;是否涉密", "无条件开放;是", "may restrict"},
         {"对外公开情况", "内部", "may restrict"}},
        OfferKind::kProvision);
}

TEST_CASE("an inventory's closed rows, and those without a file, are left out", "[offers]") {
    const auto offers = offers_in("文件,开放属性\na.csv,不予开放\n,无条件开放\nb.csv,无条件开放\n",
                                  OfferKind::kProvision);
    REQUIRE(offers);
    REQUIRE(offers->rows.size() == 1);
    CHECK(offers->rows.front().file == "b.csv");
    CHECK(offers->remarks.size() == 2);
}

TEST_CASE("a term is read as people write it", "[offers]") {
    check_offers({{"term", "45d", "[term=45d]"},
                  {"期限", "４５ 天", "[term=45d]"},
                  {"期限", "两年", "[term=730d]"},
                  {"期限", "半年", "[term=180d]"},
                  {"期限", "半个月", "[term=15d]"},
                  {"期限", "十二个月", "[term=365d]"},
                  {"期限", "一年半", "[term=545d]"},
                  {"期限", "1年6个月", "[term=545d]"},
                  {"term", "1.5 Years", "[term=545d]"},
                  {"term", "two weeks", "[term=14d]"},
                  {"term", "30-day", "[term=30d]"},
                  {"term", "1,095 days", "[term=1095d]"},
                  {"term", "36h", "[term=36h]"},
                  {"期限（天）", "45.0", "[term=45d]"},
                  {"期限（天）", "1年", "[term=365d]"},
                  {"有效期/月", "3", "[term=90d]"},
                  {"term_years", "1", "[term=365d]"},
                  {"term", "3m", "term=90d? t.csv, row 2, term \"3m\": m is read as months"},
                  {"term (minutes)", "3m", "term=3m?"},
                  {"term", "1h30m", "term=90m?"},
                  {"term", "12 hours", "less than a day"},
                  {"期限", "永久", "must end"},
                  {"term (working days)", "5", "with its unit"}});
    for (const char* cell : {"45", "0d", "-5d", "3-6 months", "1y-2y", "2027年1月", "2027-01-31",
                             "三五天", "一百五天", "days", "99999999999999999999d"}) {
        check_offers({{"term", cell, "with its unit"}});
    }
}

TEST_CASE("a count is read as people write it", "[offers]") {
    check_offers({{"uses", "2,500", "[uses=2500]"},
                  {"uses", "2 500 times", "[uses=2500]"},
                  {"uses", "2.500,00", "[uses=2500]"},
                  {"uses", "25.0", "[uses=25]"},
                  {"uses", "5k", "[uses=5000]"},
                  {"次数", "1.5万次", "[uses=15000]"},
                  {"次数", "三百次", "[uses=300]"},
                  {"次数（万次）", "2", "[uses=20000]"},
                  {"次数（万次）", "2万", "[uses=20000]"},
                  {"次数", "不限", "[uses=0]"},
                  {"uses (optional)", "7", "[uses=7]"},
                  {"次数（万次）", "500次", "not the cell's"},
                  {"uses (x1000)", "2", "unit is unknown"},
                  {"次数/天", "100", "whole term"}});
    for (const char* cell :
         {"2.5", "2.000", "-1", "100/day", "1E+06", "many", "99999999999999999亿"}) {
        check_offers({{"uses", cell, "whole number"}});
    }
}

TEST_CASE("an offer's price keeps its unit, and a doubtful one is questioned", "[offers]") {
    check_offers({{"price_wan", "1.5", "[price=1500000:CNY]"},
                  {"价格;单位", "1.5;万元", "[price=1500000:CNY]"},
                  {"usdPrice", "2", "[price=200:USD]"},
                  {"eth_price", "2", "no currency ETH"},
                  {"cost_price", "2", "unknown column"},
                  {"price", "$2", "row 2, price \"$2\": the currency is unclear"},
                  {"price", "1,200", "decimal sign"},
                  {"price", "2.00:CNY", "[price=2.00:CNY]"},
                  {"price", "200:CNY", "with a colon"},
                  {"单价;次数", "0.2;300", "price of one use"},
                  {"单价;次数", "20;1", "[price=2000:CNY uses=1]"},
                  {"价格;次数", "20;300", "[price=2000:CNY uses=300]"},
                  {"价格", "2\n注：单位为万元", "another unit"}});
}

TEST_CASE("series, placeholders and rounded codes in a table of offers", "[offers]") {
    check_offers(
        {{"更新频率;历史版次;套餐", "每日;1年;包月", "[history=365d plan=包月 updates=每日]"},
         {"updates;history", "never;", "[]"},
         {"price;title;uses", "暂无;N/A;-", "[]"},
         {"title", "Fo\u200Bg", "[title=Fog]"},
         {"级别", "待定", "[level=待定]"},
         {"identifier", "4.40305E+17", "looks rounded"}});
}

TEST_CASE("totals and notes are skipped, but no file is", "[offers]") {
    const auto offers =
        offers_in("title,file,price\nTotal,a.csv,1\nB,sum,2\n合计,,3\n,共2项,3\n制表人：李明\n")
            .value();
    CHECK(offers.rows.size() == 2);
    CHECK_THAT(offers.remarks.at(0), Catch::Contains("row 4 (and 2 more): skipped"));
    CHECK_THAT(offers_in("title,file,price\nFog,,1\n").error().context,
               Catch::Contains("name a file"));
}

}  // namespace
}  // namespace sanquan::imports
