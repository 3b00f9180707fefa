#include "client/trade/publish/repeat_rule.h"

#include <algorithm>
#include <string_view>

#include "client/support/shell_word.h"
#include "client/trade/dated_name.h"
#include "ledger/display/time_text.h"

namespace sanquan::trade {
namespace {

constexpr std::uint64_t kDailyEditionsMs = 86'400'000;

}  // namespace

EditionRows RepeatRule::effective_rows() const {
    const EditionRows own = rows_in_note(request.note);
    return own == EditionRows::kUnstated ? stated.usual : own;
}

std::string RepeatRule::effective_date() const {
    return note.date().empty() ? date_text(ledger.time(), Zone()) : note.date();
}

std::string RepeatRule::date_by_name(const std::string& name) const {
    const std::string date = period_in_name(name, series.calendar().months());
    const bool is_constant = std::ranges::any_of(recent, [&](const api::Edition& edition) {
        return edition.name() == name && edition.date() != date;
    });
    return is_constant ? date_in_name(name) : date;
}

bool RepeatRule::takes_one_edition() const {
    const std::uint64_t period_ms = series.period_ms();
    return series.live() && request.replaces == 0 &&
           (effective_rows() != EditionRows::kUnstated || !request.schema.empty()) &&
           names_one_period(effective_date(), period_ms == 0 ? kDailyEditionsMs : period_ms,
                            series.calendar().months());
}

std::optional<api::Edition> RepeatRule::find_repeat() const {
    const auto same = std::ranges::find_if(recent, [&](const api::Edition& edition) {
        if (edition.content() != file.fingerprint()) {
            return false;
        }
        if (request.replaces != 0) {
            return edition.replaces() == request.replaces;
        }
        const bool is_missed = request.date.empty() && edition.number() == missing;
        return !series.live() || note.date().empty() || is_missed || edition.date() == note.date();
    });
    return same == recent.end() ? std::nullopt : std::optional(*same);
}

Status RepeatRule::check_repeated_rows(const api::Edition& edition) const {
    const auto known = stated.parts.find(edition.number());
    EditionRows was =
        known == stated.parts.end() ? rows_in_note(edition.note()) : known->second.rows;
    was = was == EditionRows::kUnstated ? stated.usual : was;
    if (request.rows.empty() || edition.replaced_by() != 0 ||
        (was == EditionRows::kReplace) == (effective_rows() == EditionRows::kReplace)) {
        return {};
    }
    return fail(
        Code::kBadRequest,
        session.say("the file is already edition {0}, which does not say --rows {1}. To "
                    "change that, withdraw it, and then repeat this command with --replaces "
                    "{0}:\n    sanquan edition withdraw {2} {0} --reason TEXT{3}",
                    "该文件已是第 {0} 版，但该版未声明 --rows "
                    "{1}。如需更改，请先撤回该版，再加 --replaces {0} 重新执行本命令：\n    "
                    "sanquan edition withdraw {2} {0} --reason 理由{3}",
                    edition.number(), request.rows, request.asset,
                    flag_with("as", ledger.member().id)));
}

Result<std::uint32_t> RepeatRule::find_corrected() const {
    const auto same =
        takes_one_edition() ? find_edition_dated(recent, effective_date()) : std::nullopt;
    if (!same) {
        return 0U;
    }
    if (!request.date.empty() || (!note.date().empty() && same->name() == note.name())) {
        return static_cast<std::uint32_t>(same->number());
    }
    if (effective_rows() == EditionRows::kReplace || same->withdrawn_ms() != 0 ||
        series.period_ms() == 0) {
        return 0U;
    }
    // It may be a second run, yesterday's late one or a further part, and a wrong guess doubles or loses rows.
    return fail(
        Code::kBadRequest,
        session.say(
            "edition {0} already has the rows of {1}. If this file corrects it, add --replaces "
            "{0}. If it has other rows, give it another --date, which may include a time",
            "第 {0} 版已包含 {1} 的数据。如本文件是对它的更正，请加 --replaces "
            "{0}；如为其他数据，请用 --date 另行指定日期（可含时间）",
            same->number(), effective_date()));
}

std::uint64_t RepeatRule::find_same_period() const {
    const auto calendar = series.calendar();
    if (request.replaces != 0 ||
        (calendar.months() == 0 && series.period_ms() < kDailyEditionsMs)) {
        return 0;
    }
    std::string date = effective_date();
    if (series.frequency() == "R/P1M" || calendar.months() > 1) {
        date = date.substr(0, std::string_view("2027-01").size());
    }
    std::uint64_t same = 0;
    for (const auto& edition : recent) {
        if (edition.date().starts_with(date) && !is_barred_edition(edition.state())) {
            same = edition.number();
        }
    }
    return same;
}

void RepeatRule::warn_of_doubled_rows(EditionCheck& check) const {
    if (request.replaces != 0) {
        return;
    }
    if (const auto same = std::ranges::find(recent, file.fingerprint(), &api::Edition::content);
        same != recent.end()) {
        check.findings.push_back(session.say("The file has the same bytes as edition {0}.",
                                             "该文件与第 {0} 版完全相同。", same->number()));
    }
    if (effective_rows() == EditionRows::kUnstated && !stated.parts.empty() &&
        stated.parts.rbegin()->second.rows == EditionRows::kReplace) {
        check.findings.emplace_back(
            session.say("The last edition replaced the table. Without --rows replace, this "
                        "one adds rows to it.",
                        "上一版为全量数据。本版未加 --rows replace，将作为增量数据追加。"));
    }
}

}  // namespace sanquan::trade
