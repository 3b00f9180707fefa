// What lets a person repeat a paid use after a time-out without paying twice.

#include <algorithm>
#include <memory>
#include <optional>

#include "client/cli/operations/send_transaction.h"
#include "client/support/reader.h"
#include "client/support/repeated_command.h"
#include "ledger/base/amount.h"

namespace sanquan::cli {
namespace {

std::string repeated_use(const Context& context, const wire::TransactionBody& body) {
    const wire::RecordUse& use = body.operations(0).record_use();
    const Amount amount = Amount::decode(use.paid().amount()).value_or(Amount());
    return repeated_command(
        {"right", "use"},
        {{"grant", use.grant()},
         {"action", wire::Action_Name(use.action())},
         {"purpose", use.purpose()},
         {"recipient", use.recipient()},
         {"spatial", use.spatial()},
         {"count", std::to_string(use.count())},
         {"paid", amount.to_string() + ":" + use.paid().currency()},
         {"reference", use.reference()},
         {"as", body.sender()},
         {"also", std::vector(body.cosigners().begin(), body.cosigners().end())}},
        context.profile_dir);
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
    if (body.operations_size() == 1 && !body.operations(0).record_use().reference().empty()) {
        return repeated_use(context, body);
    }
    // The ledger executes the same bytes once, under every rules version.
    return "echo " + to_hex(transaction.raw) + " | " +
           repeated_command({"submit", "-"}, {}, context.profile_dir);
}

std::string repeat_advice(const Context& context, const std::string& command) {
    return context.say(
        "The use may have been paid for. This command repeats it without paying twice:\n  {0}",
        "该次使用可能已经付款。用下面的命令重试，不会重复付款：\n  {0}", command);
}

}  // namespace sanquan::cli
