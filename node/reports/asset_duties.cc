// What assets need from authorities, and what their owners and users must not miss.
#include <algorithm>
#include <vector>

#include "contracts/assets/office_limits.h"
#include "contracts/core/checks.h"
#include "contracts/core/rules.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/standing.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/census.h"
#include "node/reports/holding_duties.h"
#include "node/reports/owner_notices.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/series_facts.h"
#include "node/reports/steps/simulation.h"

namespace sanquan::reports {
namespace {

using Offices = std::set<std::string>;

// The duties that one asset causes.
struct AssetCase {
    Agenda& agenda;
    const std::string& code;
    const wire::AssetRecord& asset;
    std::vector<wire::Operation>* renewals = nullptr;  // collects those of the party in question

    // `renewal` is empty for a first decision.
    void ask(Duty duty, const std::string& office, const Item& about,
             const wire::Operation& renewal) const {
        agenda.add(duty, office, about);
        if (renewals != nullptr && agenda.asks_about(office) && renewal.ByteSizeLong() != 0) {
            renewals->push_back(renewal);
        }
    }

    [[nodiscard]] Item item(std::uint64_t deadline_ms, std::string_view detail = {}) const {
        return {keys::asset(code), code, code, deadline_ms, std::string(detail)};
    }

    [[nodiscard]] const Offices& authorities() const {
        return agenda.authorities_of(std::string(sector_of(code)));
    }

    void tell_owners(Duty duty, const Item& about) const {
        for (const auto& owner : asset.owners()) {
            agenda.add(duty, owner.organisation(), about);
        }
    }

    // The impartial offices that `may_decide` admits. The leading group is asked only when nobody else can decide.
    template <typename MayDecide>
    [[nodiscard]] Offices deciders(const MayDecide& may_decide) const {
        const auto is_excluded = [&](const std::string& office) {
            return contracts::share_of(asset, office) > 0 || !may_decide(agenda.as(office));
        };
        Offices offices = authorities();
        offices.insert(agenda.governance.informatisation_authority());
        std::erase_if(offices, is_excluded);
        if (offices.empty()) {
            offices.insert(agenda.governance.members().begin(), agenda.governance.members().end());
            std::erase_if(offices, is_excluded);
        }
        return offices;
    }

    // Other offices may stand in once the time to decide is over.
    void note_stand_ins(std::uint64_t asked_ms) const {
        if (agenda.note_moment) {
            agenda.note_moment(office_deadline(agenda.source, asked_ms).value);
        }
    }

    void ask_assessors(Duty duty, std::uint64_t asked_ms, const Item& about,
                       const wire::Operation& renewal = {}) const {
        note_stand_ins(asked_ms);
        const auto may_assess = [&](const contracts::Context& office) {
            return assessor(agenda.state, office, code, asset).passed() ||
                   replaces_silent_office(agenda.state, office, asset, TimeMs{asked_ms});
        };
        for (const std::string& office : deciders(may_assess)) {
            ask(duty, office, about, renewal);
        }
    }

    // The steps tell a seller to wait for the reviews as soon as its data is registered, so the inbox has them by then.
    // No deadline runs yet, so the report about everybody leaves them out.
    [[nodiscard]] bool is_ripe_for_review() const {
        const bool is_inbox =
            agenda.is_paged() || (agenda.has_holdings() && !agenda.party_in_question().empty());
        return asset.stage() >= wire::PROCESSED ||
               (is_inbox && steps::has_reviewable_content(agenda.state, code, asset) &&
                contracts::no_negative_review(code, asset).passed());
    }

    // An office's earlier verdict does not cover a series whose description has changed since.
    [[nodiscard]] Item series_item(std::string_view detail) const {
        Item about = item(0, detail);
        about.about = Cell("Your verdict approves it as a series, with its fields and frequency.",
                           "贵方的结论即为对该系列的字段与更新频率的批准。");
        return about;
    }

