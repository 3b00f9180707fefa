#include "client/seller/storage/samples.h"

#include <algorithm>
#include <cctype>

#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/base/limits.h"

namespace sanquan::seller {

bool is_plain_code(std::string_view text) {
    return !text.empty() && text.size() <= limits::kReferenceBytesMax &&
           std::ranges::all_of(
               text, [](unsigned char one) { return std::isalnum(one) != 0 || one == '-'; });
}

Status save_sample(const std::filesystem::path& folder, HashAlgorithm algorithm,
                   const std::string& asset, const Bytes& sample) {
    if (!is_plain_code(asset) || sample.empty()) {
        return fail(Code::kBadRequest, "a sample needs an asset's code and some content");
    }
    if (sample.size() > kSampleBytesMax) {
        return fail(Code::kTooLong, "a sample has at most 64 KiB");
    }
    // SECURITY: it is filed under its asset, or a stranger could unlock it by consenting to its digest for another asset.
    const auto place = folder / kSamplesFolder / asset;
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(make_private_folder(place));
    const auto file = place / hash(algorithm, {sample}).hex();
    SANQUAN_TRY(replace_file(file, sample));
    sync_folder_of(file);
    sync_folder_of(place);
    return {};
}

Result<Bytes> load_sample(const std::filesystem::path& folder, HashAlgorithm algorithm,
                          const std::string& asset, const std::string& digest) {
    if (!is_plain_code(asset) || !is_plain_code(digest)) {
        return fail(Code::kFileNotServed);
    }
    auto sample = read_whole_file(folder / kSamplesFolder / asset / digest, kSampleBytesMax);
    if (!sample) {
        return fail(Code::kFileNotServed, "the service does not have this sample");
    }
    if (hash(algorithm, {*sample}).hex() != digest) {
        return fail(Code::kFileChanged);
    }
    return sample;
}

}  // namespace sanquan::seller
