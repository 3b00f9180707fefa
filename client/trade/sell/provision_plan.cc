#include "client/trade/sell/provision_plan.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/import/catalogues/text.h"
#include "client/support/answer.h"
#include "client/trade/sell/entrusting_plan.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/listing/publicity.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/sale_terms.h"
#include "ledger/model/provision.h"

namespace sanquan::trade {
namespace {

// The ledger's own bounds. Checking them here keeps a faulty row from being registered.
constexpr std::size_t kProvisionValueBytesMax = 512;
constexpr int kProvisionValuesMax = 32;

std::string one_line_of(std::string_view text) {
    return imports::forms::tidy(text, imports::forms::TextKind::kName);
}

// A long paragraph is cut after punctuation or a word if it has any, and otherwise between characters.
std::size_t fitting_length(std::string_view text) {
    std::size_t length = 0;
    std::size_t pause = 0;
    while (length < text.size()) {
        const std::string_view next = imports::forms::character_at(text, length);
        if (length + next.size() > kProvisionValueBytesMax) {
            return pause == 0 ? length : pause;
        }
        length += next.size();
        pause = imports::forms::is_among(next, {" ", ";", "；", "。"}) ? length : pause;
    }
    return length;
}

std::vector<std::string> condition_lines(const std::string& text) {
    std::vector<std::string> lines;
    for (const std::string& paragraph : imports::forms::split(text, {"\n"})) {
        for (std::string left = one_line_of(paragraph); !left.empty();) {
            const std::size_t length = fitting_length(left);
            const std::string line = one_line_of(left.substr(0, length));
            if (std::ranges::count(lines, line) == 0) {
                lines.push_back(line);
            }
            left = one_line_of(left.substr(length));
        }
    }
    return lines;
}

// The name is part of a lasting address, so that of a series has no date.
std::string provided_file_name(const Sale& sale) {
    if (!sale.has_file()) {
        return sale.options.path.text.empty()
                   ? "data"
                   : one_line_of(std::filesystem::path(sale.options.path.text).filename().string());
    }
    const std::filesystem::path path =
        sale.file.object.empty() ? sale.file.path : std::filesystem::path(sale.file.object);
    const std::string extension = path.extension().string();
    // SECURITY: a file of personal data may be named after a person.
    const bool is_personal = sale.way.asset.source_class() == api::SourceClass::kPersonalData;
    const std::string name = is_personal ? "data" : usual_identifier(sale);
    return one_line_of(name.ends_with(extension) ? name : name + extension);
}

void add_stated_value(wire::Operation& statement, const char* name, const std::string& text) {
    if (!text.empty()) {
        wire::Fact& value = *statement.mutable_make_statement()->add_values();
        value.set_name(name);
        value.set_value(text);
    }
}

Status ask_for_way(const Session& session) {
    return fail(Code::kBadRequest,
                session.say("say who gets it: --open, --on-application, --entrust or "
                            "--share-with OFFICE, or the table's column opening",
                            "请指定提供方式：--open、--on-application、--entrust 或 "
                            "--share-with 部门，或填写表格的“开放属性”列"));
}

// The party whose access this run would restore, if any.
std::string restored_party(const Sale& sale, const ProvisionTerms& terms) {
    for (const std::string& party : sale.provision.withdrawn) {
        if (terms.offices.contains(party) ||
            (sale.options.host.is_stated && sale.options.host.text == party)) {
            return party;
        }
    }
    return {};
}

// SECURITY: the node chooses only the grant's term and limits, and which of the stated offices still lacks something.
Status add_office_move(const Session& session, const Sale& sale, const api::SaleStep& step,
                       SaleMoves& moves) {
    wire::Operation proposed;
    SANQUAN_TRY(read_record(step.operation().json(), proposed));
    std::string office = proposed.grant_right().holder();
    for (const wire::Fact& value : proposed.make_statement().values()) {
        office = value.name() == "party" ? value.value() : office;
    }
    if (!planned_provision(sale).offices.contains(office)) {
        return fail(Code::kBadAnswer,
                    session.say("the node proposes an office that you have not named",
                                "节点给出的共享对象并非贵方所指定"));
    }
    if (step.step() == "consent") {
        add_move(moves, "consent") = consent_for(sale, kDeliveryConsentForm, office);
        return {};
    }
    wire::GrantRight& grant = *add_move(moves, "share").mutable_grant_right();
    grant.set_asset(sale.file.asset);
    grant.set_holder(office);
    grant.set_right(wire::USAGE);
    grant.add_actions(wire::USE);
    *grant.mutable_constraints() = proposed.grant_right().constraints();
    grant.set_valid_from_ms(proposed.grant_right().valid_from_ms());
    grant.set_valid_until_ms(proposed.grant_right().valid_until_ms());
    return {};
}

void add_host_moves(const SellingParty& party, const Sale& sale, SaleMoves& moves) {
    const std::string host = planned_host(party, sale);
    const bool is_named = host == sale.options.host.text;
    if (host.empty() || (!is_named && !sale.provision.is_in_force)) {
        return;
    }
    if (is_named && !sale.provision.hosts.contains(host) && !sale.has_signed("host-consent")) {
        add_move(moves, "host-consent") = consent_for(sale, kHostingConsentForm, host);
    }
    if (!is_hosted(party, sale)) {
        wire::HostAsset& hosting = *add_move(moves, "host").mutable_host_asset();
        hosting.set_asset(sale.file.asset);
        hosting.set_host(host);
    }
}

Status read_past_consents(Ledger& ledger, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto holders,
                       load_list(ledger, api::ListDataHolders(sale.file.asset).limit(200),
                                 &api::DataHolderPage::holders));
    ProvisionState& state = sale.provision;
    std::set<std::string> standing;
    for (const auto& holder : holders) {
        (holder.ended_ms() == 0 ? standing : state.withdrawn).insert(holder.holder());
        if (holder.ended_ms() == 0 && holder.role_text() == "host") {
            state.hosts.insert(holder.holder());
        }
    }
    std::erase_if(state.withdrawn,
                  [&](const std::string& party) { return standing.contains(party); });
    return {};
}

}  // namespace

