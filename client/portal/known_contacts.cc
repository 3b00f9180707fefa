#include "client/portal/known_contacts.h"

#include <boost/json/serialize.hpp>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/support/answer.h"

namespace sanquan::portal {
namespace {

PaperKey contact_key(const boost::json::object& entry) {
    const std::string company = member_text(entry, "application.organisation.id");
    return {"contact", company, company, "contact"};
}

}  // namespace

bool is_newcomer(const boost::json::object& entry, NodeForwarder& nodes) {
    const std::string company = contact_key(entry).sender;
    if (member_text(entry, "purpose") != "join" || !is_paper_word(company)) {
        return false;
    }
    const auto known = api::GetOrganisation(company).get_json(nodes);
    return !known && known.error().code == Code::kNotFound;
}

Status keep_known_contact(const PaperStore& papers, const boost::json::object& entry,
                          NodeForwarder& nodes) {
    const boost::json::object& contact = member_object(entry, "contact");
    if (!member_is_true(entry, "keep_contact") || contact.empty()) {
        return {};
    }
    const PaperKey key = contact_key(entry);
    const auto signer = api::get_key(nodes, member_text(entry, "id"));
    if (!signer && signer.error().code != Code::kNotFound) {
        return tl::unexpected(signer.error());
    }
    if (signer && signer->live() && signer->organisation() == key.sender) {
        SANQUAN_TRY(papers.change(key, [&](StoredPaper& paper) {
            if (paper.entry.empty()) {
                paper = make_paper(key, boost::json::serialize(contact), {});
                paper.entry["contact"] = contact;
            }
        }));
    }
    return {};
}

void add_known_contact(const PaperStore& papers, boost::json::object& entry) {
    if (const PaperKey key = contact_key(entry);
        member_text(entry, "purpose") == "new_key" && is_paper_word(key.sender)) {
        for (const auto& kept : papers.list(key)) {
            entry["known_contact"] = member_object(kept, "contact");
        }
    }
}

}  // namespace sanquan::portal
