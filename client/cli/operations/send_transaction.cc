#include "client/cli/operations/send_transaction.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/api/answers.h"
#include "client/cli/operations/signing_terms.h"
#include "client/cli/shell/receipt_text.h"
#include "client/lib/ledger_client.h"
#include "client/support/aliases.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"
#include "client/support/write_file.h"
#include "ledger/model/transaction.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

std::string joined(const std::vector<std::string>& words) {
    std::string text;
    for (const auto& word : words) {
        text += (text.empty() ? "" : ", ") + word;
    }
    return text;
}

// Only for choosing what to print; empty if the bytes are not a transaction.
wire::TransactionBody body_of(const client::SignedTransaction& transaction) {
    wire::SignedTransaction envelope;
    wire::TransactionBody body;
    return envelope.ParseFromString(transaction.raw) && body.ParseFromString(envelope.body())
               ? body
               : wire::TransactionBody();
}

// The receipt of a revocation names only the key that remains.
std::string revoked_keys_text(const Context& context, const wire::TransactionBody& body) {
    std::string text;
    for (const auto& operation : body.operations()) {
        if (operation.has_revoke_node_key()) {
            text += context.say("  revoked TLS key: {0}\n", "  已吊销的 TLS 密钥：{0}\n",
                                to_hex(operation.revoke_node_key().tls_key()));
        }
    }
    return text;
}

}  // namespace

void add_send_flags(Subcommand* command, SendOptions& options) {
    command->add_options({
        {"--as", &options.as, "Sending organisation (alias or id)", "发送方机构（别名或编号）",
         mandatory()},
        // one each time: names of nodes may come next
        {"--also", &options.also, "Other organisations that cosign", "共同签名的其他机构",
         one_value_each()},
        {"--wait", &options.wait, "Return when the transaction is admitted, final or sealed",
         "在提交已受理（admitted）、已确定（final）或已最终确认（sealed）后返回",
         one_of_words({"admitted", "final", "sealed"})},
        {"--out", &options.out,
         "Write the transaction to this file instead of sending it, for signers on other machines "
         "(sanquan cosign)",
         "不发送，写入该文件，供其他机器上的签名方使用（sanquan cosign）"},
    });
}

Result<PartlySigned> sign_here(Context& context, const client::UnsignedTransaction& transaction,
                               const std::vector<std::string>& signers) {
    const auto keys_of = keys_here(context);
    PartlySigned partly;
    SigningKeys keys;
    for (const auto& organisation : signers) {
        SANQUAN_TRY_ASSIGN(const auto own, keys_of(organisation));
        if (own.empty()) {
            partly.missing.push_back(organisation);
        }
        keys.insert(keys.end(), own.begin(), own.end());
    }
    if (keys.empty()) {
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        return fail(Code::kNoSigningKey,
                    joined(signers) + ": no key in " + profile->keys_dir.string());
    }
    SANQUAN_TRY_ASSIGN(partly.transaction, client::sign_transaction(transaction, keys));
    return partly;
}

Result<client::SignedTransaction> sign_whole(Context& context,
                                             const client::UnsignedTransaction& transaction,
                                             const std::vector<std::string>& signers) {
    SANQUAN_TRY_ASSIGN(auto partly, sign_here(context, transaction, signers));
    if (!partly.missing.empty()) {
        return fail(Code::kNoSigningKey,
                    joined(partly.missing) +
                        ": no key here; if it is on another machine, write a file with --out (this "
                        "command, or `sanquan sign`) and run `sanquan cosign FILE` there");
    }
    return std::move(partly.transaction);
}

std::string command_for_signed(const Context& context, const wire::TransactionBody& body,
                               const std::string& file) {
    if (std::any_of(body.operations().begin(), body.operations().end(),
                    [](const auto& one) { return one.has_restart_ledger(); })) {
        return context.say(
            "  start every validator with: sanquan-node --config FILE --restart-order {0}\n",
            "  请这样启动每个验证节点：sanquan-node --config FILE --restart-order {0}\n", file);
    }
    return "  sanquan submit " + file + '\n';
}

