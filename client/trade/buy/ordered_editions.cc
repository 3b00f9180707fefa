#include "client/trade/buy/ordered_editions.h"

#include <fmt/core.h>

#include <cstdint>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/trade/buy/editions.h"
#include "client/trade/buy/ordered_inspections.h"
#include "client/trade/buy/promise_check.h"

namespace sanquan::trade {
namespace {

Status receive_ordered_edition(Buyer& buyer, const Order& order, const ReceiveOptions& target,
                               const Edition& edition) {
    const Bytes& content = edition.record.content();
    SANQUAN_TRY_ASSIGN(const auto file, IncomingFile::open(buyer, target.out, target.size_max));
    SANQUAN_TRY_ASSIGN(const bool is_present, check_output(buyer, target, *file, content));
    client::Download what = download_of(order);
    what.edition = edition.number();
    return is_present ? file->keep() : receive_file(buyer, target, *file, what, content);
}

struct OrderedDescriptions {
    OrderedInspections inspections;
    PromiseCheck promises;
};

Status check_ordered_edition(Buyer& buyer, OrderedDescriptions& ordered, const Edition& edition,
                             const std::filesystem::path& file, DescriptionCheck& all) {
    SANQUAN_TRY_ASSIGN(const auto told, load_inspections(buyer.ledger, edition.record.asset(),
                                                         edition.record.content()));
    SANQUAN_TRY_ASSIGN(const auto stated, ordered.inspections.load(told));
    SANQUAN_TRY_ASSIGN(auto check,
                       check_against_inspection(buyer.session, stated ? &*stated : nullptr, file));
    SANQUAN_TRY(ordered.promises.add_to(check, told, edition, file));
    for (const std::string& difference : check.differences) {
        all.differences.push_back(
            buyer.session.say("Edition {0}: {1}", "第 {0} 版：{1}", edition.number(), difference));
    }
    if (all.complaint.empty()) {
        all.complaint = check.complaint;
    }
    return {};
}

}  // namespace

Status receive_ordered_editions(Buyer& buyer, const Order& order, const ReceiveOptions& options,
                                EditionFolder& folder, DescriptionCheck& check) {
    OrderedDescriptions ordered{{buyer.ledger, order}, PromiseCheck(buyer)};
    for (std::uint32_t after = 0;;) {
        SANQUAN_TRY_ASSIGN(
            const EditionPage page,
            load_editions(
                buyer,
                api::ListEditions(order.record.asset()).after(after).limit(200).order(order.id())));
        for (const Edition& edition : page.editions) {
            // A seller need not keep what it has withdrawn or corrected.
            if (edition.included != Code::kOk || edition.is_held_back() ||
                edition.record.withdrawn_ms() != 0 || edition.record.replaced_by() != 0 ||
                edition.record.content() == order.content) {
                continue;
            }
            ReceiveOptions target = options;
            target.out = folder.file_of(edition);
            if (const Status received = receive_ordered_edition(buyer, order, target, edition);
                !received) {
                return fail(received.error().code,
                            buyer.session.say("edition {0}: {1}", "第 {0} 版：{1}",
                                              edition.number(), received.error().context));
            }
            SANQUAN_TRY(check_ordered_edition(buyer, ordered, edition, target.out, check));
        }
        if (page.next <= after) {
            return {};
        }
        after = page.next;
    }
}

}  // namespace sanquan::trade
