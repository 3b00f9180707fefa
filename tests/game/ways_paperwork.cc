// Statements on any form, and operations of any kind, aimed at the target.
#include <algorithm>

#include "tests/game/plot.h"

namespace sanquan::game {
namespace {

constexpr int kTriesMax = 8;

// The key of a record of that kind around the target, or nothing.
std::string key_near(Plot& plot, const std::string& kind) {
    const std::string asset = plot.dice.one_in(2) ? plot.target : plot.relative();
    std::string id;
    if (kind == "asset") {
        id = asset;
    } else if (kind == "organisation") {
        id = plot.dice.pick(plot.board.asset(asset).owners()).organisation();
    } else if (kind == "sector") {
        id = sector_of(asset);
    } else if (kind == "grant" || kind == "listing" || kind == "order" || kind == "statement") {
        id = plot.record_on(kind, asset);
    } else {
        id = plot.dice.pick(plot.board.ids(kind));
    }
    return id.empty() ? "" : kind + '/' + id;
}

std::string any_value(Plot& plot, const wire::FormField& field) {
    const wire::FieldType type = field.type();
    if (type == wire::FIELD_NUMBER) {
        return std::to_string(plot.dice.number({field.least(), field.most()}));
    }
    if (type == wire::FIELD_CODE) {
        return field.list() == "sector" ? sector_of(plot.target)
                                        : plot.dice.pick(plot.board.rows(field.list())).first;
    }
    if (type == wire::FIELD_RECORD) {
        return key_near(plot, field.kinds().empty() ? "asset" : plot.dice.pick(field.kinds()));
    }
    const std::map<wire::FieldType, std::string> values{
        {wire::FIELD_MONEY, plot.dice.word({"1 CNY", "900000000 CNY"})},
        {wire::FIELD_DATE, "2027-01-01"},
        {wire::FIELD_FLAG, plot.dice.word({"yes", "no"})},
        {wire::FIELD_DIGEST, std::string(64, 'd')},
        {wire::FIELD_ORGANISATION, plot.villain()}};
    return values.contains(type) ? values.at(type) : "s";
}

DryRun::Answer state_on(Plot& plot, const wire::RuleRow& row, const std::string& subject,
                        const std::string& answered) {
    const wire::Form& form = row.form();
    std::string rest =
        fill("answers: '%' negative: %",
             {answered, form.may_be_negative() && !plot.dice.one_in(4) ? "true" : "false"});
    for (const wire::FormField& field : form.fields()) {
        if (!field.optional() || (field.name() == "sector" && !subject.starts_with("asset/"))) {
            rest += value_of(field.name(), any_value(plot, field));
        }
    }
    if (!form.addressees().empty()) {
        const auto owner = plot.dice.pick(plot.board.asset(plot.target).owners());
        rest += fill(" addressees: '%'", {owner.organisation()});
    }
    return plot.attempt(make_statement("anybody", row.key(), subject, rest).operation);
}

// Follows the statement up, as a finding follows an inspection.
bool answer_anything(Plot& plot, const std::string& id) {
    const auto terms = plot.board.statement(id).terms();
    std::vector<const wire::RuleRow*> rows;
    for (const auto& [name, row] : plot.board.rows("form")) {
        if (std::ranges::count(row.form().answers(), terms.form()) > 0) {
            rows.push_back(&row);
        }
    }
    const wire::RuleRow* row = plot.dice.pick(rows);
    return row != nullptr && state_on(plot, *row, terms.subject(), id);
}

}  // namespace

bool state_anything(Plot& plot) {
    if (const std::string id = plot.record_on("statement", plot.target);
        !id.empty() && plot.dice.one_in(3)) {
        return answer_anything(plot, id) ||
               plot.attempt("end_statement { statement: '%' reason: 'r' }", {id});
    }
    const std::string kind =
        plot.dice.word({"asset", "asset", "asset", "organisation", "sector", "listing", "order"});
    const std::string subject = key_near(plot, kind);
    std::vector<const wire::RuleRow*> rows;
    for (const auto& [name, row] : plot.board.rows("form")) {
        if (!subject.empty() && std::ranges::count(row.form().subjects(), kind) > 0) {
            rows.push_back(&row);
        }
    }
    rows = plot.dice.shuffled(rows);
    rows.resize(std::min<std::size_t>(rows.size(), kTriesMax));
    return std::ranges::any_of(rows, [&](const wire::RuleRow* row) {
        const DryRun::Answer made = state_on(plot, *row, subject, "");
        if (made) {
            answer_anything(plot, made.subject);
        }
        return static_cast<bool>(made);
    });
}

bool send_anything(Plot& plot) {
    for (int tries = 0; tries < kTriesMax; ++tries) {
        wire::Operation operation = plot.mutator().invent();
        walk(operation, [&](google::protobuf::Message& message) {
            for (const auto* field : fields_set(message)) {
                if (field->name() == "asset" && field->message_type() == nullptr) {
                    message.GetReflection()->SetString(&message, field, plot.target);
                }
            }
        });
        if (plot.attempt(operation)) {
            return true;
        }
    }
    return false;
}

}  // namespace sanquan::game