Status write_for_signers(Context& context, const PartlySigned& partly,
                         const std::filesystem::path& file) {
    SANQUAN_TRY(replace_file(file, to_hex(partly.transaction.raw) + "\n"));
    json::array missing;
    for (const auto& organisation : partly.missing) {
        missing.push_back(json::string(organisation));
    }
    const std::string next =
        partly.missing.empty()
            ? command_for_signed(context, body_of(partly.transaction), file.string())
            : context.say(
                  "  still to sign: {0}; on their machines:\n  sanquan cosign {1} --as {2}\n",
                  "  尚待签名：{0}；在其机器上执行：\n  sanquan cosign {1} --as {2}\n",
                  joined(partly.missing), file.string(), partly.missing.front());
    show(context,
         {{"id", partly.transaction.id.hex()},
          {"file", file.string()},
          {"missing", std::move(missing)}},
         file.string() + '\n' + next);
    return {};
}

Status send_transaction(Context& context, const client::SignedTransaction& transaction,
                        const std::string& wait, std::chrono::milliseconds timeout,
                        const RemarkOn& remark) {
    SANQUAN_TRY_ASSIGN(const auto stage, client::parse_stage(wait));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    auto submitted = ledger.submit(transaction, stage, timeout);
    if (!submitted && info(submitted.error().code).group == CodeGroup::kOperating) {
        if (const std::string repeat = repeat_command(context, transaction); !repeat.empty()) {
            submitted.error().context += '\n' + repeat_advice(context, repeat);
        }
    }
    SANQUAN_TRY_ASSIGN(auto answer, std::move(submitted));
    std::string text = receipt_text(context, answer.body);
    if (answer.stage != "admitted" && answer.accepted) {
        text += revoked_keys_text(context, body_of(transaction));
        if (const auto outcome = api::Outcome::read(answer.body);
            remark && outcome && !outcome->receipt().results().empty()) {
            const Remark added = remark(outcome->receipt().results().front().subject());
            answer.body.insert(added.members.begin(), added.members.end());
            text += added.text;
        }
    }
    show(context, answer.body, text);
    if (answer.stage != "admitted" && !answer.accepted) {
        context.exit = ExitCode::kRefused;
    }
    return {};
}

Status send_operation(Context& context, wire::Operation operation, const SendOptions& options) {
    return send_operations(context, {std::move(operation)}, options);
}

Status send_operations(Context& context, std::vector<wire::Operation> operations,
                       const SendOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    std::vector<std::string> signers = {profile->organisation_id(options.as)};
    for (const auto& organisation : options.also) {
        SANQUAN_TRY_ASSIGN(const std::string cosigner, organisation_named(context, organisation));
        signers.push_back(cosigner);
    }
    client::TransactionBuilder builder(profile->chain, signers.front());
    for (const auto& organisation : signers) {
        builder.cosigner(organisation);
    }
    if (!options.out.empty()) {
        builder.valid_until({context.ledger_time().value + kCosignedValidityMs});
    }
    builder.ledger_time(context.ledger_time()).rules(rules_of_ledger(context));
    builder.mode(operations.size() > 1 ? wire::ATOMIC : wire::INDEPENDENT);
    for (auto& operation : operations) {
        builder.add(std::move(operation));
    }
    SANQUAN_TRY_ASSIGN(const auto built, builder.build());
    SigningTerms terms(context, built);
    SANQUAN_TRY_ASSIGN(const auto transaction, terms.name_sales());
    terms.print();
    if (!options.out.empty()) {
        SANQUAN_TRY_ASSIGN(const auto partly, sign_here(context, transaction, signers));
        return write_for_signers(context, partly, options.out);
    }
    SANQUAN_TRY_ASSIGN(const auto whole, sign_whole(context, transaction, signers));
    return send_transaction(context, whole, options.wait, kSendTimeout, options.remark);
}

}  // namespace sanquan::cli
