#include "client/cli/trades/trade_import.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <system_error>

#include "client/cli/shell/confirm.h"
#include "client/cli/trades/earlier_results.h"
#include "client/cli/trades/earlier_sales.h"
#include "client/cli/trades/held_rows.h"
#include "client/cli/trades/import_results.h"
#include "client/cli/trades/party_names.h"
#include "client/cli/trades/rival_prices.h"
#include "client/cli/trades/trade_batches.h"
#include "client/cli/trades/trade_table.h"
#include "client/formats/sheets/column_report.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

Result<std::vector<Sheet>> load_sheets(const std::filesystem::path& file,
                                       const std::string& encoding, SheetLanguage say) {
    SANQUAN_TRY_ASSIGN(const auto bytes, read_whole_file(file, kSheetFileBytesMax));
    return read_sheets(bytes, encoding, say);
}

class TradeImport {
  public:
    TradeImport(Context& context, const TradeFlags& flags)
        : context_(context), flags_(flags), say_{context.chinese} {}

    Status run() {
        SANQUAN_TRY(load_table());
        SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
        std::vector<std::string> signers = flags_.also;
        signers.insert(signers.begin(), flags_.as);
        for (std::string& signer : signers) {
            signer = profile->organisation_id(signer);
        }
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context_, flags_.as));
        PartyNames parties(context_, ledger);
        SANQUAN_TRY(read_rows(parties));
        if (!context_.json) {
            std::cout << trades_preview(context_, table_, trades_) << std::flush;
        }
        TradeBatches batches(context_, ledger, signers);
        SANQUAN_TRY_ASSIGN(booked_, load_booked_sales(context_, ledger, signers.front(), trades_));
        recognise_booked(booked_, table_, trades_);
        SANQUAN_TRY(recognise_earlier_readings(batches));
        SANQUAN_TRY(hold_doubtful(batches));
        SANQUAN_TRY(batches.check(trades_));
        if (!flags_.out_of_order) {
            SANQUAN_TRY(batches.hold_overtaken(trades_));
        }
        compare_with_booked(context_, booked_, trades_);
        review();
        return finish(batches);
    }

  private:
    [[nodiscard]] std::filesystem::path result_path(bool is_dry_run) const {
        return flags_.out.empty()
                   ? std::filesystem::path(flags_.file)
                         .replace_extension(is_dry_run ? ".check.csv" : ".result.csv")
                   : std::filesystem::path(flags_.out);
    }

    Status load_table() {
        SANQUAN_TRY_ASSIGN(auto sheets, load_sheets(flags_.file, flags_.encoding, say_));
        reported_ = take_earlier_results(sheets);
        SANQUAN_TRY_ASSIGN(table_,
                           find_trade_table(std::move(sheets), flags_.sheet, flags_.columns, say_));
        SANQUAN_TRY_ASSIGN(rules_.filter, RowFilter::make(table_.header, flags_.where, say_));
        std::error_code absent;
        if (std::filesystem::equivalent(result_path(flags_.dry_run), flags_.file, absent)) {
            return fail(Code::kBadRequest,
                        say_("the results would replace the file itself; give another --out",
                             "结果会覆盖原文件；请另行指定 --out"));
        }
        const std::filesystem::path last_result = result_path(/*is_dry_run=*/false);
        if (std::filesystem::is_regular_file(last_result, absent)) {
            sheets = load_sheets(last_result, "", say_).value_or(std::vector<Sheet>());
            reported_.merge(take_earlier_results(sheets));
        }
        return {};
    }

    Status read_rows(PartyNames& parties) {
        SANQUAN_TRY_ASSIGN(rules_.seller, parties.id_of(flags_.as));
        rules_.party_of = [&parties](const std::string& cell) { return parties.id_of(cell); };
        rules_.prices.exponent_of = [this](const std::string& currency) {
            return context_.directory().exponent(currency);
        };
        rules_.prices.currency = flags_.currency;
        if (!flags_.decimal.empty()) {
            rules_.prices.decimal_sign = flags_.decimal == "comma" ? ',' : '.';
        }
        if (!flags_.date_order.empty()) {
            rules_.date_order =
                flags_.date_order == "dmy" ? DateOrder::kDayFirst : DateOrder::kMonthFirst;
        }
        settle_trade_columns(table_, rules_, say_);
        SANQUAN_TRY(check_rival_prices(table_, rules_, say_));
        SANQUAN_TRY_ASSIGN(trades_, read_trades(table_, rules_, say_));
        filter_advice_ = find_unfinished(table_, rules_.filter, trades_);
        return {};
    }

    // The ledger is asked, and not only its journal, because a node may lack the journal of that time.
    Status recognise_earlier_readings(TradeBatches& batches) {
        const auto is_open = [](const TradeRow& trade) {
            return trade.is_unchecked() || trade.status == TradeStatus::kInvalid;
        };
        if ((booked_.is_complete && booked_.by_reference.empty()) ||
            std::ranges::none_of(trades_, is_open)) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(auto earlier, read_trades_as_before(table_, rules_, say_));
        std::set<std::string> references;
        for (const TradeRow& trade : trades_) {
            references.insert(trade.reference);
        }
        for (std::size_t i = 0; i < earlier.size(); ++i) {
            const std::string& reference = earlier[i].reference;
            if (!is_open(trades_[i]) || references.contains(reference) ||
                (booked_.is_complete && !booked_.by_reference.contains(reference))) {
                earlier[i].mark(TradeStatus::kSkipped);
            }
        }
        SANQUAN_TRY(batches.check(earlier));
        adopt_earlier_references(context_, earlier, trades_);
        return {};
    }

    [[nodiscard]] bool allows(TradeDoubt doubt) const {
        return std::ranges::find(flags_.allow, doubt_word(doubt)) != flags_.allow.end();
    }

    [[nodiscard]] bool has_unfinished() const {
        return std::ranges::any_of(
            trades_, [](const TradeRow& trade) { return trade.doubt == TradeDoubt::kUnfinished; });
    }

    Status hold_doubtful(TradeBatches& batches) {
        if (!booked_.is_complete) {  // a row that is booked already raises no doubt
            SANQUAN_TRY(batches.find_booked(trades_));
        }
        if (!allows(TradeDoubt::kUnfinished)) {
            hold_unfinished(context_, trades_);
        }
        const bool may_ask =
            can_ask(context_) && !flags_.yes && !flags_.dry_run && !has_unfinished();
        if (!allows(TradeDoubt::kRepeat)) {
            hold_repeats(context_, booked_, table_, trades_);
        }
        if (may_ask) {
            ask_about(context_, TradeDoubt::kRepeat, trades_);
        }
        if (!allows(TradeDoubt::kZeroPrice)) {
            hold_zero_prices(context_, trades_);
        }
        if (may_ask) {
            ask_about(context_, TradeDoubt::kZeroPrice, trades_);
        }
        return {};
    }

    void review() {
        TradeReview review{context_, table_, rules_, trades_, {}};
        warn_of_lost_bookings(review, reported_);
        if (!booked_.is_complete) {
            review.warnings.push_back(
                {"no_journal",
                 say_("this node lacks part of the journal, so a sale that was booked under a "
                      "damaged reference goes unnoticed; choose another node with --node",
                      "本节点缺少部分流水，无法发现以被改动的编号入账的交易；请用 --node "
                      "换一个节点"),
                 {}});
        }
        warn_of_contradictions(review);
        warn_of_odd_rows(review);
        warnings_ = std::move(review.warnings);
        if (!context_.json) {
            std::cout << trades_review(context_, warnings_, trades_) << std::flush;
        }
    }

    // Why nothing is sent; empty if sending may begin.
    [[nodiscard]] std::string reason_not_to_send() const {
        if (has_unfinished()) {
            return context_.say(
                "Nothing was sent, because some rows are not completed sales. To leave them out, "
                "add{0}\nIf they are sales after all, give --allow unfinished.",
                "未发送任何交易：有些行不是已完成的交易。如要排除这些行，请加{0}\n"
                "如确为已完成的交易，请加 --allow unfinished。",
                visible(filter_advice_));
        }
        if (flags_.dry_run) {
            return say_("Nothing was sent. To send, repeat without --dry-run.",
                        "未发送任何交易。去掉 --dry-run 重新执行即可发送。");
        }
        if (flags_.strict && std::ranges::any_of(trades_, &TradeRow::is_rejected)) {
            return say_("Nothing was sent, because --strict requires every row to pass.",
                        "未发送任何交易：--strict 要求每一行都通过检查。");
        }
        if (flags_.yes || !can_ask(context_) ||
            std::ranges::none_of(trades_, &TradeRow::is_to_send)) {
            return {};
        }
        std::cerr << trades_summary(context_, trades_);
        return ask_yes(say_("Sign and send the rows that passed?", "是否签名并发送通过检查的行？"))
                   ? ""
                   : say_("Nothing was sent.", "未发送任何交易。");
    }

    // Sends the checked rows if it may, and reports on all of them however that ends.
    Status finish(TradeBatches& batches) {
        const std::filesystem::path path = result_path(flags_.dry_run);
        const auto save = [&] {
            return replace_file(path, trades_result_csv(context_, table_, trades_));
        };
        boost::json::object answer = review_json(warnings_, trades_);
        const std::string withheld = reason_not_to_send();
        Status sent;
        if (withheld.empty()) {
            SANQUAN_TRY(save());  // a path that cannot be written must fail before money moves
            sent = batches.send(trades_);
        }
        const std::string unsent = withheld.empty()
                                       ? say_("sending stopped; run the same command again",
                                              "发送已中止；请重新执行同一命令")
                                       : withheld.substr(0, withheld.find('\n'));
        for (TradeRow& trade : trades_) {
            if (!flags_.dry_run && trade.is_to_send()) {
                trade.mark(TradeStatus::kNotSent, unsent);
            }
            if (trade.is_rejected() || trade.status == TradeStatus::kNotSent) {
                context_.exit = ExitCode::kRefused;
            }
        }
        const Status saved = save();
        if (context_.json && sent && saved) {
            add_trades_json(answer, trades_);
            answer["columns"] = columns_json(report_columns(table_));
            answer["dry_run"] = flags_.dry_run;
            answer["result_file"] = path.string();
            if (has_unfinished()) {
                answer["suggested_filter"] = plain_cell(filter_advice_);
            }
            show(context_, answer, "");
        } else if (!context_.json) {
            std::cout << trades_summary(context_, trades_);
            if (saved) {
                std::cout << context_.say("Results: {0}\n", "结果文件：{0}\n", path.string());
            }
            std::cout << withheld << (withheld.empty() ? "" : "\n");
        }
        return sent ? saved : sent;
    }

    Context& context_;
    const TradeFlags& flags_;
    SheetLanguage say_;
    SheetTable table_;
    TradeRules rules_;
    std::vector<TradeRow> trades_;
    std::set<std::string> reported_;  // the references that result files call booked
    std::string filter_advice_;
    BookedSales booked_;
    std::vector<TradeWarning> warnings_;
};

}  // namespace

Status import_trades(Context& context, const TradeFlags& flags) {
    return TradeImport(context, flags).run();
}

}  // namespace sanquan::cli
