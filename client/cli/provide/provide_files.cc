// One run of `sanquan provide`: it reads the files or the table, asks once, and gives each file to the host as soon as that may hold it.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "client/api/requests.h"
#include "client/cli/provide/commands.h"
#include "client/cli/provide/provision_text.h"
#include "client/cli/sell/hosted_sales.h"
#include "client/cli/sell/office_wait.h"
#include "client/cli/sell/sale_files.h"
#include "client/cli/sell/sale_text.h"
#include "client/cli/serve/commands.h"
#include "client/cli/shell/confirm.h"
#include "client/import/catalogues/text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/open_data.h"
#include "client/trade/provide/catalogue_entries.h"
#include "client/trade/provide/entrusted_data.h"
#include "client/trade/publish/uploading.h"
#include "client/trade/sell/provision_plan.h"
#include "client/trade/sell/sale_records.h"
#include "client/trade/sell/sale_run.h"
#include "ledger/model/provision.h"

namespace sanquan::cli {
namespace {

// A table names offices as people do, so a whole name in the register counts too.
Result<std::string> recipient_office(Context& context, trade::Ledger& ledger,
                                     const std::string& name) {
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, name));
    SANQUAN_TRY_ASSIGN(const auto entries,
                       trade::load_list(ledger, api::ListOrganisations().limit(500),
                                        &api::OrganisationPage::organisations));
    std::vector<std::string> found;
    for (const auto& entry : entries) {
        const auto record = entry.organisation();
        const bool has_name =
            record.threshold() > 0 && (record.name().zh() == name || record.name().en() == name);
        if (record.kind() == api::OrganisationKind::kGovernmentBody &&
            entry.id() != ledger.member().id && (entry.id() == id || has_name)) {
            found.push_back(entry.id());
        }
    }
    if (found.size() != 1) {
        return fail(Code::kBadRequest,
                    context.say("'{0}' does not name one other government body; see `sanquan org "
                                "list`. Companies get data with --on-application.",
                                "“{0}”未能唯一对应其他政府部门；见 `sanquan org "
                                "list`。向企业提供数据请用 --on-application。",
                                name));
    }
    return found.front();
}

Status look_up_offices(Context& context, trade::Ledger& ledger, std::vector<trade::Sale>& sales) {
    std::map<std::string, std::string> ids;
    for (trade::Sale& sale : sales) {
        trade::SaleOption& offices = sale.options.share_with;
        for (const std::string& name : imports::forms::split(std::exchange(offices.text, {}),
                                                             {",", "，", "、", ";", "；", "\n"})) {
            if (!ids.contains(name)) {
                SANQUAN_TRY_ASSIGN(ids[name], recipient_office(context, ledger, name));
            }
            offices.append(ids[name]);
        }
    }
    return {};
}

Result<trade::SaleOptions> provision_options(Context& context, const trade::SellingParty& party,
                                             const ProvideFlags& flags) {
    trade::SaleOptions options = typed_options(flags.values);
    for (const auto& [way, is_chosen] : {std::pair{ProvisionWay::kOpen, flags.is_open},
                                         {ProvisionWay::kApplication, flags.is_on_application},
                                         {ProvisionWay::kEntrusted, flags.entrusts},
                                         {ProvisionWay::kShared, options.share_with.is_set}}) {
        if (is_chosen) {
            options.way.set(std::string(word_of(way)));
        }
    }
    if (!flags.term.empty()) {
        options.entrusted_term.set(flags.term);
    }
    if (options.platform.is_set) {
        SANQUAN_TRY_ASSIGN(options.platform.text,
                           organisation_named(context, options.platform.text));
    }
    if (flags.promises_columns) {
        options.promise_columns.set("yes");
    }
    SANQUAN_TRY_ASSIGN(const auto chosen, choose_host(context, options.host.text));
    options.host.text = chosen.host;
    if (!chosen.host.empty() && !party.host.empty() && party.host != chosen.host) {
        return fail(Code::kHostedElsewhere, party.host);
    }
    SANQUAN_TRY(look_up_parties(context, options));
    return options;
}

// An office that closes a row may believe that this has withdrawn the dataset.
Status warn_of_closed_rows(Context& context, trade::Ledger& ledger, const std::string& as,
                           const std::vector<imports::ClosedRow>& rows) {
    SANQUAN_TRY_ASSIGN(const auto provisions,
                       trade::load_list(ledger, api::ListProvisions().side("provider").limit(100),
                                        &api::ProvisionPage::provisions, trade::kEveryPage));
    std::map<std::string, std::string> places;
    for (const imports::ClosedRow& row : rows) {
        places.emplace(std::filesystem::path(row.file).filename().string(), row.place);
        for (const std::string& name : row.names) {
            places.emplace(name, row.place);
        }
    }
    places.erase("");
    for (const auto& provision : provisions) {
        const std::vector<std::string> names{provision.asset(), provision.title().en(),
                                             provision.title().zh(), provision.file_name()};
        const auto named = std::ranges::find_if(
            names, [&](const std::string& name) { return places.contains(name); });
        if (named != names.end() && !provision.has_entrusting() &&
            provision.way_text() != word_of(ProvisionWay::kShared)) {
            context.warn(context.say(
                "{0} is closed, but {1} is still provided to the public. To stop that:\n  sanquan "
                "provide --withdraw {2}{3}",
                "{0}为不予开放，但 {1} 仍在向社会提供。如需停止：\n  sanquan provide --withdraw "
                "{2}{3}",
                visible(places.at(*named)), context.directory().asset(provision.asset()),
                visible(provision.asset()), flag_with("as", as)));
        }
    }
    return {};
}

