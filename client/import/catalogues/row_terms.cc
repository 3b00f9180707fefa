#include "client/import/catalogues/row_terms.h"

#include <algorithm>
#include <set>
#include <utility>

#include "client/import/catalogues/describe.h"
#include "client/import/catalogues/row_files.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/heading_parts.h"
#include "ledger/crypto/digest.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kAddressDigitsKept = 12;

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

std::string RowTerms::path_of(const json::value& row) const {
    return made_identifier(name_in(row, "parent"), name_in(row, "publisher"),
                           name_in(row, "title"));
}

std::string RowTerms::dataset_key(const json::value& row) const {
    std::string key = path_of(row);
    const auto add = [&](const char* name) {
        const std::string text = name_in(row, name);
        key.append("\n").append(text);
        return !text.empty() && !is_placeholder(text);
    };
    add("accessLevel");  // the address of a closed file must not appear in an open dataset
    if (!add("title")) {
        return {};
    }
    if (!add(makes_identifiers() ? "landingPage" : "identifier")) {
        for (const char* name : {"description", "spatial", "temporal"}) {
            add(name);
        }
    }
    return key;
}

void RowTerms::look_for_namesakes(const json::value& row) {
    const std::string address = address_in(row);
    Namesakes& namesakes = namesakes_.try_emplace(path_of(row), Namesakes{address}).first->second;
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
    record.aliases.parent = is_placeholder(parent) ? parent : "";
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
        const json::value& cell = term(row, {heading});
        // An access that is still open must not fall back to --access.
        if (!cell.is_string() || !is_placeholder(cell.get_string()) || name == "accessLevel") {
            terms[name] = cell;
            continue;
        }
        add_note(record, {name, label_of(cell), "",
                          reading_.language.say("only a placeholder", "仅为占位内容")});
        if (name == "identifier") {
            record.aliases.identifiers.push_back(label_of(cell));
        }
    }
    if (const std::string word = label_of(terms["accessLevel"]);
        asks_whether_public_ && is_among(word, {"是", "否"})) {
        terms["accessLevel"] = word == "是" ? "public" : "non-public";
    }
    identify(row, terms, record);
    if (terms["distribution"].is_null()) {
        json::value files =
            listed_distributions(label_of(terms.at("format")), address_of(terms.at("downloadURL")));
        if (each(files).size() == 1) {
            files.get_array().front().get_object()["accessURL"] = terms.at("accessURL");
        }
        terms["distribution"] = std::move(files);
    }
    if (const json::value english = terms["title_en"]; !english.is_null()) {
        const json::value title = terms["title"];
        terms["title"] = json::object{{"und", title}, {"en", english}};
    }
    if (terms["title"].is_null()) {
        record.left_out = reading_.language.say("no title", "缺少名称");
    }
    if (const json::value parent = terms["parent"]; !parent.is_null()) {
        const json::value own = terms["publisher"];
        terms["publisher"] =
            json::object{{"name", own.is_null() ? json::value(reading_.options.publisher) : own},
                         {"subOrganizationOf", parent}};
    }
    terms.erase("title_en");
    terms.erase("parent");
    return terms;
}

}  // namespace sanquan::imports::forms
