#include "client/import/catalogues/pages.h"

#include <algorithm>
#include <optional>

#include "client/import/catalogues/terms.h"

namespace sanquan::imports::forms {
namespace {

constexpr int kEnvelopeDepthMax = 3;
constexpr std::size_t kPageDigitsMax = 9;
constexpr std::size_t kPageLinkBytesMax = 2'048;

// 1 for a link to the next page, -1 for one to the previous page, and otherwise 0.
int page_step(std::string_view property) {
    const std::string name = fold(last_segment(property));
    if (is_among(name, {"next", "nextpage", "nexturl", "nextpageurl", "nextlink", "odatanextlink",
                        "nextcursor", "nextpagetoken", "hasnext", "hasnextpage", "hasmore"})) {
        return 1;
    }
    return is_among(name, {"previous", "prev", "previouspage", "prevpage", "previousurl",
                           "prevpageurl", "previouspageurl", "hasprevious", "haspreviouspage"})
               ? -1
               : 0;
}

// The 2 of "catalog?page=2", or of "2".
std::optional<int> page_number(std::string_view address) {
    for (const std::string_view parameter : {"?page=", "&page="}) {
        if (const std::size_t at = address.find(parameter); at != kNowhere) {
            address.remove_prefix(at + parameter.size());
            address = address.substr(0, address.find_first_of("&#"));
        }
    }
    if (address.empty() || address.size() > kPageDigitsMax ||
        address.find_first_not_of("0123456789") != kNowhere) {
        return std::nullopt;
    }
    return std::stoi(std::string(address));
}

std::string page_key(const std::string& address) {
    const auto number = page_number(address);
    return number ? "page=" + std::to_string(*number) : address;
}

}  // namespace

void Pages::begin_page() { ++pages_; }

void Pages::note(const std::string& address, std::string_view property, const json::value& value) {
    const int step = page_step(property);
    const bool is_view =
        step != 0 || is_among(last_segment(property), {"first", "last", "firstPage", "lastPage"}) ||
        is_among(last_segment(address_of(value)), {"PartialCollectionView", "PagedCollection"});
    const json::value& href = term(value, {"href"});
    const std::string link = address_of(href.is_null() ? value : href);
    if (is_view || property == "self") {
        present_.insert(page_key(property == "self" ? link : address));
    }
    if (step == 0 || is_among(link, {"", "false", "0", "-1"})) {
        return;
    }
    (step > 0 ? with_next_ : with_previous_).insert(pages_);
    named_.push_back(link);
    if (const auto number = page_number(link)) {  // many pages do not state their own address
        present_.insert("page=" + std::to_string(*number - step));
    }
}

void Pages::note_members(const std::vector<Span>& members) {
    const auto small = [](std::string_view text) {
        return text.size() <= kPageLinkBytesMax ? value_of(text) : json::value("…");
    };
    const std::string address = label_of(small(span_named(members, "@id")));
    for (const Span& member : members) {
        if (member.key == "rel") {
            note("", label_of(small(member.text)), small(span_named(members, "href")));
        } else if (!member.key.empty()) {
            note(address, member.key, small(member.text));
        }
    }
}

void Pages::note_envelope(const std::vector<Span>& members, int depth) {
    note_members(members);
    for (const Span& member : members) {
        const std::string name = fold(last_segment(member.key));
        const bool holds_links = is_among(name, {"", "view", "links", "meta", "metadata", "page",
                                                 "pageinfo", "paging", "pagination"}) ||
                                 (name == "result" && member.text.starts_with('{'));
        if (holds_links && depth < kEnvelopeDepthMax) {
            note_envelope(spans_of(member.text), depth + 1);
        }
    }
}

std::string Pages::missing(bool has_total) const {
    if (has_total && with_next_.size() < pages_ && with_previous_.size() < pages_) {
        return "";
    }
    const auto absent = std::ranges::find_if(
        named_, [&](const std::string& link) { return !present_.contains(page_key(link)); });
    return absent == named_.end() ? "" : *absent;
}

}  // namespace sanquan::imports::forms
