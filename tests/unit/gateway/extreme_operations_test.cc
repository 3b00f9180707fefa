// Goal: no content of a block stops an index, a report or a table writer.
// Method: reflection fills every operation with values at their limits, the real rules refuse them, and readers ask for
// everything that follows the ledger. A new operation or field is covered without a change here.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/text_format.h>

#include <map>
#include <set>

#include "client/lib/transaction_builder.h"
#include "contracts/apply_block.h"
#include "ledger/base/text.h"
#include "ledger/model/asset_code.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

using google::protobuf::FieldDescriptor;

std::string extreme_asset() { return format(AssetCode{"530000", "S01", 1}); }

// The values for all fields of one operation.
struct Extremes {
    std::string text;
    std::uint64_t number = 0;
    Bytes bytes;
    bool names_real_things =
        false;  // so that followers find the asset, the parties and the currency

    [[nodiscard]] std::string text_for(const std::string& field) const {
        static const std::map<std::string, std::string> real = {
            {"asset", extreme_asset()},
            {"subject", "asset/" + extreme_asset()},
            {"currency", "XTS"},
            {"sector", "S01"},
            {"seller", "X-OW"},
            {"buyer", "X-US"},
            {"holder", "X-US"},
            {"organisation", "X-OW"},
            {"to", "X-US"}};
        const auto known = real.find(field);
        return names_real_things && known != real.end() ? known->second : text;
    }
};

std::vector<Extremes> all_extremes() {
    constexpr std::uint64_t kLastMsOf9999 = 253'402'300'799'999;
    const Bytes largest_amount = '\x7f' + Bytes(15, '\xff');
    std::string longest = "x";  // so that cuts fall inside a character
    for (int i = 0; i < 1'500; ++i) {
        longest += "𠀀";
    }
    const std::string odd =
        "=\"a\",b;\r\n\t\x1b[2J\\ %s{}:/ \xe2\x80\xa8\xef\xbf\xbf" + std::string(1, '\0');
    std::vector<Extremes> all;
    for (const bool is_real : {false, true}) {
        all.push_back({"", 0, "", is_real});
        all.push_back({longest, UINT64_MAX, largest_amount, is_real});
        all.push_back({odd, kLastMsOf9999, largest_amount, is_real});
        all.push_back({"/", std::uint64_t{1} << 63U, Bytes(32, '\xff'), is_real});
        all.push_back({"AG-", kLastMsOf9999 + 1, Bytes(1, '\0'), is_real});
    }
    return all;
}

void fill_with(const Extremes& values, google::protobuf::Message& message, int depth);

void fill_field(const Extremes& values, google::protobuf::Message& message,
                const FieldDescriptor* field, int depth) {
    const auto& fields = *message.GetReflection();
    const bool is_list = field->is_repeated();
    const auto put = [&](auto add, auto set, auto value) {
        (fields.*(is_list ? add : set))(&message, field, value);
    };
    using google::protobuf::Reflection;
    const auto type = field->cpp_type();
    if (type == FieldDescriptor::CPPTYPE_MESSAGE) {
        fill_with(
            values,
            is_list ? *fields.AddMessage(&message, field) : *fields.MutableMessage(&message, field),
            depth + 1);
    } else if (type == FieldDescriptor::CPPTYPE_STRING) {
        const std::string value = field->type() == FieldDescriptor::TYPE_BYTES
                                      ? values.bytes
                                      : values.text_for(field->name());
        is_list ? fields.AddString(&message, field, value)
                : fields.SetString(&message, field, value);
    } else if (type == FieldDescriptor::CPPTYPE_UINT64) {
        put(&Reflection::AddUInt64, &Reflection::SetUInt64, values.number);
    } else if (type == FieldDescriptor::CPPTYPE_INT64) {
        put(&Reflection::AddInt64, &Reflection::SetInt64, static_cast<std::int64_t>(values.number));
    } else if (type == FieldDescriptor::CPPTYPE_UINT32) {
        put(&Reflection::AddUInt32, &Reflection::SetUInt32,
            static_cast<std::uint32_t>(std::min<std::uint64_t>(values.number, UINT32_MAX)));
    } else if (type == FieldDescriptor::CPPTYPE_BOOL) {
        put(&Reflection::AddBool, &Reflection::SetBool, values.number != 0);
    } else {
        REQUIRE(type == FieldDescriptor::CPPTYPE_ENUM);
        const auto& choices = *field->enum_type();
        put(&Reflection::AddEnumValue, &Reflection::SetEnumValue,
            values.number == 0 ? 0 : choices.value(choices.value_count() - 1)->number());
    }
}

void fill_with(const Extremes& values, google::protobuf::Message& message, int depth) {
    constexpr int kDepthMax = 4;
    for (int i = 0; depth < kDepthMax && i < message.GetDescriptor()->field_count(); ++i) {
        const FieldDescriptor* field = message.GetDescriptor()->field(i);
        if (field->containing_oneof() == nullptr || field->index_in_oneof() == 0) {
            fill_field(values, message, field, depth);
        }
    }
}

