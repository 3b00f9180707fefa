#include "node/gateway/views/assets/provision_view.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <utility>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/orders/holding.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/readable_records.h"
#include "node/gateway/access/statement_access.h"
#include "node/gateway/views/assets/entrusting_view.h"
#include "node/gateway/views/assets/inspection_view.h"
#include "node/gateway/views/assets/open_file.h"
#include "node/reports/deals/licence_bar.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/provision_operations.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr auto kApplicationStatusWords = std::to_array<std::string_view>(
    {"OPEN", "OVERDUE", "APPROVED", "REFUSED", "WITHDRAWN", "ENDED"});

void add_if_stated(json::object& shown, std::string_view name, std::string_view value) {
    if (!value.empty()) {
        shown[name] = value;
    }
}

void add_if_stated(json::object& shown, std::string_view name, std::uint64_t value) {
    add_if_stated(shown, name, value == 0 ? "" : std::to_string(value));
}

json::object registered_name(const ReadView& view, const std::string& organisation) {
    const auto record =
        contracts::peek<wire::OrganisationRecord>(view, keys::organisation(organisation));
    return to_json(contracts::or_blank(record)->name());
}

json::array operations_to_sign(const std::vector<wire::Operation>& operations) {
    json::array shown;
    for (const wire::Operation& operation : operations) {
        shown.emplace_back(to_json(operation));
    }
    return shown;
}

wire::EditionRecord newest_provided_edition(const ReadView& view, const std::string& code) {
    const std::uint32_t newest =
        contracts::is_live_data(view, code) ? contracts::newest_on_sale(view, code) : 0;
    return contracts::find_edition(view, code,
                                   newest != 0 ? newest : contracts::edition_count(view, code))
        .value_or(wire::EditionRecord());
}

// A recipient needs its licence as well as the consent, and the licence can end first.
void add_licence_state(const ReadView& view, const contracts::Context& now,
                       const wire::StatementRecord& consent, const std::string& party,
                       json::object& shown) {
    contracts::HeldLicence last;
    if (const auto provision = find_provision(view, now, consent.asset());
        provision && provision->in_force && provision->platform == party) {
        last.grant = provision->grant;
        last.until_ms = contracts::peek_term(view, last.grant)->valid_until_ms();
    }
    for (const auto& licence : holding_of(view, now, consent.asset(), party).licences) {
        if (contracts::is_owners_gift(view, licence.grant) && licence.until_ms >= last.until_ms) {
            last = licence;
        }
    }
    const std::uint64_t consent_ms = consent.terms().valid_until_ms();
    if (consent_ms == 0 || last.until_ms < consent_ms) {
        add_if_stated(shown, "until_ms", last.until_ms);
    }
    const Code bar =
        last.grant.empty() ? Code::kNoRight : reports::licence_bar(view, now, last.grant);
    shown["running"] = bar == Code::kOk;
    if (!last.grant.empty() && last.until_ms <= now.time.value) {
        add_if_stated(shown, "ended_ms", last.until_ms);
    } else if (bar != Code::kOk) {
        shown["blocked_by"] = text(bar);
    }
}

}  // namespace

TimeMs last_change(const ReadView& view, const CatalogueEntry& entry) {
    const auto revision = contracts::peek<wire::DatasetRevisionRecord>(
        view, keys::dataset_revision(entry.code, entry.current.revisions()));
    // The highest number may correct an old edition, or still wait for an office.
    const auto last =
        contracts::find_edition(view, entry.code, contracts::edition_count(view, entry.code))
            .value_or(wire::EditionRecord());
    return TimeMs{
        std::max({entry.registration.registered_ms(), contracts::or_blank(revision)->time_ms(),
                  last.published_ms(), last.withdrawn_ms(),
                  newest_provided_edition(view, entry.code).published_ms()})};
}

Result<std::vector<StatementPlace>> find_places(ProvisionIndex& index, const Call& call,
                                                const std::vector<StatementList>& lists,
                                                const StatementPlace& before, std::size_t limit) {
    const HiddenWork patience(call);
    while (true) {
        if (auto found = index.find(lists, before, limit)) {
            return *std::move(found);
        }
        SANQUAN_TRY(patience.pass_over());
    }
}

std::optional<reports::ApplicationStatus> application_status_named(const std::string& word) {
    const auto* found = std::ranges::find(kApplicationStatusWords, word);
    if (found == kApplicationStatusWords.end()) {
        return std::nullopt;
    }
    return static_cast<reports::ApplicationStatus>(found - kApplicationStatusWords.begin());
}

