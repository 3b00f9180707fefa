#include "client/seller/host/upload_handler.h"

#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <system_error>

#include "client/seller/storage/kept_editions.h"

namespace sanquan::seller {
namespace {

// BOUND: tiny files would otherwise use up the host's inodes.
constexpr std::uint64_t kCountedBytesMin = 64U << 10U;
constexpr std::chrono::seconds kCheckWait{2};
// BOUND: a forgotten outcome only has its file checked again.
constexpr std::size_t kOutcomesMax = 64;

bool is_check_running(const std::shared_future<Status>& check) {
    return check.valid() && check.wait_for(std::chrono::seconds(0)) != std::future_status::ready;
}

void remove_empty_folders(const std::filesystem::path& place) {
    for (const std::string& name : sorted_names_in(place)) {
        remove_empty_folders(place / name);
    }
    ::rmdir(place.c_str());
}

}  // namespace

std::uint64_t counted_bytes(const std::vector<HostedFile>& files) {
    std::uint64_t sum = 0;
    for (const HostedFile& file : files) {
        sum += std::max(file.size, kCountedBytesMin);
    }
    return sum;
}

UploadHandler::SellerState& UploadHandler::state_of(const std::string& seller) {
    const std::scoped_lock lock(mutex_);
    return sellers_[seller];
}

Status UploadHandler::check_quota(const std::string& seller, const UploadPiece& piece,
                                  bool is_sample) {
    auto others = files_.load_files(seller);
    std::erase_if(others, [&](const HostedFile& file) {
        return file.asset == piece.asset && file.content == piece.content &&
               file.kind != HostedFile::Kind::kUnfinished &&
               (file.kind == HostedFile::Kind::kSample) == is_sample;
    });
    const std::uint64_t quota = quota_of_(seller);
    const std::uint64_t left = quota - std::min(quota, counted_bytes(others));
    const std::uint64_t needed = std::max(piece.size, kCountedBytesMin);
    return needed <= left
               ? Status()
               : fail(Code::kHostQuotaFull,
                      fmt::format("it needs {} bytes, and {} of {} are free", needed, left, quota));
}

// Does nothing while another of the seller's files is being checked. The seller asks again.
void UploadHandler::begin_check(SellerState& state, const std::filesystem::path& part,
                                std::function<Status()> work) {
    if (is_check_running(state.check)) {
        return;
    }
    state.checked_part = part;
    state.check = std::async(std::launch::async, [this, work = std::move(work)] {
        std::unique_lock lock(mutex_);
        check_ended_.wait(lock, [this] { return checks_ < kChecksAtOnce; });
        ++checks_;
        lock.unlock();
        Status done = work();
        lock.lock();
        --checks_;
        check_ended_.notify_one();
        return done;
    });
}

Result<UploadProgress> UploadHandler::advance(SellerState& state, const std::string& seller,
                                              const UploadPiece& piece) {
    SANQUAN_TRY_ASSIGN(const auto part, upload_part(files_.folder_of(seller), piece));
    if (state.check.valid() && !is_check_running(state.check)) {
        if (state.outcomes.size() == kOutcomesMax) {
            state.outcomes.clear();
        }
        state.outcomes[state.checked_part] = std::exchange(state.check, {}).get();
    }
    if (state.check.valid() && state.checked_part == part) {
        return UploadProgress{piece.size};
    }
    const auto outcome = state.outcomes.extract(part);
    SANQUAN_TRY(outcome ? outcome.mapped() : Status());
    const auto go_on = [this](auto...) { return !is_stopping_; };
    UploadPiece whole = piece;
    whole.bytes = {};
    if (std::error_code ignored; !std::filesystem::exists(part, ignored)) {
        // A file that is missing, damaged or unreadable is uploaded anew.
        auto stored = files_.open(seller, piece.asset, piece.content, Unhashed::kAccept);
        if (stored && outcome) {
            return UploadProgress{stored->source->facts().size, /*is_stored=*/true};
        }
        if (stored) {
            // The seller may have come because a buyer got wrong bytes, so no remembered fingerprint counts.
            const auto file = std::make_shared<OfferedFile>(*std::move(stored));
            begin_check(state, part, [this, file, whole, go_on] {
                const Status sound = files_.locator().reread(*file, whole.content, go_on);
                return sound || sound.error().code == Code::kFileChanged ? Status() : sound;
            });
            return UploadProgress{piece.size};
        }
        SANQUAN_TRY(check_quota(seller, piece, /*is_sample=*/false));
    }
    SANQUAN_TRY_ASSIGN(const std::uint64_t received, append_upload(part, piece));
    if (received >= piece.size) {
        begin_check(state, part, [this, seller, part, whole, go_on]() -> Status {
            SANQUAN_TRY(verify_upload(files_.algorithm(), part, whole, go_on));
            return files_.add_file(seller, part, whole, go_on);
        });
    }
    return UploadProgress{received};
}

Result<UploadProgress> UploadHandler::take_piece(const std::string& seller,
                                                 const UploadPiece& piece) {
    SellerState& state = state_of(seller);
    std::unique_lock lock(state.mutex);
    auto progress = advance(state, seller, piece);
    if (!progress || progress->is_stored || progress->received < piece.size) {
        return progress;
    }
    const auto check = state.check;
    lock.unlock();
    check.wait_for(++waiting_ <= kChecksAtOnce ? kCheckWait : std::chrono::seconds(0));
    --waiting_;
    lock.lock();
    return advance(state, seller, piece);
}

Result<UploadProgress> UploadHandler::take_sample(const std::string& seller,
                                                  const UploadPiece& sample) {
    if (hash(files_.algorithm(), {sample.bytes}).hex() != sample.content) {
        return fail(Code::kWrongContent, "the sample has another digest");
    }
    const std::scoped_lock lock(state_of(seller).mutex);
    SANQUAN_TRY(check_quota(seller, sample, /*is_sample=*/true));
    SANQUAN_TRY(files_.add_sample(seller, sample.asset, Bytes(sample.bytes)));
    return UploadProgress{sample.size, /*is_stored=*/true};
}

Status UploadHandler::remove_if(const std::string& seller,
                                const std::function<bool(const HostedFile&)>& is_chosen) {
    SellerState& state = state_of(seller);
    const std::scoped_lock lock(state.mutex);
    if (is_check_running(state.check)) {
        return fail(Code::kFileNotReady);
    }
    for (const HostedFile& file : files_.load_files(seller)) {
        SANQUAN_TRY(is_chosen(file) ? files_.remove(seller, file) : Status());
    }
    remove_empty_folders(files_.folder_of(seller));
    return {};
}

}  // namespace sanquan::seller
