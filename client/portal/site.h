// The console's own files, for this machine's browser and for a portal's visitors.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <string>
#include <vector>

#include "client/support/http/loopback.h"
#include "client/support/session.h"
#include "ledger/display/console_files.h"

namespace sanquan::portal {

// The installed console, unless `folder` names another. kIo, kBadConfig.
Result<ConsoleFiles> load_site(const Session& session, const std::filesystem::path& folder);

// Adds nodes.json, which tells the pages whose answers they can compare, and whatever `facts` holds.
void describe_site(ConsoleFiles& files, const std::vector<client::NodeAddress>& nodes,
                   boost::json::object facts = {});

// SECURITY: other web sites must not reach the nodes through this server. They may link to a page.
bool is_from_site(const ServerRequest& request, const std::string& origin, bool is_page);

// Answers with the file that the request names, or refuses.
void answer_from_site(const ServerRequest& request, const ConsoleFiles& files,
                      LocalConnection& browser);

// The HTTP status of a refusal.
unsigned portal_status(Code code);

// Reads a streamed body. kTooLong, kBadRequest.
Status read_whole_body(LocalConnection& browser, std::size_t bytes_max, std::string& body);

// Sends the object, or returns the error and sends nothing.
Status answer_json(const Result<boost::json::object>& object, LocalConnection& browser);

}  // namespace sanquan::portal
