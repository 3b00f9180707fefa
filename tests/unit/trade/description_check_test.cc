// Goal: a buyer pays for a file that is as described, and keeps its right to complain about any other.
// Method: the scripted ledger shows an inspection of one table, and the scripted seller delivers that table or another.
#include "client/inspect/differences.h"
#include "ledger/crypto/digest.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/buying.h"

namespace sanquan::trade {
namespace {

constexpr const char* kDescribedTable = "gauge,rain\nA,12\nB,13\n";
constexpr const char* kLongerTable = "gauge,rain\nA,12\nB,13\nC,14\n";

struct DescribedBuying : Buying {
    DescribedBuying() {
        seller.bytes = kDescribedTable;
        ledger.content = testing::content_of(seller.bytes).bytes();
        ledger.about["inspections"].emplace_object()["file"] = to_hex(ledger.content);
    }

    boost::json::object& sign(const char* signer, const char* table) {
        auto& one = ledger.about["inspections"].as_object()[signer].emplace_object();
        one["statement"] = "S-1";
        one["made_ms"] = "0";
        one["result"] = inspect::to_json(inspect::inspect_bytes(table));
        return one;
    }

    void offer_sample(const Bytes& sample) {
        ledger.about["has_sample"] = true;
        seller.sample = sample;
        ledger.answers["/v1/access?sample=true&asset=A"]["fingerprint"] =
            hash(buyer.chain().content_hash(), {sample}).hex();
    }
};

std::string told_differences(const char* stated, const char* file, std::uint64_t omitted = 0) {
    const auto counted = inspect::inspect_bytes(file);
    auto claim = inspect::inspect_bytes(stated);
    claim.bytes = counted.bytes;
    std::string text;
    for (const auto& sentence : inspect::differences({}, claim, counted, omitted)) {
        text += sentence;
    }
    return text;
}

TEST_CASE("Each difference from an inspection has its sentence") {
    const std::vector<std::pair<const char*, std::string>> cases{
        {"gauge;rain\r\nB;13\r\nA;12\r\n", ""},
        {kLongerTable, "The number of rows is 3, not 2."},
        {"gauge,rain\nA,12\nA,12\n", "The number of repeated rows is 1, not 0."},
        {"gauge,rain\nA,12\nB,\n", "The number of empty cells in rain is 1, not 0."},
        {"gauge,rain\nA,1.5\nB,2.5\n", "The type of rain is number, not integer."},
        {"gauge,rain\nli@lake.cn,12\nwu@lake.cn,13\n",
         "The number of identifiers in gauge is 2, not 0."},
        {"gauge,wind\nA,12\nB,13\n",
         "The file lacks these columns: rain.The inspection leaves out these columns: wind."},
        {"\x89PNG\r\n\x1a\n\x01\x02", "The file cannot be read as a table."}};
    for (const auto& [file, sentences] : cases) {
        CHECK(told_differences(kDescribedTable, file) == sentences);
    }
    CHECK(told_differences(kDescribedTable, "gauge,rain,wind\nA,12,1\nB,13,2\n", 1).empty());
    CHECK(told_differences(kDescribedTable, kDescribedTable, 9) ==
          "The number of columns is 2, not 11.");
    CHECK(told_differences(kDescribedTable, "gauge,rain,mail\nA,12,li@lake.cn\nB,13,wu@lake.cn\n",
                           1) == "The inspection leaves out these columns: mail.");
}

TEST_CASE_METHOD(DescribedBuying, "A file that differs from its inspection is not accepted") {
    auto& stated = sign("seller", kLongerTable);
    SECTION("until the buyer says so") {
        CHECK(buy() == "NOT_AS_DESCRIBED");
        CHECK(buy() == "NOT_AS_DESCRIBED");
        CHECK(ledger.order().status() == wire::DELIVERED);
        CHECK(stored("rain") == kDescribedTable);
        options.accept_anyway = true;
        CHECK(buy() == "OK");
        CHECK(ledger.done == "accept_delivery settle_order");
    }
    SECTION("and the complaint cites the inspection") {
        user.complains = true;
        std::string reason;
        ledger.after = [&](const auto& operation) { reason = operation.complain().reason(); };
        CHECK(buy() == "OK");
        CHECK(ledger.done == "place_order complain");
        CHECK(reason == "the data differs from its signed inspection S-1");
    }
    SECTION("even if the seller signs the truth once it has the order") {
        ledger.after = [&](const auto&) { sign("seller", kDescribedTable); };
        CHECK(buy() == "NOT_AS_DESCRIBED");
    }
    SECTION("even if an office counts after the order") {
        sign("office", kDescribedTable)["made_ms"] = "1";
        CHECK(buy() == "NOT_AS_DESCRIBED");
    }
    SECTION("unless an office had corrected the count before") {
        sign("office", kDescribedTable);
        CHECK(buy() == "OK");
        CHECK(report.check.statement == "S-1");
    }
    SECTION("even if the seller names another version") {
        stated["result"].as_object()["version"] = inspect::kInspectorVersion + 1;
        stated["result"].as_object()["bytes"] = seller.bytes.size();
        CHECK(buy() == "NOT_AS_DESCRIBED");
        CHECK(report.check.complaint.empty());
    }
}

TEST_CASE_METHOD(DescribedBuying, "A file needs the columns of its sample") {
    offer_sample("gauge,wind\nA,3\n");
    SECTION("all of them") {
        CHECK(buy() == "NOT_AS_DESCRIBED");
        CHECK(ledger.done == "place_order");
    }
    SECTION("in any order, and with any values") {
        offer_sample("rain,gauge\n99,Z\n");
        CHECK(buy() == "OK");
        CHECK(report.check.has_compared_sample);
    }
    SECTION("but a sample without headings proves nothing") {
        offer_sample("1,2,3\n4,5,6\n");
        CHECK(buy() == "OK");
        CHECK_FALSE(report.check.has_compared_sample);
    }
    SECTION("nor do other bytes than the owners consented to") {
        seller.sample = kDescribedTable;
        CHECK(buy() == "OK");
        CHECK_FALSE(report.check.has_compared_sample);
    }
    SECTION("and a renewal does not rest on it") {
        ledger.places["O-1"]["renews"] = "O-0";
        CHECK(buy() == "OK");
    }
    SECTION("and a later edition may have changed some") {
        ledger.about["series"].emplace_object()["live"] = true;
        ledger.places["O-1"]["edition"] = 2;
        CHECK(buy() == "OK");
    }
}

}  // namespace
}  // namespace sanquan::trade
