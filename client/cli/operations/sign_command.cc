// `sanquan sign`, `cosign`, `send`: a transaction whose signers are not at one machine.
#include <boost/json/array.hpp>
#include <iostream>

#include "client/cli/operations/commands.h"
#include "client/cli/operations/document_aliases.h"
#include "client/cli/operations/operation_file.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/operations/signing_terms.h"
#include "client/cli/operations/transaction_file.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/input.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/base/limits.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct SignFlags {
    SubmitDefaults defaults;
    std::string file = "-";
    std::string chain;
    std::string out;
};

struct CosignFlags {
    std::string file;
    std::string as;
};

struct SendFlags {
    std::string raw;
    std::string wait = "sealed";
};

Status sign(Context& context, const SignFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* loaded, context.profile());
    client::Profile profile = *loaded;
    if (!flags.chain.empty()) {
        SANQUAN_TRY_ASSIGN(const Bytes id, from_hex(flags.chain));
        SANQUAN_TRY_ASSIGN(profile.chain.id, ChainId::from_bytes(id));
    }
    SANQUAN_TRY_ASSIGN(const std::string document, read_input(flags.file));
    OperationFile source(profile, signing_keys(context), flags.defaults, context.ledger_time());
    source.know_aliases(aliases_of(context));
    SANQUAN_TRY_ASSIGN(auto built, source.build_file(flags.file, document));
    SigningTerms terms(context, built.transaction);
    SANQUAN_TRY_ASSIGN(built.transaction, terms.name_sales());
    terms.print();
    SANQUAN_TRY_ASSIGN(const auto partly, sign_here(context, built.transaction, built.signers));
    if (!flags.out.empty()) {
        return write_for_signers(context, partly, flags.out);
    }
    const std::string raw = to_hex(partly.transaction.raw);
    json::array missing;
    for (const auto& organisation : partly.missing) {
        missing.push_back(json::string(organisation));
        if (!context.json) {  // beside the bytes, which may go to a file
            std::cerr << context.say("still to sign: {0}   sanquan cosign FILE --as {0}\n",
                                     "尚待签名：{0}   sanquan cosign FILE --as {0}\n",
                                     organisation);
        }
    }
    show(context,
         {{"id", partly.transaction.id.hex()}, {"raw", raw}, {"missing", std::move(missing)}},
         raw + '\n');
    return {};
}

// The transaction with the signatures of `organisation`, in the file that it came in.
Result<Transaction> cosign_file(Context& context, const CosignFlags& flags, const Chain& chain,
                                const Transaction& transaction, const std::string& organisation) {
    if (!signers_of(transaction.body).contains(organisation)) {
        return fail(Code::kSignerNotNamed, organisation + " is not a signer of this transaction");
    }
    SANQUAN_TRY_ASSIGN(const auto keys, keys_here(context)(organisation));
    if (keys.empty()) {
        return fail(Code::kNoSigningKey, organisation);
    }
    SANQUAN_TRY_ASSIGN(const auto signed_one,
                       add_signatures(client::unsigned_transaction(chain, transaction.body_bytes),
                                      transaction.signatures, keys));
    SANQUAN_TRY(replace_file(flags.file, to_hex(signed_one.raw) + "\n"));
    return decode_transaction(signed_one.raw, chain);
}

Status cosign(Context& context, const CosignFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const Bytes text,
                       read_whole_file(flags.file, 2 * limits::kTransactionBytesMax + 2));
    SANQUAN_TRY_ASSIGN(auto transaction, parse_transaction_text(text, profile->chain));
    if (!context.json) {
        const std::string terms = SigningTerms(context, transaction.body).text();
        std::cout << transaction_text(context, transaction) << terms << std::flush;
    }
    if (!flags.as.empty()) {
        SANQUAN_TRY_ASSIGN(transaction, cosign_file(context, flags, profile->chain, transaction,
                                                    profile->organisation_id(flags.as)));
    }
    SANQUAN_TRY_ASSIGN(const auto states, signer_states(context, transaction));
    const std::string missing = missing_signers(states);
    show(context, transaction_json(transaction, states),
         signatures_text(context, states) +
             (missing.empty() ? context.say("Next:\n", "下一步：\n") +
                                    command_for_signed(context, transaction.body, flags.file)
                              : context.say("still to sign: {0}\n", "尚待签名：{0}\n", missing)));
    return {};
}

