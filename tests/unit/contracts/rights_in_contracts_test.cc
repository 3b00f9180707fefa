// Goal: the truth table of the three rights is what the contracts do, not only what decide() answers.
// Method: for each right, action, holder and state, a ledger is brought into that state, and the holder
// tries the operation that the action stands for; it succeeds exactly where the table allows it.
#include <google/protobuf/text_format.h>

#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/rights_table.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

using rights::AssetState;
using rights::Holder;

struct Cell {
    wire::Right right;
    wire::Action action;
    Holder holder;
    AssetState state;
};

bool is_franchised(AssetState state) {
    return state == AssetState::kFranchised || state == AssetState::kCoreFranchised;
}

// One ledger, for one try.
class Trial {
  public:
    Trial(const Cell& cell, RulesVersion rules) : cell_(cell), world_(rules) {
        registered();
        if (cell_.state == AssetState::kNotCertified) {
            return;
        }
        certified();
        if (cell_.holder != Holder::kFranchiseGrantHolder) {
            granted();
        }
        if (is_franchised(cell_.state) || cell_.holder == Holder::kFranchiseGrantHolder) {
            world_.franchise("S01", "PC", kUntil);
        }
        if (cell_.holder == Holder::kFranchiseGrantHolder) {
            granted();
        }
        bring_into_state();
    }

    bool succeeds() {
        const std::string who = party();
        if (cell_.right != wire::OWNERSHIP) {
            return cell_.action == wire::SUBLICENSE
                       ? accepted(who, grant("parent: '" + grant_ + "'"))
                       : accepted(who, use());
        }
        switch (cell_.action) {
            case wire::AUTHORISE:
                return accepted(who, grant(""));
            case wire::SET_CONDITIONS:
                return accepted(who, grant("constraints { left_operand: 'count' operator: 'lteq' "
                                           "right_operand: '5' }"));
            case wire::TRANSFER_OWNERSHIP:
                return accepted(who, "trade_ownership { " + asset_ + " seller: '" + who +
                                         "' buyer: 'FAR' price { currency: 'CNY' } "
                                         "client_reference: 't' }");
            case wire::VETO:  // of a right, or of the registration while there can be none
                return accepted(who,
                                grant_.empty()
                                    ? "object_to_asset { " + asset_ + kReason + kEvidence + "}"
                                    : "revoke_right { grant: '" + grant_ + "' " + kReason + "}");
            case wire::AGGREGATE:
                return accepted(who, not_needed("AGGREGATED"));
            case wire::PROCESS:
                return accepted(who, "process_asset { " + asset_ +
                                         " steps { kind: STEP_CLEANING tool: 't' tool_version: '1' "
                                         "operator: '" +
                                         who + "' input: '" + Bytes(32, 'x') + "' output: '" +
                                         Bytes(32, 'y') + "' } }");
            case wire::RECEIVE_REVENUE:
            case wire::LIST:
            case wire::PRICE:
            case wire::SUBLICENSE:
            case wire::USE:
            case wire::ERASE_HISTORY:
            case wire::ACTION_UNSPECIFIED:
            case wire::Action_INT_MIN_SENTINEL_DO_NOT_USE_:
            case wire::Action_INT_MAX_SENTINEL_DO_NOT_USE_:
                break;
        }
        // No operation asks for these of an owner; whoever wants to know asks this.
        return holds_right(world_.state(), world_.context(), who, code_, cell_.action).passed();
    }

  private:
    static constexpr std::uint64_t kUntil = 1'800'001'000'000;
    static inline const std::string kReason = "reason: 'r' ";
    static inline const std::string kEvidence = "evidence: '" + Bytes(32, 'e') + "' ";
    static inline const std::string kTerm =
        " valid_from_ms: 1800000000000 valid_until_ms: 1800001000000 ";

    [[nodiscard]] std::string owner() const {
        return cell_.holder == Holder::kUnclaimedOwner ? "UN" : "OW1";
    }

    [[nodiscard]] std::string party() const {
        switch (cell_.holder) {
            case Holder::kOwner:
            case Holder::kUnclaimedOwner:
                return owner();
            case Holder::kGrantHolder:
                return "US";
            case Holder::kFranchiseGrantHolder:
                return "PC";
            case Holder::kStranger:
                break;
        }
        return "US2";
    }

