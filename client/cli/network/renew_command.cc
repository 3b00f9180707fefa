// `sanquan node renew-certificate`: a new certificate for the same key, which the running node loads.

#include <fmt/core.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <memory>
#include <tuple>

#include "client/cli/network/commands.h"
#include "client/cli/processes/last_run.h"
#include "client/cli/processes/node_process.h"
#include "client/lib/transaction_builder.h"
#include "client/support/patience.h"
#include "client/support/wait_notice.h"
#include "client/support/write_file.h"
#include "ledger/crypto/host_certificate.h"
#include "ledger/crypto/key_address.h"

namespace sanquan::cli {
namespace {

constexpr std::int64_t kRenewedDaySeconds = 86'400;
constexpr std::int64_t kRenewedBackdateSeconds = 3'600;  // clocks differ
constexpr auto kReloadPatience = std::chrono::seconds(120);

struct RenewFlags {
    std::string name;
    std::string host;
    std::size_t days = 3'650;
};

using ParsedCertificate = std::unique_ptr<X509, decltype(&X509_free)>;

// Null if the file holds none.
ParsedCertificate read_certificate(const fs::path& file) {
    const std::unique_ptr<BIO, decltype(&BIO_free)> source(BIO_new_file(file.c_str(), "re"),
                                                           &BIO_free);
    ParsedCertificate parsed(
        source ? PEM_read_bio_X509(source.get(), nullptr, nullptr, nullptr) : nullptr, &X509_free);
    ERR_clear_error();
    return parsed;
}

// Clients may rely on its issuer, so a self-signed certificate must not take its place.
bool is_from_an_authority(const fs::path& file) {
    const ParsedCertificate parsed = read_certificate(file);
    return parsed && X509_NAME_cmp(X509_get_subject_name(parsed.get()),
                                   X509_get_issuer_name(parsed.get())) != 0;
}

// Whether the node shows this certificate on `listen`. Nothing is sent, so the handshake need not verify it.
bool is_served(const std::string& listen, const X509* certificate) {
    const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> settings(
        SSL_CTX_new(TLS_client_method()), &SSL_CTX_free);
    const std::unique_ptr<BIO, decltype(&BIO_free_all)> link(
        settings ? BIO_new_ssl_connect(settings.get()) : nullptr, &BIO_free_all);
    SSL* session = nullptr;
    // Linux takes 0.0.0.0 and :: for this machine.
    const bool is_connected = link && BIO_get_ssl(link.get(), &session) == 1 &&
                              BIO_set_conn_hostname(link.get(), listen.c_str()) == 1 &&
                              BIO_do_connect_retry(link.get(), 2, 20) == 1;
    const X509* shown = is_connected ? SSL_get0_peer_certificate(session) : nullptr;
    ERR_clear_error();
    return shown != nullptr && certificate != nullptr && X509_cmp(shown, certificate) == 0;
}

Result<std::string> chosen_node(const fs::path& directory, const std::string& name) {
    const auto names = nodes_of(directory);
    if (name.empty() ? names.size() == 1 : std::ranges::count(names, name) == 1) {
        return name.empty() ? names.front() : name;
    }
    std::string list;
    for (const std::string& one : names) {
        list.append(" ").append(one);
    }
    return fail(Code::kBadRequest,
                names.empty()
                    ? fmt::format("{} holds no node; run this on the node's machine, with "
                                  "--profile /var/lib/sanquan for a service",
                                  directory.string())
                    : "give --name with one of:" + list);
}

// Signs all certificates before it replaces any, so that a locked key changes nothing.
Result<std::vector<fs::path>> replace_certificates(const LocalNode& node, const RenewFlags& flags,
                                                   std::int64_t now) {
    std::vector<std::pair<fs::path, Bytes>> renewed;
    for (const TlsFiles& files : node.tls) {
        if (is_from_an_authority(files.certificate)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto key,
                           open_key(files.key.string(), node.passphrase_file.string()));
        SANQUAN_TRY_ASSIGN(Bytes certificate,
                           make_host_certificate(
                               key, node.name, flags.host, now - kRenewedBackdateSeconds,
                               now + (static_cast<std::int64_t>(flags.days) * kRenewedDaySeconds)));
        renewed.emplace_back(files.certificate, std::move(certificate));
    }
    if (renewed.empty()) {
        return fail(
            Code::kBadRequest,
            "node.toml names no self-signed certificate; ask the issuing authority for a new "
            "one, put it in place and reload the node (docs/operate/install.md)");
    }
    std::vector<fs::path> replaced;
    for (const auto& [file, certificate] : renewed) {
        SANQUAN_TRY(replace_file(file, certificate));
        replaced.push_back(file);
    }
    return replaced;
}

// False if the node does not run.
Result<bool> reload_node(const fs::path& configuration, const LocalNode& node,
                         const NodeCommands& commands) {
    const auto pids = processes_of(configuration);
    for (const int pid : pids) {
        if (::kill(pid, SIGHUP) != 0) {
            return fail(Code::kIo,
                        fmt::format("the certificate is renewed, but process {0} cannot be told: "
                                    "{1}; as its user, run: kill -HUP {0}",
                                    pid, std::strerror(errno)));
        }
    }
    if (pids.empty() || node.client_listen.empty()) {
        return !pids.empty();
    }
    std::ignore = std::signal(SIGPIPE, SIG_IGN);  // the node closes connections as it reloads
    const Wait wait("waiting for the node to load the certificate", "正在等待节点加载证书");
    const ParsedCertificate expected = read_certificate(node.tls.back().certificate);
    const Poll poll(kReloadPatience, std::chrono::milliseconds(200));
    while (!is_served(node.client_listen, expected.get())) {
        if (!poll.again() || processes_of(configuration).empty()) {
            return fail(Code::kTimeout,
                        "the certificate is renewed, but the node does not show it; look for "
                        "reload_refused in its log: " +
                            commands.read_log());
        }
    }
    return true;
}

Status renew_certificate(Context& context, RenewFlags flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const std::string name, chosen_node(context.profile_dir, flags.name));
    const fs::path configuration = context.profile_dir / "nodes" / name / "node.toml";
    SANQUAN_TRY_ASSIGN(const LocalNode node, read_node_toml(configuration));
    const auto listed = std::ranges::find(profile->nodes, node.name, &client::NodeAddress::name);
    if (flags.host.empty() && listed != profile->nodes.end()) {
        flags.host = listed->host;
    }
    if (!flags.host.empty() && client::host_kind(flags.host) == client::HostKind::kInvalid) {
        return fail(Code::kBadRequest, "--host must be a DNS name or an IP address");
    }
    const NodeCommands commands(context.profile_dir, name);
    const auto now = static_cast<std::int64_t>(client::now_ms().value / 1'000);
    auto replaced = replace_certificates(node, flags, now);
    if (!replaced && replaced.error().code == Code::kKeyFileMode) {
        replaced.error().context += ". As the node's user: " + commands.renew_certificate();
    }
    SANQUAN_TRY_ASSIGN(const auto files, std::move(replaced));
    SANQUAN_TRY_ASSIGN(const bool is_loaded, reload_node(configuration, node, commands));
    std::string text;
    boost::json::array renewed;
    for (const TlsFiles& one : node.tls) {
        const std::string file = one.certificate.string();
        if (std::ranges::count(files, one.certificate) == 0) {
            text += context.say("{0} stays, because only its issuing authority can renew it.\n",
                                "{0} 保持不变，只有其签发机构才能续期。\n", file);
            continue;
        }
        renewed.emplace_back(file);
        text += context.say("{0} is renewed. Days of validity: {1}\n",
                            "{0} 已续期，有效期 {1} 天。\n", file, flags.days);
    }
    text += is_loaded
                ? std::string(context.say("The node has loaded it.\n", "节点已加载新证书。\n"))
                : context.say("The node loads it when it starts: {0}\n",
                              "节点将在启动时加载：{0}\n", commands.start());
    text += context.say(
        "The key and its pin stay the same. Give the file to programs that trust it, such as "
        "Prometheus.\n",
        "密钥及其指纹不变。请将新文件交给信任该证书的程序，如 Prometheus。\n");
    show(context,
         {{"node", name},
          {"renewed", std::move(renewed)},
          {"days", flags.days},
          {"loaded", is_loaded}},
         text);
    return {};
}

}  // namespace

void add_renew_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<RenewFlags>();
    auto* command = app.get_subcommand("node")->add_command(
        "renew-certificate",
        "Renew your node's certificate for the same key, and have the node load it",
        "为本方节点的同一密钥续期证书，并让节点加载",
        "sanquan node renew-certificate --name data-exchange");
    command->add_note(
        "The node closes its connections for a moment, so renew one validator at a time.\n",
        "节点会短暂断开连接，请逐个为验证节点续期。\n");
    command->add_options({
        {"--name", &flags->name, "Name of the node, if the folder has several",
         "节点名称（目录中有多个节点时必填）"},
        {"--host", &flags->host, "Host that the certificate names (default: as in client.toml)",
         "证书所列的主机（默认同 client.toml）"},
        {"--days", &flags->days, "Days of validity", "有效天数", from_to(1, 36'500)},
    });
    on_call(command, context, [&context, flags] { return renew_certificate(context, *flags); });
}

}  // namespace sanquan::cli
