// Goal: English messages are shown in Chinese, however they were joined, and nothing else changes.
// Method: every row of the tables is filled with values, and typical lines are compared whole.

#include "client/support/error_text.h"

#include <cerrno>
#include <sstream>
#include <system_error>

#include "tests/support/catch.h"

namespace sanquan {
namespace {

// "{}" and "{1}" become V0 and V1.
std::string with_numbered_values(std::string text) {
    for (int i = 0; i < 10; ++i) {
        const std::string number = std::to_string(i);
        for (const std::string& place : {std::string("{}"), "{" + number + "}"}) {
            if (const auto at = text.find(place); at != std::string::npos) {
                text.replace(at, place.size(), "V" + number);
            }
        }
    }
    return text;
}

TEST_CASE("no row of the messages is spoilt by another", "[messages]") {
    std::istringstream lines{std::string(message_tables())};
    std::size_t rows = 0;
    for (std::string line; std::getline(lines, line);) {
        if (const auto tab = line.find('\t'); tab != std::string::npos) {
            ++rows;
            CHECK(in_chinese(with_numbered_values(line.substr(0, tab))) ==
                  with_numbered_values(line.substr(tab + 1)));
        }
    }
    CHECK(rows > 1000);
}

TEST_CASE("joined and nested messages are translated part by part", "[messages]") {
    CHECK(in_chinese("cannot open my data.csv: " + std::generic_category().message(ENOENT)) ==
          "无法打开 my data.csv: 文件或目录不存在");
    CHECK(in_chinese("plan.toml:7: code: 'W01': listed twice; remove one") ==
          "plan.toml:7: code: 'W01': 重复列出；请删去一项");
    CHECK(in_chinese("line 3: key 0a1b is not registered; transaction 9f\n  too many requests\n") ==
          "第 3 行：密钥 0a1b 未登记；提交 9f\n  请求过多\n");
    CHECK(in_chinese("应答中断（it has stopped sending）") == "应答中断（对方已停止发送）");
    CHECK(in_chinese("the form 'a-1' has no field b") == "表单“a-1”没有字段 b");
    CHECK(in_chinese("east (10.0.0.7:1), connecting: Connection refused") ==
          "east (10.0.0.7:1) 连接时：连接被拒绝");
}

TEST_CASE("names, quotations and unknown sentences are not translated", "[messages]") {
    for (const char* text :
         {"", "order data", "order 7.csv: 已保存", "标题“a; the owners”", "《too many requests》",
          "the owners met at noon", "`echo; too many requests; ls`"}) {
        CHECK(in_chinese(text) == text);
    }
    CHECK(in_chinese("'the owners' is not an asset code") == "“the owners”不是资产编码");
    CHECK(in_chinese("cannot read {0}{}") == "无法读取 {0}{}");
    CHECK(translated({.chinese = false}, "too many requests") == "too many requests");
}

TEST_CASE("a stranger's message neither steers the terminal nor nests for ever", "[messages]") {
    CHECK(error_text({.chinese = true}, {Code::kNotFound, "cannot read \x1b[2J"}) ==
          "NOT_FOUND: 无法读取 \\u{1b}[2J");
    std::string nested;
    for (int i = 0; i < 100; ++i) {
        nested += "cannot read ";
    }
    CHECK(in_chinese(nested + "X").ends_with("cannot read X"));
    CHECK(in_chinese(nested + nested) == nested + nested);
}

}  // namespace
}  // namespace sanquan
