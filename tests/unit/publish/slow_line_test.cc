// Goal: an upload advances on a slow line, and still no request passes twice. Method: chosen times, without waiting.
#include "client/seller/delivery/replay_guard.h"
#include "client/seller/storage/s3_faults.h"
#include "client/trade/publish/piece_size.h"
#include "tests/support/catch.h"

namespace sanquan::trade {
namespace {

TEST_CASE("a signature is as old as it was when its head arrived", "[upload]") {
    seller::ReplayGuard guard(TimeMs{0});
    const auto admit = [&](std::uint64_t time, std::uint64_t now, std::uint64_t age_ms) {
        const Status admitted = guard.admit({KeyId(), TimeMs{time}, "n"}, TimeMs{now}, age_ms);
        return admitted ? Code::kOk : admitted.error().code;
    };
    CHECK(admit(5'000, 5'000, 0) == Code::kOk);
    CHECK(admit(200'000, 200'000, 0) == Code::kOk);
    CHECK(admit(1'000, 300'000, 238'999) == Code::kRequestStale);
    CHECK(admit(1'000, 300'000, 239'000) == Code::kOk);
    CHECK(admit(1'000, 400'000, 399'000) == Code::kRequestReplayed);
    CHECK(admit(1'000, 9'000'000, 8'999'000) == Code::kRequestStale);
}

TEST_CASE("pieces settle at what the line carries in seconds", "[upload]") {
    for (const std::size_t bytes_per_second : {100U, 3'000U, 50'000U, 100'000'000U}) {
        PieceSize piece;
        for (int round = 0; round < 7; ++round) {
            const std::chrono::seconds took(piece.bytes() / bytes_per_second);
            took.count() > 40 ? piece.note_loss(piece.bytes())
                              : piece.note_arrival(piece.bytes(), took);
        }
        CHECK(piece.bytes() <= std::min(21 * bytes_per_second, seller::kUploadPieceBytesMax));
        CHECK(piece.bytes() >= std::min(4 * bytes_per_second, seller::kUploadPieceBytesMax));
    }
}

TEST_CASE("a store that denies an upload is asked for the right to write", "[upload]") {
    CHECK_THAT(seller::explain_store_refusal(403, "", /*is_writing=*/true).error.context,
               Catch::Contains("rights to write"));
}

}  // namespace
}  // namespace sanquan::trade
