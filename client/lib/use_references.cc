#include "client/lib/use_references.h"

#include <cstddef>

#include "ledger/base/bytes.h"
#include "ledger/crypto/random.h"
#include "ledger/model/references.h"

namespace sanquan::client {

bool concerns_use_reference(const wire::Operation& operation) {
    return operation.record_use().has_paid() || !operation.record_use().reference().empty();
}

void add_use_reference(wire::Operation& operation, RulesVersion rules) {
    constexpr std::size_t kRandomBytes = 12;
    const wire::RecordUse& use = operation.record_use();
    if (rules >= kUseReferenceRules && use.has_paid() && use.reference().empty()) {
        operation.mutable_record_use()->set_reference(
            references::paid_use(to_hex(random_bytes(kRandomBytes))));
    }
}

}  // namespace sanquan::client
