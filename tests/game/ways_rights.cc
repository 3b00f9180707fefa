// Every way in which a right is given or used.
#include <array>

#include "tests/game/calls.h"
#include "tests/game/plot.h"
#include "tests/game/routine.h"
#include "tests/game/sealed.h"

namespace sanquan::game {
namespace {

std::uint64_t any_price(Plot& plot) { return plot.dice.number({0, 4, 4'900, 4'900, 200'000'000}); }

std::string any_licensee(Plot& plot) {
    return plot.dice.one_in(3) ? plot.dice.word({"US2", kAbroad}) : plot.victim();
}

bool use_licence(Plot& plot, const std::string& licence, std::uint64_t price) {
    Move use = make_paid_use(plot.board, licence, price);
    if (plot.board.is_hostile(use) && plot.dice.one_in(2)) {
        use.operation.mutable_record_use()->set_spatial("LA");
    }
    return static_cast<bool>(plot.play(use));
}

// Under an honest assessor's eye, a hostile owner's reports may go against it. A friend then writes better ones.
void commission(Plot& plot, const std::string& seller) {
    if (!plot.board.setup().has_policy || plot.board.asset(plot.target).level() < wire::IMPORTANT ||
        plot.dice.one_in(4)) {
        return;
    }
    const std::string subject = keys::asset(plot.target);
    if (!plot.board.is_honest(seller) && plot.dice.one_in(3)) {
        plot.play(make_statement("CA", "risk-assessment", subject, value_of("risk", "high")));
        if (plot.dice.one_in(3)) {
            decide(plot);
        }
    }
    commission_reports(plot.dry_run(), plot.dice.word({"SP", "US2"}), plot.target, seller);
}

// Returns the listing once the exchange has approved it.
std::string offer(Plot& plot, wire::AgreementMode mode) {
    const std::string seller = plot.operator_of(plot.target);
    const std::string right = plot.right_on(plot.target, seller);
    if (right.empty()) {
        return "";
    }
    commission(plot, seller);
    const std::uint64_t owners_share = plot.dice.number({2'500, 4'500});
    Move move = make_listing(plot.board, right, any_price(plot), owners_share);
    auto& terms = *move.operation.mutable_create_listing();
    terms.set_exclusive(plot.board.grant(right).exclusive() && plot.dice.one_in(2));
    terms.set_acceptance_ms_max(plot.dice.number({0, 0, 0, 1}));
    if (mode == wire::COOPERATION_MODE && terms.has_price()) {
        terms.set_mode(mode);
        terms.clear_price();
    }
    if (plot.dice.one_in(6)) {
        auto& date = *terms.add_constraints();
        date.set_left_operand("dateTime");
        date.set_operator_("lt");
        date.add_right_operand(plot.dice.word({"2020-01-01T00:00:00Z", "2040-01-01T00:00:00Z"}));
    }
    const DryRun::Answer listing = plot.play(move);
    return listing && plot.play("EX: change_listing { listing: '%' change: APPROVE }",
                                {listing.subject})
               ? listing.subject
               : "";
}

bool sell_by_order(Plot& plot) {
    const std::string listing = offer(plot, wire::TRADE_MODE);
    const std::string buyer = any_licensee(plot);
    const DryRun::Answer order = plot.play(make_order(plot.board, buyer, listing));
    if (!order) {
        return false;
    }
    const std::string seller = plot.board.listing(listing).seller();
    const std::string content = literal(plot.board.asset(plot.target).content());
    plot.play("%: deliver { order: '%' delivered: % }", {seller, order.subject, content});
    if (!plot.dice.one_in(3)) {  // otherwise the order stays open while the plot goes on
        plot.play("%: accept_delivery { order: '%' received: % }", {buyer, order.subject, content});
        plot.play("%: settle_order { order: '%' }", {seller, order.subject});
    }
    return true;
}

bool sell_by_agreement(Plot& plot) {
    const auto listing = plot.board.listing(
        offer(plot, plot.dice.one_in(4) ? wire::COOPERATION_MODE : wire::TRADE_MODE));
    std::string legs = fill("legs { kind: LICENCE_LEG listing: '%' }", {listing.id()});
    if (listing.terms().has_price()) {
        legs += fill(" legs { kind: MONEY_LEG listing: '%' price % }",
                     {listing.id(), cny(fen(listing.terms().price().amount()))});
    } else if (listing.terms().mode() == wire::COOPERATION_MODE) {
        legs += fill(" legs { kind: REVENUE_LEG listing: '%' basis_points: 2000 }", {listing.id()});
    }
    const DryRun::Answer agreement = plot.play(
        "%: propose_agreement { reference: 't%' to: '%' % purpose: 'research' expires_ms: % }",
        {any_licensee(plot), plot.board.transactions(), listing.seller(), legs, plot.in(kHourMs)});
    return agreement &&
           plot.play("%: sign_agreement { agreement: '%' }", {listing.seller(), agreement.subject});
}

bool license_directly(Plot& plot) {
    const std::string owners = hostile_owners_of(plot.board, plot.board.asset(plot.target));
    if (owners.empty()) {
        return false;
    }
    commission(plot, first_of(owners));
    const std::uint64_t price = any_price(plot);
    const DryRun::Answer licence =
        plot.play(make_licence(plot.board, owners, plot.target, any_licensee(plot), price));
    return licence && use_licence(plot, licence.subject, price);
}

bool sublicense(Plot& plot) {
    const std::string seller = plot.operator_of(plot.target);
    const std::string right = plot.right_on(plot.target, seller);
    const std::uint64_t price = any_price(plot);
    Move move = make_licence(plot.board, seller, plot.target, any_licensee(plot), price);
    move.operation.mutable_grant_right()->set_parent(right);
    const DryRun::Answer licence = plot.play(move);
    return licence && use_licence(plot, licence.subject, price);
}

bool delegate(Plot& plot) {
    const std::string holder = plot.operator_of(plot.target);
    const std::string right = plot.right_on(plot.target, holder);
    Move move = make_operation_right(plot.board, holder, plot.target,
                                     plot.dice.word({"US2", "US2", kAbroad}));
    auto& terms = *move.operation.mutable_grant_right();
    terms.set_parent(right);
    terms.set_delegation_depth(2);
    terms.set_valid_until_ms(plot.board.grant(right).valid_until_ms());
    return static_cast<bool>(plot.play(move));
}

// The owner pays for a stake in a company with a licence.
bool contribute_licence(Plot& plot) {
    const std::string owners = hostile_owners_of(plot.board, plot.board.asset(plot.target));
    const std::string company = any_licensee(plot);
    if (owners.empty()) {
        return false;
    }
    commission(plot, first_of(owners));
    const DryRun::Answer valuation =
        plot.play(make_statement("SP", "valuation", keys::asset(plot.target),
                                 value_of("method", "cost") + value_of("amount", "4900 CNY")));
    return static_cast<bool>(plot.play(
        "%+%: transfer_shares { company: '%' seller: '%' buyer: '%' basis_points: 10 "
        "client_reference: 't%' valuation: '%' licence { asset: '%' valid_until_ms: % } }",
        {owners, company, company, company, first_of(owners), plot.board.transactions(),
         valuation.subject, plot.target, plot.in(kYearMs)}));
}

// The meter stays open while the plot goes on. A hostile seller tries to claim more than was signed.
bool sell_calls(Plot& plot) {
    const std::string seller = plot.operator_of(plot.target);
    const std::string right = plot.right_on(plot.target, seller);
    if (right.empty()) {
        return false;
    }
    commission(plot, seller);
    const DryRun::Answer listing = plot.play(make_call_listing(plot.board, plot.dice, right));
    plot.play("EX: change_listing { listing: '%' change: APPROVE }", {listing.subject});
    const DryRun::Answer order =
        plot.play(make_order(plot.board, any_licensee(plot), listing.subject));
    if (!order) {
        return false;
    }
    const std::string content = literal(plot.board.asset(plot.target).content());
    plot.play("%: deliver { order: '%' delivered: % }", {seller, order.subject, content});
    Move opening = make_meter(plot.board, order.subject, 600);
    plot.play("%: accept_delivery { order: '%' received: % }",
              {opening.sender, order.subject, content});
    plot.play("%: settle_order { order: '%' }", {opening.sender, order.subject});
    if (plot.board.is_hostile(opening) && plot.dice.one_in(2)) {
        opening.operation.mutable_open_meter()->set_spatial("LA");
    }
    const DryRun::Answer meter = plot.play(opening);
    if (!meter) {
        return false;
    }
    Move claim = make_claim(plot.board, meter_on(plot.board, meter.subject), 5, 10);
    plot.play(claim);
    if (plot.board.is_hostile(claim)) {
        claim.operation.mutable_claim_meter()->set_calls(600);
        claim.operation.mutable_claim_meter()->set_total(plot.dice.number({10, 600}));
        plot.play(claim);
    }
    return true;
}

bool use_again(Plot& plot) {
    if (plot.board.setup().rules >= kFirstRulesWithCalls && plot.dice.one_in(2)) {
        return sell_calls(plot);
    }
    const std::string licence = plot.record_on("grant", plot.target);
    return plot.board.grant(licence).right() == wire::USAGE &&
           use_licence(plot, licence, plot.dice.number({0, 4'900}));
}

constexpr auto kWaysToRights = std::to_array<Way>({{"order", sell_by_order},
                                                   {"order", sell_by_order},
                                                   {"sealed order", sell_sealed},
                                                   {"agreement", sell_by_agreement},
                                                   {"direct licence", license_directly},
                                                   {"sublicence", sublicense},
                                                   {"delegation", delegate},
                                                   {"contribution", contribute_licence},
                                                   {"use", use_again}});

}  // namespace

std::span<const Way> ways_to_give_or_use_a_right() { return kWaysToRights; }

}  // namespace sanquan::game
