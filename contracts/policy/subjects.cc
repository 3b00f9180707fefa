#include "contracts/policy/subjects.h"

#include <algorithm>
#include <array>

#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {
namespace {

constexpr auto kSubjectKinds = std::to_array<std::string_view>({
#define SANQUAN_ACTOR(word, english, chinese)
#define SANQUAN_SUBJECT(word, english, chinese) word,
#include "ledger/model/actors.def"
#undef SANQUAN_ACTOR
#undef SANQUAN_SUBJECT
});

void describe_agreement(const wire::AgreementRecord& agreement, StatementSubject& subject) {
    subject.parties = {agreement.proposer(), agreement.counterparty()};
    subject.seller = agreement.licences(0).seller();
    subject.buyer = agreement.licences(0).holder();
    for (const wire::AgreedLicence& licence : agreement.licences()) {
        if (licence.seller() != subject.seller) {
            subject.second_seller = licence.seller();
        }
    }
}

}  // namespace

bool is_subject_kind(std::string_view kind) {
    return std::ranges::find(kSubjectKinds, kind) != kSubjectKinds.end();
}

std::optional<StatementSubject> find_subject(const ReadView& view, std::string_view key) {
    const std::string_view kind = kind_of_key(key);
    if (!is_subject_kind(kind) || !exists(view, key)) {
        return std::nullopt;
    }
    const std::string_view id = key.substr(std::min(key.size(), kind.size() + 1));
    StatementSubject subject;
    if (kind == "asset") {
        subject.asset = id;
    } else if (kind == "organisation") {
        subject.organisation = id;
    } else if (kind == "sector") {
        subject.sector = id;
    } else if (kind == "listing") {
        const auto listing = load_existing<wire::ListingRecord>(view, key);
        subject.asset = listing.terms().asset();
        subject.seller = listing.seller();
        subject.exchange = listing.terms().exchange();
    } else if (kind == "order") {
        const auto order = load_existing<wire::OrderRecord>(view, key);
        subject.asset = order.asset();
        subject.seller = order.seller();
        subject.buyer = order.buyer();
        subject.exchange = order.exchange();
    } else if (kind == "grant") {
        const wire::GrantRecord grant = *peek_term(view, id);
        subject.asset = grant.asset();
        subject.seller = grant.grantor();
        subject.buyer = grant.holder();
    } else if (kind == "agreement") {
        describe_agreement(load_existing<wire::AgreementRecord>(view, key), subject);
    } else if (kind == "franchise") {
        const auto franchise = load_existing<wire::FranchiseRecord>(view, key);
        subject.organisation = franchise.platform();
        subject.sector = franchise.sector();
    } else if (kind == "node") {
        subject.organisation = load_existing<wire::NodeRecord>(view, key).organisation();
    } else if (kind == "statement") {
        const auto other = load_existing<wire::StatementRecord>(view, key);
        subject.asset = other.asset();
        subject.sector = other.sector();
        subject.parties.assign(other.terms().addressees().begin(),
                               other.terms().addressees().end());
        subject.parties.push_back(other.signer());
    }
    if (!subject.asset.empty()) {
        subject.sector = sector_of(subject.asset);
    }
    return subject;
}

// Content is set once, and after that only processing changes it.
Bytes asset_version(const ReadView& view, std::string_view asset) {
    const wire::AssetRecord record = load_asset(view, asset);
    return std::to_string(std::uint64_t{record.processings()} + (record.content().empty() ? 0 : 1));
}

}  // namespace sanquan::contracts
