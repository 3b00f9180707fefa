// `sanquan practice offices`: approves every ripe case of a practice network, as `sanquan approve` does. Main thread.
#include <algorithm>
#include <array>
#include <chrono>
#include <iostream>
#include <list>
#include <map>
#include <utility>

#include "client/api/requests.h"
#include "client/cli/approve/case_session.h"
#include "client/cli/approve/commands.h"
#include "client/cli/processes/practice.h"
#include "client/support/directory.h"
#include "client/support/patience.h"
#include "client/support/reader.h"

namespace sanquan::cli {
namespace {

// The leading group is missing on purpose: an appeal has no obvious answer.
constexpr std::array kPracticeOffices{"X-SECTOR-AUTHORITY", "X-INFORMATISATION-AUTHORITY",
                                      "X-SECRECY-AUTHORITY", "X-CYBER-SECURITY-AUTHORITY",
                                      "X-DATA-EXCHANGE"};
constexpr auto kOfficesPause = std::chrono::milliseconds(200);
constexpr std::uint64_t kOfficeRestMs = 2'000;

class PracticeOffice {
  public:
    PracticeOffice(Context& context, std::string id, client::LedgerClient ledger)
        : context_(context), id_(std::move(id)), ledger_(std::move(ledger)) {}

    // Reads the queue after a new block, at the end of a notice, and otherwise rarely.
    void attend(std::uint64_t height) {
        const TimeMs now = ripeness_time(context_);
        if (std::exchange(height_, height) == height && now.value < next_look_ms_) {
            return;
        }
        next_look_ms_ = now.value + kOfficeRestMs;
        const Status done = approve_ripe_cases(now);
        const Code trouble = done ? Code::kOk : done.error().code;
        if (std::exchange(trouble_, trouble) != trouble && !done) {
            report(context_, done.error());
        }
    }

  private:
    struct Attempt {
        std::uint64_t next_ms = 0;
        std::uint64_t pause_ms = kOfficeRestMs;
    };

    Status approve_ripe_cases(TimeMs now) {
        ApproveFlags flags;
        SANQUAN_TRY_ASSIGN(const auto queue,
                           load_office_queue(context_, ledger_, now, flags.limit));
        auto earlier = std::exchange(attempts_, {});
        for (const OfficeCase& one : queue.cases) {
            const std::string name = one.name();
            Attempt attempt = earlier[name];
            if (one.ripe > now) {
                next_look_ms_ = std::min(next_look_ms_, one.ripe.value);
            } else if (attempt.next_ms <= now.value) {
                // The ledger records every refusal, so a case that stays is tried ever more rarely.
                attempt = {now.value + attempt.pause_ms, attempt.pause_ms * 2};
                flags.names.push_back(name);
            }
            attempts_[name] = attempt;
        }
        if (flags.names.empty()) {
            return {};
        }
        flags.as = id_;
        flags.yes = true;
        flags.reason =
            context_.say("Approved automatically on a practice network", "练习网络自动批准");
        if (!context_.json) {
            std::cout << '\n'
                      << time_text(now, context_.zone) << "  "
                      << context_.directory().organisation(id_) << '\n';
        }
        return decide_cases(context_, flags);
    }

    Context& context_;
    std::string id_;
    client::LedgerClient ledger_;
    std::uint64_t height_ = 0;
    std::uint64_t next_look_ms_ = 0;
    Code trouble_ = Code::kOk;
    std::map<std::string, Attempt> attempts_;  // by the name of the case
};

}  // namespace

Status run_practice_offices(Context& context) {
    SANQUAN_TRY(load_practice(context, context.profile_dir));
    SANQUAN_TRY_ASSIGN(auto watched, open_ledger(context, ""));
    std::list<PracticeOffice> offices;
    for (const char* id : kPracticeOffices) {
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, id));
        offices.emplace_back(context, id, std::move(ledger));
    }
    // start_practice_services waits for this line.
    context.warn(context.say(
        "The practice offices approve every case without judging it. To decide yourself: sanquan "
        "practice --offices manual",
        "练习网络的各部门不作审查，一律批准。如需手动审批：sanquan practice --offices manual"));
    for (const Poll poll(Poll::kForever, kOfficesPause); is_practice_folder(context.profile_dir);
         poll.again()) {
        const auto status = api::get_status(watched);
        for (PracticeOffice& office : offices) {
            office.attend(status ? status->height() : 0);
        }
    }
    return {};
}

}  // namespace sanquan::cli
