#include "client/cli/shell/key_choice.h"

#include "client/cli/shell/command.h"
#include "ledger/crypto/key_address.h"
#include "ledger/crypto/tls_key.h"
#include "ledger/model/suite.h"

namespace sanquan::cli {
namespace {

std::string device_unless_file(const std::string& device) { return device == "file" ? "" : device; }

client::KeySource chosen_source(const KeyChoice& choice, const std::string& address, Suite suite) {
    return {parse_key_algorithm(choice.algorithm).value_or(key_algorithm(suite)),
            device_unless_file(choice.device), address, suite};
}

std::string tls_device_of(const KeyChoice& choice) {
    if (!choice.tls_device.empty()) {
        return choice.tls_device;
    }
    return choice.device.starts_with("program:") ? "" : choice.device;
}

}  // namespace

client::KeySource KeyChoice::for_organisation(Suite suite) const {
    return chosen_source(*this, organisation_key, suite);
}

client::KeySource KeyChoice::for_signing(Suite suite) const {
    return chosen_source(*this, signing_key, suite);
}

Result<SigningKey> obtain_tls_key(const KeyChoice& choice, const std::string& name) {
    // P-256 rather than Ed25519: browsers that open the console know no other.
    const client::KeySource source{KeyAlgorithm::kEcdsaP256,
                                   device_unless_file(tls_device_of(choice)), choice.tls_key};
    if (source.device.starts_with("program:")) {
        return fail(Code::kDeviceUnsupported, "--tls-device takes a pkcs11: address, or file");
    }
    SANQUAN_TRY_ASSIGN(auto key, client::obtain_key(source, name));
    SANQUAN_TRY(tls_key_of(key));
    return key;
}

Status check_stays_in_device(const Context& context, const std::filesystem::path& file,
                             const KeyChoice& choice, bool is_tls) {
    const std::string chosen =
        is_tls ? tls_device_of(choice) + choice.tls_key : choice.device + choice.signing_key;
    // Only an address file opens without a passphrase.
    if (!chosen.empty() ||
        (!is_device_address(file.string()) && !open_key(file.string(), /*passphrase_file=*/""))) {
        return {};
    }
    return fail(Code::kBadRequest,
                context.say("the present key is in a device; add {0} ADDRESS, or {0} "
                            "file for a key file",
                            "现有密钥保存在设备中；请加上 {0} 地址，或用 {0} file 改用密钥文件",
                            is_tls && !choice.device.empty() ? "--tls-device" : "--device"));
}

void add_device_options(Subcommand& command, const Context& context, KeyChoice& choice) {
    command
        .add_option("--device", choice.device,
                    context.say("Generate new keys in this device, such as "
                                "'pkcs11:token=NAME?pin-source=/FILE' (default: file)",
                                "在此设备中生成新密钥，如 'pkcs11:token=名称?pin-source=/文件'"
                                "（默认为 file，即密钥文件）"))
        ->option_text("ADDRESS");
    command.add_options({{"--algorithm", &choice.algorithm,
                          "Algorithm of new keys other than TLS keys (default: the network's)",
                          "新密钥的算法，TLS 密钥除外（默认随本网络）",
                          one_of_words({"ed25519", "sm2", "ecdsa-p256"})}});
}

void add_organisation_key_option(Subcommand& command, const Context& context, KeyChoice& choice) {
    command
        .add_option("--key", choice.organisation_key,
                    context.say("The organisation's key, if a device holds it already",
                                "设备中已有的机构密钥"))
        ->option_text("ADDRESS");
}

void add_server_key_options(Subcommand& command, const Context& context, KeyChoice& choice,
                            const std::string& signing_option) {
    command
        .add_option(
            "--tls-device", choice.tls_device,
            context.say("Generate the TLS key in this token, or write file (default: "
                        "--device if that is a token)",
                        "在此令牌中生成 TLS 密钥，或填 file（--device 为令牌时默认与其相同）"))
        ->option_text("ADDRESS");
    command
        .add_option(
            signing_option, choice.signing_key,
            context.say("Take this key, which a device holds already", "使用设备中已有的此密钥"))
        ->option_text("ADDRESS");
    command
        .add_option("--tls-key", choice.tls_key,
                    context.say("Take this P-256 key, which a token holds already",
                                "使用令牌中已有的此 P-256 密钥"))
        ->option_text("ADDRESS")
        ->excludes("--tls-device");
}

}  // namespace sanquan::cli
