#include "client/cli/queries/content_text.h"

#include "client/trade/signed_inspection.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {

std::string product_content_text(const Context& context, const boost::json::object& about) {
    const auto told = trade::read_inspections(about);
    if (!told || !told->is_supported || told->file.empty()) {
        return {};
    }
    std::string text = trade::inspections_text(context, *told);
    if (const auto* counted = told->counted()) {
        text += context.say("The inspection was signed on {0}.\n", "检查结果签署于 {0}。\n",
                            time_text(counted->made, context.zone));
    }
    return text + '\n';
}

}  // namespace sanquan::cli
