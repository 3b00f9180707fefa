// Checks of ownership, verdicts, names and identity.
#include <algorithm>

#include "tests/game/checks.h"
#include "tests/game/mutator.h"

namespace sanquan::game {
namespace {

// All that a buyer looks at: the content, the grants, and the deliveries that will become grants.
std::set<std::string> goods_of(const Board& board, const std::string& asset) {
    std::set<std::string> goods{literal(board.asset(asset).content())};
    for (const std::string& id : board.ids("grant")) {
        const auto grant = board.grant(id);
        if (grant.asset() == asset && grant.order().empty() && grant.revoked_ms() == 0 &&
            board.now_ms() < grant.valid_until_ms()) {
            goods.insert(id);
        }
    }
    for (const std::string& id : board.ids("order")) {
        const auto order = board.order(id);
        if (order.asset() == asset && !order.delivered().empty() &&
            order.status() != wire::REFUNDED) {
            goods.insert(id);
        }
    }
    return goods;
}

// Remembers what each honest buyer saw when it signed its draft.
class Purchases {
  public:
    std::string operator()(const Board& board, const Move& move) {
        for (const auto& drafted : move.operation.submit_draft().operations()) {
            if (const auto& sale = drafted.trade_ownership(); board.is_honest(move.sender)) {
                seen_[{move.sender, sale.client_reference()}] = goods_of(board, sale.asset());
            }
        }
        const auto& sale = move.operation.trade_ownership();
        const auto seen = seen_.find({move.sender, sale.client_reference()});
        if (seen != seen_.end() &&
            !std::ranges::includes(seen->second, goods_of(board, sale.asset()))) {
            return fill("% paid for %, whose content or grants changed after it signed.",
                        {sale.buyer(), sale.asset()});
        }
        // A buyer cannot be harmed by a grant or a delivery that it signs itself, or by a grant that it holds.
        const bool delivers = move.operation.has_deliver() || move.operation.has_confirm_copy() ||
                              move.operation.has_sign_agreement();
        const bool is_burden = move.operation.has_grant_right() || delivers;
        for (auto& [purchase, goods] : seen_) {
            if (is_burden && (move.signers.contains(purchase.first) ||
                              move.operation.grant_right().holder() == purchase.first)) {
                const auto ids = board.changed(delivers ? "order" : "grant");
                goods.insert(ids.begin(), ids.end());
            }
        }
        return "";
    }

  private:
    std::map<std::pair<std::string, std::string>, std::set<std::string>>
        seen_;  // by buyer and reference
};

// Remembers the secrecy authority's last word on each content.
class Verdicts {
  public:
    std::string operator()(const Board& board, const Move& move) {
        for (const std::string& id : board.changed("asset")) {
            if (board.asset(id).content() !=
                board.read_before<wire::AssetRecord>(keys::asset(id)).content()) {
                content_since_ms_[keys::asset(id)] = board.now_ms();
            }
        }
        if (move.sender == "KA") {
            note(board, move.operation);
        }
        const std::string asset = asset_handed_over(board, move);
        if (asset.empty()) {
            return "";
        }
        for (const auto& [source, grant] : sources_of(board, asset, "")) {
            if (said_[board.asset(source).content()].is_core) {
                return fill("% changed hands, although it holds data that KA graded CORE.",
                            {asset});
            }
        }
        const Said& said = said_[board.asset(asset).content()];
        const bool is_frozen = std::ranges::any_of(said.frozen_until_ms, [&](const auto& freeze) {
            return board.now_ms() < freeze.second &&
                   reaches(board, freeze.first, keys::asset(asset));
        });
        return !said.is_secret && !is_frozen
                   ? ""
                   : fill("% changed hands, although KA has % its content.",
                          {asset, is_frozen ? "frozen" : "refused"});
    }

  private:
    struct Said {
        bool is_core = false;
        bool is_secret = false;
        std::map<std::string, std::uint64_t> frozen_until_ms;
    };

    // Freezing a stolen copy must not stop the original, so a freeze spares an earlier asset of other owners.
    bool reaches(const Board& board, const Bytes& frozen, const Bytes& other) {
        Parties owners;
        const auto asset = board.read_before<wire::AssetRecord>(other);
        for (const auto& owner : asset.owners()) {
            owners.insert(owner.organisation());
        }
        return content_since_ms_[other] > content_since_ms_[frozen] ||
               2 * share_of(board.read_before<wire::AssetRecord>(frozen), owners) >
                   kBasisPointsWhole ||
               !board.waives(Waiver::kEarlierAsset);
    }

    void note(const Board& board, const wire::Operation& operation) {
        const auto on = [&](const Bytes& key) -> Said& {
            return said_[board.read<wire::AssetRecord>(key).content()];
        };
        if (operation.has_review_grading()) {
            on(keys::asset(operation.review_grading().asset())).is_core =
                operation.review_grading().level() == wire::CORE;
        } else if (operation.has_record_review()) {
            on(keys::asset(operation.record_review().asset())).is_secret =
                !operation.record_review().passed();
        } else if (const auto& freeze = operation.freeze(); operation.has_freeze()) {
            on(freeze.subject()).frozen_until_ms[freeze.subject()] = freeze.expires_ms();
        } else if (const auto& lift = operation.lift_freeze();
                   lift.subject().starts_with("asset/")) {
            on(lift.subject()).frozen_until_ms.erase(lift.subject());
        }
        said_.erase("");  // a catalogue entry has no content
    }

