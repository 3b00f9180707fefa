// `sanquan key new | attach | check | show | list | wallet`.
#include <boost/json/array.hpp>

#include "client/cli/operations/commands.h"
#include "client/cli/operations/key_file.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/key_choice.h"
#include "client/support/answer.h"
#include "client/support/shell_word.h"
#include "ledger/codec/common.pb.h"
#include "ledger/codec/json_format.h"
#include "ledger/crypto/key_address.h"
#include "ledger/crypto/key_device.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct KeyCommandFlags {
    std::vector<std::string> organisations;
    std::string subject;  // one organisation, or an address
    KeyChoice keys;
};

std::string key_text(const Context& context, const std::string& organisation,
                     const SigningKey& key) {
    const std::string device = client::device_address(key);
    return context.say("{0}  {1}  key id {2}  public key {3}\n",
                       "{0}  {1}  密钥编号 {2}  公钥 {3}\n", organisation,
                       name(key.public_key().algorithm), key.id().hex(),
                       to_hex(key.public_key().bytes)) +
           (device.empty() ? ""
                           : context.say("  in the device at {0}\n", "  所在设备：{0}\n", device));
}

// `as` is given for a key that the ledger still has to learn of, and names its organisation.
Status show_key(Context& context, const std::string& organisation, const SigningKey& key,
                const std::string& as = {}) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto registration, key_registration(profile->chain, organisation, key));
    std::string next;
    if (!as.empty()) {
        next =
            context.say("It signs once the ledger lists it:\n", "经账本登记后即可签名：\n") +
            fmt::format("  sanquan org add-key --algorithm {} --public-key {} --possession {}{}\n",
                        wire::KeyAlgorithm_Name(to_wire(key.public_key()).algorithm()),
                        to_hex(key.public_key().bytes), member_text(registration, "possession"),
                        flag_with("as", as));
    }
    show(context,
         {{"organisation", organisation},
          {"key_id", key.id().hex()},
          {"algorithm", name(key.public_key().algorithm)},
          {"device", client::device_address(key)},
          {"registration", std::move(registration)}},
         key_text(context, organisation, key) + next);
    return {};
}

Status show_keys(Context& context, const std::vector<std::string>& organisations) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    for (const auto& name : organisations) {
        const std::string id = profile->organisation_id(name);
        SANQUAN_TRY_ASSIGN(const auto keys, ring->keys_of(id));
        for (const auto* key : keys) {
            SANQUAN_TRY(show_key(context, id, *key));
        }
    }
    return {};
}

Status make_keys(Context& context, const std::vector<std::string>& organisations,
                 const KeyChoice& choice) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    for (const auto& name : organisations) {
        const std::string id = profile->organisation_id(name);
        SANQUAN_TRY_ASSIGN(const auto* key,
                           ring->create(id, choice.for_organisation(profile->chain.suite)));
        SANQUAN_TRY_ASSIGN(const auto held, ring->keys_of(id));
        SANQUAN_TRY(show_key(context, id, *key, held.size() > 1 ? name : std::string()));
    }
    return {};
}

Status show_that_key_signs(const Context& context, const SigningKey& key) {
    SANQUAN_TRY(key.device() ? key.device()->check() : Status());
    const std::string device = client::device_address(key);
    show(context, {{"key_id", key.id().hex()}, {"device", device}, {"signs", true}},
         context.say("{0}  {1}  signs  {2}\n", "{0}  {1}  可以签名  {2}\n", key.id().hex(),
                     name(key.public_key().algorithm), device));
    return {};
}

Status check_keys_sign(Context& context, const std::string& subject) {
    if (subject.find(':') != std::string::npos) {
        SANQUAN_TRY_ASSIGN(const auto key, client::obtain_key({.address = subject}, ""));
        return show_that_key_signs(context, key);
    }
    if (subject.ends_with(".pem")) {
        const auto passphrase_file = std::filesystem::path(subject).replace_filename("passphrase");
        SANQUAN_TRY_ASSIGN(const auto key, open_key(subject, passphrase_file.string()));
        return show_that_key_signs(context, key);
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    SANQUAN_TRY_ASSIGN(const auto keys, ring->keys_of(profile->organisation_id(subject)));
    for (const auto* key : keys) {
        SANQUAN_TRY(show_that_key_signs(context, *key));
    }
    return {};
}

Status make_wallet(Context& context) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    if (profile->chain.suite == Suite::kSm) {
        return fail(
            Code::kNotInSuite,
            context.say(
                "a wallet derives Ed25519 keys; give each member its own with `sanquan key new`",
                "钱包派生的是 Ed25519 密钥；请用 `sanquan key new` 为各成员分别生成密钥"));
    }
    SANQUAN_TRY_ASSIGN(auto* ring, context.keys());
    SANQUAN_TRY(ring->create_wallet());
    show(context, {{"wallet", true}}, context.say("Wallet key generated", "钱包密钥已生成"));
    return {};
}

