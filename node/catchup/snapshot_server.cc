#include "node/catchup/snapshot_server.h"

#include <algorithm>
#include <set>

#include "ledger/base/limits.h"
#include "ledger/state/state_outline.h"
#include "node/base/log.h"
#include "node/catchup/checked_range.h"
#include "node/catchup/epoch_ends.h"

namespace sanquan::node {
namespace {

// A snapshot is worked out from the log since its block: no more of it is read.
constexpr std::uint64_t kLogBytesMax = 256U << 20U;
// The rest of the frame is for twigs, headers and certificates.
constexpr std::size_t kOfferedTrustBytesMax =
    limits::kFrameBytesMax - (2 * SnapshotServer::kPartBytes);
static_assert(kOfferedTrustBytesMax < limits::kFrameBytesMax);

}  // namespace

std::optional<Height> SnapshotServer::newest_sealed() const {
    const Height head = blocks_.height().value_or(Height{});
    for (Height height = head;
         height.value > 1 && head.value - height.value <= limits::kUnfinalizedDepthMax;) {
        --height.value;
        if (certified(height)) {
            return height;
        }
    }
    return std::nullopt;
}

Result<SnapshotMessage> SnapshotServer::certified(Height height) const {
    SnapshotMessage message;
    message.height = height;
    SANQUAN_TRY_ASSIGN(const Bytes own, blocks_.certificate(height));
    SANQUAN_TRY_ASSIGN(message.finalization, decode_certificate(own));
    SANQUAN_TRY_ASSIGN(const BlockDigest digest, blocks_.digest(height));
    if (message.finalization->subject.digest != digest) {
        return fail(Code::kNotFound, "the block shares a certificate");
    }
    SANQUAN_TRY_ASSIGN(const Bytes next, blocks_.certificate(height.next()));
    SANQUAN_TRY_ASSIGN(message.seal, decode_certificate(next));
    if (is_of_restart(*message.finalization) || is_of_restart(*message.seal)) {
        return fail(Code::kNotFound, "no validator signed the restart");
    }
    SANQUAN_TRY_ASSIGN(message.headers, ranges_.headers_to(height, *message.seal));
    return message;
}

SnapshotServer::SharedOutline SnapshotServer::find(Height height, const Asker& asker) {
    const std::lock_guard lock(mutex_);
    const auto found = std::find_if(held_.begin(), held_.end(), [&](const auto& one) {
        return one.second.outline->height == height;
    });
    if (found == held_.end()) {
        return nullptr;
    }
    const SharedOutline outline = found->second.outline;
    Held& own = held_[asker.key];
    own = {outline, own.is_chosen || asker.has_chosen, asker.now};
    return outline;
}

bool SnapshotServer::has_room(const Asker& asker) {
    const std::lock_guard lock(mutex_);
    std::erase_if(held_,
                  [&](const auto& one) { return asker.now - one.second.used > kUnusedLimit; });
    // BOUND: what making them costs. Nodes offer different heights: an offer gives way to what was chosen, once.
    const auto own = held_.find(asker.key);
    if (own != held_.end() && (own->second.is_chosen || !asker.has_chosen)) {
        return false;
    }
    std::set<SharedOutline> others;
    for (const auto& [key, held] : held_) {
        if (key != asker.key) {
            others.insert(held.outline);
        }
    }
    return others.size() < kSnapshotsMax;
}

SnapshotServer::SharedOutline SnapshotServer::make(Height height, const Asker& asker) {
    // BOUND: one is made at a time, and none in the place of one that is being fetched.
    const std::lock_guard making(making_);
    if (SharedOutline made = find(height, asker)) {
        return made;
    }
    if (!has_room(asker)) {
        return nullptr;
    }
    auto outline = state_.outline_at(height, kLogBytesMax);
    if (!outline) {
        log(LogLevel::kWarn, "snapshot_not_made",
            {{"height", height}, {"why", to_string(outline.error())}});
        return nullptr;
    }
    log(LogLevel::kInfo, "snapshot_made",
        {{"height", height}, {"twigs", std::uint64_t{outline->bitmaps.size()}}});
    const std::lock_guard lock(mutex_);
    Held& own = held_[asker.key];
    own = {std::make_shared<const StateOutline>(std::move(*outline)), asker.has_chosen, asker.now};
    return own.outline;
}

SnapshotServer::SharedOutline SnapshotServer::newest_from(Height height, const Asker& asker) {
    const auto newest = newest_sealed();
    if (!newest || *newest < height) {
        return nullptr;
    }
    if (const SharedOutline made = make(*newest, asker)) {
        return made;
    }
    // Others are fetching: what they fetch will do.
    const std::lock_guard lock(mutex_);
    SharedOutline best;
    for (const auto& [key, held] : held_) {
        if (held.outline->height >= height &&
            (best == nullptr || held.outline->height > best->height)) {
            best = held.outline;
        }
    }
    return best;
}

SnapshotMessage SnapshotServer::answer(const FetchSnapshotMessage& request, const SpkiHash& key,
                                       Clock::time_point now) {
    const Asker asker{key, /*has_chosen=*/false, now};
    SharedOutline outline = find(request.height, asker);
    if (outline == nullptr && request.first_twig == 0) {
        outline = newest_from(request.height, asker);
    }
    if (outline == nullptr) {
        return {};
    }
    auto message = certified(outline->height);
    if (!message) {
        return {};
    }
    message->entries = outline->entries;
    message->floor = outline->floor;
    message->upper = outline->upper;
    message->first_twig = request.first_twig;
    message->twigs = encode_twigs(*outline, request.first_twig, kPartBytes);
    return *std::move(message);
}

void SnapshotServer::add_trust(const Genesis& genesis, SnapshotMessage& message) const {
    if (!message.seal || message.first_twig > 0 || message.seal->subject.epoch == Epoch{}) {
        return;
    }
    auto trust = load_trust_file(genesis, blocks_, *state_.snapshot(), message.seal->subject.epoch);
    if (trust && trust->size() <= kOfferedTrustBytesMax) {
        message.trust = *std::move(trust);
        return;
    }
    log(LogLevel::kWarn, "snapshot_not_made",
        {{"height", message.height},
         {"why", trust ? "the chain of epochs exceeds one frame" : to_string(trust.error())}});
    message = {};
}

ChunkMessage SnapshotServer::answer(const FetchChunkMessage& request, const SpkiHash& key,
                                    Clock::time_point now) {
    ChunkMessage message{request.height, {request.first, {}, {}}};
    const Asker asker{key, /*has_chosen=*/true, now};
    SharedOutline outline = find(request.height, asker);
    if (outline == nullptr) {
        outline = make(request.height, asker);
    }
    if (outline == nullptr) {
        return message;
    }
    auto chunk = state_.chunk(*outline, request.first, kPartBytes);
    if (chunk) {
        message.chunk = *std::move(chunk);
    }
    return message;
}

}  // namespace sanquan::node
