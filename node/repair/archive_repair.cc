#include "node/repair/archive_repair.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "ledger/store/file_check.h"
#include "node/base/shadow_directory.h"
#include "node/directory_setup.h"
#include "node/first_state.h"
#include "node/node.h"
#include "node/repair/late_start.h"
#include "node/scrub/rebuilt_stores.h"
#include "node/scrub/staged_repair.h"
#include "node/verify_data.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

class ArchiveRepair {
  public:
    ArchiveRepair(const NodeConfig& config, const RepairOptions& options, RebuildParts parts,
                  fs::path scratch)
        : config_(config),
          options_(options),
          parts_(std::move(parts)),
          survey_(parts_.survey),
          scratch_(std::move(scratch)) {}

    Result<RepairReport> run() {
        SANQUAN_TRY_ASSIGN(report_.end, decide_and_repair());
        report_.sources = survey_.holdings();
        return std::move(report_);
    }

  private:
    Result<RepairEnd> decide_and_repair() {
        report_.height = Height{survey_.reached()};
        const HeightSet missing = HeightSet(1, survey_.reached()).without(survey_.held());
        for (const auto& [first, last] : missing.spans()) {
            report_.missing.push_back({first, last, time_of(first - 1), time_of(last + 1)});
        }
        // SECURITY: a validator needs the blocks before its state too, to refuse their transactions a second time.
        if (!missing.empty() && config_.role == NodeRole::kAudit) {
            start_ = find_late_start(parts_, Height{missing.last() + 1}, scratch_);
        }
        if (missing.empty() || start_) {
            report_.first_block = start_ ? start_->block.height : Height{};
            report_.is_loss_recorded = *report_.first_block <= survey_.lost_before;
            report_.is_record_outdated =
                std::max(*report_.first_block, Height{1}) < survey_.lost_before;
        }
        const std::ptrdiff_t unheard = count_unheard();
        if (unheard > 0 && (!report_.is_loss_recorded || survey_.reached() == 0)) {
            return RepairEnd::kUndecided;
        }
        if (!report_.is_loss_recorded && !(options_.accepts_loss && start_)) {
            return RepairEnd::kLost;
        }
        if (is_sound()) {
            return RepairEnd::kSound;
        }
        if (options_.is_dry_run) {
            return RepairEnd::kRepairable;
        }
        const Status rebuilt = rebuild();
        if (!rebuilt && rebuilt.error().code == Code::kCertificateInvalid &&
            count_unheard() > unheard) {
            return RepairEnd::kUndecided;
        }
        SANQUAN_TRY(rebuilt);
        return RepairEnd::kRepaired;
    }

    [[nodiscard]] std::ptrdiff_t count_unheard() const {
        return std::ranges::count_if(
            survey_.sources, [](const auto& source) { return !source->holding.problem.empty(); });
    }

    [[nodiscard]] std::optional<TimeMs> time_of(std::uint64_t height) const {
        if (height == 0) {
            return genesis_header(parts_.genesis).time;
        }
        const SharedBlock block = survey_.block(Height{height});
        return block ? std::optional(block->header.time) : std::nullopt;
    }

    // Through links to the two stores alone, because this process holds the data directory's lock.
    [[nodiscard]] Result<DataReport> verify(const fs::path& directory,
                                            const std::string& step) const {
        parts_.progress(step, 0, 0);
        const fs::path view = scratch_ / "view";
        SANQUAN_TRY(remove_repair_folder(view));
        SANQUAN_TRY(posix_env().make_directory(view));
        for (const char* part : {"identity", "state", "blocks"}) {
            std::error_code error;
            fs::create_symlink(fs::absolute(directory / part), view / part, error);
            SANQUAN_TRY(error ? fail(Code::kIo, view.string() + ": " + error.message()) : Status());
        }
        return verify_data(view, scratch_ / "check", [&](Height height, Height last) {
            parts_.progress(step, height.value, last.value);
        });
    }

    // Whether the node has all that it could get here, but for newer blocks that its peers will send.
    bool is_sound() {
        const HeightSet own = survey_.held_by(SourceKind::kOwn);
        const std::uint64_t first = std::max<std::uint64_t>(report_.first_block->value, 1);
        if (own.empty() || !HeightSet(first, own.last()).without(own).empty() ||
            !HeightSet(own.last() + 1, survey_.reached())
                 .without(survey_.held_by(SourceKind::kPeer))
                 .empty() ||
            !check_stored_files(config_.data_dir, kStateFolder) ||
            !check_stored_files(config_.data_dir, kBlocksFolder)) {
            return false;
        }
        const auto verified = verify(config_.data_dir, "verifying the node's own data");
        if (!verified || verified->began_at > *report_.first_block) {
            return false;
        }
        report_.height = verified->height;
        return true;
    }

