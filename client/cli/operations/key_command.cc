// `sanquan key new | show | list | wallet`.
#include <boost/json/array.hpp>

#include "client/cli/operations/key_registration.h"
#include "client/cli/shell/command.h"
#include "ledger/codec/common.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

json::object key_json(const client::Profile& profile, const std::string& organisation,
                      const SigningKey& key) {
    return {{"organisation", organisation},
            {"key_id", key.id().hex()},
            {"algorithm", name(key.public_key().algorithm)},
            {"registration", key_registration(profile.chain, organisation, key)}};
}

std::string key_text(const std::string& organisation, const SigningKey& key) {
    return fmt::format("{0}  {1}  key id {2}  public key {3}\n", organisation,
                       name(key.public_key().algorithm), key.id().hex(),
                       to_hex(key.public_key().bytes));
}

Status show_keys(Context& context, const std::vector<std::string>& organisations) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    for (const auto& name : organisations) {
        const std::string id = profile->organisation_id(name);
        SANQUAN_TRY_ASSIGN(const auto keys, ring->keys_of(id));
        for (const auto* key : keys) {
            show(context, key_json(*profile, id, *key), key_text(id, *key));
        }
    }
    return {};
}

Status make_keys(Context& context, const std::vector<std::string>& organisations,
                 const std::string& algorithm_name) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    SANQUAN_TRY_ASSIGN(const auto algorithm, parse_key_algorithm(algorithm_name));
    for (const auto& name : organisations) {
        const std::string id = profile->organisation_id(name);
        SANQUAN_TRY_ASSIGN(const auto* key, ring->create(id, algorithm));
        show(context, key_json(*profile, id, *key), key_text(id, *key));
    }
    return {};
}

Status list_keys(Context& context) {
    SANQUAN_TRY_ASSIGN(const auto* ring, context.keys());
    SANQUAN_TRY_ASSIGN(const auto ids, ring->organisations());
    json::array list;
    std::string text;
    for (const auto& id : ids) {
        list.push_back(json::string(id));
        text += id + '\n';
    }
    show(context, {{"organisations", std::move(list)}}, text);
    return {};
}

}  // namespace

json::object key_registration(const Chain& chain, const std::string& organisation,
                              const SigningKey& key) {
    const Bytes possession = key.sign(possession_message(chain, organisation, key.public_key()));
    return {{"key", to_json(to_wire(key.public_key()))}, {"possession", to_hex(possession)}};
}

void add_key_commands(Subcommand& app, Context& context) {
    auto* key =
        app.add_subcommand("key", context.say("Signing keys of organisations", "机构签名密钥"));
    key->require_subcommand(1);
    key->footer(example_footer(context, "sanquan key list && sanquan key show data-exchange"));
    struct Flags {
        std::vector<std::string> organisations;
        std::string algorithm = "ed25519";
    };
    const auto flags = std::make_shared<Flags>();
    auto* maker = key->add_subcommand(
        "new", context.say("Generate an encrypted key file for each organisation",
                           "为每个机构生成加密的密钥文件"));
    maker
        ->add_option("organisation", flags->organisations,
                     context.say("Organisation ids", "机构编号"))
        ->required();
    maker->add_option("--algorithm", flags->algorithm, context.say("Key algorithm", "密钥算法"))
        ->one_of({"ed25519", "sm2", "ecdsa-p256"});
    maker->footer(
        std::string(context.say(
            "The output of --json holds no secret. Send it to whoever registers you (`sanquan org "
            "register --key-file`).\n"
            "An additional key signs only after it is registered (`sanquan org add-key`) and until "
            "it is revoked.\n"
            "If an organisation has several key files, each command asks a node which are "
            "registered.\n"
            "If no node answers, all of them sign.\n",
            "--json 的输出不含秘密，可交给登记方（`sanquan org register --key-file`）。\n"
            "已有机构的新增密钥在账本登记（`sanquan org "
            "add-key`）之前不参与签名，吊销之后亦不再签名：\n"
            "有多个密钥文件时，各命令先向节点查询已登记的密钥；无节点应答时使用全部密钥文件。\n")) +
        example_footer(context, "sanquan key new X-NEW-MEMBER --json | jq .registration"));
    on_call(maker, context, [&context, flags] {
        return make_keys(context, flags->organisations, flags->algorithm);
    });
    const auto show_flags = std::make_shared<Flags>();
    auto* shower = key->add_subcommand(
        "show", context.say("Show the public key and proof of possession", "公钥与持有证明"));
    shower
        ->add_option("organisation", show_flags->organisations,
                     context.say("Ids or aliases", "机构编号或别名"))
        ->required();
    shower->footer(example_footer(context, "sanquan key show data-exchange"));
    on_call(shower, context,
            [&context, show_flags] { return show_keys(context, show_flags->organisations); });
    auto* lister = key->add_subcommand(
        "list",
        context.say("List the organisations that have a key file here", "此处有密钥文件的机构"));
    lister->footer(example_footer(context, "sanquan key list"));
    on_call(lister, context, [&context] { return list_keys(context); });
    auto* wallet = key->add_subcommand(
        "wallet",
        context.say("Generate a wallet key that derives the keys of all members without a key file",
                    "生成钱包密钥，由其派生无密钥文件的各成员密钥"));
    wallet->footer(example_footer(context, "sanquan key wallet"));
    on_call(wallet, context, [&context]() -> Status {
        SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
        SANQUAN_TRY(ring->create_wallet());
        show(context, {{"wallet", true}}, context.say("Wallet key generated", "钱包密钥已生成"));
        return {};
    });
}

}  // namespace sanquan::cli
