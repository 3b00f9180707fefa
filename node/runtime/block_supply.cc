#include "node/runtime/block_supply.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "node/base/log.h"
#include "node/net/peer_message.h"

namespace sanquan::node {

consensus::BlockFacts facts_of(const BlockHeader& header) {
    return {header.epoch, header.view, header.height, header.parent, header.is_boundary()};
}

void log_block_step(int step, const Chain& chain, const Block& block) {
    if (!log_enabled(LogLevel::kDebug)) {
        return;
    }
    for (const Bytes& raw : block.transactions) {
        if (const auto transaction = decode_transaction(raw, chain)) {
            log_step(step, transaction->id, block.header.height, block.header.view);
        }
    }
}

void BlockSupply::build(const consensus::BuildPayload& request) {
    if (!membership_.votes_in(request.epoch)) {
        return;
    }
    parts_.executor.build(
        request, *membership_.own, [this, view = request.view](const SharedBlock& block) {
            if (block == nullptr) {
                return;
            }
            events_.post([this, view, block] {
                memory_.keep(block);
                events_.push(consensus::PayloadBuilt{view, block->digest, facts_of(block->header)});
            });
        });
}

void BlockSupply::check(const consensus::Proposal& proposal) {
    const SharedBlock block = find(proposal.digest);
    if (block == nullptr) {
        return;  // the block came with the proposal, or stands too far above the head
    }
    log_block_step(6, parts_.chain, *block);
    // BOUND: whoever waits for the answer does not hold the block (block_memory.h does).
    const consensus::BlockFacts facts = facts_of(block->header);
    parts_.executor.check(proposal, block, [this, proposal, facts](consensus::TimeVerdict verdict) {
        const consensus::PayloadChecked checked{proposal.view, proposal.digest,
                                                verdict != consensus::TimeVerdict::kRefused, facts,
                                                verdict == consensus::TimeVerdict::kDoubtful};
        events_.post([this, checked] { events_.push(checked); });
    });
}

void BlockSupply::execute(const BlockDigest& digest) {
    const SharedBlock block = find(digest);
    if (block == nullptr) {
        execute_when_here_.add(digest, parts_.executor.head()->height(), Strand::Clock::now());
        return;
    }
    if (memory_.find(digest) != nullptr) {
        memory_.keep(block);  // a certificate asks for it
    }
    parts_.executor.execute(block, [this, digest](bool ok) {
        events_.post([this, digest, ok] { events_.push(consensus::PayloadExecuted{digest, ok}); });
    });
}

void BlockSupply::fetch(const consensus::FetchBlock& request) {
    if (const SharedBlock block = find(request.digest)) {
        events_.push(consensus::BlockAvailable{block->digest, facts_of(block->header)});
        return;
    }
    ask(request.from, request.digest);
}

void BlockSupply::fetch_missing() {
    const auto count = static_cast<std::uint32_t>(membership_.validators.size());
    for (const auto& [digest, turn] :
         execute_when_here_.due(parts_.executor.head()->height(), Strand::Clock::now())) {
        if (find(digest) != nullptr) {
            execute_when_here_.arrived(digest);
            execute(digest);
            continue;
        }
        ReplicaIndex from{static_cast<std::uint16_t>((digest.octets[0] + turn) % count)};
        if (from == membership_.own) {
            from = ReplicaIndex{static_cast<std::uint16_t>((from.value + 1U) % count)};
        }
        ask(from, digest);
    }
}

void BlockSupply::ask(ReplicaIndex validator, const BlockDigest& digest) {
    const SharedFrame question = encode_peer_message(FetchBlockMessage{digest});
    if (validator.value < membership_.count()) {
        parts_.network.send(membership_.validators[validator.value].name, Lane::kConsensus,
                            question);
    }
    const std::size_t turn = wanted_[digest]++;
    if (turn < membership_.count()) {
        return;
    }
    // The validators have had their turns. An audit node or a former validator may still hold the block.
    is_starved_ = true;
    auto others = parts_.network.connected();
    std::erase_if(others, [this](const PeerInfo& peer) {
        return !peer.pinned ||
               std::any_of(membership_.validators.begin(), membership_.validators.end(),
                           [&](const Validator& one) { return one.name == peer.name; });
    });
    if (!others.empty()) {
        parts_.network.send(others[turn % others.size()].number, Lane::kConsensus, question);
    }
}

bool BlockSupply::take_catch_up(Strand::Clock::time_point now) {
    constexpr auto kPause = std::chrono::seconds(10);
    if (!std::exchange(is_starved_, false) || now < next_catch_up_) {
        return false;
    }
    next_catch_up_ = now + kPause;
    return true;
}

void BlockSupply::add_proposed(View view, const SharedBlock& block) {
    if (!is_far(*block)) {
        memory_.propose(view, block);
        arrived(block->digest);
    }
}

void BlockSupply::add_wanted(const SharedBlock& block) {
    wanted_.erase(block->digest);
    if (is_far(*block)) {
        execute_when_here_.put_off(block->digest, block->header.height, Strand::Clock::now());
    } else {
        memory_.keep(block);
        arrived(block->digest);
    }
    events_.push(consensus::BlockAvailable{block->digest, facts_of(block->header)});
}

void BlockSupply::arrived(const BlockDigest& digest) {
    if (memory_.find(digest) != nullptr && execute_when_here_.arrived(digest)) {
        execute(digest);
    }
}

bool BlockSupply::is_far(const Block& block) const {
    return MissingBlocks::is_far(block.header.height, parts_.executor.head()->height());
}

SharedBlock BlockSupply::find(const BlockDigest& digest) const {
    if (SharedBlock block = memory_.find(digest)) {
        return block;
    }
    const auto height = parts_.blocks.find_block(digest);
    if (!height || height->value == 0) {
        return nullptr;
    }
    auto raw = parts_.blocks.block(*height);
    if (!raw) {
        return nullptr;
    }
    auto block = decode_block(std::move(*raw), parts_.chain);
    return block ? std::make_shared<const Block>(std::move(*block)) : nullptr;
}

void BlockSupply::forget_final(Epoch epoch, Height height, View view) {
    memory_.forget_final(height, epoch == membership_.epoch ? view : View{});
    execute_when_here_.forget_final(height);
    if (memory_.empty() && execute_when_here_.size() == 0) {
        wanted_.clear();
    }
}

}  // namespace sanquan::node
