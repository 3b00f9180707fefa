// How libcurl reaches a seller's service, for downloads and for calls. transfer.cc has the code. Any thread.
#pragma once

#include <curl/curl.h>

#include <string>

#include "client/cli/buy/transfer.h"

namespace sanquan::cli::buy {

// Only the published address, only with the published TLS key, and no proxy or redirect.
Status aim_at(CURL* curl, const Service& service, const std::string& target);

// kSellerKeyWrong, kSellerAnswerInvalid or kSellerUnreachable.
Error transfer_error(const Service& service, CURLcode code);

// The value of the answer's header, if it occurs exactly once.
std::optional<std::string> single_header(CURL* curl, std::string_view name);

}  // namespace sanquan::cli::buy