void add_device_key_commands(Subcommand& key, Context& context) {
    const auto flags = std::make_shared<KeyCommandFlags>();
    auto* attach =
        key.add_command("attach", "Let an organisation sign with a key that a device holds already",
                        "让机构使用设备中已有的密钥签名",
                        "sanquan key attach settlement-bank "
                        "'pkcs11:token=bank;object=signing?pin-source=/etc/sanquan/pin'");
    attach->add_note(
        "To generate a key in a device: sanquan key new --device. Addresses: "
        "docs/reference/key-devices.md.\n",
        "在设备中生成密钥：sanquan key new --device。地址的写法见 "
        "docs/reference/key-devices.md。\n");
    attach->add_options(
        {{"organisation", &flags->subject, "Id or alias", "机构编号或别名", mandatory()}});
    attach
        ->add_option(
            "address", flags->keys.organisation_key,
            context.say("The key's pkcs11: or program: address", "密钥的 pkcs11: 或 program: 地址"))
        ->required()
        ->check(
            [&context](const std::string& text) -> std::string {
                return text.empty() ? context.say("the address is empty", "地址为空") : "";
            },
            "ADDRESS");
    on_call(attach, context,
            [&context, flags] { return make_keys(context, {flags->subject}, flags->keys); });
    auto* check =
        key.add_command("check", "Check that a key signs, without asking the ledger",
                        "检查密钥能否签名，不访问账本", "sanquan key check data-exchange");
    check->add_options({{"key", &flags->subject,
                         "An organisation, a .pem file, or the address of a key in a device",
                         "机构、.pem 文件，或设备中密钥的地址", mandatory()}});
    on_call(check, context, [&context, flags] { return check_keys_sign(context, flags->subject); });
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

Result<json::object> key_registration(const Chain& chain, const std::string& organisation,
                                      const SigningKey& key) {
    SANQUAN_TRY_ASSIGN(const Bytes possession,
                       key.try_sign(possession_message(chain, organisation, key.public_key())));
    return json::object{{"key", to_json(to_wire(key.public_key()))},
                        {"possession", to_hex(possession)}};
}

void add_key_commands(Subcommand& app, Context& context) {
    auto* key = app.add_group("key", "Signing keys of organisations", "机构签名密钥",
                              "sanquan key list && sanquan key show data-exchange");
    const auto flags = std::make_shared<KeyCommandFlags>();
    auto* maker = key->add_command(
        "new", "Generate a key for each organisation, in an encrypted file or a device",
        "为每个机构生成密钥，保存在加密文件或设备中",
        "sanquan key new X-NEW-MEMBER --json | jq .registration");
    maker->add_note(
        "The output of --json holds no secret. Send it to whoever registers you (`sanquan org "
        "register --key-file`).\n"
        "An additional key signs only after it is registered (`sanquan org add-key`) and until it "
        "is revoked.\n"
        "If an organisation has several key files, each command asks a node which are registered.\n"
        "If no node answers, all of them sign.\n",
        "--json 的输出不含秘密，可交给登记方（`sanquan org register --key-file`）。\n"
        "已有机构的新增密钥在账本登记（`sanquan org "
        "add-key`）之前不参与签名，吊销之后亦不再签名：\n"
        "有多个密钥文件时，各命令先向节点查询已登记的密钥；无节点应答时使用全部密钥文件。\n");
    maker->add_options(
        {{"organisation", &flags->organisations, "Organisation ids", "机构编号", mandatory()}});
    add_device_options(*maker, context, flags->keys);
    on_call(maker, context,
            [&context, flags] { return make_keys(context, flags->organisations, flags->keys); });
    add_device_key_commands(*key, context);
    const auto show_flags = std::make_shared<KeyCommandFlags>();
    auto* shower = key->add_command("show", "Show the public key and proof of possession",
                                    "公钥与持有证明", "sanquan key show data-exchange");
    shower->add_options({{"organisation", &show_flags->organisations, "Ids or aliases",
                          "机构编号或别名", mandatory()}});
    on_call(shower, context,
            [&context, show_flags] { return show_keys(context, show_flags->organisations); });
    auto* lister = key->add_command("list", "List the organisations that have a key file here",
                                    "此处有密钥文件的机构", "sanquan key list");
    on_call(lister, context, [&context] { return list_keys(context); });
    auto* wallet = key->add_command(
        "wallet", "Generate a wallet key that derives the keys of all members without a key file",
        "生成钱包密钥，由其派生无密钥文件的各成员密钥", "sanquan key wallet");
    on_call(wallet, context, [&context] { return make_wallet(context); });
}

}  // namespace sanquan::cli
