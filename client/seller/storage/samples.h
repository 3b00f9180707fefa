// The samples that a service may show: samples/ASSET/DIGEST in its folder. Any thread.
//
// Keeping a sample permits nothing. The ledger names the digest that all owners have consented to, on each request.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {

constexpr std::string_view kSamplesPath = "/v1/samples/";
constexpr std::string_view kSamplesFolder = "samples";
constexpr std::size_t kSampleBytesMax = 64U << 10U;

// Whether the text has only letters, digits and hyphens, as a code or an id does, so that it is safe in a path.
bool is_plain_code(std::string_view text);

// kBadRequest, kTooLong, kIo.
Status save_sample(const std::filesystem::path& folder, HashAlgorithm algorithm,
                   const std::string& asset, const Bytes& sample);

// `digest` is hexadecimal. kFileNotServed, kFileChanged.
Result<Bytes> load_sample(const std::filesystem::path& folder, HashAlgorithm algorithm,
                          const std::string& asset, const std::string& digest);

}  // namespace sanquan::seller
