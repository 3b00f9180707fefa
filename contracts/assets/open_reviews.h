// Decides which of an asset's data a reviewing office may download. No block depends on it. Pure.
//
// The office may download the sample while its review is open. To get the whole file, it makes a
// `file-request` statement, and an owner or operator agrees with a `file-consent` statement. Access
// ends when the office decides. An office that may stop the asset keeps its access to the file for
// as long as the consent lasts. In every function, the office is `office.sender`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

enum class FileAnswer : std::uint8_t { kNotAsked, kAsked, kRefused, kAgreed };

struct FileRequest {
    FileAnswer answer = FileAnswer::kNotAsked;
    std::string seller;  // who was asked, or has answered
    wire::MakeStatement terms;
};

// The office's open request, or else the one that was answered last. The asset exists, here and below.
FileRequest file_request_of(const ReadView& view, const Context& office, const std::string& code);

// Whether the asset awaits the office's certificate, grading or review, or the listing or ethics review that `request` names.
bool awaits_office(const ReadView& view, const Context& office, const std::string& code,
                   const wire::MakeStatement& request);

// The editions that await the office, ascending.
std::vector<std::uint32_t> editions_awaiting(const ReadView& view, const Context& office,
                                             const std::string& code);

// Whether the asset or one of its editions awaits the office.
bool is_reviewing(const ReadView& view, const Context& office, const std::string& code);

// Whether the office may stop the asset and its editions, or hears an open appeal about one of them.
bool supervises_asset(const ReadView& view, const Context& office, const std::string& code);

// The digest of the sample that every present owner has consented to, or nothing.
Bytes consented_sample(const ReadView& view, const Context& now, const std::string& code);

}  // namespace sanquan::contracts
