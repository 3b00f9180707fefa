#include "node/verifier/signature_tables.h"

#include <string>

#include "ledger/crypto/self_test.h"
#include "node/base/log.h"

namespace sanquan::node {

Result<TableAlarm*> choose_signature_tables(const NodeConfig& config) {
    SANQUAN_TRY(self_test_signature_library());
    // SECURITY: an audit node must not confirm the validators' verdicts with the same arithmetic.
    if (config.role != NodeRole::kValidator || !config.signatures.tables) {
        return static_cast<TableAlarm*>(nullptr);
    }
    static TableAlarm alarm([](const std::string& reason) {
        log(LogLevel::kError, "signature_table_wrong",
            {{"error", reason},
             {"action",
              "the node goes on with the library alone; set signatures.tables = false in "
              "node.toml, and see docs/operate/monitor.md"}});
    });
    if (const Status tested = self_test_signature_tables(); !tested) {
        alarm.raise(tested.error().context);
    }
    return &alarm;
}

}  // namespace sanquan::node
