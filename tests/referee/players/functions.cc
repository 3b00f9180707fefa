#include "tests/referee/players/functions.h"

#include <google/protobuf/text_format.h>

#include <stdexcept>

#include "contracts/core/explain.h"
#include "contracts/market/ownership/sale_terms.h"
#include "ledger/model/bid_commitment.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/state_record.h"
#include "tests/game/board.h"
#include "tests/referee/players/notation.h"
#include "tests/support/sample_genesis.h"
#include "tests/support/sealed_copies.h"

namespace sanquan::referee::players {
namespace {

using game::fill;
using game::literal;
using Shares = std::map<std::string, std::uint64_t>;

constexpr std::uint64_t kBeijingMs = 8 * game::kHourMs;

Bytes stored_at(const WorldLedger& ledger, const Bytes& key) {
    const auto bytes = ledger.state().get(key);
    return bytes ? *bytes : throw NoRecord();
}

template <typename Record>
Record record_at(const WorldLedger& ledger, const Bytes& key) {
    Record record;
    SANQUAN_ASSERT(record.ParseFromString(stored_at(ledger, key)));
    return record;
}

std::string field_at(const google::protobuf::Message& message, std::string path) {
    const auto& reflection = *message.GetReflection();
    const auto* field = message.GetDescriptor()->FindFieldByName(take(path, "."));
    if (field == nullptr || field->is_repeated()) {
        throw std::runtime_error(message.GetTypeName() + " has no such single field");
    }
    if (field->message_type() != nullptr) {
        return field_at(reflection.GetMessage(message, field), path);
    }
    std::string value;
    if (field->cpp_type() != google::protobuf::FieldDescriptor::CPPTYPE_STRING) {
        google::protobuf::TextFormat::PrintFieldValueToString(message, field, -1, &value);
        return value;
    }
    value = reflection.GetString(message, field);
    if (field->type() == google::protobuf::FieldDescriptor::TYPE_STRING) {
        return value;
    }
    return field->name() == "amount" ? std::to_string(game::fen(value)) : write_bytes(value);
}

struct Call {
    const WorldLedger& ledger;
    const Texts& given;

