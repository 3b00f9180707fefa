#include "node/commands/repair_output.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cctype>
#include <iomanip>
#include <sstream>

#include "ledger/display/time_text.h"

namespace sanquan::node {
namespace {

const char* source_kind_name(SourceKind kind) {
    return std::array{"own", "peer", "folder"}.at(static_cast<std::size_t>(kind));
}

std::string repair_verdict(const RepairReport& report) {
    const std::uint64_t first = report.first_block.value_or(Height{}).value;
    const std::string span = "from " + (first == 0 ? "genesis" : "block " + std::to_string(first)) +
                             " to block " + std::to_string(report.height.value);
    switch (report.end) {
        case RepairEnd::kSound:
            return "Nothing needs repair: the ledger verifies " + span + ".";
        case RepairEnd::kRepairable:
            return "The sources hold the ledger " + span + ". Nothing was verified or changed.";
        case RepairEnd::kRepaired:
            return "Repaired: the ledger verifies " + span + ".";
        case RepairEnd::kUndecided:
            return "Nothing counts as lost, because not every source was heard. Nothing was "
                   "changed.";
        case RepairEnd::kLost:
            break;
    }
    return "These blocks are gone unless another copy exists. Nothing was changed.";
}

std::string step_after_repair(const RepairReport& report, const std::string& command) {
    if (report.end == RepairEnd::kRepairable) {
        return command;
    }
    if (report.end == RepairEnd::kUndecided) {
        std::string step =
            "make those sources available and repeat this command. If they are gone for good, "
            "run: " +
            command;
        for (const Holding& source : report.sources) {
            step.append(source.problem.empty() ? "" : " --without " + shell_word(source.name));
        }
        return step;
    }
    if (report.end != RepairEnd::kLost) {
        // Such a disk may have lost votes too, and a repair cannot tell that from the blocks.
        const std::string first =
            report.votes.empty()
                ? ""
                : "if the node reported that the disk lost confirmed writes, first run `touch " +
                      shell_word(report.votes / "ABSTAIN") + "`. Then ";
        return first +
               (report.is_loss_recorded && !report.is_record_outdated
                    ? "start the node, and take a new backup"
                    : "start the node, take a new backup, and have the leading group record where "
                      "the history now begins: sanquan govern record-loss");
    }
    const std::string search =
        "ask every member for backups and old data directories, and add each with --from. ";
    if (report.first_block) {
        return search +
               "If there are none, the leading group must run `sanquan govern record-loss`. Before "
               "that, let the archive begin at block " +
               std::to_string(report.first_block->value) + ": " + command + " --accept-loss";
    }
    return search +
           "If there are none, back up the node whose blocks begin earliest after the loss. On an "
           "audit node, add --from THAT-BACKUP --accept-loss; on a validator, restore it.";
}

boost::json::array spans_json(const HeightSet& heights) {
    boost::json::array spans;
    for (const auto& [first, last] : heights.spans()) {
        spans.push_back({{"first", first}, {"last", last}});
    }
    return spans;
}

boost::json::value block_time_json(const std::optional<TimeMs>& time) {
    return time ? boost::json::value(rfc3339_text(*time, {})) : boost::json::value();
}

}  // namespace

std::string shell_word(const std::string& word) {
    if (std::ranges::all_of(word, [](unsigned char letter) {
            return std::isalnum(letter) != 0 || letter == '_' || (letter >= '+' && letter <= '/');
        })) {
        return word;
    }
    std::string quoted = "'";
    for (const char letter : word) {
        quoted.append(letter == '\'' ? "'\\''" : std::string(1, letter));
    }
    return quoted + "'";
}

std::string holdings_text(const std::vector<Holding>& holdings) {
    constexpr int kKindWidth = 8;
    int width = kKindWidth;
    for (const Holding& holding : holdings) {
        width = std::max(width, static_cast<int>(holding.name.size()) + 2);
    }
    std::ostringstream out;
    const auto row = [&](const char* kind, const std::string& name) -> std::ostream& {
        return out << std::left << std::setw(kKindWidth) << kind << std::setw(width) << name;
    };
    row("KIND", "SOURCE") << "BLOCKS\n";
    for (const Holding& holding : holdings) {
        const bool is_heard = holding.problem.empty();
        row(source_kind_name(holding.kind), holding.name)
            << (is_heard || !holding.blocks.empty() ? holding.blocks.text() : "unknown")
            << (is_heard ? "" : "; it ") << holding.problem << '\n';
    }
    return out.str();
}

std::string repair_text(const RepairReport& report, const std::string& command) {
    std::ostringstream out;
    out << holdings_text(report.sources) << '\n';
    for (const MissingSpan& span : report.missing) {
        out << (span.first == span.last ? "Missing: block " : "Missing: blocks ")
            << HeightSet(span.first, span.last).text()
            << (span.after ? ", after " + time_text(*span.after, {}) : "")
            << (span.before ? ", before " + time_text(*span.before, {}) : "") << '\n';
    }
    out << repair_verdict(report) << '\n';
    if (report.first_block > Height{1} && report.end != RepairEnd::kUndecided) {
        out << "An archive has no holes and begins with a state, so one that accepts this loss "
               "lacks all blocks before "
            << report.first_block->value << ".\n";
    }
    if (!report.far_from_certificate.empty()) {
        out << "warning: the certificates of blocks " << report.far_from_certificate.text()
            << " are lost. Later blocks prove them, but they yield no vouchers, and a new archive "
               "must get them with repair.\n";
    }
    if (!report.kept.empty()) {
        out << "The old data is in " << report.kept.string()
            << (report.missing.empty() ? ". You may remove it after the next backup.\n"
                                       : ". Keep it: it may be the last copy of earlier blocks.\n");
    }
    out << "next: " << step_after_repair(report, command) << '\n';
    return out.str();
}

std::string repair_json(const RepairReport& report, const std::string& command) {
    constexpr std::array kOutcomes{"sound", "repairable", "repaired", "undecided", "lost"};
    boost::json::array sources;
    for (const Holding& source : report.sources) {
        sources.push_back({{"name", source.name},
                           {"kind", source_kind_name(source.kind)},
                           {"blocks", spans_json(source.blocks)},
                           {"problem", source.problem}});
    }
    boost::json::array missing;
    for (const MissingSpan& span : report.missing) {
        missing.push_back({{"first", span.first},
                           {"last", span.last},
                           {"after", block_time_json(span.after)},
                           {"before", block_time_json(span.before)}});
    }
    const boost::json::object all{
        {"outcome", kOutcomes.at(static_cast<std::size_t>(report.end))},
        {"first_block",
         report.first_block ? boost::json::value(report.first_block->value) : boost::json::value()},
        {"height", report.height.value},
        {"sources", sources},
        {"missing", missing},
        {"certificates_lost", spans_json(report.far_from_certificate)},
        {"kept", report.kept.string()},
        {"next", step_after_repair(report, command)}};
    return boost::json::serialize(all) + "\n";
}

}  // namespace sanquan::node
