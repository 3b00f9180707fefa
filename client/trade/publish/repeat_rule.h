// Decides whether a file repeats an edition, corrects one or adds one, so that a nightly job may run twice. Main thread.
//
// Say that a daily series adds rows, and edition 5 is rain-2027-01-31.csv. The same file again is a repeat, and nothing is signed.
// Other bytes under that name correct edition 5. Other bytes as late-2027-01-31.csv are refused, until --replaces or --date is given.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "client/api/answers.h"
#include "client/support/session.h"
#include "client/trade/edition_rows.h"
#include "client/trade/ledger.h"
#include "client/trade/publish/earlier_editions.h"
#include "client/trade/publish/edition_check.h"
#include "client/trade/publish/edition_file.h"
#include "client/trade/publish/publishing.h"

namespace sanquan::trade {

// It refers to what one run of `publish` knows, and changes none of it.
struct RepeatRule {
    const Session& session;
    Ledger& ledger;
    const PublishRequest& request;
    const EditionFile& file;
    const wire::EditionNote& note;  // as it would be signed
    const api::Series& series;
    const EarlierEditions& recent;
    const StatedRows& stated;
    std::uint64_t missing = 0;  // the edition that the service has reported

    [[nodiscard]] EditionRows effective_rows() const;
    [[nodiscard]] std::string effective_date() const;

    // A name that has come with another date, as gauge-201103.csv does every month, names no period.
    [[nodiscard]] std::string date_by_name(const std::string& name) const;

    // Whether the date may have only one edition. Scripts that state nothing about a table may publish several files for it.
    [[nodiscard]] bool takes_one_edition() const;

    // This is wider than the ledger's rule, because an edition cannot be taken back. A job that runs again after midnight,
    // or after a withdrawal or a further correction, must not publish its old file anew.
    [[nodiscard]] std::optional<api::Edition> find_repeat() const;

    // A repeat signs nothing, so it must not seem to have changed the statement.
    [[nodiscard]] Status check_repeated_rows(const api::Edition& edition) const;

    // The edition of the same date that the file corrects without --replaces, or 0. It fails where only the user can tell.
    [[nodiscard]] Result<std::uint32_t> find_corrected() const;

    // The edition that fills the period already, or 0. Without a dry run, only equal dates show that before the signature.
    [[nodiscard]] std::uint64_t find_same_period() const;

    void warn_of_doubled_rows(EditionCheck& check) const;
};

}  // namespace sanquan::trade
