// The operations of `sanquan edition`. Each serves several commands, so edition_commands.cc declares those.
#include "client/cli/operations/table/groups.h"

namespace sanquan::cli::groups {
namespace {

OperationEntry change_edition() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "edition": 1, "change": "WITHDRAW_EDITION",
        "reason": "a sensor was faulty"})";
    return {.sample = {"change_edition", kSector, "", kExample}};
}

OperationEntry change_series() {
    constexpr auto kExample = R"({
        "asset": "530000S0100000001S", "change": "ALLOW_PUBLISHER",
        "publisher": "X-PLATFORM-COMPANY", "by_server": true})";
    return {.sample = {"change_series", kSector, "", kExample},
            .fields = {{"publisher", "publisher", K::kOrganisation}}};
}

OperationEntry report_delivery() {
    constexpr auto kExample = R"({"asset": "530000S0100000001S", "failing": false})";
    return {.sample = {"report_delivery", kPlatform, "", kExample}};
}

}  // namespace

OperationGroup edition() {
    return {"edition",
            "List, withdraw and review an asset's editions, and name its publishers",
            "查看、撤回和审查资产的版次，指定发布方",
            {change_edition(), change_series(), report_delivery()}};
}

}  // namespace sanquan::cli::groups
