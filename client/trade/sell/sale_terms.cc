#include "client/trade/sell/sale_terms.h"

#include <algorithm>
#include <sstream>

#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/cell_values.h"
#include "client/seller/storage/fingerprints.h"
#include "client/support/directory.h"
#include "client/support/file_digest.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/entrusting_plan.h"
#include "client/trade/sell/files/desensitising.h"
#include "client/trade/sell/files/output_salt.h"
#include "client/trade/sell/files/sale_inspection.h"
#include "client/trade/sell/files/sealed_offer.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/listing/listing_vat.h"
#include "client/trade/sell/listing/publicity.h"
#include "client/trade/sell/listing/tariff.h"
#include "client/trade/sell/product_sale.h"
#include "client/trade/sell/provision_plan.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/display/time_text.h"

namespace sanquan::trade {
namespace {

constexpr std::uint32_t kUsualOwnersShare = 6'000;

// "ORGANISATION:BASIS_POINTS".
std::optional<wire::OwnershipShare> share_in(const client::Profile& profile,
                                             const std::string& text) {
    const auto colon = text.rfind(':');
    const auto points = parse_share(text.substr(colon + 1));
    if (colon == std::string::npos || !points) {
        return std::nullopt;
    }
    wire::OwnershipShare share;
    share.set_organisation(profile.organisation_id(text.substr(0, colon)));
    share.set_basis_points(*points);
    return share;
}

Status read_split(Session& session, const client::Profile& profile, Sale& sale) {
    SaleTerms& terms = sale.terms;
    if (sale.options.owners_share.is_stated && !sale.options.operated_by.is_set) {
        return fail(Code::kBadRequest, session.say("--owners-share needs --operator",
                                                   "--owners-share 须与 --operator 同时使用"));
    }
    terms.owners_share = kUsualOwnersShare;
    for (const auto& [option, points] : {std::pair{&sale.options.fee, &terms.fee},
                                         {&sale.options.owners_share, &terms.owners_share}}) {
        if (option->is_set) {
            const auto read = parse_share(option->text);
            if (!read) {
                return bad_choice(session, sale, *option, "300 (= 3%)");
            }
            *points = *read;
        }
    }
    if (sale.options.tax.is_set) {
        const auto tax = share_in(profile, sale.options.tax.text);
        if (!tax) {
            return bad_choice(session, sale, sale.options.tax, "ORGANISATION:600 (= 6%)");
        }
        terms.tax.set_part(wire::TAX);
        terms.tax.set_organisation(tax->organisation());
        terms.tax.set_basis_points(tax->basis_points());
    }
    const std::uint32_t to_owners = sale.options.operated_by.is_set ? terms.owners_share : 1;
    if (terms.fee + terms.tax.basis_points() + to_owners > kBasisPointsWhole) {
        return fail(Code::kBadShares,
                    session.say("--fee, --tax and the owners' share exceed the price",
                                "--fee、--tax 与所有权人分成之和超过了价格"));
    }
    return {};
}

// A repeated "+30d" means the same moment until that has passed, or every run would list anew.
Status read_offer_end(const Session& session, Ledger& ledger, Sale& sale) {
    std::uint64_t& until_ms = sale.terms.until_ms;
    until_ms = parse_whole<std::uint64_t>(sale.options.until_ms.text).value_or(0);
    if (!sale.options.until.is_set || until_ms > ledger.time().value) {
        return {};
    }
    const auto end = parse_time(sale.options.until.text, session.zone, DayEdge::kEnd,
                                [&] { return ledger.time(); });
    if (!end) {
        return session.chinese ? bad_choice(session, sale, sale.options.until,
                                            "2027-01-31、'2027-01-31 18:00'、+12h 或 +30d")
                               : tl::unexpected(end.error());
    }
    until_ms = end->value;
    sale.options.until_ms.set(std::to_string(until_ms));
    return {};
}

Status read_terms(Session& session, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SaleTerms& terms = sale.terms;
    if (sale.options.price.is_set) {
        SANQUAN_TRY_ASSIGN(const auto price,
                           session.directory().parse_money(sale.options.price.text));
        SANQUAN_TRY(session.directory().exponent(price.currency));
        if (price.amount.is_zero()) {
            return fail(Code::kBadRequest,
                        session.say("the price must be above zero; to give data away, see "
                                    "`sanquan provide --help`",
                                    "价格须大于零；如需免费提供，见 `sanquan provide --help`"));
        }
        SANQUAN_TRY(from_json(
            boost::json::object{{"currency", price.currency}, {"amount", price.amount.to_string()}},
            terms.price));
    }
    terms.term_ms = parse_duration_ms(sale.options.term.text).value_or(0);
    if (sale.options.term.is_set && terms.term_ms == 0) {
        return bad_choice(session, sale, sale.options.term, "90d");
    }
    terms.uses = parse_whole<std::uint64_t>(sale.options.uses.text).value_or(0);
    if (sale.options.uses.is_set && terms.uses == 0 && sale.options.uses.text != "0") {
        return bad_choice(session, sale, sale.options.uses, "100");
    }
    terms.purposes = comma_list(sale.options.purpose.text);
    terms.seller = sale.options.operated_by.is_set
                       ? profile->organisation_id(sale.options.operated_by.text)
                       : party.id;
    terms.exchange = profile->organisation_id(sale.options.exchange.text);
    terms.rounds_up = party.has_rules_4;
    if (sale.options.sealed_only.text == "yes" && !party.has_rules_4) {
        return fail(
            Code::kBadRequest,
            session.say(
                "--sealed-only needs rules version 4; --sealed offers sealing without requiring it",
                "--sealed-only 需要第 4 版规则；--sealed 可提供密封交付，但不强制"));
    }
    return read_split(session, *profile, sale);
}

// Replaces a word of the user's by the ledger's own, which `names` lists first in each group.
Status settle_word(const Session& session, const Sale& sale, SaleOption& option,
                   const std::vector<std::vector<std::string>>& names, const std::string& example) {
    if (!option.is_set) {
        return {};
    }
    for (const auto& spellings : names) {
        if (std::ranges::count(spellings, imports::upper_cell(option.text)) > 0) {
            option.text = spellings.front();
            return {};
        }
    }
    return bad_choice(session, sale, option, example);
}

Status settle_words(Session& session, Sale& sale) {
    SANQUAN_TRY(settle_word(session, sale, sale.options.source,
                            {{"ENTERPRISE_DATA", "ENTERPRISE", "企业数据"},
                             {"PUBLIC_DATA", "PUBLIC", "公共数据"},
                             {"PERSONAL_DATA", "PERSONAL", "个人数据"}},
                            "enterprise | public | personal"));
    SANQUAN_TRY(settle_word(session, sale, sale.options.level,
                            {{"GENERAL", "一般"}, {"IMPORTANT", "重要"}}, "general | important"));
    SANQUAN_TRY(settle_word(session, sale, sale.options.access,
                            {{"PUBLIC", "公开"}, {"RESTRICTED_PUBLIC", "MEMBERS"}, {"NON_PUBLIC"}},
                            "public | members"));
    if (sale.options.sector.is_set) {
        SANQUAN_TRY_ASSIGN(sale.options.sector.text,
                           session.directory().sector_code(sale.options.sector.text));
    }
    return {};
}

Status take_file_fingerprint(const Session& session, const SellingParty& party, Sale& sale) {
    // SECURITY: without a salt, anybody could test guesses about people against the public fingerprint.
    const bool needs_salt = sale.options.source.text == "PERSONAL_DATA" && sale.file.asset.empty();
    if (needs_salt && !sale.options.salt.is_set) {
        sale.options.salt.set(to_hex(random_bytes(kDigestBytes)));
    }
    if (sale.options.salt.is_set) {
        SANQUAN_TRY_ASSIGN(sale.file.salt, parse_salt(sale.options.salt.text));
    }
    std::string hex;
    if (sale.file.store.empty()) {
        SANQUAN_TRY_ASSIGN(hex, seller::load_file_fingerprint(session, party.folder, sale.file.path,
                                                              sale.file.salt));
        std::error_code failed;
        const auto size = std::filesystem::file_size(sale.file.path, failed);
        sale.size = failed ? 0 : size;
    } else {
        const seller::ServedFiles list{.files = {}, .stores = party.stores};
        if (!list.stores.contains(sale.file.store)) {
            return fail(
                Code::kBadRequest,
                session.say("add [stores.{0}] to {1}; see docs/reference/delivery-protocol.md",
                            "请在 {1} 中添加 [stores.{0}]；见 docs/reference/delivery-protocol.md",
                            sale.file.store, (party.folder / seller::kFileListName).string()));
        }
        SANQUAN_TRY_ASSIGN(const auto source, seller::open_source(list, sale.file));
        SANQUAN_TRY_ASSIGN(
            hex, seller::load_source_fingerprint(session, party.folder, *source, sale.file.salt));
        sale.size = source->facts().size;
    }
    SANQUAN_TRY_ASSIGN(sale.fingerprint, from_hex(hex));
    return {};
}

Status take_fingerprint(const Session& session, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY(take_file_fingerprint(session, party, sale));
    if (sale.file.asset.empty() || !sale.file.salt.empty()) {
        return {};
    }
    const Bytes salt = load_output_salt(party.folder, sale.file.asset, to_hex(sale.fingerprint));
    if (salt.empty()) {
        return {};
    }
    sale.options.salt.set(to_hex(salt));
    return take_file_fingerprint(session, party, sale);
}

// The ledger keeps a text in Chinese and in English, so Chinese characters choose the place.
void place_text(const std::string& text, const std::string& chinese, wire::Text& place) {
    const bool has_chinese =
        std::ranges::any_of(text, [](unsigned char byte) { return byte >= 0xE4 && byte <= 0xE9; });
    place.set_zh(chinese);
    (has_chinese && chinese.empty() ? *place.mutable_zh() : *place.mutable_en()) = text;
}

// SECURITY: a file of personal data may be named after a person. One salt serves the whole folder, so that the same name finds the same asset.
Result<std::string> load_public_identifier(const SellingParty& party, const Sale& sale) {
    constexpr std::size_t kShownDigits = 12;
    if (sale.options.source.text != "PERSONAL_DATA" || !sale.has_file()) {
        return usual_identifier(sale);
    }
    const std::filesystem::path file = party.folder / "names.salt";
    if (std::error_code unknown; !std::filesystem::exists(file, unknown)) {
        SANQUAN_TRY(make_private_folder(party.folder));
        SANQUAN_TRY(write_file(file, to_hex(random_bytes(kDigestBytes)), true));
    }
    SANQUAN_TRY_ASSIGN(const Bytes salt, read_whole_file(file, 2 * kDigestBytes));
    return "data-" + hash(party.chain.content_hash(), {salt, usual_identifier(sale)})
                         .hex()
                         .substr(0, kShownDigits);
}

void describe_dataset(const SellingParty& party, const std::string& usual, Sale& sale) {
    const std::filesystem::path name =
        (sale.file.object.empty() ? sale.file.path : std::filesystem::path(sale.file.object))
            .filename();
    sale.options.identifier.set_default(usual);
    wire::Dataset& dataset = *sale.registration.mutable_dataset();
    dataset.set_catalogue(party.id);
    dataset.set_identifier(sale.options.identifier.text);
    const bool has_title = sale.options.title.is_set || sale.options.title_zh.is_set;
    const std::string usual_title = usual == name.string() ? name.stem().string() : usual;
    place_text(has_title ? sale.options.title.text : usual_title, sale.options.title_zh.text,
               *dataset.mutable_title());
    if (sale.options.description.is_set || sale.options.description_zh.is_set) {
        place_text(sale.options.description.text, sale.options.description_zh.text,
                   *sale.registration.mutable_details()->mutable_description());
    }
    const api::Text names = party.record.name();
    dataset.set_publisher(names.en().empty() ? names.zh() : names.en());
    const std::string type =
        name.has_extension() ? imports::forms::usual_media_type(name.extension().string().substr(1))
                             : "";
    const char* usual_type = sale.is_api() ? "application/json" : "application/octet-stream";
    dataset.set_media_type(type.empty() ? usual_type : type);
    wire::AccessLevel access =
        sale.is_provided && !is_opened(sale) ? wire::RESTRICTED_PUBLIC : wire::PUBLIC;
    wire::AccessLevel_Parse(sale.options.access.text, &access);
    dataset.set_access(access);
    dataset.set_real_time(!sale.terms.frequency.empty());
    dataset.set_accrual_periodicity(sale.terms.frequency);
}

Status name_owners(Session& session, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    auto& owners = *sale.registration.mutable_owners();
    const std::string typed =
        sale.options.owner.is_set ? sale.options.owner.text : party.id + ":10000";
    for (const std::string& text : comma_list(typed)) {
        const auto share = share_in(*profile, text);
        if (!share) {
            return bad_choice(session, sale, sale.options.owner, "ORGANISATION:7000");
        }
        *owners.Add() = *share;
    }
    std::sort(owners.begin(), owners.end(),
              [](const auto& a, const auto& b) { return a.organisation() < b.organisation(); });
    return {};
}

}  // namespace

std::vector<std::string> comma_list(const std::string& text) {
    std::vector<std::string> words;
    std::istringstream stream(imports::plain_cell(text));
    for (std::string word; std::getline(stream >> std::ws, word, ',');) {
        words.push_back(word.substr(0, word.find_last_not_of(' ') + 1));
    }
    std::erase(words, "");
    return words;
}

Status describe_sale(Session& session, const SellingParty& party, Sale& sale) {
    std::string missing;
    const bool is_government = party.record.kind() == api::OrganisationKind::kGovernmentBody;
    // A government body's data is mostly public data, which the law treats differently, so a sale must say which it is.
    if (sale.is_provided && is_government) {
        sale.options.source.set_default("PUBLIC_DATA");
    }
    const SaleOptions& options = sale.options;
    for (const auto& [option, is_needed] :
         {std::pair{&options.sector, true},
          {&options.price, !sale.is_provided && !sale.is_api() && !options.trial.is_set},
          {&options.term, !sale.is_provided},
          {&options.source, is_government}}) {
        if (is_needed && !option->is_set) {
            missing.append(" --").append(option->name);
        }
    }
    if (!missing.empty() && sale.is_provided) {
        return fail(
            Code::kBadRequest,
            session.say("a new dataset needs{0}. For an entry of your catalogue, give its --title.",
                        "新的数据集须指定{0}。如目录中已有该条目，请用 --title 给出其名称。",
                        missing));
    }
    if (!missing.empty() && sale.options.plan.is_stated && !sale.options.sector.is_stated) {
        return fail(Code::kBadRequest,
                    session.say("`sell` does not know this file. For a plan of a registered asset, "
                                "give --asset CODE in its place. A first sale needs{0}.",
                                "`sell` 未曾出售过该文件。如需为已登记的资产设置套餐，请改用 "
                                "--asset 资产编码；首次出售须指定{0}。",
                                missing));
    }
    if (!missing.empty()) {
        return fail(
            Code::kBadRequest,
            session.say(
                "the first sale needs{0}; see `sanquan sell --help`. If you sold it before and "
                "lost the service's folder, see `sanquan serve rebuild --help`",
                "首次出售须指定{0}；见 `sanquan sell "
                "--help`。如此前已出售、但交付服务的目录丢失，见 `sanquan serve rebuild --help`",
                missing));
    }
    wire::RegisterAsset& registration = sale.registration;
    registration.Clear();
    SANQUAN_TRY_ASSIGN(const std::string identifier, load_public_identifier(party, sale));
    describe_dataset(party, identifier, sale);
    wire::SourceClass source = wire::ENTERPRISE_DATA;
    wire::SourceClass_Parse(sale.options.source.text, &source);
    wire::Level level = wire::GENERAL;
    wire::Level_Parse(sale.options.level.text, &level);
    registration.set_source_class(source);
    registration.set_level(level);
    registration.set_sector(sale.options.sector.text);
    registration.set_region(party.record.region());
    registration.set_content(registered_content(party, sale));
    registration.set_responsible_officer(party.id);
    return name_owners(session, party, sale);
}

Status prepare_sale(Session& session, Ledger& ledger, const SellingParty& party,
                    const LostFiles& lost, Sale& sale) {
    // Otherwise --trial would make a trial of the listing that sells.
    if (sale.options.trial.is_set && !sale.options.listing.is_set) {
        sale.options.plan.set_default("trial");
    }
    SANQUAN_TRY(recall_sale(session, party, lost, sale));
    if (sale.options.listing.is_set && sale.file.asset.empty()) {
        return fail(Code::kBadRequest,
                    session.say("--listing needs a registered file; add --asset CODE",
                                "--listing 只适用于已登记的文件；请加 --asset 资产编码"));
    }
    SANQUAN_TRY(sale.is_provided ? read_provision_choices(session, sale) : Status());
    SANQUAN_TRY(settle_words(session, sale));
    SANQUAN_TRY(sale.is_provided ? read_entrusting_choices(session, party, sale) : Status());
    SANQUAN_TRY(read_terms(session, party, sale));
    SANQUAN_TRY(read_vat_terms(session, party, sale));
    SANQUAN_TRY(read_series_terms(session, party, sale));
    SANQUAN_TRY(read_offer_end(session, ledger, sale));
    SANQUAN_TRY(read_api_terms(session, party, sale));
    SANQUAN_TRY(read_sample(session, sale));
    SANQUAN_TRY(read_inspection_choices(session, party, sale));
    SANQUAN_TRY(sale.file.asset.empty() ? read_product_sources(session, ledger, party, sale)
                                        : Status());
    SANQUAN_TRY(read_desensitising_choices(session, sale));
    // Hashing may take minutes, so every choice is checked first.
    SANQUAN_TRY(sale.file.asset.empty() ? describe_sale(session, party, sale)
                                        : name_owners(session, party, sale));
    SANQUAN_TRY(sale.has_file() ? take_fingerprint(session, party, sale) : Status());
    SANQUAN_TRY(inspect_sale(session, party, sale));
    SANQUAN_TRY(prepare_sealed_offer(session, party, sale));
    sale.registration.set_content(registered_content(party, sale));
    return {};
}

}  // namespace sanquan::trade
