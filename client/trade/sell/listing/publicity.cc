#include "client/trade/sell/listing/publicity.h"

#include "client/seller/storage/samples.h"
#include "client/support/read_file.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {

wire::Operation statement_about(const std::string& subject, const std::string& form) {
    wire::Operation operation;
    operation.mutable_make_statement()->set_form(form);
    operation.mutable_make_statement()->set_subject(subject);
    return operation;
}

bool is_general_and_impersonal(const Sale& sale) {
    const api::AssetRecord& asset = sale.way.asset;
    if (asset.empty()) {
        return sale.registration.level() == wire::GENERAL &&
               sale.registration.source_class() != wire::PERSONAL_DATA;
    }
    return asset.level() == api::Level::kGeneral &&
           asset.source_class() != api::SourceClass::kPersonalData;
}

Status read_sample(const Session& session, Sale& sale) {
    if (!sale.options.sample.is_set) {
        return {};
    }
    sale.sample =
        read_whole_file(sale.options.sample.text, seller::kSampleBytesMax).value_or(Bytes());
    if (sale.sample.empty()) {
        return fail(Code::kBadRequest,
                    session.say("--sample '{0}': give a readable file of 1 byte to 64 KiB",
                                "--sample '{0}'：请指定可读的文件，大小为 1 字节至 64 KiB",
                                sale.options.sample.text));
    }
    SANQUAN_TRY_ASSIGN(const Chain chain, session.chain());
    sale.sample_digest = hash(chain.content_hash(), {sale.sample}).bytes();
    return {};
}

Status check_publicity(const Session& session, const Sale& sale) {
    const bool is_public = sale.way.asset.empty()
                               ? sale.registration.dataset().access() == wire::PUBLIC
                               : sale.way.asset.access() == api::AccessLevel::kPublic;
    if (sale.options.in_shop.is_stated && !is_public) {
        return fail(Code::kBadRequest, session.say("--public needs --access public",
                                                   "--public 须与 --access public 同用"));
    }
    if (!sale.sample.empty() && !(is_public && is_general_and_impersonal(sale))) {
        return fail(Code::kSampleNotAllowed, session.say("leave out --sample", "请去掉 --sample"));
    }
    if (!sale.sample.empty() && sale.sample_digest == sale.fingerprint) {
        return fail(Code::kBadRequest,
                    session.say("--sample names the whole file, which anybody would get for free",
                                "--sample 指定的是完整文件，任何人都将免费获得"));
    }
    return {};
}

Status read_consents(Ledger& ledger, Sale& sale) {
    sale.consenting.clear();
    if (sale.sample.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto consents, load_statements(ledger, "asset/" + sale.file.asset,
                                                            kSampleConsentForm, "IN_FORCE"));
    for (const auto& consent : consents) {
        if (consent.statement().terms().evidence() == to_hex(sale.sample_digest)) {
            sale.consenting.insert(consent.statement().signer());
        }
    }
    return {};
}

std::optional<wire::Operation> missing_consent(const SellingParty& party, const Sale& sale) {
    // A consent ends with the content that it was given for, so it waits until the asset has some.
    if (sale.sample.empty() || sale.way.asset.content().empty() ||
        !owners_of(sale).contains(party.id) || sale.consenting.contains(party.id) ||
        sale.has_signed("sample") || !sale.options.sample.is_stated) {
        return std::nullopt;
    }
    wire::Operation operation = statement_about("asset/" + sale.file.asset, kSampleConsentForm);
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

}  // namespace sanquan::trade
