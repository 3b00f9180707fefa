#include "tests/referee/players/players.h"

#include <algorithm>
#include <stdexcept>

#include "contracts/core/explain.h"
#include "tests/game/move.h"
#include "tests/referee/players/functions.h"
#include "tests/referee/players/notation.h"

namespace sanquan::referee::players {
namespace {

// The choices inside the bracket at `at`, which moves past its end.
Texts read_bracket(const std::string& text, std::size_t& at) {
    Texts choices;
    std::size_t from = ++at;
    for (int depth = 1; depth > 0; ++at) {
        at = text.find_first_of("(<|>)", at);
        const char mark = text.at(at);
        if (mark != '|') {
            depth += mark == '(' || mark == '<' ? 1 : -1;
        }
        if (depth == (mark == '|' ? 1 : 0)) {
            choices.push_back(text.substr(from, at - from));
            from = at + 1;
        }
    }
    return choices;
}

}  // namespace

bool Players::play(const Turn& turn) {
    dice_ = turn.seed == 0 ? std::nullopt : std::optional(game::Dice(turn.seed));
    variables_.clear();
    return call(turn.play);
}

std::string Players::expand(const std::string& text) {
    std::string result;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t mark = text.find_first_of("$(<", at);
        result.append(text, at, mark - at);
        if (mark == std::string::npos) {
            break;
        }
        if (text[mark] == '$') {
            at = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", mark + 1);
            result += variables_[text.substr(mark + 1, at - mark - 1)];
        } else {
            at = mark;
            const Texts choices = read_bracket(text, at);
            const std::string chosen = expand(choices[roll(choices.size())]);
            result += text[mark] == '(' ? chosen : compute(chosen);
        }
    }
    return result;
}

std::string Players::compute(std::string call) {
    const std::string function = take(call);
    if (function == "new") {
        return 'n' + std::to_string(++names_);
    }
    if (function == "any") {
        return std::to_string(1 + roll(std::max(1ULL, std::stoull(call))));
    }
    return evaluate(ledger_, function, parts_of(call));
}

bool Players::holds(const std::string& condition) {
    try {
        std::string rest = expand(condition);
        const std::string value = take(rest);
        const std::string verb = take(rest);
        if (verb != "is" && verb != "not") {
            throw std::runtime_error("a condition needs `is` or `not`");
        }
        return (std::ranges::count(parts_of(rest), value) != 0) == (verb == "is");
    } catch (const NoRecord&) {
        return false;
    }
}

void Players::recall(const Variables& variables) {
    for (const auto& [name, value] : variables) {
        variables_[name] = value;
    }
}

// Each thing has a lot of its own, so the order of two things does not depend on the others. Without dice, the latest is first.
std::vector<const Players::Thing*> Players::draw(const std::string& kind) {
    const std::uint64_t factor = roll() | 1U;
    std::vector<const Thing*> drawn;
    for (const Thing& thing : things_[kind]) {
        const auto is_later = [&](const Thing* other) {
            return other->lot * factor >= thing.lot * factor;
        };
        drawn.insert(std::ranges::find_if(drawn, is_later), &thing);
    }
    return drawn;
}

bool Players::run(const std::string& line) {
    try {
        return obey(line);
    } catch (const NoRecord&) {
        return false;
    } catch (const std::exception& error) {
        throw std::runtime_error(game::fill("%\n  in: %", {error.what(), line}));
    }
}

