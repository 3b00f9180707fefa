#include "contracts/assets/open_reviews.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>

#include "contracts/assets/freeze.h"
#include "contracts/assets/office_limits.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// A review opens again for its renewal 30 days before it ends, but never in the first half of its term.
constexpr std::uint64_t kReviewRenewalMs = 30ULL * 86'400'000;

struct AssetUnderReview {
    const ReadView& view;
    const Context& office;
    const std::string& code;
    const wire::AssetRecord& asset;
    SeriesApproval series = approval_of_series(view, office, code);

    [[nodiscard]] bool holds(wire::Role role) const {
        return holds_role(view, office, office.sender, role);
    }

    [[nodiscard]] bool speaks_for(std::string_view sector) const {
        return authority_of_sector(view, office, office.sender, sector).passed();
    }

    [[nodiscard]] bool lacks(wire::ReviewKind kind, std::string_view sector = {}) const {
        const wire::ReviewMark* last = find_review(asset, kind, sector);
        if (last == nullptr) {
            return true;
        }
        const auto given =
            or_blank(peek<wire::ReviewRecord>(view, keys::review(code, name_of(kind), sector)));
        const std::uint64_t now = office.time.value;
        return last->passed() &&
               now + std::min(kReviewRenewalMs, now - given->time_ms()) >= last->valid_until_ms();
    }

    [[nodiscard]] bool awaits_assessor() const {
        const bool is_open = asset.status() == wire::ASSET_PUBLIC_NOTICE ||
                             !asset.level_reviewed() || (series.is_live && !series.is_graded);
        return is_open &&
               (assessor(view, office, code, asset).passed() ||
                replaces_silent_office(view, office, asset, TimeMs{asset.notice_ends_ms()}));
    }

    [[nodiscard]] bool awaits_review(wire::ReviewKind kind, wire::Role role) const {
        const bool is_open =
            lacks(kind) || (kind == wire::SECRECY && series.is_live && !series.is_reviewed);
        return is_open &&
               (holds(role) || replaces_silent_reviewer(view, office, code, asset, kind));
    }

    [[nodiscard]] bool awaits_source_sector() const {
        const auto made = or_blank(peek<tables::Derivation>(view, code));
        return std::ranges::any_of(made->foreign_sectors(), [&](const std::string& sector) {
            return speaks_for(sector) && lacks(wire::SECTOR_REVIEW, sector);
        });
    }

    [[nodiscard]] bool awaits_ethics_review() const {
        return lacks(wire::ETHICS) &&
               (holds(wire::INFORMATISATION_AUTHORITY) || speaks_for(sector_of(code)));
    }

    [[nodiscard]] bool awaits_approval_of(std::string_view key) const {
        const auto listing =
            key.starts_with(keys::listing("")) ? peek<wire::ListingRecord>(view, key) : nullptr;
        return listing && listing->terms().asset() == code &&
               listing->status() == wire::COMPLIANCE_CHECK &&
               ((listing->terms().exchange() == office.sender && holds(wire::EXCHANGE)) ||
                replaces_silent_exchange(view, office, *listing));
    }
};

// A consent ends with its signer's right to the asset.
bool is_signer_still_party(const ReadView& view, const Context& context,
                           const wire::StatementRecord& consent) {
    Actors party;
    party.Add("party");
    return is_actor(view, context, consent, party, consent.signer());
}

}  // namespace

FileRequest file_request_of(const ReadView& view, const Context& office, const std::string& code) {
    const Bytes subject = keys::asset(code);
    FileRequest request;
    for (const auto& mark : live_statements(view, office.time, {"file-consent", subject})) {
        const auto consent = find_statement(view, mark.id());
        if (consent->asker() == office.sender && is_signer_still_party(view, office, *consent)) {
            request = {mark.negative() ? FileAnswer::kRefused : FileAnswer::kAgreed, mark.signer(),
                       find_statement(view, consent->terms().answers())->terms()};
        }
    }
    for (const auto& mark : live_statements(view, office.time, {"file-request", subject})) {
        if (mark.signer() == office.sender) {
            request = {FileAnswer::kAsked, {}, find_statement(view, mark.id())->terms()};
            if (!request.terms.addressees().empty()) {
                request.seller = request.terms.addressees(0);
            }
        }
    }
    return request;
}

bool awaits_office(const ReadView& view, const Context& office, const std::string& code,
                   const wire::MakeStatement& request) {
    const auto asset = peek_asset(view, code);
    if (has_ended(asset->status()) || share_of(*asset, office.sender) > 0) {
        return false;
    }
    const AssetUnderReview data{view, office, code, *asset};
    return data.awaits_assessor() || data.awaits_review(wire::SECRECY, wire::SECRECY_AUTHORITY) ||
           data.awaits_review(wire::SECURITY_REVIEW, wire::CYBER_SECURITY_AUTHORITY) ||
           data.awaits_source_sector() ||
           (statement_value(request, "ethics") == "yes" && data.awaits_ethics_review()) ||
           data.awaits_approval_of(statement_value(request, "listing"));
}

std::vector<std::uint32_t> editions_awaiting(const ReadView& view, const Context& office,
                                             const std::string& code) {
    const auto is_own_role = [&](int awaited) {
        const auto role = static_cast<wire::Role>(awaited);
        return holds_role(view, office, office.sender, role,
                          role == wire::SECTOR_AUTHORITY ? sector_of(code) : ByteView());
    };
    std::vector<std::uint32_t> numbers;
    const auto series = series_of(view, code);
    for (const std::uint32_t number : series->waiting()) {
        const auto edition = find_edition(view, code, number);
        if (std::ranges::any_of(edition->awaits(), is_own_role) ||
            stands_in(view, office, "secrecy-review", TimeMs{edition->recorded_ms()},
                      sector_of(code))) {
            numbers.push_back(number);
        }
    }
    return numbers;
}

bool supervises_asset(const ReadView& view, const Context& office, const std::string& code) {
    return office.has(Change::kSupervisorsDownload) &&
           (require_freezer(view, office, keys::asset(code)).passed() ||
            (!series_of(view, code)->appealed().empty() &&
             holds_role(view, office, office.sender, wire::LEADING_GROUP)));
}

bool is_reviewing(const ReadView& view, const Context& office, const std::string& code) {
    return office.has(Change::kReviewersDownload) &&
           (awaits_office(view, office, code, file_request_of(view, office, code).terms) ||
            !editions_awaiting(view, office, code).empty());
}

Bytes consented_sample(const ReadView& view, const Context& now, const std::string& code) {
    const Bytes subject = keys::asset(code);
    const auto consents = live_statements(view, now.time, {"sample-consent", subject});
    const auto asset = peek_asset(view, code);
    std::set<Bytes> digests;
    for (const wire::OwnershipShare& owner : asset->owners()) {
        const auto mark =
            std::ranges::find(consents, owner.organisation(), &wire::StatementMark::signer);
        const auto consent =
            mark == consents.end() ? std::nullopt : find_statement(view, mark->id());
        digests.insert(consent ? consent->terms().evidence() : Bytes());
    }
    return digests.size() == 1 ? *digests.begin() : Bytes();
}

}  // namespace sanquan::contracts
