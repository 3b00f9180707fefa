// The facts of a receipt as people read them. Receipts are hashed, so their wording can only be improved on display.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>
#include <string_view>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// One line for each entry of the result's `list`, which is "facts" or "would_pass".
std::string fact_lines(const Context& context, const boost::json::object& result,
                       std::string_view list, std::size_t indent);

// The `usual` sentence of the result's code, unless its facts show that this would mislead.
std::string refusal_sentence(const Context& context, const boost::json::object& result,
                             const std::string& usual);

// What to do about a refusal whose facts do not say so; otherwise empty. `result` may lack its facts.
std::string refusal_advice(const Context& context, Code code, const boost::json::object& result);

}  // namespace sanquan::cli
