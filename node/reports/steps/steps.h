// What stands between an asset and its first sale, or its provision without a price. Called by the gateway; pure.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "contracts/core/block_context.h"
#include "contracts/core/verdict.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/revenue/dues.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::steps {

enum class Kind : std::uint8_t {
#define SANQUAN_STEP(Name, ...) k##Name,
#include "node/reports/steps/steps.def"
#undef SANQUAN_STEP
};

enum class State : std::uint8_t {
    kDone,
    kReady,    // the ledger would accept it now
    kWaiting,  // only for the clock
    kLater,    // it needs an earlier step
    kBlocked,  // it is refused even after the earlier steps
};

struct Step {
    Kind kind = Kind::kObstacle;
    State state = State::kDone;
    std::vector<std::string> by = {};  // those known to be able to sign
    std::string detail = {};           // for the command
    std::uint64_t not_before_ms = 0;
    wire::Operation operation = {};
    std::vector<std::string> needs = {};  // fields of the operation that its signer fills in
    std::optional<contracts::Refusal> refusal = {};
    // A requirement of the policy brings its own words and signers.
    wire::Text sentence = {};
    std::vector<std::string> roles = {};
    std::string form = {};
};

// The listing that the seller has in mind. The simulation makes up whatever is empty.
struct Intent {
    std::string seller = {};
    wire::Money price = {};
    std::uint64_t term_ms = 0;
    std::vector<std::string> purposes = {};
    std::string exchange = {};
    std::string provider = {};             // that desensitises a product
    std::optional<ProvisionWay> way = {};  // instead of a listing, until the owners have stated one
    bool sells_calls = false;

    [[nodiscard]] bool is_sale() const { return sells_calls || !price.currency().empty(); }
};

// SECURITY: how much of the asset's affairs the reader may learn.
enum class Insight : std::uint8_t {
    kPublic,    // what the asset's record and its listings show
    kOwnGrant,  // also what the reader would learn by trying its own operations
    kWhole,
};

struct Question {
    const ReadView& state;
    contracts::BlockContext block;
    std::string asset;                     // it must exist
    const std::set<std::string>& offices;  // the state has no list of them, so these are asked
    std::string reader = {};               // empty: anonymous
    Insight insight = Insight::kPublic;
    Intent intent = {};
    std::vector<wire::ListingRecord> listings = {};  // the asset's, newest first
};

struct Way {
    std::vector<Step> steps;
    std::string seller;
    std::string grant;
    std::uint64_t grant_until_ms = 0;  // the end of that grant, or the latest end of a new one
    std::optional<wire::ListingRecord> listing;       // the seller's, open or on its way
    std::optional<wire::ListingRecord> last_listing;  // the seller's newest, in any state
    bool on_sale = false;
    contracts::Dues dues;  // what a split must give to the other owners
    std::vector<std::string> exchanges;
};

// The owners' statement, if the reader may know it.
std::optional<contracts::Provision> visible_provision(const Question& question);

// Every step in order, including those that are done.
Way find_way(const Question& question);

// The gradings, certificates, reviews and decisions on editions that the reader can sign now, or when the notice ends.
std::vector<Step> office_steps(const Question& question);

// The same for the approval of one listing.
std::vector<Step> approval_steps(const Question& question, const wire::ListingRecord& listing);

// Adds the reader's renewal of a certificate or a review, unless `steps` has it or the ledger would refuse it.
void add_renewal(const Question& question, const wire::Operation& renewal,
                 std::vector<Step>& steps);

}  // namespace sanquan::steps
