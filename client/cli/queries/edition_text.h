// Series, editions and plans in words.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "ledger/codec/operations_market.pb.h"

namespace sanquan::cli {

// "daily" or "每日" for "R/P1D". A period without a word stays as it is.
std::string frequency_text(const Context& context, const std::string& period);

// One line without its end: the promise, the number of editions, and how many came on time.
std::string series_text(const Context& context, const api::Series& series);

// That line, and a line for whatever is overdue or waits, who reviews and who may publish. Empty without a series.
std::string series_outlook(const Context& context, const api::Series& series);

// One line without its end: the plan's name and the editions that its licence includes. Empty without a plan.
std::string plan_text(const Context& context, const wire::Plan& plan);

// "published", "stopped, appealed", "replaced by 31" …
std::string edition_state_text(const Context& context, const api::Edition& edition);

std::string editions_table(const Context& context, const std::vector<api::Edition>& editions);

// A heading and the edition's fields.
std::string edition_page(const Context& context, const api::Edition& edition);

// What a listing's `about` says of its plan, series, successor and delivery. It takes those members out of `shown`.
std::string take_product_lines(const Context& context, boost::json::object& shown);

}  // namespace sanquan::cli
