#include "client/cli/approve/inspect_asset.h"

#include <cstdlib>
#include <system_error>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/inspect/differences.h"
#include "client/inspect/hidden_names.h"
#include "client/inspect/inspection_text.h"
#include "client/lib/ledger_client.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "client/trade/buy/fetch.h"
#include "client/trade/edition_layout.h"
#include "client/trade/signed_inspection.h"

namespace sanquan::cli {
namespace {

class OfficeInspection final : trade::FetchListener {
  public:
    OfficeInspection(Context& context, const InspectAssetFlags& flags, trade::Buyer& office)
        : context_(context), flags_(flags), office_(office) {}

    Status run(const std::string& what) {
        SANQUAN_TRY_ASSIGN(code_, trade::find_asset_of(office_, what));
        SANQUAN_TRY_ASSIGN(const auto asset, api::get_asset(office_.ledger, code_));
        is_personal_ = asset.asset().source_class() == api::SourceClass::kPersonalData;
        Bytes file;
        if (flags_.edition != 0) {
            SANQUAN_TRY_ASSIGN(const auto answer,
                               api::get_edition(office_.ledger, code_, flags_.edition));
            SANQUAN_TRY_ASSIGN(file, from_hex(answer.edition().content()));
        }
        const std::string request = asset.review().file_text();
        if (asset.has_review() && (request == "AGREED" || asset.channel_text() == "CHANNEL_OPEN")) {
            return count();
        }
        SANQUAN_TRY_ASSIGN(const auto stated, trade::load_inspections(office_.ledger, code_, file));
        const bool is_listing = what.starts_with("L-");
        // An exchange may ask only about a listing that awaits it.
        if (!asset.has_review() ||
            (request == "NOT_ASKED" && stated.is_supported && !stated.may_sign && !is_listing)) {
            show_stated("stated", stated, "");
            return {};
        }
        const std::string seller = asset.review().seller();
        if (request == "REFUSED") {
            context_.exit = ExitCode::kRefused;
            show_stated("declined", stated,
                        context_.say("The seller DECLINED to show the file. To ask again:\n    "
                                     "sanquan attest file-request --of {0} --to {1}\n",
                                     "【卖方拒绝】卖方不同意调阅该文件。如需再次申请：\n    "
                                     "sanquan attest file-request --of {0} --to {1}\n",
                                     visible(code_), visible(seller)));
            return {};
        }
        if (request == "NOT_ASKED") {
            SANQUAN_TRY(ask(seller, is_listing ? what : ""));
        }
        show_stated("asked", stated,
                    context_.say("{0} has been asked for the file, and sees that in `sanquan "
                                 "waiting`. Repeat this command once it has agreed.\n",
                                 "已向{0}申请调阅文件，对方可在 `sanquan waiting` "
                                 "中看到。待其同意后，请再次执行本命令。\n",
                                 context_.directory().organisation(seller)));
        return {};
    }

  private:
    Status confirm_use(const wire::RecordUse& /*use*/) override {
        return fail(Code::kAccessUseNeeded,
                    context_.say("an inspection never spends a use of a licence",
                                 "检查不会消耗许可的使用次数"));
    }

    void show_stated(const char* state, const trade::FileInspections& stated,
                     const std::string& advice) const {
        show(context_, {{"asset", code_}, {"state", state}, {"inspections", stated.json}},
             trade::inspections_text(context_, stated) + advice);
    }

    Result<std::string> sign(const wire::Operation& operation) {
        SANQUAN_TRY_ASSIGN(const trade::Sent sent, office_.ledger.send({{operation}}));
        if (sent.refusal != Code::kOk) {
            return tl::unexpected(office_.refusal_of(sent));
        }
        return sent.subject;
    }

    Result<std::string> ask(const std::string& seller, const std::string& listing) {
        wire::Operation operation;
        wire::MakeStatement& request = *operation.mutable_make_statement();
        request.set_form("file-request");
        request.set_subject("asset/" + code_);
        request.add_addressees(seller);
        if (!listing.empty()) {
            wire::Fact& grounds = *request.add_values();
            grounds.set_name("listing");
            grounds.set_value("listing/" + listing);
        }
        return sign(operation);
    }

    // The file may hold personal data, so it passes through a folder that only this user can read.
    Status count() {
        std::error_code ignored;
        std::string folder =
            (std::filesystem::temp_directory_path(ignored) / "sanquan-inspect-XXXXXX").string();
        if (mkdtemp(folder.data()) == nullptr) {
            return fail(Code::kIo, context_.say("cannot make the folder {0}; set TMPDIR",
                                                "无法创建目录 {0}；请设置 TMPDIR", folder));
        }
        trade::FetchOptions options;
        options.what = code_;
        options.edition = flags_.edition;
        options.out = flags_.keep.empty() ? std::filesystem::path(folder) / "file" : flags_.keep;
        const trade::FetchReport fetched = trade::fetch(office_, options, *this);
        Status judged =
            fetched.outcome ? judge(fetched, options.out) : tl::unexpected(fetched.outcome.error());
        std::filesystem::remove_all(folder, ignored);
        return judged;
    }

