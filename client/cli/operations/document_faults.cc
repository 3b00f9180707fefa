// Finds what is wrong in a file of operations before it is signed, and says on which line.

#include <algorithm>
#include <charconv>
#include <optional>
#include <vector>

#include "client/cli/operations/operation_file.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::cli {
namespace {

template <typename Described>
Status check_described(const Described& described, const std::string& path) {
    std::string message;
    for (const auto& [field, value, example] :
         find_malformed(described.dataset(), described.details())) {
        if (message.empty()) {
            message.append(path).append(field.starts_with("distributions") ? ".details."
                                                                           : ".dataset.");
        } else {
            message.append("; ");
        }
        message.append(field)
            .append(": write it like ")
            .append(example)
            .append(", not \"")
            .append(value)
            .append("\"");
    }
    return message.empty() ? Status() : fail(Code::kBadFieldForm, message);
}

std::size_t closing_quote(std::string_view document, std::size_t at) {
    for (++at; at < document.size() && document[at] != '"'; ++at) {
        at += document[at] == '\\' ? 1U : 0U;
    }
    return at;
}

// Where the value at `wanted` begins. The JSON parser keeps no positions, so this walks the text that it accepted.
std::optional<std::size_t> offset_of_path(std::string_view document, std::string path,
                                          std::string_view wanted) {
    struct Nest {
        std::size_t path_size;
        bool is_list;
        std::size_t entries;
    };
    std::vector<Nest> nests;
    std::string_view key;
    for (std::size_t at = 0; at < document.size(); ++at) {
        const char c = document[at];
        if (c == '"') {
            const std::size_t end = closing_quote(document, at);
            key = document.substr(at + 1, end - at - 1);
            at = end;
        } else if (c == '{' || c == '[') {
            nests.push_back({path.size(), c == '[', 0});
        } else if ((c == '}' || c == ']') && !nests.empty()) {
            nests.pop_back();
        }
        if (nests.empty() || (nests.back().is_list ? c != '[' && c != ',' : c != ':')) {
            continue;
        }
        path.resize(nests.back().path_size);
        if (c == ':') {
            path.append(path.empty() ? "" : ".").append(key);
        } else {
            path.append("[").append(std::to_string(nests.back().entries++)).append("]");
        }
        if (path == wanted) {
            return document.find_first_not_of(" \t\r\n", at + 1);
        }
    }
    return std::nullopt;
}

std::optional<std::size_t> offset_of_fault(const std::string& message, std::string_view document) {
    constexpr std::string_view kAtByte = "at byte ";
    if (const std::size_t at = message.rfind(kAtByte); at != std::string::npos) {
        std::size_t offset = 0;
        std::from_chars(message.data() + at + kAtByte.size(), message.data() + message.size(),
                        offset);
        return offset;
    }
    // A document is a whole transaction, a list of operations or a single one.
    for (const char* root : {"", "operations", "operations[0]"}) {
        if (const auto offset =
                offset_of_path(document, root, message.substr(0, message.find(": ")))) {
            return offset;
        }
    }
    return std::nullopt;
}

}  // namespace

Status check_field_forms(const wire::Operation& operation, const std::string& path) {
    if (operation.has_register_asset()) {
        return check_described(operation.register_asset(), path + "register_asset");
    }
    if (operation.has_aggregate_assets()) {
        return check_described(operation.aggregate_assets().output(),
                               path + "aggregate_assets.output");
    }
    if (operation.has_revise_dataset()) {
        return check_described(operation.revise_dataset(), path + "revise_dataset");
    }
    std::size_t number = 0;
    for (const wire::Operation& drafted : operation.submit_draft().operations()) {
        SANQUAN_TRY(check_field_forms(
            drafted, path + "submit_draft.operations[" + std::to_string(number++) + "]."));
    }
    return {};
}

Error in_file(Error error, const std::string& file, std::string_view document) {
    std::string place = file == "-" ? "standard input" : file;
    if (const auto offset = offset_of_fault(error.context, document)) {
        place.append(":").append(
            std::to_string(1 + std::ranges::count(document.substr(0, *offset), '\n')));
    }
    error.context = place.append(": ").append(error.context);
    return error;
}

}  // namespace sanquan::cli
