#include "client/seller/delivery/use_budget.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <mutex>

#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {
namespace {

constexpr std::size_t kDrawnDigits = 20;
// Each draw costs a sync, and a crash loses the unsent part of one.
constexpr std::uint64_t kDrawsPerFile = 64;
constexpr std::uint64_t kDrawBytesMin = 64U << 10U;
constexpr std::uint64_t kDrawBytesMax = 32U << 20U;

// Guards the reading and writing of every count. Only one process serves from a folder.
std::mutex& drawn_mutex() {
    static std::mutex mutex;
    return mutex;
}

tl::unexpected<Error> uses_unavailable() {
    return fail(Code::kStoreUnavailable, "cannot keep the count in the folder `uses`");
}

Result<std::uint64_t> load_drawn(const OpenFile& file) {
    std::string digits(kDrawnDigits, ' ');
    const ssize_t count = ::pread(file.descriptor(), digits.data(), digits.size(), 0);
    const auto drawn =
        count == 0 ? std::optional<std::uint64_t>(0) : parse_whole<std::uint64_t>(digits);
    return drawn ? Result<std::uint64_t>(*drawn) : uses_unavailable();
}

Status store_drawn(const OpenFile& file, std::uint64_t drawn) {
    const std::string digits = fmt::format("{:0{}}", drawn, kDrawnDigits);
    const ssize_t count = ::pwrite(file.descriptor(), digits.data(), digits.size(), 0);
    return std::cmp_equal(count, digits.size()) ? Status() : uses_unavailable();
}

Status check_fits(std::uint64_t drawn, std::uint64_t wanted, std::uint64_t file_bytes) {
    return wanted == 0 || drawn + wanted < 2 * file_bytes ? Status() : fail(Code::kUseSpent);
}

}  // namespace

UseBudget::UseBudget(OpenFile file, std::uint64_t file_bytes, std::uint64_t length)
    : file_(std::move(file)), file_bytes_(file_bytes), undrawn_(length) {}

Result<std::unique_ptr<UseBudget>> UseBudget::open(const std::filesystem::path& folder,
                                                   const UseOfFile& use, std::uint64_t length) {
    const auto uses = folder / "uses";
    if (!make_private_folder(uses)) {
        return uses_unavailable();
    }
    const Digest name = hash(HashAlgorithm::kSha256, {use.grant, "\n", use.reference});
    auto file = OpenFile::open(uses / name.hex(), O_RDWR | O_CREAT);
    const auto parent = OpenFile::open(uses, O_RDONLY);
    if (!file || !parent || ::fsync(parent->descriptor()) != 0) {
        return uses_unavailable();
    }
    const std::scoped_lock lock(drawn_mutex());
    SANQUAN_TRY_ASSIGN(const std::uint64_t drawn, load_drawn(*file));
    SANQUAN_TRY(check_fits(drawn, length, use.file_bytes));
    return std::make_unique<UseBudget>(*std::move(file), use.file_bytes, length);
}

Status UseBudget::draw() {
    const std::uint64_t part =
        std::min(undrawn_, std::clamp(file_bytes_ / kDrawsPerFile, kDrawBytesMin, kDrawBytesMax));
    {
        const std::scoped_lock lock(drawn_mutex());
        SANQUAN_TRY_ASSIGN(const std::uint64_t drawn, load_drawn(file_));
        SANQUAN_TRY(check_fits(drawn, part, file_bytes_));
        SANQUAN_TRY(store_drawn(file_, drawn + part));
    }
    undrawn_ -= part;
    available_ += part;
    return ::fdatasync(file_.descriptor()) == 0 ? Status() : uses_unavailable();
}

UseBudget::~UseBudget() {
    const std::scoped_lock lock(drawn_mutex());
    if (const auto drawn = load_drawn(file_); drawn && available_ > 0) {
        std::ignore = store_drawn(file_, *drawn - std::min(*drawn, available_));
    }
}

}  // namespace sanquan::seller
