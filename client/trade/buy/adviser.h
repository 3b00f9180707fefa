// What stops a buyer's steps when the user can do something about it.
//
// The steps know no options or commands, so the program that runs them supplies the words that go into their errors.
#pragma once

#include <string>
#include <vector>

#include "client/trade/ledger.h"

namespace sanquan::trade {

struct Offer;

// The comments name the facts that come with each obstacle, the subject first.
enum class BuyObstacle {
    kListingClosed,  // offer
    kPurposeNeeded,  // offer
    kSellsCalls,     // offer
    kNoDownload,
    kSealedNotInSuite,
    kNoService,  // seller
    kNotDeliverable,
    kOrderInDoubt,
    kReferenceTaken,  // order
    kOutputNotFile,
    kOutputExists,       // path
    kVoucherUnwritable,  // path
    kNoLicence,          // what was asked for
    kUseSpent,           // path of the download's note
    kUseKept,
    kFolderDamaged,      // path of its state
    kFolderTaken,        // path
    kDearer,             // offer, with its `earlier`
    kWouldOverlap,       // offer
    kChoosePlan,         // asset, plans
    kNotRenewedUnasked,  // asset
    kSeriesOverdue,      // asset, time
    kSeriesChanged,      // asset
};

enum class CallObstacle {
    kSellsFile,     // offer
    kLimitNeeded,   // currency, offer
    kLimitReached,  // the limit in words
    kDepositTooHigh,
    kBudgetDamaged,   // path
    kWindowFull,      // offer
    kTotalRefused,    // offer
    kNotDelivered,    // order
    kRefunded,        // order
    kNotAccepted,     // order
    kLicenceUsedUp,   // order, offer
    kLicenceEnded,    // order, meter
    kMeterNotClosed,  // meter, time
};

struct ObstacleFacts {
    std::string subject = {};
    const Offer* offer = nullptr;
    std::string meter = {};
    TimeMs time = {};
    const std::vector<Offer>* plans = nullptr;
};

class Adviser {
  public:
    virtual ~Adviser() = default;

    [[nodiscard]] virtual std::string advise(BuyObstacle obstacle,
                                             const ObstacleFacts& facts) const = 0;
    // Several calls may report kWindowFull, kTotalRefused or kLicenceEnded at once, each from its own thread.
    [[nodiscard]] virtual std::string advise(CallObstacle obstacle,
                                             const ObstacleFacts& facts) const = 0;
    // The ledger has refused a step. The adviser may show the receipt too.
    [[nodiscard]] virtual std::string explain(const Sent& refused) const = 0;
};

}  // namespace sanquan::trade