    void add_series_approval(const Offices& secrecy) const {
        const steps::SeriesLacks lacks =
            steps::series_lacks(agenda.state, agenda.source.context, code);
        if (lacks.grading && asset.level_reviewed()) {
            const auto may_assess = [&](const contracts::Context& office) {
                return assessor(agenda.state, office, code, asset).passed();
            };
            for (const std::string& office : deciders(may_assess)) {
                agenda.add(Duty::kGrade, office, series_item(contracts::name_of(asset.level())));
            }
        }
        // Any other state of the review has its item from add_reviews.
        const wire::ReviewMark* last = contracts::find_review(asset, wire::SECRECY);
        if (!lacks.review || asset.level() >= wire::CORE || last == nullptr || !last->passed() ||
            (agenda.is_near_or_past(last->valid_until_ms()) && is_ripe_for_review())) {
            return;
        }
        for (const std::string& reviewer : secrecy) {
            if (contracts::share_of(asset, reviewer) == 0) {
                agenda.add(Duty::kReview, reviewer,
                           series_item(wire::ReviewKind_Name(wire::SECRECY)));
            }
        }
    }

    void add_registration() const {
        const std::uint64_t notice_ms = asset.notice_ends_ms();
        if (asset.status() == wire::ASSET_PUBLIC_NOTICE && agenda.now_ms >= notice_ms) {
            ask_assessors(Duty::kCertify, notice_ms,
                          item(office_deadline(agenda.source, notice_ms).value));
        }
        if (!asset.level_reviewed()) {
            ask_assessors(Duty::kGrade, notice_ms,
                          item(office_deadline(agenda.source, notice_ms).value,
                               contracts::name_of(asset.level())));
        }
        const std::uint64_t ends_ms = asset.certificate_until_ms();
        if (contracts::is_certified(asset.status()) && agenda.is_near_or_past(ends_ms)) {
            wire::Operation renewal;
            renewal.mutable_certify_asset()->set_asset(code);
            ask_assessors(Duty::kRenew, ends_ms, item(ends_ms), renewal);
            tell_owners(Duty::kCertificateEnds, item(ends_ms));
        }
    }

    // An office can foresee the end of its review, but not a change of the data that cuts it short. Then its time starts anew.
    [[nodiscard]] std::uint64_t renewal_deadline_ms(const wire::ReviewMark& mark) const {
        // Under the rules without corrections, the report keeps the deadlines that their releases gave.
        if (!agenda.source.context.has(contracts::Change::kEditionsNumbered)) {
            return mark.valid_until_ms();
        }
        const auto signed_review = contracts::peek<wire::ReviewRecord>(
            agenda.state, keys::review(code, contracts::name_of(mark.kind()), mark.sector()));
        return signed_review && mark.valid_until_ms() < signed_review->valid_until_ms()
                   ? office_deadline(agenda.source, mark.valid_until_ms()).value
                   : mark.valid_until_ms();
    }

    void ask_reviewers(const Offices& reviewers, wire::ReviewKind kind,
                       const std::string& sector = {}, TimeMs first_deadline = {}) const {
        const wire::ReviewMark* last = contracts::find_review(asset, kind, sector);
        if (last != nullptr &&
            !(last->passed() && agenda.is_near_or_past(last->valid_until_ms()))) {
            return;
        }
        const auto asked = review_asked(agenda.state, agenda.source.context, code, asset, kind);
        if (asked) {
            note_stand_ins(asked->value);
            first_deadline = office_deadline(agenda.source, asked->value);
        }
        Item about = item(last == nullptr ? first_deadline.value : renewal_deadline_ms(*last),
                          wire::ReviewKind_Name(kind));
        if (!sector.empty()) {
            about.detail.append(" --sector ").append(sector);
        }
        wire::Operation renewal;
        if (last != nullptr) {
            wire::RecordReview& review = *renewal.mutable_record_review();
            review.set_asset(code);
            review.set_kind(kind);
            review.set_sector(sector);
            review.set_passed(true);
        }
        for (const std::string& reviewer : reviewers) {
            if (contracts::share_of(asset, reviewer) == 0) {
                ask(Duty::kReview, reviewer, about, renewal);
            }
        }
        const auto may_replace = [&](const contracts::Context& office) {
            return !reviewers.contains(office.sender) &&
                   replaces_silent_reviewer(agenda.state, office, code, asset, kind);
        };
        for (const std::string& office : asked ? deciders(may_replace) : Offices()) {
            ask(Duty::kReview, office, about, renewal);
        }
        if (last != nullptr && agenda.ends_soon(last->valid_until_ms())) {
            tell_owners(Duty::kReviewEnds, about);
        }
    }

