#include "client/cli/founding/plan_parameters.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

namespace sanquan::cli {
namespace {

struct KnownParameter {
    std::string_view name;
    RulesVersion since;
    std::uint64_t demo;
    std::uint64_t production;
    std::uint64_t least;
    std::uint64_t most;
};

constexpr auto kKnownParameters = std::to_array<KnownParameter>({
#define SANQUAN_PARAMETER(name, text, since, demo, production, least, most, sentence) \
    {text, since, demo, production, least, most},
#include "ledger/model/parameters.def"
#undef SANQUAN_PARAMETER
});

const KnownParameter* known_parameter(std::string_view name) {
    const auto* found = std::ranges::find(kKnownParameters, name, &KnownParameter::name);
    return found == kKnownParameters.end() ? nullptr : found;
}

// The key of the plan that decides this parameter, so that two lines never contradict each other.
std::string_view deciding_key(std::string_view name, const NetworkOptions& options) {
    if (name == "governance.quorum_members") {
        return "quorum";
    }
    if (name == kRulesParameter) {
        return "rules";
    }
    if (name == "policy.yunnan") {
        return "policy";
    }
    if (name.starts_with("suite.")) {
        return "suite";
    }
    const bool is_duty = std::ranges::count(kStrictDuties, name, &StrictDuty::parameter) != 0;
    return is_duty && options.strict ? "strict" : "";
}

std::string remedy_for_unknown(std::string_view name) {
    const std::string group = std::string(name.substr(0, name.find('.'))) + '.';
    std::string similar;
    for (const KnownParameter& known : kKnownParameters) {
        if (known.name.starts_with(group)) {
            similar.append(" ").append(known.name);
        }
    }
    // In TOML, a key below the heading belongs to this table, though it was meant for the plan itself.
    return similar.empty()
               ? "unknown; use a name from docs/reference/parameters.md, and put the plan's "
                 "other keys above [parameters]"
               : "unknown; use one of:" + similar;
}

// Empty if the entry is fine.
std::string parameter_remedy(const std::string& name, const toml::node& entry,
                             const NetworkOptions& options) {
    if (const std::string_view key = deciding_key(name, options); !key.empty()) {
        return fmt::format("the plan's `{}` decides this; remove the line", key);
    }
    const KnownParameter* known = known_parameter(name);
    if (known == nullptr) {
        return remedy_for_unknown(name);
    }
    if (known->since > options.rules) {
        return fmt::format("needs rules = {} or later; raise `rules`, or remove the line",
                           known->since);
    }
    const std::int64_t value = entry.value_exact<std::int64_t>().value_or(-1);
    if (std::cmp_less(value, known->least) || std::cmp_greater(value, known->most)) {
        return fmt::format("write a number from {} to {}", known->least, known->most);
    }
    return {};
}

using ParameterEntries = std::vector<std::pair<std::string, const toml::node*>>;

// TOML reads a name without quotes, such as asset.notice_periods, as a table within the table.
ParameterEntries parameter_entries(const toml::table& table) {
    ParameterEntries entries;
    for (const auto& [key, entry] : table) {
        if (!entry.is_table()) {
            entries.emplace_back(key.str(), &entry);
            continue;
        }
        for (const auto& [inner, value] : *entry.as_table()) {
            entries.emplace_back(fmt::format("{}.{}", key.str(), inner.str()), &value);
        }
    }
    std::ranges::stable_sort(entries, {},
                             [](const auto& entry) { return entry.second->source().begin.line; });
    return entries;
}

}  // namespace

Result<PlannedParameters> read_parameters(const toml::table& root, const fs::path& file,
                                          const NetworkOptions& options) {
    const auto refuse = [&](const toml::node& place, std::string_view key,
                            std::string_view remedy) {
        return fail(Code::kBadConfig, fmt::format("{}:{}: {}: {}", file.string(),
                                                  place.source().begin.line, key, remedy));
    };
    PlannedParameters parameters;
    const toml::node* table = root.get("parameters");
    if (table == nullptr) {
        return parameters;
    }
    if (!table->is_table()) {
        return refuse(*table, "parameters", "write [parameters], and below it NAME = NUMBER");
    }
    for (const auto& [name, entry] : parameter_entries(*table->as_table())) {
        if (const std::string remedy = parameter_remedy(name, *entry, options); !remedy.empty()) {
            return refuse(*entry, name, remedy);
        }
        if (!parameters.emplace(name, entry->value_or(std::uint64_t{0})).second) {
            return refuse(*entry, name, "listed twice; remove one");
        }
    }
    return parameters;
}

std::string parameters_text(const Context& context, const NetworkOptions& options) {
    if (!options.plan || options.plan->parameters.empty()) {
        return {};
    }
    std::string text =
        context.say("The plan sets these rule parameters (docs/reference/parameters.md):\n",
                    "方案设定了下列规则参数（docs/reference/parameters.md）：\n");
    for (const KnownParameter& known : kKnownParameters) {
        const auto planned = options.plan->parameters.find(std::string(known.name));
        if (planned != options.plan->parameters.end()) {
            text +=
                context.say("  {0} = {1} (default {2})\n", "  {0} = {1}（默认 {2}）\n", known.name,
                            planned->second, options.demo ? known.demo : known.production);
        }
    }
    return text;
}

boost::json::object parameters_json(const NetworkOptions& options) {
    boost::json::object object;
    if (options.plan) {
        for (const auto& [name, value] : options.plan->parameters) {
            object[name] = value;
        }
    }
    return object;
}

std::uint64_t notice_periods(const NetworkOptions& options) {
    const std::string name = "asset.notice_periods";
    if (options.plan && options.plan->parameters.contains(name)) {
        return options.plan->parameters.at(name);
    }
    const KnownParameter* known = known_parameter(name);
    return options.demo ? known->demo : known->production;
}

}  // namespace sanquan::cli
