// The friendly commands: each builds one operation from flags and submits it (`sanquan trade settle
// --order …`).
//
// A table says which flag fills which field of which operation; the ledger's own strict JSON
// mapping checks the rest.
#include <algorithm>
#include <boost/json/array.hpp>
#include <iostream>

#include "client/api/answers.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/key_file.h"
#include "client/cli/operations/operation_examples.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/operation_file.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/queries/node_register.h"
#include "client/cli/queries/steps_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/file_digest.h"
#include "client/support/reader.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// What a person typed for one operation command.
struct Typed {
    TypedFields fields;
    SendOptions sending;
    std::string content_file;
    std::vector<std::string> key_files;
    std::vector<std::string> salt;  // at most one; an empty text must not pass for none
};

// The registrations of every key that the ring holds for an organisation.
RegistrationsOf registrations_in(const Context& context, const client::Profile& profile,
                                 client::KeyRing& ring) {
    return [&context, &profile, &ring](const std::string& organisation) -> Result<json::array> {
        const auto keys = ring.keys_of(organisation);
        if (!keys && keys.error().code == Code::kNoSigningKey) {
            return fail(
                Code::kNoSigningKey,
                fmt::format("this folder has no key of {0}. The member runs `sanquan key new {0} "
                            "--json > key.json` on its own machine, and you give --key-file "
                            "key.json instead of --keys-of; see `sanquan org register --help`",
                            organisation));
        }
        if (!keys) {
            return tl::unexpected(keys.error());
        }
        if (std::error_code ignored;
            !context.json && !std::filesystem::exists(ring.file_of(organisation, 1), ignored)) {
            std::cerr << context.say(
                "{0}: this key comes from your wallet, so you can sign in the member's name. If "
                "the member keeps its own key, use --key-file.\n",
                "{0}：该密钥由本方钱包派生，本方可以其名义签名。"
                "成员自行保管密钥的，请使用 --key-file。\n",
                organisation);
        }
        json::array list;
        for (const auto* key : *keys) {
            SANQUAN_TRY_ASSIGN(auto registration,
                               key_registration(profile.chain, organisation, *key));
            list.push_back(std::move(registration));
        }
        return list;
    };
}

Status fill_content(const Context& context, Typed& typed) {
    const auto& fields = typed.fields.command->fields;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        if (fields[i].kind == FieldKind::kContent && !typed.content_file.empty()) {
            SANQUAN_TRY_ASSIGN(const Bytes salt, typed.salt.empty()
                                                     ? Result<Bytes>()
                                                     : parse_salt(typed.salt.front()));
            SANQUAN_TRY_ASSIGN(auto digest, load_file_digest(context, typed.content_file, salt));
            typed.fields.values[i] = {std::move(digest)};
        }
    }
    return {};
}

// Rules before version 3 accept a listing that nobody can order.
void warn_if_unsellable(Context& context, const std::string& asset, const std::string& as) {
    auto ledger = open_ledger(context, as);
    if (!ledger || context.json) {
        return;
    }
    const auto way = api::AssetSteps::read(
        ledger->get("/v1/assets/" + client::percent_encode(asset) + "/steps"));
    const auto is_refused = [](const api::SaleStep& step) { return step.has_refusal(); };
    if (way && std::ranges::any_of(open_steps(*way), is_refused)) {
        std::cerr << context.say("Warning: nobody can buy this listing as it is.\n",
                                 "警告：该挂牌目前无法成交。\n")
                  << steps_text(context, *way);
    }
}

Status run_operation(Context& context, Typed typed) {
    SANQUAN_TRY(fill_content(context, typed));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto* keys, context.keys());
    if (typed.fields.command->operation == "grant_mandate") {
        ask_mandate_limits(context, typed.fields);
    }
    SANQUAN_TRY_ASSIGN(
        auto fields,
        build_fields(context, registrations_in(context, *profile, *keys), typed.fields));
    if (!typed.key_files.empty()) {
        SANQUAN_TRY_ASSIGN(auto registrations, load_key_files(typed.key_files, profile->chain,
                                                              member_text(fields, "id")));
        fields["keys"] = std::move(registrations);
    }
    wire::Operation operation;
    SANQUAN_TRY(
        from_json(json::object{{typed.fields.command->operation, std::move(fields)}}, operation));
    SANQUAN_TRY(check_field_forms(operation));
    if (operation.has_report_readiness() && operation.report_readiness().state_root().empty()) {
        SANQUAN_TRY(observe_readiness(context, *operation.mutable_report_readiness()));
    }
    if (operation.has_grant_right()) {
        // The ledger takes one order only, which nobody should have to know.
        auto& actions = *operation.mutable_grant_right()->mutable_actions();
        std::sort(actions.begin(), actions.end());
        actions.erase(std::unique(actions.begin(), actions.end()), actions.end());
    }
    SANQUAN_TRY(send_operation(context, operation, typed.sending));
    if (operation.has_create_listing() && context.exit == ExitCode::kOk &&
        typed.sending.out.empty()) {
        warn_if_unsellable(context, operation.create_listing().asset(), typed.sending.as);
    }
    return {};
}

// What `sanquan node ready` asks the node itself when it is not given.
bool is_observed(const OperationCommand& command, const FieldFlag& field) {
    return command.operation == "report_readiness" &&
           (field.path == "height" || field.path == "state_root");
}

