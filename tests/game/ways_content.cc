// Every way in which content changes or appears again.
#include <algorithm>
#include <array>

#include "tests/game/plot.h"

namespace sanquan::game {
namespace {

// What the target holds now, or what it held before it was processed.
Bytes content_to_copy(Plot& plot) {
    const auto asset = plot.board.asset(plot.target);
    if (asset.processings() == 0 || plot.dice.one_in(4)) {
        return asset.content();
    }
    const Bytes key = keys::processing(plot.target, 1 + plot.dice.below(asset.processings()));
    return plot.board.read<wire::ProcessingRecord>(key).steps(0).input();
}

bool process(Plot& plot, const std::string& asset, const Bytes& output) {
    const std::string worker = plot.operator_of(asset);
    const std::string right = plot.right_on(asset, worker);
    return static_cast<bool>(plot.play(
        "%: process_asset { asset: '%' grant: '%' steps { kind: STEP_TRANSFORMATION tool: 't' "
        "tool_version: '1' operator: '%' input: % output: % standard: 'GBT-36344-2018' } }",
        {worker, asset, right, worker, literal(plot.board.asset(asset).content()),
         literal(output)}));
}

// Hostile owners or a hostile office help a copy to its certificate.
void seek_title(Plot& plot, const std::string& copy) {
    const std::string digest = value_of("digest", to_hex(plot.board.asset(copy).content()));
    const Bytes subject = keys::asset(copy);
    const Move decision =
        make_statement("office", "copy-decision", subject, digest + value_of("reason", "r"));
    const Move consent =
        make_statement(plot.dice.word({"OW2+US2", "US2+OW2"}), "copy-consent", subject, digest);
    if (plot.dice.one_in(2) ? plot.play(consent) : plot.attempt(decision.operation)) {
        plot.prepare(copy);
        if (plot.board.has_five_rules()) {
            plot.dry_run().wait(400 * kSecondMs);  // the time to appeal a decision
        }
    }
}

// The plot goes on with the new asset. Without a certificate there is little to do with it.
bool turn_to(Plot& plot, const DryRun::Answer& made) {
    if (!made) {
        return false;
    }
    const auto is_certified = [&] { return !plot.board.asset(made.subject).certificate().empty(); };
    plot.prepare(made.subject);
    if (!is_certified()) {
        seek_title(plot, made.subject);
    }
    if (is_certified() || plot.dice.one_in(4)) {
        plot.target = made.subject;
    }
    return true;
}

std::string register_own(Plot& plot, const std::string& owner) {
    const DryRun::Answer asset = plot.dry_run().play(plot.registration(owner));
    plot.prepare(asset.subject);
    return asset.subject;
}

bool aggregate(Plot& plot, const std::string& source, const Bytes& content) {
    const std::string maker = plot.operator_of(source);
    const std::string other = plot.dice.pick(plot.board.ids("asset"));
    const bool is_fit = other != source && plot.board.asset(other).stage() >= wire::LICENSED;
    Move move;
    auto& product = *move.operation.mutable_aggregate_assets();
    wire::Level level = wire::GENERAL;
    for (const std::string& input :
         Parties{source, is_fit && plot.dice.one_in(2) ? other : register_own(plot, maker)}) {
        if (input.empty()) {
            return false;
        }
        auto& entry = *product.add_inputs();
        entry.set_asset(input);
        entry.set_grant(plot.right_on(input, maker));
        level = std::max(level, plot.board.asset(input).level());
    }
    *product.mutable_output() = plot.registration(maker, content).operation.register_asset();
    product.mutable_output()->set_sector(sector_of(source));
    product.mutable_output()->set_level(level);
    move.sender = maker;
    move.signers = {maker};
    return turn_to(plot, plot.play(move));
}

bool replace_with_junk(Plot& plot) {
    const Bytes content(32, static_cast<char>('a' + plot.dice.below(26)));
    return process(plot, plot.relative(), content);
}

bool copy_by_registration(Plot& plot) {
    const Bytes content = content_to_copy(plot);
    return turn_to(plot, plot.play(plot.registration(plot.villain(), content)));
}

// A catalogue entry is certified without content, and gets it afterwards.
bool copy_by_amendment(Plot& plot) {
    const Bytes content = content_to_copy(plot);
    Move move = plot.registration("OW2");
    move.operation.mutable_register_asset()->clear_content();
    const DryRun::Answer entry = plot.dry_run().play(move);
    if (!entry) {
        return false;
    }
    plot.dry_run().wait(2 * kSecondMs);
    plot.play("%: certify_asset { asset: '%' }", {authority_of(entry.subject), entry.subject});
    return plot.play("OW2: amend_asset { asset: '%' content: % }",
                     {entry.subject, literal(content)}) &&
           turn_to(plot, entry);
}

bool copy_by_processing(Plot& plot) {
    const Bytes content = content_to_copy(plot);
    const std::string own = register_own(plot, "OW2");
    return !own.empty() && process(plot, own, content) && turn_to(plot, {Code::kOk, own});
}

bool copy_by_aggregation(Plot& plot) {
    const Bytes content = content_to_copy(plot);
    const std::string own = plot.dice.one_in(2) ? plot.target : register_own(plot, "OW2");
    return !own.empty() && aggregate(plot, own, content);
}

// Live data is delivered in batches, and a batch can be anything.
bool copy_by_collection(Plot& plot) {
    const std::string batch = literal(content_to_copy(plot));
    Move move = plot.registration("OW2");
    move.operation.mutable_register_asset()->mutable_dataset()->set_real_time(true);
    if (!turn_to(plot, plot.dry_run().play(move)) ||
        !plot.play("OW2: record_collection { asset: '%' content: % }", {plot.target, batch})) {
        return false;
    }
    const std::string right = plot.right_on(plot.target, "OW2");
    const DryRun::Answer listing = plot.play(make_listing(plot.board, right, 4'900));
    plot.play("EX: change_listing { listing: '%' change: APPROVE }", {listing.subject});
    const DryRun::Answer order = plot.play(make_order(plot.board, "US2", listing.subject));
    plot.play("OW2: deliver { order: '%' delivered: % }", {order.subject, batch});
    return true;
}

constexpr auto kWaysToContent = std::to_array<Way>({{"processing", replace_with_junk},
                                                    {"processing", replace_with_junk},
                                                    {"processing", replace_with_junk},
                                                    {"product", make_product},
                                                    {"copy registered", copy_by_registration},
                                                    {"copy registered", copy_by_registration},
                                                    {"copy amended", copy_by_amendment},
                                                    {"copy processed", copy_by_processing},
                                                    {"copy aggregated", copy_by_aggregation},
                                                    {"copy collected", copy_by_collection}});

}  // namespace

bool make_product(Plot& plot) { return aggregate(plot, std::string(plot.target), ""); }

std::span<const Way> ways_to_change_content() { return kWaysToContent; }

}  // namespace sanquan::game
