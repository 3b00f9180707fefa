#include "node/net/handler_loop.h"

#include <exception>

#include "node/base/log.h"

namespace sanquan::node {

void run_handlers(boost::asio::io_context& context, std::string_view event) {
    for (;;) {
        try {
            context.run();
            return;
        } catch (const std::exception& error) {
            log(LogLevel::kWarn, event, {{"what", error.what()}});
        }
    }
}

}  // namespace sanquan::node
