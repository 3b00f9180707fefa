// Transactions that are not sent yet: made ready for external signers, and tried out.
#include <algorithm>
#include <boost/json/object.hpp>
#include <chrono>

#include "contracts/admission.h"
#include "contracts/apply_block.h"
#include "contracts/core/records.h"
#include "contracts/parties/key_records.h"
#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/random.h"
#include "ledger/model/body_rules.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/transaction.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/receipt_json.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::uint64_t kValidityMs = 300'000;
constexpr std::size_t kNonceBytes = 16;
// A weight may take 0.2 ms of the threads that answer everybody.
constexpr std::chrono::duration<double, std::milli> kTimePerToken{0.2};
// BOUND: what is tried out beside another. Of what weighs more there is one at a time, as of looks far into the past: a
// thread of the gateway stays with those who submit.
constexpr std::size_t kLightWeight = 100;

// A transaction of which some signatures, or all, may still be missing.
struct Trial {
    wire::SignedTransaction envelope;
    wire::TransactionBody body;

    // As a transaction's weight counts them, so that what no block takes is not tried out either.
    [[nodiscard]] std::size_t weight() const {
        return weight_of(body) + static_cast<std::size_t>(envelope.signatures_size());
    }
};

// {"sender", "operations", optionally "mode", "valid_until_ms" and "nonce"} as a body's bytes.
Result<Bytes> complete_body(const Call& call, const json::value& document,
                            const LedgerService& ledger) {
    const Chain& chain = ledger.chain();
    wire::TransactionBody body;
    SANQUAN_TRY(from_json(document, body));
    if (!body.chain_id().empty() && body.chain_id() != chain.id.view()) {
        return fail(Code::kWrongChain, "this chain is " + chain.id.hex());
    }
    body.set_chain_id(chain.id.bytes());
    if (body.nonce().empty()) {
        body.set_nonce(random_bytes(kNonceBytes));
    }
    if (body.valid_until_ms() == 0) {
        // Block time may be ahead of every clock (consensus/SPEC.md, "Block time").
        body.set_valid_until_ms(std::max(call.received, ledger.state().time).value + kValidityMs);
    }
    if (body.mode() == wire::MODE_UNSPECIFIED) {
        body.set_mode(wire::INDEPENDENT);
    }
    return encode(body);
}

// The members of a body, or {"body": hex} with the signatures that there are.
Result<Trial> read_trial(const Call& call, const LedgerService& ledger) {
    if (!is_media_type(call.content_type, "application/json")) {
        return fail(Code::kUnsupportedMediaType, "Content-Type: " + call.content_type);
    }
    SANQUAN_TRY_ASSIGN(const auto document, parse_strict_json(call.body));
    Trial trial;
    if (const auto* object = document.if_object(); object != nullptr && object->contains("body")) {
        SANQUAN_TRY(from_json(document, trial.envelope));
    } else {
        SANQUAN_TRY_ASSIGN(*trial.envelope.mutable_body(), complete_body(call, document, ledger));
    }
    SANQUAN_TRY_ASSIGN(trial.body, decode<wire::TransactionBody>(trial.envelope.body(),
                                                                 limits::kTransactionBytesMax));
    SANQUAN_TRY(check_transaction_body(trial.body, ledger.chain()));
    if (static_cast<std::size_t>(trial.envelope.signatures_size()) >
        limits::kSignaturesPerTransactionMax) {
        return fail(Code::kTransactionTooLarge, "more than 64 signatures");
    }
    if (trial.weight() > limits::kWeightPerTransactionMax) {
        return fail(Code::kTransactionTooLarge,
                    "weight " + std::to_string(trial.weight()) + ": send fewer operations");
    }
    return trial;
}

Result<Answer> prepare(const RouteContext& context, const Call& call) {
    const Chain& chain = context.ledger.chain();
    SANQUAN_TRY_ASSIGN(const Trial trial, read_trial(call, context.ledger));
    const Bytes& body = trial.envelope.body();
    json::object answer;
    answer["id"] = transaction_id(chain, body).hex();
    answer["body"] = to_hex(body);
    answer["message"] = to_hex(transaction_message(chain, body));
    answer["valid_until_ms"] = std::to_string(trial.body.valid_until_ms());
    return json_answer(stamp_of(context.ledger.state()), std::move(answer));
}

