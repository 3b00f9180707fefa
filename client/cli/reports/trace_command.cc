// `sanquan trace`: whose data this is, where it went, who holds it, and what it earned.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "client/api/requests.h"
#include "client/cli/proofs/right_proof.h"
#include "client/cli/queries/asset_finder.h"
#include "client/cli/queries/trace_text.h"
#include "client/cli/reports/commands.h"
#include "client/support/file_digest.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "ledger/model/asset_code.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kTraceScreenRows = 10;

struct TraceFlags {
    std::string subject;
    std::string salt;
    bool all = false;
    RightQuestion question;
};

// Anybody can register another's bytes, so the owners of such an asset must not be shown alone.
Status add_matches_unless_original(client::LedgerClient& ledger, bool is_member,
                                   FoundAsset& found) {
    const auto entry = api::get_asset(patient(ledger), found.code);
    if (!entry &&
        (entry.error().code == Code::kNotFound || entry.error().code == Code::kForbidden)) {
        return {};
    }
    SANQUAN_TRY(entry);
    const auto asset = entry->asset();
    // The search reads all assets, so a known original skips it. Only members are told of a copy here.
    if (asset.content().empty() ||
        (is_member && !asset.certificate().empty() && !entry->has_copy())) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto content, api::get_content(patient(ledger), asset.content()));
    for (const auto& match : content.matches()) {
        if (match.asset() == found.code && match.standing() == "original") {
            return {};
        }
    }
    found.content = content;
    return {};
}

Result<boost::json::object> load_trace(Context& context, client::LedgerClient& ledger,
                                       const FoundAsset& found) {
    if (!found.fingerprint.empty()) {
        auto exact = get_indexed_page(
            context, ledger, api::GetTrace(found.code).content(found.fingerprint).target());
        if (exact || exact.error().code != Code::kBadRequest) {  // older nodes lack the parameter
            return exact;
        }
    }
    return get_indexed_page(context, ledger, api::GetTrace(found.code).target());
}

Status run_trace(Context& context, const TraceFlags& flags) {
    RightQuestion question = flags.question;
    SANQUAN_TRY_ASSIGN(const Bytes salt,
                       flags.salt.empty() ? Result<Bytes>(Bytes()) : parse_salt(flags.salt));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, question.as));
    SANQUAN_TRY_ASSIGN(FoundAsset found, find_meant_asset(context, ledger, flags.subject,
                                                          !question.as.empty(), salt));
    if (!parse_asset_code(found.code)) {
        return fail(Code::kBadRequest,
                    context.say("{0} is not a file, an asset's code or a fingerprint",
                                "{0} 不是文件、资产编码或指纹", flags.subject));
    }
    if (!question.holder.empty()) {
        question.asset = found.code;
        question.content = question.edition == 0 ? found.fingerprint : "";
        if (question.edition == 0 && found.content) {
            question.edition = static_cast<std::uint32_t>(found.content->matches()[0].edition());
        }
        return prove_right(context, question);
    }
    SANQUAN_TRY_ASSIGN(auto answer, load_trace(context, ledger, found));
    SANQUAN_TRY_ASSIGN(const auto trace, api::Trace::read(answer));
    if (!found.content) {
        SANQUAN_TRY(add_matches_unless_original(ledger, !question.as.empty(), found));
    }
    std::string text;
    if (found.content) {
        answer["content"] = found.content->json();
        text = matches_text(context, *found.content);
    }
    show(context, answer,
         text + trace_text(context, trace, flags.all ? SIZE_MAX : kTraceScreenRows));
    return {};
}

}  // namespace

void add_trace_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<TraceFlags>();
    RightQuestion& question = flags->question;
    auto* command =
        app.add_command("trace", "Show whose data this is, who holds it and what it earned",
                        "追溯数据的归属、去向、持有方与收益",
                        "sanquan trace rain.csv --as lake-weather\n"
                        "  sanquan trace rain.csv --holder lake-ferry --at 2026-12-15 "
                        "-o proof.html --as lake-weather");
    command->add_options({
        {"subject", &flags->subject, "A file, an asset's code or a fingerprint",
         "文件、资产编码或指纹", mandatory()},
        {"--as", &question.as, "Your organisation (alias or id)", "本方机构（别名或编号）"},
        {"--salt", &flags->salt, "The salt that the file was registered with, in hexadecimal",
         "登记该文件时所用的盐值（十六进制）"},
        {"--all", &flags->all, "Show more than ten rows of each table", "各表不限于前十行"},
        {"--holder", &question.holder, "Prove whether this organisation could use the data",
         "证明该机构是否有权使用该数据", not_with("--all")},
        {"--at", &question.at, "The day, time or height in question (default: now)",
         "所问的日期、时间或区块高度（默认为当前）", only_with("--holder")},
        {"--edition", &question.edition,
         "The edition in question (default: the file's, or the newest)",
         "所问的版次（默认为该文件的版次或最新版次）", only_with("--holder")},
        {"-o,--out", &question.out, "Sign the proof and save it as a page that verifies offline",
         "签署证明，并保存为可离线验证的网页", only_with("--holder")},
    });
    on_call(command, context, [&context, flags] { return run_trace(context, *flags); });
}

}  // namespace sanquan::cli
