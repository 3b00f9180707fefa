// Provided datasets, applications and holders as JSON (docs/reference/queries.md#provided-data). One per request.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/block_context.h"
#include "node/gateway/access/viewer.h"
#include "node/index/catalogue_entry.h"
#include "node/index/provision_index.h"
#include "node/reports/provided.h"

namespace sanquan::node {

// What a provided dataset delivers now.
struct ProvidedFile {
    Code state = Code::kOk;
    wire::EditionRecord edition;
    std::string name;
    std::string terms;
    std::string origin;  // of open data, as are the paths
    std::string path;
    std::string edition_path;
};

// When the dataset's file or description last changed on the ledger.
TimeMs last_change(const ReadView& view, const CatalogueEntry& entry);

// As ProvisionIndex::find, but it waits for the index. Fails as HiddenWork does.
Result<std::vector<StatementPlace>> find_places(ProvisionIndex& index, const Call& call,
                                                const std::vector<StatementList>& lists,
                                                const StatementPlace& before, std::size_t limit);

// The status with this word in the API.
std::optional<reports::ApplicationStatus> application_status_named(const std::string& word);

class ProvisionView {
  public:
    // The ledger and the call must outlive it.
    ProvisionView(const LedgerService& ledger, const StateSnapshot& state, const Call& call,
                  MaybeViewer viewer);
    ProvisionView(const ProvisionView&) = delete;
    ProvisionView& operator=(const ProvisionView&) = delete;

    [[nodiscard]] const ReadView& view() const { return *state_.view; }
    [[nodiscard]] const contracts::BlockContext& block() const { return block_; }
    [[nodiscard]] const contracts::Context& now() const { return now_; }

    // Nothing unless a provision stands and the viewer may know of it.
    [[nodiscard]] std::optional<contracts::Provision> find(const std::string& code) const;
    ProvidedFile file(const CatalogueEntry& entry, const contracts::Provision& provision);

    boost::json::object dataset(const std::string& code, const contracts::Provision& provision);
    // Adds `provision` with all its details, if find() has one. Fails as find_places does.
    Status add_whole(ProvisionIndex& index, const std::string& code, boost::json::object& body);
    // These two are for members.
    [[nodiscard]] boost::json::object application(const wire::StatementRecord& record) const;
    [[nodiscard]] boost::json::object holder(const wire::StatementRecord& consent) const;

  private:
    [[nodiscard]] bool is_viewer(const std::string& organisation) const {
        return viewer_ && viewer_->organisation == organisation;
    }
    [[nodiscard]] bool reads(const contracts::Provision& provision) const;
    void add_entrusting(const std::string& code, const contracts::Provision& provision,
                        boost::json::object& shown) const;
    void add_holding(const std::string& code, const std::string& party,
                     boost::json::object& shown) const;

    const LedgerService& ledger_;
    const StateSnapshot state_;
    const Call& call_;
    const MaybeViewer viewer_;
    const contracts::BlockContext block_;
    const contracts::Context now_;
    std::optional<std::string> portal_;  // the network's, once an open file has needed it
};

}  // namespace sanquan::node
