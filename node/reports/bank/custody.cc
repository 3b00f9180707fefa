// The report `custody`: where a member pays in, where its payouts go, and what became of them.
#include "contracts/bank/custody.h"

#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "contracts/assets/named_stops.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/money/supply.h"
#include "contracts/parties/commitments.h"
#include "contracts/policy/stop_cases.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/payment_reference.h"
#include "ledger/model/stop_keys.h"
#include "node/reports/bank/accounts.h"
#include "node/reports/reports.h"
#include "node/reports/statement_rows.h"

namespace sanquan::reports {
namespace {

struct CustodyQuestion {
    const Source& source;
    std::string member;  // empty: all
    std::uint64_t top;
    std::set<std::string> currencies = {};
};

// Keeps the rows that come first: the open ones, and then the newest.
class NewestRows {
  public:
    explicit NewestRows(std::uint64_t top) : top_(top) {}

    void add(bool is_open, std::uint64_t time_ms, std::vector<Cell> row) {
        rows_.emplace(std::pair(is_open, time_ms), std::move(row));
        if (rows_.size() > top_) {
            rows_.erase(std::prev(rows_.end()));
        }
    }
    [[nodiscard]] Table fill(Table table) const {
        for (const auto& entry : rows_) {
            table.rows.push_back(entry.second);
        }
        return table;
    }

