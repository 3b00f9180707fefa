// What a product holds, which `market show` and `buy` tell before its terms.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Rows, size, date and columns from a listing's `about`, in whole lines. Nothing before rules version 5.
std::string product_content_text(const Context& context, const boost::json::object& about);

}  // namespace sanquan::cli
