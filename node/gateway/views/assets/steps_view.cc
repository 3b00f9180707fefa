#include "node/gateway/views/assets/steps_view.h"

#include <array>
#include <cstdint>
#include <string_view>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/fact_money.h"
#include "ledger/model/form_words.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/assets/api_routes_view.h"
#include "node/gateway/views/assets/entrusting_view.h"
#include "node/reports/steps/desensitising_steps.h"
#include "node/reports/steps/tariffs.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

struct StepWords {
    std::string_view word;
    std::string_view role;
    std::string_view title;
    std::string_view title_zh;
    std::string_view sentence;
    std::string_view sentence_zh;
    std::string_view command;
};

constexpr auto kStepWords = std::to_array<StepWords>({
#define SANQUAN_STEP(Name, ...) {__VA_ARGS__},
#include "node/reports/steps/steps.def"
#undef SANQUAN_STEP
});

constexpr auto kStepStates =
    std::to_array<std::string_view>({"done", "ready", "waiting", "later", "blocked"});

json::object in_two_languages(std::string_view english, std::string_view chinese) {
    return {{"en", english}, {"zh", chinese}};
}

std::string step_command(std::string_view pattern, const std::string& asset,
                         const std::string& detail) {
    std::string command;
    for (auto at = pattern.find('%'); at != std::string_view::npos; at = pattern.find('%')) {
        command.append(pattern.substr(0, at)).append(pattern[at + 1] == 'a' ? asset : detail);
        pattern.remove_prefix(at + 2);
    }
    return command.append(pattern);
}

json::object step_refusal_json(const contracts::Refusal& refusal, bool with_facts) {
    const CodeInfo& code = info(refusal.code);
    json::object shown{{"code", code.text}, {"en", code.english}, {"zh", code.chinese}};
    const auto add = [&](std::string_view name, const std::vector<contracts::Fact>& facts) {
        json::array& list = shown[name].emplace_array();
        for (const contracts::Fact& fact : facts) {
            list.push_back(json::object{{"name", fact.name}, {"value", fact.value}});
        }
    };
    if (with_facts) {
        add("facts", refusal.facts);
        add("would_pass", refusal.would_pass);
        add_fact_money(shown);
    }
    return shown;
}

json::object step_sentence(const steps::Question& question, const steps::Step& step,
                           const StepWords& words) {
    if (!words.sentence.empty()) {
        return in_two_languages(words.sentence, words.sentence_zh);
    }
    if (!step.sentence.en().empty() || !step.sentence.zh().empty()) {
        return to_json(step.sentence);
    }
    if (step.refusal && !question.reader.empty()) {
        return in_two_languages(info(step.refusal->code).english, info(step.refusal->code).chinese);
    }
    return in_two_languages("The asset cannot be sold now.", "该资产目前不能出售。");
}

// The edition that an office decides on by this step; 0 if there is none.
std::uint32_t edition_under_review(const steps::Question& question, const steps::Step& step) {
    if (step.operation.has_change_edition()) {
        return step.operation.change_edition().edition();
    }
    if (step.kind != steps::Kind::kSecrecyReview ||
        !contracts::exists(question.state, keys::asset(question.asset))) {
        return 0;
    }
    // The review of changed content lets the correction of a one-off file out.
    const auto asset = contracts::peek_asset(question.state, question.asset);
    const std::uint32_t number =
        contracts::edition_with(question.state, question.asset, asset->content());
    const auto edition = contracts::find_edition(question.state, question.asset, number);
    return edition && edition->status() == wire::EDITION_WAITING ? number : 0;
}

json::object desensitising_json(const steps::Question& question,
                                const steps::Desensitising& request) {
    const char* ended = request.record.status() == wire::DRAFT_CANCELLED ? "refused" : "expired";
    return {{"draft", request.draft},
            {"number", request.number},
            {"provider", request.provider()},
            {"status", request.is_open(question.block.time) ? "open" : ended},
            {"reason", request.record.reason()},
            {"terms", to_json(request.terms)}};
}

json::object step_json(const steps::Question& question, const steps::Step& step) {
    const StepWords& words = kStepWords.at(static_cast<std::size_t>(step.kind));
    google::protobuf::RepeatedPtrField<std::string> roles(step.roles.begin(), step.roles.end());
    if (!words.role.empty()) {
        roles.Add(std::string(words.role));
    }
    json::object shown{{"step", words.word},
                       {"state", kStepStates.at(static_cast<std::size_t>(step.state))},
                       {"title", in_two_languages(words.title, words.title_zh)},
                       {"sentence", step_sentence(question, step, words)},
                       {"role", roles.empty() ? std::string() : roles.Get(0)},
                       {"who", in_two_languages(actors_text(roles, /*chinese=*/false),
                                                actors_text(roles, /*chinese=*/true))},
                       {"by", json::array(step.by.begin(), step.by.end())}};
    if (step.state == steps::State::kDone) {
        // It renews the entrusting ahead of time.
        if (step.kind == steps::Kind::kEntrust && step.operation.has_grant_right()) {
            shown["operation"] = to_json(step.operation);
        }
        return shown;
    }
    shown["command"] = step_command(words.command, question.asset, step.detail) +
                       (step.kind == steps::Kind::kOffer ? step.detail : "");
    if (step.not_before_ms != 0) {
        shown["not_before_ms"] = std::to_string(step.not_before_ms);
    }
    if (step.operation.kind_case() != wire::Operation::KIND_NOT_SET) {
        shown["operation"] = to_json(step.operation);
        shown["needs"] = json::array(step.needs.begin(), step.needs.end());
    }
    if (const auto edition = contracts::find_edition(question.state, question.asset,
                                                     edition_under_review(question, step))) {
        shown["edition_record"] = to_json(*edition);
    }
    // SECURITY: members learn the code, as from `blocked_by`. Facts may name secret grants and statements.
    if (step.refusal && !question.reader.empty()) {
        shown["refusal"] =
            step_refusal_json(*step.refusal, question.insight != steps::Insight::kPublic);
    }
    return shown;
}

}  // namespace

