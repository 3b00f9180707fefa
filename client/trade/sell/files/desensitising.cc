#include "client/trade/sell/files/desensitising.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/file_digest.h"
#include "client/support/visible.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/desensitising.h"

namespace sanquan::trade {
namespace {

wire::SubmitDraft planned_desensitising(const Sale& sale) {
    const SaleOptions& options = sale.options;
    wire::SubmitDraft draft = make_desensitising_request(
        sale.file.asset, sale.way.answer.desensitising().number() + 1, options.provider.text,
        from_hex(sale.way.asset.content()).value_or(Bytes()));
    draft.set_expires_ms(sale.way.time_ms + kDesensitisingRequestMs);
    auto& step = *draft.mutable_operations(0)->mutable_process_asset()->mutable_steps(0);
    step.set_tool(options.tool.text);
    step.set_tool_version(options.tool_version.text);
    step.set_output(sale.fingerprint);
    if (options.standard.is_set) {
        step.set_standard(options.standard.text);
    }
    return draft;
}

Status add_providers_request(const Session& session, const SellingParty& party, const Sale& sale,
                             SaleMoves& moves) {
    if (to_hex(sale.fingerprint) == sale.way.asset.content()) {
        return fail(
            Code::kStillNotDesensitised,
            session.say("this file was registered without a provider. Give the desensitised file "
                        "with --asset {0}, or make a new product with --identifier NEW-NAME",
                        "该文件登记时未指定脱敏机构。请给出脱敏后的文件并加 --asset {0}，或用 "
                        "--identifier 新标识 登记新产品",
                        sale.file.asset));
    }
    wire::SubmitDraft draft = planned_desensitising(sale);
    const api::DesensitisingRequest last = sale.way.answer.desensitising();
    wire::SubmitDraft asked;
    const bool is_same =
        read_record(last.terms().json(), asked) && asked.operations_size() == 1 &&
        asked.operations(0).SerializeAsString() == draft.operations(0).SerializeAsString();
    if (is_same && last.status() == "refused" && !party.again) {
        return fail(
            Code::kDraftClosed,
            session.say(
                "the provider did not confirm this file: “{0}”. Correct the file and run this "
                "again, or add --again to ask once more",
                "第三方机构未确认该文件：“{0}”。请更正文件后重新执行，或加 --again 再次提请",
                visible(last.reason())));
    }
    if ((is_same && last.status() == "open") || sale.has_signed("ask-provider")) {
        return {};
    }
    if (last.status() == "open") {
        wire::CancelDraft& cancellation = *add_move(moves, "cancel-request").mutable_cancel_draft();
        cancellation.set_draft(last.draft());
        cancellation.set_reason("A new request replaces it.");
    }
    *add_move(moves, "ask-provider").mutable_submit_draft() = std::move(draft);
    return {};
}

// Only the node can tell which of the provider's staff have a credential.
wire::Operation planned_outsourcing(const Sale& sale) {
    std::vector<std::string> staff;
    for (const api::SaleStep& step : sale.way.answer.steps()) {
        if (wire::Operation listed;
            step.step() == "contract" && read_record(step.operation().json(), listed)) {
            for (const wire::Fact& value : listed.make_statement().values()) {
                if (value.name() == "staff") {
                    staff.push_back(value.value());
                }
            }
        }
    }
    wire::Operation contract =
        make_outsourcing_contract(sale.file.asset, sale.options.provider.text, staff);
    contract.mutable_make_statement()->set_evidence(
        from_hex(sale.options.contract_digest.text).value_or(Bytes()));
    return contract;
}

Status check_without_provider(const Session& session, const Sale& sale) {
    const SaleOptions& options = sale.options;
    for (const auto* option :
         {&options.tool, &options.tool_version, &options.standard, &options.contract}) {
        if (option->is_stated) {
            return fail(Code::kBadRequest, session.say("--{0} needs --provider",
                                                       "--{0} 须与 --provider 同用", option->name));
        }
    }
    // Scripts register a raw file of several sources, and record its desensitising later.
    const auto named = std::ranges::count(sale.sources, "", &ProductSource::through);
    if (options.source.text == "PERSONAL_DATA" && named > 0 && (named == 1 || sale.is_api())) {
        return fail(Code::kDesensitisingMissing,
                    session.say("a product of personal data needs an accredited provider; add {0}",
                                "个人数据产品须由具备资质的第三方机构脱敏；请加 {0}",
                                "--provider PROVIDER --tool TOOL --tool-version VERSION"));
    }
    return {};
}

}  // namespace

Status read_desensitising_choices(Session& session, Sale& sale) {
    SaleOptions& options = sale.options;
    if (!options.provider.is_set) {
        return check_without_provider(session, sale);
    }
    if (options.owner.is_set || options.operated_by.is_set ||
        (sale.file.asset.empty() && sale.sources.empty())) {
        return fail(
            Code::kBadRequest,
            session.say("--provider is for a product that you own and sell alone; name its sources "
                        "with --from",
                        "--provider 只适用于本方单独所有并自行出售的产品；请用 --from 指明来源"));
    }
    if (options.tool.text.empty() || options.tool_version.text.empty()) {
        return fail(Code::kBadRequest,
                    session.say("name the provider's tool with --tool and --tool-version",
                                "请用 --tool 和 --tool-version 指明第三方机构所用的工具"));
    }
    SANQUAN_TRY_ASSIGN(options.provider.text, organisation_named(session, options.provider.text));
    // A contract is with one provider, so it does not pass to the next.
    if (options.contract.is_stated) {
        SANQUAN_TRY_ASSIGN(const std::string digest,
                           load_file_digest(session, options.contract.text));
        options.contract_digest.set(digest);
        options.contractor.set(options.provider.text);
    } else if (options.contractor.text != options.provider.text) {
        options.contract_digest.clear();
    }
    return {};
}

bool awaits_provider(const Sale& sale) {
    return sale.options.provider.is_set && sale.way.asset.derived() &&
           sale.way.asset.stage() == api::Stage::kAggregated;
}

Bytes registered_content(const SellingParty& party, const Sale& sale) {
    if (!sale.options.provider.is_set) {
        return sale.fingerprint;
    }
    std::string sources;
    for (const ProductSource& source : sale.sources) {
        sources += source.through.empty() ? source.record.content() : "";
    }
    // The maker and the file keep two products of the same sources from counting as copies.
    return Bytes(hash(party.chain.content_hash(), {sources, party.id, sale.fingerprint}).view());
}

Status add_desensitising_moves(const Session& session, const SellingParty& party, const Sale& sale,
                               SaleMoves& moves) {
    if (!awaits_provider(sale)) {
        if (sale.options.provider.is_stated && !sale.way.asset.empty() &&
            !sale.way.asset.desensitised()) {
            return fail(
                Code::kBadRequest,
                session.say(
                    "--provider is for a new product; sell the desensitised file with --from {0}",
                    "--provider 只适用于新产品；请用 --from {0} 出售脱敏后的文件",
                    sale.file.asset));
        }
        return {};
    }
    SANQUAN_TRY(sale.fingerprint.empty() ? Status()
                                         : add_providers_request(session, party, sale, moves));
    if (sale.way.is_ready("contract") && sale.options.contract_digest.is_set &&
        !sale.has_signed("contract")) {
        add_move(moves, "contract") = planned_outsourcing(sale);
    }
    return {};
}

}  // namespace sanquan::trade
