#include "tests/game/board.h"

#include <algorithm>

#include "contracts/core/wire_versions.h"
#include "contracts/invariants/invariant.h"
#include "contracts/market/sale_terms.h"
#include "contracts/registry.h"
#include "ledger/codec/canonical.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/bid_commitment.h"

namespace sanquan::game {

Board::Board(Setup setup) : setup_(std::move(setup)), world_(setup_.rules) {
    world_.parameter("order.registered_content_required", 1);
    if (setup_.has_policy) {
        world_.parameter("policy.yunnan", 1);
    }
    // The world names a key for everybody without storing it, and invented operations on keys would look for it.
    for (const std::string& party : setup_.hostile) {
        wire::KeyRecord key;
        key.set_organisation(party);
        world_.state().put(keys::key("key-of-" + party), encode(key));
    }
}

Code Board::play(Move& move) {
    before_.clear();
    if (move.upgrades) {
        world_.set_rules(++setup_.rules);
    }
    seal(move);
    const Status known = contracts::wire_versions().check_fields(
        setup_.rules, encode(move.operation), *wire::Operation::descriptor());
    return known ? run(move, /*is_trial=*/false) : known.error().code;
}

std::vector<Code> Board::try_line(Line line) {
    const std::uint64_t began_ms = now_ms_;
    const std::uint64_t transactions = transactions_;
    std::vector<Code> answers;
    answers.reserve(line.size());
    world_.state().begin();
    for (Move& move : line) {
        answers.push_back(run(move, /*is_trial=*/true));
        operations_tried_ += move.sender.empty() ? 0U : 1U;
    }
    world_.state().rollback();
    now_ms_ = began_ms;
    transactions_ = transactions;
    return answers;
}

Code Board::try_before(const Move& move) {
    Overlay& state = world_.state();
    state.begin();
    for (const auto& [key, value] : before_) {
        value ? state.put(key, *value) : state.erase(key);
    }
    const Code answer = try_move(move);
    state.rollback();
    return answer;
}

// These digests cover ids, so they can only be computed when the move is played.
void Board::seal(Move& move) const {
    if (move.operation.has_sign_draft()) {
        auto& sign = *move.operation.mutable_sign_draft();
        const auto draft = read<wire::DraftRecord>(keys::draft(sign.draft()));
        sign.set_content(hash(HashAlgorithm::kSha256, {draft.draft()}).bytes());
    } else if (const std::string& code = move.operation.transfer_shares().asset();
               !asset(code).owners().empty()) {
        move.operation.mutable_transfer_shares()->set_grants(
            contracts::sale_terms(world_.state(), code).grants);
    } else if (move.operation.has_submit_bid()) {
        auto& bid = *move.operation.mutable_submit_bid();
        const Move reveal = make_reveal(move.sender, bid.tender());
        bid.set_commitment(
            bid_commitment(chain(), move.sender, reveal.operation.reveal_bid()).bytes());
    }
}

Code Board::run(Move& move, bool is_trial) {
    if (move.sender.empty()) {
        now_ms_ += move.wait_ms;
        return Code::kOk;
    }
    const auto id = contracts::testing::numbered_transaction(transactions_ + 1);
    contracts::Context context{chain(), Height{1},   TimeMs{now_ms_}, id,
                               0,       move.sender, move.signers,    setup_.rules};
    context.party_book = &world_.party_book();
    Overlay& state = world_.state();
    state.begin();
    const auto execution = contracts::execute(move.operation, context, state);
    Code code = Code::kOk;
    if (const auto* refusal = std::get_if<contracts::Refusal>(&execution.result)) {
        code = refusal->code;
    } else if (!is_trial) {
        code = check_invariants();
    }
    if (code != Code::kOk) {
        state.rollback();
        return code;
    }
    state.commit();
    ++transactions_;
    move.subject = std::get<contracts::Outcome>(execution.result).subject;
    move.licence = order(move.subject).usage_grant();
    return code;
}

Code Board::check_invariants() {
    const Overlay& state = world_.state();
    const Changes changes = state.changes();
    if (contracts::find_breach(changes, state, setup_.rules)) {
        return Code::kInvariantBreach;
    }
    before_.clear();
    for (const KeyChange& change : changes) {
        before_.emplace(change.key, bytes_in(change.before));
    }
    return Code::kOk;
}

std::vector<std::string> Board::ids(const std::string& table) const {
    const std::string prefix = table + '/';
    const StateWrites& all = world_.state().writes();
    std::vector<std::string> found;
    for (auto at = all.lower_bound(prefix); at != all.end() && at->first.starts_with(prefix);
         ++at) {
        if (at->second) {
            found.push_back(at->first.substr(prefix.size()));
        }
    }
    return found;
}

std::vector<std::string> Board::changed(const std::string& table) const {
    const std::string prefix = table + '/';
    std::vector<std::string> found;
    for (const auto& [key, value] : before_) {
        if (key.starts_with(prefix)) {
            found.push_back(key.substr(prefix.size()));
        }
    }
    return found;
}

bool Board::is_hostile(const Move& move) const {
    return !move.sender.empty() && std::ranges::includes(setup_.hostile, move.signers);
}

std::uint64_t share_of(const wire::AssetRecord& asset, const Parties& parties) {
    std::uint64_t sum = 0;
    for (const auto& owner : asset.owners()) {
        sum += parties.contains(owner.organisation()) ? owner.basis_points() : 0;
    }
    return sum;
}

std::string owners_of(const wire::AssetRecord& asset) {
    std::string owners;
    for (const auto& owner : asset.owners()) {
        owners.append(owners.empty() ? "" : "+").append(owner.organisation());
    }
    return owners;
}

std::string authority_of(const std::string& asset) {
    return asset.find("S02") == std::string::npos ? "SA1" : "SA2";
}

std::map<std::string, std::string> sources_of(const Board& board, const std::string& asset,
                                              const std::string& grant) {
    std::map<std::string, std::string> sources{{asset, grant}};
    const auto derivation = board.read<wire::DerivationRecord>(keys::derivation(asset));
    for (const auto& input : derivation.inputs()) {
        sources.merge(sources_of(board, input.asset(), input.grant()));
    }
    return sources;
}

Move make_application(const wire::OrderRecord& order) {
    return make_move(
        "%: record_application { order: '%' title { en: 'T' } purpose: 'research' output: #o }",
        {order.buyer(), order.id()});
}

Move make_reveal(const std::string& bidder, const std::string& tender) {
    return make_move("%: reveal_bid { tender: '%' price % proposal: #p salt: #s }",
                     {bidder, tender, cny(900)});
}

}  // namespace sanquan::game
