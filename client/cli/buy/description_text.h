// What a buyer is told about a file's content once the file is here. Before that, offer_text.h tells it.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <string>

#include "client/cli/shell/command.h"
#include "client/trade/buy/description_check.h"
#include "client/trade/buy/editions.h"
#include "client/trade/buy/fetch.h"
#include "client/trade/buy/promise_check.h"

namespace sanquan::cli::buy {

// Warns of differences, or returns whole lines about what agrees. Adds `checked` to `result` if anything was compared.
std::string tell_of_check(const Context& context, const trade::DescriptionCheck& check,
                          const std::filesystem::path& file, boost::json::object& result);

// These two check a download that is paid for already, so they only warn.
std::string tell_of_fetched_file(const Context& context, trade::Buyer& buyer,
                                 const trade::FetchReport& report,
                                 const std::filesystem::path& file, boost::json::object& result);
// The first edition under a new promise of columns also gets `promised_columns`, and returns a sentence.
std::string tell_of_fetched_edition(const Context& context, trade::Buyer& buyer,
                                    trade::PromiseCheck& promises, const trade::Edition& edition,
                                    const std::filesystem::path& file, boost::json::object& event);

}  // namespace sanquan::cli::buy
