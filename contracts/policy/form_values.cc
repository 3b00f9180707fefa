// Whether a statement's values fit the fields of its form. Each value has one spelling, so that keys compare as text.
#include <algorithm>
#include <array>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/odrl/odrl_time.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/subjects.h"
#include "ledger/base/number.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// SECURITY: a citation reveals that a record exists, so balances, rights, bids and mandates cannot be cited.
constexpr auto kCitableKinds = std::to_array<std::string_view>(
    {"agreement", "application", "dataset", "derivation", "dispute", "freeze", "objection",
     "processing", "proposal", "review", "tender", "use", "voucher"});

struct FieldValue {
    const ReadView& view;
    const Context& context;
    const wire::StatementRecord& statement;
    const wire::FormField& field;
    const std::string& text;

    Verdict expect(bool holds, std::string_view expected, Code code = Code::kStatementValue) const {
        return holds ? kPass
                     : refuse(code,
                              {fact("form", statement.terms().form()), fact("field", field.name()),
                               fact("value", text)},
                              {fact("expected", expected)});
    }

    Verdict as_number() const {
        const auto number = field_number(text);
        SANQUAN_TRY_PASS(expect(number.has_value(), "a whole number"));
        SANQUAN_TRY_PASS(expect(*number >= field.least(),
                                std::string(">= ").append(std::to_string(field.least()))));
        SANQUAN_TRY_PASS(expect(field.most() == 0 || *number <= field.most(),
                                std::string("<= ").append(std::to_string(field.most()))));
        const auto limit = field_number(statement_value(statement.terms(), field.at_most()));
        return expect(!limit || *number <= *limit, std::string("<= ").append(field.at_most()));
    }

    Verdict as_money() const {
        const std::size_t space = text.find(' ');
        SANQUAN_TRY_PASS(
            expect(space != std::string::npos && Amount::parse(text.substr(0, space)).has_value(),
                   "minor units and a currency, such as 12500 CNY"));
        return require_currency(view, text.substr(space + 1));
    }

    Verdict as_date() const {
        const auto start = parse_date_time(text + "T00:00:00+08:00");
        SANQUAN_TRY_PASS(expect(start.has_value(), "YYYY-MM-DD"));
        return expect(!field.past() || *start <= context.time, "today or earlier");
    }

    Verdict as_digest() const {
        SANQUAN_TRY_PASS(expect(text.size() == 64 && from_hex(text).has_value(),
                                "64 lower-case hexadecimal digits"));
        const Bytes signer = keys::organisation(statement.signer());
        if (field.form().empty() ||
            statement_in_force(view, context.time, {field.form(), signer, text})) {
            return kPass;
        }
        return refuse(Code::kStatementMissing, {fact("field", field.name()), fact("value", text)},
                      {fact("form", field.form()), fact("subject", signer)});
    }

    Verdict as_organisation() const {
        SANQUAN_TRY_PASS(require_registered(view, text));
        return expect(
            field.actors().empty() || is_actor(view, context, statement, field.actors(), text),
            word_list(field.actors()));
    }

    Verdict as_record() const {
        constexpr Code kCode = Code::kCitationInvalid;
        const std::string_view kind = kind_of_key(text);
        SANQUAN_TRY_PASS(expect(field.kinds().empty() || has_word(field.kinds(), kind),
                                word_list(field.kinds()), kCode));
        SANQUAN_TRY_PASS(expect(is_citable(kind) && exists(view, text),
                                "the key of a record, such as statement/ID or order/ID", kCode));
        if (field.form().empty()) {
            return kPass;
        }
        const auto cited =
            kind == "statement" ? load<wire::StatementRecord>(view, text) : std::nullopt;
        return expect(cited && cited->terms().form() == field.form() &&
                          !cited->terms().negative() &&
                          is_live(statement_status(view, context.time, *cited)),
                      field.form() + " in force", kCode);
    }

    Verdict check() const {
        switch (field.type()) {
            case wire::FIELD_NUMBER:
                return as_number();
            case wire::FIELD_MONEY:
                return as_money();
            case wire::FIELD_DATE:
                return as_date();
            case wire::FIELD_FLAG:
                return expect(text == "yes" || text == "no", "yes, no");
            case wire::FIELD_CODE:
                return field.list() == "sector"
                           ? require_sector(view, text)
                           : require_listed(view, context, field.list(), text, statement.sector());
            case wire::FIELD_DIGEST:
                return as_digest();
            case wire::FIELD_ORGANISATION:
                return as_organisation();
            case wire::FIELD_RECORD:
                return as_record();
            case wire::FIELD_TEXT:
            case wire::FIELD_TYPE_UNSPECIFIED:
            case wire::FieldType_INT_MIN_SENTINEL_DO_NOT_USE_:
            case wire::FieldType_INT_MAX_SENTINEL_DO_NOT_USE_:
                break;
        }
        return kPass;
    }
};

}  // namespace

bool is_citable(std::string_view kind) {
    return is_subject_kind(kind) || has_word(kCitableKinds, kind);
}

std::optional<std::uint64_t> field_number(std::string_view text) {
    const std::uint64_t number = parse_whole<std::uint64_t>(text).value_or(0);
    return std::to_string(number) == text ? std::optional(number) : std::nullopt;
}

Verdict check_values(const ReadView& view, const Context& context, const wire::Form& form,
                     const wire::StatementRecord& statement) {
    const auto& values = statement.terms().values();
    const Fact form_fact = fact("form", statement.terms().form());
    for (const wire::Fact& value : values) {
        const wire::FormField* field = find_field(form, value.name());
        if (field == nullptr) {
            return refuse(Code::kStatementValue, {form_fact, fact("unknown_field", value.name())});
        }
        SANQUAN_TRY_PASS((FieldValue{view, context, statement, *field, value.value()}.check()));
    }
    for (const wire::FormField& field : form.fields()) {
        const auto given =
            std::count_if(values.begin(), values.end(),
                          [&](const wire::Fact& value) { return value.name() == field.name(); });
        if (given == 0 && !field.optional()) {
            return refuse(Code::kStatementValue, {form_fact, fact("missing", field.name())});
        }
        if (given > 1 && !field.many()) {
            return refuse(Code::kStatementValue, {form_fact, fact("field", field.name())},
                          {fact("expected", "one value")});
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
