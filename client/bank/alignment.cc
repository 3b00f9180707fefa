#include "client/bank/alignment.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "client/bank/values.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"

namespace sanquan::bank {
namespace {

struct Link {
    std::uint32_t day = 0;
    std::int64_t change = 0;
    std::int64_t balance = 0;

    [[nodiscard]] std::int64_t before() const { return balance - change; }
    bool operator==(const Link&) const = default;
};
using Links = std::span<const Link>;

// The first place from which the chain agrees with the lines until either ends (Knuth, Morris and Pratt). Where a balance
// recurs, the first place has the longest overlap, so doubt never leads to a second credit.
std::size_t first_agreement(Links chain, Links lines) {
    std::vector<std::size_t> border(lines.size());
    const auto extend = [&](std::size_t length, const Link& next) {
        while (length > 0 && lines[length] != next) {
            length = border[length - 1];
        }
        return lines[length] == next ? length + 1 : 0;
    };
    for (std::size_t i = 1; i < lines.size(); ++i) {
        border[i] = extend(border[i - 1], lines[i]);
    }
    std::size_t end = 0;
    std::size_t length = 0;
    while (end < chain.size() && length < lines.size()) {
        length = extend(length, chain[end++]);
    }
    return end - length;
}

auto sorted_changes(Links links) {
    std::vector<std::pair<std::uint32_t, std::int64_t>> changes;
    for (const Link& link : links) {
        changes.emplace_back(link.day, link.change);
    }
    std::ranges::sort(changes);
    return changes;
}

// The first booked line with the day of `first` that starts from the same balance.
std::size_t same_start(Links chain, const Link& first) {
    const auto found = std::ranges::find_if(chain, [&](const Link& link) {
        return link.day == first.day && link.before() == first.before();
    });
    return static_cast<std::size_t>(found - chain.begin());
}

std::optional<Alignment> place_in_chain(const wire::CustodyRecord& head, Links chain, Links lines) {
    const auto overlap = [&](std::size_t at) { return std::min(chain.size() - at, lines.size()); };
    const std::size_t exact = first_agreement(chain, lines);
    const std::size_t start = same_start(chain, lines.front());
    if (start < exact && sorted_changes(chain.subspan(start, overlap(start))) ==
                             sorted_changes(lines.first(overlap(start)))) {
        return Alignment{.known = overlap(start), .first_booked = start, .is_reordered = true};
    }
    if (exact < chain.size()) {
        return Alignment{.known = overlap(exact), .first_booked = exact};
    }
    // If booked lines lead back to the same balance and the statement has them too, they may be the same lines.
    const bool may_repeat =
        start < chain.size() &&
        std::ranges::includes(sorted_changes(lines), sorted_changes(chain.subspan(start)));
    if (lines.front().before() == head.balance() && lines.front().day >= head.day() &&
        !may_repeat) {
        return Alignment{.first_booked = chain.size()};
    }
    return std::nullopt;
}

tl::unexpected<Error> gap_refusal(const Session& session, const wire::CustodyRecord& head,
                                  std::uint32_t day, std::int64_t opening) {
    const std::string& currency = head.terms().currency();
    const auto sum = [&](std::int64_t value) { return sum_text(session, value, currency); };
    if (head.lines() == 0) {
        const std::string command =
            fmt::format("sanquan bank open --balance {}:{} --as {}",
                        decimal_text(std::to_string(opening),
                                     session.directory().exponent(currency).value_or(2)),
                        currency, head.bank());
        return fail(Code::kBalanceJumps,
                    session.say("the account was opened with {0}, but this statement starts from "
                                "{1}. Import the earlier statement first, or start here with `{2}`",
                                "存管账户的期初余额为 {0}，而该对账单从 {1} "
                                "开始。请先导入更早的对账单，或执行 `{2}` 从此处开始",
                                sum(head.balance()), sum(opening), command));
    }
    return fail(
        Code::kBalanceJumps,
        session.say("the booked lines end on {0} with {1}, but this statement starts on {2} from "
                    "{3}. Lines worth {4} are missing, or this is another account. Import a "
                    "statement from {0} to {2}",
                    "已入账的流水截至 {0}，余额 {1}；而该对账单从 {2} 的 {3} 开始。其间缺少净额 "
                    "{4} 的流水，或者这是其他账户的对账单。请导入 {0} 至 {2} 的对账单",
                    text_of_day(head.day()), sum(head.balance()), text_of_day(day), sum(opening),
                    sum(opening - head.balance())));
}

tl::unexpected<Error> contradiction_refusal(const Session& session, const wire::CustodyRecord& head,
                                            const StatementLine& line) {
    const std::string& currency = head.terms().currency();
    return fail(
        Code::kLineMismatch,
        session.say("{0} ({1}, {2}, balance {3}) does not fit the lines that are booked up to {4}. "
                    "Check that this is account {5}, and export whole days without a filter",
                    "{0}（{1}，{2}，余额 {3}）与截至 {4} 已入账的流水不符。请确认这是账户 {5} "
                    "的对账单，并按整日导出、不加筛选",
                    place_of(line, session), line.day, sum_text(session, line.amount, currency),
                    sum_text(session, line.balance, currency), text_of_day(head.day()),
                    head.terms().account_number()));
}

}  // namespace

Result<Alignment> align(const Statement& statement, const wire::CustodyRecord& head,
                        std::span<const wire::BankLineRecord> booked, const Session& session) {
    std::vector<Link> chain;
    for (const wire::BankLineRecord& line : booked) {
        chain.push_back({line.entry().day(), line.entry().change(), line.entry().balance()});
    }
    std::vector<Link> all;
    all.reserve(statement.lines.size());
    for (const StatementLine& line : statement.lines) {
        all.push_back({day_from_text(line.day), line.amount, line.balance});
    }
    const auto from = [&](const auto& is_first) {
        return Links(std::ranges::find_if(all, is_first), all.end());
    };
    const auto is_open = [&](const Link& link) { return link.day >= head.terms().day(); };
    const Links lines = from(is_open);
    if (lines.empty()) {
        const std::uint32_t day = day_from_text(statement.last_day);
        if (day > head.day() && statement.closing.value_or(head.balance()) != head.balance()) {
            return gap_refusal(session, head, day, *statement.closing);
        }
        return Alignment{.before = all.size()};
    }
    if (auto found = place_in_chain(head, chain, lines)) {
        found->before = all.size() - lines.size();
        return *found;
    }
    // The account may have been opened in the middle of this statement.
    const Links later = from(
        [&](const Link& link) { return is_open(link) && link.before() == head.terms().opening(); });
    if (chain.size() == head.lines() && !later.empty()) {
        if (auto found = place_in_chain(head, chain, later); found && found->first_booked == 0) {
            found->before = all.size() - later.size();
            return *found;
        }
    }
    const Links rest = Links(chain).subspan(same_start(chain, lines.front()));
    if (rest.empty() && lines.front().day >= head.day()) {
        return gap_refusal(session, head, lines.front().day, lines.front().before());
    }
    const auto differing =
        static_cast<std::size_t>(lines.end() - std::ranges::mismatch(lines, rest).in1);
    return contradiction_refusal(session, head, statement.lines.at(all.size() - differing));
}

}  // namespace sanquan::bank