Status send(Context& context, const SendFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const Bytes raw, from_hex(flags.raw));
    wire::SignedTransaction envelope;
    if (!envelope.ParseFromString(raw)) {
        return fail(Code::kBadEncoding, "not a signed transaction");
    }
    return send_transaction(context, {raw, transaction_id(profile->chain, envelope.body())},
                            flags.wait);
}

void add_sign(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<SignFlags>();
    flags->defaults.valid_ms = kCosignedValidityMs;
    auto* command = app.add_command(
        "sign", "Sign operations with local keys without sending them",
        "用本机密钥签名操作，不发送",
        "sanquan sign ops.json --as settlement-bank --also data-exchange --out redeem.tx\n"
        "  sanquan cosign redeem.tx --as data-exchange      # on the exchange's machine\n"
        "  sanquan submit redeem.tx");
    command->add_note(
        "If a signer's keys are on another machine, take the file there and run sanquan cosign.\n"
        "Collect all signatures and send it within nine minutes. If you need longer, use sanquan "
        "draft.\n",
        "签名方的密钥在其他机器上时，将文件交给该方执行 sanquan cosign。\n"
        "全部签名与发送须在九分钟内完成；需时更长者请使用账本上的待签文件。\n");
    add_document_flags(command, context, flags->defaults, flags->file);
    command->add_options({
        {"--out", &flags->out, "File for the signed transaction (default: standard output)",
         "签名结果的输出文件（默认标准输出）"},
        {"--chain", &flags->chain, "Sign for this chain id instead of the profile's",
         "以另一条链的编号代替配置中的链"},
    });
    on_call(command, context, [&context, flags] { return sign(context, *flags); });
}

void add_cosign(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<CosignFlags>();
    auto* command = app.add_command(
        "cosign", "Show a transaction that others have signed, and add your signature",
        "查看他方已签名的内容，并加上本方签名",
        "sanquan cosign redeem.tx                         # read it first\n"
        "  sanquan cosign redeem.tx --as data-exchange");
    command->add_options({
        {"file", &flags->file, "File from `sanquan sign`; your signature is added to it",
         "`sanquan sign` 生成的文件；签名写回其中", mandatory()},
        {"--as", &flags->as, "Signing organisation; omit it to only view the transaction",
         "签名机构；省略则仅显示内容"},
    });
    on_call(command, context, [&context, flags] { return cosign(context, *flags); });
}

void add_send(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<SendFlags>();
    auto* command = app.add_command(
        "send", "Send a signed transaction; it takes effect only once, however often it is sent",
        "发送已签名的内容；重复发送只生效一次",
        "sanquan send \"$(sanquan sign ops.json --as settlement-bank)\" --wait final");
    command->add_options({
        {"raw", &flags->raw, "Hexadecimal, as `sanquan sign` prints it",
         "十六进制，即 `sanquan sign` 的输出", mandatory()},
        {"--wait", &flags->wait, "Return when the transaction is admitted, final or sealed",
         "在提交已受理（admitted）、已确定（final）或已最终确认（sealed）后返回",
         one_of_words({"admitted", "final", "sealed"})},
    });
    on_call(command, context, [&context, flags] { return send(context, *flags); });
}

}  // namespace

void add_sign_commands(Subcommand& app, Context& context) {
    add_sign(app, context);
    add_cosign(app, context);
    add_send(app, context);
}

}  // namespace sanquan::cli