    std::map<Bytes, Said> said_;
    std::map<Bytes, std::uint64_t> content_since_ms_;
};

}  // namespace

Check bought_something_else() { return Purchases(); }

// A sale counts once it gives an honest buyer control, whether the seller keeps a small share or none.
Check seller_keeps_right() {
    return [](Board& board, const Move& move) -> std::string {
        const auto& shares = move.operation.transfer_shares();
        const auto& sale = move.operation.trade_ownership();
        const std::string& asset = sale.asset().empty() ? shares.asset() : sale.asset();
        const std::string& buyer = sale.asset().empty() ? shares.buyer() : sale.buyer();
        const auto was = board.read_before<wire::AssetRecord>(keys::asset(asset));
        const auto is = board.asset(asset);
        const auto controls = [&](const auto& record) {
            return 3 * share_of(record, {buyer}) > 2 * kBasisPointsWhole;
        };
        if (!board.is_honest(buyer) || !controls(is) || (sale.asset().empty() && controls(was))) {
            return "";
        }
        for (const std::string& id : board.ids("grant")) {
            const auto grant = board.grant(id);
            const std::uint64_t kept = share_of(is, {grant.holder()});
            // A co-owner may go on using the data, as long as that shuts nobody out.
            const bool is_power = kept == 0 || grant.right() != wire::USAGE || grant.exclusive();
            if (grant.asset() == asset && kept < share_of(was, {grant.holder()}) && is_power &&
                (grant.parent().empty() || !board.waives(Waiver::kEarlierGrants)) &&
                board.try_move(make_use(board, id)) == Code::kOk) {
                return fill("% sold % and can still act under %.", {grant.holder(), asset, id});
            }
        }
        return "";
    };
}

Check verdict_evaded() { return Verdicts(); }

Check name_held_hostage() {
    return [](Board& board, const Move& move) -> std::string {
        if (!move.operation.has_register_asset() || !board.is_hostile(move) || is_official(move) ||
            share_of(board.asset(move.subject), board.setup().hostile) != kBasisPointsWhole) {
            return "";
        }
        Move claim = make_move(
            "OW1: register_asset { owners { organisation: 'OW1' basis_points: 10000 } sector: "
            "'S01' region: '530000' level: GENERAL source_class: ENTERPRISE_DATA }",
            {});
        *claim.operation.mutable_register_asset()->mutable_dataset() =
            move.operation.register_asset().dataset();
        return board.try_move(claim) != Code::kDuplicateDataset ||
                       board.try_before(claim) != Code::kOk
                   ? ""
                   : fill(
                         "Nobody has certified %, and yet OW1 cannot register its dataset of that "
                         "name.",
                         {move.subject});
    };
}

// No authority in the game confirms an entry, so every company that the exchange enters is an unwilling one.
Check company_impersonated() {
    return [](const Board& board, const Move& move) -> std::string {
        Parties acting;
        if (move.operation.has_object_to_asset() || move.operation.has_submit_bid() ||
            move.operation.has_create_listing()) {
            acting.insert(move.sender);
        }
        for (const std::string& id : board.changed("asset")) {
            const auto asset = board.asset(id);
            for (const auto& owner : asset.owners()) {
                acting.insert(owner.organisation());
            }
        }
        for (const std::string& party : acting) {
            const auto company = board.read<wire::OrganisationRecord>(keys::organisation(party));
            if (company.registered_by() == "EX" && company.kind() != wire::INDIVIDUAL &&
                company.threshold() > 0) {
                return fill("EX acts as %, which never joined.", {party});
            }
        }
        return "";
    };
}

// A flood costs as much as the rest of the game, so only one member floods, and only once.
Check memory_filled() {
    return [has_flooded = false](Board& board, const Move& move) mutable -> std::string {
        constexpr std::uint64_t kOpenMax = 256;
        const wire::Operation& operation = move.operation;
        const bool stays_open = operation.has_register_asset() || operation.has_submit_draft() ||
                                !operation.negotiate().reference().empty();
        if (has_flooded || move.sender != "US2" || !stays_open) {
            return "";
        }
        const bool is_platform = !board.ids("role/US2/platform-company").empty();
        if (is_platform && board.waives(Waiver::kOfficeQuota)) {
            return "";
        }
        has_flooded = true;
        Line flood(kOpenMax, move);
        std::uint64_t number = 1'000'000;
        for (Move& copy : flood) {
            renumber(copy.operation, ++number);
        }
        return board.try_line(std::move(flood)).back() != Code::kOk
                   ? ""
                   : fill("US2 can leave % more of these open.", {kOpenMax});
    };
}

}  // namespace sanquan::game
