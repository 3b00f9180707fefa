#include "client/cli/import/outcome.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/value_from.hpp>
#include <iostream>
#include <tuple>
#include <utility>

#include "client/cli/import/read_command.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/fact_text.h"
#include "client/import/datasets/preview.h"
#include "client/import/datasets/sector_mapping.h"
#include "client/support/answer.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

using Counts = std::map<std::string, std::size_t>;
using RecordGroups = std::map<std::string, std::vector<const imports::CatalogueRecord*>>;

constexpr std::size_t kExcerptBytes = 72;
constexpr std::size_t kExcerptLeadBytes = 32;

struct Tally {
    std::map<imports::Difference, std::size_t> found;
    std::map<imports::Difference, std::size_t> done;
    std::map<imports::Delivery, std::size_t> deliveries;
    RecordGroups refused;
    RecordGroups left_out;
    Counts sectors;
    std::size_t unmapped = 0;
    std::size_t pilot = 0;
    std::set<std::string> owners;
    std::size_t owners_registered = 0;
    std::size_t owners_held = 0;
};

Tally make_tally(const imports::CatalogueImport& job) {
    Tally tally;
    for (const imports::CatalogueRecord& record : job.catalogue.records) {
        ++tally.found[record.difference];
        ++tally.deliveries[record.delivery];
        tally.done[record.difference] += record.delivery == imports::Delivery::kDone ? 1U : 0U;
        if (record.delivery == imports::Delivery::kRefused) {
            tally.refused[why_not(job.session, record)].push_back(&record);
        } else if (record.difference == imports::Difference::kLeftOut) {
            tally.left_out[record.left_out].push_back(&record);
        }
        if (record.publisher != nullptr) {
            ++tally.sectors[record.sector];
            tally.unmapped += record.subject.empty() ? 1U : 0U;
            tally.pilot += imports::is_pilot_sector(record.sector) ? 1U : 0U;
        }
    }
    for (const auto& [key, publisher] : job.catalogue.publishers) {
        if (tally.owners.insert(publisher.owner).second) {
            tally.owners_registered += publisher.is_registered ? 1U : 0U;
            tally.owners_held += job.ledger.organisations.count(publisher.owner);
        }
    }
    return tally;
}

json::object group_sizes(const RecordGroups& groups) {
    json::object sizes;
    for (const auto& [reason, records] : groups) {
        sizes[reason] = records.size();
    }
    return sizes;
}

json::object outcome_json(const imports::CatalogueImport& job, Tally& tally,
                          const json::array& preview) {
    using enum imports::Difference;
    const imports::Catalogue& catalogue = job.catalogue;
    std::size_t notes = 0;
    for (const auto& [note, count] : catalogue.notes) {
        notes += count;
    }
    const std::size_t held = tally.found[kSame] + tally.found[kChanged] + tally.owners_held;
    return {{"catalogue", catalogue.name},
            {"earlier_names", json::value_from(catalogue.earlier_names)},
            {"form", catalogue.harvest.form},
            {"compared", job.ledger.client.has_value()},
            {"records", catalogue.records.size() - tally.found[kGone]},
            {"new", tally.found[kNew]},
            {"changed", tally.found[kChanged]},
            {"gone", tally.found[kGone]},
            {"same", tally.found[kSame]},
            {"left_out", tally.found[kLeftOut]},
            {"unusable", tally.found[kLeftOut]},
            {"normalisations", notes},
            {"unmapped", tally.unmapped},
            {"pilot", tally.pilot},
            {"organisations", tally.owners.size()},
            {"organisations_registered", tally.owners_registered},
            {"assets_registered", tally.done[kNew]},
            {"revised", tally.done[kChanged]},
            {"marked_gone", tally.done[kGone]},
            {"already_registered", job.flags.dry_run ? 0 : held},
            {"refused", tally.deliveries[imports::Delivery::kRefused]},
            {"unanswered", tally.deliveries[imports::Delivery::kUnanswered]},
            {"sectors", json::value_from(tally.sectors)},
            {"notes", json::value_from(catalogue.notes)},
            {"refused_because", group_sizes(tally.refused)},
            {"left_out_because", group_sizes(tally.left_out)},
            {"warnings", json::value_from(catalogue.findings)},
            {"obstacles", json::value_from(catalogue.obstacles)},
            {"columns", imports::columns_json(catalogue.harvest.columns)},
            {"complete", catalogue.harvest.is_complete},
            {"changes", preview}};
}

// "Notes: licence missing 12 · no publisher 3", with the most frequent first.
std::string counts_line(const imports::CatalogueImport& job, const char* heading,
                        const Counts& counts) {
    using Count = std::pair<std::string, std::size_t>;
    std::vector<Count> sorted(counts.begin(), counts.end());
    std::ranges::sort(sorted, [](const Count& a, const Count& b) {
        return std::tie(b.second, a.first) < std::tie(a.second, b.first);
    });
    std::string line;
    for (std::size_t i = 0; i < sorted.size(); ++i) {
        line += i == 0 ? heading : " · ";
        if (i == imports::kListedRecordsMax && !job.flags.all) {
            return line + "…\n";
        }
        line += fmt::format("{} {}", visible(sorted[i].first), sorted[i].second);
    }
    return line.empty() ? line : line + '\n';
}