// The pending ones belong here too, because an earlier run may have been cut short.
Result<std::vector<trade::Sale>> lapsed_provisions(trade::Ledger& ledger,
                                                   const trade::SaleOptions& options,
                                                   const ProvideFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto provisions, trade::load_entrusted(ledger));
    std::vector<trade::Sale> sales;
    for (const auto& provision : provisions) {
        const auto state = provision.entrusting();
        // `approve` does only tasks, and an early renewal is none.
        const bool renews = provision.has_renewal() && !flags.ask;
        if ((state.status() != api::EntrustingStatus::kEntrusted || renews) &&
            state.has_successor() == provision.has_renewal() &&
            (flags.successor.empty() || state.successor() == flags.successor)) {
            sales.push_back({provision.asset(), {}, options});
            sales.back().options.asset.set(provision.asset());
        }
    }
    return sales;
}

Result<std::vector<trade::Sale>> named_provisions(Context& context, trade::Ledger& ledger,
                                                  const trade::SellingParty& party,
                                                  const ProvideFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto options, provision_options(context, party, flags));
    if (!flags.table.empty()) {
        return sales_of_table(
            context, flags.table, flags.encoding, flags.sheet, options,
            !flags.yes && !flags.dry_run, imports::OfferKind::kProvision,
            [&](const auto& rows) { return warn_of_closed_rows(context, ledger, flags.as, rows); });
    }
    if (!flags.files.empty()) {
        return sales_of_files(context, party, flags.files, options, flags.packs);
    }
    if (options.asset.text.empty() && flags.entrusts && flags.again) {
        return lapsed_provisions(ledger, options, flags);
    }
    if (options.asset.text.empty()) {
        return fail(
            Code::kBadRequest,
            context.say("give files, a folder, --table or --list; see `sanquan provide --help`",
                        "请指定文件、目录、--table 或 --list；见 `sanquan provide --help`"));
    }
    return std::vector{trade::Sale{options.asset.text, {}, options}};
}

class ProvisionScreen final : public trade::SaleListener {
  public:
    ProvisionScreen(Context& context, const ProvideFlags& flags, const trade::SellingParty& party,
                    const trade::SellerLedger& own)
        : context_(context), flags_(flags), party_(party), own_(own) {}

    void on_file_moved(const trade::Sale& sale) override { warn_of_moved_file(context_, sale); }
    void on_level_kept(const trade::Sale& sale) override { warn_of_kept_level(context_, sale); }

    void on_planned(const std::vector<trade::Sale>& sales) override {
        if (!context_.json) {
            std::cerr << (flags_.dry_run ? sales_preview : provisions_preview)(context_, party_,
                                                                               sales)
                      << entrusting_remarks(context_, sales) << '\n';
        }
    }

    bool agrees() override {
        if (flags_.ask) {
            return flags_.ask();
        }
        return flags_.yes || !can_ask(context_) ||
               ask_yes(
                   context_.say("Is this true, and do you sign it?", "以上内容是否属实并签署？"));
    }

    void on_waiting(const std::vector<trade::Sale>& sales, const Status& contact) override {
        if (!contact) {
            tell_once(message_text(context_, contact.error().context) + '\n');
            return;
        }
        upload(sales);
        tell_once(
            context_.say("Waiting for the offices. Ctrl-C stops, and the same command continues.\n",
                         "正在等候各部门。按 Ctrl-C 可中止，再次执行同一命令即可继续。\n"));
        if (!rests_with_practice_offices(context_, sales)) {
            for (const std::string& line : awaited_lines(context_, flags_.as, sales)) {
                tell_once(line);
            }
        }
        if (context_.draws_progress()) {
            (waiting_ ? *waiting_ : waiting_.emplace(context_, context_.say("provided", "已办结")))
                .update(fmt::format("{} / {}",
                                    std::ranges::count_if(sales, trade::is_provision_complete),
                                    sales.size()));
        }
    }

