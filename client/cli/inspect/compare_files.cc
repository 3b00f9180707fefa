#include "client/cli/inspect/compare_files.h"

#include <boost/json/serialize.hpp>

#include "client/inspect/inspection_text.h"
#include "client/inspect/scan/comparison.h"
#include "client/support/file_digest.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

Status load_for_comparison(const Context& context, const std::string& file,
                           inspect::HashedTables& tables) {
    if (const Status read = inspect::load_rows(file, tables, context); !read) {
        return fail(read.error().code,
                    context.say("{0} cannot be compared: {1}", "无法比对 {0}：{1}", file,
                                read.error().context));
    }
    return {};
}

std::string shared_rows_line(const Context& context, std::uint64_t shared, std::uint64_t rows,
                             const std::string& file, const std::string& other) {
    return context.say("{0} of the {1} rows of {2} ({3}%) are also in {4}.\n",
                       "{2} 共 {1} 行，其中 {0} 行（{3}%）也见于 {4}。\n",
                       inspect::count_text(shared), inspect::count_text(rows), visible(file),
                       shared * 100 / rows, visible(other));
}

std::string likeness_text(const Context& context, const inspect::Comparison& result,
                          const std::string& theirs, const std::string& mine) {
    if (result.their_shared_rows == 0) {
        return context.say("No copy was recognised. Rows whose values were changed stay unseen.\n",
                           "未发现复制迹象。数值被改动过的行无法识别。\n");
    }
    std::vector<std::vector<std::string>> pairs;
    pairs.push_back({visible(theirs), visible(mine)});
    for (const auto& [their, my] : result.columns) {
        pairs.push_back({visible(their), visible(my)});
    }
    return shared_rows_line(context, result.their_shared_rows, result.their_rows, theirs, mine) +
           shared_rows_line(context, result.my_shared_rows, result.my_rows, mine, theirs) +
           context.say("They agree in these columns:\n\n", "内容一致的列：\n\n") +
           table(context, pairs) +
           context.say("\nLikeness does not show who copied: both files may have one source.\n",
                       "\n内容相同不能说明是谁复制了谁：两份文件可能出自同一来源。\n");
}

}  // namespace

Status compare_files(const Context& context, const std::string& theirs, const std::string& mine,
                     const std::string& evidence) {
    inspect::HashedTables their_tables;
    inspect::HashedTables my_tables;
    SANQUAN_TRY(load_for_comparison(context, theirs, their_tables));
    SANQUAN_TRY(load_for_comparison(context, mine, my_tables));
    const inspect::Comparison result = inspect::compare(their_tables, my_tables);
    if (result.is_partial) {
        context.warn(
            context.say("Only a part was compared: a file has over 50 million cells, or holds "
                        "files that are not tables.",
                        "仅比对了部分内容：文件超过 5000 万个单元格，或内含非表格文件。"));
    }
    boost::json::array columns;
    for (const auto& [their, my] : result.columns) {
        columns.push_back(boost::json::object{{"name", their}, {"against", my}});
    }
    boost::json::object json = {{"version", inspect::kInspectorVersion},
                                {"recognised", result.their_shared_rows > 0},
                                {"partial", result.is_partial},
                                {"rows", result.their_rows},
                                {"shared_rows", result.their_shared_rows},
                                {"against_rows", result.my_rows},
                                {"against_shared_rows", result.my_shared_rows},
                                {"columns", std::move(columns)}};
    std::string text = likeness_text(context, result, theirs, mine);
    if (!evidence.empty()) {
        // It holds no path and no time, so whoever has both files gets the same bytes.
        SANQUAN_TRY_ASSIGN(const std::string their_digest, load_file_digest(context, theirs));
        SANQUAN_TRY_ASSIGN(const std::string my_digest, load_file_digest(context, mine));
        json["fingerprint"] = their_digest;
        json["against_fingerprint"] = my_digest;
        SANQUAN_TRY(write_file(evidence, boost::json::serialize(json) + "\n", false));
        SANQUAN_TRY_ASSIGN(const std::string digest, load_file_digest(context, evidence));
        json["evidence"] = digest;
        text += context.say(
            "Wrote {0}. Keep it with both files. To object:\n  sanquan asset object --asset ASSET "
            "--reason REASON --evidence {1} --as YOU\n",
            "已写入 {0}，请与两份文件一并保存。提出异议：\n  sanquan asset object --asset 资产编码 "
            "--reason 理由 --evidence {1} --as 本机构\n",
            visible(evidence), digest);
    } else if (result.their_shared_rows > 0) {
        text += context.say("Add --evidence FILE to keep this result for an objection.\n",
                            "加上 --evidence 文件名，可将结果保存为异议的证据。\n");
    }
    show(context, json, text);
    return {};
}

}  // namespace sanquan::cli
