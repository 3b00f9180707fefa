// The format of bundles. bulk_submitter.cc sends them.
#include "client/lib/bundles.h"

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/codec/strict_json.h"
#include "ledger/proof/big_endian.h"

namespace sanquan::client {
namespace {

// An outcome begins with its id, so only a problem needs parsing.
std::optional<unsigned> status_of_line(std::string_view line, const TransactionId& id) {
    if (line.starts_with(R"({"id":")" + id.hex())) {
        return line.find(R"("receipt":)") == std::string_view::npos ? 202U : 200U;
    }
    const auto problem = parse_strict_json(line);
    const auto* member =
        problem && problem->is_object() ? problem->get_object().if_contains("status") : nullptr;
    const std::int64_t status = member != nullptr && member->is_int64() ? member->get_int64() : 0;
    if (status < 400 || status > 599) {
        return std::nullopt;
    }
    return static_cast<unsigned>(status);
}

}  // namespace

void append_to_bundle(ByteView transaction, Bytes& bundle) {
    append_u32(bundle, static_cast<std::uint32_t>(transaction.size()));
    bundle.append(transaction);
}

std::optional<std::vector<HttpResponse>> split_bundle_answer(
    const HttpResponse& response, const std::vector<TransactionId>& ids) {
    std::vector<HttpResponse> answers;
    answers.reserve(ids.size());
    std::string_view rest = response.body;
    for (const TransactionId& id : ids) {
        const auto line = rest.substr(0, rest.find('\n'));
        const auto status = status_of_line(line, id);
        if (!status || line.size() == rest.size()) {
            return std::nullopt;
        }
        answers.push_back({*status, *status < 400 ? "application/json" : "application/problem+json",
                           std::string(line), response.height, response.state_root});
        rest.remove_prefix(line.size() + 1);
    }
    if (response.status != 200 || !rest.empty()) {
        return std::nullopt;
    }
    return answers;
}

}  // namespace sanquan::client
