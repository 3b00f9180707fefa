#include "client/cli/operations/transaction_file.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <iostream>

#include "client/api/answers.h"
#include "client/cli/operations/operation_table.h"
#include "client/cli/shell/record_text.h"
#include "client/lib/ledger_client.h"
#include "client/lib/signing_check.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"
#include "ledger/crypto/signature.h"
#include "ledger/model/genesis.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::string_view kBlanks = " \t\r\n";

std::string_view trimmed(std::string_view text) {
    const auto first = text.find_first_not_of(kBlanks);
    return first == std::string_view::npos
               ? std::string_view()
               : text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
}

std::vector<std::string> signers_in_order(const wire::TransactionBody& body) {
    std::vector<std::string> signers = {body.sender()};
    signers.insert(signers.end(), body.cosigners().begin(), body.cosigners().end());
    return signers;
}

std::uint64_t threshold_of(const api::Organisation& register_entry) {
    return std::max<std::uint64_t>(register_entry.organisation().threshold(), 1);
}

void add_key(const wire::PublicKey& listed, std::vector<PublicKey>& keys) {
    if (auto key = from_wire(listed)) {
        keys.push_back(std::move(*key));
    }
}

// The keys that count toward the threshold, or with `alone` the employees' keys that stand for all of it.
std::vector<PublicKey> live_keys(const api::Organisation& register_entry, TimeMs now, bool alone) {
    std::vector<PublicKey> keys;
    const auto live = live_key_ids(register_entry, now);
    const auto add = [&](const auto& record, bool signs_alone) {
        wire::PublicKey key;
        if (live.contains(record.key_id()) && signs_alone == alone &&
            read_record(record.key().json(), key)) {
            add_key(key, keys);
        }
    };
    for (const api::HeldKey& record : register_entry.keys()) {
        add(record, false);
    }
    for (const api::TeamKey& record : register_entry.team_keys()) {
        add(record, record.signs_alone());
    }
    return keys;
}

// Without a register one knows the keys that are here, and those of genesis.
Result<std::vector<PublicKey>> known_keys(Context& context, const std::string& organisation) {
    SANQUAN_TRY_ASSIGN(const auto here, keys_here(context)(organisation));
    std::vector<PublicKey> keys;
    for (const auto* key : here) {
        keys.push_back(key->public_key());
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const auto file = read_whole_file(profile->genesis, kGenesisBytesMax);
    const auto genesis = file ? decode_genesis(*file) : tl::unexpected(file.error());
    if (genesis && genesis->chain.id == profile->chain.id) {
        for (const auto& entry : genesis->message.organisations()) {
            for (const auto& key : entry.keys()) {
                if (entry.id() == organisation) {
                    add_key(key, keys);
                }
            }
        }
    }
    return keys;
}

bool is_by(const wire::Signature& signature, const std::vector<PublicKey>& keys,
           const Bytes& message) {
    return std::any_of(keys.begin(), keys.end(), [&](const PublicKey& key) {
        return key.id().bytes() == signature.key_id() &&
               verify(key, message, signature.signature()).has_value();
    });
}

// What the operation does, in words, where a command of its own says it.
std::string about(const Context& context, std::string_view operation) {
    for (const OperationGroup& group : operation_groups()) {
        for (const OperationEntry& entry : group.entries) {
            if (entry.sample.operation == operation) {
                return context.say(entry.about, entry.about_zh);
            }
        }
    }
    return {};
}

}  // namespace

std::string operation_text(const Context& context, const wire::Operation& operation, int number) {
    std::string text;
    for (const auto& member : to_json(operation)) {
        text.append("  [").append(std::to_string(number)).append("] ");
        text.append(paint(context, 'b', field_label(context, member.key()))).append("  ");
        text.append(about(context, member.key()))
            .append("\n")
            .append(record_text(context, member.value(), 6));
    }
    return text;
}

Result<Transaction> parse_transaction_text(std::string_view text, const Chain& chain) {
    const auto raw = from_hex(trimmed(text));
    return raw ? decode_transaction(*raw, chain)
               : fail(Code::kBadHex, "this is not a transaction from `sanquan sign`");
}