    void add_reviews(const Offices& secrecy, const Offices& security) const {
        if (asset.level() >= wire::CORE) {
            return;
        }
        if (asset.derived()) {
            const auto made = contracts::load_existing<wire::DerivationRecord>(
                agenda.state, keys::derivation(code));
            for (const std::string& sector : made.foreign_sectors()) {
                ask_reviewers(agenda.authorities_of(sector), wire::SECTOR_REVIEW, sector,
                              office_deadline(agenda.source, made.time_ms()));
            }
        }
        if (!is_ripe_for_review()) {
            return;
        }
        ask_reviewers(secrecy, wire::SECRECY);
        if (static_cast<std::uint64_t>(asset.level()) >=
            parameter(agenda.state, agenda.source.context,
                      contracts::Parameter::kSecurityReviewLevel)) {
            ask_reviewers(security, wire::SECURITY_REVIEW);
        }
        // Only some purposes need an ethics review, so only its renewal can be foreseen.
        if (contracts::find_review(asset, wire::ETHICS) != nullptr) {
            ask_reviewers(authorities(), wire::ETHICS);
        }
    }

    // The authority can approve once the data is reviewed, so its time runs from then at the earliest.
    void add_provision() const {
        const wire::ReviewMark* mark = contracts::find_review(asset, wire::SECRECY);
        if (asset.stage() < wire::PROCESSED || mark == nullptr || !mark->passed()) {
            return;
        }
        const auto provision = contracts::find_provision(agenda.state, agenda.source.context, code);
        if (!provision || !provision->awaits_authority) {
            return;
        }
        const auto review = contracts::peek<wire::ReviewRecord>(
            agenda.state, keys::review(code, contracts::name_of(mark->kind()), mark->sector()));
        const std::uint64_t asked_ms =
            std::max(provision->made_ms, contracts::or_blank(review)->time_ms());
        Item about = item(office_deadline(agenda.source, asked_ms).value);
        about.key = keys::statement(provision->statement);
        const auto may_approve = [&](const contracts::Context& office) {
            return assessor(agenda.state, office, code, asset).passed();
        };
        for (const std::string& office : deciders(may_approve)) {
            agenda.add(Duty::kProvision, office, about);
        }
    }

