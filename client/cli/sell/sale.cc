#include "client/cli/sell/sale.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <sstream>

#include "client/cli/operations/operation_fields.h"
#include "client/cli/sell/api_sale.h"
#include "client/cli/sell/publicity.h"
#include "client/cli/sell/sealed_offer.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/cell_values.h"
#include "client/seller/fingerprints.h"
#include "client/seller/samples.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/file_digest.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kSaleNoteBytesMax = 1U << 20U;
constexpr std::uint32_t kUsualOwnersShare = 6'000;
constexpr std::size_t kNoteNameDigits = 32;

std::filesystem::path note_path(const SellingParty& party, const seller::ServedFile& file) {
    const Bytes place = file.path.string() + '\n' + file.store + '\n' + file.object;
    return party.folder / "sales" /
           (hash(HashAlgorithm::kSha256, {place}).hex().substr(0, kNoteNameDigits) + ".json");
}

Result<boost::json::object> load_sale_note(const std::filesystem::path& path) {
    if (std::error_code absent; !std::filesystem::exists(path, absent)) {
        return boost::json::object();
    }
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(path, kSaleNoteBytesMax));
    const auto parsed = parse_strict_json(text);
    if (!parsed || !parsed->is_object()) {
        return fail(Code::kCorrupt, path.string() + " is damaged; remove it, and give all options");
    }
    return parsed->get_object();
}

std::string size_text(const std::filesystem::path& file) {
    std::error_code absent;
    return std::to_string(std::filesystem::file_size(file, absent));
}

// A file that was renamed or moved is still the same asset.
Result<boost::json::object> note_of_moved_file(const Context& context, const SellingParty& party,
                                               const LostFiles& lost, Sale& sale) {
    const auto [first, last] = lost.equal_range(size_text(sale.file.path));
    for (auto entry = first; entry != last; ++entry) {
        const boost::json::object& note = entry->second;
        const Bytes salt = from_hex(member_text(note, "salt")).value_or(Bytes());
        SANQUAN_TRY_ASSIGN(const auto content, seller::load_file_fingerprint(context, party.folder,
                                                                             sale.file.path, salt));
        if (content == member_text(note, "content")) {
            sale.moved_from = member_text(note, "path");
            std::cerr << context.say("{0} was {1} before.\n", "{0} 即原来的 {1}。\n",
                                     visible(sale.name), visible(sale.moved_from.string()));
            return note;
        }
    }
    return boost::json::object();
}

Status recall_choices(const Context& context, const SellingParty& party, const LostFiles& lost,
                      Sale& sale) {
    SANQUAN_TRY_ASSIGN(auto note, load_sale_note(note_path(party, sale.file)));
    if (note.empty() && !sale.stated.contains("identifier") && !sale.stated.contains("asset")) {
        SANQUAN_TRY_ASSIGN(note, note_of_moved_file(context, party, lost, sale));
    }
    const auto is_new = [&](const char* option) {
        return sale.stated.contains(option) && sale.choice(option) != member_text(note, option);
    };
    // Another identifier makes the file another dataset.
    if (is_new("identifier")) {
        note.erase("asset");
    }
    if (is_new("until")) {
        note.erase("until_ms");
    }
    // The identifier marks a file that the party registered, and --asset may name anybody's.
    if (sale.stated.contains("asset")) {
        note.erase("identifier");
    }
    for (const auto& entry : note) {
        sale.choices.emplace(entry.key(), member_text(note, entry.key()));
    }
    return {};
}

std::vector<std::string> comma_list(const std::string& text) {
    std::vector<std::string> words;
    std::istringstream stream(imports::plain_cell(text));
    for (std::string word; std::getline(stream >> std::ws, word, ',');) {
        words.push_back(word.substr(0, word.find_last_not_of(' ') + 1));
    }
    std::erase(words, "");
    return words;
}

Error bad_choice(const Context& context, const Sale& sale, const std::string& option,
                 const std::string& example) {
    return {Code::kBadRequest, context.say("--{0} '{1}': write {2}", "--{0} '{1}'：请写作 {2}",
                                           option, sale.choice(option), example)};
}

std::optional<std::uint32_t> basis_points_in(const std::string& text) {
    const auto points = parse_whole<std::uint32_t>(text);
    return points && *points <= kBasisPointsWhole ? points : std::nullopt;
}

// "ORGANISATION:BASIS_POINTS".
std::optional<wire::OwnershipShare> share_in(const client::Profile& profile,
                                             const std::string& text) {
    const auto colon = text.rfind(':');
    const auto points = basis_points_in(text.substr(colon + 1));
    if (colon == std::string::npos || !points) {
        return std::nullopt;
    }
    wire::OwnershipShare share;
    share.set_organisation(profile.organisation_id(text.substr(0, colon)));
    share.set_basis_points(*points);
    return share;
}

