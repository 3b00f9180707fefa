#include "client/portal/paper_file.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/case_conv.hpp>
#include <string_view>

namespace sanquan::portal {
namespace {

struct PaperFormat {
    const char* start;
    const char* type;
    const char* ending;
};

constexpr auto kPaperFormats = std::to_array<PaperFormat>({{"%PDF-", "application/pdf", ".pdf"},
                                                           {"\x89PNG", "image/png", ".png"},
                                                           {"\xff\xd8\xff", "image/jpeg", ".jpg"}});
constexpr auto kHarmlessEndings =
    std::to_array<std::string_view>({".bin", ".csv", ".docx", ".gz", ".json", ".jsonl", ".log",
                                     ".mp4", ".ofd", ".parquet", ".tsv", ".txt", ".xlsx", ".zip"});

}  // namespace

PaperFile describe_paper_file(std::string name, ByteView content) {
    std::ranges::replace_if(
        name, [](char one) { return one == '/' || one == '\\' || one == ':'; }, '_');
    if (name.empty() || name.front() == '.') {
        name.insert(0, "paper");
    }
    const std::size_t stem = std::min(name.rfind('.'), name.size());
    for (const PaperFormat& format : kPaperFormats) {
        if (content.starts_with(format.start)) {
            return {name.substr(0, stem) + format.ending, format.type};
        }
    }
    const std::string ending = boost::to_lower_copy(name.substr(stem));
    return {std::ranges::count(kHarmlessEndings, ending) > 0 ? name : name + ".bin", ""};
}

}  // namespace sanquan::portal
