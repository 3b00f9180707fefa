// `sanquan serve`: its options, and the keys of a first start.
#include <chrono>
#include <memory>

#include "client/cli/serve/access_log.h"
#include "client/cli/serve/commands.h"
#include "client/cli/serve/host_options.h"
#include "client/cli/serve/service_changes.h"
#include "client/seller/service.h"
#include "client/seller/service_keys.h"
#include "client/seller/storage/served_files.h"
#include "client/support/free_ports.h"
#include "client/support/shell_word.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

struct ServeFlags {
    std::string as;
    std::string address;
    std::string listen;
    std::string watch;
    std::string metrics;
    std::uint32_t downloads_per_buyer = 64;
    std::string claim_every = "5s";
    std::uint32_t claim_calls = 10'000;
    bool keeps_no_copies = false;
    std::string check_every = "7d";
    std::string check_rate = "16MB";
    HostFlags host;
    KeyChoice keys;  // for the first start
};

// Keys that exist stay, so an option that asks for a device must not pass for having been followed.
Status check_as_chosen(const Context& context, const ServeFlags& flags,
                       const seller::ServiceKeys& keys) {
    const auto is_met = [](const std::string& device, const std::string& address,
                           const SigningKey& key) {
        return key.device() || (address.empty() && (device.empty() || device == "file"));
    };
    if (is_met(flags.keys.device, flags.keys.signing_key, keys.delivery) &&
        is_met(flags.keys.tls_device, flags.keys.tls_key, keys.tls)) {
        return {};
    }
    return fail(Code::kBadRequest,
                context.say("the service has key files already; replace them with `sanquan serve "
                            "rotate --device ADDRESS{0}`",
                            "该服务已有密钥文件；可用 `sanquan serve rotate --device 地址{0}` 更换",
                            flags.host.word() + flag_with("as", flags.as)));
}

// Publishes whatever is missing, and returns the keys that the ledger then lists.
Result<seller::ServiceKeys> open_service_keys(Context& context, const ServeFlags& flags,
                                              const std::filesystem::path& folder,
                                              seller::PublishedService& service) {
    SANQUAN_TRY_ASSIGN(auto keys, seller::load_service_keys(folder, service));
    const bool has_new_offer = apply_host_offer(flags.host, service);
    if (keys) {
        SANQUAN_TRY(check_as_chosen(context, flags, *keys));
        if (has_new_offer || (!flags.address.empty() && flags.address != service.address)) {
            service.address = flags.address.empty() ? service.address : flags.address;
            SANQUAN_TRY(publish_service_address(context, service));
        }
        return *std::move(keys);
    }
    if (!service.address.empty() && service.offer) {
        return fail(Code::kServiceElsewhere,
                    context.say("the keys of the host at {0} are not in {1}, or were revoked; "
                                "`sanquan serve rotate --host{2}` replaces them",
                                "{0} 处代存服务的密钥不在 {1} 中，或已被吊销；可用 `sanquan serve "
                                "rotate --host{2}` 更换",
                                service.address, folder.string(), flag_with("as", flags.as)));
    }
    // A trial on the seller's laptop must not take over from its real server.
    if (!service.address.empty()) {
        return fail(
            Code::kServiceElsewhere,
            context.say(
                "the keys of the service at {0} are not in {1}, or were revoked; "
                "`sanquan serve rotate{2}` replaces them. If you have lost that folder, run "
                "`sanquan serve rebuild DATA_FOLDER --new-keys{2}`",
                "{0} 处服务的密钥不在 {1} 中，或已被吊销；可用 `sanquan serve rotate{2}` 更换。"
                "如该目录已丢失，请运行 `sanquan serve rebuild 数据目录 --new-keys{2}`",
                service.address, folder.string(), flags.host.word() + flag_with("as", flags.as)));
    }
    std::string address = flags.address.empty() ? flags.listen : flags.address;
    if (address.empty()) {
        SANQUAN_TRY_ASSIGN(const auto ports, free_ports("127.0.0.1", 1));
        address = client::host_port("127.0.0.1", std::to_string(ports.front()));
    }
    SANQUAN_TRY(replace_service_keys(context, folder, service, address, flags.keys));
    SANQUAN_TRY_ASSIGN(service, seller::load_published_service(context, service.seller,
                                                               service.offer.has_value()));
    SANQUAN_TRY_ASSIGN(keys, seller::load_service_keys(folder, service));
    if (!keys) {
        return fail(Code::kBadAnswer, context.say("the node does not list the new keys yet; run "
                                                  "this command again",
                                                  "节点尚未列出新密钥，请重新运行本命令"));
    }
    return *std::move(keys);
}

