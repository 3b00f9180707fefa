#include "client/cli/serve/host_options.h"

#include "client/seller/storage/served_files.h"
#include "client/support/shell_word.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {

void add_host_offer_options(Subcommand& command, HostFlags& flags) {
    command.add_options(
        {{"--host", &flags.is_host,
          "The service in which an exchange or a platform company delivers for other sellers",
          "交易中心或平台公司代其他卖方交付的代存服务"},
         {"--sector", &flags.sector, "With --host: the sector of a platform company's franchise",
          "配合 --host：平台公司特许经营的行业"},
         {"--portal", &flags.portal, "With --host: the https address of the members' console",
          "配合 --host：会员控制台的 https 地址"}});
}

void add_host_storage_options(Subcommand& serve, HostFlags& flags) {
    serve.add_options(
        {{"--quota", &flags.quota, "With --host: what each seller may store (default: 10GB)",
          "配合 --host：每个卖方的存储配额（默认 10GB）"},
         {"--store", &flags.store, "With --host: keep uploads in this S3 store of files.toml",
          "配合 --host：将上传的文件存入 files.toml 中的此 S3 存储"},
         {"--keep-after-leaving", &flags.keep,
          "With --host: delete files this long after their hosting has ended (default: 30d)",
          "配合 --host：代存结束后保留文件的时长（默认 30d）"}});
}

Result<seller::PublishedService> load_chosen_service(Context& context, const std::string& as,
                                                     const HostFlags& flags) {
    if (!flags.is_host &&
        !(flags.sector + flags.portal + flags.quota + flags.store + flags.keep).empty()) {
        return fail(Code::kBadRequest,
                    context.say("a host's options need --host", "代存服务的选项须与 --host 同用"));
    }
    if (!flags.portal.empty() && !flags.portal.starts_with("https://")) {
        return fail(
            Code::kBadRequest,
            context.say("--portal: write an address that begins with https://, or leave it out",
                        "--portal：请填写以 https:// 开头的地址，或省略此选项"));
    }
    SANQUAN_TRY_ASSIGN(auto service, seller::load_published_service(context, as, flags.is_host));
    if (!service.host.empty()) {
        return fail(
            Code::kHostedElsewhere,
            context.say("to stay with {0}, send it your files: `sanquan serve upload ASSET{1}`",
                        "如继续由 {0} 代存，请上传文件：`sanquan serve upload 资产{1}`",
                        service.host, flag_with("as", as)));
    }
    return service;
}

bool apply_host_offer(const HostFlags& flags, seller::PublishedService& service) {
    if (!service.offer) {
        return false;
    }
    const seller::HostOffer before = *service.offer;
    service.offer = {flags.sector.empty() ? before.sector : flags.sector,
                     flags.portal.empty() ? before.portal : flags.portal};
    return *service.offer != before;
}

Result<std::optional<seller::HostSettings>> load_host_settings(
    const Context& context, const HostFlags& flags, const std::filesystem::path& folder) {
    if (!flags.is_host) {
        return std::optional<seller::HostSettings>();
    }
    const auto quota = seller::parse_byte_count(flags.quota.empty() ? "10GB" : flags.quota);
    if (!quota) {
        return fail(Code::kBadRequest, context.say("--quota: write a size, such as 500MB or 10GB",
                                                   "--quota：请填写容量，如 500MB 或 10GB"));
    }
    const std::chrono::milliseconds keep(
        parse_duration_ms(flags.keep.empty() ? "30d" : flags.keep).value_or(0));
    if (keep < std::chrono::seconds(1)) {
        return fail(Code::kBadRequest,
                    context.say("--keep-after-leaving: write a time, such as 30d",
                                "--keep-after-leaving：请填写时长，如 30d"));
    }
    SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(folder));
    if (!flags.store.empty() && !list.stores.contains(flags.store)) {
        return fail(
            Code::kBadRequest,
            context.say("add [stores.{0}] to {1}; see docs/reference/delivery-protocol.md",
                        "请在 {1} 中添加 [stores.{0}]；见 docs/reference/delivery-protocol.md",
                        flags.store, (folder / seller::kFileListName).string()));
    }
    const seller::HostSettings settings{*quota, flags.store, keep};
    SANQUAN_TRY(seller::load_quota(folder, settings, ""));
    return std::optional(settings);
}

}  // namespace sanquan::cli
