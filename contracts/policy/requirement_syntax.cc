#include "contracts/policy/requirement_syntax.h"

#include <algorithm>

#include "contracts/policy/vocabulary.h"

namespace sanquan::contracts::policy {
namespace {

// BOUND: the work of one row.
constexpr std::size_t kClauseBytesMax = 512;
constexpr std::size_t kComparisonsMax = 6;
constexpr std::size_t kAlternativesMax = 4;
constexpr std::size_t kHooksPerRowMax = 6;

auto bad_word(std::string_view word, std::string_view expected) {
    return fail(Code::kRowMalformed,
                std::string("found '").append(word).append("', expected ").append(expected));
}

// A misspelt constant would make a requirement that never applies.
Status check_constant(const Comparison& comparison, const OperandInfo* operand,
                      const std::string& constant) {
    const auto quantity = quantity_of(constant);
    if (operand != nullptr) {
        if (!operand->values.empty() && !has_word(operand->values, constant)) {
            return bad_word(constant, std::string("one of ").append(operand->values));
        }
        if (operand->name == "price" &&
            (!quantity || (quantity->unit.size() != 3 && constant != "0"))) {
            return bad_word(constant, "minor units and a currency, such as 500000 CNY");
        }
        if (operand->name == "destination" && !odrl::is_name(odrl::Operand::kSpatial, constant)) {
            return bad_word(constant, "a region or country, such as 530000 or CN");
        }
    }
    if (is_ordering(comparison.relation) && !quantity) {
        return bad_word(constant, "a number, an amount, a date or a level");
    }
    return {};
}

std::vector<Grade> spared_grades(const Condition& when) {
    const auto excludes = [&](std::string_view operand, const std::string& value) {
        return std::ranges::any_of(when, [&](const Comparison& one) {
            return one.left.name == operand && !one.right &&
                   compare(one, value, one.constants) == Truth::kFalse;
        });
    };
    std::vector<Grade> spared;
    for (const auto level : {wire::GENERAL, wire::IMPORTANT}) {
        for (const auto source : {wire::ENTERPRISE_DATA, wire::PUBLIC_DATA, wire::PERSONAL_DATA}) {
            if (excludes("level", wire::Level_Name(level)) ||
                excludes("source_class", wire::SourceClass_Name(source))) {
                spared.emplace_back(level, source);
            }
        }
    }
    return spared;
}

class ClauseParser {
  public:
    ClauseParser(const HookInfo& hook, RulesVersion rules, std::string_view text)
        : hook_(hook), rules_(rules), words_(words_of(text)) {}

    Status read_when(Requirement& out) {
        return words_.empty() ? Status() : read_condition(out.when, false);
    }

    Status read_needs(Requirement& out) {
        if (accept("never")) {
            out.need = Need::kNever;
        } else if (accept("that")) {
            out.need = Need::kCondition;
            SANQUAN_TRY(read_condition(out.condition, false));
        } else if (peek(peek() == "some" ? 2 : 1) == "in") {
            out.need = accept("some") ? Need::kSomeListed : Need::kListed;
            SANQUAN_TRY_ASSIGN(out.operand, term(take()));
            take();
            out.list = take();
        } else {
            SANQUAN_TRY(read_statements(out));
        }
        return end();
    }

  private:
    [[nodiscard]] std::string_view peek(std::size_t ahead = 0) const {
        return next_ + ahead < words_.size() ? words_[next_ + ahead] : std::string_view();
    }
    std::string_view take() {
        const std::string_view word = peek();
        ++next_;
        return word;
    }
    bool accept(std::string_view word) { return peek() == word && !take().empty(); }
    [[nodiscard]] bool has_value() const { return !peek().empty() && peek() != "and"; }
    [[nodiscard]] Status end() const {
        return peek().empty() ? Status() : Status(bad_word(peek(), "the end"));
    }

    [[nodiscard]] Result<Term> named(std::string_view word, bool is_subject) const {
        const OperandInfo* operand = find_operand(word);
        if (operand == nullptr || !knows(hook_, *operand, rules_) ||
            (is_subject && operand->subject.empty())) {
            return bad_word(word, std::string(is_subject ? "a subject" : "an operand")
                                      .append(" of the gate ")
                                      .append(hook_.name));
        }
        return Term{.name = std::string(word), .operand = *Operand::named(word)};
    }

    [[nodiscard]] Result<Term> term(std::string_view word) const {
        if (word.find('@') == std::string_view::npos) {
            return named(word, false);
        }
        constexpr std::string_view kYear = "year:";
        const bool yearly = word.starts_with(kYear);
        word.remove_prefix(yearly ? kYear.size() : 0);
        const std::size_t dot = word.find('.');
        const std::size_t at = word.find('@');
        if (dot == 0 || dot > at) {
            return bad_word(word, "FORM.FIELD@SUBJECT");
        }
        SANQUAN_TRY_ASSIGN(Term found, named(word.substr(at + 1), true));
        found.form = word.substr(0, dot);
        found.field = word.substr(dot + 1, at - dot - 1);
        found.yearly = yearly;
        return found;
    }

