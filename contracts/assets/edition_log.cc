#include "contracts/assets/edition_log.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/dates.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/repeats.h"
#include "ledger/base/limits.h"
#include "ledger/model/dataset_rules.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::size_t kEditionDateBytesMax = 40;
constexpr std::size_t kEditionNameBytesMax = 200;

// BOUND: a daily series can wait for two months.
constexpr int kWaitingEditionsMax = 64;

// Keeps `number` in the ascending list, or out of it.
void keep_listed(google::protobuf::RepeatedField<std::uint32_t>& list, std::uint32_t number,
                 bool belongs) {
    list.erase(std::remove(list.begin(), list.end(), number), list.end());
    if (belongs) {
        list.Add(number);
        std::ranges::sort(list);
    }
}

}  // namespace

Verdict check_edition_note(const wire::EditionNote& note) {
    SANQUAN_TRY_PASS(check_optional_name("date", note.date(), kEditionDateBytesMax));
    if (!note.date().empty() && !is_dataset_date(note.date())) {
        return refuse(Code::kBadChoice, {fact("field", "date")}, {fact("date", "2027-01-31")});
    }
    SANQUAN_TRY_PASS(check_optional_name("note", note.note(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("name", note.name(), kEditionNameBytesMax));
    return note.name().find_first_of("/\\") == std::string::npos
               ? kPass
               : refuse(Code::kBadText, {fact("field", "name")});
}

Verdict require_edition(const ReadView& view, std::string_view code, std::uint32_t number) {
    const std::uint32_t count = edition_count(view, code);
    return number != 0 && number <= count
               ? kPass
               : refuse(Code::kEditionUnknown,
                        {fact("asset", code), fact("edition", std::uint64_t{number})},
                        {fact("at_most", std::uint64_t{count})});
}

Verdict require_room_to_wait(const ReadView& view, std::string_view code) {
    return series_of(view, code)->waiting_size() < kWaitingEditionsMax
               ? kPass
               : refuse(Code::kEditionsWaiting, {fact("asset", code)},
                        {fact("at_most", std::uint64_t{kWaitingEditionsMax})});
}

Verdict require_publisher(const ReadView& view, const Context& context, const std::string& code) {
    if (find_publisher(view, code, *series_of(view, code), context.sender) != nullptr) {
        return kPass;
    }
    const auto asset = peek_asset(view, code);
    Verdict signatures = require_owner_signatures(view, context, *asset);
    if (signatures.passed() || share_of(*asset, context.sender) > 0) {
        return signatures;
    }
    return refuse(Code::kNotThePublisher, {fact("asset", code), fact("sender", context.sender)},
                  {fact("signature_of", "the owners")});
}

EditionLog::EditionLog(Overlay& overlay, const Context& context, std::string code)
    : overlay_(overlay),
      context_(context),
      code_(std::move(code)),
      series_(*series_of(overlay, code_)) {
    if (context.has(Change::kSeriesHaveCalendars) &&
        (is_live_data(overlay, code_) || exists<tables::Calendar>(overlay, code_))) {
        periods_.emplace(overlay, context, code_, series_);
    }
}

EditionLog::~EditionLog() { store(overlay_, keys::series(code_), series_); }

wire::EditionRecord EditionLog::present_content() {
    const std::uint32_t known =
        edition_with(overlay_, code_, peek_asset(overlay_, code_)->content());
    if (known != 0) {
        return load_existing<wire::EditionRecord>(overlay_, keys::edition(code_, known));
    }
    series_.set_editions(series_.editions() + 1);
    series_.set_newest(series_.editions());
    wire::EditionRecord edition = present_content_as_edition(overlay_, code_, series_.editions());
    // Subscribers can ask for it only now, so it earns nothing in a term that is over.
    if (periods_ && edition.number() > 1 && edition.published_ms() != 0) {
        edition.set_published_ms(context_.time.value);
    }
    link(edition, /*is_held=*/false);
    write(edition);
    return edition;
}

wire::EditionRecord EditionLog::next_edition(const Bytes& content, const wire::EditionNote& note) {
    series_.set_editions(series_.editions() + 1);
    wire::EditionRecord edition;
    edition.set_asset(code_);
    edition.set_number(series_.editions());
    edition.set_original(edition.number());
    edition.set_content(content);
    edition.set_size(note.size());
    edition.set_date(note.date());
    edition.set_note(note.note());
    edition.set_name(note.name());
    edition.set_replaces(note.replaces());
    edition.set_status(wire::EDITION_WAITING);
    edition.set_publisher(context_.sender);
    edition.set_recorded_ms(context_.time.value);
    if (note.replaces() != 0) {
        const auto replaced =
            peek_existing<wire::EditionRecord>(overlay_, keys::edition(code_, note.replaces()));
        edition.set_original(replaced->original());
        edition.set_date(note.date().empty() ? replaced->date() : note.date());
    }
    if (edition.date().empty()) {
        edition.set_date(statement_day(context_.time));
    }
    return edition;
}

bool EditionLog::keeps_promise(const wire::EditionRecord& edition) const {
    return edition.replaces() == 0 &&
           (!periods_ ||
            periods_->advances(edition_rank(overlay_, edition), TimeMs{edition.recorded_ms()}));
}

wire::EditionRecord EditionLog::add(const Bytes& content, const wire::EditionNote& note,
                                    const std::vector<wire::Role>& offices) {
    wire::EditionRecord edition = next_edition(content, note);
    // The seller has kept its promise even if an office takes its time. The first edition only starts the clock.
    if (keeps_promise(edition)) {
        const TimeMs due = next_edition_due(overlay_, code_, series_);
        if (due.value != 0 && edition.number() > 1) {
            edition.set_late(context_.time > due);
            series_.set_late(series_.late() + (edition.late() ? 1 : 0));
            series_.set_on_time(series_.on_time() + (edition.late() || periods_ ? 0 : 1));
        }
        series_.set_last_ms(context_.time.value);
    }
    if (offices.empty()) {
        let_out(edition);
    } else {
        edition.mutable_awaits()->Add(offices.begin(), offices.end());
        const auto known = peek<tables::EditionOf>(overlay_, code_, in_hex(content));
        link(edition, !known || known->held());
    }
    write(edition);
    return edition;
}

wire::EditionRecord EditionLog::add_processed(const Bytes& content, const wire::EditionNote& note) {
    // The reviews will be of the new content, so an earlier output that still waits for them never appears.
    wire::EditionRecord edition = next_edition(content, note);
    const auto waiting = series_.waiting();  // a copy, because write() changes the list
    for (const std::uint32_t number : waiting) {
        wire::EditionRecord earlier = *find_edition(overlay_, code_, number);
        if (earlier.awaits().empty()) {
            earlier.set_replaced_by(edition.number());
            earlier.set_replaced_ms(context_.time.value);
            write(earlier);
        }
    }
    link(edition, /*is_held=*/false);  // the gate itself sells nothing before those reviews
    write(edition);
    return edition;
}

void EditionLog::let_out(wire::EditionRecord& edition) {
    edition.set_status(wire::EDITION_PUBLISHED);
    edition.clear_awaits();
    link(edition, /*is_held=*/false);
    if (edition.published_ms() != 0) {
        return;  // a stop was lifted
    }
    edition.set_published_ms(context_.time.value);
    if (!periods_) {
        series_.set_newest(std::max(series_.newest(), edition.original()));
    } else if (series_.period_ms() != 0 && edition.number() > 1 && !edition.late() &&
               keeps_promise(edition) && doubled_edition(overlay_, context_, edition) == 0) {
        // A calendar counts each period once, and only when buyers can have its edition.
        series_.set_on_time(series_.on_time() + 1);
    }
    if (edition.original() == edition.number()) {
        return;
    }
    auto original = *find_edition(overlay_, code_, edition.original());
    const auto mark_replaced = [&](wire::EditionRecord& earlier, std::uint32_t by) {
        earlier.set_replaced_by(by);
        earlier.set_replaced_ms(context_.time.value);
    };
    // Offices may approve two corrections out of turn, and the later one counts.
    if (original.latest() > edition.number()) {
        mark_replaced(edition, original.latest());
        return;
    }
    if (original.latest() == 0) {
        mark_replaced(original, edition.number());
    } else {
        auto previous = *find_edition(overlay_, code_, original.latest());
        mark_replaced(previous, edition.number());
        write(previous);
    }
    original.set_latest(edition.number());
    write(original);
}

void EditionLog::publish(wire::EditionRecord& edition) {
    let_out(edition);
    revise(edition);
}

void EditionLog::revise(const wire::EditionRecord& edition) {
    series_.set_revisions(series_.revisions() + 1);
    write(edition);
    // What was withdrawn unseen has kept no promise, so the clock goes back to the edition before it.
    if (periods_ && edition.published_ms() == 0 && edition.withdrawn_ms() != 0 &&
        edition.recorded_ms() == series_.last_ms()) {
        const std::uint32_t waiting = series_.waiting().empty() ? 0 : *series_.waiting().rbegin();
        if (const auto before =
                find_edition(overlay_, code_, std::max(waiting, series_.newest()))) {
            series_.set_last_ms(std::min(series_.last_ms(), before->recorded_ms()));
        }
    }
}

void EditionLog::link(const wire::EditionRecord& edition, bool is_held) {
    note_repeated_content(overlay_, context_, edition);
    wire::EditionLinkRecord record;
    record.set_asset(code_);
    record.set_edition(
        std::max(edition.number(), edition_with(overlay_, code_, edition.content())));
    record.set_held(is_held);
    store(overlay_, keys::edition_of(code_, edition.content()), record);
}

void EditionLog::write(const wire::EditionRecord& edition) {
    const bool waits = edition.status() == wire::EDITION_WAITING && edition.withdrawn_ms() == 0 &&
                       (!edition.awaits().empty() || edition.replaced_by() == 0);
    keep_listed(*series_.mutable_waiting(), edition.number(), waits);
    keep_listed(*series_.mutable_appealed(), edition.number(),
                edition.stop().appealed_ms() != 0 && edition.stop().upheld_by().empty());
    store(overlay_, keys::edition(code_, edition.number()), edition);
    if (periods_) {
        periods_->enter(edition);
    }
}

std::vector<Fact> edition_facts(const wire::EditionRecord& edition) {
    return {fact("edition", std::uint64_t{edition.number()}),
            fact("status", wire::EditionStatus_Name(edition.status()))};
}

}  // namespace sanquan::contracts
