// The public catalogue as DCAT, each dataset's permanent address, and the short entries that an import compares with.
#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <utility>

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/catalogue/dcat.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/assets/provision_view.h"
#include "node/gateway/views/listing.h"
#include "node/index/candidates.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kEntriesPerPageMax = 5'000;
constexpr std::size_t kEntryPageBytesMax = 8U << 20U;  // BOUND: of the records that a page reads
constexpr double kEntriesPerToken = 100;
constexpr std::size_t kDcatPortalBytesMax = 256;

bool is_asset_cursor(const std::string& cursor) { return parse_asset_code(cursor).has_value(); }

Result<DcatForm> read_dcat_form(const Call& call) {
    const std::string name = call.parameter("format").value_or("dcat");
    if (name == "dcat-ap") {
        return DcatForm::kAp;
    }
    if (name != "dcat" && name != "dcat-us") {
        return fail(Code::kBadRequest, "format: write dcat, dcat-ap or dcat-us");
    }
    return name == "dcat" ? DcatForm::kJsonLd : DcatForm::kUs;
}

// Empty if none is given.
Result<std::string> read_dcat_portal(const Call& call) {
    std::string portal = call.parameter("portal").value_or("");
    portal.erase(portal.find_last_not_of('/') + 1);
    const auto is_barred = [](char c) { return c <= ' ' || c > '~' || c == '?' || c == '#'; };
    if (call.parameter("portal") &&
        (!(portal.starts_with("https://") || portal.starts_with("http://")) ||
         portal.size() > kDcatPortalBytesMax || std::ranges::any_of(portal, is_barred))) {
        return fail(Code::kBadRequest, "portal: write an address such as https://data.example.org");
    }
    return portal;
}

DcatFacts dcat_facts(ProvisionView& provided, const CatalogueEntry& entry,
                     const std::string& portal) {
    DcatFacts facts;
    const auto provision = provided.find(entry.code);
    if (provision && provision->way == ProvisionWay::kOpen) {
        const ProvidedFile file = provided.file(entry, *provision);
        const std::string& origin = portal.empty() ? file.origin : portal;
        if (file.state == Code::kOk && !origin.empty()) {
            facts.download = {file.name,
                              origin + file.path,
                              file.terms,
                              to_hex(file.edition.content()),
                              provided.now().chain.content_hash(),
                              file.edition.size()};
        }
    }
    // An entry that only describes data kept elsewhere does not change by being imported.
    if (!entry.asset.content().empty() || entry.dataset().modified().empty()) {
        facts.changed = last_change(provided.view(), entry);
    }
    return facts;
}

wire::Text catalogue_publisher(const ReadView& view) {
    const auto governance = contracts::peek<wire::GovernanceRecord>(view, keys::governance());
    const auto office = contracts::peek<wire::OrganisationRecord>(
        view, keys::organisation(contracts::or_blank(governance)->informatisation_authority()));
    return contracts::or_blank(office)->name();
}

Answer dcat_answer(DcatForm form, const Stamp& stamp, json::object body) {
    Answer answer = json_answer(stamp, std::move(body));
    if (form != DcatForm::kUs) {
        answer.content_type = "application/ld+json";
    }
    return answer;
}

bool is_selected(const Call& call, const CatalogueEntry& entry) {
    const auto catalogue = call.parameter("catalogue");
    const auto sector = call.parameter("sector");
    return (!catalogue || entry.dataset().catalogue() == *catalogue) &&
           (!sector || sector_of(entry.code) == *sector);
}

Candidates catalogue_candidates(const RouteContext& context, const Call& call,
                                const MaybeViewer& viewer) {
    Candidates candidates(context.indexes->subjects());
    candidates.filter("dataset/", Facet::kCatalogue, call.parameter("catalogue"));
    candidates.filter("asset/", Facet::kSector, call.parameter("sector"));
    if (!viewer) {
        candidates.keep({candidates.filed("asset/", Facet::kOpen)});
    }
    return candidates;
}

// SECURITY: this document gets published, so members too receive only what strangers may list.
Result<Answer> show_catalogue(const RouteContext& context, const Call& call, const MaybeViewer&) {
    const LedgerService& ledger = context.ledger;
    SANQUAN_TRY_ASSIGN(const DcatForm form, read_dcat_form(call));
    SANQUAN_TRY_ASSIGN(const std::string portal, read_dcat_portal(call));
    std::optional<ProvisionView> provided;  // of the state that the page is read from
    const std::string chain = ledger.chain().id.hex();
    const auto show = [&](const StateSnapshot& state, const std::string& code, const Bytes&) {
        const CatalogueEntry entry = load_entry(*state.view, code);
        std::optional<json::value> record;
        if (!entry.is_withdrawn() && is_selected(call, entry)) {
            if (!provided) {
                provided.emplace(ledger, state, call, std::nullopt);
            }
            record = dcat_dataset(form, chain, entry, dcat_facts(*provided, entry, portal));
        }
        return Result<std::optional<json::value>>(std::move(record));
    };
    Candidates candidates = catalogue_candidates(context, call, std::nullopt);
    SANQUAN_TRY_ASSIGN(Page page, read_page(ledger, call, "asset/", is_asset_cursor,
                                            listable_assets(std::nullopt), show, &candidates));
    json::object body = dcat_catalogue(form, chain, catalogue_publisher(*ledger.state().view),
                                       std::move(page.items));
    if (!page.next_cursor.empty()) {
        body["next_cursor"] = page.next_cursor;
    }
    Answer answer = dcat_answer(form, page.stamp, std::move(body));
    answer.work = static_cast<double>(page.scanned) / kEntriesPerToken;
    return answer;
}

