#include "contracts/rights/content/content_ties.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/core/records.h"

namespace sanquan::contracts {

wire::ContentTiesRecord load_ties(const ReadView& view, std::string_view code) {
    const auto ties = peek<tables::ContentTies>(view, code);
    return ties ? *ties : wire::ContentTiesRecord();
}

namespace {

Twins twins_in(const ReadView& view, std::string_view code, const wire::ContentTiesRecord& ties) {
    if (ties.first_twin().empty()) {
        return {std::string(code), ties.twins()};
    }
    return {ties.first_twin(), load_ties(view, ties.first_twin()).twins()};
}

}  // namespace

Twins twins_of(const ReadView& view, std::string_view code) {
    return twins_in(view, code, load_ties(view, code));
}

std::string lead_of(const ReadView& view, std::string_view code) {
    const wire::ContentTiesRecord ties = load_ties(view, code);
    const Twins twins = twins_in(view, code, ties);
    return ties.released() || twins.record.lead().empty() ? std::string(code) : twins.record.lead();
}

bool have_same_owners(const wire::AssetRecord& one, const wire::AssetRecord& other) {
    return std::equal(one.owners().begin(), one.owners().end(), other.owners().begin(),
                      other.owners().end(), [](const auto& a, const auto& b) {
                          return a.basis_points() == b.basis_points() &&
                                 a.organisation() == b.organisation();
                      });
}

bool twin_rests(const ReadView& view, std::string_view code, const wire::AssetRecord& asset) {
    const std::string lead = lead_of(view, code);
    return lead != code && !have_same_owners(asset, *peek_existing<tables::Asset>(view, lead));
}

std::vector<std::string> copies_of(const ReadView& view, const std::string& code) {
    const wire::ContentTiesRecord ties = load_ties(view, code);
    const Twins twins = twins_in(view, code, ties);
    std::set<std::string> codes(twins.record.copies().begin(), twins.record.copies().end());
    if (!ties.copy_of().empty()) {
        codes.insert(ties.copy_of());
    }
    if (!ties.shares_with().empty()) {
        codes.insert(ties.shares_with());
    }
    codes.erase(code);
    return {codes.begin(), codes.end()};
}

bool withdrawal_stands(const ReadView& view, const wire::StatementRecord& statement) {
    if (statement.terms().form() != kWithdrawalForm || statement.asset().empty() ||
        statement.ended_ms() != 0) {
        return false;
    }
    const auto asset = peek_existing<tables::Asset>(view, statement.asset());
    return (statement.answered_ms() == 0 && asset->source_class() == wire::PERSONAL_DATA) ||
           std::ranges::count(twins_of(view, statement.asset()).record.standing(), statement.id(),
                              &wire::StandingWithdrawal::statement) > 0;
}

bool is_also_public_data(const ReadView& view, const Context& context, std::string_view code) {
    return context.has(Change::kRightsFollowContent) && twins_of(view, code).record.public_data();
}

std::set<std::string> assets_tied_to(const ReadView& view, std::string_view code) {
    const auto ties = peek<tables::ContentTies>(view, code);
    if (!ties) {
        return {};
    }
    const Twins twins = twins_of(view, code);
    std::set<std::string> codes(twins.record.licensed().begin(), twins.record.licensed().end());
    codes.insert({twins.first, twins.record.lead()});
    if (ties->title() != wire::COPY_DECIDED) {
        codes.insert(ties->copy_of());
    }
    std::erase_if(codes, [&](const std::string& other) { return other.empty() || other == code; });
    return codes;
}

}  // namespace sanquan::contracts