Status read_split(Context& context, const client::Profile& profile, Sale& sale) {
    SaleTerms& terms = sale.terms;
    if (sale.stated.contains("owners-share") && !sale.choices.contains("operator")) {
        return fail(Code::kBadRequest, context.say("--owners-share needs --operator",
                                                   "--owners-share 须与 --operator 同时使用"));
    }
    terms.owners_share = kUsualOwnersShare;
    for (const auto& [option, points] :
         {std::pair{"fee", &terms.fee}, std::pair{"owners-share", &terms.owners_share}}) {
        if (sale.choices.contains(option)) {
            const auto read = basis_points_in(sale.choice(option));
            if (!read) {
                return tl::unexpected(bad_choice(context, sale, option, "300 (= 3%)"));
            }
            *points = *read;
        }
    }
    if (sale.choices.contains("tax")) {
        const auto tax = share_in(profile, sale.choice("tax"));
        if (!tax) {
            return tl::unexpected(bad_choice(context, sale, "tax", "ORGANISATION:600 (= 6%)"));
        }
        terms.tax.set_part(wire::TAX);
        terms.tax.set_organisation(tax->organisation());
        terms.tax.set_basis_points(tax->basis_points());
    }
    const std::uint32_t to_owners = sale.choices.contains("operator") ? terms.owners_share : 1;
    if (terms.fee + terms.tax.basis_points() + to_owners > kBasisPointsWhole) {
        return fail(Code::kBadShares,
                    context.say("--fee, --tax and the owners' share exceed the price",
                                "--fee、--tax 与所有权人分成之和超过了价格"));
    }
    return {};
}

Status read_terms(Context& context, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SaleTerms& terms = sale.terms;
    if (sale.choices.contains("price")) {
        SANQUAN_TRY_ASSIGN(const auto price, context.directory().parse_money(sale.choice("price")));
        SANQUAN_TRY(context.directory().exponent(price.currency));
        if (price.amount.is_zero()) {
            return fail(
                Code::kBadRequest,
                context.say("the price must be above zero; to give data away, see "
                            "`sanquan asset channel --help`",
                            "价格须大于零；如需免费提供，见 `sanquan asset channel --help`"));
        }
        SANQUAN_TRY(from_json(
            boost::json::object{{"currency", price.currency}, {"amount", price.amount.to_string()}},
            terms.price));
    }
    terms.term_ms = parse_duration_ms(sale.choice("term")).value_or(0);
    if (sale.choices.contains("term") && terms.term_ms == 0) {
        return tl::unexpected(bad_choice(context, sale, "term", "90d"));
    }
    terms.uses = parse_whole<std::uint64_t>(sale.choice("uses")).value_or(0);
    if (sale.choices.contains("uses") && terms.uses == 0 && sale.choice("uses") != "0") {
        return tl::unexpected(bad_choice(context, sale, "uses", "100"));
    }
    // A repeated "+30d" means the same moment until that has passed, or every run would list anew.
    terms.until_ms = parse_whole<std::uint64_t>(sale.choice("until_ms")).value_or(0);
    if (sale.choices.contains("until") && terms.until_ms <= context.ledger_time().value) {
        SANQUAN_TRY_ASSIGN(terms.until_ms, parse_time_ms(context, sale.choice("until")));
        sale.choices["until_ms"] = std::to_string(terms.until_ms);
    }
    terms.purposes = comma_list(sale.choice("purpose"));
    terms.seller = sale.choices.contains("operator")
                       ? profile->organisation_id(sale.choice("operator"))
                       : party.id;
    terms.exchange = profile->organisation_id(sale.choice("exchange"));
    return read_split(context, *profile, sale);
}

// Replaces a word of the user's by the ledger's own, which `names` lists first in each group.
Status settle_word(const Context& context, Sale& sale, const std::string& option,
                   const std::vector<std::vector<std::string>>& names, const std::string& example) {
    if (!sale.choices.contains(option)) {
        return {};
    }
    for (const auto& spellings : names) {
        if (std::ranges::count(spellings, imports::upper_cell(sale.choice(option))) > 0) {
            sale.choices[option] = spellings.front();
            return {};
        }
    }
    return tl::unexpected(bad_choice(context, sale, option, example));
}

Status settle_words(Context& context, Sale& sale) {
    SANQUAN_TRY(settle_word(context, sale, "source",
                            {{"ENTERPRISE_DATA", "ENTERPRISE", "企业数据"},
                             {"PUBLIC_DATA", "PUBLIC", "公共数据"},
                             {"PERSONAL_DATA", "PERSONAL", "个人数据"}},
                            "enterprise | public | personal"));
    SANQUAN_TRY(settle_word(context, sale, "level", {{"GENERAL", "一般"}, {"IMPORTANT", "重要"}},
                            "general | important"));
    SANQUAN_TRY(settle_word(context, sale, "access",
                            {{"PUBLIC", "公开"}, {"RESTRICTED_PUBLIC", "MEMBERS"}, {"NON_PUBLIC"}},
                            "public | members"));
    if (sale.choices.contains("sector")) {
        SANQUAN_TRY_ASSIGN(sale.choices["sector"],
                           context.directory().sector_code(sale.choice("sector")));
    }
    return {};
}