Result<Answer> show_catalogue_dataset(const RouteContext& context, const Call& call,
                                      const MaybeViewer& viewer) {
    const LedgerService& ledger = context.ledger;
    SANQUAN_TRY_ASSIGN(const DcatForm form, read_dcat_form(call));
    SANQUAN_TRY_ASSIGN(const std::string portal, read_dcat_portal(call));
    const std::string& code = call.value("code");
    const StateSnapshot state = ledger.state();
    SANQUAN_TRY_ASSIGN(const auto asset, load_asset(state, code));
    if (!may_list(asset, viewer)) {
        return fail(Code::kAuthenticationRequired, "this asset is not open");
    }
    const CatalogueEntry entry = load_entry(*state.view, code);
    ProvisionView provided(ledger, state, call, std::nullopt);
    json::object body =
        dcat_dataset(form, ledger.chain().id.hex(), entry, dcat_facts(provided, entry, portal));
    if (form != DcatForm::kUs) {
        body["@context"] = dcat_context();
    }
    return dcat_answer(form, stamp_of(state), std::move(body));
}

json::object short_entry(const CatalogueEntry& entry) {
    json::array path;
    for (const std::string& name : entry.details().publisher_path()) {
        path.emplace_back(name);
    }
    json::array owners;
    for (const auto& share : entry.asset.owners()) {
        owners.emplace_back(share.organisation());
    }
    return {{"code", entry.code},
            {"catalogue", entry.dataset().catalogue()},
            {"identifier", entry.dataset().identifier()},
            {"publisher", entry.dataset().publisher()},
            {"publisher_path", std::move(path)},
            {"owners", std::move(owners)},
            {"registered_by", entry.registration.registered_by()},
            {"status", wire::AssetStatus_Name(entry.asset.status())},
            {"access", wire::AccessLevel_Name(entry.asset.access())},
            {"source_class", wire::SourceClass_Name(entry.asset.source_class())},
            {"digest", to_hex(entry.dataset().description())},
            {"fingerprint", entry.fingerprint()},
            {"revisions", entry.current.revisions()},
            {"gone", entry.current.gone()}};
}

Result<Answer> list_catalogue_entries(const RouteContext& context, const Call& call,
                                      const MaybeViewer& viewer) {
    const auto limit = parse_height(call.parameter("limit").value_or("5000"));
    if (!limit || limit->value == 0 || limit->value > kEntriesPerPageMax) {
        return fail(Code::kBadRequest, "limit must be 1 to 5000");
    }
    const auto cursor = call.parameter("cursor");
    if (cursor && !is_asset_cursor(*cursor)) {
        return tl::unexpected(bad_cursor());
    }
    Candidates candidates = catalogue_candidates(context, call, viewer);
    ReadableRecords records(context.ledger, call, "asset/", listable_assets(viewer), &candidates);
    Page page{stamp_of(records.state()), {}, {}};
    for (std::size_t bytes = 0;;) {
        SANQUAN_TRY_ASSIGN(const auto record, records.next());
        if (!record) {
            break;
        }
        const CatalogueEntry entry = load_entry(*records.state().view, record->rest);
        if (is_selected(call, entry)) {
            page.items.emplace_back(short_entry(entry));
        }
        bytes += entry.text_bytes();
        if (++page.scanned == limit->value || bytes >= kEntryPageBytesMax) {
            page.next_cursor = entry.code;
            break;
        }
    }
    return page_answer("entries", std::move(page));
}

}  // namespace

void add_catalogue_routes(Router& router, const RouteContextPtr& context) {
    const auto in_context = [&](auto show) {
        return [context, show](const Call& call, const MaybeViewer& viewer) {
            return show(*context, call, viewer);
        };
    };
    router.add(api::kGetCatalogue, public_list(router, context, in_context(&show_catalogue)));
    router.add(api::kGetCatalogueDataset,
               public_read(context, in_context(&show_catalogue_dataset)));
    router.add(api::kListCatalogueEntries,
               public_list(router, context, in_context(&list_catalogue_entries)));
}

}  // namespace sanquan::node
