#include "node/repair/certified_run.h"

#include <algorithm>
#include <set>
#include <span>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/proof/trust.h"
#include "node/catchup/checked_range.h"

namespace sanquan::node {
namespace {

// BOUND: the blocks wait in memory for their certificate.
constexpr std::size_t kRunBytesMax = 256U << 20U;

// Follows every branch that the sources offer, a height at a time, until a certificate decides.
class RunSearch {
  public:
    RunSearch(const Chain& chain, const RunStart& start) : chain_(chain), start_(start) {}

    CertifiedRun among(std::span<const std::unique_ptr<RepairSource>> sources,
                       std::uint64_t blocks_max) {
        SharedBlock furthest;
        for (Height height = start_.height;
             height.value - start_.height.value < blocks_max && bytes_ < kRunBytesMax;
             height = height.next()) {
            std::vector<SharedBlock> tips;
            for (const auto& source : sources) {
                take(source->read(height), tips);
            }
            if (tips.empty()) {
                break;
            }
            for (const SharedBlock& tip : tips) {
                for (const Bytes& certificate : certificates_[tip->digest]) {
                    if (proves(certificate, *tip)) {
                        return {branch_to(tip), certificate};
                    }
                }
            }
            furthest = tips.front();
        }
        return {branch_to(furthest), {}};
    }

  private:
    void take(const FoundBlock& found, std::vector<SharedBlock>& tips) {
        if (const auto certificate = decode_certificate(found.certificate)) {
            certificates_[certificate->subject.digest].insert(found.certificate);
        }
        if (found.block && follows(found.block->header) &&
            blocks_.emplace(found.block->digest, found.block).second) {
            bytes_ += found.block->raw.size();
            tips.push_back(found.block);
        }
    }

    [[nodiscard]] SharedBlock parent_of(const BlockHeader& header) const {
        const auto found = blocks_.find(header.parent);
        return found == blocks_.end() ? nullptr : found->second;
    }

    [[nodiscard]] bool follows(const BlockHeader& header) const {
        const SharedBlock parent = parent_of(header);
        return parent ? parent->header.height.next() == header.height
                      : header.height == start_.height && header.parent == start_.parent;
    }

    [[nodiscard]] bool proves(const Bytes& bytes, const Block& block) const {
        const auto certificate = decode<wire::Certificate>(bytes, limits::kCertificateBytesMax);
        if (certificate && certificate->signatures_size() == 0) {
            return block.header.is_boundary() && block.transactions.size() == 1;
        }
        return certificate &&
               check_finalization(chain_, start_.validators, *certificate, block.digest);
    }

    [[nodiscard]] std::vector<SharedBlock> branch_to(SharedBlock block) const {
        std::vector<SharedBlock> branch;
        for (; block != nullptr; block = parent_of(block->header)) {
            branch.push_back(block);
        }
        std::ranges::reverse(branch);
        return branch;
    }

    const Chain& chain_;
    const RunStart& start_;
    std::map<BlockDigest, SharedBlock> blocks_;
    std::map<BlockDigest, std::set<Bytes>> certificates_;
    std::size_t bytes_ = 0;
};

}  // namespace

CertifiedRun find_certified_run(const Chain& chain, const RepairSources& sources,
                                const RunStart& start) {
    // One source is nearly always enough, and the others need not be read then.
    for (const auto& source : sources) {
        CertifiedRun run =
            RunSearch(chain, start).among({&source, 1}, limits::kUnfinalizedDepthMax);
        if (!run.certificate.empty()) {
            return run;
        }
    }
    return find_shortest_run(chain, sources, start);
}

CertifiedRun find_shortest_run(const Chain& chain, const RepairSources& sources,
                               const RunStart& start) {
    return RunSearch(chain, start).among(sources, UINT64_MAX);
}

}  // namespace sanquan::node
