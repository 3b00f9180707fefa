#include "client/bank/statements/line_order.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <ranges>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>

namespace sanquan::bank::statements {
namespace {

constexpr std::chrono::days kBackdatingMax(5);

std::chrono::sys_days calendar_day(const std::string& day) {
    return std::chrono::year(std::stoi(day)) / std::stoi(day.substr(5)) / std::stoi(day.substr(8));
}

std::int64_t balance_before(const Link& link) { return *link.balance - link.line->amount; }

// The balance that more lines leave than reach.
std::int64_t start_of_trail(std::span<const Link> links, std::optional<std::int64_t> opening) {
    std::map<std::int64_t, int> surplus;
    for (const Link& link : links) {
        ++surplus[balance_before(link)];
        --surplus[*link.balance];
    }
    return balance_before(*std::ranges::max_element(links, {}, [&](const Link& link) {
        return std::pair(surplus[balance_before(link)], balance_before(link) == opening);
    }));
}

// Each line leads from one balance to another, so their order is an Euler trail (Hierholzer's algorithm).
void follow_trail(std::span<Link> links, std::int64_t start) {
    std::map<std::int64_t, Chain> leaving;
    for (const Link& link : std::views::reverse(links)) {
        leaving[balance_before(link)].push_back(link);
    }
    Chain path;
    Chain finished;
    while (!path.empty() || !leaving[start].empty()) {
        Chain& onward = leaving[path.empty() ? start : *path.back().balance];
        Chain& from = onward.empty() ? path : onward;
        (onward.empty() ? finished : path).push_back(from.back());
        from.pop_back();
    }
    if (finished.size() == links.size()) {
        std::ranges::reverse_copy(finished, links.begin());
    }
}

}  // namespace

ChainCheck check_chain(const Chain& chain) {
    ChainCheck check;
    std::int64_t balance = 0;
    for (std::size_t i = 0; i < chain.size(); ++i) {
        balance += chain[i].line->amount;
        const std::optional<std::int64_t>& stated = chain[i].balance;
        if (stated && !check.opening) {
            check.opening = *stated - balance;
        } else if (stated && *stated != balance) {
            if (++check.breaks == 1) {
                check.first_break = i;
                check.expected = balance;
            }
        }
        balance = stated.value_or(balance);
    }
    return check;
}

bool looks_newest_first(const Chain& chain) {
    const auto moves = [](const Link& link) { return link.line->amount != 0; };
    const auto top = std::ranges::find_if(chain, moves);
    if (top == chain.end()) {
        return false;
    }
    const auto lateness = [](const StatementLine& line) {
        return std::tuple(line.day, line.second_of_day,
                          line.mark == LineMark::kReturn || line.mark == LineMark::kReversal,
                          line.serial.size(), line.serial);
    };
    return lateness(*top->line) >
           lateness(*std::find_if(chain.rbegin(), chain.rend(), moves)->line);
}

Chain sorted_by_day(Chain chain) {
    const auto day_of = [](const Link& link) { return std::string_view(link.line->day); };
    if (!std::ranges::is_sorted(chain, {}, day_of)) {
        std::ranges::stable_sort(chain, {}, day_of);
    }
    return chain;
}

bool is_nearly_by_day(const Chain& chain) {
    std::chrono::sys_days latest;
    for (const Link& link : chain) {
        const auto day = link.line->day.empty() ? latest : calendar_day(link.line->day);
        if (day + kBackdatingMax < latest) {
            return false;
        }
        latest = std::max(latest, day);
    }
    return true;
}

bool repeats_day_balances(const Chain& chain) {
    bool is_provable = false;
    for (std::size_t i = 1; i < chain.size(); ++i) {
        if (chain[i].line->day == chain[i - 1].line->day) {
            if (chain[i].balance != chain[i - 1].balance) {
                return false;
            }
            is_provable = chain[i].line->day != chain.front().line->day;
        }
    }
    return is_provable;
}

Chain with_day_balances(Chain chain) {
    for (std::size_t i = 1; i < chain.size(); ++i) {
        Link& above = chain[i - 1];
        if (above.line->amount != 0 && above.line->day == chain[i].line->day &&
            (!chain[i].balance || chain[i].balance == above.balance)) {
            chain[i].balance = std::exchange(above.balance, std::nullopt);
        }
    }
    return chain;
}

Chain without_repeats(Chain chain) {
    const auto content = [](const StatementLine& line) {
        return std::tie(line.balance, line.amount, line.day, line.second_of_day, line.serial,
                        line.name, line.remark);
    };
    std::map<decltype(content(StatementLine())), std::string_view> sheets;
    std::erase_if(chain, [&](const Link& link) {
        const StatementLine& line = *link.line;
        const auto [first, is_new] = sheets.emplace(content(line), line.sheet);
        // Without a number or a time, a line may as well be missing between two equal ones.
        return !is_new && link.balance &&
               (!line.serial.empty() || line.second_of_day || first->second != line.sheet);
    });
    return chain;
}

Chain sorted_by_balance(Chain chain, std::optional<std::int64_t> opening) {
    const bool is_timed = std::ranges::all_of(
        chain, [](const Link& link) { return link.line->second_of_day.has_value(); });
    const auto moment = [&](const Link& link) {
        return std::pair(std::string_view(link.line->day),
                         is_timed ? *link.line->second_of_day : 0);
    };
    std::ranges::stable_sort(chain, {}, moment);
    if (std::ranges::any_of(chain, [](const Link& link) { return !link.balance; })) {
        return chain;
    }
    for (auto first = chain.begin(); first != chain.end();) {
        const auto last = std::find_if(
            first, chain.end(), [&](const Link& link) { return moment(link) != moment(*first); });
        follow_trail({first, last}, first == chain.begin() ? start_of_trail(chain, opening)
                                                           : *std::prev(first)->balance);
        first = last;
    }
    return chain;
}

}  // namespace sanquan::bank::statements
