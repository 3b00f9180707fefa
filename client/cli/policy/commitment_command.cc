// `sanquan commitment`: the digest of salt || data. Without a salt, anybody could find a name or an identity number by guessing.
#include <algorithm>
#include <cctype>
#include <memory>
#include <string>

#include "client/cli/policy/commands.h"
#include "client/cli/shell/command.h"
#include "client/support/file_digest.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/model/suite.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPseudonymDigits = 32;

struct CommitmentFlags {
    std::string text;
    std::string file;
    std::string salt;
    std::string expected;
    std::string suite;
};

Result<HashAlgorithm> commitment_hash(const Context& context, const CommitmentFlags& flags) {
    const auto suite = parse_suite(flags.suite);
    if (!suite) {
        return load_content_hash(context);
    }
    Chain chain;
    chain.suite = *suite;
    return chain.content_hash();
}

Result<std::string> commitment_of(const Context& context, const CommitmentFlags& flags) {
    SANQUAN_TRY_ASSIGN(const Bytes salt, parse_salt(flags.salt));
    if (flags.text.empty() == flags.file.empty()) {
        return fail(Code::kBadRequest,
                    context.say("give either --text or --file", "请给出 --text 或 --file 之一"));
    }
    SANQUAN_TRY_ASSIGN(const HashAlgorithm algorithm, commitment_hash(context, flags));
    if (flags.file.empty()) {
        return hash(algorithm, {salt, flags.text}).hex();
    }
    return load_file_digest(context, algorithm, flags.file, salt);
}

Status make_commitment(const Context& context, CommitmentFlags flags) {
    if (flags.salt.empty()) {
        flags.salt = to_hex(random_bytes(kDigestBytes));
    }
    SANQUAN_TRY_ASSIGN(const auto commitment, commitment_of(context, flags));
    std::string pseudonym = "X-P" + commitment.substr(0, kPseudonymDigits);
    std::ranges::transform(pseudonym, pseudonym.begin(), [](unsigned char letter) {
        return static_cast<char>(std::toupper(letter));
    });
    show(context, {{"commitment", commitment}, {"salt", flags.salt}, {"pseudonym", pseudonym}},
         context.say("commitment  {0}\npseudonym   {1}\nsalt        {2}\n"
                     "Keep the salt off the ledger. You need it for `sanquan commitment check`.\n",
                     "承诺值  {0}\n假名    {1}\n盐值    {2}\n"
                     "请妥善保管盐值，切勿写入账本；`sanquan commitment check` 核验时需要它。\n",
                     commitment, pseudonym, flags.salt));
    return {};
}

Status check_commitment(Context& context, const CommitmentFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto commitment, commitment_of(context, flags));
    const bool matches = commitment == flags.expected;
    context.exit = matches ? ExitCode::kOk : ExitCode::kRefused;
    show(context, {{"matches", matches}},
         matches ? context.say("The data and the salt match the commitment.\n",
                               "数据和盐值与承诺值相符。\n")
                 : context.say("The data and the salt do NOT match the commitment.\n",
                               "数据和盐值与承诺值不符。\n"));
    return {};
}

}  // namespace

void add_commitment_commands(Subcommand& app, Context& context) {
    auto* group =
        app.add_command("commitment", "Salted digests that stand for people and data on the ledger",
                        "在账本上代表个人或数据的加盐摘要");
    group->require_subcommand(1);
    auto* make =
        group->add_command("make", "Compute a commitment and a pseudonym, offline",
                           "离线计算承诺值和假名", "sanquan commitment make --text 'staff 1042'");
    auto* check =
        group->add_command("check", "Check data and its salt against a commitment, offline",
                           "离线核验数据和盐值是否与承诺值相符",
                           "sanquan commitment check COMMITMENT --salt SALT --text 'staff 1042'");
    const auto flags = std::make_shared<CommitmentFlags>();
    for (auto* command : {make, check}) {
        command->add_options({
            {"--text", &flags->text, "A text, such as a staff number", "文本，如员工编号"},
            {"--file", &flags->file, "A file of any size", "任意大小的文件"},
            {"--suite", &flags->suite,
             "standard: SHA-256; sm: SM3 (default: the profile's suite, or standard)",
             "standard：SHA-256；sm：SM3（默认与客户端配置相同；没有配置时为 standard）",
             one_of_words({"standard", "sm"})},
        });
    }
    make->add_options({{"--salt", &flags->salt, "An earlier salt (default: a new random one)",
                        "沿用的盐值（默认随机生成）"}});
    check->add_options({
        {"--salt", &flags->salt, "The commitment's salt", "该承诺值的盐值", mandatory()},
        {"commitment", &flags->expected, "The commitment", "承诺值", mandatory()},
    });
    group->footer(make->get_footer());
    on_call(make, context, [&context, flags] { return make_commitment(context, *flags); });
    on_call(check, context, [&context, flags] { return check_commitment(context, *flags); });
}

}  // namespace sanquan::cli
