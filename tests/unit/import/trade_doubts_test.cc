// Goal: rows that are not completed sales and references that a spreadsheet damaged are told from harmless ones.
// Method: tables of spellings on both sides of each line. tests/e2e/trade_doubt_cases.py covers the command.
#include <algorithm>
#include <catch2/catch.hpp>

#include "client/import/trades/damaged_references.h"
#include "client/import/trades/sale_status.h"

namespace sanquan::imports {
namespace {

using TextPairs = std::vector<std::pair<std::string, std::string>>;

bool is_called_off(const std::string& heading, const std::string& value) {
    SheetTable table;
    table.header.cells = {{heading}};
    table.rows = {{2, {{value}}}};
    return read_sale_statuses(table, 0).at(0) == SaleStatus::kUnfinished;
}

bool may_be_damage_of(const std::string& damaged, const std::string& original) {
    const auto leads_to = [](const ReferenceForms& from, const ReferenceForms& to) {
        return from.value == to.value || std::ranges::count(from.damaged, to.value) > 0;
    };
    const auto are_twins = [&](const std::string& booked, const std::string& cell) {
        const ReferenceForms one = reference_forms(ledger_reference(booked));
        return leads_to(one, reference_forms(cell)) || leads_to(reference_forms(cell), one);
    };
    CHECK(are_twins(original, damaged) == are_twins(damaged, original));
    return are_twins(original, damaged);
}

TEST_CASE("a value calls a sale off under any heading", "[trades]") {
    for (const char* value : {"已退款",
                              "交易关闭",
                              "交易關閉",
                              "已取消",
                              "已撤銷",
                              "作廢",
                              "待付款",
                              "等待买家付款",
                              "處理中",
                              "支付失敗",
                              "部分退款",
                              "退款成功",
                              "待審核",
                              "未成交",
                              "客户要求,已全额退款",
                              "12月3日已退款给对方",
                              "Cancelled",
                              "CANCELED",
                              "Refunded",
                              "partially_refunded",
                              "Pending",
                              "pending approval",
                              "void",
                              "TRADE_CLOSED",
                              "WAIT_BUYER_PAY",
                              "On hold",
                              "Cancelled by the buyer's lawyer",
                              "Payment failed",
                              "unpaid",
                              "买方违约，合同已解除",
                              "（已退款）"}) {
        CAPTURE(value);
        CHECK(is_called_off("x", value));
        CHECK(is_called_off("Status", value));
    }
}

TEST_CASE("a heading can make a value call a sale off", "[trades]") {
    for (const auto& [heading, value] : TextPairs{{"Payment Status", "Closed"},
                                                  {"狀態", "草稿"},
                                                  {"订单状态", "卖家发起退货流程"},
                                                  {"是否退款", "是"},
                                                  {"退款金额", "12.50"},
                                                  {"退款状态", "成功"},
                                                  {"cancelled_at", "2026-12-01"},
                                                  {"是否成交", "否"},
                                                  {"是否付款", "否"},
                                                  {"款項是否到賬", "N"},
                                                  {"是否有效", "无效"},
                                                  {"是否删除", "是"},
                                                  {"is_deleted", "1"},
                                                  {"未付款", "是"},
                                                  {"Not refunded", "no"},
                                                  {"备注", "因质量问题退款"},
                                                  {"Remarks", "buyer asked for a refund"},
                                                  {"Paid?", "FALSE"}}) {
        CAPTURE(heading, value);
        CHECK(is_called_off(heading, value));
        CHECK_FALSE(is_called_off("x", value));
    }
}

TEST_CASE("harmless words stop no import", "[trades]") {
    for (const auto& [heading, value] : TextPairs{{"交易状态", "交易成功"},
                                                  {"status", "Closed Won"},
                                                  {"退款状态", "未退款"},
                                                  {"Refund status", "Not refunded"},
                                                  {"退款金额", "0.00"},
                                                  {"是否退款", "否"},
                                                  {"是否删除", "否"},
                                                  {"未付款", "否"},
                                                  {"未退款", "是"},
                                                  {"是否分期付款", "否"},
                                                  {"发票状态", "待处理"},
                                                  {"invoice", "pending"},
                                                  {"挂牌状态", "已关闭"},
                                                  {"保证金状态", "已退还"},
                                                  {"退还保证金", "2000"},
                                                  {"备注", "保证金已退还"},
                                                  {"备注", "如有质量问题可申请退款"},
                                                  {"退款期限", "7"},
                                                  {"备注", "不可退款"},
                                                  {"备注", "合同含退款条款"},
                                                  {"note", "non-refundable"},
                                                  {"note", "No refunds"},
                                                  {"note", "avoid weekends"},
                                                  {"渠道", "交易中心"},
                                                  {"名称", "已退款订单数据集"},
                                                  {"title", "Cancelled flights 2025"},
                                                  {"title", "Patents pending in Yunnan"},
                                                  {"access", "open"}}) {
        CAPTURE(heading, value);
        CHECK_FALSE(is_called_off(heading, value));
    }
}

TEST_CASE("the sale's own status decides, and an odd one among completed ones is held",
          "[trades]") {
    using enum SaleStatus;
    SheetTable table;
    table.header.cells = {{"交易状态"}, {"回访状态"}};
    table.rows = {{2, {{"交易成功"}, {"待处理"}}},
                  {3, {{"未成"}, {"已退款"}}},
                  {4, {{"已成交(不可撤销)"}}},
                  {5, {{"交易已完成"}}}};
    CHECK(read_sale_statuses(table, 0) ==
          std::vector{kCompleted, kUnfinished, kCompleted, kCompleted});
    CHECK(read_sale_statuses(table, 1) == std::vector{kAside, kUnfinished, kUnstated, kUnstated});
}

TEST_CASE("a damaged reference and its original find each other", "[trades]") {
    for (const auto& [damaged, original] : TextPairs{{"101", "000101"},
                                                     {"0", "000"},
                                                     {"ht-001", "HT-001"},
                                                     {"合同ht-1", "合同HT-1"},
                                                     {"1.1", "1.10"},
                                                     {"12000", "12E3"},
                                                     {"1.2E-05", "0.000012"},
                                                     {"202612011234567000", "202612011234567891"},
                                                     {"202612011234568000", "202612011234567891"},
                                                     {"202612000000", "202612011234"},
                                                     {"1000000000000", "999999999999"},
                                                     {"1-Mar", "3-1"},
                                                     {"2-Sep", "SEPT2"},
                                                     {"3月1日", "3-1"},
                                                     {"2026-03-01", "3-1"},
                                                     {"Dec-26", "2026-12"},
                                                     {"2026年12月", "2026-12"},
                                                     {"2026/12/1", "2026-12-01"},
                                                     {"46082", "2026-03-01"}}) {
        CAPTURE(damaged, original);
        CHECK(may_be_damage_of(damaged, original));
    }
    for (const auto& [one, other] : TextPairs{{"101", "1010"},
                                              {"T-01", "T-1"},
                                              {"202612011234567891", "202612011234567892"},
                                              {"202612011234", "202612011235"},
                                              {"2026-101", "2026-1"},
                                              {"3-1", "3-2"},
                                              {"2026-03-01", "2026-03-02"},
                                              {"MARKET-1", "3-1"}}) {
        CAPTURE(one, other);
        CHECK_FALSE(may_be_damage_of(one, other));
    }
}

}  // namespace
}  // namespace sanquan::imports