    void add_open_objection(const std::string& objector,
                            const wire::ObjectionRecord& objection) const {
        const std::string& supervisor = agenda.governance.informatisation_authority();
        const auto may_decide = [&](const contracts::Context& office) {
            const bool leads = holds_role(agenda.state, office, office.sender, wire::LEADING_GROUP);
            if (office.sender == objector || office.sender == objection.resolved_by()) {
                return false;
            }
            if (objection.has_appeal()) {
                return leads || office.sender == supervisor;
            }
            return (leads && objector == supervisor) ||
                   impartial_authority(agenda.state, office, code, asset).passed();
        };
        const std::uint64_t asked_ms =
            objection.has_appeal() ? objection.appeal().time_ms() : objection.time_ms();
        const Item about{keys::objection(code, objector), code, code,
                         office_deadline(agenda.source, asked_ms).value, objector};
        const Reader& reader = agenda.source.reader;
        for (const std::string& office : deciders(may_decide)) {
            // SECURITY: the leading group may not read who objected, or when.
            const bool is_secret = office == reader.organisation && !reader.may_read(about.key);
            agenda.add(Duty::kObjection, office, is_secret ? item(0, "OBJECTOR") : about);
        }
        tell_owners(Duty::kObjected, about);
    }
};

// Returns false for an asset that has ended.
bool add_decisions_on(Agenda& agenda, const std::string& code, wire::AssetRecord& asset,
                      const Offices& secrecy, const Offices& security) {
    if (contracts::has_lapsed(agenda.state, TimeMs{agenda.now_ms}, code, asset)) {
        contracts::resume(asset);
    }
    if (contracts::has_ended(asset.status())) {
        return false;
    }
    if (agenda.known_tasks == nullptr || !agenda.known_tasks->has(keys::asset(code))) {
        const AssetCase matter{agenda, code, asset};
        matter.add_registration();
        if (!steps::is_reviewed_in_products(agenda.state, agenda.source.context, code)) {
            matter.add_reviews(secrecy, security);
            matter.add_series_approval(secrecy);
        }
        matter.add_provision();
    }
    return true;
}

void add_objection(Agenda& agenda, const std::string& path,
                   const wire::ObjectionRecord& objection) {
    const bool is_open =
        objection.state() == wire::OBJECTION_OPEN || objection.state() == wire::OBJECTION_APPEALED;
    if (!is_open && (objection.has_appeal() || agenda.now_ms >= objection.appeal_ends_ms())) {
        return;
    }
    const std::string code = path.substr(0, path.find('/'));
    const std::string objector = path.substr(code.size() + 1);
    const wire::AssetRecord asset = contracts::load_asset(agenda.state, code);
    const AssetCase matter{agenda, code, asset};
    const Item appeal{keys::objection(code, objector), code, code, objection.appeal_ends_ms(),
                      objector};
    if (objection.state() == wire::OBJECTION_UPHELD) {
        matter.tell_owners(Duty::kAppeal, appeal);
    } else if (contracts::has_ended(asset.status())) {
        return;
    } else if (is_open) {
        matter.add_open_objection(objector, objection);
    } else {
        agenda.add(Duty::kAppeal, objector, appeal);
    }
}

void add_grant(Agenda& agenda, const std::string& id, const wire::GrantRecord& grant) {
    note_licence(agenda, id, grant);
    add_gift_notice(agenda, id, grant);
    if (grant.revoked_ms() != 0 || !agenda.is_near_or_past(grant.valid_until_ms()) ||
        !(agenda.asks_about(grant.holder()) || agenda.asks_about(grant.grantor()))) {
        return;
    }
    const contracts::Context& now = agenda.source.context;
    Item item{keys::grant(id), id, grant.asset(), paid_until(agenda.state, now, id, grant)};
    if (!agenda.ends_soon(item.deadline_ms) ||
        chain_in_force(agenda.state, now, contracts::term_chain(agenda.state, id)).refused() ||
        is_end_covered(agenda, grant, item.deadline_ms)) {
        return;
    }
    // An office gets one item for all that it has entrusted.
    if (const auto provision = find_provision(agenda.state, now, grant.asset());
        provision && provision->grant == id) {
        return;
    }
    suggest_renewal(agenda, grant, item);
    Item holders = item;
    if (contracts::is_owners_gift(agenda.state, id) &&
        may_apply(agenda.state, now, grant.asset(), grant.holder()).passed()) {
        holders.command =
            "sanquan apply " + grant.asset() + " --again --purpose PURPOSE --reason REASON";
    }
    agenda.add(Duty::kGrantEnds, grant.holder(), holders);
    if (grant.order().empty() && grant.grantor() != grant.holder()) {
        agenda.add(Duty::kGrantEnds, grant.grantor(), item);
    }
}

}  // namespace

Result<std::vector<wire::Operation>> due_renewals(const Source& source, const std::string& code) {
    Options own;
    own.party = source.reader.organisation;
    Agenda agenda(source, own);
    SANQUAN_TRY_ASSIGN(const Offices secrecy, agenda.holders_of(wire::SECRECY_AUTHORITY));
    SANQUAN_TRY_ASSIGN(const Offices security, agenda.holders_of(wire::CYBER_SECURITY_AUTHORITY));
    const wire::AssetRecord asset = load_asset_now(source.state, source.context, code);
    std::vector<wire::Operation> renewals;
    if (!contracts::has_ended(asset.status())) {
        const AssetCase matter{agenda, code, asset, &renewals};
        matter.add_registration();
        matter.add_reviews(secrecy, security);
    }
    return renewals;
}

Status add_asset_decisions(Agenda& agenda, const std::string& code) {
    SANQUAN_TRY_ASSIGN(const Offices secrecy, agenda.holders_of(wire::SECRECY_AUTHORITY));
    SANQUAN_TRY_ASSIGN(const Offices security, agenda.holders_of(wire::CYBER_SECURITY_AUTHORITY));
    wire::AssetRecord asset = contracts::load_asset(agenda.state, code);
    add_decisions_on(agenda, code, asset, secrecy, security);
    return {};
}

Status add_asset_duties(Agenda& agenda) {
    SANQUAN_TRY_ASSIGN(const Offices secrecy, agenda.holders_of(wire::SECRECY_AUTHORITY));
    SANQUAN_TRY_ASSIGN(const Offices security, agenda.holders_of(wire::CYBER_SECURITY_AUTHORITY));
    const auto add_asset = [&](const std::string& code, wire::AssetRecord& asset) {
        if (add_decisions_on(agenda, code, asset, secrecy, security)) {
            add_copy_notice(agenda, code, asset);
        }
    };
    SANQUAN_TRY(agenda.source.each<wire::AssetRecord>("asset/", add_asset));
    SANQUAN_TRY(add_each(agenda, "objection/", add_objection));
    return add_each(agenda, "grant/", add_grant);
}

}  // namespace sanquan::reports
