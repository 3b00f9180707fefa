#include "client/cli/reports/case_reasons.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "client/api/reports.h"
#include "client/cli/proofs/case_file.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/model/case_reason.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kReasonSaltBytes = 32;
constexpr std::size_t kCaseReasonBytesMax = 8'000;
constexpr std::size_t kReasonsFileBytesMax = 2U << 20U;

std::vector<api::CaseStepRow> case_steps(const api::Tables& answer) {
    std::vector<api::CaseStepRow> steps;
    for (const char* name : {"opening", "steps"}) {
        const api::ListOfCaseStepRow rows(case_rows(answer, name));
        steps.insert(steps.end(), rows.begin(), rows.end());
    }
    return steps;
}

std::string reasons_text(const boost::json::array& reasons) {
    boost::json::object file;
    file["reasons"] = reasons;
    return boost::json::serialize(file) + '\n';
}

// Empty if the text is no file of reasons.
std::vector<boost::json::object> parse_reasons(std::string_view text) {
    constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
    const auto parsed =
        parse_strict_json(text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0),
                          kReasonsFileBytesMax);
    return parsed && parsed->is_object() ? member_objects(parsed->get_object(), "reasons")
                                         : std::vector<boost::json::object>();
}

}  // namespace

CaseReasons::CaseReasons(const Language& language, const Chain& chain, std::filesystem::path folder)
    : language_(language), hash_(chain.content_hash()), folder_(std::move(folder)) {}

std::string CaseReasons::digest_of(const boost::json::object& reason) const {
    const std::string salt = member_text(reason, "salt");
    // SECURITY: with a salt of another length, the first words could be moved out of the text.
    return salt.size() == 2 * kReasonSaltBytes
               ? std::string(kSaltedReasonMark) +
                     hash(hash_, {salt, member_text(reason, "text")}).hex()
               : "";
}

Status CaseReasons::store(const boost::json::object& reason) const {
    std::error_code ignored;  // writing the file reports it
    std::filesystem::create_directories(folder_, ignored);
    std::filesystem::permissions(folder_, std::filesystem::perms::owner_all, ignored);
    return replace_file(folder_ / (digest_of(reason) + ".json"),
                        reasons_text(boost::json::array(1, reason)));
}

Result<std::string> CaseReasons::keep(const std::string& text) const {
    const boost::json::object reason{{"salt", to_hex(random_bytes(kReasonSaltBytes))},
                                     {"text", text}};
    if (text.empty() || text.size() > kCaseReasonBytesMax ||
        !parse_strict_json(boost::json::serialize(reason))) {
        return fail(Code::kBadRequest,
                    language_.say("--reason needs a text in UTF-8, of at most 8,000 bytes",
                                  "--reason 须为 UTF-8 文字，不能为空，最多 8,000 字节"));
    }
    SANQUAN_TRY(store(reason));
    return digest_of(reason);
}

Status CaseReasons::take(const std::filesystem::path& file, const api::Tables& answer) const {
    SANQUAN_TRY_ASSIGN(const Bytes content, read_whole_file(file, kReasonsFileBytesMax));
    const auto steps = case_steps(answer);
    auto reasons = parse_reasons(content);
    std::erase_if(reasons, [&](const auto& reason) {
        const std::string digest = digest_of(reason);
        return digest.empty() || std::ranges::none_of(steps, [&](const auto& step) {
                   return step.reason() == digest;
               });
    });
    if (reasons.empty()) {
        return fail(Code::kProofInvalid,
                    language_.say("{0} holds no reason that was signed in this case; ask its "
                                  "sender for the file again",
                                  "{0} 中没有本案已签署的理由；请向发送方重新索取", file.string()));
    }
    for (const auto& reason : reasons) {
        SANQUAN_TRY(store(reason));
    }
    return {};
}

Result<api::Tables> CaseReasons::reveal(const api::Tables& answer) const {
    boost::json::array tables;
    for (auto one : member_objects(answer.json(), "tables")) {
        boost::json::array rows;
        for (auto row : member_objects(one, "rows")) {
            const std::string digest = member_text(row, "reason");
            if (is_salted_reason(digest)) {
                const auto content =
                    read_whole_file(folder_ / (digest + ".json"), kReasonsFileBytesMax);
                const auto kept = parse_reasons(content ? *content : Bytes());
                if (!kept.empty() && digest_of(kept.front()) == digest) {
                    row["reason"] = member_text(kept.front(), "text");
                    row["reason_salt"] = member_text(kept.front(), "salt");
                    row["reason_digest"] = digest;
                }
            }
            rows.emplace_back(std::move(row));
        }
        one["rows"] = std::move(rows);
        tables.emplace_back(std::move(one));
    }
    boost::json::object revealed = answer.json();
    revealed["tables"] = std::move(tables);
    return api::Tables::read(std::move(revealed));
}

Status CaseReasons::write(const std::filesystem::path& file, const api::Tables& revealed) {
    boost::json::array reasons;
    for (const auto& step : case_steps(revealed)) {
        if (step.json().contains("reason_salt")) {
            reasons.push_back(
                {{"salt", member_text(step.json(), "reason_salt")}, {"text", step.reason()}});
        }
    }
    std::error_code ignored;
    return std::filesystem::exists(file, ignored)
               ? replace_file(file, reasons_text(reasons))
               : write_file(file, reasons_text(reasons), /*owner_only=*/true);
}

bool CaseReasons::lacks_any(const api::Tables& revealed) {
    return std::ranges::any_of(case_steps(revealed),
                               [](const auto& step) { return is_salted_reason(step.reason()); });
}

}  // namespace sanquan::cli
