#include "client/cli/operations/commitments.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>

#include "client/api/requests.h"
#include "client/support/directory.h"
#include "client/support/reader.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr int kKeptPerOperation = 64;

// SECURITY: a payout account may be a thief's, so it is kept only by its whole name.
constexpr auto kKindsKeptTogether = std::to_array<std::string_view>(
    {"listing", "negotiation", "meter", "draft", "mandate", "agreement"});

bool is_commitment_kind(const std::string& word) {
    return std::ranges::count(kKindsKeptTogether, word) > 0;
}

// It reads the name that will be signed, so a node cannot pass one kind off as another.
bool names_commitment(const std::string& word, const api::Commitment& one) {
    const std::string name = one.commitment();
    return is_commitment_kind(word) ? name.starts_with(word + "/")
                                    : name == word || name.ends_with("/" + word);
}

}  // namespace

Result<api::Commitments> load_commitments(Context& context, const std::string& as,
                                          const std::string& key_id) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    SANQUAN_TRY_ASSIGN(auto answer,
                       api::GetCommitments(profile->organisation_id(as)).key(key_id).get(ledger));
    if (!answer.complete()) {
        context.warn(
            context.say("there are more commitments than these; run `sanquan team commitments` "
                        "after keeping them",
                        "未了事项未全部列出；保留这些事项后，请再运行 `sanquan team commitments`"));
    }
    return answer;
}

std::string commitments_table(const Context& context, const CommitmentList& commitments) {
    std::vector<std::vector<std::string>> rows = {
        {context.say("commitment", "未了事项"), context.say("asset", "资产"),
         context.say("other side", "对方"), context.say("sum", "金额"),
         context.say("begun by", "经办岗位")}};
    auto& directory = context.directory();
    for (const api::Commitment& one : commitments) {
        std::string labels;
        for (const std::string& label : one.labels()) {
            labels.append(labels.empty() ? "" : ", ").append(visible(label));
        }
        rows.push_back(
            {visible(one.commitment()), one.asset().empty() ? "" : directory.asset(one.asset()),
             one.party().empty() ? "" : directory.organisation(one.party()),
             one.has_price() ? directory.money(one.price().amount(), one.price().currency()) : "",
             labels});
    }
    return table(context, rows);
}

Result<CommitmentList> take_commitments(const Context& context,
                                        const std::vector<std::string>& words,
                                        CommitmentList& from) {
    CommitmentList taken;
    for (const std::string& word : words) {
        const auto is_named = [&](const api::Commitment& one) {
            return names_commitment(word, one);
        };
        std::ranges::copy_if(from, std::back_inserter(taken), is_named);
        std::erase_if(from, is_named);
        if (!is_commitment_kind(word) && std::ranges::none_of(taken, is_named)) {
            return fail(Code::kBadRequest,
                        context.say("'{0}' names no commitment; take a name from `sanquan team "
                                    "commitments`, or a kind such as listing",
                                    "没有名为“{0}”的未了事项；请从 `sanquan team commitments` "
                                    "中选用，或指定 listing 等类别",
                                    word));
        }
    }
    return taken;
}

std::vector<wire::Operation> keeping_operations(const CommitmentList& commitments) {
    std::vector<wire::Operation> operations;
    for (const api::Commitment& one : commitments) {
        if (operations.empty() ||
            operations.back().keep_commitments().commitments_size() == kKeptPerOperation) {
            operations.emplace_back();
        }
        operations.back().mutable_keep_commitments()->add_commitments(one.commitment());
    }
    return operations;
}

}  // namespace sanquan::cli
