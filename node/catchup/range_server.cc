#include "node/catchup/range_server.h"

#include <algorithm>

#include "ledger/base/limits.h"
#include "ledger/model/block.h"
#include "node/catchup/checked_range.h"
#include "node/catchup/range_plan.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kRoomBesideBlocks = 1U << 16U;  // of a frame

// Questions in a second, and at once after a pause.
struct Rate {
    double per_second;
    double burst;
};
constexpr Rate kListed{50, 100};
constexpr Rate kFollower{20, 40};
constexpr Rate kAllFollowers{60, 120};
constexpr auto kRefill = std::chrono::seconds(2);  // of the slowest of these buckets
constexpr std::size_t kBucketsMax = 1'024;

template <typename Bucket, typename Time>
bool take(Bucket& bucket, const Rate& rate, Time now) {
    const double seconds = std::chrono::duration<double>(now - bucket.filled).count();
    bucket.tokens = std::min(rate.burst, bucket.tokens + seconds * rate.per_second);
    bucket.filled = now;
    if (bucket.tokens < 1) {
        return false;
    }
    bucket.tokens -= 1;
    return true;
}

}  // namespace

Result<std::vector<Bytes>> RangeServer::headers_to(
    Height last, const consensus::Certificate& certificate) const {
    SANQUAN_TRY_ASSIGN(const Height certified, blocks_.find_block(certificate.subject.digest));
    if (certified < last || certified.value - last.value > limits::kUnfinalizedDepthMax) {
        return fail(Code::kCorrupt, "a stored certificate finalizes a block far from its own");
    }
    std::vector<Bytes> headers;
    for (Height height = last.next(); height <= certified; height = height.next()) {
        SANQUAN_TRY_ASSIGN(Bytes raw, blocks_.block(height));
        SANQUAN_TRY_ASSIGN(Block block, decode_block(std::move(raw), chain_));
        headers.push_back(std::move(block.header_bytes));
    }
    return headers;
}

Result<consensus::Certificate> RangeServer::certificate_of(Height height) const {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, blocks_.certificate(height));
    return decode_certificate(bytes);
}

std::optional<Epoch> RangeServer::seal(RangeMessage& range) const {
    const Height last{range.first.value + range.blocks.size() - 1};
    auto certificate = certificate_of(last);
    if (!certificate) {
        return std::nullopt;
    }
    Epoch epoch = certificate->subject.epoch;
    const bool is_restart = is_of_restart(*certificate);
    if (is_restart) {
        // Blocks that a restart makes final go with it, all of them and nothing else.
        if (blocks_.find_block(certificate->subject.digest) != last ||
            certificate_of(range.first) != *certificate) {
            return std::nullopt;
        }
        // They may have begun in the epoch before its own.
        const auto first = decode_block(range.blocks.front(), chain_);
        if (!first) {
            return std::nullopt;
        }
        epoch = first->header.epoch;
        // What the validators whom it names have certified since proves that it was followed.
        if (auto next = certificate_of(last.next())) {
            certificate = std::move(next);
        }
    }
    // Whoever stores the range proves each of its blocks by this certificate, with a bounded number of headers.
    const auto certified = blocks_.find_block(certificate->subject.digest);
    if (!is_restart &&
        (!certified || certified->value - range.first.value > limits::kUnfinalizedDepthMax)) {
        return std::nullopt;
    }
    auto headers = headers_to(last, *certificate);
    if (!headers) {
        return std::nullopt;
    }
    range.headers = std::move(*headers);
    range.certificate = std::move(*certificate);
    return epoch;
}

