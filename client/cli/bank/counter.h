// What the commands of `sanquan bank` share: their options, a clerk who reads with the profile's key, and sending its plans.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <functional>
#include <string>

#include "client/api/clerk.h"
#include "client/bank/clerk.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct BankFlags {
    SendOptions sending;
    std::string currency;
    std::filesystem::path folder;
    std::string papers;
};

// --currency and --folder. The command adds --as, or all options for sending.
void add_bank_flags(Subcommand* command, BankFlags& flags);
OptionRow bank_as_option(BankFlags& flags);

// A member uses it too, to read and for its own folder. kUnknownField before rules version 4.
Result<bank::Clerk> open_clerk(Context& context, const BankFlags& flags);

// Sends the plan, and returns its report. If somebody else has moved the account meanwhile, it plans again.
// kHistoryChanged if the ledger went back behind the last block that the folder saw.
Result<boost::json::object> carry_out_plan(Context& context, const bank::Clerk& clerk,
                                           const std::function<Result<bank::Plan>()>& make_plan);

// As Directory::parse_money, but a bare number counts whole units of `currency`.
Result<wire::Money> typed_bank_money(const Context& context, const std::string& text,
                                     const std::string& currency);

// A date, "today" or "yesterday" as the ledger counts days; 0 for an empty text. kBadRequest.
Result<std::uint32_t> typed_bank_day(Context& context, const std::string& text);

// One row for each line.
std::string bank_lines_text(const Context& context, const api::ListOfClerkLine& lines,
                            const std::string& currency);
const char* bank_kind_text(const Context& context, std::string_view kind);

}  // namespace sanquan::cli