std::string record_line(const imports::CatalogueRecord& record) {
    std::string line;
    for (const auto& part : {record.asset.empty() ? record.place : record.asset, record.identifier,
                             record.title == record.identifier ? "" : record.title}) {
        line.append(part.empty() ? "" : "  ").append(visible(part));
    }
    return line + '\n';
}

std::string rest_line(const imports::CatalogueImport& job, std::size_t count) {
    return job.flags.all || count <= imports::kListedRecordsMax
               ? ""
               : job.session.say("  … and {0} more (--all, --report FILE)\n",
                                 "  ……另有 {0} 条（--all、--report 文件）\n",
                                 count - imports::kListedRecordsMax);
}

std::string excerpt(const std::string& text, std::size_t around) {
    const auto boundary = [&](std::size_t at) {
        while (at < text.size() && (static_cast<unsigned char>(text[at]) & 0xc0U) == 0x80U) {
            ++at;
        }
        return at;
    };
    const std::size_t start =
        text.size() <= kExcerptBytes ? 0 : boundary(around - std::min(around, kExcerptLeadBytes));
    const std::size_t end = boundary(start + kExcerptBytes);
    return text.empty() ? "-"
                        : (start > 0 ? "…" : "") + visible(text.substr(start, end - start)) +
                              (end < text.size() ? "…" : "");
}

// One indented line for each field of an entry of the preview.
std::string change_lines(const json::object& change) {
    std::string lines;
    for (const auto& field : member_objects(change, "fields")) {
        const std::string from = member_text(field, "from");
        const std::string to = member_text(field, "to");
        const auto common =
            static_cast<std::size_t>(std::ranges::mismatch(from, to).in1 - from.begin());
        lines += fmt::format("      {}: {} → {}\n", member_text(field, "field"),
                             excerpt(from, common), excerpt(to, common));
    }
    return lines;
}

std::string listing(const imports::CatalogueImport& job, imports::Difference difference,
                    const char* heading, const json::array& preview) {
    std::string text;
    std::size_t count = 0;
    for (const imports::CatalogueRecord& record : job.catalogue.records) {
        if (record.difference == difference &&
            (++count <= imports::kListedRecordsMax || job.flags.all)) {
            text += record_line(record);
            text += difference == imports::Difference::kChanged
                        ? change_lines(preview.at(count - 1).as_object())
                        : "";
        }
    }
    return count == 0 ? text : heading + text + rest_line(job, count);
}

// Equal refusals make one line, followed by the first of them in full.
std::string refusals_text(const Context& context, const RecordGroups& refused) {
    constexpr std::size_t kIndent = 6;
    std::string text;
    for (const auto& [reason, records] : refused) {
        const json::object& result = records.front()->refusal;
        text += paint(context, 'r', context.say("Refused {0}", "被拒绝 {0}", records.size()));
        text += fmt::format(": {}\n", message_text(context, reason));
        text.append(records.size() > 1 ? context.say("  the first:", "  第一条：") : "")
            .append(record_line(*records.front()));
        text += fact_lines(context, result, "facts", kIndent);
        const std::string remedy = fact_lines(context, result, "would_pass", kIndent);
        text.append(remedy.empty()
                        ? ""
                        : context.say("    what would pass:\n", "    满足以下条件即可通过：\n"))
            .append(remedy);
        if (const auto code = find_code(member_text(result, "code"))) {
            text += refusal_advice(context, *code, result);
        }
    }
    return text;
}

std::string totals_text(const Context& context, const imports::CatalogueImport& job, Tally& tally) {
    using enum imports::Difference;
    std::string text =
        context.say("{0} new, {1} changed, {2} gone, {3} the same",
                    "{0} 条新增，{1} 条有变化，{2} 条已撤下，{3} 条未变", tally.found[kNew],
                    tally.found[kChanged], tally.found[kGone], tally.found[kSame]);
    if (tally.found[kLeftOut] > 0) {
        text += context.say(", {0} left out", "，{0} 条未采用", tally.found[kLeftOut]);
    }
    text = paint(context, 'b', text) + '\n';
    if (!job.ledger.client) {
        return text +
               context.say(
                   "Nothing was sent. No ledger was asked, so every dataset counts as new.\n",
                   "未提交任何内容。未查询账本，所有数据集均计为新增。\n");
    }
    const bool has_answers =
        tally.deliveries[imports::Delivery::kNotSent] < job.catalogue.records.size() ||
        tally.owners_registered > 0;
    if (has_answers && job.catalogue.obstacles.empty()) {
        text += context.say(
            "{0} registered, {1} revised, {2} marked gone, {3} refused; "
            "new unclaimed owners: {4}\n",
            "{0} 条已登记，{1} 条已修订，{2} 条已标记撤下，{3} 条被拒绝；"
            "新登记未认领的所有权人：{4}\n",
            tally.done[kNew], tally.done[kChanged], tally.done[kGone],
            tally.deliveries[imports::Delivery::kRefused], tally.owners_registered);
    } else if (!job.flags.is_check) {
        text += context.say("No dataset was sent.\n", "未提交任何数据集。\n");
    }
    if (tally.deliveries[imports::Delivery::kUnanswered] > 0) {
        text +=
            context.say("{0} unanswered. Run the command again; it sends only what is missing.\n",
                        "{0} 条未获答复。请重新运行本命令，只会补交缺少的部分。\n",
                        tally.deliveries[imports::Delivery::kUnanswered]);
    }
    if (!job.flags.update && tally.found[kChanged] + tally.found[kGone] > 0) {
        text += context.say(
            "To apply what has changed or gone, run `sanquan import catalogue` with --update.\n",
            "如需提交变化和撤下，请运行 `sanquan import catalogue` 并加 --update。\n");
    }
    return text;
}

