// How far the entrusting of a dataset has come, and what its owners sign to renew or end it. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/policy/provision.h"

namespace sanquan::steps {

struct Entrusting {
    // kLapsed: the statement stands, but the platform's grant or franchise has ended.
    enum class Status : std::uint8_t { kPending, kEntrusted, kLapsed };

    Status status = Status::kPending;
    // Who can get a new term: after a lapse, or the same platform in the second half of its term.
    std::string successor = {};
};

// The provision's way is kEntrusted, here and below.
Entrusting entrusting_of(const ReadView& view, const contracts::Context& context,
                         const std::string& code, const contracts::Provision& provision);

wire::Operation entrusting_operation(const ReadView& view, const contracts::Context& context,
                                     const std::string& code,
                                     const contracts::Provision& provision);

// They entrust the dataset to the successor, on the same terms.
std::vector<wire::Operation> renewal_operations(const ReadView& view,
                                                const contracts::Context& context,
                                                const std::string& code,
                                                contracts::Provision provision,
                                                const std::string& successor);

// They move a product to the newest grants of the sources that are entrusted to its seller.
std::vector<wire::Operation> source_renewals(const ReadView& view,
                                             const contracts::Context& context,
                                             const std::string& product, const std::string& seller);

// The rights to operate that the owners gave this party, and that have neither expired nor been revoked.
std::vector<std::string> operating_grants_of(const ReadView& view,
                                             const contracts::Context& context,
                                             const std::string& code, const std::string& party);

// Whether the owners have ended an entrusting, and have neither provided the data nor prepared a sale since.
bool is_taken_from_platform(const ReadView& view, const contracts::Context& context,
                            const std::string& code);

// Whether the dataset is or was entrusted, and is not prepared for a sale. The offices then review only its products.
bool is_reviewed_in_products(const ReadView& view, const contracts::Context& context,
                             const std::string& code);

}  // namespace sanquan::steps
