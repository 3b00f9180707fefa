// The words of the tables about editions, subscriptions and holdings.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/access/access.h"
#include "contracts/assets/period_log.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/edition_keys.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

using Arguments = std::vector<std::string>;

// ASSET NUMBER
std::optional<wire::EditionRecord> edition_named(const World& world, const Arguments& arguments) {
    return find_edition(world.state(), arguments.at(0),
                        static_cast<std::uint32_t>(std::stoul(arguments.at(1))));
}

// ORDER: "1,2,4", the editions that its licence includes.
std::string editions_of_order(const World& world, const Arguments& arguments) {
    const auto order = peek_order(world.state(), arguments.at(0)).record;
    const auto included = IncludedEditions::of_order(world.state(), world.context(), *order);
    std::string numbers;
    for (std::uint32_t number = 1; number <= edition_count(world.state(), order->asset());
         ++number) {
        if (included.check(world.state(), *find_edition(world.state(), order->asset(), number))
                .passed()) {
            numbers += (numbers.empty() ? "" : ",") + std::to_string(number);
        }
    }
    return numbers.empty() ? "none" : numbers;
}

// ASSET HOLDER: when the holding ends, in milliseconds after the start of the world, and the uses that it has left.
std::string end_of_holding(const World& world, const Arguments& arguments) {
    const Holding held =
        holding_of(world.state(), world.context(), arguments.at(0), arguments.at(1));
    return std::to_string(held.until_ms - kStart) +
           (held.uses_left ? ":" + std::to_string(*held.uses_left) : "");
}

// ASSET DAYS: "0:1,3:2", each filled day among the first DAYS of the world with its edition, as a daily order sees them.
std::string filled_days(const World& world, const Arguments& arguments) {
    const auto daily =
        make_calendar(ChainProfile::kDemo, 86'400'000,
                      calendar_of(world.state(), world.context(), arguments.at(0)).working_days());
    const std::uint64_t first = period_at(daily, TimeMs{kStart});
    std::string days;
    for (const auto& entry : filled_periods(world.state(), arguments.at(0), daily, first,
                                            first + std::stoul(arguments.at(1)))) {
        days += (days.empty() ? "" : ",") + std::to_string(entry.period() - first) + ":" +
                std::to_string(entry.edition());
    }
    return days.empty() ? "none" : days;
}

// ASSET OWNER COUNT [DATE]: that many editions of different content.
void publish_many(World& world, const Arguments& arguments) {
    for (int i = 0; i < std::stoi(arguments.at(2)); ++i) {
        wire::Operation operation;
        wire::RecordCollection& batch = *operation.mutable_record_collection();
        batch.set_asset(arguments.at(0));
        batch.set_content(numbered_transaction(static_cast<std::uint64_t>(i) + 1).bytes());
        batch.mutable_edition()->set_size(1);
        batch.mutable_edition()->set_date(arguments.size() > 3 ? arguments[3] : "");
        REQUIRE(world.run(arguments.at(1), {}, operation).code == Code::kOk);
    }
}

}  // namespace

Vocabulary edition_words() {
    Vocabulary words;
    words.commands["many_editions"] = publish_many;
    words.questions["included"] = editions_of_order;
    words.questions["holding"] = end_of_holding;
    // ASSET NUMBER: whether anybody may be served this edition.
    words.questions["edition"] = [](const World& world, const Arguments& arguments) {
        const auto edition = edition_named(world, arguments);
        return edition ? std::string(
                             text(decide_edition(world.state(), world.context().block(), *edition)))
                       : "none";
    };
    words.questions["replaced_by"] = [](const World& world, const Arguments& arguments) {
        return std::to_string(edition_named(world, arguments)->replaced_by());
    };
    words.questions["on_sale"] = [](const World& world, const Arguments& arguments) {
        return std::to_string(newest_on_sale(world.state(), arguments.at(0)));
    };
    // ASSET NUMBER: what a receipt remarks on this edition.
    words.questions["remarks"] = [](const World& world, const Arguments& arguments) {
        std::string remarks;
        for (const Fact& one :
             calendar_facts(world.state(), world.context(), *edition_named(world, arguments))) {
            remarks += (remarks.empty() ? "" : ",") + one.name + ":" + one.value;
        }
        return remarks.empty() ? "none" : remarks;
    };
    words.questions["filled"] = filled_days;
    words.questions["edition_overdue"] = [](const World& world, const Arguments& arguments) {
        const std::string& code = arguments.at(0);
        const TimeMs due = next_edition_due(world.state(), code, *series_of(world.state(), code));
        return std::string(world.context().time > due ? "yes" : "no");
    };
    // TEXT: the fingerprint of a file with this one line.
    words.functions["file_with"] = [](const World& /*world*/, const Arguments& arguments) {
        return escaped(hash(HashAlgorithm::kSha256, {arguments.at(0), "\n"}).view());
    };
    // ASSET: "ON-TIME:LATE".
    words.questions["punctual"] = [](const World& world, const Arguments& arguments) {
        const auto series = series_of(world.state(), arguments.at(0));
        return std::to_string(series->on_time()) + ":" + std::to_string(series->late());
    };
    // LISTING OTHER: whether a link to the first leads to the second.
    words.questions["leads_to"] = [](const World& world, const Arguments& arguments) {
        return std::string(
            latest_successor(world.state(), arguments.at(0)) == arguments.at(1) ? "yes" : "no");
    };
    words.questions["undeliverable"] = [](const World& world, const Arguments& arguments) {
        const auto mark = peek<wire::UndeliverableRecord>(
            world.state(), keys::undeliverable(arguments.at(0), arguments.at(1)));
        return mark ? std::to_string(mark->since_ms() - kStart) : "no";
    };
    return words;
}

}  // namespace sanquan::contracts::testing