    Status read_comparison(Comparison& out, bool of_fields) {
        if (of_fields) {
            out.left.name = take();
        } else {
            SANQUAN_TRY_ASSIGN(out.left, term(take()));
        }
        const std::string_view word = take();
        const auto relation = odrl::find_operator(word);
        if (!relation) {
            return bad_word(word,
                            "eq, neq, gt, gteq, lt, lteq, isA, isPartOf, isAnyOf or isNoneOf");
        }
        out.relation = *relation;
        if (!has_value()) {
            return bad_word(peek(), "a value");
        }
        if (peek().starts_with('$')) {
            SANQUAN_TRY_ASSIGN(out.right, term(take().substr(1)));
            return {};
        }
        const bool several =
            *relation == odrl::Operator::kIsAnyOf || *relation == odrl::Operator::kIsNoneOf;
        const OperandInfo* operand =
            of_fields || !out.left.form.empty() ? nullptr : find_operand(out.left.name);
        while (has_value() && (several || out.constants.empty())) {
            std::string constant(take());
            const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
            if (!several && Amount::parse(constant) && peek().size() == 3 &&
                std::ranges::all_of(peek(), is_capital)) {
                constant.append(" ").append(take());
            }
            SANQUAN_TRY(check_constant(out, operand, constant));
            out.constants.emplace_back(std::move(constant));
        }
        return {};
    }

    Status read_conversion(Comparison& out, bool of_fields) {
        if (rules_ < 3 || !accept("converted")) {
            return {};
        }
        const bool is_left = !of_fields && out.left.name == "price";
        if (!is_ordering(out.relation) || !(is_left || (out.right && out.right->name == "price"))) {
            return bad_word("converted", "it only after gt, gteq, lt or lteq with the price");
        }
        out.converted = is_left ? Converted::kLeft : Converted::kRight;
        return {};
    }

    Status read_condition(Condition& out, bool of_fields) {
        while (out.empty() || (out.size() < kComparisonsMax && accept("and"))) {
            SANQUAN_TRY(read_comparison(out.emplace_back(), of_fields));
            SANQUAN_TRY(read_conversion(out.back(), of_fields));
        }
        return end();
    }

    Need read_negation() {
        if (!accept("no")) {
            return Need::kStatement;
        }
        if (accept("overdue")) {
            return Need::kNoOverdue;
        }
        if (accept("unanswered")) {
            return Need::kNoUnanswered;
        }
        return accept("negative") ? Need::kNoNegative : Need::kNoStatement;
    }

    Status read_statements(Requirement& out) {
        out.need = read_negation();
        while (out.forms.empty() || (out.forms.size() < kAlternativesMax && accept("or"))) {
            out.forms.emplace_back(take());
        }
        SANQUAN_TRY_ASSIGN(out.operand, named(accept("of") ? take() : "asset", true));
        return accept("where") ? read_condition(out.condition, true) : Status();
    }

    const HookInfo& hook_;
    RulesVersion rules_;
    std::vector<std::string_view> words_;
    std::size_t next_ = 0;
};

}  // namespace

Result<Requirement> parse_requirement(const wire::RuleRow& row, RulesVersion rules) {
    const wire::Requirement& text = row.requirement();
    for (const std::string* clause : {&text.gate(), &text.when(), &text.needs()}) {
        if (clause->size() > kClauseBytesMax ||
            !std::ranges::all_of(*clause, [](char c) { return c >= ' ' && c <= '~'; })) {
            return fail(Code::kRowMalformed, "write at most 512 printable ASCII characters");
        }
    }
    const auto hooks = words_of(text.gate());
    if (hooks.empty() || hooks.size() > kHooksPerRowMax) {
        return bad_word(text.gate(), "one to six gates");
    }
    Requirement requirement;
    // Every hook must know the operands, and the result is the same for each.
    for (const std::string_view name : hooks) {
        const HookInfo* hook = find_hook(name);
        if (hook == nullptr || hook->since > rules) {
            return bad_word(name, "a gate, such as register, certify, list, order or deliver");
        }
        requirement = Requirement();
        SANQUAN_TRY(ClauseParser(*hook, rules, text.when()).read_when(requirement));
        SANQUAN_TRY(ClauseParser(*hook, rules, text.needs()).read_needs(requirement));
    }
    requirement.row = row;
    requirement.hooks.assign(hooks.begin(), hooks.end());
    requirement.spared = spared_grades(requirement.when);
    return requirement;
}

}  // namespace sanquan::contracts::policy
