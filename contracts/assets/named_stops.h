// Looks up stops by the name that AppealStop and DecideStop use. The node's views call it too.
//
// A stop is anything that bars trade or use, such as a freeze, a negative review or a revocation.
// Each kind is stored differently, and `Stop` describes them all in the same way. An asset that is
// barred by a stop on something else, such as its source, is called the stop's heir.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan::contracts {

enum class StopKind : std::uint8_t {
    kFreeze,
    kSuspension,
    kReview,
    kGrading,
    kProhibition,
    kFinding,
    kPendingAnswer,
    kWithdrawal,
    kRevocation,
    kEdition,
};

// "FREEZE" for kFreeze.
std::string_view name_of(StopKind kind);

struct Stop {
    StopKind kind = StopKind::kFreeze;
    std::string name = {};
    std::string target = {};  // the state key of what is stopped
    Bytes case_key = {};
    std::string by = {};  // empty where the ledger has not kept it
    std::string reason = {};
    Bytes evidence = {};
    std::uint64_t since_ms = 0;
    std::uint64_t until_ms = 0;  // kNoStopEnd: until somebody answers or decides
    wire::ReviewMark review = {};
    // For a stop of another kind, only its subject is set, so that actors can be asked about it.
    wire::StatementRecord statement = {};
    std::string heir = {};  // the asset that inherits it, if the name ends with one
};

std::string name_without_heir(const Stop& stop);

// The stop of that name, if it is in force.
std::optional<Stop> find_stop(const ReadView& view, const Context& context, std::string_view name);

// Every stop on an asset, a listing or an organisation that can be appealed, including questions that are not yet overdue.
// It reads a list for each form that a requirement names, so only views call it.
std::vector<Stop> stops_on(const ReadView& view, const Context& context,
                           const std::string& subject);
// As stops_on(), but leaves out stops by statements, stops of editions and inherited stops.
std::vector<Stop> office_stops_on(const ReadView& view, const Context& context,
                                  const std::string& subject);

// The name of a negative review, which is also the key of its record.
Bytes review_stop_name(std::string_view code, const wire::ReviewMark& review);
// `id` is that name without "review/".
Bytes review_case_key(std::string_view id);
Bytes grading_case_key(std::string_view code);

// The undecided appeal against this stop, or nullptr.
const wire::StopAppeal* open_appeal(const ReadView& view, const Context& context, const Stop& stop,
                                    const wire::StopCaseRecord& stop_case);

// The latest time, in milliseconds, until which a decision made now can uphold a stop.
std::uint64_t longest_upholding(const ReadView& view, const Context& context);

// Whether a decision has upheld the stop, and still holds.
bool is_upheld_now(const Context& context, const Stop& stop, const wire::StopCaseRecord& stop_case);

// Passes unless the party's appeal is open or was rejected: kStopAppealed. Before rules version 4, all parties share one.
Verdict require_own_appeal_left(const ReadView& view, const Context& context, const Stop& stop,
                                const std::string& party);

// Whether the sender is the organisation that is stopped, or has a right in what is stopped or in its heir.
bool is_affected(const ReadView& view, const Context& context, const Stop& stop);

// kNotStopped.
Verdict refuse_unknown_stop(std::string_view name);

}  // namespace sanquan::contracts