    // An argument is missing when a variable or a field was empty.
    [[nodiscard]] const std::string& at(std::size_t index) const {
        return index < given.size() ? given[index] : throw NoRecord();
    }
    [[nodiscard]] std::int64_t number(std::size_t index) const { return std::stoll(at(index)); }
    [[nodiscard]] wire::AssetRecord asset() const {
        return record_at<wire::AssetRecord>(ledger, keys::asset(at(0)));
    }
};

std::string read_field(const Call& call) {
    return field_at(*decode_record(call.at(0), stored_at(call.ledger, call.at(0))), call.at(1));
}

std::string largest_owner(const Call& call) {
    const auto asset = call.asset();
    return std::ranges::max_element(asset.owners(), {}, &wire::OwnershipShare::basis_points)
        ->organisation();
}

std::string all_owners(const Call& call) { return game::owners_of(call.asset()); }

void add_owners(const WorldLedger& ledger, const std::string& code, std::uint64_t points,
                Shares& shares) {
    const auto asset = record_at<wire::AssetRecord>(ledger, keys::asset(code));
    for (const auto& owner : asset.owners()) {
        shares[owner.organisation()] +=
            (owner.basis_points() * points + kBasisPointsWhole - 1) / kBasisPointsWhole;
    }
    if (ledger.state().get(keys::derivation(code))) {
        const auto derivation = record_at<wire::DerivationRecord>(ledger, keys::derivation(code));
        for (const auto& input : derivation.inputs()) {
            add_owners(ledger, input.asset(), points, shares);
        }
    }
}

std::string fair_split(const Call& call) {
    Shares shares;
    add_owners(call.ledger, call.at(0), std::stoull(call.at(2)), shares);
    std::uint64_t left = std::stoull(call.at(3));
    if (all_owners(call) == call.at(1)) {
        shares.erase(call.at(1));
    }
    std::string owners;
    for (const auto& [owner, part] : shares) {
        owners += fill(" split { part: OWNER organisation: '%' basis_points: % }", {owner, part});
        left -= std::min(left, part);
    }
    return fill("split { part: % organisation: '%' basis_points: % }%",
                {owners.empty() ? "OWNER" : "OPERATOR", call.at(1), left, owners});
}

std::string file_ordered(const Call& call) {
    const auto order = record_at<wire::OrderRecord>(call.ledger, keys::order(call.at(0)));
    const Bytes file =
        call.ledger.access({.server = order.seller(), .order = order.id()}).fingerprint;
    return write_bytes(file.empty() ? Call{call.ledger, {order.asset()}}.asset().content() : file);
}

std::string grants_seen(const Call& call) {
    stored_at(call.ledger, keys::asset(call.at(0)));
    return literal(
        contracts::sale_terms(call.ledger.state(), call.ledger.chain(), call.at(0)).grants);
}

std::string draft_seen(const Call& call) {
    const auto draft = record_at<wire::DraftRecord>(call.ledger, keys::draft(call.at(0)));
    return literal(testing::content_of(draft.draft()).view());
}

std::string sealed_bid(const Call& call) {
    const auto reveal =
        read_act(fill("%: reveal_bid { tender: '%' price ¥900 proposal: % salt: % }",
                      {call.at(1), call.at(0), "#bid", "#salt"}),
                 0);
    return literal(
        bid_commitment(call.ledger.chain(), call.at(1), reveal.operation.reveal_bid()).view());
}

std::string public_key(const Call& call) {
    return fill("key { algorithm: ED25519 key: % }",
                {literal(testing::key_of(call.at(0)).public_key().bytes)});
}

std::string key_id(const Call& call) { return literal(testing::key_of(call.at(0)).id().view()); }

std::string possession(const Call& call) {
    const SigningKey key = testing::key_of(call.at(0));
    return fill(
        "% possession: %",
        {public_key(call),
         literal(key.sign(possession_message(call.ledger.chain(), call.at(1), key.public_key())))});
}

std::string signed_total(const Call& call) {
    return literal(testing::key_of("meter").sign(
        total_message(call.ledger.chain().id, call.at(0), std::stoull(call.at(1)))));
}

testing::WholeCopy copy_of(const Call& call) {
    return testing::seal_whole(*AesKey::from_bytes(digest_of("key")), call.at(0).substr(1));
}

std::string sealed_copy(const Call& call) {
    const auto copy = copy_of(call);
    return fill("root: % length: %", {literal(copy.root().view()), copy.layout.length});
}

std::string first_chunk(const Call& call) { return literal(copy_of(call).proof(0).piece()); }

std::string hex_digest(const Call& call) { return to_hex(digest_of(call.at(0).substr(1))); }

std::string day_number(const Call& call) {
    return std::to_string((call.ledger.now_ms() + kBeijingMs) / game::kDayMs);
}

std::string date_after(const Call& call) {
    const auto day = static_cast<std::uint64_t>(std::stoll(day_number(call)) + call.number(0));
    return contracts::iso_time(TimeMs{day * game::kDayMs})
        .substr(0, std::string_view("2027-01-15").size());
}

std::string month_after(const Call& call) {
    return date_after(call).substr(0, std::string_view("2027-01").size());
}

std::string rules_in_force(const Call& call) { return std::to_string(call.ledger.rules()); }

std::string sum_of(const Call& call) { return std::to_string(call.number(0) + call.number(1)); }

std::string fraction_of(const Call& call) {
    const std::int64_t whole = std::max<std::int64_t>(1, call.number(2));
    return std::to_string((call.number(0) * call.number(1) + whole - 1) / whole);
}

}  // namespace

std::string evaluate(const WorldLedger& ledger, const std::string& function, const Texts& given) {
    static const std::map<std::string, std::string (*)(const Call&)> kFunctions{
        {"read", read_field},  {"owner", largest_owner}, {"owners", all_owners},
        {"split", fair_split}, {"file", file_ordered},   {"grants", grants_seen},
        {"draft", draft_seen}, {"bid", sealed_bid},      {"key", public_key},
        {"key-id", key_id},    {"possess", possession},  {"total", signed_total},
        {"copy", sealed_copy}, {"chunk", first_chunk},   {"hex", hex_digest},
        {"day", day_number},   {"date", date_after},     {"month", month_after},
        {"sum", sum_of},       {"part", fraction_of},    {"rules", rules_in_force}};
    if (!kFunctions.contains(function)) {
        throw std::runtime_error("there is no function " + function);
    }
    return kFunctions.at(function)({ledger, given});
}

}  // namespace sanquan::referee::players
