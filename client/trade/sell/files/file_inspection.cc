// grammar: FOLDER/inspections/FINGERPRINT[.LAYOUT] = what `sanquan inspect --json` prints
#include "client/trade/sell/files/file_inspection.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <functional>
#include <iterator>
#include <optional>
#include <set>
#include <span>
#include <sstream>

#include "client/inspect/inspection_text.h"
#include "client/inspect/scan/identifiers.h"
#include "client/inspect/scan/rest_search.h"
#include "client/seller/storage/fingerprints.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

// A smaller file is read again in no time.
constexpr std::uint64_t kRememberedFileBytesMin = 1U << 20U;
constexpr std::size_t kRememberedInspectionBytesMax = 4U << 20U;
// BOUND: an object of a store is inspected in memory, so that no copy of it reaches this disk.
constexpr std::uint64_t kInspectedObjectBytesMax = 256U << 20U;
constexpr std::size_t kExplanationBytesMax = 300;
constexpr std::size_t kUnexplainedShownMax = 8;

std::optional<inspect::Inspection> load_remembered_inspection(const std::filesystem::path& note) {
    const auto parsed =
        parse_strict_json(read_whole_file(note, kRememberedInspectionBytesMax).value_or(Bytes()));
    if (!parsed) {
        return std::nullopt;
    }
    const auto known = inspect::inspection_from_json(*parsed);
    return known && known->version == inspect::kInspectorVersion ? std::optional(*known)
                                                                 : std::nullopt;
}

Result<inspect::Inspection> inspect_stored_object(const Language& language, seller::Source& source,
                                                  const inspect::Layout& layout) {
    const std::uint64_t size = source.facts().size;
    if (size > kInspectedObjectBytesMax) {
        inspect::Inspection skipped;
        skipped.not_inspected = "too_large";
        skipped.bytes = size;
        skipped.skipped_files = 1;
        skipped.unread_parts.emplace_back(inspect::kWholeFile);
        return skipped;
    }
    source.persist_while([] { return true; });
    SANQUAN_TRY(source.start(0, size));
    std::string bytes(size, '\0');
    for (std::span<char> left(bytes); !left.empty();) {
        SANQUAN_TRY_ASSIGN(const std::size_t count, source.read(left));
        left = left.subspan(count);
    }
    return inspect::inspect_bytes(bytes, language, layout);
}

std::vector<std::string> explanation_lines(const std::string& typed) {
    std::vector<std::string> lines;
    std::istringstream stream(typed);
    for (std::string line; std::getline(stream >> std::ws, line);) {
        lines.push_back(line.substr(0, line.find_last_not_of(" \r") + 1));
    }
    return lines;
}

}  // namespace

Result<inspect::Inspection> load_file_inspection(const Session& session,
                                                 const std::filesystem::path& folder,
                                                 const seller::ServedFile& file,
                                                 const std::string& fingerprint,
                                                 const inspect::Layout& layout) {
    const std::string stated = boost::json::serialize(inspect::layout_json(layout));
    const std::string reading =
        layout == inspect::Layout() ? "" : fmt::format(".{:x}", std::hash<std::string>()(stated));
    const std::filesystem::path note = folder / "inspections" / (fingerprint + reading);
    if (const auto known = load_remembered_inspection(note)) {
        return *known;
    }
    const Wait wait("inspecting the file", "正在检查文件");
    const bool is_object = !file.store.empty();
    inspect::Inspection result;
    std::string present;
    if (is_object) {
        SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(folder));
        SANQUAN_TRY_ASSIGN(const auto source, seller::open_source(list, file));
        SANQUAN_TRY_ASSIGN(result, inspect_stored_object(session, *source, layout));
        SANQUAN_TRY_ASSIGN(present,
                           seller::load_source_fingerprint(session, folder, *source, file.salt));
    } else {
        SANQUAN_TRY_ASSIGN(result, inspect::inspect_file(file.path, session, layout));
        SANQUAN_TRY_ASSIGN(present,
                           seller::load_file_fingerprint(session, folder, file.path, file.salt));
    }
    // Otherwise the seller would sign the counts of other bytes.
    if (present != fingerprint) {
        return fail(Code::kFileChanged,
                    session.say("the file changed while it was inspected; run this again",
                                "文件在检查期间发生变化；请重新执行"));
    }
    // A note that is lost or cut short only costs another inspection.
    if ((is_object || result.bytes >= kRememberedFileBytesMin) &&
        make_private_folder(note.parent_path())) {
        std::ofstream(note) << boost::json::serialize(inspect::to_json(result));
    }
    return result;
}

