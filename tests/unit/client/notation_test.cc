// Goal: money, times and tables cannot be misread or mistyped. Method: worked examples, seeded round trips, and a walk
// over the schema for missing Chinese words.
#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <random>
#include <sstream>

#include "client/api/answers.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/shell/fact_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/typed_yuan.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::cli {

TEST_CASE("amounts and times are read back as they are shown", "[cli][notation]") {
    std::mt19937_64 random(1);
    for (unsigned i = 0; i < 1'000; ++i) {
        const Amount amount = Amount(random() >> (1 + i % 63)).times(random() >> (i % 64)).value();
        CHECK(parse_decimal(decimal_text(amount.to_string(), i % 19), i % 19).value() == amount);
        const TimeMs time{random() % 250'000'000'000'000};
        const Zone zone{static_cast<int>(i % 100) * 15 - 720};
        CHECK(parse_zone(zone_text(zone)).value().minutes_east == zone.minutes_east);
        CHECK(parse_time(rfc3339_text(time, zone), {}, DayEdge::kEnd, {}).value() == time);
        CHECK(parse_time(time_text(time, zone), {}, DayEdge::kEnd, {}).value().value ==
              time.value / 1'000 * 1'000);
    }
}

TEST_CASE("a doubtful amount is refused", "[cli][notation]") {
    CHECK(decimal_text("-500000", 2) == "-5,000.00");
    CHECK(decimal_text("2000000000000", 18) == "0.000002");
    for (const char* text : {"", ".5", "5.", "1.250", "12,50", "0,125", "1.2.3", "-1.00", "1e3",
                             "170141183460469231731687303715884105728"}) {
        INFO(text);
        CHECK_FALSE(parse_decimal(text, 2));
    }
}

TEST_CASE("yuan may be typed with a sign or a word", "[cli][notation]") {
    for (const char* text :
         {"300元", "¥300", "￥ 300.00", "３００元", "0.03万元", "人民币300元", "300 yuan"}) {
        CHECK(with_currency_code(text) == "300.00:CNY");
    }
    CHECK(with_currency_code("0.002元") == "0.002:CNY");
    for (const char* text : {"", "元", "300", "300:CNY", "300美元", "$300元", "-300元", "¥-3",
                             ".5元", "3,00元", "3 00元", "3万5元", "¥300:JPY", "300元/月"}) {
        CHECK(with_currency_code(text) == text);
    }
}