RangeMessage RangeServer::answer(const FetchRangeMessage& request) const {
    RangeMessage answer;
    answer.first = request.first;
    answer.finalized = blocks_.height().value_or(Height{});
    const std::uint32_t count =
        std::min<std::uint32_t>(request.blocks_max, RangeMessage::kBlocksMax);
    // Blocks that a restart makes final are worth nothing without it (see `seal`), however few were asked for.
    const auto leads_to_restart = [&](Height height) {
        const auto certificate = certificate_of(height);
        return certificate && is_of_restart(*certificate) &&
               blocks_.find_block(certificate->subject.digest) != height;
    };
    std::size_t bytes = 0;
    for (Height height = request.first;
         height <= answer.finalized && height.value > 0 &&
         ((answer.blocks.size() < count && bytes < RangePlan::kRangeBytes) ||
          leads_to_restart(Height{height.value - 1}));
         height = height.next()) {
        auto block = blocks_.block(height);
        if (!block) {
            break;
        }
        bytes += block->size();
        if (!answer.blocks.empty() && bytes > limits::kFrameBytesMax - kRoomBesideBlocks) {
            break;
        }
        answer.blocks.push_back(std::move(*block));
    }
    // From the longest range down: the last blocks may carry the certificate of one that is not stored (a crash
    // between two commits of one finalization). Never beyond an epoch: who asks learns from its last block whose
    // certificates come next.
    const auto first =
        answer.blocks.empty() ? fail(Code::kNotFound) : decode_block(answer.blocks.front(), chain_);
    while (!answer.blocks.empty() && !(first && seal(answer) == first->header.epoch)) {
        answer.headers.clear();
        answer.certificate.reset();
        answer.blocks.pop_back();
    }
    return answer;
}

RangeMessage RangeServer::answer_in_parts(const FetchRangeMessage& request) const {
    RangeMessage range = answer(request);
    if (!range.blocks.empty() || request.first.value == 0 || request.first > range.finalized) {
        return range;
    }
    const auto certificate = certificate_of(request.first);
    if (!certificate || !is_of_restart(*certificate)) {
        return range;
    }
    if (const auto restart = blocks_.find_block(certificate->subject.digest)) {
        range = answer(FetchRangeMessage{*restart, 1});
        range.first = request.first;
    }
    return range;
}

PastMessage RangeServer::answer(const FetchPastMessage& request) const {
    PastMessage answer;
    RangeMessage& range = answer.range;
    range.first = request.last.next();
    range.finalized = blocks_.height().value_or(Height{});
    std::size_t bytes = 0;
    while (range.first.value > 1 && range.blocks.size() < RangePlan::kRangeBlocks &&
           bytes < RangePlan::kRangeBytes) {
        auto block = blocks_.block(Height{range.first.value - 1});
        // One block always fits.
        if (!block ||
            (bytes > 0 && bytes + block->size() > limits::kFrameBytesMax - kRoomBesideBlocks)) {
            break;
        }
        bytes += block->size();
        --range.first.value;
        range.blocks.push_back(std::move(*block));
    }
    std::reverse(range.blocks.begin(), range.blocks.end());
    const auto history = blocks_.history_frontier(range.first.value);
    if (range.blocks.empty() || !history) {
        range.blocks.clear();
        range.first = request.last.next();
        return answer;
    }
    answer.history = history->encode();
    seal(range);  // whoever asks knows the last block's digest and needs no proof of it
    return answer;
}

BlockMessage RangeServer::answer(const FetchBlockMessage& request) const {
    BlockMessage answer{request.digest, {}};
    const auto height = blocks_.find_block(request.digest);
    if (height && height->value > 0) {
        if (auto block = blocks_.block(*height)) {
            answer.block = std::move(*block);
        }
    }
    return answer;
}

bool RangeServer::take_token(const PeerInfo& peer, Clock::time_point now) {
    const Rate rate = peer.pinned ? kListed : kFollower;
    const std::lock_guard lock(mutex_);
    if (buckets_.size() >= kBucketsMax) {
        // BOUND: a bucket that was left alone for so long is full, as a new one is.
        std::erase_if(buckets_, [&](const auto& one) { return now - one.second.filled > kRefill; });
        if (!peer.pinned && buckets_.size() >= kBucketsMax) {
            return false;
        }
    }
    Bucket& own = buckets_.try_emplace(peer.key, Bucket{rate.burst, now}).first->second;
    return take(own, rate, now) && (peer.pinned || take(followers_, kAllFollowers, now));
}

}  // namespace sanquan::node