Status take_fingerprint(const Context& context, const SellingParty& party, Sale& sale) {
    // SECURITY: without a salt, anybody could test guesses about people against the public fingerprint.
    const bool needs_salt = sale.choice("source") == "PERSONAL_DATA" && sale.file.asset.empty();
    if (needs_salt && !sale.choices.contains("salt")) {
        sale.choices["salt"] = to_hex(random_bytes(kDigestBytes));
    }
    if (sale.choices.contains("salt")) {
        SANQUAN_TRY_ASSIGN(sale.file.salt, parse_salt(sale.choice("salt")));
    }
    std::string hex;
    if (sale.file.store.empty()) {
        SANQUAN_TRY_ASSIGN(hex, seller::load_file_fingerprint(context, party.folder, sale.file.path,
                                                              sale.file.salt));
    } else {
        SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(party.folder));
        if (!list.stores.contains(sale.file.store)) {
            return fail(
                Code::kBadRequest,
                context.say("add [stores.{0}] to {1}; see docs/DELIVERY.md",
                            "请在 {1} 中添加 [stores.{0}]；见 docs/DELIVERY.md", sale.file.store,
                            (party.folder / seller::kFileListName).string()));
        }
        SANQUAN_TRY_ASSIGN(const auto source, seller::open_source(list, sale.file));
        SANQUAN_TRY_ASSIGN(
            hex, seller::load_source_fingerprint(context, party.folder, *source, sale.file.salt));
    }
    SANQUAN_TRY_ASSIGN(sale.fingerprint, from_hex(hex));
    return {};
}

// The ledger keeps a text in Chinese and in English, so Chinese characters choose the place.
void place_text(const std::string& text, const std::string& chinese, wire::Text& place) {
    const bool has_chinese =
        std::ranges::any_of(text, [](unsigned char byte) { return byte >= 0xE4 && byte <= 0xE9; });
    place.set_zh(chinese);
    (has_chinese && chinese.empty() ? *place.mutable_zh() : *place.mutable_en()) = text;
}

void describe_dataset(const SellingParty& party, Sale& sale) {
    const std::filesystem::path name =
        (sale.file.object.empty() ? sale.file.path : std::filesystem::path(sale.file.object))
            .filename();
    sale.choices.emplace("identifier", name.string());
    wire::Dataset& dataset = *sale.registration.mutable_dataset();
    dataset.set_catalogue(party.id);
    dataset.set_identifier(sale.choice("identifier"));
    const bool has_title = sale.choices.contains("title") || sale.choices.contains("title-zh");
    place_text(has_title ? sale.choice("title") : name.stem().string(), sale.choice("title-zh"),
               *dataset.mutable_title());
    if (sale.choices.contains("description") || sale.choices.contains("description-zh")) {
        place_text(sale.choice("description"), sale.choice("description-zh"),
                   *sale.registration.mutable_details()->mutable_description());
    }
    const auto& names = member_object(party.record, "name");
    dataset.set_publisher(member_text(names, member_text(names, "en").empty() ? "zh" : "en"));
    const std::string type =
        name.has_extension() ? imports::forms::usual_media_type(name.extension().string().substr(1))
                             : "";
    const char* usual_type = sale.is_api() ? "application/json" : "application/octet-stream";
    dataset.set_media_type(type.empty() ? usual_type : type);
    wire::AccessLevel access = wire::PUBLIC;
    wire::AccessLevel_Parse(sale.choice("access"), &access);
    dataset.set_access(access);
}

Status name_owners(Context& context, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    auto& owners = *sale.registration.mutable_owners();
    const std::string typed =
        sale.choices.contains("owner") ? sale.choice("owner") : party.id + ":10000";
    for (const std::string& text : comma_list(typed)) {
        const auto share = share_in(*profile, text);
        if (!share) {
            return tl::unexpected(bad_choice(context, sale, "owner", "ORGANISATION:7000"));
        }
        *owners.Add() = *share;
    }
    std::sort(owners.begin(), owners.end(),
              [](const auto& a, const auto& b) { return a.organisation() < b.organisation(); });
    return {};
}

}  // namespace

std::string Sale::command() const {
    return (is_api() ? "sanquan sell --api " : "sanquan sell ") + shell_word(name);
}

