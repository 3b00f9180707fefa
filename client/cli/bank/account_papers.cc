#include "client/cli/bank/account_papers.h"

#include "client/bank/private_folder.h"
#include "client/cli/bank/own_custody.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

bool is_fault_of_account(Code code) {
    return code == Code::kAccountUnregistered || code == Code::kBadEncoding ||
           code == Code::kBadText || code == Code::kCustodyUnknown;
}

// Empty if the paper is not there.
Result<api::Paper> load_account_paper(const portal::PaperClient& papers, const OwnCustody& own) {
    for (const auto& custody : papers.post().is_in_use() ? own.accounts : api::ListOfPayInRow()) {
        SANQUAN_TRY_ASSIGN(const auto sent, papers.list("account/" + custody.bank()));
        for (const auto& paper : sent) {
            if (paper.name() == own.registered.account()) {
                return paper;
            }
        }
    }
    return api::Paper();
}

}  // namespace

OptionRow papers_option(std::string& portal) {
    return {"--papers", &portal,
            "The portal that carries your papers, or none; the profile remembers it",
            "收发材料所用门户的网址，none 表示不使用；只需指定一次"};
}

Result<std::vector<api::ClerkAccount>> collect_account_papers(const bank::Clerk& clerk,
                                                              const portal::PaperClient& papers) {
    std::vector<api::ClerkAccount> kept;
    if (!papers.post().is_in_use()) {
        return kept;
    }
    SANQUAN_TRY_ASSIGN(const auto sent, papers.list("account/" + clerk.bank));
    SANQUAN_TRY_ASSIGN(const auto folder,
                       bank::PrivateFolder::open(clerk.folder, clerk.suite, /*is_written=*/false));
    for (const auto& paper : sent) {
        bool has_it = folder.load_account(from_hex(paper.name()).value_or("")).has_value();
        std::string reason = clerk.session.say("the bank no longer has this file; send it again",
                                               "银行已没有该文件，请重新发送");
        // A refused file is tried again, because its member may have signed the account since.
        if (!has_it && paper.kept()) {
            SANQUAN_TRY_ASSIGN(const Bytes content, papers.read(paper));
            const auto taken = api::ClerkAccount::read(bank::take_account_file(clerk, content));
            has_it = taken.has_value();
            if (has_it) {
                kept.push_back(*taken);
            } else if (is_fault_of_account(taken.error().code)) {
                reason = visible(taken.error().context);
            } else {
                return tl::unexpected(taken.error());
            }
        }
        if (has_it && paper.status() != api::PaperStatus::kTaken) {
            SANQUAN_TRY(papers.answer(paper, "take"));
        } else if (!has_it && paper.status() != api::PaperStatus::kRefused) {
            clerk.session.warn(clerk.session.say("Refused the account file of {0}: {1}",
                                                 "未接受 {0} 的收款账户文件：{1}",
                                                 visible(paper.sender()), reason));
            SANQUAN_TRY(papers.answer(paper, "refuse", reason));
        }
    }
    return kept;
}

Remark account_file_remark(Context& context, const bank::Clerk& member, const BankFlags& flags) {
    const auto own = load_own_custody(member);
    if (!own || own->registered.account().empty()) {
        return {};
    }
    const auto papers = portal::PaperClient::open(context, flags.sending.as, "");
    const api::Paper paper =
        papers ? load_account_paper(*papers, *own).value_or(api::Paper()) : api::Paper();
    const bool has_portal = papers && !papers->post().url().empty();
    const std::string again =
        "sanquan bank account -o account.json" + flag_with("as", flags.sending.as);
    Remark remark;
    remark.members["account_file"] = paper.status_text();
    if (paper.status() == api::PaperStatus::kTaken) {
        remark.text =
            context.say("The bank has your account file.\n", "银行已收妥本方的收款账户文件。\n");
    } else if (paper.status() == api::PaperStatus::kWaiting && has_portal) {
        remark.text = context.say(
            "Your account file is at the portal, and waits for the bank to collect it.\n",
            "收款账户文件已送达门户，等待银行收取。\n");
    } else if (paper.status() == api::PaperStatus::kRefused) {
        remark.text = context.say(
            "The bank refused your account file, and cannot pay: {0}\nTo send it again: {1}\n",
            "银行未接受收款账户文件，无法付款：{0}\n重新发送：{1}\n", visible(paper.reason()),
            again);
    } else {
        remark.members["account_file"] = "unknown";
        remark.text = context.say(
            "The bank skips your payouts until it has your account file, and no receipt for it was "
            "found.\n"
            "Unless you have handed it over, send it: {0}{1}\n",
            "银行收到收款账户文件后才会付款，目前未查到收妥回执。\n如尚未交给银行，请发送：{0}{1}"
            "\n",
            again, has_portal ? "" : context.say(" --papers PORTAL", " --papers 门户网址"));
    }
    return remark;
}

}  // namespace sanquan::cli