Status read_provision_choices(const Session& session, Sale& sale) {
    // The file may have been meant for an operator before.
    sale.options.operated_by.clear();
    const ProvisionTerms terms = planned_provision(sale);
    if (terms.way.empty() && sale.file.asset.empty()) {
        return ask_for_way(session);
    }
    if (terms.terms_of_use.size() > kProvisionValueBytesMax) {
        return bad_choice(session, sale, sale.options.terms_of_use,
                          session.say("a name or an address of at most 512 bytes",
                                      "不超过 512 字节的名称或网址"));
    }
    if (provision_statement({}, terms).make_statement().values_size() > kProvisionValuesMax) {
        return fail(Code::kBadRequest,
                    session.say("give at most 29 offices and lines of conditions together",
                                "共享对象数与开放条件的行数合计不得超过 29"));
    }
    return {};
}

ProvisionState provision_in(const api::AssetSteps& steps) {
    ProvisionState state;
    if (const auto stated = steps.provision(); !stated.statement().empty()) {
        const auto offices = stated.offices();
        state.stated = {stated.way(),
                        stated.file(),
                        stated.terms(),
                        stated.conditions(),
                        {offices.begin(), offices.end()},
                        entrusting_in(stated.entrusting())};
        state.is_in_force = stated.in_force();
    }
    return state;
}

Status read_provision(Ledger& ledger, Sale& sale) {
    const ProvisionState before = std::exchange(sale.provision, provision_in(sale.way.answer));
    ProvisionState& state = sale.provision;
    // Without a statement, the node's steps lead to a sale.
    if (!state.stated) {
        sale.way.answer = with_steps(sale.way.answer, {});
    }
    if (!state.stated && (before.stated || !sale.has_signed("register"))) {
        SANQUAN_TRY_ASSIGN(const auto earlier,
                           load_statements(ledger, "asset/" + sale.file.asset, kProvisionForm, ""));
        state.has_ended = !earlier.empty();
    }
    const bool names_parties = sale.options.host.is_set || !planned_provision(sale).offices.empty();
    return names_parties && sale.way.is_done("certify") ? read_past_consents(ledger, sale)
                                                        : Status();
}

ProvisionTerms planned_provision(const Sale& sale) {
    const SaleOptions& options = sale.options;
    const auto counts = [&](const SaleOption& option) {
        return option.is_stated || !sale.provision.stated;
    };
    ProvisionTerms terms = sale.provision.stated.value_or(ProvisionTerms());
    if (terms.file.empty()) {
        terms.file = provided_file_name(sale);
    }
    if (counts(options.way)) {
        terms.way = options.way.text;
    }
    if (counts(options.terms_of_use)) {
        terms.terms_of_use = one_line_of(options.terms_of_use.text);
    }
    if (counts(options.conditions)) {
        terms.conditions = condition_lines(options.conditions.text);
    }
    // Naming a further office must not cut off the others; --withdraw does that.
    if (counts(options.share_with)) {
        const auto named = comma_list(options.share_with.text);
        terms.offices.insert(named.begin(), named.end());
    }
    if (terms.way != word_of(ProvisionWay::kShared)) {
        terms.offices.clear();
    }
    if (terms.way == word_of(ProvisionWay::kOpen)) {
        terms.conditions.clear();
    }
    terms.entrusting = terms.way == word_of(ProvisionWay::kEntrusted) ? planned_entrusting(sale)
                                                                      : EntrustingTerms();
    return terms;
}

