#include "tests/referee/players/world_ledger.h"

#include "contracts/access/access.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/wire_versions.h"
#include "contracts/invariants/invariant.h"
#include "contracts/market/orders/fixed_terms.h"
#include "contracts/market/orders/holding.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/team_keys.h"
#include "contracts/registry.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/state_keys.h"
#include "tests/game/move.h"
#include "tests/referee/judge/acts.h"

namespace sanquan::referee::players {
namespace {

Receipt make_receipt(Code code, const std::string& subject,
                     const std::vector<contracts::Fact>& facts) {
    Receipt receipt{code, subject};
    for (const auto& [name, value] : facts) {
        receipt.facts.emplace(name, value);
    }
    return receipt;
}

}  // namespace

const Cast& whole_cast() {
    static const Cast kCast{
        {"BANK", "BANK2", "EX", "FAR", "HEIR", "HOST", "OW1", "OW2", "PC", "SP", "US", "US2"},
        {"CA", "IA", "KA", "LG1", "LG2", "LG3", "OFFICE", "SA1", "SA2"}};
    return kCast;
}

WorldLedger::WorldLedger(RulesVersion rules) : rules_(rules), world_(rules) {
    world_.set_profile(ChainProfile::kProduction);
    for (const char* name : {"order.registered_content_required", "asset.cancel_needs_evidence",
                             "party.first_claim_cosigned"}) {
        world_.parameter(name, 1);
    }
    for (const char* party : {"BANK2", "HEIR", "HOST"}) {
        world_.organisation(party, "530000", 1);
    }
    // The world names a key for everybody without storing it, and a recovery looks for it.
    for (const auto* parties : {&whole_cast().companies, &whole_cast().offices}) {
        for (const std::string& party : *parties) {
            if (const Bytes name = keys::key("key-of-" + party); !state().get(name)) {
                wire::KeyRecord key;
                key.set_organisation(party);
                world_.state().put(name, encode(key));
            }
        }
    }
}

// A block every second, so that what the leading group enacts comes into force.
Height WorldLedger::height() const {
    return Height{1 + ((now_ms() - contracts::testing::kStart) / game::kSecondMs)};
}

Code WorldLedger::admit(const Act& act) const {
    if (!act.key.empty()) {
        const auto key = contracts::find_key(state(), act.key);
        if (!key.team || key.record->organisation() != act.sender ||
            !contracts::is_live(*key.record, TimeMs{now_ms()})) {
            return Code::kUnknownKey;
        }
    }
    for (const std::string& signer : act.signers) {
        if (!state().share(keys::organisation(signer))) {
            return Code::kUnknownKey;
        }
    }
    const Status known = contracts::wire_versions().check_fields(rules_, encode(act.operation),
                                                                 *wire::Operation::descriptor());
    return known ? Code::kOk : known.error().code;
}

Receipt WorldLedger::send(const Act& act) {
    if (const Code code = admit(act); code != Code::kOk) {
        return {code};
    }
    const auto id = contracts::testing::numbered_transaction(moment_.transactions + 1);
    contracts::Context context{chain(), height(),   TimeMs{now_ms()}, id,
                               0,       act.sender, act.signers,      rules_};
    context.party_book = &world_.party_book();
    context.team_keys = {&act.key, act.key.empty() ? 0U : 1U};
    Overlay& overlay = world_.state();
    overlay.begin();
    const auto execution = contracts::execute(act.operation, context, overlay);
    if (const auto* refusal = std::get_if<contracts::Refusal>(&execution.result)) {
        overlay.rollback();
        return make_receipt(refusal->code, "", refusal->facts);
    }
    if (const auto breach = contracts::find_breach(overlay.changes(), overlay, rules_)) {
        overlay.rollback();
        breach_ = *breach + " after " + act.operation.ShortDebugString();
        return {Code::kInvariantBreach};
    }
    overlay.commit();
    ++moment_.transactions;
    const auto& outcome = std::get<contracts::Outcome>(execution.result);
    if (log_ != nullptr && forks_.size() == 1) {
        log_->push_back(game::fill(
            "// % % %", {contracts::iso_time(TimeMs{now_ms()}), title_of(act), outcome.subject}));
        for (const auto& [name, value] : outcome.facts) {
            log_->back() += game::fill(" %=%", {name, value});
        }
    }
    return make_receipt(Code::kOk, outcome.subject, outcome.facts);
}

std::uint64_t WorldLedger::balance(const std::string& party) const {
    const auto record = contracts::peek<contracts::tables::Balance>(state(), party, "CNY");
    return record ? game::fen(record->amount()) : 0;
}

Answer WorldLedger::access(const Request& request) const {
    contracts::AccessQuestion question;
    question.asker = request.server;
    question.asset = request.asset;
    question.order = request.order;
    question.meter = request.meter;
    question.edition = request.edition;
    question.is_sample = request.is_sample;
    question.is_for_calls = request.is_for_calls;
    question.is_sealed = request.is_sealed;
    const auto [code, terms, signer] =
        contracts::decide_access(state(), {chain(), height(), TimeMs{now_ms()}, rules_}, question);
    if (!terms) {
        return {code};
    }
    Answer answer{code, terms->fingerprint, terms->edition, terms->until_ms};
    if (request.edition == 0 && terms->basis == contracts::AccessBasis::kGrant &&
        contracts::has_span(state(), request.order)) {
        const auto id = contracts::testing::numbered_transaction(0);
        const std::set<std::string> nobody;
        const contracts::Context context{chain(), height(),       TimeMs{now_ms()}, id,
                                         0,       request.server, nobody,           rules_};
        answer.until_ms = contracts::running_term(state(), context, terms->grant).until;
    }
    return answer;
}

Dates WorldLedger::dates(const std::string& order) const {
    const auto account = contracts::or_blank(contracts::find_account(state(), order));
    return {contracts::holding_record(state(), order)->edition(),
            static_cast<std::int64_t>(account->from_ms()),
            static_cast<std::int64_t>(account->dated_from_ms())};
}

void WorldLedger::fork() {
    if (log_ != nullptr && forks_.empty()) {
        log_->emplace_back("// An ending:");
    }
    world_.state().begin();
    forks_.push_back(moment_);
}

void WorldLedger::rewind() {
    world_.state().rollback();
    moment_ = forks_.back();
    forks_.pop_back();
}

}  // namespace sanquan::referee::players