Result<seller::ServicePlaces> chosen_places(const Context& context, const ServeFlags& flags,
                                            const std::string& address) {
    const auto published = client::parse_host_port(address);
    if (!published) {
        return fail(Code::kBadRequest, "--address HOST:PORT");
    }
    seller::ServicePlaces places{*published, client::parse_host_port(flags.listen),
                                 client::parse_host_port(flags.watch),
                                 client::parse_host_port(flags.metrics)};
    if (places.is_behind_proxy() && !places.metrics) {
        context.warn(
            context.say("Through a proxy on this machine, visitors may read /metrics. Move them "
                        "with --metrics 127.0.0.1:PORT.",
                        "如代理与本服务在同一台机器上，访客可能读到 /metrics。可用 --metrics "
                        "127.0.0.1:端口 将其移至单独的端口。"));
    }
    return places;
}

// A spare must take over while the ledger is away, too. It then sends nothing until the ledger is back.
Status refresh_spare(Context& context, seller::PublishedService& service, client::HostPort& place) {
    const auto present =
        seller::load_published_service(context, service.seller, service.offer.has_value())
            .value_or(service);
    if (present.tls_pin != service.tls_pin) {
        return fail(Code::kServiceElsewhere,
                    context.say("the keys were revoked while this copy stood by; copy the new keys "
                                "here, and start it again",
                                "本实例待命期间，密钥已被吊销；请将新密钥复制到本机后重新启动"));
    }
    service = present;
    place = client::parse_host_port(service.address).value_or(place);
    return {};
}

Result<seller::StockSettings> chosen_stock_check(const Context& context, const ServeFlags& flags) {
    constexpr std::uint64_t kYearMs = 366ULL * 86'400'000;
    const std::uint64_t every_ms = parse_duration_ms(flags.check_every).value_or(0);
    if (every_ms < 1'000 || every_ms > kYearMs) {
        return fail(Code::kBadRequest, context.say("--check-every: write a time from 1s to 366d",
                                                   "--check-every：请填写 1s 至 366d 的时长"));
    }
    const std::uint64_t rate = seller::parse_byte_count(flags.check_rate).value_or(0);
    if (rate < (64U << 10U)) {
        return fail(Code::kBadRequest,
                    context.say("--check-rate: write at least 64KB, such as 16MB",
                                "--check-rate：请填写不小于 64KB 的容量，如 16MB"));
    }
    return seller::StockSettings{std::chrono::milliseconds(every_ms), rate};
}

Status run_serve(Context& context, const ServeFlags& flags) {
    if (flags.as.empty()) {
        return fail(Code::kBadRequest, context.say("name the seller: sanquan serve --as SELLER",
                                                   "请指定卖方：sanquan serve --as 卖方"));
    }
    SANQUAN_TRY_ASSIGN(const auto stock, chosen_stock_check(context, flags));
    SANQUAN_TRY_ASSIGN(auto published, load_chosen_service(context, flags.as, flags.host));
    SANQUAN_TRY_ASSIGN(const auto own, seller::service_folder(context, published.seller));
    const auto folder = published.folder_in(own);
    SANQUAN_TRY(make_private_folder(own));
    const auto held = seller::hold_folder(folder);
    if (!held && held.error().code == Code::kAddressInUse) {
        return fail(Code::kAddressInUse,
                    context.say("`sanquan serve` is already running from {0}",
                                "`sanquan serve` 已在 {0} 运行", folder.string()));
    }
    if (!held) {
        return tl::unexpected(held.error());
    }
    SANQUAN_TRY_ASSIGN(const auto host, load_host_settings(context, flags.host, folder));
    SANQUAN_TRY_ASSIGN(auto keys, open_service_keys(context, flags, folder, published));
    SANQUAN_TRY_ASSIGN(const auto places, chosen_places(context, flags, published.address));
    SANQUAN_TRY_ASSIGN(auto ledger, seller::load_ledger_link_settings(context, published.seller));
    ledger.is_host = host.has_value();
    const std::chrono::milliseconds claim_interval(
        parse_duration_ms(flags.claim_every).value_or(0));
    const seller::ServiceSettings settings{
        .ledger = ledger,
        .keys = std::move(keys),
        .places = places,
        .downloads_per_buyer = flags.downloads_per_buyer,
        .claims = {claim_interval, flags.claim_calls},
        .keeps_copies = !flags.keeps_no_copies,
        .refresh =
            [&](client::HostPort& place) { return refresh_spare(context, published, place); },
        .host = host,
        .stock = stock};
    AccessLog log(context, flags.as, published);
    Status served = seller::run_service(*held, settings, log);
    if (!served && served.error().code == Code::kAddressInUse &&
        !served.error().context.starts_with("--metrics")) {
        served.error().context +=
            context.say("; publish another with --address HOST:PORT, or give --listen",
                        "；请用 --address 主机:端口 公布其他地址，或指定 --listen");
    }
    return served;
}

