// `sanquan serve prepare | rotate | revoke`. They run where the seller's ordinary keys are.
#include <algorithm>

#include "client/cli/serve/commands.h"
#include "client/cli/serve/host_options.h"
#include "client/cli/serve/service_changes.h"
#include "client/cli/shell/command.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/service_keys.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"
#include "client/seller/storage/served_files.h"
#include "client/support/open_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

struct ServiceKeyFlags {
    std::string as;
    std::string address;
    fs::path directory;
    fs::path out;
    HostFlags host;
    KeyChoice keys;
};

// Copies a file, or the files of a folder, and keeps the copies that exist already.
Status copy_if_absent(const fs::path& from, const fs::path& to) {
    std::error_code error;
    if (fs::exists(from, error)) {
        fs::copy(from, to, fs::copy_options::skip_existing | fs::copy_options::recursive, error);
    }
    return error ? fail(Code::kIo, "cannot copy " + from.string() + ": " + error.message())
                 : Status();
}

// SECURITY: the folder goes to a server, so it must not be one that holds ordinary keys or anything else.
Status check_server_folder(const Context& context, const fs::path& directory,
                           const std::string& seller) {
    std::error_code ignored;
    const bool is_new = !fs::exists(directory, ignored) || fs::is_empty(directory, ignored);
    const auto profile = client::load_profile(directory);
    const bool was_prepared = profile && !fs::exists(profile->keys_dir, ignored) &&
                              fs::exists(directory / "serve" / seller, ignored);
    if (is_new || was_prepared) {
        return {};
    }
    return fail(
        Code::kBadRequest,
        context.say("{0} holds other files; name a new folder, or one that this command made",
                    "{0} 中已有其他文件；请指定新目录，或由本命令生成的目录", directory.string()));
}

Status write_server_profile(client::Profile profile, const fs::path& directory,
                            const std::string& seller) {
    SANQUAN_TRY(copy_if_absent(profile.genesis, directory / "genesis.bin"));
    profile.genesis = "genesis.bin";
    profile.keys_dir = "keys";
    profile.passphrase_file = "passphrase";
    std::erase_if(profile.organisations, [&](const auto& one) { return one.id != seller; });
    std::size_t number = 0;
    for (auto& node : profile.nodes) {
        if (!node.ca_file.empty()) {
            const std::string name = fmt::format("ca-{}.pem", ++number);
            SANQUAN_TRY(copy_if_absent(std::exchange(node.ca_file, name), directory / name));
        }
    }
    return replace_file(directory / "client.toml", client::profile_toml(profile));
}

Result<std::string> chosen_address(const Context& context, const ServiceKeyFlags& flags,
                                   const seller::PublishedService& service) {
    if (flags.address.empty() && service.address.empty()) {
        return fail(Code::kBadRequest,
                    context.say("no address is published yet; give --address HOST:PORT",
                                "尚未公布地址；请给出 --address 主机:端口"));
    }
    return flags.address.empty() ? service.address : flags.address;
}

// Makes and publishes new keys in `folder`. `next` says what the user does then.
Status renew_service(Context& context, const ServiceKeyFlags& flags,
                     seller::PublishedService service, const fs::path& folder,
                     const std::string& next) {
    apply_host_offer(flags.host, service);
    SANQUAN_TRY_ASSIGN(const auto address, chosen_address(context, flags, service));
    SANQUAN_TRY_ASSIGN(const auto made, replace_service_keys(context, folder, service, address,
                                                             flags.keys, flags.out));
    SANQUAN_TRY(flags.directory.empty() ? Status() : seller::save_fixed_names(folder, made));
    if (flags.out.empty()) {
        show(context,
             {{"seller", service.seller},
              {"address", address},
              {"folder", folder.string()},
              {"revoked_keys", service.delivery_keys.size()}},
             context.say("Published {0} with new keys. Earlier delivery keys revoked: {1}.\n",
                         "已公布 {0} 及新密钥，并吊销原有交付密钥 {1} 个。\n", visible(address),
                         service.delivery_keys.size()) +
                 next);
    }
    return {};
}

