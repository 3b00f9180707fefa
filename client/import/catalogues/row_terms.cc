#include "client/import/catalogues/row_terms.h"

#include <algorithm>
#include <set>
#include <utility>

#include "client/import/catalogues/describe.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/heading_parts.h"
#include "ledger/crypto/digest.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kAddressDigitsKept = 12;
constexpr std::size_t kListedFormatsMax = 128;

// Under any other heading, such as 是否涉密, "yes" may mean the opposite.
bool asks_whether_public(const std::string& heading) {
    static const auto kQuestions = word_rows("access_questions");
    return std::ranges::any_of(kQuestions,
                               [&](const WordRow& row) { return own_heading(heading) == row[0]; });
}

// Ledgers hold identifiers of this form, so it cannot change.
std::string made_identifier(const std::string& parent, const std::string& publisher,
                            const std::string& title) {
    std::string path = parent;
    path.append(path.empty() ? "" : "/").append(publisher);
    return composed(path.append(path.empty() ? "" : "/").append(title));
}

// An address may itself hold a comma or semicolon, so a list is cut only before the next address.
std::vector<std::string> listed_addresses(const std::string& text) {
    std::vector<std::string> addresses;
    std::size_t start = 0;
    for (auto at = text.find("http", 1); at != kNowhere; at = text.find("http", at + 1)) {
        const std::string_view before = std::string_view(text).substr(start, at - start);
        if (const std::size_t end = before.find_last_not_of(",; \r\n") + 1; end < before.size()) {
            addresses.emplace_back(before.substr(0, end));
            start = at;
        }
    }
    if (start < text.size()) {
        addresses.push_back(text.substr(start));
    }
    return addresses;
}

// Slashes and blanks are also parts of names, so they separate only known formats.
std::vector<std::string> listed_formats(const std::string& text) {
    if (text.find('=') != kNowhere) {
        return {};  // a media type with its parameters
    }
    auto formats = split(text, {",", ";", "|", "\n", "，", "；", "、", "[", "]", "\"", "'"});
    if (formats.size() == 1) {
        formats = split(text, {"/", " "});
        const auto is_unknown = [](const auto& one) { return usual_media_type(one).empty(); };
        return std::ranges::any_of(formats, is_unknown) ? std::vector<std::string>() : formats;
    }
    return formats;
}

// Lists of one length belong together in their order. Otherwise an address has the format that it ends in.
json::value listed_distributions(const json::object& terms) {
    const std::string format = label_of(terms.at("format"));
    auto formats = listed_formats(format);
    const auto addresses = listed_addresses(label_of(terms.at("downloadURL")));
    if ((formats.size() < 2 && addresses.size() < 2) || formats.size() > kListedFormatsMax) {
        return nullptr;
    }
    if (formats.empty()) {
        formats.assign(addresses.size(), format);
    }
    json::array distributions;
    std::set<std::string> placed;
    for (std::size_t i = 0; i < addresses.size(); ++i) {
        const auto is_its_ending = [&](const std::string& one) {
            return lower_case(addresses[i]).ends_with("." + lower_case(one));
        };
        const auto own = formats.size() == addresses.size()
                             ? formats.begin() + static_cast<std::ptrdiff_t>(i)
                             : std::ranges::find_if(formats, is_its_ending);
        const std::string& name = *placed.insert(own == formats.end() ? "" : *own).first;
        distributions.push_back(json::object{{"downloadURL", addresses[i]}, {"format", name}});
    }
    for (const std::string& one : formats) {
        if (placed.insert(one).second) {
            distributions.push_back(json::object{{"format", one}});
        }
    }
    return distributions;
}

}  // namespace

RowTerms::RowTerms(const Reading& reading, std::map<std::string, std::string> headings,
                   std::map<std::string, std::string> overruled)
    : reading_(reading),
      headings_(std::move(headings)),
      overruled_(std::move(overruled)),
      asks_whether_public_(headings_.contains("accessLevel") &&
                           asks_whether_public(headings_.at("accessLevel"))) {}

