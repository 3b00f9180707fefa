// Nodes, epochs with their validators, and drafts that wait for signatures.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <charconv>
#include <set>

#include "contracts/core/records.h"
#include "contracts/governance/epochs.h"
#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/listing.h"
#include "node/index/candidates.h"
#include "node/index/subjects.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

std::set<std::string> names_of(const ValidatorSet& set) {
    std::set<std::string> names;
    for (const Validator& validator : set.validators) {
        names.insert(validator.name);
    }
    return names;
}

// Who certifies the next block, and who will in the epoch that was decided last.
struct Seats {
    explicit Seats(const StateSnapshot& state)
        : now(names_of(contracts::epoch_at(*state.view, state.height.next()).validators)),
          next(names_of(contracts::latest_epoch(*state.view).validators)) {}
    std::set<std::string> now;
    std::set<std::string> next;
};

Result<Answer> list_nodes(const RouteContext& context, const Call& call) {
    std::optional<Seats> seats;  // a page is of one state
    SANQUAN_TRY_ASSIGN(
        auto page, read_page(context.ledger, call, "node/", is_subject, is_public_record,
                             [&](const StateSnapshot& state, const std::string& name,
                                 const Bytes& value) -> Result<std::optional<json::value>> {
                                 SANQUAN_TRY_ASSIGN(
                                     const auto node,
                                     decode<wire::NodeRecord>(value, limits::kStateValueBytesMax));
                                 if (!seats) {
                                     seats.emplace(state);
                                 }
                                 return std::optional<json::value>(
                                     json::object{{"name", name},
                                                  {"node", to_json(node)},
                                                  {"validator_now", seats->now.contains(name)},
                                                  {"validator_next", seats->next.contains(name)}});
                             }));
    return page_answer("nodes", std::move(page));
}

Result<json::value> epoch_json(const StateSnapshot& state, std::uint64_t number) {
    const auto record =
        contracts::load_existing<wire::EpochRecord>(*state.view, keys::epoch(Epoch{number}));
    SANQUAN_TRY_ASSIGN(const auto set, decode<wire::ValidatorSet>(record.validator_set(),
                                                                  limits::kStateValueBytesMax));
    return json::value(json::object{{"number", std::to_string(number)},
                                    {"first_height", std::to_string(record.first_height())},
                                    {"decided_by", record.decided_by()},
                                    {"validators", to_json(set).at("validators")}});
}

// The newest first; the cursor is the number of the last one shown.
Result<Answer> list_epochs(const RouteContext& context, const Call& call) {
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    const StateSnapshot state = context.ledger.state();
    std::uint64_t next =
        contracts::load_existing<wire::EpochsRecord>(*state.view, keys::epochs()).count();
    if (const auto cursor = call.parameter("cursor")) {
        const auto last = parse_height(*cursor);
        if (!last || last->value >= next) {
            return tl::unexpected(bad_cursor());
        }
        next = last->value;
    }
    Page page;
    page.stamp = stamp_of(state);
    while (next > 0 && page.items.size() < limit) {
        SANQUAN_TRY_ASSIGN(auto epoch, epoch_json(state, --next));
        page.items.push_back(std::move(epoch));
        ++page.scanned;
    }
    page.next_cursor = next > 0 ? std::to_string(next) : "";
    return page_answer("epochs", std::move(page));
}

// With the operations in clear and the digest by which SignDraft names them.
Result<json::value> draft_json(const Chain& chain, const std::string& id,
                               const wire::DraftRecord& record) {
    SANQUAN_TRY_ASSIGN(const auto terms,
                       decode<wire::SubmitDraft>(record.draft(), limits::kStateValueBytesMax));
    json::object shown = to_json(record);
    shown["id"] = id;
    shown["draft"] = to_json(terms);
    shown["content"] = hash(chain.content_hash(), {record.draft()}).hex();
    return json::value(std::move(shown));
}

// The open ones that the viewer submitted, is to sign, or is named in.
Result<Answer> list_drafts(const RouteContext& context, const Call& call, const Viewer& viewer) {
    Candidates candidates(context.indexes->subjects());
    candidates.keep({viewer.sees_everything
                         ? candidates.filed("draft/", Facet::kOpen)
                         : candidates.filed("draft/", Facet::kParty, viewer.organisation)});
    SANQUAN_TRY_ASSIGN(
        auto page,
        read_page(
            context.ledger, call, "draft/", is_subject,
            [&](const StateSnapshot& now, const std::string& id, const Bytes&) {
                return may_read(now, keys::draft(id), viewer).has_value();
            },
            [&](const StateSnapshot&, const std::string& id,
                const Bytes& value) -> Result<std::optional<json::value>> {
                SANQUAN_TRY_ASSIGN(const auto record,
                                   decode<wire::DraftRecord>(value, limits::kStateValueBytesMax));
                if (record.status() != wire::DRAFT_OPEN) {
                    return std::optional<json::value>();
                }
                SANQUAN_TRY_ASSIGN(auto shown, draft_json(context.ledger.chain(), id, record));
                return std::optional(std::move(shown));
            },
            &candidates));
    return page_answer("drafts", std::move(page));
}

Result<Answer> show_draft(const RouteContext& context, const Call& call, const Viewer& viewer) {
    const std::string& id = call.value("id");
    const StateSnapshot state = context.ledger.state();
    const auto record = contracts::load<wire::DraftRecord>(*state.view, keys::draft(id));
    if (!record) {
        return fail(Code::kNotFound, "draft " + id);
    }
    SANQUAN_TRY(may_read(state, keys::draft(id), viewer));
    json::object body;
    SANQUAN_TRY_ASSIGN(body["draft"], draft_json(context.ledger.chain(), id, *record));
    return json_answer(stamp_of(state), std::move(body));
}

}  // namespace

void add_membership_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kListNodes,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return list_nodes(*context, call);
               }));
    router.add(api::kListEpochs,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return list_epochs(*context, call);
               }));
    router.add(api::kListDrafts,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return list_drafts(*context, call, viewer);
               }));
    router.add(api::kGetDraft,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_draft(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
