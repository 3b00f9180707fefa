// Forms, requirements and code lists, as the next block will apply them. Everybody may read them.
#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <set>
#include <string>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/form_words.h"
#include "ledger/model/policy_keys.h"
#include "node/gateway/access/statement_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr double kRuleRowsPerToken = 100;

// An answer without signers of its own is signed by whoever must give it.
json::object signers_json(const StateSnapshot& state, const wire::Form& form) {
    auto signers = form.signers();
    for (const std::string& name : form.answers()) {
        const auto asked =
            contracts::find_row(*state.view, state.height.next(), contracts::kFormTable, name);
        if (!asked || !form.signers().empty()) {
            continue;
        }
        for (const std::string& actor : asked->form().answer().by()) {
            if (std::ranges::count(signers, actor) == 0) {
                *signers.Add() = actor;
            }
        }
    }
    return {{"en", actors_text(signers, false)}, {"zh", actors_text(signers, true)}};
}

void add_row_versions(const StateSnapshot& state, const std::string& table, const std::string& key,
                      json::array& rows) {
    const auto add = [&](const wire::RuleRowVersion& version, const char* status) {
        json::object item = to_json(version);
        item["status"] = status;
        if (version.row().has_form()) {
            item["signers"] = signers_json(state, version.row().form());
        }
        rows.push_back(std::move(item));
    };
    const Height next = state.height.next();
    if (const auto present = contracts::find_row_version(*state.view, next, table, key)) {
        add(*present, present->row().retired() ? "retired" : "in-force");
    } else if (const auto* unused = contracts::find_default(*state.view, next, table, key)) {
        wire::RuleRowVersion version;
        *version.mutable_row() = *unused;
        add(version, unused->retired() ? "retired" : "off");
    }
    if (const auto record =
            contracts::load<wire::RuleRowRecord>(*state.view, keys::rule_row(table, key))) {
        for (const auto& version : record->versions()) {
            if (version.activation_height() > next.value) {
                add(version, "pending");
            }
        }
    }
}

Result<StateSnapshot> state_with_rows(const RouteContext& context) {
    StateSnapshot state = context.ledger.state();
    if (!next_block_context(state).has(contracts::Change::kRuleRows)) {
        return fail(Code::kNotFound,
                    "this ledger has no rule rows yet; propose `sanquan govern upgrade --rules 2`");
    }
    return state;
}

Result<Answer> list_rule_tables(const RouteContext& context, const Call& /*call*/) {
    SANQUAN_TRY_ASSIGN(const auto state, state_with_rows(context));
    json::array tables;
    for (const std::string& name : contracts::row_tables(*state.view, state.height.next())) {
        tables.emplace_back(name);
    }
    return json_answer(stamp_of(state), {{"tables", std::move(tables)}});
}

// BOUND: the rules limit the rows of a table, so one answer holds them all.
Result<Answer> list_rule_rows(const RouteContext& context, const Call& call) {
    SANQUAN_TRY_ASSIGN(const auto state, state_with_rows(context));
    const std::string& table = call.value("table");
    const Height next = state.height.next();
    if (std::ranges::count(contracts::row_tables(*state.view, next), table) == 0) {
        const bool is_in_genesis = table == "sector" || table == contracts::kRegionTable ||
                                   table == contracts::kCurrencyTable;
        return fail(Code::kNotFound,
                    "rule table " + table + "; see `sanquan " +
                        (is_in_genesis ? "record show " + table + "/`" : "code-lists list`"));
    }
    const auto index = contracts::load_rule_index(*state.view, table);
    std::set<std::string> row_keys(index.keys().begin(), index.keys().end());
    for (const auto& entry :
         contracts::default_rows(contracts::rules_at(*state.view, next), table)) {
        row_keys.insert(entry.first);
    }
    const auto wanted = call.parameter("key");
    json::array rows;
    for (const std::string& key : row_keys) {
        if (!wanted || *wanted == key) {
            add_row_versions(state, table, key, rows);
        }
    }
    if (rows.empty()) {
        const bool is_list =
            table != contracts::kFormTable && table != contracts::kRequirementTable;
        return fail(Code::kNotFound, table + ' ' + wanted.value_or("") + "; see `sanquan " +
                                         (is_list ? "code-lists show " + table : table + "s list") +
                                         '`');
    }
    const double work = static_cast<double>(rows.size()) / kRuleRowsPerToken;
    Answer answer = json_answer(stamp_of(state), {{"rows", std::move(rows)}});
    answer.work = work;
    return answer;
}

}  // namespace

void add_rule_routes(Router& router, const RouteContextPtr& context) {
    const auto open = [&](auto list) {
        return public_read(context,
                           [context, list](const Call& call, const MaybeViewer& /*viewer*/) {
                               return list(*context, call);
                           });
    };
    router.add(api::kListRuleTables, open(list_rule_tables));
    router.add(api::kListRuleRows, open(list_rule_rows));
}

}  // namespace sanquan::node
