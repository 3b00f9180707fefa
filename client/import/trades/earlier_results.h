// The columns that a result file adds, and how they are taken off when that file is imported. Pure.
//
// What they say never decides anything, since the ledger may have been restored from an older backup.
#pragma once

#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/import/sheets/sheet.h"

namespace sanquan::imports {

using ResultWord = std::pair<const char*, const char*>;

// In the order of TradeStatus.
constexpr std::array<ResultWord, 10> kTradeStatusWords = {{{"done", "已入账"},
                                                           {"already_done", "此前已入账"},
                                                           {"ready", "检查通过"},
                                                           {"depends", "待发送时判定"},
                                                           {"skipped", "已跳过"},
                                                           {"invalid", "填写有误"},
                                                           {"refused", "被拒绝"},
                                                           {"held", "暂缓发送"},
                                                           {"not_sent", "未发送"},
                                                           {"unknown", "结果未知"}}};
constexpr std::array<ResultWord, 6> kResultHeadings = {{{"status", "状态"},
                                                        {"reason", "原因"},
                                                        {"code", "结果代码"},
                                                        {"id", "入账编号"},
                                                        {"transaction", "提交编号"},
                                                        {"ledger_reference", "账本业务编号"}}};

// Removes those columns, and returns the references that they call booked.
std::set<std::string> take_earlier_results(std::vector<Sheet>& sheets);

}  // namespace sanquan::imports
