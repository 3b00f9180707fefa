#include "client/portal/paper_routes.h"

#include <algorithm>
#include <boost/algorithm/string/split.hpp>
#include <boost/json/serialize.hpp>

#include "client/bank/account_file.h"
#include "client/lib/route_path.h"
#include "client/lib/transaction_builder.h"
#include "client/portal/paper_file.h"
#include "client/support/answer.h"
#include "ledger/base/text.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kSaleTermsBytesMax = 16U << 10U;
constexpr std::size_t kPaperFileNameBytesMax = 240;
constexpr std::size_t kPaperNoteBytesMax = 300;
constexpr std::size_t kPaperReasonBytesMax = 1'024;
// A bank that restores its folder from a backup can fetch the accounts of these days again.
constexpr std::uint64_t kTakenPaperDays = 30;

TimeMs days_from_now(std::uint64_t days) { return {client::now_ms().value + days * 86'400'000}; }

Language language_of(const ServerRequest& request) {
    return {request.header("accept-language").starts_with("zh")};
}

std::vector<std::string> parts_between(const std::string& text, char separator) {
    std::vector<std::string> parts;
    return boost::split(parts, text, [separator](char one) { return one == separator; });
}

std::string paper_parameter(const ServerRequest& request, std::string_view prefix) {
    for (const auto& part :
         parts_between(request.target.substr(request.target.find('?') + 1), '&')) {
        if (part.starts_with(prefix)) {
            return client::decode_escapes(part.substr(prefix.size()));
        }
    }
    return {};
}

client::HttpResponse paper_json(const boost::json::object& object) {
    return {200, "application/json", boost::json::serialize(object), "", ""};
}

Result<client::HttpResponse> paper_entry(const Result<StoredPaper>& paper) {
    return paper.map([](const StoredPaper& found) { return paper_json(found.entry); });
}

client::HttpResponse list_papers(const PaperStore& store, const PaperKey& topic, bool only_open) {
    boost::json::object list;
    boost::json::array& papers = list["papers"].emplace_array();
    for (auto& entry : store.list(topic)) {
        if (!only_open || member_text(entry, "status") != "taken") {
            papers.emplace_back(std::move(entry));
        }
    }
    return paper_json(list);
}

Result<client::HttpResponse> open_paper(const PaperStore& store, const PaperKey& key,
                                        const std::string& reader) {
    const auto note_reader = [&](StoredPaper& paper) {
        if (member_is_true(paper.entry, "kept") && reader != key.sender &&
            std::ranges::none_of(member_objects(paper.entry, "opened"), [&](const auto& one) {
                return member_text(one, "organisation") == reader;
            })) {
            boost::json::array opened = member_list(paper.entry, "opened");
            opened.emplace_back(boost::json::object{
                {"organisation", reader}, {"time_ms", std::to_string(client::now_ms().value)}});
            paper.entry["opened"] = std::move(opened);
        }
    };
    SANQUAN_TRY_ASSIGN(auto paper, store.change(key, note_reader));
    if (!member_is_true(paper.entry, "kept")) {
        return fail(Code::kNotFound);
    }
    return client::HttpResponse{200, "application/octet-stream", std::move(paper.content), "", ""};
}

// Evidence that somebody has seen leaves a trace.
Result<StoredPaper> withdraw_paper(const PaperStore& store, const PaperKey& key) {
    return store.change(key, [&](StoredPaper& paper) {
        if (key.kind != "order" || member_list(paper.entry, "opened").empty()) {
            paper = {};
        } else {
            paper.entry["status"] = "withdrawn";
            paper.erase_content();
        }
    });
}

// The digest by which the ledger knows the paper, so that nobody can put other content in its place.
Result<std::string> name_of_paper(const Chain& chain, const PaperKey& key,
                                  const ServerRequest& request) {
    const Language language = language_of(request);
    if (key.kind == "order") {
        return hash(chain.content_hash(), {request.body}).hex();
    }
    SANQUAN_TRY_ASSIGN(const auto file, bank::parse_account_file(request.body, language));
    if (file.member != key.sender || file.bank != key.subject) {
        return fail(Code::kBadRequest,
                    language.say("This account file names another member or another bank.",
                                 "该账户文件所载的机构或结算银行不符。"));
    }
    return to_hex(bank::account_digest(file, chain.suite));
}

}  // namespace

client::HttpResponse PaperRoutes::describe(const std::string& url) const {
    return paper_json({{"place", url.empty() ? "computer" : "portal"},
                       {"url", url},
                       {"chain_id", chain_.id.hex()},
                       {"bytes_max", kPaperBytesMax},
                       {"days", days_}});
}

