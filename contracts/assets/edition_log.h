// Writes the records of editions, whose rules stand in contracts/rights/editions/editions.h. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/assets/period_log.h"
#include "contracts/core/contract.h"
#include "ledger/codec/edition.pb.h"

namespace sanquan::contracts {

// Shape alone: the date, the note and the file's name.
Verdict check_edition_note(const wire::EditionNote& note);

// kEditionUnknown.
Verdict require_edition(const ReadView& view, std::string_view code, std::uint32_t number);

// kEditionsWaiting, if no further edition can wait for an office.
Verdict require_room_to_wait(const ReadView& view, std::string_view code);

// The owners signed, or the sender is a publisher whom they named. kNotThePublisher, or the codes of
// require_owner_signatures for an owner.
Verdict require_publisher(const ReadView& view, const Context& context, const std::string& code);

// One asset's editions while an operation changes them. It stores the series' record when it goes out of scope.
class EditionLog {
  public:
    EditionLog(Overlay& overlay, const Context& context, std::string code);
    ~EditionLog();
    EditionLog(const EditionLog&) = delete;
    EditionLog& operator=(const EditionLog&) = delete;
    EditionLog(EditionLog&&) = delete;
    EditionLog& operator=(EditionLog&&) = delete;

    wire::SeriesRecord& series() { return series_; }
    // Null for a one-off file, and before rules version 5.
    PeriodLog* periods() { return periods_ ? &*periods_ : nullptr; }

    // The edition that has the asset's present content. It gets a record if it has none.
    wire::EditionRecord present_content();

    // Records the next edition, which waits for `offices` or is published at once.
    wire::EditionRecord add(const Bytes& content, const wire::EditionNote& note,
                            const std::vector<wire::Role>& offices);
    // Records the output of a processing, which waits for the asset's reviews.
    wire::EditionRecord add_processed(const Bytes& content, const wire::EditionNote& note);

    // Lets an edition out, and stores it.
    void publish(wire::EditionRecord& edition);
    // Stores an edition whose status or withdrawal has changed, and keeps the lists of what waits in step.
    void revise(const wire::EditionRecord& edition);

  private:
    wire::EditionRecord next_edition(const Bytes& content, const wire::EditionNote& note);
    [[nodiscard]] bool keeps_promise(const wire::EditionRecord& edition) const;
    void let_out(wire::EditionRecord& edition);
    void link(const wire::EditionRecord& edition, bool is_held);
    void write(const wire::EditionRecord& edition);

    Overlay& overlay_;
    const Context& context_;
    std::string code_;
    wire::SeriesRecord series_;
    std::optional<PeriodLog> periods_;
};

// The receipt's facts about an edition.
std::vector<Fact> edition_facts(const wire::EditionRecord& edition);

}  // namespace sanquan::contracts