// The live key that signed; codes as at admission.
Result<contracts::KeyWithPowers> check_signature(const Trial& trial,
                                                 const wire::Signature& signature,
                                                 const Bytes& message, TimeMs time,
                                                 const ReadView& view) {
    const auto signatures = static_cast<std::size_t>(trial.envelope.signatures_size());
    SANQUAN_TRY_ASSIGN(auto key, contracts::find_signing_key(trial.body, signature.key_id(),
                                                             signatures, time, view));
    if (!verify(contracts::to_public_key(key.record->key()), message, signature.signature())) {
        return fail(Code::kSigInvalid, "invalid signature by key " + to_hex(signature.key_id()));
    }
    return key;
}

struct TrialSigners {
    std::set<std::string> organisations;
    std::vector<Bytes> team_keys = {};
};

// The sender, who asks, and the cosigners whose signatures are there. The others have not agreed to be asked about: taking
// them as signers would show their balances to any sender.
Result<TrialSigners> signers_of(const Trial& trial, const Viewer& viewer,
                                const contracts::BlockContext& block, const ReadView& view) {
    const std::set<std::string> named = sanquan::signers_of(trial.body);
    const Bytes message = transaction_message(block.chain, trial.envelope.body());
    std::map<std::string, std::set<std::string>> keys_used;  // by organisation
    std::set<std::string> alone;
    TrialSigners signers{{trial.body.sender()}};
    for (const auto& signature : trial.envelope.signatures()) {
        SANQUAN_TRY_ASSIGN(const auto key,
                           check_signature(trial, signature, message, block.time, view));
        const std::string& signer = key.record->organisation();
        if (!named.contains(signer)) {
            return fail(Code::kSignerNotNamed, signer + " is neither sender nor cosigner");
        }
        if (keys_used[signer].insert(signature.key_id()).second && key.team) {
            signers.team_keys.push_back(signature.key_id());
        }
        if (key.signs_alone()) {
            alone.insert(signer);
        }
    }
    // An employee who asks before signing wants to know what its own key would get.
    if (!viewer.team_key.empty() && viewer.organisation == trial.body.sender() &&
        !keys_used.contains(viewer.organisation)) {
        signers.team_keys.push_back(viewer.team_key);
    }
    for (const auto& [signer, used] : keys_used) {
        if (alone.contains(signer) && used.size() > 1) {
            return fail(Code::kTeamKeyAlone, "several keys of " + signer + " have signed");
        }
        const auto record =
            contracts::load<wire::OrganisationRecord>(view, keys::organisation(signer));
        if (record && (alone.contains(signer) || used.size() >= record->threshold())) {
            signers.organisations.insert(signer);
        }
    }
    return signers;
}

// A sale takes a fraction of the time that its weight allows. At the full price, an import would mostly wait for its budget.
double work_of(const Trial& trial, AdmissionGate::Clock::duration taken) {
    const auto weight = static_cast<double>(trial.weight());
    const bool is_all_light =
        weight_of(trial.body) == static_cast<std::size_t>(trial.body.operations_size());
    return is_all_light ? std::min(weight, taken / kTimePerToken) : weight;
}

Result<Answer> dry_run(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const auto began = AdmissionGate::Clock::now();
    const Chain& chain = context.ledger.chain();
    SANQUAN_TRY_ASSIGN(const Trial trial, read_trial(call, context.ledger));
    if (!viewer.sees_everything && trial.body.sender() != viewer.organisation) {
        return fail(Code::kForbidden, "you may dry-run only your own transactions");
    }
    std::unique_lock far_look(*context.far_look, std::defer_lock);
    if (trial.weight() > kLightWeight && !far_look.try_lock()) {
        return fail(Code::kRateLimited, "another expensive query is running; retry shortly");
    }
    const StateSnapshot state = context.ledger.state();
    const auto block =
        contracts::block_on(*state.view, chain, state.height.next(),
                            TimeMs{std::max(state.time.value + 1, call.received.value)});
    SANQUAN_TRY(contracts::check_vocabulary(trial.body, trial.envelope.body(), block, *state.view));
    SANQUAN_TRY_ASSIGN(const auto signers, signers_of(trial, viewer, block, *state.view));
    const Bytes bytes =
        contracts::dry_run(block, transaction_id(chain, trial.envelope.body()), trial.body,
                           signers.organisations, *state.view, signers.team_keys);
    SANQUAN_TRY_ASSIGN(const auto receipt, decode<wire::Receipt>(bytes, kReceiptBytesMax));
    json::object answer;
    answer["receipt"] = receipt_json(receipt);
    add_verdict(receipt, answer);
    Answer shown = json_answer(stamp_of(state), std::move(answer));
    shown.work = work_of(trial, AdmissionGate::Clock::now() - began);
    return shown;
}

}  // namespace

void add_trial_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kPrepareTransaction,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return prepare(*context, call);
               }));
    router.add(api::kDryRunTransaction,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return dry_run(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
