#include "client/cli/operations/operation_file.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kDocumentBytesMax = 8U << 20U;

struct Document {
    SubmitDefaults settings;
    std::uint64_t valid_until_ms = 0;
    json::array operations;
};

Result<std::string> read_text(const json::value& value, const std::string& name) {
    if (!value.is_string()) {
        return fail(Code::kBadRequest, name + ": a string is expected");
    }
    return std::string(value.get_string());
}

Result<std::uint64_t> read_number(const json::value& value, const std::string& name) {
    if (!value.is_int64() || value.get_int64() < 0) {
        return fail(Code::kBadRequest, name + ": a whole number is expected");
    }
    return static_cast<std::uint64_t>(value.get_int64());
}

Status read_member(const std::string& name, json::value& value, Document& document) {
    if (name == "operations") {
        if (!value.is_array()) {
            return fail(Code::kBadRequest, "operations: a list is expected");
        }
        document.operations = std::move(value.get_array());
    } else if (name == "as") {
        SANQUAN_TRY_ASSIGN(document.settings.sender, read_text(value, name));
    } else if (name == "mode") {
        SANQUAN_TRY_ASSIGN(document.settings.mode, read_text(value, name));
    } else if (name == "valid_ms") {
        SANQUAN_TRY_ASSIGN(document.settings.valid_ms, read_number(value, name));
    } else if (name == "valid_until_ms") {
        SANQUAN_TRY_ASSIGN(document.valid_until_ms, read_number(value, name));
    } else if (name == "also") {
        if (!value.is_array()) {
            return fail(Code::kBadRequest, "also: a list is expected");
        }
        document.settings.also.clear();
        for (const auto& entry : value.get_array()) {
            SANQUAN_TRY_ASSIGN(auto organisation, read_text(entry, name));
            document.settings.also.push_back(std::move(organisation));
        }
    } else {
        return fail(
            Code::kUnknownField,
            name + ": allowed fields are as, also, mode, valid_ms, valid_until_ms, operations");
    }
    return {};
}

Result<Document> read_document(std::string text, const SubmitDefaults& defaults) {
    // Editors write a byte order mark. Blanks in its place keep the positions in messages right.
    if (text.starts_with("\xEF\xBB\xBF")) {
        std::fill_n(text.begin(), 3, ' ');
    }
    SANQUAN_TRY_ASSIGN(auto value, parse_strict_json(text, kDocumentBytesMax));
    Document document;
    document.settings = defaults;
    if (value.is_array()) {
        document.operations = std::move(value.get_array());
    } else if (value.is_object() && value.get_object().contains("operations")) {
        for (auto& member : value.get_object()) {
            SANQUAN_TRY(read_member(std::string(member.key()), member.value(), document));
        }
    } else {
        document.operations.push_back(std::move(value));
    }
    return document;
}

}  // namespace

Result<json::array> read_operations(const std::string& text) {
    SANQUAN_TRY_ASSIGN(auto document, read_document(text, {}));
    return std::move(document.operations);
}

OperationFile::OperationFile(const client::Profile& profile, SigningKeysOf keys_of,
                             SubmitDefaults defaults, TimeMs ledger_time)
    : profile_(profile),
      keys_of_(std::move(keys_of)),
      defaults_(std::move(defaults)),
      ledger_time_(ledger_time),
      id_of_([&profile](const std::string& text) { return profile.organisation_id(text); }) {}

Result<BuiltTransaction> OperationFile::build_line(const std::string& text) {
    SANQUAN_TRY_ASSIGN(auto document, read_document(text, defaults_));
    if (document.settings.sender.empty()) {
        return fail(Code::kBadRequest, "no sender: give --as ORG, or \"as\" in the document");
    }
    BuiltTransaction built;
    built.sender = profile_.organisation_id(document.settings.sender);
    built.signers.push_back(built.sender);
    for (const auto& organisation : document.settings.also) {
        SANQUAN_TRY_ASSIGN(std::string cosigner, id_of_(organisation));
        built.signers.push_back(std::move(cosigner));
    }
    client::TransactionBuilder builder(profile_.chain, built.sender);
    builder.rules(rules_);
    for (const auto& organisation : built.signers) {
        builder.cosigner(organisation);
    }
    if (document.settings.mode != "ATOMIC" && document.settings.mode != "INDEPENDENT") {
        return fail(Code::kBadRequest, "mode must be ATOMIC or INDEPENDENT");
    }
    builder.mode(document.settings.mode == "ATOMIC" ? wire::ATOMIC : wire::INDEPENDENT);
    const TimeMs now = std::max(client::now_ms(), ledger_time_);
    builder.valid_until(document.valid_until_ms != 0
                            ? TimeMs{document.valid_until_ms}
                            : TimeMs{now.value + document.settings.valid_ms});
    std::size_t number = 0;
    for (auto& entry : document.operations) {
        SANQUAN_TRY(replace_aliases(entry, id_of_));
        wire::Operation operation;
        const std::string path = "operations[" + std::to_string(number++) + "]";
        SANQUAN_TRY(from_json(entry, operation, path));
        SANQUAN_TRY(check_field_forms(operation, path + '.'));
        builder.add(std::move(operation));
    }
    SANQUAN_TRY_ASSIGN(built.transaction, builder.build());
    return built;
}

Result<BuiltTransaction> OperationFile::build_file(const std::string& file,
                                                   const std::string& document) {
    return build_line(document).map_error(
        [&](const Error& error) { return in_file(error, file, document); });
}

Result<client::SignedTransaction> OperationFile::sign_line(const std::string& text) {
    SANQUAN_TRY_ASSIGN(const auto built, build_line(text));
    SigningKeys signers;
    for (const auto& organisation : built.signers) {
        SANQUAN_TRY_ASSIGN(const auto keys, keys_of_(organisation));
        signers.insert(signers.end(), keys.begin(), keys.end());
    }
    return client::sign_transaction(built.transaction, signers);
}

}  // namespace sanquan::cli