ProvisionView::ProvisionView(const LedgerService& ledger, const StateSnapshot& state,
                             const Call& call, MaybeViewer viewer)
    : ledger_(ledger),
      state_(state),
      call_(call),
      // SECURITY: a server's key learns nothing of what its organisation applied for or holds.
      viewer_(viewer && viewer->only_delivers ? MaybeViewer() : std::move(viewer)),
      block_(present_block(state, ledger.chain(), call)),
      now_(contracts::question_context(block_)) {}

bool ProvisionView::reads(const contracts::Provision& provision) const {
    const auto statement = contracts::find_statement(view(), provision.statement);
    return viewer_ && statement && sees_statement(state_, *statement, viewer_);
}

std::optional<contracts::Provision> ProvisionView::find(const std::string& code) const {
    auto provision = reports::provision_of(view(), now_, code);
    // SECURITY: the share and the minimum price are the parties' own business.
    if (provision && provision->way == ProvisionWay::kEntrusted) {
        return reads(*provision) || is_viewer(provision->platform) ? provision : std::nullopt;
    }
    // SECURITY: a revision may have narrowed the access level, while the statement still stands.
    if (!viewer_ && provision && provision->way == ProvisionWay::kOpen &&
        !contracts::is_open_data(view(), now_, code)) {
        return std::nullopt;
    }
    // Members see every channel, and another office must find shared data to apply for it.
    if (provision && !reports::is_in_shop(*provision) && !(viewer_ && provision->in_force) &&
        !reads(*provision)) {
        provision.reset();
    }
    return provision;
}

ProvidedFile ProvisionView::file(const CatalogueEntry& entry,
                                 const contracts::Provision& provision) {
    ProvidedFile found;
    found.edition = newest_provided_edition(view(), entry.code);
    found.state = contracts::decide_provided_file(view(), block_, entry.code);
    found.name = provision.file;
    found.terms = provision.terms.empty() ? entry.dataset().license() : provision.terms;
    if (provision.way != ProvisionWay::kOpen || !provision.in_force) {
        return found;
    }
    const OpenFileFacts open = find_open_file(view(), block_, entry.code);
    if (open.code != Code::kOk) {
        found.state = open.code;
        return found;
    }
    if (!portal_) {
        portal_ = network_portal(ledger_, view(), block_);
    }
    found.edition.set_content(open.fingerprint);
    found.name = open.name;
    found.origin = open_origin(view(), block_, open.seller, *portal_);
    found.path = open.path;
    found.edition_path = open.edition_path;
    return found;
}

void ProvisionView::add_holding(const std::string& code, const std::string& party,
                                json::object& shown) const {
    const auto grants = steps::free_licences_of(view(), now_, code, party);
    const bool is_held =
        !grants.empty() && contracts::may_receive(view(), now_, code, party).passed();
    shown["held"] = is_held;
    if (is_held) {
        shown["grant"] = grants.front();
    }
}

void ProvisionView::add_entrusting(const std::string& code, const contracts::Provision& provision,
                                   json::object& shown) const {
    shown["entrusting"] = entrusting_json(view(), now_, code, provision);
    const bool is_held = is_viewer(provision.platform) && provision.in_force;
    shown["held"] = is_held;
    add_if_stated(shown, "grant", is_held ? provision.grant : "");
    const std::string successor = steps::entrusting_of(view(), now_, code, provision).successor;
    if (is_viewer(provision.provider) && !successor.empty() &&
        !contracts::has_ended(contracts::peek_asset(view(), code)->status())) {
        shown["renewal"] =
            operations_to_sign(steps::renewal_operations(view(), now_, code, provision, successor));
    }
}

json::object ProvisionView::dataset(const std::string& code,
                                    const contracts::Provision& provision) {
    const CatalogueEntry entry = load_entry(view(), code);
    const ProvidedFile found = file(entry, provision);
    std::string conditions;
    for (const std::string& line : provision.conditions) {
        conditions.append(conditions.empty() ? "" : "\n").append(line);
    }
    json::object shown{{"asset", code},
                       {"statement", provision.statement},
                       {"way", word_of(provision.way)},
                       {"state", text(found.state)},
                       {"obtainable", found.state == Code::kOk},
                       {"title", to_json(entry.dataset().title())},
                       {"description", to_json(entry.details().description())},
                       {"sector", sector_of(code)},
                       {"provider", provision.provider},
                       {"provider_name", registered_name(view(), provision.provider)},
                       {"conditions", conditions},
                       {"terms", found.terms},
                       {"file_name", found.name},
                       {"media_type", entry.dataset().media_type()},
                       {"content", to_hex(found.edition.content())},
                       {"edition", found.edition.number()},
                       {"frequency", reports::provided_frequency(entry.dataset())},
                       {"since_ms", std::to_string(provision.made_ms)},
                       {"modified_ms", std::to_string(last_change(view(), entry).value)}};
    add_if_stated(shown, "size", found.edition.size());
    add_if_stated(shown, "date", found.edition.date());
    add_if_stated(shown, "host", contracts::host_of(view(), now_, provision.provider, code));
    if (const auto service = contracts::service_for(view(), now_, provision.provider, code)) {
        shown["service"] = service->address();
    }
    add_if_stated(shown, "path", found.path);
    add_if_stated(shown, "edition_path", found.edition_path);
    if (!found.origin.empty()) {
        shown["address"] = found.origin + found.path;
        shown["edition_address"] = found.origin + found.edition_path;
    }
    if (!provision.offices.empty() && reads(provision)) {
        shown["offices"] = json::array(provision.offices.begin(), provision.offices.end());
    }
    if (provision.way == ProvisionWay::kEntrusted) {
        add_entrusting(code, provision, shown);
    } else if (viewer_) {
        add_holding(code, viewer_->organisation, shown);
    }
    return shown;
}