void add_field(Subcommand* app, const Context& context, const std::shared_ptr<Typed>& typed,
               std::size_t index) {
    const OperationCommand& command = *typed->fields.command;
    const FieldFlag& field = command.fields[index];
    const std::string flag = "--" + std::string(field.flag);
    std::string about = context.say(field.about, field.about_zh);
    if (is_observed(command, field)) {
        about = context.say("{0} (default: ask the node)", "{0}（默认向该节点查询）", about);
    }
    if (field.kind == FieldKind::kFlag) {
        app->add_flag_callback(flag, [typed, index] { typed->fields.flags[index] = 1; }, about);
        return;
    }
    const std::string names =
        field.former_flag.empty() ? flag : "--" + std::string(field.former_flag) + ',' + flag;
    auto* option = app->add_option(field.positional ? std::string(field.flag) + ',' + names : names,
                                   typed->fields.values[index], about);
    option->expected(1, is_list(field.kind) ? 1'000 : 1)
        ->allow_extra_args(false)  // else CLI11 takes "[text]" for a list and drops its brackets
        ->required(field.required && !is_observed(command, field));
    if (field.kind == FieldKind::kKeys) {
        app->add_option("--key-file", typed->key_files,
                        context.say("Public keys of a member that keeps its own: its `sanquan key "
                                    "show ID --json`; replaces --keys-of",
                                    "成员自行保管密钥时的公钥文件，即其 `sanquan key show 编号 "
                                    "--json` 的输出；代替 --keys-of"))
            ->excludes(option)
            ->each([option](const std::string& /*path*/) { option->required(false); });
    }
    if (field.kind == FieldKind::kContent) {
        app->add_option("--file", typed->content_file,
                        context.say("The data itself; its fingerprint replaces {0}",
                                    "数据文件，以其指纹代替 {0}", flag))
            ->excludes(option)
            ->each([option](const std::string& /*path*/) { option->required(false); });
        app->add_option("--salt", typed->salt,
                        context.say("Hash this salt before the file; see `sanquan commitment make`",
                                    "计算文件摘要时加入的盐值；见 `sanquan commitment make`"))
            ->expected(1)
            ->needs("--file");
    }
    if (const auto choices = choices_of(command, field); !choices.empty()) {
        option->one_of_any_case(choices)->transform([choices](const std::string& word) {
            const auto found = std::ranges::find(choices, std::string_view(word), chinese_word);
            return found == choices.end() || word.empty() ? word : *found;
        });
    }
}

// How to write the money and the times that the command takes.
std::string notation_help(const Context& context, const OperationCommand& command) {
    const auto takes = [&](FieldKind kind) {
        return std::ranges::count(command.fields, kind, &FieldFlag::kind) > 0;
    };
    std::string text;
    if (takes(FieldKind::kMoney)) {
        text += context.say(
            "Money: ¥125, 125.00:CNY or \"125.00 CNY\". Without a decimal point, 12500:CNY counts "
            "minor "
            "units (fen).\n",
            "金额：125元、125.00:CNY 或 \"125.00 CNY\"。不带小数点时以最小货币单位（分）计，如 "
            "12500:CNY。\n");
    }
    if (takes(FieldKind::kTime)) {
        text += context.say(
            "Times: 2027-01-31 (includes that whole day in --zone, by default +08:00), RFC 3339 or "
            "+30d.\n",
            "时间：2027-01-31（含当天全天；时区见 --zone，默认北京时间）、RFC 3339 或 +30d。\n");
    }
    return text;
}

// The example, after a word about what in it is the reader's to fill in.
std::string footer_of(const Context& context, const OperationCommand& command) {
    const std::string example = example_of(command);
    const std::string words = placeholders_in(example);
    return (words.empty() ? std::string()
                          : context.say("Replace these placeholders in the example: {0}\n",
                                        "请将示例中的下列占位符替换为实际值：{0}\n", words)) +
           example_footer(context, example);
}

void add_one(Subcommand& group, Context& context, const OperationCommand& command) {
    auto* app = group.add_subcommand(std::string(command.name),
                                     context.say(command.about, command.about_zh));
    if (!app->keeps_options()) {
        return;  // making its example takes long too
    }
    const auto typed = std::make_shared<Typed>();
    typed->fields = no_fields(command);
    for (std::size_t i = 0; i < command.fields.size(); ++i) {
        add_field(app, context, typed, i);
    }
    add_send_flags(app, typed->sending);
    app->footer(notation_help(context, command) + footer_of(context, command));
    on_call(app, context, [&context, typed] { return run_operation(context, *typed); });
}

// Two stages take lists of inputs and of steps, more than flags can say.
std::string stages_in_files(const Context& context, const OperationGroup& group) {
    if (group.name != "asset") {
        return {};
    }
    return context.say("To aggregate or process assets, submit a file. Start from an example:\n",
                       "数据合并与数据处理须以文件提交，可在示例基础上修改：\n") +
           std::string(
               "  sanquan submit --example aggregate_assets > aggregate.json\n"
               "  sanquan submit --example process_asset > process.json\n");
}

}  // namespace

void add_operation_commands(Subcommand& app, Context& context) {
    for (const OperationGroup& one : operation_groups()) {
        auto* group =
            app.add_subcommand(std::string(one.name), context.say(one.about, one.about_zh));
        group->require_subcommand(1);
        for (const OperationCommand& command : operation_commands()) {
            if (command.group == one.name) {
                if (group->keeps_options() && !group->has_subcommands()) {
                    group->footer(footer_of(context, command) + stages_in_files(context, one));
                }
                add_one(*group, context, command);
            }
        }
    }
    add_edition_commands(app, context);
    add_offer_command(app, context);
    add_delist_command(app, context);
    add_refund_command(app, context);
    add_team_commands(app, context);
}

}  // namespace sanquan::cli
