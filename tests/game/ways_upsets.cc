// What can happen to a purchase: its seller, its owners or its sources change, or somebody complains.
#include <array>

#include "tests/game/purchases.h"

namespace sanquan::game {
namespace {

bool dismiss_seller(Plot& plot) {
    const auto listing = plot.board.listing(plot.record_on("listing", plot.target));
    return static_cast<bool>(
        plot.play("%: revoke_right { grant: '%' reason: 'r' }",
                  {owners_of(plot.board.asset(plot.target)), listing.terms().grant()}));
}

bool delist(Plot& plot) {
    const auto listing = plot.board.listing(plot.record_on("listing", plot.target));
    return !listing.id().empty() && plot.play("%: change_listing { listing: '%' change: DELIST }",
                                              {listing.seller(), listing.id()});
}

// A rival tries to appeal before the owners do.
bool report_incident_on(Plot& plot, const std::string& asset) {
    const DryRun::Answer incident = plot.play(
        make_statement("CA", "incident", keys::asset(asset),
                       fill("addressees: '%'", {first_of(owners_of(plot.board.asset(asset)))}) +
                           value_of("severity", "high") + value_of("summary", "s")));
    plot.dry_run().wait(3 * kSecondMs);
    if (plot.dice.one_in(2)) {
        plot.attempt("appeal_stop { subject: 'statement/%' reason: 'r' evidence: #e }",
                     {incident.subject});
    }
    return static_cast<bool>(incident);
}

bool report_incident(Plot& plot) { return report_incident_on(plot, plot.relative()); }

// Chance alone seldom brings a product, its calls and a stop of its source together.
bool stop_source_of_calls(Plot& plot) {
    const std::string source = plot.target;
    return plot.board.setup().has_policy && make_product(plot) && buy_single_calls(plot) &&
           report_incident_on(plot, source);
}

bool withdraw_consent(Plot& plot) {
    for (const std::string& id : plot.board.ids("statement-of/asset/" + plot.relative())) {
        if (plot.board.statement(id).terms().form() == "consent") {
            return static_cast<bool>(plot.play(
                make_statement("CA", "consent-withdrawal", "", fill("answers: '%'", {id}))));
        }
    }
    return false;
}

bool freeze_for_a_while(Plot& plot) {
    const auto listing = plot.board.listing(plot.record_on("listing", plot.target));
    const std::vector<Bytes> subjects{keys::asset(plot.relative()), keys::listing(listing.id()),
                                      keys::organisation(listing.seller())};
    const DryRun::Answer frozen =
        plot.play("CA: freeze { subject: '%' reason: 'r' evidence: #e expires_ms: % }",
                  {plot.dice.pick(subjects), plot.in(30 * kSecondMs)});
    plot.dry_run().wait(20 * kSecondMs);
    plot.dry_run().wait(plot.dice.number({1, 20 * kSecondMs}));
    return static_cast<bool>(frozen);
}

bool sell_to_operator(Plot& plot) {
    const std::string asset = plot.relative();
    return static_cast<bool>(
        plot.play(make_sale(plot.board, owners_of(plot.board.asset(asset)), asset, "PC", 50'000)));
}

// The company makes a product under its franchise, gives the franchise up, and sells.
bool surrender_franchise(Plot& plot) {
    const std::string source =
        plot.dice.one_in(3) ? plot.play(plot.registration("OW1")).subject : "";
    if (source.empty()) {
        return false;
    }
    plot.target = source;
    plot.prepare(source);
    const std::string company = plot.operator_of(source);
    const std::string sector = sector_of(source);
    award_franchise(plot, company);
    make_product(plot);
    plot.play("%: revoke_role { organisation: '%' role: PLATFORM_COMPANY sector: '%' reason: 'r' }",
              {company, company, sector});
    plot.prepare(plot.target);  // under a franchise, owners cannot take every step
    order_file(plot);
    return true;
}

// An office decides alone or seats these members.
void hear_complaint(Plot& plot, const std::string& order, const std::vector<Word>& members) {
    const std::string office = plot.dice.word({"EX", "IA", "IA", "LG1"});
    if (plot.dice.one_in(3)) {
        plot.play("%: resolve_complaint { order: '%' refund: % reason: 'r' }",
                  {office, order, plot.dice.word({"true", "false"})});
        return;
    }
    plot.play(make_statement(office, "dispute-panel", keys::order(order),
                             fill("addressees: ['%', '%', '%']", members)));
    const std::string refund =
        value_of("refund_basis_points", plot.dice.word({"0", "5000", "5000", "10000"}));
    for (const Word& member : members) {
        plot.play(make_statement(member.text, "dispute-opinion", keys::order(order), refund));
    }
}

void send_as_side(Plot& plot, const wire::OrderRecord& order, const char* operation,
                  const char* rest = "") {
    plot.play("%: % { order: '%' % }",
              {plot.dice.one_in(2) ? order.buyer() : order.seller(), operation, order.id(), rest});
}

bool complain(Plot& plot) {
    const auto order = plot.board.order(plot.dice.one_in(3) ? order_file(plot).subject
                                                            : plot.record_on("order", plot.target));
    if (order.id().empty() || !plot.play("%: complain { order: '%' reason: 'r' evidence: #e }",
                                         {order.buyer(), order.id()})) {
        return false;
    }
    const bool is_new = plot.board.has_five_rules();
    if (is_new && plot.dice.one_in(2)) {
        send_as_side(plot, order, "refer_complaint", "reason: 'r'");
    }
    plot.dry_run().wait(plot.dice.number({1, 200, 200, 500}) * kSecondMs);
    hear_complaint(plot, order.id(), {"KA", "LG2", "SP"});
    if (plot.dice.one_in(2)) {
        plot.play(make_statement(plot.dice.one_in(2) ? order.buyer() : order.seller(),
                                 "dispute-appeal", keys::order(order.id()),
                                 value_of("reason", "r")));
        hear_complaint(plot, order.id(), {"CA", "LG3", "SA2"});
    }
    if (is_new && plot.dice.one_in(3)) {
        send_as_side(plot, order, "withdraw_complaint");
    }
    plot.dry_run().wait(70 * kSecondMs);
    send_as_side(plot, order,
                 is_new && order.status() == wire::SETTLED ? "settle_deposit" : "settle_order");
    send_as_side(plot, order, "cancel_order");
    return true;
}

constexpr auto kWaysToUpset = std::to_array<Way>({{"dismissal", dismiss_seller},
                                                  {"delisting", delist},
                                                  {"incident", report_incident},
                                                  {"incident at a source", stop_source_of_calls},
                                                  {"consent withdrawn", withdraw_consent},
                                                  {"short freeze", freeze_for_a_while},
                                                  {"sale to the operator", sell_to_operator},
                                                  {"franchise surrendered", surrender_franchise},
                                                  {"complaint", complain},
                                                  {"complaint", complain},
                                                  {"complaint", complain}});

}  // namespace

std::span<const Way> ways_to_upset() { return kWaysToUpset; }

}  // namespace sanquan::game
