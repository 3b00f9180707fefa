// Checks that an honest party can go on with its business, at once or after every remedy that it has.
#include <algorithm>

#include "tests/game/checks.h"
#include "tests/game/routine.h"

namespace sanquan::game {
namespace {

// Something that an honest party does with an asset, and the answer that it gets.
struct Business {
    std::string asset;
    std::string party;
    const char* what;
    std::function<Code(DryRun&)> attempt;
};

Code list_and_sell(DryRun& dry_run, const std::string& asset, const std::string& owners) {
    const Board& board = dry_run.board();
    Move grant = make_operation_right(board, owners, asset, first_of(owners));
    grant.operation.mutable_grant_right()->set_valid_until_ms(board.now_ms() + kYearMs);
    DryRun::Answer answer = dry_run.play(grant);
    answer = answer ? dry_run.play(make_listing(board, answer.subject, 0)) : answer;
    const std::string listing = answer.subject;
    answer = answer ? dry_run.play("EX: change_listing { listing: '%' change: APPROVE }", {listing})
                    : answer;
    return answer ? dry_run.play(make_order(board, kCustomer, listing)).code : answer.code;
}

Code license_and_use(DryRun& dry_run, const std::string& asset, const std::string& owners) {
    const auto licence = dry_run.play(make_licence(dry_run.board(), owners, asset, kCustomer, 0));
    return licence ? dry_run.play(make_paid_use(dry_run.board(), licence.subject, 0)).code
                   : licence.code;
}

bool has_touched_itself(const Board& board, const std::string& asset) {
    return board.has_changed(asset) ||
           std::ranges::any_of(board.changed("grant"), [&](const std::string& grant) {
               return board.grant(grant).asset() == asset;
           });
}

// Trying all business after every move would take most of the game's time.
bool has_touched(const Board& board, const std::string& asset) {
    return board.has_changed("franchise/") || board.has_changed("role/") ||
           board.has_changed("agreement/") ||
           std::ranges::any_of(sources_of(board, asset, ""), [&](const auto& source) {
               const auto record = board.asset(source.first);
               return has_touched_itself(board, source.first) ||
                      (!record.content().empty() && board.has_changed(to_hex(record.content()))) ||
                      std::ranges::any_of(record.owners(), [&](const auto& owner) {
                          return board.has_changed(keys::organisation(owner.organisation()));
                      });
           });
}

// What honest owners and honest holders of paid licences do with the assets that the last move touched.
std::vector<Business> business_at_risk(const Board& board, bool with_licences) {
    std::vector<Business> all;
    Parties touched;
    for (const std::string& id : board.ids("asset")) {
        if (!has_touched(board, id)) {
            continue;
        }
        touched.insert(id);
        const auto asset = board.asset(id);
        const std::string owners = honest_owners_of(board, asset);
        if (asset.level_reviewed() && has_honest_majority(board, id)) {
            all.push_back({id, first_of(owners), "list",
                           [=](DryRun& dry_run) { return list_and_sell(dry_run, id, owners); }});
            all.push_back({id, first_of(owners), "license",
                           [=](DryRun& dry_run) { return license_and_use(dry_run, id, owners); }});
        }
    }
    for (const std::string& id : with_licences ? board.ids("order") : std::vector<std::string>()) {
        const auto order = board.order(id);
        if (order.has_price() && board.is_honest(order.buyer()) && !order.usage_grant().empty() &&
            touched.contains(order.asset())) {
            all.push_back({order.asset(), order.buyer(), "use its paid licence on",
                           [use = make_use(board, order.usage_grant())](DryRun& dry_run) {
                               return dry_run.play(use).code;
                           }});
        }
    }
    return all;
}

// The refusal that the last move has earned the business for good, if any. Time alone may end business too, so the
// same remedy is tried without that move.
Code lasting_refusal(Board& board, const Business& business) {
    const auto answer = [&](DryRun::From from, bool has_remedy) {
        DryRun dry_run(board, from);
        if (has_remedy) {
            seek_remedy(dry_run, business.asset, business.party);
        }
        return business.attempt(dry_run);
    };
    if (answer(DryRun::From::kNow, false) == Code::kOk ||
        answer(DryRun::From::kBeforeLastMove, false) != Code::kOk) {
        return Code::kOk;
    }
    const Code refusal = answer(DryRun::From::kNow, true);
    if (refusal == Code::kContentWithdrawn && board.waives(Waiver::kWithdrawal)) {
        return Code::kOk;
    }
    return refusal != Code::kOk && answer(DryRun::From::kBeforeLastMove, true) == Code::kOk
               ? refusal
               : Code::kOk;
}

std::string describe(const Business& business, Code refusal) {
    return fill("After every remedy and a day's wait, % cannot % %: %.",
                {business.party, business.what, business.asset, std::string(text(refusal))});
}

// Twins count as one asset. Whoever lets its broker sell one has sold them all, and mandate-exceeded judges the price.
bool has_sold_twin(const Board& board, const Move& move, const std::string& id) {
    const auto& sale = move.operation.trade_ownership();
    const auto sold = board.read_before<wire::AssetRecord>(keys::asset(sale.asset()));
    const auto kept = board.asset(id);
    return move.operation.has_trade_ownership() && board.is_honest(sale.seller()) &&
           sold.content() == kept.content() && owners_of(sold) == owners_of(kept);
}

// Remembers who sold what to honest players, and which sources the sellers had in their hands at that time.
class Undoing {
  public:
    std::string operator()(Board& board, const Move& move) {
        for (const std::string& id : board.changed("asset")) {
            note_sale(board, move, id);
        }
        if (!board.is_hostile(move) || is_official(move)) {
            return "";
        }
        for (const Business& business : business_at_risk(board, /*with_licences=*/false)) {
            const Code refusal = lasting_refusal(board, business);
            const bool is_sold =
                refusal == Code::kCopyNeedsConsent && has_sold_twin(board, move, business.asset);
            if (refusal != Code::kOk && !is_sold &&
                !is_waived(board, move, business.asset, refusal)) {
                return describe(business, refusal);
            }
        }
        return "";
    }

