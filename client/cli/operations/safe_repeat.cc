// What lets a person repeat a paid use after a time-out without paying twice.

#include <algorithm>
#include <memory>
#include <optional>

#include "client/cli/operations/send_transaction.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "ledger/base/amount.h"

namespace sanquan::cli {
namespace {

std::string use_arguments(const wire::TransactionBody& body) {
    const wire::RecordUse& use = body.operations(0).record_use();
    const Amount amount = Amount::decode(use.paid().amount()).value_or(Amount());
    std::string text =
        " right use" + flag_with("grant", use.grant()) +
        flag_with("action", wire::Action_Name(use.action())) + flag_with("purpose", use.purpose()) +
        flag_with("recipient", use.recipient()) + flag_with("spatial", use.spatial()) +
        flag_with("count", std::to_string(use.count())) +
        flag_with("paid", amount.to_string() + ":" + use.paid().currency()) +
        flag_with("reference", use.reference()) + flag_with("as", body.sender());
    for (const std::string& cosigner : body.cosigners()) {
        text += flag_with("also", cosigner);
    }
    return text;
}

}  // namespace

client::RulesOf rules_of_ledger(Context& context) {
    return [&context, known = std::make_shared<std::optional<RulesVersion>>()] {
        if (!*known) {
            auto ledger = open_ledger(context, "");
            *known = ledger ? ledger->rules() : client::kRulesUnknown;
        }
        return **known;
    };
}

std::string repeat_command(const Context& context, const client::SignedTransaction& transaction) {
    wire::SignedTransaction envelope;
    wire::TransactionBody body;
    if (!envelope.ParseFromString(transaction.raw) || !body.ParseFromString(envelope.body()) ||
        std::none_of(body.operations().begin(), body.operations().end(),
                     [](const auto& operation) { return operation.record_use().has_paid(); })) {
        return {};
    }
    const std::string program =
        "sanquan" +
        flag_with("profile", context.profile_dir == "." ? "" : context.profile_dir.string());
    if (body.operations_size() == 1 && !body.operations(0).record_use().reference().empty()) {
        return program + use_arguments(body);
    }
    // The ledger executes the same bytes once, under every rules version.
    return "echo " + to_hex(transaction.raw) + " | " + program + " submit -";
}

std::string repeat_advice(const Context& context, const std::string& command) {
    return context.say(
        "The use may have been paid for. This command repeats it without paying twice:\n  {0}",
        "该次使用可能已经付款。用下面的命令重试，不会重复付款：\n  {0}", command);
}

}  // namespace sanquan::cli