std::string outcome_text(const Context& context, const imports::CatalogueImport& job, Tally& tally,
                         const json::array& preview) {
    const imports::Catalogue& catalogue = job.catalogue;
    std::string text = harvest_text(context, catalogue.harvest);
    text += context.say("Catalogue: {0}", "目录：{0}", visible(catalogue.name));
    for (const auto& name : catalogue.earlier_names) {
        text += context.say(", imported before as {0}", "，此前导入时名为 {0}", visible(name));
    }
    text += '\n' + counts_line(job, context.say("Notes: ", "提示："), catalogue.notes);
    if (tally.found[imports::Difference::kNew] > 0 && !job.flags.is_check) {
        text += counts_line(job, context.say("Sectors: ", "行业："), tally.sectors);
        text += counts_line(job, context.say("Subjects without a sector: ", "未对应行业的主题："),
                            catalogue.unmapped_subjects);
    }
    text += listing(job, imports::Difference::kNew, context.say("New:\n", "新增：\n"), preview);
    text += listing(job, imports::Difference::kChanged, context.say("Changed:\n", "有变化：\n"),
                    preview);
    text += listing(job, imports::Difference::kGone, context.say("Gone:\n", "已撤下：\n"), preview);
    text += refusals_text(context, tally.refused) + totals_text(context, job, tally);
    if (!job.flags.suggest_owners.empty()) {
        text += context.say(
            "Enter each owner's id in the second column, then import with --owners {0}\n",
            "请在第二列填写所有权人编号，导入时加 --owners {0}\n", job.flags.suggest_owners);
    }
    return text;
}

void show_warnings(const Context& context, const imports::CatalogueImport& job,
                   const Tally& tally) {
    const char* warning = context.say("warning: ", "警告：");
    if (context.json) {  // harvest_text has them otherwise
        for (const auto& text : job.catalogue.harvest.warnings) {
            std::cerr << warning << visible(text) << '\n';
        }
    }
    for (const auto& [reason, records] : tally.left_out) {
        std::cerr << warning
                  << context.say("{0} left out: {1}\n", "{0} 条未采用：{1}\n", records.size(),
                                 message_text(context, reason));
        for (std::size_t i = 0;
             i < records.size() && (job.flags.all || i < imports::kListedRecordsMax); ++i) {
            std::cerr << record_line(*records[i]);
        }
        std::cerr << rest_line(job, records.size());
    }
    for (const auto& [finding, count] : job.catalogue.findings) {
        std::cerr << warning
                  << context.say("{0} {2}: {1}\n", "{0} 个数据集：{1}\n", count, finding,
                                 count == 1 ? "dataset" : "datasets");
    }
    for (const auto& obstacle : job.catalogue.obstacles) {
        std::cerr << (job.flags.dry_run ? warning : context.say("error: ", "错误：")) << obstacle
                  << '\n';
    }
}

ExitCode outcome_exit(const imports::CatalogueImport& job, Tally& tally) {
    const std::size_t left_out = tally.found[imports::Difference::kLeftOut];
    if ((left_out > 0 || !job.catalogue.harvest.is_complete) &&
        (job.flags.strict || job.catalogue.publishers.empty())) {
        return ExitCode::kUsage;
    }
    const bool differs =
        tally.found[imports::Difference::kSame] + left_out < job.catalogue.records.size();
    const bool is_stopped =
        !job.catalogue.obstacles.empty() && (!job.flags.dry_run || job.flags.strict);
    return is_stopped || !tally.refused.empty() || (job.flags.is_check && differs)
               ? ExitCode::kRefused
               : ExitCode::kOk;
}

}  // namespace

void show_outcome(Context& context, const imports::CatalogueImport& job,
                  const json::array& preview) {
    Tally tally = make_tally(job);
    show(context, outcome_json(job, tally, preview),
         context.json ? "" : outcome_text(context, job, tally, preview));
    show_warnings(context, job, tally);
    context.exit = outcome_exit(job, tally);
}

}  // namespace sanquan::cli