    Ran run(const std::string& sender, const std::string& text) {
        wire::Operation operation;
        INFO(text);
        REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &operation));
        return world_.run(sender, {"FAR"}, operation);  // the buyer of every sale signs
    }

    bool accepted(const std::string& sender, const std::string& text) {
        return run(sender, text).code == Code::kOk;
    }

    std::string must(const std::string& sender, const std::string& text) {
        const Ran ran = run(sender, text);
        INFO(text);
        REQUIRE(sanquan::text(ran.code) == "OK");
        return ran.subject;
    }

    [[nodiscard]] std::string not_needed(const std::string& stage) const {
        return "declare_stage_not_needed { " + asset_ + " stage: " + stage + " " + kReason + "}";
    }

    // A usage right for FAR, with further fields.
    [[nodiscard]] std::string grant(const std::string& fields) const {
        return "grant_right { " + asset_ + " holder: 'FAR' right: USAGE actions: [SUBLICENSE]" +
               kTerm + fields + " }";
    }

    [[nodiscard]] std::string use() const {
        return "record_use { grant: '" + grant_ +
               "' count: 1 action: " + wire::Action_Name(cell_.action) + " }";
    }

    void registered() {
        code_ = must("IA",
                     "register_asset { dataset { identifier: 'd' catalogue: 'c' title { en: "
                     "'T' } publisher: 'P' media_type: 'text/csv' access: PUBLIC } owners { "
                     "organisation: '" +
                         owner() +
                         "' basis_points: 10000 } sector: 'S01' region: '530000' level: "
                         "GENERAL source_class: ENTERPRISE_DATA content: '" +
                         Bytes(32, 'x') + "' }");
        asset_ = "asset: '" + code_ + "'";
        world_.tick(2'000);
    }

    // As far in its stages as the action needs it.
    void certified() {
        must("SA1", "certify_asset { " + asset_ + " }");
        must("SA1", "review_grading { " + asset_ + " level: GENERAL " + kEvidence + "}");
        if (cell_.holder == Holder::kUnclaimedOwner) {
            return;
        }
        must("OW1", "license_asset { " + asset_ + " }");
        if (cell_.action == wire::PROCESS) {
            must("OW1", not_needed("AGGREGATED"));
        }
    }

    // The right with the action, if it can have it; beside ownership, another right without it.
    void granted() {
        if (cell_.holder == Holder::kUnclaimedOwner) {
            return;
        }
        const bool of_usage =
            cell_.right == wire::OWNERSHIP ? cell_.action != wire::USE : cell_.right == wire::USAGE;
        const wire::Right right = of_usage ? wire::USAGE : wire::OPERATION_MANAGEMENT;
        const wire::Action other = of_usage ? wire::USE : wire::PROCESS;
        const bool fits = cell_.right == right && rights::is_action_of(right, cell_.action);
        grant_ = must("OW1", "grant_right { " + asset_ + " holder: '" +
                                 (cell_.holder == Holder::kFranchiseGrantHolder ? "PC" : "US") +
                                 "' right: " + wire::Right_Name(right) +
                                 " actions: " + wire::Action_Name(fits ? cell_.action : other) +
                                 kTerm + "delegation_depth: 1 }");
    }

    void bring_into_state() {
        const auto change = [&](const std::string& to) {
            must("SA1", "change_asset_status { " + asset_ + " change: " + to + " " + kReason + "}");
        };
        if (cell_.state == AssetState::kCore || cell_.state == AssetState::kCoreFranchised) {
            must("KA", "review_grading { " + asset_ + " level: CORE " + kEvidence + "}");
        } else if (cell_.state == AssetState::kHalted) {
            change("SUSPEND");
        } else if (cell_.state == AssetState::kEnded) {
            change("CANCEL");
        }
    }

    const Cell cell_;
    World world_;
    std::string code_;
    std::string asset_;  // as a field
    std::string grant_;
};

// These trials license or use core data outside its owners, which kVerdictsFollowContent forbids.
bool gives_core_data_away(const Cell& cell) {
    return (cell.state == AssetState::kCore || cell.state == AssetState::kCoreFranchised) &&
           (cell.right == wire::USAGE || cell.action == wire::AUTHORISE ||
            cell.action == wire::SET_CONDITIONS);
}

// A right that rests on a franchise ends with it, so nobody holds one where none runs.
bool can_be(const Cell& cell) {
    return cell.holder != Holder::kFranchiseGrantHolder ||
           (cell.state != AssetState::kOpen && cell.state != AssetState::kCore);
}

}  // namespace

TEST_CASE("The contracts do what the truth table says, in every cell", "[contracts][rights]") {
    std::size_t tried = 0;
    for (const auto right : {wire::OWNERSHIP, wire::OPERATION_MANAGEMENT, wire::USAGE}) {
        for (int action = wire::AUTHORISE; action <= wire::Action_MAX; ++action) {
            for (const Holder holder : rights::kHolders) {
                for (const AssetState state : rights::kAssetStates) {
                    const Cell cell{right, static_cast<wire::Action>(action), holder, state};
                    if (!can_be(cell)) {
                        continue;
                    }
                    INFO(wire::Right_Name(right)
                         << " " << wire::Action_Name(action) << " holder "
                         << static_cast<int>(holder) << " state " << static_cast<int>(state));
                    const Code code = rights::decide(right, cell.action, holder, state);
                    CHECK(Trial(cell, kFirstRules).succeeds() == (code == Code::kOk));
                    CHECK(Trial(cell, kNewestRules).succeeds() ==
                          (code == Code::kOk && !gives_core_data_away(cell)));
                    ++tried;
                }
            }
        }
    }
    CHECK(tried == 3 * 12 * (5 * 7 - 2));
}

}  // namespace sanquan::contracts::testing
