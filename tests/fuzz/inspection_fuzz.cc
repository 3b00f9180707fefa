// Goal: a buyer can inspect whatever a seller delivers. Method: any bytes are inspected, and the result must be fit to publish.
#include "client/inspect/inspection.h"
#include "ledger/base/text.h"
#include "tests/fuzz/fuzz.h"

int fuzz_inspection(const std::uint8_t* data, std::size_t size) {
    using namespace sanquan;
    const inspect::Inspection result = inspect::inspect_bytes(fuzz::input(data, size), {});
    for (const auto& column : result.columns) {
        REQUIRE_THAT(!column.name.empty() && check_utf8(column.name).has_value());
    }
    return 0;
}
