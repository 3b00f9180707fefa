// The jobs of client/bank/clerk.h, with arguments and results as JSON. LocalBank runs each in its connection's thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>

#include "client/support/session.h"

namespace sanquan::portal {

// BOUND: a statement, or one answer of a node.
constexpr std::size_t kBankReplyBytesMax = 64U << 20U;

struct BankJob {
    std::string name;
    boost::json::object arguments;
    // Gives a node's answer to a GET request, or the user's file for the target "file".
    std::function<Result<std::string>(const std::string& target)> fetch;
};

// The library's report, with the `operations` to sign. kBadRequest for an unknown job, and the library's codes.
Result<boost::json::object> run_bank_job(const Session& session,
                                         const std::filesystem::path& folder, const BankJob& job);

}  // namespace sanquan::portal