  private:
    std::uint64_t top_;
    std::multimap<std::pair<bool, std::uint64_t>, std::vector<Cell>, std::greater<>> rows_;
};

Table pay_in_table(const CustodyQuestion& asked, const CustodyAccounts& accounts) {
    const Source& source = asked.source;
    Table table{"accounts",
                "存管账户",
                {{"currency", "币种"},
                 {"bank", "存管银行", kParty},
                 {"account_name", "户名"},
                 {"account_number", "账号"},
                 {"branch", "开户行"},
                 {"reference", "转账附言"}}};
    const std::string& payer = asked.member.empty() ? source.reader.organisation : asked.member;
    for (const wire::CustodyRecord& account : accounts) {
        const wire::OpenCustody& terms = account.terms();
        if (contracts::is_bank_in_office(source.state, source.context.time, account.bank())) {
            table.rows.push_back({terms.currency(), account.bank(), terms.account_name(),
                                  terms.account_number(), terms.branch(),
                                  payment_reference(payer)});
        }
    }
    return table;
}

std::vector<Cell> customer_cells(const Source& source, const std::string& member,
                                 const std::string& currency, bool has_held_payout) {
    const contracts::Context& now = source.context;
    const bool is_frozen =
        has_held_payout ||
        !contracts::require_not_frozen(source.state, now, keys::organisation(member)).passed();
    std::vector<Cell> row{currency, member, payment_reference(member), yes_or_no(is_frozen)};
    const Bytes key = keys::bank_account(member, currency);
    const auto record = contracts::accounts_of(source.state, now.time, member, currency);
    if (record && may_read(source, key)) {
        const wire::RegisteredAccount& account = account_in_force(*record, now.time);
        row.insert(row.end(), {account.bank(), to_hex(account.account())});
        if (const auto& next = record->next(); next.from_ms() > now.time.value) {
            row.insert(row.end(), {next.bank(), to_hex(next.account()), TimeMs{next.from_ms()}});
        }
    }
    return row;
}

bool is_held_back(const Source& source, const wire::PayoutRecord& payout) {
    return contracts::require_payout_account(source.state, source.context.time, payout).refused() ||
           contracts::require_debt_covered(
               source.state, source.context, payout.member(),
               contracts::make_money(payout.money().currency(), Amount()))
               .refused();
}

Result<Table> customer_table(const CustodyQuestion& asked) {
    Table table{"members",
                "机构及收款账户",
                {{"currency", "币种"},
                 {"member", "机构", kParty},
                 {"reference", "转账附言"},
                 {"frozen", "已冻结"},
                 {"bank", "付款银行", kParty},
                 {"account", "收款账户摘要"},
                 {"next_bank", "变更后付款银行", kParty},
                 {"next_account", "变更后账户摘要"},
                 {"next_from", "变更生效时间", kTime}}};
    // A bank's program leaves out the payouts of the frozen. One payout that is held back would fail its whole file.
    std::set<Bytes> held;
    const auto note = [&](const std::string& /*id*/, const wire::PayoutRecord& payout) {
        if (payout.status() == wire::PAYOUT_REQUESTED && is_held_back(asked.source, payout)) {
            held.insert(keys::bank_account(payout.member(), payout.money().currency()));
        }
    };
    SANQUAN_TRY(each_payout(asked.source, asked.member, note));
    const auto add = [&](const std::string& member) {
        for (const std::string& currency : asked.currencies) {
            table.rows.push_back(
                customer_cells(asked.source, member, currency,
                               held.contains(keys::bank_account(member, currency))));
            table.rows.back().resize(table.columns.size());
        }
    };
    if (asked.member.empty()) {
        SANQUAN_TRY(asked.source.each<wire::OrganisationRecord>(
            "organisation/", [&](const std::string& id, const auto&) { add(id); }));
    } else {
        add(asked.member);
    }
    return table;
}

Result<Table> payout_table(const CustodyQuestion& asked) {
    NewestRows rows(asked.top);
    const auto add = [&](const std::string& id, const wire::PayoutRecord& payout) {
        if (asked.currencies.contains(payout.money().currency())) {
            const bool is_open = is_open_payout(payout);
            rows.add(is_open, payout.requested_ms(),
                     {id, payout.member(), payout.bank(), payout.money().currency(),
                      contracts::amount_of(payout.money()), payout_status_cell(payout.status()),
                      TimeMs{payout.requested_ms()}, TimeMs{payout.changed_ms()},
                      TimeMs{is_open ? payout.due_ms() : 0}, serial_cell(payout.file()),
                      serial_cell(payout.line()), serial_cell(payout.sends_back()),
                      payout.reference(), payout.reason()});
        }
    };
    if (asked.top > 0) {
        SANQUAN_TRY(each_payout(asked.source, asked.member, add));
    }
    return rows.fill({"payouts",
                      "出金",
                      {{"payout", "出金编号"},
                       {"member", "机构", kParty},
                       {"bank", "付款银行", kParty},
                       {"currency", "币种"},
                       {"amount", "金额", kMoney},
                       {"status", "状态"},
                       {"requested", "申请时间", kTime},
                       {"changed", "更新时间", kTime},
                       {"due", "办理期限", kTime},
                       {"file", "付款批次", kNumber},
                       {"line", "流水序号", kNumber},
                       {"sends_back", "退回的流水", kNumber},
                       {"reference", "业务编号"},
                       {"reason", "原因"}}});
}

Cell correction_status(const Source& source, const Bytes& name,
                       const wire::CorrectionRecord& correction) {
    if (correction.overruled_ms() != 0) {
        return {"overruled", "已撤销"};
    }
    if (const auto stop = contracts::find_stop(source.state, source.context, name)) {
        const wire::StopCaseRecord heard = contracts::load_stop_case(source.state, stop->case_key);
        if (contracts::open_appeal(source.state, source.context, *stop, heard) != nullptr) {
            return {"appealed", "申诉中"};
        }
    }
    return {"in-force", "已生效"};
}

// No time once the member can no longer appeal.
TimeMs correction_appeal_end(const Source& source, const Bytes& name, const std::string& member) {
    const auto stop = contracts::find_stop(source.state, source.context, name);
    if (!stop || !require_own_appeal_left(source.state, source.context, *stop, member).passed()) {
        return {};
    }
    const TimeMs end{
        contracts::load_existing<wire::RevocationRecord>(source.state, name).appeal_ends_ms()};
    return source.context.time < end ? end : TimeMs();
}

Result<Table> correction_table(const CustodyQuestion& asked) {
    const Source& source = asked.source;
    NewestRows rows(asked.top);
    const auto add = [&](const std::string& id, const wire::CorrectionRecord& made) {
        const wire::CorrectCredit& terms = made.terms();
        if (!(asked.member.empty() || asked.member == made.member()) ||
            !asked.currencies.contains(terms.money().currency()) ||
            !may_read(source, keys::correction(id))) {
            return;
        }
        const Bytes stop = keys::revocation(keys::correction(id));
        rows.add(/*is_open=*/false, made.time_ms(),
                 {id, TimeMs{made.time_ms()}, made.member(), made.bank(), made.office(),
                  terms.money().currency(), contracts::amount_of(terms.money()),
                  contracts::amount_of(made.taken()), serial_cell(terms.line()), terms.reference(),
                  terms.reason(), correction_status(source, stop, made), stop,
                  correction_appeal_end(source, stop, made.member())});
    };
    if (asked.top > 0) {
        SANQUAN_TRY(source.each<wire::CorrectionRecord>("correction/", add));
    }
    return rows.fill({"corrections",
                      "入账更正",
                      {{"correction", "更正编号"},
                       {"time", "时间", kTime},
                       {"member", "机构", kParty},
                       {"bank", "银行", kParty},
                       {"office", "会签单位", kParty},
                       {"currency", "币种"},
                       {"amount", "更正金额", kMoney},
                       {"taken", "实际扣回", kMoney},
                       {"line", "流水序号", kNumber},
                       {"reference", "业务编号"},
                       {"reason", "理由"},
                       {"status", "状态"},
                       {"stop", "申诉对象"},
                       {"appeal_before", "申诉期限", kTime}}});
}

Result<Table> debt_table(const CustodyQuestion& asked, const std::string& only_currency) {
    const Source& source = asked.source;
    Table table{"debts",
                "对银行的欠款",
                {{"currency", "币种"},
                 {"member", "机构", kParty},
                 {"debt", "欠款", kMoney},
                 {"covered", "余额足以清偿"}}};
    SANQUAN_TRY(source.each<wire::DebtRecord>(
        asked.member.empty() ? "bank-debt/" : keys::bank_debt(asked.member, ""),
        [&](const std::string& /*rest*/, const wire::DebtRecord& debt) {
            const std::string& currency = debt.owed().currency();
            const Amount owed = contracts::amount_of(debt.owed());
            if ((only_currency.empty() || only_currency == currency) &&
                may_read(source, keys::bank_debt(debt.member(), currency))) {
                table.rows.push_back({currency, debt.member(), owed,
                                      yes_or_no(contracts::balance_of(source.state, debt.member(),
                                                                      currency) >= owed)});
            }
        }));
    return table;
}

}  // namespace

Result<Tables> custody(const Source& source, const Options& options) {
    const Reader& reader = source.reader;
    if (!reader.sees_balances && !options.party.empty() && options.party != reader.organisation) {
        return fail(Code::kForbidden,
                    "only banks and supervisors may ask about another member; leave out party");
    }
    CustodyQuestion asked{source, reader.sees_balances ? options.party : reader.organisation,
                          options.top.value_or(kBankRowsShown)};
    SANQUAN_TRY_ASSIGN(const auto accounts, load_custody_accounts(source, options.currency));
    for (const wire::CustodyRecord& account : accounts) {
        asked.currencies.insert(account.terms().currency());
    }
    SANQUAN_TRY_ASSIGN(const Table members, customer_table(asked));
    SANQUAN_TRY_ASSIGN(const Table payouts, payout_table(asked));
    SANQUAN_TRY_ASSIGN(const Table corrections, correction_table(asked));
    Tables tables{pay_in_table(asked, accounts), members, payouts, corrections};
    SANQUAN_TRY_ASSIGN(Table debts, debt_table(asked, options.currency));
    if (!debts.rows.empty()) {
        tables.push_back(std::move(debts));
    }
    return tables;
}

}  // namespace sanquan::reports