// Executes one block with a transaction of X-OW for each operation. Returns how many were refused.
std::size_t play_block(KeptLedger& ledger, const std::vector<wire::Operation>& operations) {
    const StateSnapshot parent = ledger.state();
    const TimeMs time = ledger.time_of(parent.height.next());
    const SigningKey key = testing::key_of("X-OW");
    std::vector<Bytes> raw;
    std::vector<Transaction> transactions;
    for (const wire::Operation& operation : operations) {
        CAPTURE(operation.kind_case());
        client::TransactionBuilder builder(ledger.chain(), "X-OW");
        const auto body = builder.valid_until(TimeMs{time.value + 1}).add(operation).build();
        REQUIRE(body);
        raw.push_back(client::sign_transaction(*body, {&key}).value().raw);
        auto decoded = decode_transaction(raw.back(), ledger.chain());
        REQUIRE(decoded);
        transactions.push_back(*std::move(decoded));
    }
    std::vector<const Transaction*> listed;
    listed.reserve(transactions.size());
    for (const Transaction& transaction : transactions) {
        listed.push_back(&transaction);
    }
    const auto block =
        contracts::block_on(*parent.view, ledger.chain(), parent.height.next(), time);
    const contracts::BlockResult result = contracts::apply_block(block, listed, *parent.view);
    ledger.commit(result.writes, raw, result.receipts);
    return static_cast<std::size_t>(std::ranges::count_if(result.receipts, [](const Bytes& bytes) {
        wire::Receipt receipt;
        return receipt.ParseFromString(bytes) && receipt.results(0).code() != 0;
    }));
}

wire::Operation weather_registration(const std::string& identifier) {
    wire::Operation operation;
    REQUIRE(google::protobuf::TextFormat::ParseFromString(
        R"(register_asset { dataset { catalogue: "c" title { en: "=weather, \"𠀀\"" } publisher: "P" media_type: "text/csv"
           access: PUBLIC } owners { organisation: "X-OW" basis_points: 10000 } sector: "S01" region: "530000" level: GENERAL
           source_class: ENTERPRISE_DATA responsible_officer: "X-OW" })",
        &operation));
    operation.mutable_register_asset()->mutable_dataset()->set_identifier(identifier);
    operation.mutable_register_asset()->set_content(
        hash(HashAlgorithm::kSha256, {identifier}).bytes());
    return operation;
}

void read_every_table(RoutedLedger& api, const std::string& who) {
    std::vector<std::string> tables = {"/v1/journal?limit=5000&",
                                       "/v1/journal?order=desc&kind=refusal&",
                                       "/v1/statement?",
                                       "/v1/deals?",
                                       "/v1/deals?table=steps&",
                                       "/v1/waiting?within=36500&",
                                       "/v1/reports/descendants?asset=" + extreme_asset() + "&"};
    for (const char* report : {"market-day", "catalogue", "platforms", "targets", "plan",
                               "requests", "disclosure", "scorecard", "due"}) {
        tables.push_back("/v1/reports/" + std::string(report) + "?");
    }
    if (who == "X-IA") {
        tables.insert(tables.end(),
                      {"/v1/reports/money?", "/v1/reports/alerts?", "/v1/reports/pairs?"});
    }
    for (const std::string& table : tables) {
        CAPTURE(who, table);
        CHECK(api.get(who, table + "from=1&lang=zh").contains("tables"));
        for (const char* form : {"lang=en&zone=-12:00", "lang=zh&zone=%2B14:00"}) {
            const std::string csv = api.text(who, table + "from=1&format=csv&" + form);
            CHECK(check_utf8(csv));
            CHECK(csv.find_first_of(std::string("\x1b\0", 2)) == std::string::npos);
        }
    }
}

TEST_CASE("operations at their limits stop no index and no report", "[gateway][journal]") {
    RoutedLedger api;
    REQUIRE(play_block(api.ledger(), {weather_registration("first")}) == 0);
    CHECK(api.get("", "/v1/assets?q=weather").at("total") == 1);

    const auto& kinds = *wire::Operation::descriptor();
    std::size_t refused = 0;
    for (const Extremes& values : all_extremes()) {
        std::vector<wire::Operation> operations(static_cast<std::size_t>(kinds.field_count()));
        for (int i = 0; i < kinds.field_count(); ++i) {
            fill_field(values, operations[static_cast<std::size_t>(i)], kinds.field(i), -1);
        }
        refused += play_block(api.ledger(), operations);
    }
    REQUIRE(play_block(api.ledger(), {weather_registration("last")}) == 0);
    const std::uint64_t head = api.ledger().state().height.value;

    const auto refusals = api.get("X-IA", "/v1/journal?from=1&limit=5000&kind=refusal");
    std::set<std::string> named;
    for (const auto& row : refusals.at("tables").at(0).at("rows").as_array()) {
        named.emplace(row.at("operation").as_string());
    }
    CHECK(refusals.at("tables").at(0).at("rows").as_array().size() == refused);
    CHECK(std::ssize(named) == kinds.field_count());
    CHECK(api.get("X-IA", "/v1/alerts?from=1").at("height").as_string() == std::to_string(head));
    CHECK(api.get("", "/v1/assets?q=weather").at("total") == 2);
    for (const char* who : {"X-IA", "X-SA1", "X-OW", "X-US"}) {
        read_every_table(api, who);
        const auto history = api.get(who, "/v1/assets/" + extreme_asset() + "/history?limit=500");
        CHECK(history.at("indexed_to").as_string() == std::to_string(head));
        CHECK(history.at("entries").as_array().size() > 1);
        CHECK(api.get(who, "/v1/assets/" + extreme_asset() + "/provenance").contains("nodes"));
    }
    CHECK(api.get("X-IA", "/v1/changes?from=1").contains("blocks"));
}

}  // namespace
}  // namespace sanquan::node
