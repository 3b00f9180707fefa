#include "client/cli/buy/file_check.h"

#include <cstdint>
#include <fstream>
#include <iomanip>

#include "client/cli/buy/description_text.h"
#include "client/support/directory.h"
#include "client/support/file_digest.h"
#include "client/support/visible.h"
#include "client/trade/buy/editions.h"

namespace sanquan::cli::buy {
namespace {

std::string edition_standing_text(const Context& context, const trade::Edition& edition) {
    if (edition.record.replaced_by() != 0) {
        return context.say("Edition {0} has since corrected it.\n", "该版次已由第 {0} 版更正。\n",
                           edition.record.replaced_by());
    }
    if (edition.record.withdrawn_ms() != 0) {
        return context.say("Its provider has since withdrawn it.\n", "提供方已撤回该版次。\n");
    }
    return edition.state == Code::kOk
               ? ""
               : context.say("It cannot be downloaded at present: {0}\n",
                             "该版次目前无法下载：{0}\n", text(edition.state));
}

Status check_downloaded_file(Context& context, trade::Buyer& buyer, const std::string& asset,
                             const std::string& file, trade::PromiseCheck& promises,
                             trade::EditionSearch& search) {
    std::string salt;
    std::ifstream(file + ".salt") >> std::setw(2 * kDigestBytes) >> salt;
    SANQUAN_TRY_ASSIGN(const std::string digest,
                       load_file_digest(context, file, from_hex(salt).value_or(Bytes())));
    SANQUAN_TRY_ASSIGN(
        const auto edition,
        trade::find_edition_with(buyer, asset, from_hex(digest).value_or(Bytes()), search));
    if (!edition) {
        return fail(Code::kWrongContent,
                    context.say("{0} is no edition of this dataset. Saving it from a spreadsheet "
                                "program changes it; `sanquan fetch {1}` gets the registered file",
                                "{0} 不是该数据集的任何版次。用表格软件另存会改变文件；可用 "
                                "`sanquan fetch {1}` 下载登记的文件",
                                visible(file), visible(asset)));
    }
    const wire::EditionRecord& record = edition->record;
    // The file that came with the registration has no publisher on record.
    const std::string publisher =
        record.publisher().empty()
            ? ""
            : context.say(", from {0}", "，由 {0} 提供",
                          context.directory().organisation(record.publisher()));
    boost::json::object result{{"asset", asset},
                               {"file", file},
                               {"content", digest},
                               {"edition", record.number()},
                               {"state", text(edition->state)},
                               {"replaced_by", record.replaced_by()},
                               {"withdrawn", record.withdrawn_ms() != 0}};
    tell_of_fetched_edition(context, buyer, promises, *edition, file, result);
    show(context, result,
         context.say("{0} is the registered file: edition {1}{2}.\n",
                     "{0} 与登记的文件一致：第 {1} 版{2}。\n", visible(file), record.number(),
                     publisher) +
             edition_standing_text(context, *edition));
    return {};
}

}  // namespace

Status check_downloaded_files(Context& context, trade::Buyer& buyer, const std::string& asset,
                              const std::vector<std::string>& files) {
    trade::PromiseCheck promises(buyer);
    trade::EditionSearch search;
    for (const std::string& file : files) {
        SANQUAN_TRY(check_downloaded_file(context, buyer, asset, file, promises, search));
    }
    return {};
}

}  // namespace sanquan::cli::buy
