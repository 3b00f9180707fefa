#include "client/cli/sell/publicity.h"

#include <algorithm>

#include "client/cli/sell/moves.h"
#include "client/cli/shell/command.h"
#include "client/seller/samples.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr const char* kConsentForm = "sample-consent";
// BOUND: each page reads a bounded part of the asset's statements.
constexpr int kConsentPagesMax = 100;

// What the ledger has, or else what is about to be registered.
std::string declared_as(const Sale& sale, const char* field, const std::string& registering) {
    return sale.way.empty() ? registering : member_text(member_object(sale.way, "asset"), field);
}

}  // namespace

wire::Operation statement_about(const std::string& subject, const std::string& form) {
    wire::Operation operation;
    operation.mutable_make_statement()->set_form(form);
    operation.mutable_make_statement()->set_subject(subject);
    return operation;
}

Result<std::vector<boost::json::object>> load_statements(client::LedgerClient& ledger,
                                                         const std::string& subject,
                                                         const std::string& form,
                                                         const std::string& status) {
    const std::string target =
        fmt::format("/v1/statements?subject={}&form={}{}", client::percent_encode(subject), form,
                    status.empty() ? "" : "&status=" + status);
    std::vector<boost::json::object> statements;
    std::string cursor;
    for (int pages = 0; pages < kConsentPagesMax; ++pages) {
        SANQUAN_TRY_ASSIGN(const auto page, get_page(ledger, target + cursor));
        for (const auto& entry : member_objects(page, "statements")) {
            statements.push_back(member_object(entry, "statement"));
        }
        if (member_text(page, "next_cursor").empty()) {
            break;
        }
        cursor = "&cursor=" + client::percent_encode(member_text(page, "next_cursor"));
    }
    return statements;
}

bool is_general_and_impersonal(const Sale& sale) {
    const wire::RegisterAsset& asset = sale.registration;
    return declared_as(sale, "level", wire::Level_Name(asset.level())) == "GENERAL" &&
           declared_as(sale, "source_class", wire::SourceClass_Name(asset.source_class())) !=
               "PERSONAL_DATA";
}

Status read_sample(const Context& context, Sale& sale) {
    if (!sale.choices.contains("sample")) {
        return {};
    }
    sale.sample = read_whole_file(sale.choice("sample"), seller::kSampleBytesMax).value_or(Bytes());
    if (sale.sample.empty()) {
        return fail(Code::kBadRequest,
                    context.say("--sample '{0}': give a readable file of 1 byte to 64 KiB",
                                "--sample '{0}'：请指定可读的文件，大小为 1 字节至 64 KiB",
                                sale.choice("sample")));
    }
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    sale.sample_digest = hash(chain.content_hash(), {sale.sample}).bytes();
    return {};
}

Status check_publicity(const Context& context, const Sale& sale) {
    const wire::RegisterAsset& asset = sale.registration;
    const bool is_public =
        declared_as(sale, "access", wire::AccessLevel_Name(asset.dataset().access())) == "PUBLIC";
    if (sale.stated.contains("public") && !is_public) {
        return fail(Code::kBadRequest, context.say("--public needs --access public",
                                                   "--public 须与 --access public 同用"));
    }
    if (!sale.sample.empty() && !(is_public && is_general_and_impersonal(sale))) {
        return fail(Code::kSampleNotAllowed, context.say("leave out --sample", "请去掉 --sample"));
    }
    if (!sale.sample.empty() && sale.sample_digest == sale.fingerprint) {
        return fail(Code::kBadRequest,
                    context.say("--sample names the whole file, which anybody would get for free",
                                "--sample 指定的是完整文件，任何人都将免费获得"));
    }
    return {};
}

Status read_consents(client::LedgerClient& ledger, Sale& sale) {
    sale.consenting.clear();
    if (sale.sample.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto consents, load_statements(ledger, "asset/" + sale.file.asset,
                                                            kConsentForm, "IN_FORCE"));
    for (const auto& consent : consents) {
        if (member_text(member_object(consent, "terms"), "evidence") ==
            to_hex(sale.sample_digest)) {
            sale.consenting.insert(member_text(consent, "signer"));
        }
    }
    return {};
}

std::optional<wire::Operation> missing_consent(const SellingParty& party, const Sale& sale) {
    // A consent ends with the content that it was given for, so it waits until the asset has some.
    if (sale.sample.empty() || member_text(member_object(sale.way, "asset"), "content").empty() ||
        !owners_of(sale).contains(party.id) || sale.consenting.contains(party.id) ||
        std::ranges::count(sale.signed_steps, "sample") > 0 || !sale.stated.contains("sample")) {
        return std::nullopt;
    }
    wire::Operation operation = statement_about("asset/" + sale.file.asset, kConsentForm);
    operation.mutable_make_statement()->set_evidence(sale.sample_digest);
    return operation;
}

wire::Operation public_listing(const Sale& sale) {
    wire::Operation operation = statement_about("asset/" + sale.file.asset, "public-listing");
    wire::Fact& value = *operation.mutable_make_statement()->add_values();
    value.set_name("public");
    value.set_value("yes");
    return operation;
}

std::string sample_advice(const Context& context, const SellingParty& party, const Sale& sale) {
    if (sale.sample.empty()) {
        return {};
    }
    if (sale.file.asset.empty()) {
        return context.say("  Give --sample again once the file is registered.\n",
                           "  文件登记后，请再次指定 --sample。\n");
    }
    std::string owners;
    for (const auto& owner : owners_of(sale)) {
        if (!sale.consenting.contains(owner.first) && owner.first != party.id) {
            owners += (owners.empty() ? "" : ", ") + context.directory().organisation(owner.first);
        }
    }
    if (owners.empty()) {
        return {};
    }
    return context.say(
        "  The sample is shown only with the consent of {0}. Send them the file:\n    {1}\n",
        "  样例须经 {0} 同意方可展示。请将样例文件发给对方，由其执行：\n    {1}\n", owners,
        fmt::format("sanquan attest {} --of {}{} --as OWNER", kConsentForm,
                    visible(sale.file.asset), flag_with("file", sale.choice("sample"))));
}

}  // namespace sanquan::cli
