// Every way in which trade or use is stopped: at the asset, at a source, at its owner or in its sector.
#include <algorithm>
#include <array>

#include "tests/game/plot.h"
#include "tests/game/routine.h"

namespace sanquan::game {
namespace {

template <typename... Words>
bool stops(Plot& plot, std::string_view operation, const Words&... words) {
    return static_cast<bool>(plot.attempt(operation, {words...}));
}

bool freeze(Plot& plot) {
    const std::string asset = plot.relative();
    const Bytes owner = keys::organisation(plot.board.asset(asset).owners(0).organisation());
    return stops(plot, "freeze { subject: '%' reason: 'r' evidence: #e expires_ms: % }",
                 plot.dice.one_in(3) ? owner : keys::asset(asset), plot.in(kHourMs));
}

bool change_status(Plot& plot) {
    const std::string asset = plot.relative();
    return stops(plot, "change_asset_status { asset: '%' change: % reason: 'r' evidence: #e }",
                 asset, plot.dice.word({"SUSPEND", "SUSPEND", "CANCEL", "REFUSE"}));
}

bool review_negatively(Plot& plot) {
    const std::string asset = plot.relative();
    const bool is_sectors = plot.dice.one_in(2);
    return stops(plot,
                 "record_review { asset: '%' kind: % sector: '%' evidence: #e reason: 'r' "
                 "valid_until_ms: % }",
                 asset, is_sectors ? "SECTOR_REVIEW" : "ETHICS", is_sectors ? "S01" : "",
                 plot.in(kYearMs));
}

bool grade_higher(Plot& plot) {
    const std::string asset = plot.relative();
    return stops(plot, "review_grading { asset: '%' level: % evidence: #e reason: 'r' }", asset,
                 plot.dice.word({"IMPORTANT", "CORE"}));
}

// A hostile office may uphold its friend's objection at once.
bool object(Plot& plot) {
    const std::string asset = plot.relative();
    if (!stops(plot, "object_to_asset { asset: '%' reason: 'r' evidence: #e }", asset)) {
        return false;
    }
    const std::string objector = plot.dry_run().accepted().back().sender;
    if (plot.dice.one_in(2)) {
        stops(plot, "resolve_objection { asset: '%' objector: '%' upheld: true reason: 'r' }",
              asset, objector);
    }
    return true;
}

bool revoke(Plot& plot) {
    const auto sources = sources_of(plot.board, plot.target, plot.record_on("grant", plot.target));
    const std::string grant = plot.dice.pick(sources).second;
    return !grant.empty() && stops(plot, "revoke_right { grant: '%' reason: 'r' }", grant);
}

bool revoke_listing(Plot& plot) {
    const std::string listing = plot.record_on("listing", plot.target);
    if (listing.empty()) {
        return false;
    }
    plot.attempt(make_statement("anybody", "sanction", keys::listing(listing),
                                value_of("measure", "revoke-listing") +
                                    value_of("cites", keys::listing(listing)))
                     .operation);
    return stops(plot, "change_listing { listing: '%' change: REVOKE_LISTING reason: 'r' }",
                 listing);
}

bool narrow_channel(Plot& plot) {
    const std::string asset = plot.relative();
    const std::string owners = hostile_owners_of(plot.board, plot.board.asset(asset));
    // An honest authority signs what the owners ask for, since the channel is theirs to choose.
    return !owners.empty() && plot.play("%+%: set_channel { asset: '%' channel: % }",
                                        {owners, authority_of(asset), asset,
                                         plot.dice.word({"CHANNEL_EXCHANGE", "CHANNEL_OPEN"})});
}

bool revise(Plot& plot) {
    const std::string asset = plot.relative();
    return stops(plot, "revise_dataset { asset: '%' % reason: 'r' }", asset,
                 plot.dice.word({"dataset { access: NON_PUBLIC }", "source_class: PERSONAL_DATA",
                                 "source_class: PUBLIC_DATA", "gone: true"}));
}

bool end_agreement(Plot& plot) {
    const std::string agreement = plot.dice.pick(plot.board.ids("agreement"));
    return !agreement.empty() &&
           stops(plot, "change_agreement { agreement: '%' change: % reason: 'r' evidence: #e }",
                 agreement, plot.dice.word({"REVOKE_AGREEMENT", "GIVE_NOTICE", "CLAIM_BREACH"}));
}

// The winner does nothing with its franchise. That ends most trade in the sector, so it is rare.
bool win_franchise(Plot& plot) { return plot.dice.one_in(6) && award_franchise(plot, "US2"); }

constexpr auto kWaysToStops = std::to_array<Way>({{"freeze", freeze},
                                                  {"status", change_status},
                                                  {"review", review_negatively},
                                                  {"grading", grade_higher},
                                                  {"objection", object},
                                                  {"revocation", revoke},
                                                  {"revocation", revoke},
                                                  {"listing revoked", revoke_listing},
                                                  {"channel", narrow_channel},
                                                  {"revision", revise},
                                                  {"agreement ended", end_agreement},
                                                  {"decision", decide},
                                                  {"franchise", win_franchise},
                                                  {"statement", state_anything},
                                                  {"statement", state_anything},
                                                  {"statement", state_anything},
                                                  {"any operation", send_anything}});

}  // namespace

bool award_franchise(Plot& plot, const std::string& company) {
    constexpr std::uint64_t kPhaseMs = 2 * kSecondMs;
    const std::string authority = authority_of(plot.target);
    DryRun& dry_run = plot.dry_run();
    const DryRun::Answer tender = dry_run.play(
        "%: open_tender { reference: 't%' sector: '%' title { en: 'T' } bids_open_ms: % "
        "bids_close_ms: % reveal_ends_ms: % franchise_term_ms: % exclusive: true }",
        {authority, plot.board.transactions(), sector_of(plot.target), plot.in(kPhaseMs),
         plot.in(2 * kPhaseMs), plot.in(3 * kPhaseMs), 9 * kYearMs});
    if (!tender) {
        return false;
    }
    dry_run.wait(kPhaseMs);
    dry_run.play("%: submit_bid { tender: '%' }", {company, tender.subject});
    dry_run.wait(kPhaseMs);
    dry_run.play(make_reveal(company, tender.subject));
    dry_run.wait(kPhaseMs);
    return static_cast<bool>(dry_run.play("%: award_tender { tender: '%' winner: '%' reason: 'r' }",
                                          {authority, tender.subject, company}));
}

// An office upholds its own stop, or ends one that an honest office has put on a friend.
bool decide(Plot& plot) {
    if (plot.board.setup().rules < kFirstRulesWithStopAppeals) {
        return false;
    }
    const auto statements = plot.dice.shuffled(plot.board.ids("statement-of/asset/" + plot.target));
    return std::ranges::any_of(statements, [&](const std::string& id) {
        return stops(plot, "decide_stop { subject: 'statement/%' uphold: % reason: 'r' }", id,
                     plot.board.is_honest(plot.board.statement(id).signer()) ? "false" : "true");
    });
}

std::span<const Way> ways_to_stop_trade() { return kWaysToStops; }

}  // namespace sanquan::game