TEST_CASE("amounts are spelled as on a cheque", "[cli][notation]") {
    const auto words = [](std::uint64_t fen, bool chinese) {
        return amount_in_words(Amount(fen), "CNY", 2, chinese);
    };
    CHECK(words(5, false) == "five fen");
    CHECK(words(100'012'150, false) == "one million one hundred twenty-one yuan and fifty fen");
    CHECK(words(0, true) == "人民币零元整");
    CHECK(words(5, true) == "人民币伍分");
    CHECK(words(300'805, true) == "人民币叁仟零捌元零伍分");
    CHECK(words(10'020'001'050, true) == "人民币壹亿零贰拾万零壹拾元伍角整");
    const Amount largest = Amount::parse("170141183460469231731687303715884105727").value();
    CHECK(amount_in_words(largest, "JPY", 0, false).starts_with("one hundred seventy undecillion"));
    CHECK(amount_in_words(Amount(1'050), "KWD", 3, false) == "one point zero five KWD");
}

TEST_CASE("dates and relative times follow the zone and the given clock", "[cli][notation]") {
    const TimeMs now = parse_time("2027-01-31T20:00:00Z", {}, DayEdge::kEnd, {}).value();
    const auto read = [&](const char* text, DayEdge edge = DayEdge::kEnd) {
        const auto time = parse_time(text, {}, edge, [&] { return now; });
        return time ? rfc3339_text(*time, Zone{0}) : "refused";
    };
    CHECK(read("2027-01-31") == "2027-01-31T15:59:59.999+00:00");
    CHECK(read("yesterday", DayEdge::kStart) == "2027-01-30T16:00:00.000+00:00");
    CHECK(read("2027-01-31 18:00") == "2027-01-31T10:00:00.000+00:00");
    CHECK(read("+1d") == "2027-02-01T20:00:00.000+00:00");
    for (const char* text : {"", "+", "+5", "2027-02-29", "1969-01-01", "-99999d", "31/01/2027"}) {
        CHECK(read(text) == "refused");
    }
    CHECK(clock_text({UINT64_MAX}, {}) == ">9999-12-30");
}

TEST_CASE("a table fits the terminal and cuts no id or amount", "[cli][notation]") {
    Context context;
    CHECK(table(context, {{"a", "price"}, {"甲", "CNY 5.00"}, {"b", "CNY 15.00"}}) ==
          "a       price\n甲   CNY 5.00\nb   CNY 15.00\n");
    for (context.columns = 30; context.columns < 120; ++context.columns) {
        const std::string text =
            table(context, {{"asset", "seller", "price"},
                            {"全省空气质量逐小时监测数据 (530000S0100000001S)",
                             "The office of rivers and lakes (X-RIVERS)", "CNY 5,000,000.00"}});
        INFO(text);
        std::istringstream lines(text);
        for (std::string line; std::getline(lines, line);) {
            CHECK(display_width(line) <= context.columns);
        }
        for (const char* whole : {"530000S0100000001S", "X-RIVERS", "CNY 5,000,000.00"}) {
            CHECK(text.find(whole) != std::string::npos);
        }
    }
}

TEST_CASE("no amount in a receipt is shown a hundred times too large", "[cli][notation]") {
    Context context;
    context.directory().learn(
        api::fake<api::Tables>(boost::json::parse(R"({"currencies": {"CNY": 2}})").as_object()));
    const auto result = boost::json::parse(R"({"facts": [
        {"name": "OWNER X-A", "value": "CNY 297"}, {"name": "payAmount", "value": "5 CNY"},
        {"name": "constraint", "value": "payAmount eq 500 CNY"}, {"name": "total", "value": "7"},
        {"name": "reference", "value": "CNY 1"}]})");
    CHECK(fact_lines(context, result.as_object(), "facts", 0) ==
          "OWNER X-A = CNY 2.97\npayAmount = CNY 0.05\nconstraint = payAmount eq CNY 5.00\n"
          "total = 7 (minor units)\nreference = CNY 1\n");
}

TEST_CASE("what users wrote is neither translated nor obeyed", "[cli][notation]") {
    Context context;
    context.chinese = true;
    CHECK(record_text(context,
                      boost::json::parse(
                          R"({"status": "LISTED", "reason": "LISTED", "buyer": "\u001b[2J"})"),
                      0) == "状态: 已挂牌\n理由: LISTED\n买方: \\u{1b}[2J\n");
}

TEST_CASE("every field and value of operations and records has a Chinese name", "[cli][notation]") {
    Context context;
    context.chinese = true;
    for (const std::string name :
         {"transaction", "operations_asset", "operations_market", "operations_party", "state_asset",
          "state_market", "state_party", "operations_policy", "state_policy", "edition", "holding",
          "bank", "invoice"}) {
        const auto* file = google::protobuf::DescriptorPool::generated_pool()->FindFileByName(
            "ledger/codec/" + name + ".proto");
        REQUIRE(file != nullptr);
        for (int i = 0; i < file->message_type_count(); ++i) {
            for (int k = 0; k < file->message_type(i)->field_count(); ++k) {
                const std::string label =
                    field_label(context, file->message_type(i)->field(k)->name());
                INFO("ledger/display/words/records.tsv lacks " << label);
                CHECK(
                    std::ranges::none_of(label, [](char one) { return one >= 'a' && one <= 'z'; }));
            }
        }
        for (int i = 0; i < file->enum_type_count(); ++i) {
            for (int k = 1; k < file->enum_type(i)->value_count(); ++k) {
                const std::string value = file->enum_type(i)->value(k)->name();
                CHECK(word_text(context, value) != value);
            }
        }
    }
}

TEST_CASE("series and editions are told in words", "[cli][notation]") {
    Context context;
    const auto state = [&](const char* edition) {
        return edition_state_text(context,
                                  api::fake<api::Edition>(boost::json::parse(edition).as_object()));
    };
    CHECK(state(R"({"status": "EDITION_PUBLISHED", "state": "OK", "replaces": 12})") ==
          "published, corrects 12");
    CHECK(state(R"({"status": "EDITION_PUBLISHED", "state": "CONTENT_WITHDRAWN"})") ==
          "CONTENT_WITHDRAWN");
    CHECK(
        state(
            R"({"status": "EDITION_STOPPED", "stop": {"appealed_ms": "5"}, "withdrawn_ms": "7"})") ==
        "stopped, appealed, withdrawn");
    const auto series = boost::json::parse(
        R"({"live": true, "frequency": "R/P1W", "editions": 9, "on_time": 7, "late": 1})");
    CHECK(series_text(context, api::fake<api::Series>(series.as_object())) ==
          "updates: weekly, editions: 9, 7 of 8 on time");
    CHECK(frequency_text(context, "") == "irregular");
    CHECK(frequency_text(context, "R/P9D") == "R/P9D");
    context.chinese = true;
    CHECK(frequency_text(context, "R/P1D") == "每日");
}

}  // namespace sanquan::cli