    Status rebuild() {
        Env& env = posix_env();
        SANQUAN_TRY(
            DataDirectory::create(env, parts_.target, identity_of(parts_.genesis, config_.name)));
        SANQUAN_TRY(start_ ? begin_late(parts_, *start_, scratch_) : begin_at_genesis(parts_));
        SANQUAN_TRY_ASSIGN(report_.far_from_certificate, rebuild_stores(parts_));
        SANQUAN_TRY_ASSIGN(const DataReport verified,
                           verify(parts_.target, "verifying the new ledger"));
        if (const auto unproven = unproven_parts(verified); !unproven.empty()) {
            return fail(Code::kCertificateInvalid, unproven.front());
        }
        report_.height = verified.height;
        SANQUAN_TRY_ASSIGN(const bool has_identity, is_present(env, config_.data_dir / "identity"));
        SANQUAN_TRY(has_identity ? Status() : initialise(config_, Beginning::kAfterLoss));
        SANQUAN_TRY_ASSIGN(const fs::path kept, exchange_stores(config_.data_dir));
        if (env.exists(kept / "blocks")) {
            report_.kept = kept;
        }
        return {};
    }

    const NodeConfig& config_;
    const RepairOptions& options_;
    const RebuildParts parts_;
    const Survey& survey_;
    const fs::path scratch_;
    std::optional<LateStart> start_;
    RepairReport report_;
};

// A vote log is never given a new identity, because nothing would show whose it is.
Status check_own_directory(const NodeConfig& config, const Genesis& genesis) {
    const auto identity = DataDirectory::read_identity(posix_env(), config.data_dir);
    SANQUAN_TRY_ASSIGN(const bool has_votes, is_present(posix_env(), config.data_dir / "votes"));
    if (identity ? *identity == identity_of(genesis, config.name)
                 : identity.error().code == Code::kDirectoryMissing && !has_votes) {
        return {};
    }
    return fail(
        Code::kWrongNodeDirectory,
        "the identity file in " + config.data_dir.string() + " is unreadable or not that of " +
            config.name +
            "; check --config and the user, or rename the folder, and repair will read it there");
}

Result<RepairReport> repair_in(const fs::path& scratch, const NodeConfig& config,
                               const Genesis& genesis, const RepairOptions& options) {
    SANQUAN_TRY(posix_env().make_directory(scratch));
    SANQUAN_TRY_ASSIGN(const Survey survey,
                       survey_sources(config, genesis, scratch, options.survey));
    RebuildParts parts{genesis, survey, config.data_dir / kRebuiltFolder, state_options(genesis),
                       options.survey.progress};
    parts.state.segment_bytes = config.history.state_file_bytes;
    return ArchiveRepair(config, options, std::move(parts), scratch).run();
}

Result<RepairReport> try_repair(const NodeConfig& config, const Genesis& genesis,
                                const RepairOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto lock, lock_for_reading(config.data_dir / "lock"));
    SANQUAN_TRY_ASSIGN(const fs::path scratch, make_scratch_folder());
    auto report = repair_in(scratch, config, genesis, options);
    std::ignore = remove_repair_folder(scratch);
    return report;
}

}  // namespace

Result<RepairReport> repair_archive(const NodeConfig& config, const RepairOptions& options) {
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(config));
    SANQUAN_TRY(check_own_directory(config, genesis));
    if (options.is_dry_run) {
        return try_repair(config, genesis, options);
    }
    SANQUAN_TRY(lock_for_reading(config.data_dir / "lock"));  // its refusal says to stop the node
    SANQUAN_TRY(posix_env().make_directory(config.data_dir));
    SANQUAN_TRY_ASSIGN(const auto lock, posix_env().lock_file(config.data_dir / "lock"));
    const fs::path rebuilt = config.data_dir / kRebuiltFolder;
    // ORDER: during an exchange, that folder holds the old stores.
    const auto clear = [&]() -> Status {
        SANQUAN_TRY(resume_exchange(config.data_dir));
        return remove_repair_folder(rebuilt);
    };
    SANQUAN_TRY(clear());
    auto report = repair_in(rebuilt / "work", config, genesis, options);
    const Status cleared = clear();
    SANQUAN_TRY(report ? cleared : Status());
    return report;
}

}  // namespace sanquan::node
