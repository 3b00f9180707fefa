// Goal: a code list means what stands in it, or is refused with its line. Method: what is accepted is written again, in
// the order of its lines; but for a byte order mark and the line ends it must be the same text.
#include <algorithm>
#include <charconv>

#include "client/cli/founding/code_lists.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

const std::string kCodeListHeader = "code,kind,name_zh,name_en";
const std::string kPlace = "list.csv:";

// The text with the line ends of Unix, the last one too, and without a byte order mark.
std::string plain(ByteView text) {
    if (text.starts_with("\xef\xbb\xbf")) {
        text.remove_prefix(3);
    }
    std::string result;
    const auto end_line = [&] {
        if (result.ends_with('\r')) {
            result.pop_back();
        }
        result.push_back('\n');
    };
    for (const char c : text) {
        if (c == '\n') {
            end_line();
        } else {
            result.push_back(c);
        }
    }
    if (!text.ends_with('\n')) {
        end_line();
    }
    return result;
}

std::string written(std::vector<cli::CodeRow> rows) {
    std::sort(rows.begin(), rows.end(), [](const cli::CodeRow& left, const cli::CodeRow& right) {
        return left.line < right.line;
    });
    std::string text = kCodeListHeader + "\n";
    for (const cli::CodeRow& row : rows) {
        for (const std::string& cell : row.cells) {
            text += cell + ',';
        }
        text.back() = '\n';
    }
    return text;
}

}  // namespace

int fuzz_code_list(const std::uint8_t* data, std::size_t size) {
    const auto text = fuzz::input(data, size);
    const auto rows = cli::parse_code_list(text, kCodeListHeader, "list.csv");
    if (!rows) {
        const std::string& context = rows.error().context;
        REQUIRE_THAT(context.starts_with(kPlace));
        std::int64_t line = 0;
        std::from_chars(context.data() + kPlace.size(), context.data() + context.size(), line);
        REQUIRE_THAT(line >= 1 && line <= std::count(text.begin(), text.end(), '\n') + 2);
        return 0;
    }
    REQUIRE_THAT(written(*rows) == plain(text));
    for (std::size_t i = 1; i < rows->size(); ++i) {
        REQUIRE_THAT((*rows)[i - 1].cells.front() < (*rows)[i].cells.front());
    }
    return 0;
}