    [[nodiscard]] std::string verdict_text(const trade::FileInspections& stated,
                                           const inspect::Inspection& own,
                                           const std::vector<std::string>& differences) const {
        if (!stated.seller) {
            return context_.say("The seller has signed no inspection of this file.\n",
                                "卖方未签署该文件的检查结果。\n");
        }
        std::string text = trade::explanations_text(context_, stated.seller->explanations);
        if (!differences.empty()) {
            text += context_.say("THE SELLER'S COUNTS ARE WRONG:\n",
                                 "【声明不实】卖方的统计与文件不符：\n");
        } else if (inspect::is_read_alike(stated.seller->result, own)) {
            text += context_.say("The seller's counts are right.\n", "卖方的统计属实。\n");
        } else {
            text += context_.say(
                "The seller counted with another release, so compare for yourself: {0}\n",
                "卖方使用其他版本的程序统计，请自行比对：{0}\n",
                trade::counts_text(context_, stated.seller->result));
        }
        for (const std::string& difference : differences) {
            text += "  " + difference + '\n';
        }
        return text;
    }

    Status judge(const trade::FetchReport& fetched, const std::filesystem::path& file) {
        SANQUAN_TRY_ASSIGN(const auto stated,
                           trade::load_inspections(office_.ledger, code_, fetched.content));
        // A server that publishes editions cannot sign, so the seller's last layout and explanations stand.
        const auto sellers =
            (stated.seller ? stated.seller : stated.latest).value_or(trade::SignedInspection());
        const auto read = [&](const inspect::Layout& layout) {
            return inspect::inspect_file(file, context_, layout);
        };
        SANQUAN_TRY_ASSIGN(auto own, stated.seller
                                         ? read(sellers.result.layout)
                                         : trade::inspect_edition(context_, read, stated, {}));
        if (std::error_code ignored; flags_.keep.empty()) {
            std::filesystem::remove(
                file, ignored);  // before the wait for the ledger, which may be interrupted
        }
        inspect::choose_hidden_names(own, is_personal_, sellers.result.columns);
        const auto differences = stated.seller && inspect::is_read_alike(stated.seller->result, own)
                                     ? inspect::differences(context_, stated.seller->result, own,
                                                            stated.seller->omitted_columns)
                                     : std::vector<std::string>();
        boost::json::object shown = inspect::to_json(own);
        shown["asset"] = code_;
        shown["state"] = "counted";
        shown["edition"] = fetched.edition;
        shown["inspections"] = stated.json;
        shown["differences"] = boost::json::array(differences.begin(), differences.end());
        std::string text = fetched.edition == 0
                               ? ""
                               : context_.say("Edition {0}: ", "第 {0} 版：", fetched.edition);
        text += inspect::inspection_text(context_, own) + verdict_text(stated, own, differences);
        // Buyers would reject the file on this count, which is right only if the seller's is wrong.
        if (differences.empty() && stated.may_sign && !stated.can_carry(own)) {
            text += context_.say(
                "Your count is not signed, because this node is too old to show it rightly.\n",
                "节点版本过旧，无法正确显示本方的统计结果，因此未予签署。\n");
        } else if (stated.may_sign && !flags_.is_unsigned &&
                   (own.is_inspected() || own.identifiers() != 0 || !differences.empty())) {
            SANQUAN_TRY_ASSIGN(auto operation,
                               signed_count(fetched.content, own,
                                            trade::with_names_of(own, sellers).explanations));
            operation.mutable_make_statement()->set_negative(!differences.empty());
            SANQUAN_TRY_ASSIGN(const std::string id, sign(operation));
            shown["statement"] = id;
            text +=
                context_.say("Your count is signed as {0}, and outweighs the seller's.\n",
                             "已签署本方的统计结果（{0}），其效力高于卖方的声明。\n", visible(id));
        }
        show(context_, shown, text);
        context_.exit = differences.empty() ? ExitCode::kOk : ExitCode::kRefused;
        return {};
    }

    // SECURITY: the office does not repeat the seller's words, which could fill the statement and crowd out its findings.
    [[nodiscard]] Result<wire::Operation> signed_count(const Bytes& file,
                                                       const inspect::Inspection& own,
                                                       const trade::Explanations& sellers) const {
        trade::Explanations explained;
        for (const inspect::Column& column : own.columns) {
            if (column.identifiers != 0 && sellers.contains(column.label())) {
                explained[column.label()] = "";
            }
        }
        return trade::make_inspection(code_, file, own, explained);
    }

    Context& context_;
    const InspectAssetFlags& flags_;
    trade::Buyer& office_;
    bool is_personal_ = false;
    std::string code_;
};

}  // namespace

void add_inspect_asset_flags(Subcommand& command, InspectAssetFlags& flags) {
    command.add_options({
        {"--as", &flags.as, "With an asset: the office that checks it",
         "检查资产时：执行检查的机构"},
        {"--edition", &flags.edition, "With an asset: this edition", "检查资产时：指定版次",
         from_to(1U, UINT32_MAX - 1)},
        {"--keep", &flags.keep, "With an asset: keep the fetched file under this name",
         "检查资产时：以此文件名保留调阅的文件"},
        {"--no-sign", &flags.is_unsigned, "With an asset: do not put your count on the ledger",
         "检查资产时：不将本方的统计结果记入账本"},
    });
}

Status inspect_asset(Context& context, const std::string& asset, const InspectAssetFlags& flags) {
    return buy::run_as_buyer(context, {.as = flags.as}, [&](trade::Buyer& office) {
        return OfficeInspection(context, flags, office).run(asset);
    });
}

}  // namespace sanquan::cli
