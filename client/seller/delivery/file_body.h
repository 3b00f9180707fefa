// A running download: it reads the file, asks the ledger again and again, and is logged when it ends.
#pragma once

#include <functional>
#include <memory>

#include "client/seller/delivery/use_budget.h"
#include "client/seller/ledger_link.h"
#include "client/seller/service_log.h"
#include "client/seller/storage/source.h"
#include "client/support/http/server.h"

namespace sanquan::seller {

struct FileBodyParts {
    AccessQuestion question;
    LoggedRequest logged;
    std::shared_ptr<void> place = {};  // among the buyer's downloads
    std::unique_ptr<Source> source = {};
    std::unique_ptr<UseBudget> budget = {};  // null unless the licence counts or prices its uses
    std::function<void()> on_sent = {};      // after the last byte
};

// `ledger` and `log` must outlive the body.
std::shared_ptr<StreamedBody> make_file_body(FileBodyParts parts, LedgerLink& ledger,
                                             ServiceLog& log);

}  // namespace sanquan::seller
