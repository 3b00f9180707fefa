// Narrows the draft of draft.h to one account in one currency. A company's export may hold several.
#include <algorithm>
#include <set>
#include <utility>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"

namespace sanquan::bank::statements {
namespace {

using ScopePart = std::string Scope::*;

// `titled` serves for a statement without lines.
std::set<std::string> scopes_named(const Draft& draft, ScopePart part, const std::string& titled) {
    std::set<std::string> named;
    for (const Entry& entry : draft.entries) {
        if (entry.line.amount != 0) {
            named.insert(entry.scope.*part);
        }
    }
    if (named.empty()) {
        named.insert(titled);
    }
    named.erase("");
    return named;
}

std::string scope_list(const std::set<std::string>& named) {
    std::string list;
    for (const std::string& one : named) {
        list.append(list.empty() ? "" : ", ").append(one);
    }
    return excerpt(list);
}

// A figure that does not say whose it is may include the others, so it goes too.
void keep_scope(Draft& draft, ScopePart part, const std::string& wanted, const Language& language) {
    std::vector<Entry> kept;
    std::vector<std::size_t> positions = {0};
    for (Entry& entry : draft.entries) {
        if (entry.scope.*part == wanted ||
            ((entry.scope.*part).empty() && entry.line.amount != 0)) {
            kept.push_back(std::move(entry));
        }
        positions.push_back(kept.size());
    }
    draft.statement.notes.push_back(language.say(
        "Only the lines of {0} were read. Lines left out: {1}.",
        "只读取了 {0} 的明细，其余 {1} 笔未读取。", wanted, draft.entries.size() - kept.size()));
    draft.entries = std::move(kept);
    std::erase_if(draft.figures,
                  [&](const Figure& figure) { return figure.scope.*part != wanted; });
    for (Figure& figure : draft.figures) {
        figure.position = positions[figure.position];
    }
}

Status choose_account(Draft& draft, const std::string& wanted, const Language& language) {
    const auto named = scopes_named(draft, &Scope::account, draft.statement.account);
    if (named.empty()) {
        return {};
    }
    const auto own = std::ranges::find_if(named, [&](const std::string& shown) {
        return !wanted.empty() && may_be_account(shown, wanted);
    });
    draft.statement.account = own == named.end() ? *named.begin() : *own;
    if (own != named.end() || (wanted.empty() && named.size() == 1)) {
        if (named.size() > 1) {
            keep_scope(draft, &Scope::account, *own, language);
        }
        return {};
    }
    if (named.size() > 1) {
        return fail(
            Code::kBadRequest,
            language.say(
                "the file has lines of several accounts: {0}; export the custody account alone, or "
                "if these are the payers' accounts, give --columns account=HEADING",
                "文件含有多个账户的明细：{0}；请单独导出存管账户；若这些是对方账号，请加上 "
                "--columns account=列名",
                scope_list(named)));
    }
    // A masked number may be that of a card or a sub-account. The balances must still continue those on the ledger.
    if (is_masked(*named.begin())) {
        draft.statement.notes.push_back(language.say(
            "The file names the account {0}, which does not look like the custody account {1}.",
            "文件中的账号 {0} 与存管账户 {1} 看起来不一致。", scope_list(named), wanted));
        return {};
    }
    return fail(
        Code::kBadRequest,
        language.say(
            "this is a statement of the account {0}; export that of the custody account {1}",
            "这是账户 {0} 的对账单；请导出存管账户 {1} 的对账单", scope_list(named), wanted));
}

Status choose_currency(Draft& draft, const std::string& wanted, const Language& language) {
    const auto named = scopes_named(draft, &Scope::currency, draft.statement.currency);
    if (named.empty()) {
        return {};
    }
    if (wanted.empty() && named.size() > 1) {
        return fail(
            Code::kBadRequest,
            language.say("the file has lines in {0}; choose one currency with --currency",
                         "文件含有多个币种：{0}；请用 --currency 指定一个", scope_list(named)));
    }
    if (!wanted.empty() && !named.contains(wanted)) {
        return fail(
            Code::kBadRequest,
            language.say(
                "the statement is in {0}, not in {1}; export the right account, or give --currency",
                "对账单的币种是 {0}，不是 {1}；请导出正确的账户，或指定 --currency",
                scope_list(named), wanted));
    }
    draft.statement.currency = wanted.empty() ? *named.begin() : wanted;
    if (named.size() > 1) {
        keep_scope(draft, &Scope::currency, wanted, language);
    }
    return {};
}

}  // namespace

Status narrow_to_account(Draft& draft, const Reading& reading) {
    SANQUAN_TRY(choose_account(draft, reading.options.account, reading.language));
    return choose_currency(draft, reading.options.currency, reading.language);
}

}  // namespace sanquan::bank::statements
