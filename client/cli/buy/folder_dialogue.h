// What `fetch`, `buy` and `renew` say while they fill a folder of editions.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <filesystem>
#include <set>
#include <string>

#include "client/cli/buy/purchase_text.h"
#include "client/cli/shell/command.h"
#include "client/trade/buy/follow.h"
#include "client/trade/buy/promise_check.h"

namespace sanquan::cli::buy {

// With --json, a follower prints a line for each event. Otherwise the events wait for conclude().
class FolderDialogue final : public trade::FollowListener {
  public:
    FolderDialogue(Context& context, trade::Buyer& buyer, const FileFlags& flags,
                   bool follows = false)
        : context_(context), buyer_(buyer), flags_(flags), follows_(follows) {}

    Status confirm_use(const wire::RecordUse& use) override;
    void on_edition(trade::EditionEvent event, const trade::Edition& edition,
                    const std::filesystem::path& file) override;
    Status renew(const trade::PurchaseOptions& renewal) override;
    void on_trouble(const Error& error) override;
    void on_pass(const trade::FolderReport& report) override;
    bool goes_on() override { return true; }

    // Adds the last pass to `result`, and returns it in words.
    std::string conclude(const std::filesystem::path& folder, boost::json::object& result) const;

  private:
    void announce(boost::json::object event, const std::string& text);
    void warn_once(const std::string& sentence);

    Context& context_;
    trade::Buyer& buyer_;
    const FileFlags& flags_;
    bool follows_;
    trade::PromiseCheck promises_{buyer_};  // of one pass
    bool has_begun_ = false;
    boost::json::array events_;
    trade::FolderReport last_;
    std::set<std::string>
        warnings_;  // since the last edition, so that a follower does not repeat itself
};

// The pass after a purchase into a folder. It adds to `result`, and returns its words.
Result<std::string> fill_folder(Context& context, trade::Buyer& buyer, const PurchaseFlags& flags,
                                const std::string& asset, boost::json::object& result);

// The command that fetches each edition as it appears. `folder` may be empty.
std::string following_advice(const Context& context, const BuyerFlags& flags,
                             const std::string& asset, const std::filesystem::path& folder);

// Says what a reader of the package would not expect.
void warn_of_package(const Context& context, const trade::PackageReport& package);
// Adds its path to `result`, and returns a line about it.
std::string tell_of_package(const Context& context, const trade::PackageReport& package,
                            boost::json::object& result);

}  // namespace sanquan::cli::buy
