// May somebody without a licence have a sample, an open file or its own asset?
#include <algorithm>
#include <utility>

#include "contracts/access/questions.h"
#include "contracts/assets/open_reviews.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/earlier_rules/access/before_4_open_file.h"
#include "contracts/gate/former_seller.h"
#include "contracts/gate/gate.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/revenue/price_waivers.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts::questions {
namespace {

Verdict check_open_file(const ReadView& view, const Context& now, const AccessTerms& terms,
                        const std::string& server, Way way) {
    SANQUAN_TRY_PASS(require_active(view, now, server));
    SANQUAN_TRY_PASS(now.has(Change::kGateDecidesGiving) ? may_give(view, now,
                                                                    {.way = way,
                                                                     .asset = terms.asset,
                                                                     .seller = server,
                                                                     .content = terms.fingerprint})
                                                         : may_publish_before_4(view, now, terms));
    return terms.fingerprint.empty() ? refuse(Code::kAccessNoContent) : kPass;
}

bool may_have_sample(const ReadView& view, const Context& now, const std::string& code,
                     const wire::AssetRecord& asset) {
    return asset.access() == wire::PUBLIC && is_general_without_persons(view, now, code, asset);
}

const std::string& giver_of(const AccessQuestion& question) {
    return question.hosted_for.empty() ? question.asker : question.hosted_for;
}

}  // namespace

// Anybody gets a sample, so it needs all that a file in the open channel needs.
Verdict judge_sample(const ReadView& view, const Context& now, const AccessQuestion& question,
                     Access& access) {
    const auto asset = load<wire::AssetRecord>(view, keys::asset(question.asset));
    const Bytes digest = asset && may_have_sample(view, now, question.asset, *asset)
                             ? consented_sample(view, now, question.asset)
                             : Bytes();
    // SECURITY: one code for all reasons, so that a hidden asset looks like one that does not exist.
    if (digest.empty()) {
        return refuse(Code::kSampleNotAllowed);
    }
    AccessTerms terms = terms_of_open_channel(view, question.asset);
    SANQUAN_TRY_PASS(check_open_file(view, now, terms, giver_of(question), Way::kSample));
    SANQUAN_TRY_PASS(require_servable(view, now, terms));
    SANQUAN_TRY_PASS(digest_not_banned(view, now, digest));
    SANQUAN_TRY_PASS(require_minimum_prices_waived(view, now, question.asset, digest));
    terms.basis = AccessBasis::kSample;
    terms.fingerprint = digest;
    access.terms = std::move(terms);
    return kPass;
}

Verdict judge_open_file(const ReadView& view, const Context& now, const AccessQuestion& question,
                        Access& access) {
    access.terms = terms_of_open_channel(view, question.asset);
    if (const auto provision = find_provision(view, now, question.asset)) {
        access.terms->seller = provision->provider;
        // SECURITY: whoever asks, a frozen provider gives nothing.
        SANQUAN_TRY_PASS(require_active(view, now, provision->provider));
    }
    SANQUAN_TRY_PASS(choose_edition(view, now, question.edition, *access.terms));
    SANQUAN_TRY_PASS(
        check_open_file(view, now, *access.terms, giver_of(question), Way::kOpenChannel));
    return require_minimum_prices_waived(view, now, question.asset, {});
}

// The owner asks with a key of its own, and a server with the key that signed the request.
// SECURITY: a server sends the file to anybody if a question without a key is allowed, so that one is only about the open channel.
Verdict judge_owners_file(const ReadView& view, const Context& now, const AccessQuestion& question,
                          Access& access) {
    if (!now.has(Change::kOwnersDownload) || !access.signer) {
        return refuse(Code::kAccessNotOpen);
    }
    const std::string owner = access.signer->organisation();
    const auto servers = servers_for_owner(view, now, question.asset, owner);
    const auto server = question.asker == owner && !question.only_delivers
                            ? servers.begin()
                            : std::ranges::find_if(servers, [&](const std::string& seller) {
                                  return asks_for(view, question, seller, question.asset);
                              });
    if (server == servers.end()) {
        return refuse(Code::kAccessNotOpen);
    }
    AccessTerms& terms = access.terms.emplace(terms_of_open_channel(view, question.asset));
    terms.basis = AccessBasis::kOwner;
    terms.seller = *server;
    terms.holder = owner;
    SANQUAN_TRY_PASS(choose_edition(view, now, question.edition, terms));
    SANQUAN_TRY_PASS(check_new_owner(view, now, terms));
    return require_servable(view, now, terms);
}

}  // namespace sanquan::contracts::questions