json::array steps_json(const steps::Question& question, const std::vector<steps::Step>& steps) {
    json::array shown;
    for (const steps::Step& step : steps) {
        shown.push_back(step_json(question, step));
    }
    return shown;
}

json::object steps_subject_json(const steps::Question& question) {
    const auto entry =
        contracts::load<wire::DatasetRecord>(question.state, keys::dataset(question.asset))
            .value_or(wire::DatasetRecord());
    const wire::AssetRecord asset = contracts::load_asset(question.state, question.asset);
    json::array owners;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        owners.emplace_back(owner.organisation());
    }
    json::object shown{{"code", question.asset},
                       {"title", to_json(entry.dataset().title())},
                       {"owners", std::move(owners)},
                       {"asset", to_json(asset)}};
    if (const auto request = steps::find_desensitising(question.state, question.asset, asset);
        request &&
        (question.insight != steps::Insight::kPublic || request->provider() == question.reader)) {
        shown["desensitising"] = desensitising_json(question, *request);
    }
    if (!question.reader.empty()) {
        add_api_routes(question.state, question.block, question.asset, shown,
                       question.intent.sells_calls);
    }
    if (const auto provision = steps::visible_provision(question)) {
        shown["provision"] = {
            {"statement", provision->statement},
            {"way", word_of(provision->way)},
            {"file", provision->file},
            {"terms", provision->terms},
            {"conditions", json::array(provision->conditions.begin(), provision->conditions.end())},
            {"offices", json::array(provision->offices.begin(), provision->offices.end())},
            {"in_force", provision->in_force}};
        if (provision->way == ProvisionWay::kEntrusted) {
            shown["provision"].as_object()["entrusting"] =
                entrusting_json(question.state, contracts::question_context(question.block),
                                question.asset, *provision);
        }
        shown["obtainable"] =
            obtainable_way(question.state, question.block, question.asset).has_value();
    }
    return shown;
}

json::object product_preview_json(const steps::Question& question,
                                  const steps::ProductPreview& preview) {
    const wire::RegisterAsset& product = preview.registration.output();
    json::array inputs;
    for (const wire::AggregationInput& input : preview.registration.inputs()) {
        inputs.emplace_back(to_json(input));
    }
    json::array first;
    for (const wire::Operation& operation : preview.first) {
        first.emplace_back(to_json(operation));
    }
    json::object shown{{"sector", product.sector()},
                       {"level", wire::Level_Name(product.level())},
                       {"access", wire::AccessLevel_Name(product.dataset().access())},
                       {"source_class", wire::SourceClass_Name(product.source_class())}};
    shown["inputs"] = std::move(inputs);
    shown["first"] = std::move(first);
    shown["dues"] = json::object(preview.way.dues.begin(), preview.way.dues.end());
    shown["steps"] = steps_json(question, preview.way.steps);
    if (!preview.minimum_price.currency().empty()) {
        shown["minimum_price"] = to_json(preview.minimum_price);
    }
    if (preview.way.grant_until_ms != 0) {
        shown["grant_until_ms"] = std::to_string(preview.way.grant_until_ms);
    }
    return shown;
}

json::object way_json(const steps::Question& question, const steps::Way& way) {
    json::object shown = steps_subject_json(question);
    shown["seller"] = way.seller;
    shown["rules"] = question.block.rules;
    shown["on_sale"] = way.on_sale;
    shown["steps"] = steps_json(question, way.steps);
    shown["exchanges"] = json::array(way.exchanges.begin(), way.exchanges.end());
    json::object tariffs;
    for (const auto& [exchange, tariff] : steps::tariffs_in_force(question)) {
        tariffs[exchange] = {{"files", tariff.files}, {"calls", tariff.calls}};
    }
    if (!tariffs.empty()) {
        shown["tariffs"] = std::move(tariffs);
    }
    if (way.listing) {
        shown["listing"] = way.listing->id();
    }
    if (way.last_listing) {
        shown["last_listing"] = {{"id", way.last_listing->id()},
                                 {"status", wire::ListingStatus_Name(way.last_listing->status())}};
    }
    if (!way.grant.empty()) {
        shown["grant"] = way.grant;
    }
    if (way.grant_until_ms != 0) {
        shown["grant_until_ms"] = std::to_string(way.grant_until_ms);
        shown["dues"] = json::object(way.dues.begin(), way.dues.end());
    }
    return shown;
}

}  // namespace sanquan::node
