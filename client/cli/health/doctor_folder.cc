#include <fmt/core.h>
#include <openssl/bio.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <sys/stat.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <set>

#include "client/cli/health/doctor.h"
#include "client/cli/processes/last_run.h"
#include "client/cli/processes/node_process.h"
#include "client/cli/processes/node_toml.h"
#include "client/cli/queries/node_register.h"
#include "client/cli/shell/command.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "ledger/model/genesis.h"

namespace sanquan::cli {
namespace {

constexpr std::uintmax_t kDiskBytesMin = 1ULL << 30U;
constexpr std::uintmax_t kDiskBytesLow = 8ULL << 30U;
constexpr int kExpiryDays = 30;
constexpr std::size_t kCertificateBytesMax = 1U << 20U;

// Others must not read it (ledger/crypto/key_store.h refuses such files too, but only once they are needed).
void check_secret(const fs::path& file, Findings& findings) {
    struct stat info{};
    if (::stat(file.c_str(), &info) != 0) {
        findings.push_back({true,
                            file.string(),
                            {"is missing", "缺失"},
                            {"restore it from a backup", "请从备份恢复"}});
    } else if ((info.st_mode & 077U) != 0) {
        findings.push_back({true,
                            file.string(),
                            {"other users on this machine can read it", "本机其他用户可读取"},
                            {"chmod 600 " + file.string(), "chmod 600 " + file.string()}});
    }
}

void check_keys(const client::Profile& profile, Findings& findings) {
    std::error_code error;
    bool has_keys = false;
    for (fs::directory_iterator entry(profile.keys_dir, error), end; !error && entry != end;
         entry.increment(error)) {
        if (entry->path().extension() == ".pem") {
            check_secret(entry->path(), findings);
            has_keys = true;
        }
    }
    if (has_keys && !fs::exists(profile.passphrase_file, error)) {
        findings.push_back({false,
                            profile.passphrase_file.string(),
                            {"is missing, so commands ask for it", "缺失，命令将提示输入口令"},
                            {"put it back from the safe if scripts or services use these keys",
                             "如有脚本或服务使用这些密钥，请放回另行保管的副本"}});
    } else if (has_keys) {
        check_secret(profile.passphrase_file, findings);
    }
}

// The names of the nodes in the genesis file, which is checked on the way; empty without one.
std::set<std::string> check_genesis(const client::Profile& profile, Findings& findings) {
    const auto bytes = read_whole_file(profile.genesis, kGenesisBytesMax);
    const auto genesis = bytes ? decode_genesis(*bytes) : tl::unexpected(bytes.error());
    if (!genesis || genesis->chain.id != profile.chain.id) {
        findings.push_back({true,
                            profile.genesis.string(),
                            genesis ? Bilingual{"does not match the chain in client.toml",
                                                "与 client.toml 所列的链不符"}
                                    : bilingual("cannot be used: {0}", "无法使用：{0}",
                                                to_string(genesis.error())),
                            {"copy genesis.bin from another member's folder",
                             "请从其他成员的目录复制 genesis.bin"}});
        return {};
    }
    std::set<std::string> names;
    for (const auto& node : genesis->message.validators()) {
        names.insert(node.name());
    }
    for (const auto& node : genesis->message.audit_nodes()) {
        names.insert(node.name());
    }
    return names;
}

// Days until the certificate ends; nothing when it cannot be read.
std::optional<int> days_left(const fs::path& certificate) {
    const auto pem = read_whole_file(certificate, kCertificateBytesMax);
    if (!pem) {
        return std::nullopt;
    }
    const std::unique_ptr<BIO, decltype(&BIO_free)> source(
        BIO_new_mem_buf(pem->data(), static_cast<int>(pem->size())), &BIO_free);
    const std::unique_ptr<X509, decltype(&X509_free)> parsed(
        PEM_read_bio_X509(source.get(), nullptr, nullptr, nullptr), &X509_free);
    int days = 0;
    int seconds = 0;
    if (parsed == nullptr ||
        ASN1_TIME_diff(&days, &seconds, nullptr, X509_get0_notAfter(parsed.get())) != 1) {
        return std::nullopt;
    }
    return seconds < 0 ? days - 1 : days;
}

void check_certificate(const fs::path& certificate, const NodeCommands& commands,
                       Findings& findings) {
    const auto days = days_left(certificate);
    if (days && *days >= kExpiryDays) {
        return;
    }
    const Bilingual action = {commands.renew_certificate(), commands.renew_certificate()};
    const std::string file = certificate.string();
    if (!days) {
        findings.push_back({true, file, {"is not a certificate", "不是证书"}, action});
    } else if (*days < 0) {
        findings.push_back({true, file, {"the certificate has expired", "证书已过期"}, action});
    } else {
        findings.push_back(
            {false, file,
             bilingual("the certificate expires in {0} days", "证书将在 {0} 天后到期", *days),
             action});
    }
}

void check_disk(const LocalNode& node, Findings& findings) {
    std::error_code error;
    const fs::path place =
        fs::exists(node.data_dir, error) ? node.data_dir : node.data_dir.parent_path();
    const auto space = fs::space(place, error);
    if (error || space.available >= kDiskBytesLow) {
        return;
    }
    findings.push_back({space.available < kDiskBytesMin,
                        place.string(),
                        bilingual("{0} MiB are left on the disk; a node that cannot write stops",
                                  "磁盘仅剩 {0} MiB；节点无法写入时会停止", space.available >> 20U),
                        {"free some disk space or move data_dir, but delete neither its files nor "
                         "an archive's backups",
                         "请腾出空间或迁移 data_dir，但勿删除其中的文件或归档节点的备份"}});
}

void check_peers(const LocalNode& node, const std::set<std::string>& listed, Findings& findings) {
    for (const auto& peer : node.peers) {
        if (!listed.contains(peer.name)) {
            findings.push_back(
                {false,
                 node.name,
                 bilingual("its [[peers]] name '{0}', which is ignored because the ledger does not "
                           "list it",
                           "其 [[peers]] 中的 '{0}' 未在账本登记，不会被使用", peer.name),
                 {"correct the name, or wait until the leading group has admitted it",
                  "请更正名称，或等待领导小组准入"}});
        }
    }
}

}  // namespace

Findings check_folder(Context& context, const std::vector<NodeState>& states) {
    Findings findings;
    const auto profile = context.profile();
    if (!profile) {
        return findings;
    }
    check_keys(**profile, findings);
    std::set<std::string> listed = check_genesis(**profile, findings);
    auto ledger = open_ledger(context, "");
    const auto nodes = ledger ? read_node_register(*ledger) : tl::unexpected(ledger.error());
    for (const auto& node : nodes ? nodes->nodes : std::vector<ListedNode>()) {
        listed.insert(node.name);
    }
    const fs::path& directory = context.profile_dir;
    for (const auto& name : nodes_of(directory)) {
        const fs::path file = directory / "nodes" / name / "node.toml";
        const auto node = read_node_toml(file);
        if (!node) {
            const std::string why = to_string(node.error());
            findings.push_back({true, name, {why, why}, {"correct the file", "请更正该文件"}});
            continue;
        }
        for (const auto& secret : node->secrets) {
            check_secret(secret, findings);
        }
        for (const TlsFiles& files : node->tls) {
            check_certificate(files.certificate, NodeCommands(directory, name), findings);
        }
        check_disk(*node, findings);
        if (!listed.empty()) {
            check_peers(*node, listed, findings);
        }
        const auto state = std::find_if(states.begin(), states.end(), [&](const auto& one) {
            return one.address.name == node->name;
        });
        if (state != states.end() && !state->answered) {
            findings.push_back(explain_silence(directory, name, *node, *state, states));
        }
    }
    return findings;
}

}  // namespace sanquan::cli
