#include "client/cli/shell/only_member.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <iostream>

#include "client/cli/shell/command_tree.h"
#include "client/support/signing_keys.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kNamedMembersMax = 20;
constexpr std::size_t kExplainedIdDigits = 64;

bool is_command_among(const CLI::App& command, std::initializer_list<std::string_view> paths) {
    return std::ranges::count(paths, command_path(command)) > 0;
}

// Aliases, where there are any. A wallet signs for everybody, so nobody can be chosen beside one.
Result<std::vector<std::string>> load_key_holders(Context& context) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto* ring, context.keys());
    SANQUAN_TRY_ASSIGN(auto names, ring->organisations());
    if (std::error_code ignored; std::filesystem::exists(ring->file_of("wallet", 1), ignored)) {
        names.clear();
    }
    for (std::string& name : names) {
        const auto known =
            std::ranges::find(profile->organisations, name, &client::ProfileOrganisation::id);
        if (known != profile->organisations.end()) {
            name = known->alias;
        }
    }
    return names;
}

bool is_member_demanded(const CLI::App& command, CLI::Option* member) {
    return member->get_required() ||
           std::ranges::any_of(command.get_options(), [&](const CLI::Option* option) {
               return !option->empty() && option->get_needs().contains(member);
           });
}

// Here, leaving --as out has a meaning of its own, such as "show it, but do not sign".
bool works_without_member(const CLI::App& command, const Context& context) {
    if (is_command_among(command, {"explain"})) {
        const auto& what = command.get_option("what")->results();
        return what.empty() || what.front().size() != kExplainedIdDigits;
    }
    const bool is_for_programs = context.json || (is_command_among(command, {"asset provenance"}) &&
                                                  was_typed(command, "--format"));
    // SECURITY: a script may publish these lists, so they must not gain the rows that only members see.
    const bool is_public_list =
        is_for_programs &&
        is_command_among(
            command, {"trace", "record show", "edition list", "asset history", "asset revisions",
                      "asset provenance", "asset list", "asset search", "market list",
                      "market search", "org list", "statements list"});
    return is_public_list || was_typed(command, "--dry-run") ||
           is_command_among(command, {"cosign", "doctor", "export catalogue", "get", "watch"});
}

// An applicant's key, a revoked one or one that cannot be opened would turn a visitor's answer into a refusal.
Result<bool> can_read_as(Context& context, const std::string& name) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const std::string id = profile->organisation_id(name);
    SANQUAN_TRY_ASSIGN(const auto entry, register_entry_of(context, id));
    SANQUAN_TRY_ASSIGN(const auto held, signing_keys(context)(id));
    return live_key_ids(entry, context.ledger_time()).contains(held.front()->id().hex());
}

}  // namespace

void act_as_only_member(CLI::App& root, Context& context) {
    CLI::App& command = chosen_command(root);
    CLI::Option* member = command.get_option_no_throw("--as");
    if (member == nullptr || was_typed(command, "--as") || was_typed(command, "--help") ||
        was_typed(command, "--help-all")) {
        return;
    }
    const bool is_demanded = is_member_demanded(command, member);
    if (!is_demanded && works_without_member(command, context)) {
        return;
    }
    const auto names = load_key_holders(context).value_or(std::vector<std::string>());
    if (names.size() == 1) {
        // These use the name only to sign, and may run while no node answers.
        const bool signs =
            is_command_among(command, {"submit", "sign", "dry-run", "serve", "inspect"});
        if (is_demanded || signs || can_read_as(context, names.front()).value_or(false)) {
            member->add_result(names.front());
        }
    } else if (member->get_required() && !names.empty() && names.size() <= kNamedMembersMax) {
        throw MemberNeeded(
            context.say("--as is required, because this profile has the keys of: {0}",
                        "缺少必填项 --as；本配置目录存有多家机构的密钥：{0}",
                        visible(fmt::format("{}", fmt::join(names, ", ")))));
    }
}

void point_out_unknown_member(CLI::App& root, Context& context) {
    const CLI::Option* member = chosen_command(root).get_option_no_throw("--as");
    if (member == nullptr || member->results().size() != 1 || member->results().front().empty()) {
        return;
    }
    const std::string& typed = member->results().front();
    const auto names = load_key_holders(context).value_or(std::vector<std::string>());
    if (names.empty() || names.size() > kNamedMembersMax) {
        return;
    }
    const auto* profile = *context.profile();
    if (std::ranges::none_of(names, [&](const std::string& name) {
            return profile->organisation_id(name) == profile->organisation_id(typed);
        })) {
        std::cerr << context.say("  Is --as {0} mistyped? This profile has the keys of: {1}\n",
                                 "  请核对 --as {0} 是否有误。本配置目录存有以下机构的密钥：{1}\n",
                                 visible(typed),
                                 visible(fmt::format("{}", fmt::join(names, ", "))));
    }
}

}  // namespace sanquan::cli