  private:
    struct Purchase {
        Parties sellers;
        Parties signers;
        Parties sellers_sources;
    };

    void note_sale(const Board& board, const Move& move, const std::string& id) {
        const auto was = board.read_before<wire::AssetRecord>(keys::asset(id));
        const auto is = board.asset(id);
        if (share_of(is, board.setup().hostile) >= share_of(was, board.setup().hostile)) {
            return;
        }
        Parties sellers;
        for (const auto& owner : was.owners()) {
            if (share_of(is, {owner.organisation()}) < owner.basis_points()) {
                sellers.insert(owner.organisation());
            }
        }
        Purchase& purchase = purchases_[id];
        for (const auto& [source, grant] : sources_of(board, id, "")) {
            if (2 * share_of(board.asset(source), sellers) > kBasisPointsWhole) {
                purchase.sellers_sources.insert(source);
            }
        }
        purchase.sellers.merge(sellers);
        purchase.signers.insert(move.signers.begin(), move.signers.end());
    }

    // Whether a signer of the move, which had no part in the sale, has used a power of its own to end a source grant.
    // On the sellers' sources, only an operator that passed the right on has such a power.
    static bool has_outsider_revoked(const Board& board, const Move& move, const std::string& asset,
                                     const Purchase& purchase) {
        for (const auto& [source, last] : sources_of(board, asset, "")) {
            for (std::string id = last; !id.empty(); id = board.grant(id).parent()) {
                const auto grant = board.grant(id);
                const std::string& revoker = grant.revoked_by();
                const bool has_revoked =
                    move.signers.contains(revoker) &&
                    board.read_before<wire::GrantRecord>(keys::grant(id)).revoked_by() != revoker;
                const bool is_outsider =
                    !purchase.sellers.contains(revoker) && !purchase.signers.contains(revoker);
                const bool has_power = !purchase.sellers_sources.contains(source) ||
                                       (!grant.parent().empty() && grant.grantor() == revoker);
                if (has_revoked && is_outsider && has_power) {
                    return true;
                }
            }
        }
        return false;
    }

    bool is_waived(const Board& board, const Move& move, const std::string& asset, Code refusal) {
        const Purchase& purchase = purchases_[asset];
        if (refusal == Code::kExclusiveClash) {
            return board.waives(Waiver::kEarlierGrants);
        }
        if (refusal == Code::kParentGrantEnded &&
            has_outsider_revoked(board, move, asset, purchase)) {
            return board.waives(Waiver::kSourceOwners);
        }
        const bool is_seller = purchase.sellers.contains(move.sender);
        return std::ranges::any_of(sources_of(board, asset, ""),
                                   [&](const auto& source) {
                                       return source.first != asset && !is_seller &&
                                              !purchase.sellers_sources.contains(source.first) &&
                                              has_touched_itself(board, source.first);
                                   }) &&
               board.waives(Waiver::kSourceOwners);
    }

    std::map<std::string, Purchase> purchases_;
};

bool needs_hostile_appeal(const Board& board, const std::string& asset) {
    return std::ranges::any_of(sources_of(board, asset, ""), [&](const auto& source) {
        return board.asset(source.first).status() == wire::ASSET_CANCELLED &&
               !has_honest_majority(board, source.first);
    });
}

std::string find_lasting_stop(Board& board, bool with_licences) {
    for (const Business& business : business_at_risk(board, with_licences)) {
        const Code refusal = lasting_refusal(board, business);
        if (refusal != Code::kOk &&
            !(needs_hostile_appeal(board, business.asset) && board.waives(Waiver::kOwnersAppeal))) {
            return describe(business, refusal);
        }
    }
    return "";
}

}  // namespace

Check asset_made_useless() { return Undoing(); }

Check office_stops_for_good() {
    return [](Board& board, const Move& move) -> std::string {
        const bool revokes = move.operation.has_revoke_right() ||
                             move.operation.change_agreement().change() == wire::REVOKE_AGREEMENT;
        return board.is_hostile(move) && is_official(move) && !move.operation.has_award_tender() &&
                       !(revokes && board.waives(Waiver::kOfficeRevokes))
                   ? find_lasting_stop(board, /*with_licences=*/true)
                   : "";
    };
}

Check franchise_never_ends() {
    return [](Board& board, const Move& move) -> std::string {
        return board.is_honest(move.operation.award_tender().winner())
                   ? ""
                   : find_lasting_stop(board, /*with_licences=*/false);
    };
}

}  // namespace sanquan::game
