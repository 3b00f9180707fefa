#include "tests/game/board.h"

#include <algorithm>

#include "contracts/core/rows.h"
#include "contracts/core/wire_versions.h"
#include "contracts/invariants/invariant.h"
#include "contracts/market/ownership/sale_terms.h"
#include "contracts/registry.h"
#include "ledger/codec/canonical.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/bid_commitment.h"

namespace sanquan::game {

namespace {

std::string owners_by_share(const Board& board, const wire::AssetRecord& asset, bool honest) {
    wire::AssetRecord some;
    for (const auto& owner : asset.owners()) {
        if (board.is_honest(owner.organisation()) == honest) {
            *some.add_owners() = owner;
        }
    }
    std::stable_sort(some.mutable_owners()->begin(), some.mutable_owners()->end(),
                     [](const auto& one, const auto& other) {
                         return one.basis_points() > other.basis_points();
                     });
    return owners_of(some);
}

}  // namespace

// The promises need a strict network. Honest clients name the limits of a mandate without being made to.
std::vector<std::string> switches_of(const Setup& setup) {
    std::vector<std::string> names{"order.registered_content_required"};
    if (setup.rules > kFirstRules) {
        names.insert(names.end(), {"asset.cancel_needs_evidence", "party.first_claim_cosigned"});
    }
    if (setup.has_policy) {
        names.emplace_back("policy.yunnan");
    }
    return names;
}

Board::Board(Setup setup) : setup_(std::move(setup)), world_(setup_.rules) {
    for (const std::string& name : switches_of(setup_)) {
        world_.parameter(name, 1);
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
    return known ? run(move, /*is_dry_run=*/false) : known.error().code;
}

std::vector<Code> Board::try_line(Line line) {
    const std::uint64_t began_ms = now_ms_;
    const std::uint64_t transactions = transactions_;
    std::vector<Code> answers;
    answers.reserve(line.size());
    world_.state().begin();
    for (Move& move : line) {
        answers.push_back(run(move, /*is_dry_run=*/true));
        operations_tried_ += move.sender.empty() ? 0U : 1U;
    }
    world_.state().rollback();
    now_ms_ = began_ms;
    transactions_ = transactions;
    return answers;
}

Code Board::try_before(const Move& move) {
    return DryRun(*this, DryRun::From::kBeforeLastMove).play(move).code;
}

contracts::Access Board::access(const contracts::AccessQuestion& question,
                                std::uint64_t at_ms) const {
    const ReadView& state = world_.state();
    Overlay scratch(state);
    if (question.key) {
        wire::KeyRecord key;
        key.set_organisation(question.asker);
        scratch.put(keys::key(*question.key), encode(key));
    }
    return contracts::decide_access(scratch, {chain(), Height{1}, TimeMs{at_ms}, setup_.rules},
                                    question);
}

std::vector<const google::protobuf::FieldDescriptor*> Board::fields_of(
    const google::protobuf::Descriptor& type) const {
    // Games under the first versions also send what version 3 added, and must have it refused.
    const RulesVersion newest = std::max<RulesVersion>(setup_.rules, 3);
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    for (int i = 0; i < type.field_count(); ++i) {
        if (contracts::wire_versions().since(type.field(i)) <= newest) {
            fields.push_back(type.field(i));
        }
    }
    return fields;
}

int Board::count_values(const google::protobuf::EnumDescriptor& type) const {
    const RulesVersion newest = std::max<RulesVersion>(setup_.rules, 4);
    int count = type.value_count();
    while (!contracts::wire_versions().has_value(newest, type, type.value(count - 1)->number())) {
        --count;
    }
    return count;
}

// These digests cover ids, so they can only be computed when the move is played.
void Board::seal(Move& move) const {
    if (move.operation.has_sign_draft()) {
        auto& sign = *move.operation.mutable_sign_draft();
        const auto draft = read<wire::DraftRecord>(keys::draft(sign.draft()));
        sign.set_content(hash(HashAlgorithm::kSha256, {draft.draft()}).bytes());
    } else if (move.operation.has_submit_draft()) {
        for (auto& drafted : *move.operation.mutable_submit_draft()->mutable_operations()) {
            seal_sale(drafted);
        }
    } else if (move.operation.has_submit_bid()) {
        auto& bid = *move.operation.mutable_submit_bid();
        const Move reveal = make_reveal(move.sender, bid.tender());
        bid.set_commitment(
            bid_commitment(chain(), move.sender, reveal.operation.reveal_bid()).bytes());
    }
    seal_sale(move.operation);
}

// A sale that names no grants stays so, as a program for version 1 sends it.
void Board::seal_sale(wire::Operation& operation) const {
    if (const std::string& ordered = operation.order_ownership().asset();
        !ordered.empty() && !asset(ordered).owners().empty()) {
        operation.mutable_order_ownership()->set_grants(
            contracts::sale_terms(world_.state(), world_.chain(), ordered).grants);
    }
    const auto& sale = operation.trade_ownership();
    const std::string code =
        sale.grants().empty() ? operation.transfer_shares().asset() : sale.asset();
    if (code.empty() || asset(code).owners().empty()) {
        return;
    }
    const Bytes grants = contracts::sale_terms(world_.state(), world_.chain(), code).grants;
    operation.has_trade_ownership() ? operation.mutable_trade_ownership()->set_grants(grants)
                                    : operation.mutable_transfer_shares()->set_grants(grants);
}

Code Board::run(Move& move, bool is_dry_run) {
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
    } else if (!is_dry_run) {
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

bool Board::has_changed(std::string_view text) const {
    return std::ranges::any_of(
        before_, [&](const auto& change) { return change.first.find(text) != Bytes::npos; });
}

const contracts::RowsByKey& Board::rows(std::string_view table) const {
    return contracts::default_rows(setup_.rules, table);
}

bool Board::is_hostile(const Move& move) const {
    return !move.sender.empty() && std::ranges::includes(setup_.hostile, move.signers);
}

DryRun::DryRun(Board& board, From from)
    : board_(board), began_ms_(board.now_ms_), transactions_(board.transactions_) {
    Overlay& state = board_.world_.state();
    state.begin();
    if (from == From::kBeforeLastMove) {
        for (const auto& [key, value] : board_.before_) {
            value ? state.put(key, *value) : state.erase(key);
        }
    }
}

DryRun::~DryRun() {
    board_.world_.state().rollback();
    board_.now_ms_ = began_ms_;
    board_.transactions_ = transactions_;
}

DryRun::Answer DryRun::play(Move move) {
    board_.seal(move);
    board_.operations_tried_ += move.sender.empty() ? 0U : 1U;
    if (const Code code = board_.run(move, /*is_dry_run=*/true); code != Code::kOk) {
        return {code, ""};
    }
    accepted_.push_back(std::move(move));
    return {Code::kOk, accepted_.back().subject};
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

std::string honest_owners_of(const Board& board, const wire::AssetRecord& asset) {
    return owners_by_share(board, asset, /*honest=*/true);
}

std::string hostile_owners_of(const Board& board, const wire::AssetRecord& asset) {
    return owners_by_share(board, asset, /*honest=*/false);
}

std::string first_of(const std::string& signers) { return signers.substr(0, signers.find('+')); }

std::string sector_of(const std::string& asset) {
    return authority_of(asset) == "SA1" ? "S01" : "S02";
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

bool is_ruling_appealed(const Board& board, const std::string& asset) {
    return std::ranges::any_of(board.ids("objection/" + asset), [&](const std::string& objector) {
        const auto ruling = board.read<wire::ObjectionRecord>(keys::objection(asset, objector));
        return ruling.state() == wire::OBJECTION_APPEALED &&
               ruling.appeal().against() == wire::OBJECTION_UPHELD;
    });
}

bool is_ended_by_office(const Board& board, const std::string& asset) {
    return std::ranges::any_of(sources_of(board, asset, ""), [&](const auto& source) {
        return board.asset(source.first).appeal_ends_ms() != 0 ||
               is_ruling_appealed(board, source.first);
    });
}

std::uint64_t in_escrow(const Board& board, const std::string& id) {
    return fen(board.read<wire::EscrowRecord>(keys::escrow(id)).money().amount());
}

std::uint64_t drawn_from_escrow(const Board& board, const std::string& id) {
    return fen(board.read_before<wire::EscrowRecord>(keys::escrow(id)).money().amount()) -
           in_escrow(board, id);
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
