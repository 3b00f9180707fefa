// Every way to get data, against every reason to refuse it and every change of seller or owner.
// Each cell is a story of real operations from gate.steps: prepare the way, let the event happen, and try the way.
#include "contracts/gate/gate.h"

#include <array>
#include <cstddef>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/records.h"
#include "ledger/codec/state_content.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/content_keys.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

// In the order of Way. The lines are the groups of cells below.
// clang-format off
constexpr auto kWayNames = std::to_array<std::string_view>({
    "listing", "order", "delivery", "sealing",
    "priced_licence", "priced_use", "priced_call",
    "free_licence", "free_call", "free_download", "free_use",
    "paid_call", "paid_download", "paid_use", "owners_download",
    "sample", "open_channel", "edition",
    "sale", "operating_right",
});
// clang-format on
static_assert(kWayNames.size() == static_cast<std::size_t>(Way::kCount), "name the new way");

// A cell is '.' if the way stays open, and otherwise the number of the code that refuses it.
struct GateEvent {
    consteval GateEvent(std::string_view steps, std::string_view cells,
                        std::array<std::string_view, 5> codes)
        : name(steps) {
        std::size_t filled = 0;
        for (const char cell : cells) {
            if (cell != ' ') {
                answers.at(filled++) = cell == '.' ? std::string_view("OK")
                                                   : codes.at(static_cast<std::size_t>(cell - '1'));
            }
        }
        for (const std::string_view answer : answers) {
            if (answer.empty()) {
                throw std::logic_error("a cell is not filled");
            }
        }
    }
    std::string_view name;
    std::array<std::string_view, kWayNames.size()> answers = {};
};

// In the order of Reason.
// clang-format off
constexpr std::array<GateEvent, static_cast<std::size_t>(Reason::kCount)> kRefusalReasons = {{
    //                       market priced free paid public other
    {"seller_frozen",       "1111   111    111. 11.1 111    11", {"PARTY_FROZEN"}},
    {"listing_barred",      ".111   .11    .... .... ...    ..", {"SUBJECT_FROZEN"}},
    {"asset_stopped",       "1111   111    1111 1111 111    11", {"ASSET_SUSPENDED"}},
    {"verdict",             "1111   111    1111 11.1 111    1.", {"REVIEW_NEGATIVE"}},
    {"source_stopped",      "1111   111    1111 11.1 111    11", {"PARENT_GRANT_ENDED"}},
    {"source_ended",        "1111   111    1111 .... 111    11", {"PARENT_GRANT_ENDED"}},
    {"not_cleared",         "1111   111    .... .... 111    ..", {"REVIEW_EXPIRED"}},
    {"later_franchise",     "1122   211    222. .... ...    .2", {"FRANCHISE_NEEDED", "FRANCHISE_REQUIRED"}},
    {"seller_dismissed",    "1111   111    111. .... ...    .1", {"GRANT_REVOKED"}},
    {"minimum_price",         "1111   111    1... .... 11.    1.", {"BELOW_LEAST_PRICE"}},
    {"asset_statement",     "1111   111    1111 11.1 111    1.", {"ANSWER_OVERDUE"}},
    {"seller_statement",    "1111   111    111. .... ...    1.", {"ANSWER_OVERDUE"}},
    {"no_title",            "1111   111    111. .... 111    11", {"COPY_NEEDS_CONSENT"}},
    {"consent_withdrawn",   "1111   111    1111 11.1 111    11", {"CONTENT_WITHDRAWN"}},
    {"inherited_statement", "1111   111    1111 11.1 111    1.", {"ANSWER_OVERDUE"}},
}};

constexpr std::array<GateEvent, 8> kChangesOfHands = {{
    //                       market priced free paid public other
    {"nothing",             "....   ...    .... .... ...    ..", {}},
    {"delisted",            ".1..   ...    .... .... ...    ..", {"LISTING_STATUS"}},
    {"franchise_ended",     "1111   111    1111 .... 111    11", {"PARENT_GRANT_ENDED"}},
    {"asset_sold",          ".111   ...    .... ...2 3.5    4.", {"SPLIT_PAYEE", "ACCESS_NOT_OPEN", "SAMPLE_NOT_ALLOWED", "SELLER_NOT_OWNER", "NOT_THE_PUBLISHER"}},
    {"shares_sold",         ".111   ...    .... ...2 3.5    4.", {"NO_OWNER_SHARE", "ACCESS_NOT_OPEN", "SAMPLE_NOT_ALLOWED", "SELLER_NOT_OWNER", "OWNER_SIGNATURE_MISSING"}},
    {"seller_buys",         ".111   ...    .... ...2 3.5    4.", {"SPLIT_PAYEE", "ACCESS_NOT_OPEN", "SAMPLE_NOT_ALLOWED", "SELLER_NOT_OWNER", "NOT_THE_PUBLISHER"}},
    {"seller_sells_out",    "1111   111    111. ...2 3.5    41", {"GRANT_REVOKED", "ACCESS_NOT_OPEN", "SAMPLE_NOT_ALLOWED", "SELLER_NOT_OWNER", "NOT_THE_PUBLISHER"}},
    {"source_sold",         ".111   ...    .... .... ...    ..", {"NO_OWNER_SHARE"}},
}};
// clang-format on

// The commands write records whose operations would clash with the other steps of a story.
Vocabulary gate_words() {
    Vocabulary words = market_words();
    for (Vocabulary more : {party_words(), asset_words(), server_words(), meter_words()}) {
        words.questions.merge(more.questions);
        words.functions.merge(more.functions);
    }
    words.commands["open_channel"] = [](World& world, const std::vector<std::string>& arguments) {
        wire::ChannelRecord channel;
        channel.set_channel(wire::CHANNEL_OPEN);
        store(world.state(), keys::channel(arguments.at(0)), channel);
    };
    words.commands["platform"] = [](World& world, const std::vector<std::string>& arguments) {
        world.role(arguments.at(0), wire::PLATFORM_COMPANY, arguments.at(1));
    };
    words.commands["twin_of"] = [](World& world, const std::vector<std::string>& arguments) {
        wire::ContentTiesRecord ties;
        ties.mutable_twins()->set_lead(arguments.at(1));
        ties.mutable_twins()->set_class_of(arguments.at(1));
        ties.mutable_twins()->set_channel_of(arguments.at(1));
        store(world.state(), keys::content_ties(arguments.at(0)), ties);
    };
    return words;
}

void play_every_way(const GateEvent& event) {
    std::ifstream file(path_in_tree("tests/unit/contracts/gate.steps"));
    const std::string steps(std::istreambuf_iterator<char>(file), {});
    const Vocabulary words = gate_words();
    for (std::size_t way = 0; way < kWayNames.size(); ++way) {
        std::string story = steps;
        const auto fill = [&](std::string_view blank, std::string_view value) {
            for (auto at = story.find(blank); at != std::string::npos; at = story.find(blank, at)) {
                story.replace(at, blank.size(), value);
            }
        };
        fill("<way>", kWayNames.at(way));
        fill("<event>", event.name);
        fill("<answer>", event.answers.at(way));
        CHECK(run_text("gate.steps", story, words).contains(std::string(event.answers.at(way))));
    }
}

}  // namespace

TEST_CASE("Each reason refuses the ways that it should, and no others", "[contracts][gate]") {
    for (const GateEvent& reason : kRefusalReasons) {
        play_every_way(reason);
    }
}

TEST_CASE("What was paid for outlasts every change of seller or owner", "[contracts][gate]") {
    for (const GateEvent& change : kChangesOfHands) {
        play_every_way(change);
    }
}

}  // namespace sanquan::contracts::testing
