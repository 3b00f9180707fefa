// Goal: a configuration file that looks right is refused with the line and the cause. Method: one small file for each cause.
#include "ledger/codec/toml_parser.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

std::string toml_refusal(std::string_view text) {
    const auto root = read_toml(text);
    return root ? "" : std::to_string(root.error().line) + ": " + root.error().discreet;
}

TEST_CASE("an invisible cause in a configuration file is named", "[toml]") {
    for (const auto& [text, start] : std::vector<std::pair<std::string_view, std::string>>{
             {"a = 1\r\nb\u00A0= 2\r\n", "2: the line has a no-break space"},
             {"a =\u3000\"（雨）\"", "1: the line has a full-width space"},
             {"a ＝ 1", "1: the line has a full-width character"},
             {"a = \"rain”", "1: the line has a curly quotation mark"},
             {"a = 1\n\uFEFFb = 2", "2: the line has a byte order mark"},
             {"a = 1\n\n# \xD3\xEA\xC1\xBF\n", "3: the line is in another encoding"},
             {"\xFF\xFEx", "1: the file is in UTF-16"},
             {"a = 1\rb = 2\r", "1: a line ends with a carriage return"},
             {"a = \"\x1B\"", "1: the line has an invisible control character"},
             {"\uFEFFa \"（雨）\" # “note”", "1: this is not valid TOML"}}) {
        CHECK_THAT(toml_refusal(text), Catch::StartsWith(start));
    }
    CHECK(toml_refusal("\uFEFFa = \"x\u00A0y\"\r\n").empty());
}

}  // namespace
}  // namespace sanquan
