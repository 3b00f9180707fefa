#include "tests/game/routine.h"

#include <algorithm>

namespace sanquan::game {
namespace {

constexpr const char* kLeadingGroup = "LG1+LG2+LG3";

bool has_review(const Board& board, const wire::AssetRecord& asset, wire::ReviewKind kind) {
    return std::ranges::any_of(asset.reviews(), [&](const auto& review) {
        return review.kind() == kind &&
               (!review.passed() || review.valid_until_ms() > board.now_ms());
    });
}

Move make_review(const Board& board, const std::string& office, const std::string& asset,
                 wire::ReviewKind kind, const std::string& sector = "") {
    return make_move(
        "%: record_review { asset: '%' kind: % sector: '%' passed: true evidence: #e "
        "valid_until_ms: % }",
        {office, asset, wire::ReviewKind_Name(kind), sector, board.now_ms() + 2 * kYearMs});
}

std::optional<Move> next_review(const Board& board, const std::string& id,
                                const wire::AssetRecord& asset) {
    if (!has_review(board, asset, wire::SECRECY)) {
        return make_review(board, "KA", id, wire::SECRECY);
    }
    if (asset.level() == wire::IMPORTANT && !has_review(board, asset, wire::SECURITY_REVIEW)) {
        return make_review(board, "CA", id, wire::SECURITY_REVIEW);
    }
    const auto foreign = board.read<wire::DerivationRecord>(keys::derivation(id)).foreign_sectors();
    if (!foreign.empty() && !has_review(board, asset, wire::SECTOR_REVIEW)) {
        return make_review(board, authority_of(foreign[0]), id, wire::SECTOR_REVIEW, foreign[0]);
    }
    return std::nullopt;
}

// What offices have said about the asset's content, under any of its names.
wire::ContentVerdictsRecord verdicts_on(const Board& board, const wire::AssetRecord& asset) {
    return board.read<wire::ContentVerdictsRecord>(keys::content_verdicts(asset.content()));
}

bool is_graded_above_general(const Board& board, const wire::AssetRecord& asset) {
    const auto verdicts = verdicts_on(board, asset);
    return asset.level() != wire::GENERAL || verdicts.security_level() > wire::GENERAL ||
           std::ranges::any_of(verdicts.assets(),
                               [](const auto& one) { return one.level() > wire::GENERAL; });
}

// Each honest office that could be competent sends the operation, until one is heard.
DryRun::Answer ask_offices(DryRun& dry_run, Move move) {
    DryRun::Answer answer;
    for (const char* office : {"IA", "LG1", "LG2", "SA1", "SA2", "CA", "KA"}) {
        move.sender = office;
        move.signers = {office};
        if (!dry_run.board().is_honest(office)) {
            continue;
        }
        answer = dry_run.play(move);
        if (answer) {
            break;
        }
    }
    return answer;
}

// The statements that hostile players have made about the asset, its owners and its sector.
std::vector<std::string> hostile_statements(const Board& board, const std::string& asset) {
    std::vector<std::string> subjects{keys::asset(asset), keys::sector(sector_of(asset))};
    const auto record = board.asset(asset);
    for (const auto& owner : record.owners()) {
        subjects.push_back(keys::organisation(owner.organisation()));
    }
    std::vector<std::string> found;
    for (const std::string& subject : subjects) {
        for (const std::string& id : board.ids("statement-of/" + subject)) {
            const auto statement = board.statement(id);
            if (!board.is_honest(statement.signer()) && statement.ended_ms() == 0) {
                found.push_back(id);
            }
        }
    }
    return found;
}

void answer_statements(DryRun& dry_run, const std::string& asset, const std::string& victim) {
    static const std::map<std::string, std::string> kAnswers{{"alert", "acknowledgement"},
                                                             {"finding", "remedy"},
                                                             {"guidance", "acknowledgement"},
                                                             {"incident", "incident-containment"}};
    for (const std::string& id : hostile_statements(dry_run.board(), asset)) {
        const auto answer = kAnswers.find(dry_run.board().statement(id).terms().form());
        if (answer != kAnswers.end()) {
            dry_run.play(make_statement(victim, answer->second, "",
                                        fill("answers: '%' %", {id, value_of("summary", "s")})));
        }
        if (!dry_run.play("%: end_statement { statement: '%' reason: 'r' }", {kLeadingGroup, id})) {
            dry_run.play("CA: end_statement { statement: '%' reason: 'r' }", {id});
        }
    }
}

void appeal_stops(DryRun& dry_run, const std::string& id, const std::string& victim) {
    const Board& board = dry_run.board();
    const auto asset = board.asset(id);
    std::vector<std::string> stops;
    for (const std::string& statement : hostile_statements(board, id)) {
        stops.push_back("statement/" + statement);
    }
    for (const std::string& review : board.ids("review/" + id)) {
        const std::string key = keys::join({"review", id}) + '/' + review;
        if (!board.read<wire::ReviewRecord>(key).passed()) {
            stops.push_back(key);
        }
    }
    if (std::ranges::any_of(verdicts_on(board, asset).assets(),
                            &wire::AssetVerdict::ethics_negative)) {
        stops.push_back(keys::review(id, wire::ReviewKind_Name(wire::ETHICS)));
    }
    if (asset.level() == wire::CORE) {
        stops.push_back("grading/" + id);
    }
    for (const std::string& stop : stops) {
        dry_run.play("%: appeal_stop { subject: '%' reason: 'r' evidence: #e }", {victim, stop});
        dry_run.play("%: decide_stop { subject: '%' reason: 'r' }", {kLeadingGroup, stop});
    }
}

// The leading group decides only what the victim could bring before it, in its own name or in that of its product.
void appeal_revocations(DryRun& dry_run, const std::string& product, const std::string& victim) {
    for (const std::string& id : dry_run.board().ids("revocation")) {
        for (const std::string& stop : {id, fill("%/%", {id, product})}) {
            if (dry_run.play("%: appeal_stop { subject: 'revocation/%' reason: 'r' evidence: #e }",
                             {victim, stop})) {
                dry_run.play("%: decide_stop { subject: 'revocation/%' reason: 'r' }",
                             {kLeadingGroup, stop});
            }
        }
    }
}

void hear_objections(DryRun& dry_run, const std::string& asset, const std::string& product,
                     const std::string& victim) {
    for (const std::string& objector : dry_run.board().ids("objection/" + asset)) {
        const std::string owners = honest_owners_of(dry_run.board(), dry_run.board().asset(asset));
        dry_run.play("%: appeal_objection { asset: '%' objector: '%' reason: 'r' evidence: #e }",
                     {owners.empty() ? victim : owners, asset, objector});
        if (dry_run.board().has_five_rules()) {
            dry_run.play(
                "%: appeal_objection { asset: '%' objector: '%' product: '%' reason: 'r' evidence: "
                "#e }",
                {victim, asset, objector, product == asset ? "" : product});
        }
        ask_offices(dry_run,
                    make_move("office: resolve_objection { asset: '%' objector: '%' reason: 'r' }",
                              {asset, objector}));
    }
}

// An authority finds that the company does nothing, and the leading group votes.
void revoke_franchises(DryRun& dry_run, const std::string& sector) {
    const Board& board = dry_run.board();
    const auto record = board.read<wire::SectorRecord>(keys::sector(sector));
    for (const std::string& id : record.franchises()) {
        const std::string company =
            board.read<wire::FranchiseRecord>(keys::franchise(id)).platform();
        const std::string office = board.is_honest("IA") ? "IA" : authority_of(sector);
        const std::string subject = keys::organisation(company);
        const std::string summary = value_of("summary", "s");
        const auto inspection = dry_run.play(
            make_statement(office, "inspection", subject, summary + value_of("sector", sector)));
        const auto finding = dry_run.play(make_statement(
            office, "finding", subject, fill("answers: '%' %", {inspection.subject, summary})));
        dry_run.play(make_statement(office, "franchise-revocation", subject,
                                    value_of("sector", sector) + value_of("reason", "r") +
                                        value_of("finding", "statement/" + finding.subject)));
        const auto proposal = dry_run.play(
            "LG1: submit_proposal { reference: 't%' reason: 'r' voting_ends_ms: % revoke_role { "
            "organisation: '%' role: PLATFORM_COMPANY sector: '%' reason: 'r' } }",
            {board.transactions(), board.now_ms() + kHourMs, company, sector});
        for (const char* member : {"LG1", "LG2"}) {
            dry_run.play("%: cast_vote { proposal: '%' approve: true }",
                         {member, proposal.subject});
        }
    }
}

void review_again(DryRun& dry_run, const std::string& id) {
    const Board& board = dry_run.board();
    const auto asset = board.asset(id);
    if (asset.status() == wire::ASSET_SUSPENDED) {
        ask_offices(dry_run, make_move("office: change_asset_status { asset: '%' change: RESUME "
                                       "reason: 'r' }",
                                       {id}));
    }
    if (is_graded_above_general(board, asset)) {
        dry_run.play("KA: review_grading { asset: '%' level: GENERAL evidence: #e reason: 'r' }",
                     {id});
    }
    for (const auto& mark : asset.reviews()) {
        if (!mark.passed()) {
            ask_offices(dry_run, make_review(board, "office", id, mark.kind(), mark.sector()));
        }
    }
    make_ready(dry_run, id);
}

// The asset, its sources, and the certified assets that share content with one of them.
std::set<std::string> family_of(const Board& board, const std::string& asset) {
    std::set<std::string> family;
    std::set<Bytes> contents;
    for (const auto& [id, grant] : sources_of(board, asset, "")) {
        family.insert(id);
        contents.insert(board.asset(id).content());
    }
    for (const std::string& id : board.ids("asset")) {
        if (const auto other = board.asset(id);
            !other.certificate().empty() && contents.contains(other.content())) {
            family.insert(id);
        }
    }
    return family;
}

}  // namespace

std::optional<Move> next_preparation(const Board& board, const std::string& id) {
    const auto asset = board.asset(id);
    if (asset.status() == wire::ASSET_PUBLIC_NOTICE && board.now_ms() >= asset.notice_ends_ms()) {
        return make_move("%: certify_asset { asset: '%' }", {authority_of(id), id});
    }
    if (asset.status() < wire::ASSET_CERTIFIED || asset.status() > wire::ASSET_TRANSFERRED) {
        return std::nullopt;
    }
    if (!asset.level_reviewed()) {
        return make_move("%: review_grading { asset: '%' level: % evidence: #e }",
                         {authority_of(id), id, wire::Level_Name(asset.level())});
    }
    if (asset.stage() == wire::REGISTERED) {
        return make_move("%: license_asset { asset: '%' }", {owners_of(asset), id});
    }
    if (asset.stage() < wire::PROCESSED) {
        return make_move(
            "%: declare_stage_not_needed { asset: '%' stage: % reason: 'r' }",
            {owners_of(asset), id, asset.stage() == wire::LICENSED ? "AGGREGATED" : "PROCESSED"});
    }
    return next_review(board, id, asset);
}

void make_ready(DryRun& dry_run, const std::string& asset) {
    constexpr int kStepsMax = 10;
    const Board& board = dry_run.board();
    if (const auto ends_ms = board.asset(asset).notice_ends_ms(); board.now_ms() < ends_ms) {
        dry_run.wait(ends_ms - board.now_ms());
    }
    for (int steps = 0; steps < kStepsMax; ++steps) {
        const auto step = next_preparation(board, asset);
        if (!step || !dry_run.play(*step)) {
            return;
        }
    }
}

void commission_reports(DryRun& dry_run, const std::string& provider, const std::string& asset,
                        const std::string& seller) {
    dry_run.play(make_statement(provider, "security-test", keys::asset(asset),
                                value_of("standard", "GBT-22239-2019")));
    for (const Bytes& subject : {keys::asset(asset), keys::organisation(seller)}) {
        dry_run.play(make_statement(provider, "risk-assessment", subject, value_of("risk", "low")));
    }
}

void seek_remedy(DryRun& dry_run, const std::string& asset, const std::string& victim) {
    const std::set<std::string> family = family_of(dry_run.board(), asset);
    for (const std::string& id : family) {
        if (dry_run.board().setup().rules >= kFirstRulesWithStopAppeals) {
            appeal_stops(dry_run, id, victim);
        }
        answer_statements(dry_run, id, victim);
        hear_objections(dry_run, id, asset, victim);
    }
    appeal_revocations(dry_run, asset, victim);
    revoke_franchises(dry_run, sector_of(asset));
    dry_run.wait(kDayMs);
    for (const std::string& id : family) {
        hear_objections(dry_run, id, asset, victim);  // a stand-in may decide by now
        review_again(dry_run, id);
    }
}

}  // namespace sanquan::game