const json::value& RowTerms::value(const json::value& row, const char* name) const {
    const auto heading = headings_.find(name);
    return heading == headings_.end() ? term(row, {}) : term(row, {heading->second});
}

std::string RowTerms::name_in(const json::value& row, const char* name) const {
    return tidy(label_of(value(row, name)), TextKind::kName);
}

std::string RowTerms::address_in(const json::value& row) const {
    const json::value& page = value(row, "landingPage");
    return label_of(page.is_null() ? value(row, "downloadURL") : page);
}

void RowTerms::look_for_namesakes(const json::value& row) {
    const std::string address = address_in(row);
    const std::string path =
        made_identifier(name_in(row, "parent"), name_in(row, "publisher"), name_in(row, "title"));
    Namesakes& namesakes = namesakes_.try_emplace(path, Namesakes{address}).first->second;
    namesakes.differ |= namesakes.first_address != address;
}

void RowTerms::identify(const json::value& row, json::object& terms,
                        HarvestedDataset& record) const {
    const std::string parent = name_in(row, "parent");
    const std::string publisher = name_in(row, "publisher");
    const std::string title = name_in(row, "title");
    const std::string path = made_identifier(parent, publisher, title);
    std::set<std::string> aliases{path, composed(title), made_identifier("", publisher, title),
                                  made_identifier(parent, "", title)};
    if (const auto listed = overruled_.find("publisher"); listed != overruled_.end()) {
        const std::string name = tidy(label_of(term(row, {listed->second})), TextKind::kName);
        aliases.insert({made_identifier(parent, name, title), made_identifier("", name, title)});
    }
    record.aliases.identifiers.insert(record.aliases.identifiers.end(), aliases.begin(),
                                      aliases.end());
    record.aliases.names_publisher = !publisher.empty();
    const std::string address = address_in(row);
    if (!address.empty()) {
        record.aliases.with_address =
            path + "#" +
            hash(HashAlgorithm::kSha256, {address}).hex().substr(0, kAddressDigitsKept);
    }
    if (!makes_identifiers()) {
        return;
    }
    const auto namesakes = namesakes_.find(path);
    const bool needs_address =
        !address.empty() && namesakes != namesakes_.end() && namesakes->second.differ;
    const std::string& identifier = needs_address ? record.aliases.with_address : path;
    terms["identifier"] = identifier;
    record.has_made_identifier = true;
    add_note(record, {"identifier", "", identifier,
                      needs_address ? reading_.language.say("made of publisher, title and address",
                                                            "由发布机构、名称和网址生成")
                                    : reading_.language.say("made of publisher and title",
                                                            "由发布机构和名称生成")});
}

json::value RowTerms::translate(const json::value& row, HarvestedDataset& record) const {
    json::object terms{{"distribution", term(row, {"distribution"})},
                       {"accessURL", term(row, {"accessURL"})},
                       {"format", nullptr},
                       {"downloadURL", nullptr}};
    for (const auto& [name, heading] : headings_) {
        terms[name] = term(row, {heading});
    }
    if (const std::string word = label_of(terms["accessLevel"]);
        asks_whether_public_ && is_among(word, {"是", "否"})) {
        terms["accessLevel"] = word == "是" ? "public" : "non-public";
    }
    identify(row, terms, record);
    if (terms["distribution"].is_null()) {
        terms["distribution"] = listed_distributions(terms);
    }
    if (const json::value& english = value(row, "title_en"); !english.is_null()) {
        terms["title"] = json::object{{"und", value(row, "title")}, {"en", english}};
    }
    if (terms["title"].is_null()) {
        record.left_out = reading_.language.say("no title", "缺少名称");
    }
    if (const json::value& parent = value(row, "parent"); !parent.is_null()) {
        const json::value& own = value(row, "publisher");
        terms["publisher"] =
            json::object{{"name", own.is_null() ? json::value(reading_.options.publisher) : own},
                         {"subOrganizationOf", parent}};
    }
    terms.erase("title_en");
    terms.erase("parent");
    return terms;
}

}  // namespace sanquan::imports::forms
