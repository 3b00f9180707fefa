// Recognises one English message, such as "cannot open {}", inside a line that may join several. Pure; any thread.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace sanquan::inline support {

struct FoundMessage {
    std::size_t begin = 0;
    std::size_t end = 0;
    std::vector<std::string_view> values;  // they point into the line
};

class MessageForm {
  public:
    // `english` must outlive the form, and have text beside each {}.
    explicit MessageForm(std::string_view english);

    // The number of fixed characters. Of two forms that fit, the one with more is the right one.
    [[nodiscard]] std::size_t weight() const { return weight_; }

    // The first occurrence that begins at `from` or later, and outside quotes.
    [[nodiscard]] std::optional<FoundMessage> find(std::string_view line, std::size_t from) const;

  private:
    [[nodiscard]] std::optional<FoundMessage> match(std::string_view line, std::size_t at) const;
    [[nodiscard]] bool takes(std::string_view value) const;

    std::vector<std::string_view> texts_;  // a value stands between each two
    std::string_view longest_;
    bool begins_with_value_;
    bool ends_with_value_;
    std::size_t weight_ = 0;
    std::size_t words_ = 0;
};

// Whether a quotation or a `command` is open at the end of `text`.
bool ends_inside_quotes(std::string_view text);

}  // namespace sanquan::inline support