Status check_explanations(const Language& language, const std::string& typed) {
    for (const std::string& line : explanation_lines(typed)) {
        const std::size_t sign = line.find('=');
        if (sign == 0 || sign == std::string::npos || line.ends_with('=') ||
            line.size() - sign - 1 > kExplanationBytesMax || visible(line) != line) {
            return fail(
                Code::kBadRequest,
                language.say(
                    "--not-personal: write COLUMN=REASON, such as 'phone=shop hotlines', with a "
                    "reason of at most {0} bytes",
                    "--not-personal：请写作 列名=理由，如 '电话=门店服务热线'，理由不超过 {0} 字节",
                    kExplanationBytesMax));
        }
        if (inspect::holds_identifier(line.substr(sign + 1))) {
            return fail(
                Code::kBadRequest,
                language.say(
                    "--not-personal: the reason is published, so it must not quote an identifier",
                    "--not-personal：理由将予公开，不得含有个人标识信息"));
        }
    }
    return {};
}

void add_explanations(const std::string& typed, const inspect::Inspection& file,
                      Explanations& explanations) {
    for (const std::string& line : explanation_lines(typed)) {
        for (const inspect::Column& column : file.columns) {
            for (const std::string& name : {column.name, column.label()}) {
                if (line.starts_with(name + '=')) {
                    explanations[column.label()] = line.substr(name.size() + 1);
                }
            }
        }
    }
}

std::vector<inspect::Column> unexplained_columns(const inspect::Inspection& file,
                                                 const Explanations& explanations) {
    std::vector<inspect::Column> columns;
    std::ranges::copy_if(file.columns, std::back_inserter(columns), [&](const auto& column) {
        return column.identifiers > 0 && !explanations.contains(column.label());
    });
    return columns;
}

std::string unexplained_text(const Language& language,
                             const std::vector<inspect::Column>& columns) {
    std::string found;
    for (const auto& column :
         std::span(columns).first(std::min(columns.size(), kUnexplainedShownMax))) {
        found.append(found.empty() ? "" : language.say("; ", "；"))
            .append(inspect::finding_text(language, column));
    }
    return language.say(
        "{0}{1}. Remove them, or say for each column why they are not personal, with "
        "--not-personal {2}.",
        "{0}{1}。请予删除；如不属于个人信息，请用 --not-personal {2} 逐列说明。", found,
        columns.size() > kUnexplainedShownMax ? " …" : "",
        shell_word(visible(columns.front().label()) + language.say("=REASON", "=理由")));
}

void warn_of_unread_parts(const Session& session, const std::filesystem::path& file,
                          const inspect::Inspection& result) {
    if (result.skipped_files > 0) {
        session.warn(session.say("{0}: {1}", "{0}：{1}", visible(file.filename().string()),
                                 inspect::unread_text(session, result)));
    }
}

std::vector<inspect::Column> without_tables(const std::vector<inspect::Column>& columns) {
    std::vector<inspect::Column> merged;
    for (const inspect::Column& column : columns) {
        const auto same = std::ranges::find(merged, column.name, &inspect::Column::name);
        if (same == merged.end()) {
            merged.emplace_back(column).sheet.clear();
        } else if (!inspect::fits_type(column.type, same->type)) {
            same->type = "string";
        }
    }
    return merged;
}

std::string impersonal_file_name(const std::filesystem::path& file) {
    // What follows a dot may be a surname.
    const std::set<std::string> endings = {
        ".csv",  ".tsv", ".txt", ".json", ".jsonl", ".xml",     ".xls",    ".xlsx", ".ods",
        ".docx", ".pdf", ".zip", ".gz",   ".tar",   ".parquet", ".sqlite", ".jpg",  ".png"};
    const std::string ending = file.extension().string();
    return endings.contains(ending) ? "data" + ending : "data";
}

void warn_of_old_node(const Session& session) {
    session.warn(
        session.say("The inspection is not signed, because the node is too old to show it rightly. "
                    "Run `sanquan sell` on this file after its upgrade.",
                    "节点版本过旧，无法正确显示检查结果，因此未予签署。请在节点升级后对该文件执行 "
                    "`sanquan sell`。"));
}

void warn_of_unsigned_inspection(const Session& session, const std::string& name, Code refusal) {
    session.warn(session.say(
        "{0}: its inspection could not be signed ({1}), so offices and buyers do not see it.",
        "{0}：检查结果未能签署（{1}），主管部门和买方将看不到该结果。", visible(name),
        text(refusal)));
}

}  // namespace sanquan::trade
