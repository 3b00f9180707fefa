#include "node/gateway/views/assets/use_view.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

// A download is judged by the same rules, but some of its refusals take nothing from the right itself.
Code code_of_use(Code access, std::uint32_t edition) {
    const bool concerns_download = access == Code::kAccessUseNeeded ||
                                   access == Code::kAccessNoContent ||
                                   (access == Code::kAccessCallsOnly && edition == 0);
    return concerns_download ? Code::kOk : access;
}

boost::json::object way_to_use(std::string_view basis, Code code) {
    return {{"basis", basis}, {"code", info(code).text}};
}

// Whether a processing of the asset began with these bytes. An empty `grant` stands for any.
bool was_processed(const ReadView& view, const UseQuestion& question, const std::string& grant) {
    const std::uint32_t count = contracts::peek_asset(view, question.asset)->processings();
    for (std::uint32_t number = 1; number <= count; ++number) {
        const auto record =
            contracts::peek<wire::ProcessingRecord>(view, keys::processing(question.asset, number));
        if (record && (grant.empty() || record->grant() == grant) &&
            std::ranges::count(record->steps(), question.content, &wire::ProcessingStep::input) >
                0) {
            return true;
        }
    }
    return false;
}

// Without an edition, the rules judge the file that the right gives by default, which may be another.
Code code_of_file(const ReadView& view, const UseQuestion& question,
                  const contracts::AccessQuestion& asked, const contracts::Access& access) {
    if (question.content.empty() || asked.edition != 0) {
        return code_of_use(access.code, asked.edition);
    }
    const bool is_covered = (access.terms && access.terms->fingerprint == question.content) ||
                            (!asked.grant.empty() && was_processed(view, question, asked.grant));
    return is_covered ? code_of_use(access.code, 1) : Code::kEditionNotIncluded;
}

Code code_of_owner(const ReadView& view, const contracts::BlockContext& block,
                   const UseQuestion& question, std::uint32_t number) {
    if (const auto edition = contracts::find_edition(view, question.asset, number)) {
        return contracts::decide_edition(view, block, *edition);
    }
    if (question.content.empty()) {
        return number == 0 ? Code::kOk : Code::kEditionUnknown;
    }
    auto file = contracts::present_content_as_edition(view, question.asset, 1);
    const auto holders = contracts::holders_of(view, question.content);
    if (file.content() != question.content && !was_processed(view, question, "") &&
        std::ranges::count(holders, question.asset, &wire::ContentHolder::asset) == 0) {
        return Code::kEditionUnknown;
    }
    file.set_content(question.content);
    return contracts::decide_edition(view, block, file);
}

std::uint32_t edition_in_question(const ReadView& view, const UseQuestion& question) {
    if (!question.content.empty()) {
        const auto edition = edition_of_content(view, question.asset, question.content);
        return edition ? edition->number() : 0;
    }
    const std::uint32_t number =
        question.edition != 0 ? question.edition : contracts::newest_on_sale(view, question.asset);
    return number != 0 ? number : contracts::edition_count(view, question.asset);
}

boost::json::object way_by_grant(const ReadView& view, const contracts::BlockContext& block,
                                 const UseQuestion& question, contracts::AccessQuestion access,
                                 const contracts::HeldGrant& grant) {
    access.grant = grant.id;
    boost::json::object way = way_to_use(
        grant.id,
        grant.state != Code::kOk
            ? grant.state
            : code_of_file(view, question, access, contracts::decide_access(view, block, access)));
    if (grant.until_ms != grant.record.valid_until_ms()) {
        way["until_ms"] = std::to_string(grant.until_ms);
    }
    const contracts::Context then = contracts::question_context(block);
    if (block.has(contracts::Change::kLicencesRegainLostTime) &&
        contracts::is_paid(view, then, grant.id, grant.record)) {
        auto& stops = way["stops_ms"].emplace_array();
        for (const auto& span : contracts::stopped_spans(view, then, grant.id, grant.record)) {
            if (span.until > grant.record.valid_from_ms() &&
                span.from <= std::min(block.time.value, grant.until_ms)) {
                stops.emplace_back(std::to_string(span.from));
                stops.emplace_back(std::to_string(span.until));
            }
        }
    }
    return way;
}

}  // namespace

Result<Bytes> parse_content(const std::string& hex) {
    const auto digest = from_hex(hex);
    if (!digest || digest->size() != kDigestBytes) {
        return fail(Code::kBadRequest, "a fingerprint has 64 hexadecimal digits");
    }
    return *digest;
}

std::optional<wire::EditionRecord> edition_of_content(const ReadView& view, const std::string& code,
                                                      ByteView content) {
    const auto edition = contracts::find_edition(
        view, code, std::max(1U, contracts::edition_with(view, code, content)));
    return edition && edition->content() == content ? edition : std::nullopt;
}

Result<boost::json::object> use_json(const ReadView& view, const contracts::BlockContext& block,
                                     const UseQuestion& question) {
    const auto asset = contracts::peek<wire::AssetRecord>(view, keys::asset(question.asset));
    if (!asset) {
        return fail(Code::kNotFound, "asset " + question.asset + " was not yet registered then");
    }
    contracts::AccessQuestion access;
    access.asker = question.holder;
    access.asset = question.asset;
    access.edition = edition_in_question(view, question);
    boost::json::array ways;
    for (const std::string& id : question.grants) {
        const auto grant = contracts::describe_grant(view, block, id);
        if (grant.record.holder() == question.holder) {
            ways.emplace_back(way_by_grant(view, block, question, access, grant));
        }
    }
    if (std::ranges::count(asset->owners(), question.holder, &wire::OwnershipShare::organisation) >
        0) {
        // A proof names the first way that passes, and a seller also holds a grant from itself.
        const Code code = code_of_owner(view, block, question, access.edition);
        ways.emplace(code == Code::kOk ? ways.begin() : ways.end(), way_to_use("OWNER", code));
    }
    const contracts::Access open = contracts::decide_access(view, block, access);
    if (open.terms && open.terms->basis == contracts::AccessBasis::kOpen) {
        ways.emplace_back(way_to_use("OPEN", code_of_file(view, question, access, open)));
    }
    return boost::json::object{{"edition", access.edition},
                               {"time_ms", std::to_string(block.time.value)},
                               {"ways", std::move(ways)}};
}

}  // namespace sanquan::node
