#include "client/support/pattern.h"

#include <regex>

namespace sanquan::inline support {
namespace {

PatternMatch groups_of(const std::smatch& found) {
    PatternMatch groups;
    groups.reserve(found.size());
    for (std::size_t i = 0; i < found.size(); ++i) {
        groups.push_back({found.str(i), static_cast<std::size_t>(found.position(i))});
    }
    return groups;
}

}  // namespace

struct Pattern::Compiled {
    std::regex regex;
};

Pattern::Pattern(const std::string& expression)
    : compiled_(std::make_shared<const Compiled>(Compiled{std::regex(expression)})) {}

std::optional<PatternMatch> Pattern::match(const std::string& text) const {
    std::smatch found;
    if (!std::regex_match(text, found, compiled_->regex)) {
        return std::nullopt;
    }
    return groups_of(found);
}

std::optional<PatternMatch> Pattern::find(const std::string& text) const {
    std::smatch found;
    if (!std::regex_search(text, found, compiled_->regex)) {
        return std::nullopt;
    }
    return groups_of(found);
}

std::vector<PatternMatch> Pattern::find_all(const std::string& text) const {
    std::vector<PatternMatch> all;
    for (std::sregex_iterator it(text.begin(), text.end(), compiled_->regex), end; it != end;
         ++it) {
        all.push_back(groups_of(*it));
    }
    return all;
}

std::optional<std::string> Pattern::rewrite(const std::string& text, const char* format) const {
    std::smatch found;
    if (!std::regex_match(text, found, compiled_->regex)) {
        return std::nullopt;
    }
    return found.format(format);
}

}  // namespace sanquan::inline support
