// Who may ask?
#include "contracts/access/questions.h"
#include "contracts/core/explain.h"
#include "contracts/gate/hosting.h"

namespace sanquan::contracts::questions {
namespace {

bool asks_as_party(const AccessQuestion& question, const AccessTerms& terms) {
    return question.hosted_for.empty() &&
           (question.asker == terms.seller ||
            (question.asker == terms.holder && !question.only_delivers));
}

}  // namespace

// Whether the asker is the seller, or the host that it has named for the asset.
bool asks_for(const ReadView& view, const AccessQuestion& question, const std::string& seller,
              const std::string& asset) {
    return (question.hosted_for.empty() || question.hosted_for == seller) &&
           (question.asker == seller || is_agreed(view, {question.asker, seller, asset}));
}

bool may_ask_about(const ReadView& view, const AccessQuestion& question, const AccessTerms& terms) {
    const bool is_party = asks_as_party(question, terms) ||
                          (!terms.calls && asks_for(view, question, terms.seller, terms.asset));
    return is_party && (question.asset.empty() || question.asset == terms.asset);
}

// The key needs one of them. An office signs for a sample even when that is already public.
Powers powers_to_download(const AccessQuestion& question) {
    if (question.is_sample) {
        return power::kAll;
    }
    return question.names_licence() ? power::kSpend
                                    : power::kSpend | power::kSell | power::kPublish;
}

// A host is answered only while its hosting is in force for these very bytes. Anybody may ask about a sample or the open
// channel, so there the host has to say for whom it asks.
Verdict check_asking_host(const ReadView& view, const Context& now, const AccessQuestion& question,
                          AccessTerms& terms) {
    if (terms.basis == AccessBasis::kOpen || terms.basis == AccessBasis::kSample) {
        if (question.hosted_for.empty()) {
            return kPass;
        }
        terms.seller = question.hosted_for;
    } else if (asks_as_party(question, terms)) {
        return kPass;
    }
    return asks_for(view, question, terms.seller, terms.asset)
               ? require_hosting(view, now,
                                 {question.asker, terms.seller, terms.asset, terms.fingerprint})
               : refuse(Code::kNotHosted);
}

}  // namespace sanquan::contracts::questions