void add_claim_options(Subcommand& serve, const Context& context, ServeFlags& flags) {
    const auto problem = [&context](const std::string& text) -> std::string {
        constexpr std::uint64_t kIntervalMsMax = 86'400'000;
        const std::uint64_t interval_ms = parse_duration_ms(text).value_or(0);
        return interval_ms > 0 && interval_ms <= kIntervalMsMax
                   ? ""
                   : context.say("write a time of at most a day, such as 5s",
                                 "请填写不超过一天的时长，如 5s");
    };
    serve
        .add_option("--claim-every", flags.claim_every,
                    context.say("Claim paid calls after this time", "每隔此时长结算一次调用费"))
        ->check(problem, "DURATION");
    serve.add_options(
        {{"--claim-calls", &flags.claim_calls, "Claim earlier if a meter has this many calls",
          "某计量账户积累到此调用次数时提前结算", from_to(1U, 1'000'000'000U)}});
}

}  // namespace

Option* add_host_port_option(Subcommand& command, const Context& context, const std::string& name,
                             std::string& value, const std::string& about) {
    const auto problem = [&context](const std::string& text) -> std::string {
        return client::parse_host_port(text)
                   ? ""
                   : context.say("write HOST:PORT, such as data.example.org:8443",
                                 "请写作 主机:端口，如 data.example.org:8443");
    };
    return command.add_option(name, value, about)->check(problem, "HOST:PORT");
}

void add_serve_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ServeFlags>();
    auto* serve =
        app.add_command("serve", "Deliver your files and API calls to those whom the ledger allows",
                        "向账本许可的买方交付文件、提供接口调用",
                        "sanquan serve --as lake-weather\n"
                        "  sanquan serve --address data.example.org:8443 --as lake-weather");
    serve->add_options({{"--as", &flags->as, "The seller", "卖方"}});
    add_host_port_option(*serve, context, "--address", flags->address,
                         context.say("Publish this address for buyers (default: the published "
                                     "one, or at first a free port on 127.0.0.1)",
                                     "向买方公布此地址（默认沿用已公布的地址；首次运行时为 "
                                     "127.0.0.1 上的空闲端口）"));
    add_host_port_option(
        *serve, context, "--listen", flags->listen,
        context.say("Listen here, if a router or proxy holds the published address",
                    "已公布的地址属于路由器或代理时，改在此处监听"));
    add_host_port_option(
        *serve, context, "--metrics", flags->metrics,
        context.say("Serve /metrics only here, in plain HTTP, with /healthz and /readyz",
                    "只在此处以 HTTP 提供 /metrics，并提供 /healthz 与 /readyz"));
    add_host_port_option(
        *serve, context, "--watch", flags->watch,
        context.say("Stand by while another copy answers here (default: the published address)",
                    "另一实例在此地址应答时保持待命（默认为已公布的地址）"));
    serve->add_options(
        {{"--downloads-per-buyer", &flags->downloads_per_buyer,
          "Downloads that one buyer may run at once", "每个买方可同时进行的下载数",
          from_to(1U, 1'024U)},
         {"--no-copies", &flags->keeps_no_copies,
          "Keep no copies of sold files; you must then never change one",
          "不保存已售文件的副本；此时不得改动这些文件"},
         {"--check-every", &flags->check_every, "Read each file in full this often, to find damage",
          "每隔此时长完整读取各文件一次，以发现损坏"},
         {"--check-rate", &flags->check_rate, "The most that this check reads in a second",
          "该检查每秒最多读取的数据量"}});
    add_host_offer_options(*serve, flags->host);
    add_host_storage_options(*serve, flags->host);
    add_claim_options(*serve, context, *flags);
    add_device_options(*serve, context, flags->keys);
    add_server_key_options(*serve, context, flags->keys, "--delivery-key");
    const auto has_run = std::make_shared<bool>(false);
    add_service_key_commands(*serve, context, *has_run);
    add_clean_command(*serve, context, *has_run);
    add_rebuild_command(*serve, context, *has_run);
    add_upload_command(*serve, context, *has_run);
    // The parser calls this after a subcommand too.
    on_call(serve, context, [&context, flags, has_run] {
        return *has_run ? Status() : run_serve(context, *flags);
    });
}

}  // namespace sanquan::cli
