#include "client/bank/ledger_reads.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/bank/amending.h"
#include "client/bank/values.h"
#include "client/books/report_tables.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/progress.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::bank {
namespace {

// The records by their keys, without `dropped` at the start of each.
template <typename Record>
Result<std::map<std::string, Record>> load_records(const Clerk& clerk, api::ListRecords request,
                                                   std::string_view dropped = {},
                                                   std::string cursor = {}) {
    Progress progress(clerk.session,
                      clerk.session.say("records read from the ledger", "已读取账本记录"));
    std::map<std::string, Record> records;
    do {
        SANQUAN_TRY_ASSIGN(const auto page, request.limit(500).cursor(cursor).get(clerk.ask));
        for (const auto& entry : page.records()) {
            SANQUAN_TRY(
                read_record(entry.record().json(), records[entry.key().erase(0, dropped.size())]));
        }
        if (!cursor.empty() && page.next_cursor() == cursor) {
            return fail(Code::kBadAnswer, "the node repeats a page; choose another with --node");
        }
        cursor = page.next_cursor();
        progress.update(std::to_string(records.size()));
    } while (!cursor.empty());
    return records;
}

template <typename Record>
Result<Record> load_one_record(const Clerk& clerk, const std::string& key) {
    SANQUAN_TRY_ASSIGN(auto records, load_records<Record>(clerk, api::ListRecords(key)));
    if (records.empty()) {
        return fail(Code::kNotFound, key);
    }
    return std::move(records.begin()->second);
}

api::ListRecords table_request(const char* table, const Clerk& clerk, const std::string& currency) {
    return api::ListRecords(fmt::format("{}/{}/{}/", table, currency, clerk.bank));
}

Result<BookedLines> load_line_list(const Clerk& clerk, const api::ListRecords& request) {
    SANQUAN_TRY_ASSIGN(auto records, load_records<wire::BankLineRecord>(clerk, request));
    BookedLines lines;
    for (auto& [key, line] : records) {
        lines.push_back(std::move(line));
    }
    return lines;
}

}  // namespace

Result<wire::CustodyRecord> load_custody(const Clerk& clerk) {
    SANQUAN_TRY_ASSIGN(auto accounts,
                       load_records<wire::CustodyRecord>(clerk, api::ListRecords("custody/")));
    std::erase_if(accounts, [&](const auto& entry) {
        return entry.second.bank() != clerk.bank ||
               (!clerk.currency.empty() && entry.second.terms().currency() != clerk.currency);
    });
    if (accounts.empty()) {
        return fail(Code::kCustodyUnknown,
                    clerk.session.say(
                        "{0} has not opened such a custody account; see `sanquan bank open --help`",
                        "{0} 尚未登记该存管账户；见 `sanquan bank open --help`", clerk.bank));
    }
    if (accounts.size() > 1) {
        return fail(Code::kBadRequest,
                    clerk.session.say(
                        "the bank has several custody accounts; choose one, as with --currency {0}",
                        "本行有多个存管账户，请指定币种，如 --currency {0}",
                        accounts.begin()->second.terms().currency()));
    }
    return std::move(accounts.begin()->second);
}

StatementOptions options_for_account(const Clerk& clerk, const wire::CustodyRecord& head,
                                     StatementOptions options) {
    options.currency = head.terms().currency();
    options.account = head.terms().account_number();
    options.exponent = clerk.session.directory().exponent(options.currency).value_or(2);
    options.load_opening = [&clerk, head](const std::string& day) -> Result<std::int64_t> {
        SANQUAN_TRY_ASSIGN(const auto history,
                           load_account_history(clerk, head, day_from_text(day)));
        return history.opening;
    };
    return options;
}

Result<Customers> load_customers(const Clerk& clerk, const std::string& currency,
                                 const std::string& member) {
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        api::GetCustodyReport().top(0).currency(currency).party(member).get(clerk.ask));
    clerk.session.directory().learn(answer);
    SANQUAN_TRY_ASSIGN(const auto rows, books::read_table<api::CustomerRow>(answer, "members"));
    Customers customers;
    for (const auto& row : rows) {
        Customer& customer = customers[row.member()];
        SANQUAN_TRY(read_record(answer.names().of(row.member()).json(), customer.names));
        customer.is_frozen = row.frozen() == api::CustomerRowFrozen::kYes;
        SANQUAN_TRY_ASSIGN(customer.account, from_hex(row.account()));
        SANQUAN_TRY_ASSIGN(customer.next_account, from_hex(row.next_account()));
    }
    // The table exists only while somebody is in debt.
    if (const auto table = books::table_rows(answer, "debts")) {
        SANQUAN_TRY_ASSIGN(const auto debts, api::DebtRow::read_rows(*table));
        for (const auto& debt : debts) {
            customers[debt.member()].has_uncovered_debt =
                debt.covered() == api::DebtRowCovered::kNo;
        }
    }
    return customers;
}