Status describe_sale(Context& context, const SellingParty& party, Sale& sale) {
    std::string missing;
    const bool is_government = member_text(party.record, "kind") == "GOVERNMENT_BODY";
    // A government body's data is mostly public data, which the law treats differently, so it must say which it is.
    for (const std::string option : {"sector", "price", "term", "source"}) {
        if (!sale.choices.contains(option) && (option != "source" || is_government) &&
            (option != "price" || !sale.is_api())) {
            missing += " --" + option;
        }
    }
    if (!missing.empty()) {
        return fail(Code::kBadRequest,
                    context.say("the first sale needs{0}; see `sanquan sell --help`",
                                "首次出售须指定{0}；见 `sanquan sell --help`", missing));
    }
    wire::RegisterAsset& registration = sale.registration;
    registration.Clear();
    describe_dataset(party, sale);
    wire::SourceClass source = wire::ENTERPRISE_DATA;
    wire::SourceClass_Parse(sale.choice("source"), &source);
    wire::Level level = wire::GENERAL;
    wire::Level_Parse(sale.choice("level"), &level);
    registration.set_source_class(source);
    registration.set_level(level);
    registration.set_sector(sale.choice("sector"));
    registration.set_region(member_text(party.record, "region"));
    registration.set_content(sale.fingerprint);
    registration.set_responsible_officer(party.id);
    return name_owners(context, party, sale);
}

LostFiles load_lost_files(const SellingParty& party) {
    LostFiles lost;
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(party.folder / "sales", failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        const auto note = load_sale_note(entry->path()).value_or(boost::json::object());
        const std::string path = member_text(note, "path");
        if (std::error_code unknown;
            !path.empty() && !std::filesystem::exists(path, unknown) && !unknown) {
            lost.emplace(member_text(note, "size"), note);
        }
    }
    return lost;
}

Status prepare_sale(Context& context, const SellingParty& party, const LostFiles& lost,
                    Sale& sale) {
    for (const auto& [option, text] : sale.choices) {
        sale.stated.insert(option);
    }
    SANQUAN_TRY(recall_choices(context, party, lost, sale));
    sale.file.asset = sale.choice("asset");
    SANQUAN_TRY(settle_words(context, sale));
    SANQUAN_TRY(read_terms(context, party, sale));
    SANQUAN_TRY(read_api_terms(context, party, sale));
    SANQUAN_TRY(read_sample(context, sale));
    // Hashing may take minutes, so every choice is checked first.
    SANQUAN_TRY(sale.file.asset.empty() ? describe_sale(context, party, sale)
                                        : name_owners(context, party, sale));
    SANQUAN_TRY(sale.is_api() ? Status() : take_fingerprint(context, party, sale));
    SANQUAN_TRY(prepare_sealed_offer(context, party, sale));
    sale.registration.set_content(sale.fingerprint);
    return {};
}

Status save_sale(const SellingParty& party, const Sale& sale) {
    boost::json::object note;
    for (const auto& [option, text] : sale.choices) {
        note[option] = text;
    }
    note.erase("asset");
    // A later run must not renew a consent that was withdrawn.
    note.erase("sample");
    if (!sale.file.asset.empty()) {
        note["asset"] = sale.file.asset;
    }
    note["path"] = sale.file.path.string();
    note["size"] = size_text(sale.file.path);
    note["content"] = to_hex(sale.fingerprint);
    const auto path = note_path(party, sale.file);
    // SECURITY: a note may hold a salt, so only its owner may enter the folder.
    SANQUAN_TRY(make_private_folder(party.folder));
    SANQUAN_TRY(make_private_folder(path.parent_path()));
    SANQUAN_TRY_ASSIGN(const OpenFile lock, lock_file(path.parent_path() / "lock", /*wait=*/true));
    SANQUAN_TRY_ASSIGN(const auto earlier, load_sale_note(path));
    if (sale.file.asset.empty() && earlier.contains("salt") && !sale.stated.contains("salt") &&
        member_text(earlier, "salt") != sale.choice("salt")) {
        return fail(Code::kIo, sale.name + ": another run has just salted it; run this again");
    }
    SANQUAN_TRY(replace_file(path, boost::json::serialize(note) + '\n'));
    if (std::error_code ignored; !sale.moved_from.empty()) {
        std::filesystem::remove(note_path(party, {.asset = {}, .path = sale.moved_from}), ignored);
    }
    const bool is_served_here = !sale.file.asset.empty() && sale.terms.seller == party.id;
    if (is_served_here && !sale.sample.empty()) {
        SANQUAN_TRY(seller::save_sample(party.folder, party.chain.content_hash(), sale.file.asset,
                                        sale.sample));
    }
    if (!is_served_here) {
        return {};
    }
    return sale.is_api() ? save_api(party, sale)
                         : seller::add_served_files(party.folder, {sale.file});
}

}  // namespace sanquan::cli
