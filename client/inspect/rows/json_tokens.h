// Walks through streamed JSON. Unlike Boost's parser, it is pulled, and takes the NaN that Python writes.
#pragma once

#include <cstddef>
#include <string>

#include "client/inspect/rows/byte_window.h"
#include "client/inspect/rows/table_feed.h"

namespace sanquan::inspect {

class JsonTokens {
  public:
    JsonTokens(ByteWindow& text, const TableFeed& feed) : text_(text), feed_(feed) {}

    // The first character of the next token, or 0 at the end.
    char next();
    // The first character inside the array or object that comes next.
    char first_inside();
    bool skip(char sign);

    // Appends a string's text, or a number as it is written. Null appends nothing.
    Status append_scalar(std::string& out);

    // Calls `visit` before each value of the array or object that comes next, with the key if it has one.
    template <typename Visit>
    Status for_each(Visit visit) {
        constexpr std::size_t kDepthMax = 100;  // BOUND: the stack
        const char close = next() == '{' ? '}' : ']';
        text_.drop(1);
        if (++depth_ > kDepthMax) {
            return feed_.no_table();
        }
        for (std::string key; !skip(close); key.clear()) {
            if (close == '}' && (next() != '"' || !append_scalar(key) || !skip(':'))) {
                return feed_.damaged();
            }
            if (key.size() > kKeyBytesMax) {
                return feed_.no_table();
            }
            SANQUAN_TRY(visit(key));
            if (!skip(',') && next() != close) {
                return feed_.damaged();
            }
        }
        --depth_;
        return {};
    }

    // Whether another value follows the array or object that comes next, as in JSON Lines.
    bool has_sequence();

  private:
    static constexpr std::size_t kKeyBytesMax = 4'096;  // BOUND: a path repeats its keys

    ByteWindow& text_;
    const TableFeed& feed_;
    std::size_t depth_ = 0;
};

}  // namespace sanquan::inspect
