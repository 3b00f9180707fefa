// State records and receipts as JSON, by the word that leads their key.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "client/cli/shell/record_text.h"
#include "ledger/base/error.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/fact_money.h"
#include "ledger/model/state_record.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kReceiptBytesMax = 16U << 20U;

void name_codes(json::object& receipt) {
    const auto name_one = [](json::object& object) {
        const auto* number = object.if_contains("code");
        if (number != nullptr && number->is_int64()) {
            const auto code = code_from_number(static_cast<std::uint32_t>(number->get_int64()));
            object["code"] = code ? json::value(text(*code)) : json::value("UNKNOWN");
        } else if (number != nullptr && number->is_uint64()) {
            const auto code = code_from_number(static_cast<std::uint32_t>(number->get_uint64()));
            object["code"] = code ? json::value(text(*code)) : json::value("UNKNOWN");
        }
    };
    name_one(receipt);
    for (auto& result : receipt["results"].as_array()) {
        name_one(result.as_object());
    }
}

}  // namespace

json::value decoded_record(const Bytes& key, const Bytes& value) {
    const auto record = decode_record(key, value);
    return record != nullptr ? json::value(to_json(*record)) : json::string(to_hex(value));
}

json::value decoded_receipt(const Bytes& receipt) {
    const auto message = decode<wire::Receipt>(receipt, kReceiptBytesMax);
    if (!message) {
        return json::string(to_hex(receipt));
    }
    json::object object = to_json(*message);
    name_codes(object);
    for (auto& result : object["results"].as_array()) {
        add_fact_money(result.as_object());
    }
    return object;
}

}  // namespace sanquan::cli
