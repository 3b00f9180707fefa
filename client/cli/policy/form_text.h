// A form explains itself: who signs it, what it holds, what follows, and the command that makes it.
#pragma once

#include <string>

#include "client/cli/policy/rows.h"

namespace sanquan::cli {

// Lines of a label and a value. A line without a value is left out.
class LabelledLines {
  public:
    explicit LabelledLines(const Context& context) : context_(context) {}
    void add(const char* english, const char* chinese, const std::string& value);
    [[nodiscard]] const std::string& text() const { return text_; }

  private:
    const Context& context_;
    std::string text_;
};

// The page of `forms show`, below its heading. `forms` and `requirements` are the whole tables.
std::string form_text(const Context& context, const ListedRow& listed, const ListedRows& forms,
                      const ListedRows& requirements);

}  // namespace sanquan::cli
