// Statements, with the status that they have now, and the stops on a subject.
#include <algorithm>
#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <utility>

#include "contracts/core/rows.h"
#include "contracts/policy/rule_book.h"
#include "contracts/policy/statements.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/policy_keys.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/access/statement_access.h"
#include "node/gateway/access/stop_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/stop_view.h"
#include "node/gateway/views/listing.h"
#include "node/index/candidates.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kStatementFilterBytesMax = 128;

bool is_statement_id(const std::string& id) {
    return id.starts_with('S') && given_id('T')(id.substr(1));
}

std::string status_word(const StateSnapshot& state, const wire::StatementRecord& statement) {
    return std::string(name_of(contracts::statement_status(*state.view, state.time, statement)));
}

json::object statement_json(const StateSnapshot& state, const wire::StatementRecord& statement) {
    return {{"id", statement.id()},
            {"statement", to_json(statement)},
            {"status", status_word(state, statement)}};
}

Status check_status_word(const std::string& word) {
    std::string known;
    for (int i = 0; i <= static_cast<int>(contracts::StatementStatus::kEnded); ++i) {
        const std::string_view name = name_of(static_cast<contracts::StatementStatus>(i));
        if (name == word) {
            return {};
        }
        known.append(" ").append(name);
    }
    return fail(Code::kBadRequest, "status must be one of" + known);
}

// A mistyped filter must not look like a clean record.
Status check_statement_filters(const StateSnapshot& state, const Call& call,
                               const MaybeViewer& viewer) {
    for (const char* name : {"subject", "form", "by"}) {
        if (const auto value = call.parameter(name);
            value && (value->empty() || value->size() > kStatementFilterBytesMax)) {
            return fail(Code::kBadRequest, std::string(name) + " must be 1 to 128 bytes");
        }
    }
    const auto subject = call.parameter("subject");
    // SECURITY: the cursor of a walk over a whole kind of subject would name subjects.
    if (subject && *subject != keys::network() && std::ranges::count(*subject, '/') != 1) {
        return fail(Code::kBadRequest, "subject must be a state key, such as asset/CODE");
    }
    // SECURITY: only a reader of the subject may learn that it does not exist.
    if (subject && may_read(state, *subject, viewer) && !state.view->get(*subject)) {
        return fail(Code::kNotFound, *subject);
    }
    if (const auto form = call.parameter("form");
        form && !contracts::find_row_version(*state.view, state.height.next(),
                                             contracts::kFormTable, *form)) {
        return fail(Code::kNotFound, "form " + *form + "; see `sanquan forms list`");
    }
    if (const auto signer = call.parameter("by");
        signer && !state.view->get(keys::organisation(*signer))) {
        return fail(Code::kNotFound, "organisation " + *signer + "; see `sanquan org list`");
    }
    const auto status = call.parameter("status");
    return status ? check_status_word(*status) : Status();
}

Result<Answer> list_statements(const RouteContext& context, const Call& call,
                               const MaybeViewer& viewer) {
    SANQUAN_TRY(check_statement_filters(context.ledger.state(), call, viewer));
    const auto fits = [&](const char* name, const std::string& value) {
        return call.parameter(name).value_or(value) == value;
    };
    const auto is_readable = [&](const StateSnapshot& now, const std::string& id,
                                 const Bytes& /*value*/) {
        const auto statement = contracts::find_statement(*now.view, id);
        return statement && sees_statement(now, *statement, viewer);
    };
    const auto show_one = [&](const StateSnapshot& state, const std::string& id,
                              const Bytes& /*value*/) -> Result<std::optional<json::value>> {
        const auto statement = contracts::find_statement(*state.view, id);
        if (statement && fits("form", statement->terms().form()) &&
            fits("by", statement->signer()) && fits("status", status_word(state, *statement))) {
            return std::optional<json::value>(statement_json(state, *statement));
        }
        return std::optional<json::value>();
    };
    const auto subject = call.parameter("subject");
    const std::string prefix = subject ? "statement-of/" + *subject + '/' : "statement/";
    Candidates candidates(context.indexes->subjects());
    if (!subject) {
        candidates.filter(prefix, Facet::kForm, call.parameter("form"));
        candidates.filter(prefix, Facet::kParty, call.parameter("by"));
    }
    SANQUAN_TRY_ASSIGN(auto page, read_page(context.ledger, call, prefix, is_statement_id,
                                            is_readable, show_one, &candidates));
    return page_answer("statements", std::move(page));
}

Result<Answer> show_one_statement(const RouteContext& context, const Call& call,
                                  const MaybeViewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    const std::string& id = call.value("id");
    const auto statement =
        is_statement_id(id) ? contracts::find_statement(*state.view, id) : std::nullopt;
    if (!statement) {
        return fail(Code::kNotFound, "statement " + id + "; see `sanquan statements list`");
    }
    SANQUAN_TRY(may_read(state, keys::statement(id), viewer));
    json::object shown = statement_json(state, *statement);
    add_stop_end(state, *statement, shown);
    return json_answer(stamp_of(state), std::move(shown));
}

Result<Answer> list_stops(const RouteContext& context, const Call& call,
                          const MaybeViewer& viewer) {
    const StateSnapshot state = context.ledger.state();
    const auto subject = call.parameter("subject");
    if (!subject) {
        return fail(Code::kBadRequest, "subject must be a state key, such as asset/CODE");
    }
    if (!viewer) {
        return fail(Code::kAuthenticationRequired, "stops are shown to members");
    }
    // A revoked role has a longer key, and no record any more.
    if (!subject->starts_with("role/") || subject->size() > kStatementFilterBytesMax) {
        SANQUAN_TRY(check_statement_filters(state, call, viewer));
    }
    contracts::RuleBook book;
    contracts::Context asked = next_block_context(state);
    asked.rule_book = &book;
    json::array stops;
    if (asked.has(contracts::Change::kStopsEnd)) {
        for (const contracts::Stop& stop : contracts::stops_on(*state.view, asked, *subject)) {
            json::object shown = stop_json(state, asked, stop, *viewer);
            const bool is_seen = sees_stop(state, stop, *viewer);
            if (is_seen) {
                add_open_appeals(context.ledger, state, asked, stop, *viewer, shown);
            }
            // A licensee needs the name of a stop to appeal it, although it may not read the reason.
            const json::value* may_appeal = shown.if_contains("may_appeal");
            if (is_seen || shown.contains("own_appeal") ||
                (may_appeal != nullptr && may_appeal->as_bool())) {
                stops.push_back(std::move(shown));
            }
        }
    }
    return json_answer(stamp_of(state), json::object{{"stops", std::move(stops)}});
}

}  // namespace

void add_statement_routes(Router& router, const RouteContextPtr& context) {
    const auto with_context = [&](auto read) {
        return [context, read](const Call& call, const MaybeViewer& viewer) {
            return read(*context, call, viewer);
        };
    };
    router.add(api::kListStatements, public_list(router, context, with_context(list_statements)));
    router.add(api::kGetSignedStatement, public_read(context, with_context(show_one_statement)));
    router.add(api::kListStops, public_read(context, with_context(list_stops)));
}

}  // namespace sanquan::node
