#include "node/repair/peer_source.h"

#include <algorithm>
#include <utility>

#include "node/catchup/checked_range.h"

namespace sanquan::node {
namespace {

// Half of what a certificate may cover, so that it also serves blocks that came from another source.
constexpr std::uint32_t kAskedBlocks = 32;
// BOUND: a peer may claim any height, and each block that it lacks costs two questions.
constexpr std::uint64_t kLackedBlocksMax = 20'000;

// With a restart, a peer sends the certificate of a later block. What a node stores with it has no signatures.
Bytes certificate_to_store(const RangeMessage& range, const Block& last) {
    if (!range.certificate) {
        return {};
    }
    const BlockHeader& header = last.header;
    return encode_certificate(
        range.certificate->subject.epoch == header.epoch
            ? *range.certificate
            : consensus::Certificate{
                  {header.epoch, header.view, consensus::VoteKind::kFinalize, last.digest}, {}});
}

class PeerSource final : public RepairSource {
  public:
    PeerSource(const Chain& chain, std::shared_ptr<PeerLine> line, const std::string& name)
        : chain_(chain), line_(std::move(line)) {
        holding.name = name;
        holding.kind = SourceKind::kPeer;
    }

    void survey(const HeightSet& known, const RepairProgress& progress) {
        const std::string step = "asking " + holding.name + " for its blocks";
        progress(step, 0, 0);
        const bool has_oldest = has(1);
        const std::uint64_t last = finalized_;
        const HeightSet claimed(has_oldest ? 1 : find_first(last), last);
        const HeightSet wanted = claimed.without(known);
        HeightSet lacked;
        std::uint64_t count = 0;
        for (const auto& [from, to] : wanted.spans()) {
            for (std::uint64_t height = from; height <= to && holding.problem.empty(); ++height) {
                progress(step, height, last);
                if (has(height)) {
                    continue;
                }
                lacked.add(height, height);
                if (++count == kLackedBlocksMax) {
                    holding.problem =
                        "lacks too many blocks to ask for each; use a copy of its data";
                }
            }
        }
        if (holding.problem.empty()) {
            holding.blocks = claimed.without(lacked);
            holding.reached = holding.blocks.last();
        }
    }

    // The certificate of the last wanted block may be that of a block which came after the survey.
    FoundBlock read(Height height) override {
        const bool may_have = holding.blocks.contains(height.value) ||
                              (height.value > holding.reached && height.value <= finalized_);
        return may_have && has(height.value) ? received_[height.value] : FoundBlock();
    }

  private:
    // A range needs a certificate near its end, which a damaged peer may have lost. Past blocks need none.
    bool has(std::uint64_t height) {
        const auto brings = [&](const PeerMessage& question) {
            receive(question);
            return received_.contains(height);
        };
        return received_.contains(height) ||
               brings(FetchRangeMessage{Height{height}, kAskedBlocks}) ||
               brings(FetchPastMessage{Height{height}});
    }

    void receive(const PeerMessage& question) {
        if (!holding.problem.empty()) {
            return;
        }
        const auto range = line_->ask(holding.name, question);
        if (!range) {
            holding.problem = "did not answer";
            return;
        }
        finalized_ = std::min<std::uint64_t>(range->finalized.value, INT64_MAX);
        const auto blocks = check_blocks(chain_, *range);
        if (blocks && !blocks->empty()) {
            received_.clear();
            const Bytes certificate = certificate_to_store(*range, *blocks->back());
            for (const SharedBlock& block : *blocks) {
                received_[block->header.height.value] = {block, certificate};
            }
        }
    }

    // Bisection alone could take the end of a hole for the beginning, so it also looks ever further below what it found.
    std::uint64_t find_first(std::uint64_t last) {
        std::uint64_t first = last + 1;
        for (std::uint64_t step = 1; step < first; step *= 2) {
            if (!has(first - step)) {
                continue;
            }
            first -= step;
            for (std::uint64_t lacked = 1; lacked + 1 < first;) {
                const std::uint64_t middle = lacked + (first - lacked) / 2;
                (has(middle) ? first : lacked) = middle;
            }
            step = 1;
        }
        return first;
    }

    const Chain chain_;
    std::shared_ptr<PeerLine> line_;
    std::uint64_t finalized_ = 0;
    std::map<std::uint64_t, FoundBlock> received_;  // the last answer that had blocks
};

}  // namespace

std::unique_ptr<RepairSource> make_peer_source(const Chain& chain, std::shared_ptr<PeerLine> line,
                                               const std::string& name, const HeightSet& known,
                                               const RepairProgress& progress) {
    auto source = std::make_unique<PeerSource>(chain, std::move(line), name);
    source->survey(known, progress);
    return source;
}

}  // namespace sanquan::node