bool is_opened(const Sale& sale) {
    return planned_provision(sale).way == word_of(ProvisionWay::kOpen);
}

std::string planned_host(const SellingParty& party, const Sale& sale) {
    const SaleOption& named = sale.options.host;
    if (!named.is_set) {
        return is_opened(sale) ? party.host : "";
    }
    // A remembered host does not come back after the office has left it.
    const bool was_left = sale.provision.withdrawn.contains(named.text) ||
                          (sale.provision.hosts.contains(named.text) && !is_hosted(party, sale));
    return was_left && !named.is_stated ? "" : named.text;
}

bool is_hosted(const SellingParty& party, const Sale& sale) {
    return sale.has_signed("host") || party.hosted.contains(sale.file.asset);
}

bool is_provision_complete(const Sale& sale) {
    return sale.provision.is_in_force &&
           std::ranges::all_of(sale.way.answer.steps(), [](const api::SaleStep& step) {
               return step.state() == api::SaleStepState::kDone || step.step() == "serve";
           });
}

wire::Operation consent_for(const Sale& sale, const char* form, const std::string& party) {
    wire::Operation consent = statement_about("asset/" + sale.file.asset, form);
    add_stated_value(consent, "party", party);
    return consent;
}

wire::Operation provision_statement(const std::string& asset, const ProvisionTerms& terms) {
    wire::Operation statement = statement_about("asset/" + asset, kProvisionForm);
    add_stated_value(statement, "way", terms.way);
    add_stated_value(statement, "file", terms.file);
    add_stated_value(statement, "terms", terms.terms_of_use);
    for (const std::string& line : terms.conditions) {
        add_stated_value(statement, "conditions", line);
    }
    for (const std::string& office : terms.offices) {
        add_stated_value(statement, "office", office);
    }
    if (const EntrustingTerms& deal = terms.entrusting; !deal.platform.empty()) {
        add_stated_value(statement, "platform", deal.platform);
        add_stated_value(statement, "share", std::to_string(deal.basis_points));
        add_stated_value(statement, "term", std::to_string(deal.term_ms));
        add_stated_value(statement, "minimum-price",
                         deal.currency.empty() ? "" : deal.price_min + ' ' + deal.currency);
    }
    return statement;
}

Status add_provision_statement(const Session& session, const SellingParty& party, const Sale& sale,
                               SaleMoves& moves) {
    if (sale.file.asset.empty()) {
        return {};
    }
    const ProvisionTerms terms = planned_provision(sale);
    const std::string restored = restored_party(sale, terms);
    if (!party.again &&
        (sale.provision.has_ended || (!restored.empty() && !sale.has_signed("provision")))) {
        using enum SaleConflict::Kind;
        moves.conflict = sale.provision.has_ended ? SaleConflict{kProvisionEnded}
                                                  : SaleConflict{kConsentEnded, restored};
        return {};
    }
    if (terms.way.empty()) {
        return ask_for_way(session);
    }
    if (!sale.has_file() && sale.way.asset.content().empty()) {
        return fail(Code::kContentMissing, session.say("this entry has no file yet; name one",
                                                       "该条目尚无文件，请指定文件"));
    }
    SANQUAN_TRY(check_entrusting(session, party, sale));
    const bool asks_again =
        party.again && std::ranges::any_of(sale.way.answer.steps(), [](const api::SaleStep& step) {
            return step.refusal().code() == text(Code::kProvisionRefused);
        });
    if ((asks_again || sale.provision.stated != terms) && !sale.has_signed("provision")) {
        add_move(moves, "provision") = provision_statement(sale.file.asset, terms);
    }
    return {};
}

Status add_recipients_moves(const Session& session, const SellingParty& party, const Sale& sale,
                            SaleMoves& moves) {
    if (is_entrusted(sale)) {
        SANQUAN_TRY(add_entrusting_moves(party, sale, moves));
        if (sale.provision.is_in_force || sale.way.is_ready("entrust")) {
            add_host_moves(party, sale, moves);
        }
        return {};
    }
    if (!sale.way.is_done("process") && std::ranges::count(moves.steps, "process") == 0) {
        return {};
    }
    for (const auto& step : sale.way.answer.steps()) {
        if ((step.step() == "consent" || step.step() == "share") &&
            step.state() != api::SaleStepState::kDone) {
            SANQUAN_TRY(add_office_move(session, sale, step, moves));
        }
    }
    add_host_moves(party, sale, moves);
    return {};
}

}  // namespace sanquan::trade
