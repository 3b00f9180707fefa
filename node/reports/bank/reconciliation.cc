// The report `reconciliation`: what the ledger owes, what the banks hold, and why the two differ.
//
// The result is the one that the rules compute when a bank signs its day. Its parts are added up from the single records.
#include <functional>
#include <map>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "node/reports/bank/accounts.h"
#include "node/reports/money.h"
#include "node/reports/reports.h"

namespace sanquan::reports {
namespace {

struct SumLine {
    const char* item;
    const char* english;
    const char* chinese;
    std::string amount;
    bool shows_zero = false;
};

Table sum_table(const char* name, const char* zh) {
    return {name,
            zh,
            {{"currency", "币种"},
             {"item", "代码", kText, /*is_field_only=*/true},
             {"label", "项目"},
             {"amount", "金额", kMoney}}};
}

void add_sum_lines(const std::string& currency, const std::vector<SumLine>& lines, Table& table) {
    for (const SumLine& line : lines) {
        if (line.shows_zero || line.amount != "0") {
            table.rows.push_back(
                {currency, line.item, Cell(line.english, line.chinese), line.amount});
        }
    }
}

std::string signed_gap(Amount more, Amount less) {
    return more >= less ? more.minus(less)->to_string() : "-" + less.minus(more)->to_string();
}

Result<std::vector<SumLine>> cover_lines(const wire::Cover& cover, const MoneyPlaces& places) {
    SANQUAN_TRY_ASSIGN(const Amount free, Amount::parse(places.balances.value.to_string()));
    SANQUAN_TRY_ASSIGN(const Amount bound, Amount::parse(places.escrow.to_string()));
    SANQUAN_TRY_ASSIGN(const Amount located, free.plus(bound));
    const Amount missing = contracts::amount_of(cover.shortfall());
    return std::vector<SumLine>{
        {"balances", "Members' balances", "各机构账户余额", free.to_string(), true},
        {"escrows", "Escrows of orders", "订单托管资金", places.orders.to_string(), true},
        {"deposits", "Deposits for subscriptions and packages", "订阅和调用包的预存款",
         places.deposits.to_string(), true},
        {"meters", "Deposits in meters", "计量账户的预存款", places.meters.to_string(), true},
        {"unlocated", "Issued, but in no balance or escrow", "已入金但不在任何余额或托管中",
         signed_gap(contracts::amount_of(cover.supply()), located)},
        {"payouts", "Payouts on their way", "在途出金", std::to_string(cover.held()), true},
        {"waiting_in", "Receipts to assign or return", "待认领或待退回的来款",
         std::to_string(cover.waiting_in()), true},
        {"owed", "Owed in all", "应付合计", owed_by(cover).to_string(), true},
        {"funds", "Balance at the bank", "存管账户余额", std::to_string(cover.funds()), true},
        {"surplus", "Surplus", "结余", contracts::amount_of(cover.surplus()).to_string(),
         missing.is_zero()},
        {"shortfall", "Shortfall", "缺口", missing.to_string()}};
}

// The part of the supply that no line, payout or correction made, as a claim on the account.
std::string claim_by_hand(Amount supply, std::int64_t issued_by_lines) {
    if (issued_by_lines >= 0) {
        return signed_gap(Amount(static_cast<std::uint64_t>(issued_by_lines)), supply);
    }
    Total claim;
    claim.add(supply);
    claim.add(Amount(static_cast<std::uint64_t>(-issued_by_lines)));
    return "-" + claim.to_string();
}

// These add up to the funds less what is owed, by the equation of wire::CustodyRecord.
std::vector<SumLine> difference_lines(const wire::Cover& cover, const CustodyAccounts& accounts) {
    using Account = wire::CustodyRecord;
    const auto sum = [&](const auto& part) {
        std::int64_t total = 0;
        for (const Account& account : accounts) {
            total += std::invoke(part, account);
        }
        return total;
    };
    return {{"opening", "Opening balance", "期初余额",
             std::to_string(sum([](const Account& account) { return account.terms().opening(); }))},
            {"by_hand", "Transfers that were booked by hand", "已手工记账的银行流水",
             std::to_string(sum(&Account::by_hand))},
            {"issued_by_hand", "Money issued by hand, less that redeemed", "手工入金减手工出金",
             claim_by_hand(contracts::amount_of(cover.supply()), sum(&Account::issued))},
            {"own", "The bank's interest and top-ups, less its charges", "利息和银行补足款减手续费",
             std::to_string(sum(&Account::own))},
            {"waiting_out", "Debits that nobody has explained", "待查明的支出",
             std::to_string(-sum(&Account::waiting_out))},
            {"unrecovered", "Corrected credits that were not recovered", "更正后未能扣回的款项",
             std::to_string(-sum(&Account::unrecovered))},
            {"dismissed", "Money at a bank that is out of office", "存于已解任银行的资金",
             std::to_string(cover.funds() - cover.waiting_in() - sum(&Account::balance) +
                            sum(&Account::waiting_in))}};
}

Table custody_head_table(const Source& source, const CustodyAccounts& accounts) {
    Table table{"accounts",
                "存管账户",
                {{"currency", "币种"},
                 {"bank", "存管银行", kParty},
                 {"in_office", "在任"},
                 {"lines", "流水笔数", kNumber},
                 {"day", "最后流水日期"},
                 {"balance", "余额", kMoney},
                 {"signed_day", "最后对账日"},
                 {"files", "付款批次数", kNumber}}};
    for (const wire::CustodyRecord& account : accounts) {
        table.rows.push_back({account.terms().currency(), account.bank(),
                              yes_or_no(contracts::is_bank_in_office(
                                  source.state, source.context.time, account.bank())),
                              account.lines(), bank_day_cell(account.day()),
                              std::to_string(account.balance()),
                              bank_day_cell(account.closed_day()), account.files()});
    }
    return table;
}

}  // namespace

Result<Tables> reconciliation(const Source& source, const Options& options) {
    if (!source.reader.sees_balances) {
        return fail(Code::kForbidden,
                    "only banks and supervisors see the reconciliation; "
                    "`sanquan report custody` shows your own part");
    }
    SANQUAN_TRY_ASSIGN(const auto accounts, load_custody_accounts(source, options.currency));
    std::map<std::string, MoneyPlaces> places;
    for (const wire::CustodyRecord& account : accounts) {
        places.try_emplace(account.terms().currency());
    }
    SANQUAN_TRY(locate_money(source, places));
    Table result = sum_table("reconciliation", "资金对账");
    Table difference = sum_table("difference", "差额构成");
    for (const auto& [currency, found] : places) {
        const wire::Cover cover =
            contracts::cover_of(source.state, source.context.rules, source.context.time, currency);
        SANQUAN_TRY_ASSIGN(const auto lines, cover_lines(cover, found));
        add_sum_lines(currency, lines, result);
        add_sum_lines(currency,
                      difference_lines(cover, contracts::custody_accounts(source.state, currency)),
                      difference);
    }
    const std::uint64_t top = options.top.value_or(kBankRowsShown);
    SANQUAN_TRY_ASSIGN(const Table open_items, open_item_table(source, accounts, top));
    Tables tables{result,
                  difference,
                  custody_head_table(source, accounts),
                  open_items,
                  signed_day_table(source, accounts, top),
                  payout_file_table(source, accounts, top)};
    SANQUAN_TRY_ASSIGN(const Table amendments, bank_amendment_table(source, accounts, top));
    if (!amendments.rows.empty()) {
        tables.push_back(amendments);
    }
    return tables;
}

}  // namespace sanquan::reports
