// A provider's desensitising of a product. The product's maker asks for it by a draft, which the provider decides like an office's case. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ledger/codec/state_party.pb.h"
#include "node/reports/steps/simulation.h"

namespace sanquan::steps {

struct Desensitising {
    std::string product;
    std::uint64_t number = 0;
    std::string draft;
    wire::DraftRecord record;
    wire::SubmitDraft terms;

    [[nodiscard]] const std::string& provider() const { return terms.signers(0); }
    [[nodiscard]] bool is_open(TimeMs now) const {
        return record.status() == wire::DRAFT_OPEN && now.value < terms.expires_ms();
    }
};

// The maker's newest request, until the product has been processed.
std::optional<Desensitising> find_desensitising(const ReadView& view, const std::string& code,
                                                const wire::AssetRecord& asset);

// What the provider signs, in one transaction. Empty while the ledger would refuse it.
std::vector<Step> providers_steps(const ReadView& view, const contracts::Context& now,
                                  const Desensitising& request);

// The steps of the stage of processing, if the data needs or has a provider. Returns whether it does.
bool take_desensitising(Simulation& simulation, const std::string& seller);

}  // namespace sanquan::steps