Status ProvisionView::add_whole(ProvisionIndex& index, const std::string& code,
                                json::object& body) {
    const auto provision = find(code);
    if (!provision) {
        return {};
    }
    json::object shown = dataset(code, *provision);
    add_inspections(state_, code, {}, viewer_, shown);
    if (is_viewer(provision->provider)) {
        shown["withdrawal"] =
            operations_to_sign(steps::withdrawal_operations(view(), now_, code, ""));
    } else if (viewer_ && provision->way != ProvisionWay::kOpen) {
        const std::vector<StatementList> own{
            {kDataApplicationForm, StatementList::By::kSigner, viewer_->organisation, code}};
        const StatementPlace later{state_.time.value + 1, ""};
        SANQUAN_TRY_ASSIGN(const auto newest, find_places(index, call_, own, later, 1));
        if (const auto record = newest.empty()
                                    ? std::nullopt
                                    : contracts::find_statement(view(), newest.front().second)) {
            shown["application"] = application(*record);
        }
    }
    body["provision"] = std::move(shown);
    return {};
}

json::object ProvisionView::application(const wire::StatementRecord& record) const {
    const auto status = reports::application_status(view(), now_, record);
    const auto entry = contracts::peek<wire::DatasetRecord>(view(), keys::dataset(record.asset()));
    const std::string provider = reports::provider_asked(record);
    json::object shown{{"id", record.id()},
                       {"asset", record.asset()},
                       {"title", to_json(contracts::or_blank(entry)->dataset().title())},
                       {"applicant", record.signer()},
                       {"applicant_name", registered_name(view(), record.signer())},
                       {"provider", provider},
                       {"purpose", contracts::statement_value(record.terms(), "purpose")},
                       {"reason", contracts::statement_value(record.terms(), "reason")},
                       {"made_ms", std::to_string(record.made_ms())},
                       {"due_ms", std::to_string(record.terms().due_ms())},
                       {"status", kApplicationStatusWords.at(static_cast<std::size_t>(status))}};
    if (const auto answer = contracts::find_statement(view(), record.answer())) {
        add_if_stated(shown, "answered_ms", answer->made_ms());
        add_if_stated(shown, "answer_reason",
                      contracts::statement_value(answer->terms(), "reason"));
    }
    if (awaits_answer(status) && is_viewer(provider)) {
        shown["approval"] = operations_to_sign(steps::approval_operations(view(), now_, record));
    }
    return shown;
}

json::object ProvisionView::holder(const wire::StatementRecord& consent) const {
    const std::string party(contracts::statement_value(consent.terms(), "party"));
    const std::string& code = consent.asset();
    const bool is_host = consent.terms().form() == kHostingConsentForm;
    const auto running =
        is_host ? contracts::find_consent(view(), now_, kHostingConsentForm, code, party)
                : reports::running_consent(view(), now_, code, party);
    const bool is_running = running && running->id() == consent.id();
    json::object shown{{"holder", party},
                       {"name", registered_name(view(), party)},
                       {"role", is_host ? "host" : "recipient"},
                       {"statement", consent.id()},
                       {"since_ms", std::to_string(consent.made_ms())},
                       {"running", is_running}};
    add_if_stated(shown, "until_ms", consent.terms().valid_until_ms());
    add_if_stated(shown, "ended_ms", consent.ended_ms());
    add_if_stated(shown, "end_reason", consent.end_reason());
    if (is_running && !is_host) {
        add_licence_state(view(), now_, consent, party, shown);
    }
    if (is_running && !is_host && is_viewer(consent.signer())) {
        shown["withdrawal"] =
            operations_to_sign(steps::withdrawal_operations(view(), now_, code, party));
    }
    return shown;
}

}  // namespace sanquan::node
