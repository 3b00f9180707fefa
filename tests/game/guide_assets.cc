// The guide for owners and authorities: from a registration to an asset that can be traded.
#include "tests/game/guide.h"
#include "tests/game/routine.h"

namespace sanquan::game {
namespace {

// Few assets keep the players in each other's way.
constexpr std::size_t kAssetsWanted = 4;

bool is_certified(const wire::AssetRecord& asset) {
    return asset.status() >= wire::ASSET_CERTIFIED && asset.status() <= wire::ASSET_TRANSFERRED;
}

}  // namespace

std::string Guide::registration(const std::string& owner, const std::string& sector) {
    constexpr std::size_t kLetters = 26;
    const std::size_t assets = board_.ids("asset").size();
    Bytes content(32, static_cast<char>('A' + assets % kLetters));
    content[0] = static_cast<char>('A' + (assets + assets / kLetters) % kLetters);
    return fill(
        "dataset { identifier: 'd%' catalogue: 'c' title { en: 'T' } publisher: 'P' media_type: "
        "'text/csv' access: RESTRICTED_PUBLIC } "
        "owners { organisation: '%' basis_points: 10000 } sector: '%' region: '530000' level: "
        "GENERAL source_class: ENTERPRISE_DATA content: % responsible_officer: '%'",
        {fresh_number(), owner, sector, literal(content), owner});
}

Guide::Step Guide::register_asset() {
    if (board_.ids("asset").size() >= kAssetsWanted && !dice_.one_in(30)) {
        return {};
    }
    const std::string owner = dice_.word({"OW1", "OW2"});
    Move move = make_move("%: register_asset { % }",
                          {owner, registration(owner, dice_.word({"S01", "S02"}))});
    if (dice_.one_in(3)) {
        auto& asset = *move.operation.mutable_register_asset();
        auto& minority = *asset.add_owners();
        minority.set_organisation(dice_.word({"US", "US2", "US2"}));
        minority.set_basis_points(static_cast<std::uint32_t>(dice_.number({1, 1'000, 3'000})));
        asset.mutable_owners(0)->set_basis_points(kBasisPointsWhole - minority.basis_points());
        move.signers.insert(minority.organisation());
    }
    return move;
}

Guide::Step Guide::prepare_asset() {
    const std::string id = any("asset");
    if (board_.asset(id).status() == wire::ASSET_SUSPENDED && dice_.one_in(10)) {
        return make_move("IA: change_asset_status { asset: '%' change: RESUME reason: 'r' }", {id});
    }
    return next_preparation(board_, id);
}

// An honest authority upholds only objections against hostile owners.
Guide::Step Guide::hear_objection() {
    const std::string pair = any("objection");
    const std::string id = pair.substr(0, pair.find('/'));
    const std::string objector = pair.substr(pair.find('/') + 1);
    const auto objection = board_.read<wire::ObjectionRecord>(keys::objection(id, objector));
    const auto asset = board_.asset(id);
    if (objection.state() == wire::OBJECTION_OPEN ||
        objection.state() == wire::OBJECTION_APPEALED) {
        const bool upheld =
            share_of(asset, board_.setup().hostile) == kBasisPointsWhole && dice_.one_in(4);
        return make_move("%: resolve_objection { asset: '%' objector: '%' upheld: % reason: 'r' }",
                         {dice_.one_in(2) ? dice_.word({"IA", "LG1"}) : authority_of(id), id,
                          objector, upheld ? "true" : "false"});
    }
    if (objection.state() == wire::OBJECTION_UPHELD && !objection.has_appeal() &&
        in(0) < objection.appeal_ends_ms()) {
        return make_move(
            "%: appeal_objection { asset: '%' objector: '%' reason: 'r' evidence: #e }",
            {owners_of(asset), id, objector});
    }
    return {};
}

Guide::Step Guide::supervise() {
    const std::string id = any("asset");
    switch (dice_.below(12)) {
        case 0:
            return make_move("KA: review_grading { asset: '%' level: CORE evidence: #e }", {id});
        case 1:
            return make_move(
                "KA: record_review { asset: '%' kind: SECRECY evidence: #e reason: 'r' "
                "valid_until_ms: % }",
                {id, in(kYearMs)});
        case 2:
            return make_move("IA: change_asset_status { asset: '%' change: SUSPEND reason: 'r' }",
                             {id});
        case 3:
            return make_move("KA: lift_freeze { subject: '%' reason: 'r' }", {any("freeze")});
        case 4:
            return board_.is_honest("EX")
                       ? Step()
                       : make_move(
                             "IA: revoke_role { organisation: 'EX' role: EXCHANGE reason: 'r' }",
                             {});
        case 5:
        case 6:
            return make_move("IA: grant_role { organisation: 'EX' role: EXCHANGE }", {});
        default:
            return make_move(
                "KA: freeze { subject: 'asset/%' reason: 'r' evidence: #e expires_ms: % }",
                {id, in(dice_.number({30, 200}) * kSecondMs)});
    }
}

Guide::Step Guide::grant() {
    const std::string id = any("asset");
    const auto asset = board_.asset(id);
    if (!is_certified(asset)) {
        return {};
    }
    if (dice_.one_in(3)) {
        return make_move(
            "%: grant_right { asset: '%' holder: '%' right: USAGE actions: [SUBLICENSE, USE] "
            "delegation_depth: 3 valid_from_ms: % valid_until_ms: % % }",
            {owners_of(asset), id, trader(), in(0), in(kYearMs),
             dice_.word({"",
                         "constraints { left_operand: 'payAmount' operator: 'eq' right_operand: "
                         "'500' unit: 'CNY' }"})});
    }
    const bool has_terms = !is_first_version() && dice_.one_in(3);
    return make_move(
        "%: grant_right { asset: '%' holder: '%' right: OPERATION_MANAGEMENT actions: [AGGREGATE, "
        "PROCESS, LIST, PRICE, SUBLICENSE] delegation_depth: 3 valid_from_ms: % valid_until_ms: % "
        "exclusive: % % }",
        {owners_of(asset), id,
         dice_.one_in(3) ? asset.owners(0).organisation() : dice_.word({"PC", "PC", "OW2"}), in(0),
         in(5 * kYearMs), dice_.one_in(8) ? "true" : "false",
         has_terms ? "owners_basis_points: 2500 price_min " + cny(100) : ""});
}

Guide::Step Guide::aggregate() {
    const std::string first_id = any("grant");
    const std::string second_id = any("grant");
    const auto first = board_.grant(first_id);
    const auto second = board_.grant(second_id);
    if (first.asset() >= second.asset() || first.holder() != second.holder() ||
        first.right() == wire::USAGE || second.right() == wire::USAGE ||
        board_.ids("derivation").size() > (is_first_version() ? 1 : 4)) {
        return {};
    }
    return make_move(
        "%: aggregate_assets { inputs { asset: '%' grant: '%' } inputs { asset: '%' grant: '%' } "
        "output { % } }",
        {first.holder(), first.asset(), first_id, second.asset(), second_id,
         registration(first.holder(), authority_of(first.asset()) == "SA1" ? "S01" : "S02")});
}

// A franchise ends most trade in its sector, so the one tender comes after the first product.
Guide::Step Guide::hold_tender() {
    const std::string id = any("tender");
    if (id.empty()) {
        return any("derivation").empty() || !dice_.one_in(20)
                   ? Step()
                   : make_move(
                         "SA2: open_tender { reference: 't' sector: 'S02' title { en: 'T' } "
                         "bids_open_ms: % bids_close_ms: % reveal_ends_ms: % franchise_term_ms: % "
                         "exclusive: true }",
                         {in(2 * kSecondMs), in(30 * kSecondMs), in(60 * kSecondMs), kYearMs});
    }
    const auto tender = board_.read<wire::TenderRecord>(keys::tender(id));
    if (tender.bids() == 0) {
        return in(0) < tender.terms().bids_close_ms()
                   ? make_move("FAR: submit_bid { tender: '%' }", {id})
                   : Step();
    }
    const bool is_over = in(0) >= tender.terms().reveal_ends_ms();
    if (!board_.read<wire::BidRecord>(keys::bid(id, "FAR")).revealed()) {
        return is_over ? Step() : make_reveal("FAR", id);
    }
    return is_over && tender.status() == wire::TENDER_OPEN
               ? make_move("SA2: award_tender { tender: '%' winner: 'FAR' reason: 'r' }", {id})
               : Step();
}

}  // namespace sanquan::game
