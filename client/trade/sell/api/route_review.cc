#include "client/trade/sell/api/route_review.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string_view>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/lib/take_text.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/base/text.h"
#include "ledger/model/api_route.h"
#include "ledger/model/state_keys.h"

namespace sanquan::trade {
namespace {

// BOUND: 32 routes share one transaction.
constexpr std::size_t kReviewedTextBytesMax = 2'000;
constexpr std::size_t kAnswerFileBytesMax = 64U << 10U;

// The longest beginning that ends between two characters, neither of which is a blank.
std::string_view first_piece_of(std::string_view text, std::size_t bytes_max) {
    for (std::size_t size = std::min(text.size(), bytes_max); size > 0; --size) {
        if (!text.substr(size).starts_with(' ') && check_name(text.substr(0, size), size)) {
            return text.substr(0, size);
        }
    }
    return {};
}

std::string reviewed_text(std::string_view text) {
    const std::string line = visible(fmt::to_string(fmt::join(
        imports::forms::split(text, {" ", "\n", "\r", "\t", "\u00A0", "\u3000", "\uFEFF"}), " ")));
    const std::string kept(first_piece_of(line, kReviewedTextBytesMax));
    return kept == line ? kept : kept + "…";
}

void add_route_field(wire::MakeStatement& statement, const char* name, std::string_view text) {
    while (true) {
        const std::string_view piece = first_piece_of(text, limits::kNameBytesMax);
        if (piece.empty()) {
            return;
        }
        wire::Fact& value = *statement.add_values();
        value.set_name(name);
        value.set_value(std::string(piece));
        text.remove_prefix(piece.size());
    }
}

bool has_route_named(const wire::CallOffer& offer, const std::string& name) {
    return std::ranges::count(offer.routes(), name, &wire::CallRoute::name) > 0;
}

// The node decides. Until the asset exists, this foresees its answer for the preview.
bool are_routes_reviewed(const SellingParty& party, const Sale& sale) {
    if (!sale.is_api() || !party.has_rules_6 || sale.terms.seller != party.id ||
        sale.has_signed(kRoutesStep)) {
        return false;
    }
    if (sale.file.asset.empty()) {
        return sale.registration.source_class() == wire::PUBLIC_DATA ||
               std::ranges::any_of(sale.sources, [](const ProductSource& source) {
                   return source.record.source_class() == api::SourceClass::kPublicData;
               });
    }
    // A listing of an earlier release stays on sale until it gets another route.
    const bool is_earlier =
        sale.way.answer.api_routes().empty() &&
        std::ranges::all_of(sale.terms.calls.routes(), [&](const wire::CallRoute& route) {
            return sale.listed && has_route_named(sale.listed->calls(), route.name());
        });
    return sale.way.answer.has_api_routes() && !is_earlier;
}

std::string parameter_names_of(const Sale& sale, const std::string& route) {
    auto guide = sale.guides.contains(route) ? sale.guides.at(route) : seller::RouteGuide();
    guide.fit_to(sale.api.routes.at(route));
    std::set<std::string> names;
    for (const seller::RouteParameter& parameter : guide.parameters) {
        names.insert(parameter.name);
    }
    return reviewed_text(fmt::to_string(fmt::join(names, ", ")));
}

api::StatedRoute own_stated_route(const Sale& sale, const std::string& name) {
    for (const api::StatedRoute& stated : sale.way.answer.api_routes()) {
        if (stated.seller() == sale.terms.seller && stated.name() == name) {
            return stated;
        }
    }
    return {};
}

}  // namespace

Status read_given_answers(const Session& session, Sale& sale) {
    const SaleOption& option = sale.options.example_answer;
    for (const std::string& line :
         imports::forms::split(option.is_stated ? option.text : "", {"\n"})) {
        std::string_view file = line;
        const std::string route(client::take_until(file, "="));
        const auto text = read_whole_file(file, kAnswerFileBytesMax);
        if (!sale.api.routes.contains(route) || !text || text->empty() || !check_utf8(*text)) {
            return fail(
                Code::kBadRequest,
                session.say("--example-answer '{0}': write ROUTE=FILE, with a route that is sold "
                            "and a UTF-8 file of at most 64 KiB",
                            "--example-answer '{0}'：请写作 "
                            "路由=文件；路由须为所售路由，文件须为不超过 64 KiB 的 UTF-8 文本",
                            line));
        }
        sale.given_answers[route] = reviewed_text(*text);
    }
    return {};
}

std::vector<RouteForReview> routes_for_review(const SellingParty& party, const Sale& sale) {
    std::vector<RouteForReview> routes;
    if (!are_routes_reviewed(party, sale)) {
        return routes;
    }
    const auto served = seller::open_api(party.folder, sale.api).value_or(seller::ServedApi());
    for (const wire::CallRoute& offered : sale.terms.calls.routes()) {
        const std::string& name = offered.name();
        if (!served.routes.contains(name)) {
            continue;
        }
        RouteForReview route{offered, seller::route_fingerprint(served.routes.at(name)),
                             parameter_names_of(sale, name)};
        const api::StatedRoute stated = own_stated_route(sale, name);
        const bool is_known =
            stated.target() == route.target && stated.parameters() == route.parameters;
        if (sale.given_answers.contains(name)) {
            route.answer = sale.given_answers.at(name);
        } else if (is_known && (stated.reviewed() || !stated.answer().empty())) {
            continue;  // Today's answer may differ with the data, which needs no review.
        } else if (sale.probed_answers.contains(name)) {
            route.answer = reviewed_text(sale.probed_answers.at(name));
        }
        if (!is_known || stated.answer() != route.answer) {
            routes.push_back(std::move(route));
        }
    }
    return routes;
}

void add_route_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    if (!are_routes_reviewed(party, sale) ||
        (!sale.way.owners.contains(party.id) && sale.way.grant.empty())) {
        return;
    }
    for (const RouteForReview& route : routes_for_review(party, sale)) {
        wire::MakeStatement& statement = *add_move(moves, kRoutesStep).mutable_make_statement();
        statement.set_form(std::string(kApiRouteForm));
        statement.set_subject(keys::asset(sale.file.asset));
        add_route_field(statement, "name", route.offered.name());
        add_route_field(statement, "method", route.offered.method());
        add_route_field(statement, "target", route.target);
        add_route_field(statement, "about", route.offered.about());
        add_route_field(statement, "parameters", route.parameters);
        add_route_field(statement, "answer", route.answer);
    }
    for (const api::StatedRoute& stated : sale.way.answer.api_routes()) {
        // The buyers of a listed route keep it, so it must stay before the offices.
        const bool is_offered =
            has_route_named(sale.terms.calls, stated.name()) ||
            (sale.listed && has_route_named(sale.listed->calls(), stated.name()));
        if (sale.options.route.is_stated && !sale.chosen.is_side_plan &&
            stated.seller() == party.id && !stated.reviewed() && !is_offered) {
            wire::EndStatement& end = *add_move(moves, kRoutesStep).mutable_end_statement();
            end.set_statement(stated.statement());
            end.set_reason("The route is no longer offered.");
        }
    }
}

bool awaits_route_review(const Sale& sale) {
    const auto routes = sale.way.answer.api_routes();
    return !routes.empty() && std::ranges::any_of(sale.way.answer.steps(), [](const auto& step) {
        return step.step().ends_with("-review") && step.state() != api::SaleStepState::kDone;
    });
}

}  // namespace sanquan::trade
