#include "client/trade/sell/entrusting_plan.h"

#include <algorithm>
#include <string>

#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/trade/sell/listing/tariff.h"
#include "client/trade/sell/provision_plan.h"
#include "ledger/base/amount.h"
#include "ledger/display/time_text.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/provision.h"

namespace sanquan::trade {
namespace {

constexpr std::uint64_t kUsualEntrustingMs = 3ULL * 365 * 86'400'000;

// SECURITY: the node chooses only the grant's start, its limits, and an end within the stated term.
Result<wire::GrantRight> platforms_grant(const Sale& sale, const api::SaleStep& step) {
    wire::Operation proposed;
    SANQUAN_TRY(read_record(step.operation().json(), proposed));
    const wire::GrantRight& limits = proposed.grant_right();
    const EntrustingTerms terms = planned_entrusting(sale);
    wire::GrantRight grant;
    grant.set_asset(sale.file.asset);
    grant.set_holder(terms.platform);
    grant.set_right(wire::OPERATION_MANAGEMENT);
    for (const auto action :
         {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
        grant.add_actions(action);
    }
    grant.set_valid_from_ms(limits.valid_from_ms());
    grant.set_valid_until_ms(
        limits.valid_from_ms() +
        std::min(limits.valid_until_ms() - limits.valid_from_ms(), terms.term_ms));
    *grant.mutable_constraints() = limits.constraints();
    grant.set_lowers_terms(limits.lowers_terms());
    grant.set_owners_basis_points(terms.basis_points);
    if (!terms.currency.empty()) {
        SANQUAN_TRY_ASSIGN(const Amount least, Amount::parse(terms.price_min));
        grant.mutable_price_min()->set_currency(terms.currency);
        grant.mutable_price_min()->set_amount(least.encode());
    }
    return grant;
}

Status check_lapsed_entrusting(const Session& session, const SellingParty& party,
                               const Sale& sale) {
    const auto stated = sale.way.answer.provision().entrusting();
    if (stated.status() != api::EntrustingStatus::kLapsed || sale.has_signed("provision")) {
        return {};
    }
    if (stated.successor().empty() && !sale.options.platform.is_stated) {
        return fail(
            Code::kFranchiseRequired,
            session.say("the platform's franchise has ended. Wait for its successor, or add "
                        "--again --platform ORG",
                        "该平台公司的特许经营已终止。请等候继任方，或加 --again --platform 机构"));
    }
    return party.again
               ? Status()
               : fail(
                     Code::kProvisionEnded,
                     session.say("the entrusting has ended; to entrust the data again, add --again",
                                 "授权运营已终止；如需重新授权，请加 --again"));
}

}  // namespace

bool is_entrusted(const Sale& sale) {
    return sale.is_provided && planned_provision(sale).way == word_of(ProvisionWay::kEntrusted);
}

Status read_entrusting_choices(Session& session, const SellingParty& party, Sale& sale) {
    const SaleOptions& options = sale.options;
    EntrustingTerms& terms = sale.entrusting;
    const auto usual = party.platforms.find(parse_asset_code(sale.file.asset)
                                                ? std::string(sector_of(sale.file.asset))
                                                : options.sector.text);
    // A remembered platform may have lost its franchise.
    terms.platform =
        options.platform.is_stated || usual == party.platforms.end() || usual->second.empty()
            ? options.platform.text
            : usual->second;
    // A bare 30 would be 0.3%.
    const std::string& share = options.share.text;
    terms.basis_points =
        share.ends_with('%') || share.ends_with("％") ? parse_share(share).value_or(0) : 0;
    if (options.share.is_set && terms.basis_points == 0) {
        return bad_choice(session, sale, options.share, "30%");
    }
    SaleOption term = options.entrusted_term;
    term.name = "term";
    terms.term_ms = term.is_set ? parse_duration_ms(term.text).value_or(0) : kUsualEntrustingMs;
    if (terms.term_ms == 0) {
        return bad_choice(session, sale, term, "3y");
    }
    if (options.minimum_price.is_set && options.minimum_price.text != "0") {
        SANQUAN_TRY_ASSIGN(const auto price,
                           session.directory().parse_money(options.minimum_price.text));
        SANQUAN_TRY(session.directory().exponent(price.currency));
        if (!price.amount.is_zero()) {
            terms.price_min = price.amount.to_string();
            terms.currency = price.currency;
        }
    }
    return sale.file.asset.empty() ? check_entrusting(session, party, sale) : Status();
}

EntrustingTerms entrusting_in(const api::Entrusting& stated) {
    return {stated.platform(), static_cast<std::uint32_t>(stated.basis_points()), stated.term_ms(),
            stated.price_min().amount(), stated.price_min().currency()};
}

EntrustingTerms planned_entrusting(const Sale& sale) {
    const auto stated = sale.way.answer.provision().entrusting();
    EntrustingTerms terms = sale.entrusting;
    if (stated.empty()) {
        return terms;
    }
    const EntrustingTerms standing = entrusting_in(stated);
    if (!sale.options.platform.is_stated) {
        terms.platform = stated.has_successor() ? stated.successor() : standing.platform;
    }
    if (!sale.options.share.is_stated) {
        terms.basis_points = standing.basis_points;
    }
    if (!sale.options.entrusted_term.is_stated) {
        terms.term_ms = standing.term_ms;
    }
    if (!sale.options.minimum_price.is_stated) {
        terms.price_min = standing.price_min;
        terms.currency = standing.currency;
    }
    return terms;
}

Status check_entrusting(const Session& session, const SellingParty& party, const Sale& sale) {
    const EntrustingTerms terms = planned_provision(sale).entrusting;
    if (const auto stated = sale.way.answer.provision().entrusting();
        stated.has_grant() && stated.platform() != terms.platform) {
        return fail(
            Code::kTermsFixed,
            session.say(
                "{0} operates this data. End that first: sanquan provide --withdraw {1} --as {2}",
                "该数据正由 {0} 运营。请先终止授权：sanquan provide --withdraw {1} --as {2}",
                stated.platform(), sale.file.asset, party.id));
    }
    if (!is_entrusted(sale)) {
        const SaleOptions& options = sale.options;
        const bool has_terms = options.share.is_stated || options.platform.is_stated ||
                               options.minimum_price.is_stated || options.entrusted_term.is_stated;
        // In a table, they are meant for other rows.
        return has_terms && sale.table_row.empty()
                   ? fail(Code::kBadRequest,
                          session.say(
                              "--share, --minimum-price, --term and --platform need --entrust",
                              "--share、--minimum-price、--term 和 --platform 须与 --entrust 同用"))
                   : Status();
    }
    if (terms.basis_points == 0) {
        return fail(Code::kBadRequest,
                    session.say("state your share of each product's price, such as --share 30%",
                                "请指定贵方在产品价格中的分成比例，如 --share 30%"));
    }
    if (terms.platform.empty() || terms.platform == party.id) {
        return fail(Code::kBadRequest,
                    session.say("name another company with --platform ORG, or a --sector that has "
                                "one platform; see `sanquan report platforms`",
                                "请用 --platform 指定其他机构，或用 --sector "
                                "指定只有一家平台公司的行业；见 `sanquan report platforms`"));
    }
    return check_lapsed_entrusting(session, party, sale);
}

Status add_entrusting_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    if (!sale.way.is_ready("entrust") && !sale.way.is_done("entrust")) {
        return {};
    }
    for (const auto& step : sale.way.answer.steps()) {
        const bool renews = party.again && step.step() == "entrust" && step.has_operation();
        if ((step.state() == api::SaleStepState::kDone && !renews) ||
            sale.has_signed(step.step())) {
            continue;
        }
        if (step.step() == "consent") {
            add_move(moves, "consent") =
                consent_for(sale, kDeliveryConsentForm, planned_entrusting(sale).platform);
        } else if (step.step() == "entrust") {
            SANQUAN_TRY_ASSIGN(*add_move(moves, "entrust").mutable_grant_right(),
                               platforms_grant(sale, step));
        } else if (step.step() == "license" && step.state() == api::SaleStepState::kReady) {
            add_move(moves, "license").mutable_license_asset()->set_asset(sale.file.asset);
        }
    }
    return {};
}

// SECURITY: of the node's proposal, only the source and its grant are used.
Status add_source_renewals(const Sale& sale, SaleMoves& moves) {
    for (const auto& step : sale.way.answer.steps()) {
        if (step.step() == "renew-source" && step.state() == api::SaleStepState::kReady &&
            !sale.has_signed(step.step())) {
            wire::Operation proposed;
            SANQUAN_TRY(read_record(step.operation().json(), proposed));
            wire::AmendAsset& amendment = *add_move(moves, step.step()).mutable_amend_asset();
            amendment.set_asset(sale.file.asset);
            *amendment.mutable_source() = proposed.amend_asset().source();
        }
    }
    return {};
}

}  // namespace sanquan::trade
