#include "client/import/sheets/total_cell.h"

#include <algorithm>
#include <string>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"

namespace sanquan::imports {
namespace {

bool is_label_among(std::string_view label, std::initializer_list<std::string_view> labels) {
    return std::ranges::count(labels, label) > 0;
}

}  // namespace

bool says_total(std::string_view cell) {
    static const auto kWords = listed_words(
        "合计 合计行 总计 小计 共计 本页合计 本月合计 total totals sum subtotal grandtotal");
    std::string word = simplified_cell(cell);
    std::erase_if(word, [](char c) { return c == ' ' || c == ':'; });
    return std::ranges::count(kWords, word.substr(0, word.find('('))) > 0;
}

bool labels_total(const std::string& text) {
    const std::size_t number = text.find_first_of(kCellDigits);
    if (says_total(text) || number == std::string::npos) {
        return says_total(text) || text.ends_with("小计");
    }
    const std::string label = plain_cell(text.substr(0, number));
    const std::size_t end = std::min(text.find_first_not_of("0123456789, ", number), text.size());
    return (says_total(label) || label == "共") &&
           is_label_among(text.substr(end), {"", "项", "条", "个", "类", "个数据集", "条记录",
                                             "datasets", "records", "rows", "items"});
}

// The label may have a number, as in "注1". One that could also be a dataset's title needs its colon.
bool begins_note(const std::string& text) {
    static const auto kLabels = listed_words(
        "注意 来源 数据来源 资料来源 制表 制表人 填表人 填报人 审核 审核人 负责人 联系人 联系电话 "
        "填报单位 填表日期 填报日期 制表日期 统计日期 导出时间 notes remark remarks source sources "
        "preparedby approvedby contact");
    const std::size_t colon = text.find(':');
    std::string label = text.substr(0, colon);
    std::erase_if(label, [](char c) { return c == ' ' || c == '*' || (c >= '0' && c <= '9'); });
    return is_label_among(label, {"注", "备注", "附注", "注释", "说明", "填表说明", "填报说明",
                                  "以下空白", "note"}) ||
           (colon != std::string::npos && std::ranges::count(kLabels, label) > 0);
}

}  // namespace sanquan::imports
