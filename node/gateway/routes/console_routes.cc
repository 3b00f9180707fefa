// Files of the web console under /console/, read once at start: no path from a request ever reaches
// the file system.
#include "ledger/display/console_files.h"
#include "node/gateway/routes/routes.h"

namespace sanquan::node {

Status add_console_routes(Router& router, const RouteContextPtr& context,
                          const std::filesystem::path& console_dir) {
    if (console_dir.empty()) {
        return {};
    }
    const auto files = load_console_files(console_dir);
    if (!files) {
        return fail(files.error().code, "client.console_dir: " + files.error().context);
    }
    for (const auto& entry : *files) {
        const auto serve = [file = entry.second](const Call&,
                                                 const MaybeViewer&) -> Result<Answer> {
            Answer answer;
            answer.content_type = std::string(file.content_type);
            answer.body = file.content;
            answer.headers = {{"Content-Security-Policy", std::string(file.security_policy)},
                              {"Referrer-Policy", "no-referrer"}};
            return answer;
        };
        router.add({"GET", entry.first, {}}, public_read(context, serve));
    }
    return {};
}

}  // namespace sanquan::node