bool is_transaction_text(std::string_view text) {
    const auto content = trimmed(text);
    return !content.empty() &&
           content.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

Result<std::vector<SignerState>> signer_states(Context& context, const Transaction& transaction) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const Bytes message = transaction_message(profile->chain, transaction.body_bytes);
    const auto count_by = [&](const std::vector<PublicKey>& keys) {
        return static_cast<std::uint64_t>(std::ranges::count_if(
            transaction.signatures, [&](const auto& one) { return is_by(one, keys, message); }));
    };
    std::vector<SignerState> states;
    bool asking = true;
    for (const auto& organisation : signers_in_order(transaction.body)) {
        SignerState state{organisation};
        std::vector<PublicKey> keys;
        const auto entry = asking ? register_entry_of(context, organisation)
                                  : fail(Code::kUnreachable, "asked before");
        if (entry) {
            keys = live_keys(*entry, context.ledger_time(), /*alone=*/true);
            if (count_by(keys) == 0) {
                keys = live_keys(*entry, context.ledger_time(), /*alone=*/false);
                state.needed = threshold_of(*entry);
            }
        } else {
            asking = asking && entry.error().code == Code::kNotFound;
            SANQUAN_TRY_ASSIGN(keys, known_keys(context, organisation));
        }
        state.signatures = count_by(keys);
        states.push_back(std::move(state));
    }
    return states;
}

std::string missing_signers(const std::vector<SignerState>& states) {
    std::string text;
    for (const auto& state : states) {
        if (!state.complete()) {
            text += (text.empty() ? "" : ", ") + visible(state.organisation) + " (" +
                    std::to_string(state.signatures) + "/" + std::to_string(state.needed) + ")";
        }
    }
    return text;
}

json::object transaction_json(const Transaction& transaction,
                              const std::vector<SignerState>& states) {
    json::object object = to_json(transaction.body);
    object["id"] = transaction.id.hex();
    json::array signers;
    for (const auto& state : states) {
        signers.push_back({{"organisation", state.organisation},
                           {"signatures", state.signatures},
                           {"needed", state.needed}});
    }
    object["signers"] = std::move(signers);
    object["complete"] = missing_signers(states).empty();
    return object;
}

std::string transaction_text(const Context& context, const Transaction& transaction) {
    const auto& body = transaction.body;
    std::string text =
        context.say("transaction {0}\n  sender {1}\n  valid until {2}\n",
                    "提交编号 {0}\n  发送方 {1}\n  有效期至 {2}\n", transaction.id.hex(),
                    context.directory().organisation(body.sender()),
                    time_text({body.valid_until_ms()}, context.zone));
    if (body.operations_size() > 1) {
        text +=
            body.mode() == wire::ATOMIC
                ? context.say("  all operations or none\n", "  全部操作成功或全不执行\n")
                : context.say("  each operation is applied independently\n", "  各操作相互独立\n");
    }
    for (int i = 0; i < body.operations_size(); ++i) {
        text += operation_text(context, body.operations(i), i);
    }
    return text;
}

std::string signatures_text(const Context& context, const std::vector<SignerState>& states) {
    std::string text = context.say("signatures\n", "签名\n");
    for (const auto& state : states) {
        text += "  " + context.directory().organisation(state.organisation) + "  " +
                paint(context, state.complete() ? 'g' : 'y',
                      std::to_string(state.signatures) + "/" + std::to_string(state.needed)) +
                '\n';
    }
    return text;
}

Result<client::SignedTransaction> add_signatures(const client::UnsignedTransaction& transaction,
                                                 std::vector<wire::Signature> present,
                                                 const SigningKeys& keys) {
    SANQUAN_TRY(client::SigningCheck::run(transaction.body));
    for (const auto* key : keys) {
        const Bytes id = key->id().bytes();
        // What stands there under this key may be somebody else's invention.
        std::erase_if(present, [&](const auto& one) { return one.key_id() == id; });
        auto& signature = present.emplace_back();
        signature.set_key_id(id);
        SANQUAN_TRY_ASSIGN(*signature.mutable_signature(), key->try_sign(transaction.message));
    }
    return client::assemble_transaction(transaction, std::move(present));
}

}  // namespace sanquan::cli