Result<BookedLines> load_lines_from(const Clerk& clerk, const wire::CustodyRecord& head,
                                    std::uint32_t day) {
    if (head.lines() == 0 || day > head.day()) {
        return BookedLines();
    }
    SANQUAN_TRY_ASSIGN(
        BookedLines lines,
        load_line_list(
            clerk,
            table_request("bank-line", clerk, head.terms().currency()).from_day(text_of_day(day))));
    std::erase_if(lines, [&](const auto& line) { return line.entry().line() > head.lines(); });
    if (lines.empty() || lines.front().entry().line() + lines.size() != head.lines() + 1) {
        return fail(Code::kBadAnswer,
                    clerk.session.say("the node lacks some booked lines; repeat the command",
                                      "节点缺少部分已入账流水，请重新执行"));
    }
    return lines;
}

Status attach_amendments(const Clerk& clerk, BookedLines& lines) {
    if (lines.empty()) {
        return {};
    }
    const std::string currency = lines.front().entry().currency();
    const auto found =
        load_records<wire::LineAmendment>(clerk, table_request("bank-amendment", clerk, currency),
                                          {}, keys::sortable(lines.front().entry().line() - 1));
    if (!found) {
        // A node of an earlier release does not know the table.
        const Code code = found.error().code;
        return code == Code::kBadRequest || code == Code::kNotFound ? Status()
                                                                    : tl::unexpected(found.error());
    }
    for (wire::BankLineRecord& line : lines) {
        const auto one =
            found->find(keys::bank_amendment(currency, clerk.bank, line.entry().line()));
        if (one != found->end()) {
            *line.mutable_entry()->mutable_amendment() = one->second;
        }
    }
    return {};
}

Result<BookedLines> load_waiting_lines(const Clerk& clerk, const std::string& currency) {
    return load_line_list(clerk, table_request("bank-waiting", clerk, currency).follow(true));
}

Result<wire::BankLineRecord> load_line(const Clerk& clerk, const std::string& currency,
                                       std::uint64_t line) {
    auto record =
        load_one_record<wire::BankLineRecord>(clerk, keys::bank_line(currency, clerk.bank, line));
    if (!record && record.error().code == Code::kNotFound) {
        return fail(Code::kLineUnknown,
                    clerk.session.say("there is no line {0}; see `sanquan bank lines --as {1}`",
                                      "没有第 {0} 笔流水；见 `sanquan bank lines --as {1}`", line,
                                      clerk.bank));
    }
    return record;
}

Result<Payouts> load_open_payouts(const Clerk& clerk, const std::string& currency) {
    return load_records<wire::PayoutRecord>(
        clerk, table_request("payout-open", clerk, currency).follow(true), "payout/");
}

Result<std::optional<wire::PayoutRecord>> load_payout(const Clerk& clerk,
                                                      const std::string& currency,
                                                      const std::string& id) {
    auto payout = load_one_record<wire::PayoutRecord>(clerk, keys::payout(id));
    if (!payout && payout.error().code != Code::kNotFound &&
        payout.error().code != Code::kForbidden) {
        return tl::unexpected(payout.error());
    }
    const bool is_ours =
        payout && payout->bank() == clerk.bank && payout->money().currency() == currency;
    return is_ours ? std::optional(std::move(*payout)) : std::nullopt;
}

Result<wire::PayoutFileRecord> load_payout_file(const Clerk& clerk, const std::string& currency,
                                                std::uint64_t file) {
    return load_one_record<wire::PayoutFileRecord>(clerk,
                                                   keys::payout_file(currency, clerk.bank, file));
}

Result<std::map<std::string, wire::CreditRecord>> load_hand_credits(const Clerk& clerk) {
    const std::string prefix = "credit/" + clerk.bank + '/';
    return load_records<wire::CreditRecord>(clerk, api::ListRecords(prefix), prefix);
}

Result<PayoutRow> load_payee(const Clerk& clerk, PrivateFolder& folder, const std::string& id,
                             const wire::PayoutRecord& payout) {
    PayoutRow row;
    row.reference = id;
    row.amount = minor_units(payout.money());
    if (payout.sends_back() != 0) {
        SANQUAN_TRY_ASSIGN(const auto line,
                           load_line(clerk, payout.money().currency(), payout.sends_back()));
        if (const LineNote* note = folder.load_note(line.entry())) {
            row.name = note->name;
            row.account = note->account;
            row.bank = note->branch;
        }
    } else if (const auto file = folder.load_account(payout.account());
               file && file->member == payout.member()) {
        // SECURITY: anybody can register another member's digest, so the file must name this member.
        row.name = file->holder;
        row.account = file->account;
        row.bank = file->branch;
    }
    return row;
}

}  // namespace sanquan::bank
