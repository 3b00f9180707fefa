// The lists below a reconciliation: open items, signed days and payout files.
#include <algorithm>
#include <deque>

#include "contracts/bank/custody.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/bank_keys.h"
#include "node/reports/bank/accounts.h"
#include "node/reports/journal/bank_calendar.h"
#include "node/reports/journal/bank_rows.h"

namespace sanquan::reports {
namespace {

// Banks share the sums, but not their lines and customers.
bool sees_inside(const Source& source, const wire::CustodyRecord& account) {
    return source.reader.sees_everything || source.reader.organisation == account.bank();
}

// The rows always add up to the account's open sums. One row `more` stands for what is beyond `top`, for what the reader
// may not see, and at a past height for the lines that have been resolved since.
Status add_open_items(const Source& source, const wire::CustodyRecord& account, std::uint64_t top,
                      Table& table) {
    const std::string& currency = account.terms().currency();
    const std::string& bank = account.bank();
    std::int64_t rest = account.held() + account.waiting_in() - account.waiting_out();
    std::uint64_t lines = 0;
    std::uint64_t payouts = 0;
    const auto add_line = [&](const std::string&, const wire::ReferenceRecord& entry) {
        const auto line = lines++ < top
                              ? contracts::load<wire::BankLineRecord>(source.state, entry.subject())
                              : std::nullopt;
        if (line) {
            table.rows.push_back({currency, bank, Cell("waiting", "待处理流水"),
                                  line->entry().line(), bank_day_cell(line->entry().day()), Cell(),
                                  std::to_string(line->open())});
            rest -= line->open();
        }
    };
    const auto add_payout = [&](const std::string& id, const wire::PayoutRecord& payout) {
        if (is_open_payout(payout) && payout.bank() == bank &&
            payout.money().currency() == currency && payouts++ < top) {
            table.rows.push_back(
                {currency, bank, payout_status_cell(payout.status()), id,
                 bank_day_cell(contracts::calendar_day(TimeMs{payout.requested_ms()})),
                 payout.member(), contracts::amount_of(payout.money())});
            rest -= contracts::bank_sum(payout.money());
        }
    };
    if (top > 0 && sees_inside(source, account)) {
        SANQUAN_TRY(source.each<wire::ReferenceRecord>(
            keys::join({"bank-waiting", currency, bank, ""}), add_line));
        SANQUAN_TRY(each_payout(source, {}, add_payout));
    }
    if (rest != 0) {
        table.rows.push_back(
            {currency, bank, Cell("more", "其余"), Cell(), Cell(), Cell(), std::to_string(rest)});
    }
    return {};
}

void add_signed_days(const Source& source, const wire::CustodyRecord& account, std::uint64_t top,
                     Table& table) {
    const std::string& currency = account.terms().currency();
    const journal::BankCalendar calendar(source.state, source.context.height);
    const auto add_missing = [&](const std::vector<std::uint64_t>& days) {
        if (!days.empty()) {
            table.rows.push_back({currency, account.bank(), bank_day_cell(days.front()),
                                  Cell("missing", "未对账"), days.size()});
            table.rows.back().resize(table.columns.size());
        }
    };
    const std::uint64_t first_owed = journal::first_day_owed(account);
    std::uint32_t day = account.closed_day();
    if (contracts::is_bank_in_office(source.state, source.context.time, account.bank())) {
        add_missing(
            calendar.overdue(std::max<std::uint64_t>(first_owed, day + 1), source.context.time));
    }
    for (std::uint64_t shown = 0; day != 0 && shown < top; ++shown) {
        const auto record = contracts::load<wire::BankDayRecord>(
                                source.state, keys::bank_day(currency, account.bank(), day))
                                .value_or(wire::BankDayRecord());
        const wire::Cover& cover = record.cover();
        const bool is_covered = contracts::amount_of(cover.shortfall()).is_zero();
        const TimeMs time{record.custody().closed_ms()};
        table.rows.push_back({currency, account.bank(), bank_day_cell(day),
                              is_covered ? Cell("covered", "足额") : Cell("shortfall", "有缺口"),
                              Cell(), std::to_string(record.custody().balance()),
                              owed_by(cover).to_string(), contracts::amount_of(cover.surplus()),
                              contracts::amount_of(record.worst_shortfall()), time});
        if (record.previous_day() != 0) {
            add_missing(calendar.between(record.previous_day() + 1, day - 1));
        } else if (calendar.signature_due(first_owed) <= time) {
            add_missing(calendar.between(first_owed, day - 1));
        }
        day = record.previous_day();
    }
}

}  // namespace

Result<Table> open_item_table(const Source& source, const CustodyAccounts& accounts,
                              std::uint64_t top) {
    Table table{"open_items",
                "未达账项",
                {{"currency", "币种"},
                 {"bank", "存管银行", kParty},
                 {"kind", "类别"},
                 {"item", "编号"},
                 {"day", "日期"},
                 {"member", "机构", kParty},
                 {"amount", "金额", kMoney}}};
    for (const wire::CustodyRecord& account : accounts) {
        SANQUAN_TRY(add_open_items(source, account, top, table));
    }
    return table;
}

Table signed_day_table(const Source& source, const CustodyAccounts& accounts, std::uint64_t top) {
    Table table{"days",
                "每日对账结果",
                {{"currency", "币种"},
                 {"bank", "存管银行", kParty},
                 {"day", "日期"},
                 {"result", "结果"},
                 {"days", "未对账天数", kNumber},
                 {"balance", "账户余额", kMoney},
                 {"owed", "应付合计", kMoney},
                 {"surplus", "结余", kMoney},
                 {"shortfall", "当日最大缺口", kMoney},
                 {"signed", "签署时间", kTime}}};
    for (const wire::CustodyRecord& account : accounts) {
        add_signed_days(source, account, top, table);
    }
    return table;
}

Result<Table> bank_amendment_table(const Source& source, const CustodyAccounts& accounts,
                                   std::uint64_t top) {
    Table table{"amendments",
                "调账记录",
                {{"currency", "币种"},
                 {"bank", "存管银行", kParty},
                 {"line", "流水序号", kNumber},
                 {"time", "时间", kTime},
                 {"kind", "类别"},
                 {"day", "实际日期"},
                 {"strikes", "冲销的流水", kNumber},
                 {"amount", "金额", kMoney},
                 {"reason", "理由"}}};
    const std::vector<Cell> kinds{Cell(), Cell("missed", "补记"), Cell("struck", "冲销"),
                                  Cell("opening", "期初调整"), Cell("regrouped", "拆分或合并")};
    for (const wire::CustodyRecord& account : accounts) {
        const std::string& currency = account.terms().currency();
        std::deque<std::vector<Cell>> newest;
        const auto add = [&](const std::string& number, const wire::LineAmendment& amendment) {
            const auto line = contracts::or_blank(contracts::peek<wire::BankLineRecord>(
                source.state, keys::join({"bank-line", currency, account.bank(), number})));
            newest.push_front({currency, account.bank(), line->entry().line(),
                               TimeMs{line->booked_ms()},
                               kinds[static_cast<std::size_t>(amendment.kind())],
                               bank_day_cell(amendment.day()), serial_cell(amendment.strikes()),
                               std::to_string(line->entry().change()), amendment.reason()});
            newest.resize(std::min<std::size_t>(newest.size(), top));
        };
        if (sees_inside(source, account)) {
            SANQUAN_TRY(source.each<wire::LineAmendment>(
                keys::join({"bank-amendment", currency, account.bank(), ""}), add));
        }
        table.rows.insert(table.rows.end(), newest.begin(), newest.end());
    }
    return table;
}

Table payout_file_table(const Source& source, const CustodyAccounts& accounts, std::uint64_t top) {
    Table table{"files",
                "付款批次",
                {{"currency", "币种"},
                 {"bank", "存管银行", kParty},
                 {"file", "批次", kNumber},
                 {"time", "时间", kTime},
                 {"payouts", "笔数", kNumber}}};
    for (const wire::CustodyRecord& account : accounts) {
        const std::string& currency = account.terms().currency();
        const std::uint64_t newest = sees_inside(source, account) ? account.files() : 0;
        for (std::uint64_t number = newest; number > shortfall(top, newest); --number) {
            if (const auto file = contracts::load<wire::PayoutFileRecord>(
                    source.state, keys::payout_file(currency, account.bank(), number))) {
                table.rows.push_back({currency, account.bank(), number, TimeMs{file->time_ms()},
                                      std::to_string(file->payouts_size())});
            }
        }
    }
    return table;
}

}  // namespace sanquan::reports
