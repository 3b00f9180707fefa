#include "client/portal/site.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

namespace sanquan::portal {

Result<ConsoleFiles> load_site(const Session& session, const std::filesystem::path& folder) {
    const auto chosen = folder.empty() ? installed_console() : folder;
    SANQUAN_TRY_ASSIGN(auto files, chosen.empty() ? ConsoleFiles() : load_console_files(chosen));
    if (!files.contains("/")) {
        return fail(Code::kIo, session.say("the console's index.html is missing; run `cmake "
                                           "--build BUILD --target console`, or give --files DIR",
                                           "找不到控制台的 index.html；请运行 `cmake --build BUILD "
                                           "--target console`，或用 --files 指定目录"));
    }
    return files;
}

void describe_site(ConsoleFiles& files, const std::vector<client::NodeAddress>& nodes,
                   boost::json::object facts) {
    boost::json::array& names = facts["nodes"].emplace_array();
    for (const auto& node : nodes) {
        names.emplace_back(node.name);
    }
    files["/console/nodes.json"] = {"application/json", "default-src 'none'",
                                    boost::json::serialize(facts)};
}

bool is_from_site(const ServerRequest& request, const std::string& origin, bool is_page) {
    const std::string& sender = request.header("origin");
    const std::string& site = request.header("sec-fetch-site");
    return (sender.empty() || sender == origin) &&
           (is_page || site.empty() || site == "same-origin" || site == "none");
}

void answer_from_site(const ServerRequest& request, const ConsoleFiles& files,
                      LocalConnection& browser) {
    if (request.method != "GET" && request.method != "HEAD") {
        browser.refuse(400, {Code::kBadRequest, "this path does not take " + request.method});
    } else if (const auto file = files.find(request.path()); file != files.end()) {
        browser.answer(200,
                       {{"Content-Type", std::string(file->second.content_type)},
                        {"Content-Security-Policy", std::string(file->second.security_policy)}},
                       file->second.content);
    } else {
        browser.refuse(404, {Code::kNotFound, "the console is at /console/"});
    }
}

unsigned portal_status(Code code) {
    static const std::map<Code, unsigned> kStatuses{{Code::kAuthenticationRequired, 401},
                                                    {Code::kAuthenticationFailed, 401},
                                                    {Code::kForbidden, 403},
                                                    {Code::kNotFound, 404},
                                                    {Code::kNoSuchResource, 404},
                                                    {Code::kMethodNotAllowed, 405},
                                                    {Code::kTooLong, 413},
                                                    {Code::kRateLimited, 429}};
    if (const auto found = kStatuses.find(code); found != kStatuses.end()) {
        return found->second;
    }
    return info(code).group == CodeGroup::kOperating || code == Code::kWrongServer ? 503 : 400;
}

Status read_whole_body(LocalConnection& browser, std::size_t bytes_max, std::string& body) {
    constexpr std::size_t kPieceBytes = 64U << 10U;
    if (browser.body_left() > bytes_max) {
        return fail(Code::kTooLong, fmt::format("this path takes at most {} bytes", bytes_max));
    }
    body.reserve(browser.body_left());
    while (const std::size_t count = std::min(browser.body_left(), kPieceBytes)) {
        body.resize(body.size() + count);
        SANQUAN_TRY(browser.read_body(std::span(body).last(count)));
    }
    return {};
}

Status answer_json(const Result<boost::json::object>& object, LocalConnection& browser) {
    if (!object) {
        return tl::unexpected(object.error());
    }
    browser.answer(200, {{"Content-Type", "application/json"}}, boost::json::serialize(*object));
    return {};
}

}  // namespace sanquan::portal