Result<StoredPaper> PaperRoutes::receive(PaperKey key, const ServerRequest& request) const {
    const Language language = language_of(request);
    if (request.body.empty()) {
        return fail(Code::kBadRequest, language.say("The file is empty.", "文件为空。"));
    }
    boost::json::object facts;
    if (key.kind == "sale") {
        key.name = paper_parameter(request, "name=");
        // It is parsed as deep as a list of papers will hold it.
        const auto terms = parse_strict_json(request.body, kSaleTermsBytesMax);
        if (!is_paper_word(key.name) || !terms || !terms->is_object() ||
            !parse_strict_json("[[[" + request.body + "]]]")) {
            return fail(Code::kBadRequest,
                        language.say(
                            "An unfinished sale needs a name, and a JSON object of at most 16 KiB.",
                            "出售草稿须有名称，内容须为不超过 16 KiB 的 JSON 对象。"));
        }
        facts["terms"] = *terms;
    } else {
        SANQUAN_TRY_ASSIGN(key.name, name_of_paper(chain_, key, request));
        const std::string called = paper_parameter(request, "file=");
        const std::string note = paper_parameter(request, "note=");
        if (!check_free_text(note, kPaperNoteBytesMax)) {
            return fail(Code::kBadText, language.say("A note is plain text of at most 300 bytes.",
                                                     "备注须为不超过 300 字节的普通文字。"));
        }
        const PaperFile file = describe_paper_file(
            check_name(called, kPaperFileNameBytesMax) ? called : "", request.body);
        facts = {{"file", file.name}, {"type", file.type}, {"note", note}};
    }
    return store_.change(key, [&](StoredPaper& paper) {
        if (key.kind == "order" && !paper.entry.empty()) {
            facts["opened"] = member_list(paper.entry, "opened");
            facts["received_ms"] = member_text(paper.entry, "received_ms");
        }
        paper = make_paper(key, request.body, days_from_now(days_));
        for (const auto& one : facts) {
            paper.entry[one.key()] = one.value();
        }
    });
}

Result<StoredPaper> PaperRoutes::decide(const PaperKey& key, bool takes,
                                        const std::string& reason) const {
    SANQUAN_TRY(check_free_text(reason, kPaperReasonBytesMax));
    const char* status = takes ? "taken" : "refused";
    auto decided = store_.change(key, [&](StoredPaper& paper) {
        if (!paper.entry.empty() && member_text(paper.entry, "status") != status) {
            paper.entry["status"] = status;
            paper.entry["reason"] = reason;
            paper.entry["expires_ms"] =
                std::to_string(days_from_now(takes ? kTakenPaperDays : days_).value);
        }
    });
    if (decided && decided->entry.empty()) {
        return fail(Code::kNotFound);
    }
    return decided;
}

Result<client::HttpResponse> PaperRoutes::route(const ServerRequest& request,
                                                const PortalMember& member,
                                                NodeForwarder& nodes) const {
    auto parts = parts_between(request.path().substr(kPapersPath.size()), '/');
    const bool is_post = request.method == "POST";
    if ((parts.size() != 3 && parts.size() != (is_post ? 6U : 5U)) || !parts.front().empty() ||
        (!is_post && request.method != "GET") || !is_paper_word(member.organisation) ||
        !std::all_of(parts.begin() + 1, parts.end(), is_paper_word)) {
        return fail(Code::kNotFound);
    }
    parts.resize(6);
    PaperKey key{parts[1], parts[2], parts[3], parts[4]};
    const std::string& action = parts[5];
    const bool is_own = key.sender == member.organisation;
    SANQUAN_TRY_ASSIGN(const PaperAccess may, load_paper_access(key, member, request, nodes));
    if (key.name.empty() && !is_post) {
        key.sender = may.opens_others ? "" : member.organisation;
        return list_papers(store_, key, !paper_parameter(request, "open=").empty());
    }
    if (key.name.empty() && may.sends) {
        key.sender = member.organisation;
        return paper_entry(receive(key, request));
    }
    if (!is_post && (is_own ? may.opens_own : may.opens_others)) {
        return open_paper(store_, key, member.organisation);
    }
    if (action == "withdraw" && is_own && may.withdraws) {
        return paper_entry(withdraw_paper(store_, key));
    }
    if ((action == "take" || action == "refuse") && may.answers) {
        return paper_entry(decide(key, action == "take", request.body));
    }
    return fail(Code::kForbidden);
}

Result<client::HttpResponse> PaperRoutes::answer(const ServerRequest& request,
                                                 const PortalMember& member,
                                                 NodeForwarder& nodes) const {
    auto answered = route(request, member, nodes);
    const Language language = language_of(request);
    const Code code = answered ? Code::kOk : answered.error().code;
    if (code == Code::kForbidden) {
        return fail(
            code,
            language.say("These papers are not for your organisation, or your key may not do this.",
                         "这些材料不对贵方开放，或您的密钥没有此项权限。"));
    }
    if (code == Code::kNotFound) {
        return fail(
            code, language.say(
                      "There is no such task or paper. Its sender can send an erased paper again.",
                      "没有该事项或材料。已删除的材料可由提交方重新发送。"));
    }
    if (code == Code::kQuotaExceeded) {
        return fail(code,
                    language.say("Your room for papers is full. Withdraw some, or ask the portal's "
                                 "operator for more.",
                                 "贵方的材料空间已满。请撤回部分材料，或联系门户运营方扩容。"));
    }
    return answered;
}

}  // namespace sanquan::portal