    Status conclude(trade::SaleOutcome outcome) {
        waiting_.reset();
        auto sales = with_remedies(context_, party_, flags_.as, std::move(outcome.sales));
        std::erase_if(uploads_, [](const auto& upload) { return !upload.second; });
        if (outcome.is_agreed) {
            upload(sales);
        }
        OpenAddresses addresses;
        for (trade::Sale& sale : sales) {
            if (const Status& sent = uploads_[sale.file.asset]; !sent) {
                sale.failure =
                    Error{sent.error().code,
                          context_.say("the host does not have the file yet; run this again ({0})",
                                       "代存方尚未收到文件，请重新执行本命令（{0}）",
                                       sent.error().context)};
            } else if (!sale.is_stuck() && sale.provision.is_in_force && trade::is_opened(sale)) {
                SANQUAN_TRY_ASSIGN(
                    addresses[sale.file.asset],
                    trade::load_open_address(context_, *own_.ledger, sale.file.asset));
            }
        }
        if (std::ranges::any_of(sales, &trade::Sale::is_stuck)) {
            context_.exit = ExitCode::kRefused;
        }
        show(context_, provisions_json(sales, addresses),
             (outcome.is_agreed ? provisions_report(context_, party_, flags_.as, sales, addresses)
                                : context_.say("Nothing was signed.\n", "未签署任何内容。\n")) +
                 stuck_provisions_text(context_, party_, sales, flags_.dry_run));
        return {};
    }

  private:
    void tell_once(const std::string& line) {
        if (!context_.json && told_.insert(line).second) {
            waiting_.reset();
            std::cerr << line;
        }
    }

    Status upload_one(const trade::Sale& sale) {
        // Earlier editions are found among the copies that this machine keeps.
        if (sale.series.is_live || sale.way.asset.content() != to_hex(sale.fingerprint)) {
            if (sale.has_file() || sale.has_signed("host")) {
                SANQUAN_TRY(upload_asset(context_, party_.id, sale.file.asset));
            }
            return {};
        }
        if (!link_) {
            SANQUAN_TRY_ASSIGN(link_, trade::HostLink::find(context_, own_, sale.file.asset));
        }
        return link_ ? link_->send_file(sale.file) : fail(Code::kNotHosted, sale.file.asset);
    }

    void upload(const std::vector<trade::Sale>& sales) {
        Progress progress(context_, context_.say("uploading", "正在上传"));
        Status last;
        for (const trade::Sale& sale : sales) {
            if (sale.is_stuck() || !trade::is_hosted(party_, sale) ||
                trade::planned_host(party_, sale).empty() || uploads_.contains(sale.file.asset)) {
                continue;
            }
            progress.update(visible(sale.name));
            // A host that does not answer is not tried once for each file.
            if (last || last.error().code != Code::kSellerUnreachable) {
                last = upload_one(sale);
            }
            uploads_[sale.file.asset] = last;
        }
    }

    Context& context_;
    const ProvideFlags& flags_;
    const trade::SellingParty& party_;
    const trade::SellerLedger& own_;
    std::optional<trade::HostLink> link_;
    std::map<std::string, Status> uploads_;  // by asset; a failed one is tried once more at the end
    std::set<std::string> told_;
    std::optional<Progress> waiting_;
};

}  // namespace

Status provide_files(Context& context, const trade::SellerLedger& own, trade::SellingParty party,
                     const ProvideFlags& flags) {
    trade::Ledger& ledger = *own.ledger;
    party.again = flags.again;
    for (const std::string& owner : flags.also) {
        SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, owner));
        party.also.insert(id);
    }
    SANQUAN_TRY_ASSIGN(const auto service, api::get_service(ledger, party.id));
    const auto hosted = service.hosted_assets();
    party.hosted = {hosted.begin(), hosted.end()};
    party.host = service.host();
    if (party.host.empty() && !service.service().address().empty() &&
        typed_options(flags.values).host.is_set) {
        return fail(Code::kHasOwnService, context.say("leave out --host", "请去掉 --host"));
    }
    SANQUAN_TRY_ASSIGN(auto sales, named_provisions(context, ledger, party, flags));
    if (sales.empty()) {
        show(context, provisions_json({}, {}),
             context.say("No dataset needs to be entrusted again.\n",
                         "没有需要重新授权运营的数据集。\n"));
        return {};
    }
    SANQUAN_TRY_ASSIGN(party.platforms, trade::load_sector_platforms(ledger));
    for (trade::Sale& sale : sales) {
        sale.is_provided = true;
    }
    SANQUAN_TRY(look_up_offices(context, ledger, sales));
    SANQUAN_TRY(trade::find_catalogue_entries(context, ledger, sales));
    ProvisionScreen screen(context, flags, party, own);
    SANQUAN_TRY_ASSIGN(auto outcome, trade::run_sales(context, ledger, screen,
                                                      {.party = party,
                                                       .sales = std::move(sales),
                                                       .is_dry_run = flags.dry_run,
                                                       .waits = flags.wait}));
    return screen.conclude(std::move(outcome));
}

}  // namespace sanquan::cli