bool Players::obey(const std::string& line) {
    std::string rest = line;
    const std::string verb = take(rest);
    bool goes_on = true;
    if (verb == "let") {
        if (const std::string name = take(rest); !given_.contains(name)) {
            variables_[name] = expand(rest);
        }
    } else if (verb == "do") {
        goes_on = call(expand(rest));
    } else if (verb == "try") {
        run(rest);
    } else if (verb == "maybe") {
        if (roll(std::stoull(take(rest))) == 1) {
            run(rest);
        }
    } else if (verb == "if") {
        goes_on = !holds(take(rest, " then ")) || run(rest);
    } else if (verb == "only") {
        goes_on = holds(rest);
    } else if (verb == "limit") {
        const std::string kind = take(rest);
        goes_on = things_[kind].size() < std::stoull(rest);
    } else if (verb == "repeat") {
        for (int left = std::stoi(expand(take(rest))); goes_on && left > 0; --left) {
            goes_on = run(rest);
        }
    } else if (verb == "pick") {
        goes_on = pick(rest);
    } else if (verb == "each") {
        each(rest);
    } else if (verb == "keep") {
        keep(parts_of(rest));
    } else if (verb == "wait") {
        wait(expand(rest));
    } else {
        goes_on = act(line);
    }
    return goes_on;
}

bool Players::call(std::string rest) {
    const std::string name = take(rest);
    if (!book_.plays.contains(name)) {
        throw std::runtime_error("there is no play " + name);
    }
    const auto outer = given_;
    for (std::string& value : parts_of(rest, "; ")) {
        const std::string variable = take(value, "=");
        variables_[variable] = value;
        given_.insert(variable);
    }
    const bool is_done =
        std::ranges::all_of(book_.plays.at(name), [&](const auto& line) { return run(line); });
    given_ = outer;
    return is_done;
}

bool Players::pick(std::string rest) {
    const Variables before = variables_;
    for (const Thing* thing : draw(take(rest, " where "))) {
        recall(thing->variables);
        if (rest.empty() || holds(rest)) {
            return true;
        }
    }
    variables_ = before;
    return false;
}

void Players::each(std::string rest) {
    const Variables before = variables_;
    const std::uint64_t seed = roll();
    const auto dice = dice_;
    for (const Thing& thing : std::vector(things_[take(rest)])) {
        if (dice_) {
            dice_.emplace(seed ^ thing.lot);
        }
        recall(thing.variables);
        run(rest);
    }
    dice_ = dice;
    variables_ = before;
}

void Players::keep(const Texts& names) {
    Thing& thing = things_[names.at(0)].emplace_back();
    thing.lot = roll();
    for (const std::string& name : names) {
        thing.variables[name] = variables_[name];
    }
}

void Players::wait(const std::string& span) {
    audience_.referee != nullptr ? audience_.referee->wait(span_ms(span))
                                 : ledger_.wait(span_ms(span));
    if (audience_.log != nullptr) {
        audience_.log->push_back(game::fill("wait %  // until %",
                                            {span, contracts::iso_time(TimeMs{ledger_.now_ms()})}));
    }
}

// An employee tries two acts in three, whatever its powers. If it is refused, the company's own keys sign.
bool Players::act(std::string line) {
    const std::string written = expand(take(line, " -> "));
    const std::string sender = written.substr(0, written.find_first_of("+:"));
    const bool is_delegated = roll(3) != 0;
    Receipt receipt{Code::kUnknownKey};
    for (const Thing* key : draw("key")) {
        if (is_delegated && !receipt && key->variables.at("company") == sender) {
            receipt =
                send(std::string(written).insert(sender.size(), '/' + key->variables.at("key")));
        }
    }
    if (!receipt) {
        receipt = send(written);
    }
    variables_[line] = receipt.subject;
    return static_cast<bool>(receipt);
}

Receipt Players::send(const std::string& line) {
    const Act act = read_act(line, ledger_.now_ms());
    Receipt receipt =
        audience_.referee != nullptr ? audience_.referee->play(act) : ledger_.send(act);
    if (audience_.coverage != nullptr) {
        audience_.coverage->note(act, receipt);
    }
    if (audience_.log != nullptr) {
        std::string entry =
            game::fill("%%  // %", {receipt ? "" : "try ", line,
                                    receipt ? receipt.subject : std::string(text(receipt.code))});
        for (const auto& [name, value] : receipt.facts) {
            entry += game::fill(" %=%", {name, value});
        }
        audience_.log->push_back(entry);
    }
    return receipt;
}

}  // namespace sanquan::referee::players
