// `sanquan team join`: makes an employee's profile and key, and the file from which an administrator adds that key.
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <memory>

#include "client/cli/approve/application.h"
#include "client/cli/approve/commands.h"
#include "client/cli/operations/key_file.h"
#include "client/cli/shell/key_choice.h"
#include "client/support/aliases.h"
#include "client/support/shell_word.h"
#include "client/support/signing_keys.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

struct TeamJoinFlags {
    std::string organisation;
    std::filesystem::path network;
    std::filesystem::path out = "employee.json";
    KeyChoice keys;
};

Status run_team_join(Context& context, const TeamJoinFlags& flags) {
    SANQUAN_TRY(flags.network.empty() ? Status() : adopt_network(context, flags.network));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, flags.organisation));
    SANQUAN_TRY(register_entry_of(context, id));
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    SANQUAN_TRY_ASSIGN(const auto* key,
                       ring->create(id, flags.keys.for_organisation(profile->chain.suite)));
    SANQUAN_TRY_ASSIGN(auto registration, key_registration(profile->chain, id, *key));
    const boost::json::object reply{{"organisation", id},
                                    {"key_id", key->id().hex()},
                                    {"registration", std::move(registration)}};
    SANQUAN_TRY(replace_file(flags.out, boost::json::serialize(reply) + '\n'));
    const bool has_alias = profile->organisation_id(flags.organisation) == id ||
                           remember_alias(context, flags.organisation, id, "");
    show(context, reply,
         context.say("Your key has the id {0}. Send {1}, which holds no secret, to an "
                     "administrator, who adds it:\n"
                     "  sanquan team add {1} --label ROLE --may POWERS --as {2}\n"
                     "You then sign with --as {3}.\n",
                     "密钥编号为 {0}。请将 {1}（不含秘密）交给管理员登记：\n"
                     "  sanquan team add {1} --label 岗位 --may 权限 --as {2}\n"
                     "登记后即可用 --as {3} 签名。\n",
                     key->id().hex(), visible(shell_word(flags.out.string())), id,
                     visible(shell_word(has_alias ? flags.organisation : id))));
    return {};
}

}  // namespace

void add_team_join_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<TeamJoinFlags>();
    auto* command = app.get_subcommand("team")->add_command(
        "join", "Make your own key as an employee, for an administrator to add",
        "员工生成自己的密钥，供管理员登记",
        "sanquan team join platform-company --network net/client.toml -o buyer.json");
    command->add_options({
        {"organisation", &flags->organisation, "Your employer (alias or id)",
         "所在机构（别名或编号）", mandatory()},
        {"--network", &flags->network,
         "The network's public client.toml, if you have no profile yet",
         "网络的公开配置 client.toml（尚无本方配置时使用）"},
        {"-o,--out", &flags->out, "The file for the administrator", "交给管理员的文件"},
    });
    add_device_options(*command, context, flags->keys);
    on_call(command, context, [&context, flags] { return run_team_join(context, *flags); });
}

}  // namespace sanquan::cli