Status prepare_server(Context& context, const ServiceKeyFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto service, load_chosen_service(context, flags.as, flags.host));
    SANQUAN_TRY_ASSIGN(const auto own_folder, seller::service_folder(context, service.seller));
    SANQUAN_TRY(chosen_address(context, flags, service));
    SANQUAN_TRY(check_server_folder(context, flags.directory, service.seller));
    const fs::path folder = service.folder_in(flags.directory / "serve" / service.seller);
    SANQUAN_TRY(make_private_folder(flags.directory));
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(write_server_profile(*profile, flags.directory, service.seller));
    for (const std::string_view part : {seller::kFileListName, seller::kApisFolder,
                                        seller::kEditionsFolder, seller::kSamplesFolder}) {
        SANQUAN_TRY(copy_if_absent(service.folder_in(own_folder) / part, folder / part));
    }
    return renew_service(
        context, flags, service, folder,
        context.say("{0} holds no key that can sell or pay. Copy it to the server, check the "
                    "paths in {1}, and run there:\n",
                    "{0} 中没有可用于出售或付款的密钥。请将其复制到服务器，核对 {1} "
                    "中的路径，然后运行：\n",
                    visible(flags.directory.string()),
                    visible((folder / seller::kFileListName).string())) +
            "  sanquan serve" + flag_with("profile", flags.directory.string()) + flags.host.word() +
            flag_with("as", flags.as) + '\n');
}

Status rotate_service(Context& context, const ServiceKeyFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto service, load_chosen_service(context, flags.as, flags.host));
    SANQUAN_TRY_ASSIGN(const auto folder, seller::service_folder(context, service.seller));
    std::error_code absent;
    const bool seems_lost = !service.offer && !service.address.empty() &&
                            !fs::exists(folder / seller::kFileListName, absent) &&
                            seller::count_served_apis(folder) == 0;
    const std::string rebuild = context.say(
        "The folder lists no files. If you have lost it, find them again:\n  sanquan serve rebuild "
        "DATA_FOLDER{0}\n",
        "该目录未列出任何文件。如原目录已丢失，请重新找回文件：\n  sanquan serve rebuild "
        "数据目录{0}\n",
        flags.host.word() + flag_with("as", flags.as));
    return renew_service(
        context, flags, service, service.folder_in(folder),
        (seems_lost ? rebuild : "") +
            context.say("Start the service again on this machine:\n  sanquan serve{0}\n",
                        "请在本机重新启动服务：\n  sanquan serve{0}\n",
                        flags.host.word() + flag_with("as", flags.as)));
}

Status revoke_service(Context& context, const ServiceKeyFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto service, load_chosen_service(context, flags.as, flags.host));
    SANQUAN_TRY(withdraw_service(context, service, flags.out));
    if (flags.out.empty()) {
        show(context, {{"seller", service.seller}, {"revoked_keys", service.delivery_keys.size()}},
             context.say("The service is withdrawn. Delivery keys revoked: {0}. To serve again:\n"
                         "  sanquan serve{1}\n",
                         "已撤回交付服务，并吊销交付密钥 {0} 个。如需恢复：\n  sanquan serve{1}\n",
                         service.delivery_keys.size(),
                         flags.host.word() + flag_with("as", flags.as)));
    }
    return {};
}

}  // namespace

void add_service_key_commands(Subcommand& serve, Context& context, bool& has_run) {
    const auto flags = std::make_shared<ServiceKeyFlags>();
    const auto add = [&](const std::string& name, const std::string& about,
                         const std::string& example, decltype(&prepare_server) run) {
        auto* command = serve.add_subcommand(name, about);
        command->add_options({
            {"--as", &flags->as, "The seller", "卖方", mandatory()},
            {"--out", &flags->out,
             "Write the transaction to this file, for signers on other machines (sanquan cosign)",
             "不发送，写入该文件，供其他机器上的签名方使用（sanquan cosign）"},
        });
        add_host_offer_options(*command, flags->host);
        command->footer(example_footer(context, example));
        on_call(command, context, [&context, &has_run, flags, run] {
            has_run = true;
            return run(context, *flags);
        });
        return command;
    };
    auto* prepare =
        add("prepare",
            context.say(
                "Make a server's folder with new keys that can only deliver; revoke the old ones",
                "为服务器生成只含交付用新密钥的目录，并吊销旧密钥"),
            "sanquan serve prepare server --address data.example.org:8443 --as lake-weather",
            &prepare_server);
    prepare->add_options(
        {{"folder", &flags->directory, "The folder to make", "要生成的目录", mandatory()}});
    auto* rotate =
        add("rotate",
            context.say("Make new keys for a service on this machine; revoke the old ones",
                        "为本机的交付服务生成新密钥，并吊销旧密钥"),
            "sanquan serve rotate --as lake-weather", &rotate_service);
    for (auto* command : {prepare, rotate}) {
        add_host_port_option(*command, context, "--address", flags->address,
                             context.say("The address for buyers (default: the published one)",
                                         "向买方公布的地址（默认沿用已公布的地址）"));
        add_device_options(*command, context, flags->keys);
        add_server_key_options(*command, context, flags->keys, "--delivery-key");
    }
    add("revoke",
        context.say("Revoke all delivery keys and withdraw the address",
                    "吊销全部交付密钥并撤回已公布的地址"),
        "sanquan serve revoke --as lake-weather", &revoke_service);
}

}  // namespace sanquan::cli
