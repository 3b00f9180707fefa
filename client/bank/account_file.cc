#include "client/bank/account_file.h"

#include <boost/json/serialize.hpp>

#include "client/api/clerk.h"
#include "ledger/base/text.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::bank {

Status check_account(const AccountFile& file, const Language& language) {
    if (file.account.size() < 6 || file.account.size() > 34 ||
        file.account.find_first_not_of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") !=
            std::string::npos) {
        return fail(Code::kBadText, language.say("an account number has 6 to 34 digits or letters",
                                                 "账号须由 6 至 34 位数字或字母组成"));
    }
    // SECURITY: line breaks separate the parts of the digest.
    if (!check_name(file.member) || !check_name(file.holder) || !check_name(file.branch)) {
        return fail(Code::kBadText,
                    language.say("the holder and the branch each need one line of text",
                                 "户名和开户行均须填写，且不得换行"));
    }
    return {};
}

Bytes account_digest(const AccountFile& file, Suite suite) {
    return Bytes(hash(suite == Suite::kSm ? HashAlgorithm::kSm3 : HashAlgorithm::kSha256,
                      {"sanquan-account\n", file.member, "\n", file.holder, "\n", file.account,
                       "\n", file.branch, "\n", file.salt})
                     .view());
}

std::string account_file_text(const AccountFile& file) {
    return boost::json::serialize(boost::json::object{{"member", file.member},
                                                      {"bank", file.bank},
                                                      {"currency", file.currency},
                                                      {"holder", file.holder},
                                                      {"account", file.account},
                                                      {"branch", file.branch},
                                                      {"salt", file.salt}}) +
           '\n';
}

Result<AccountFile> parse_account_file(std::string_view text, const Language& language) {
    if (text.starts_with("\xEF\xBB\xBF")) {
        text.remove_prefix(3);
    }
    const auto value = parse_strict_json(text, kAccountFileBytesMax);
    const api::ClerkAccount saved(
        value && value->is_object() ? api::Part::unchecked(value->get_object()) : api::Part());
    if (saved.salt().empty()) {
        return fail(
            Code::kBadEncoding,
            language.say(
                "this is not an account file; a member writes one with `sanquan bank account`",
                "这不是收款账户文件；该文件由成员机构用 `sanquan bank account` 生成"));
    }
    AccountFile file{saved.member(),  saved.bank(),   saved.currency(), saved.holder(),
                     saved.account(), saved.branch(), saved.salt()};
    SANQUAN_TRY(check_account(file, language));
    return file;
}

}  // namespace sanquan::bank
