// What `buy` and `fetch` share: their options, the limit on the price, and a download that ends in a checked file.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "client/cli/buy/buyer.h"
#include "client/cli/buy/incoming_file.h"

namespace sanquan::cli::buy {

struct ReceiveFlags {
    std::filesystem::path out;
    std::string as;
    std::string purpose;
    std::string max_price;
    std::chrono::milliseconds patience{30'000};
    std::uint64_t size_max = UINT64_MAX;
    std::uint64_t bytes_per_second_max = 0;
    bool overwrite = false;
    bool yes = false;
};

void add_receive_flags(Subcommand& command, const Context& context, ReceiveFlags& flags);
// An option that takes a time such as 30s.
void add_duration_flag(Subcommand& command, const std::string& name, const std::string& about,
                       std::chrono::milliseconds& value);

// "CNY 500.00", or "free".
std::string price_words(const Context& context, const wire::Money& price);
// kPriceAboveLimit, kBadAmount.
Status check_max_price(const Context& context, const ReceiveFlags& flags, const wire::Money& price);
// Asks on a terminal, unless --yes was given; kNotConfirmed.
Status confirm(const Context& context, const ReceiveFlags& flags, const std::string& question);

// Whether the output already has this content. kOutputExists if it has another and may not be replaced.
Result<bool> check_output(const Context& context, const ReceiveFlags& flags, IncomingFile& file,
                          const Bytes& content);
// Whether the file could be downloaded now. Ask before paying.
Status check_seller(Buyer& buyer, const client::Download& what, const Bytes& content);
// Shows how far the download is, or what it waits for.
Status download_with_progress(const Context& context, DownloadPlan plan, Receiver& file);
// Whether a resumed download that failed so should start again.
bool doubts_earlier_bytes(const Error& error);
// Downloads, checks and names the file. kWrongContent leaves the bytes in FILE.rejected.
Status receive_file(Buyer& buyer, const ReceiveFlags& flags, IncomingFile& file,
                    const client::Download& what, const Bytes& content);

// The output's size in bytes, and a line that tells people about it.
std::uint64_t output_size(const ReceiveFlags& flags);
std::string output_line(const Context& context, const ReceiveFlags& flags);

// `error`, followed by a line of advice.
tl::unexpected<Error> with_advice(Error error, const std::string& advice);

}  // namespace sanquan::cli::buy
