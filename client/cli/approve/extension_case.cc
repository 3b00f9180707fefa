#include "client/cli/approve/extension_case.h"

#include <algorithm>
#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <limits>

#include "client/api/answers.h"
#include "client/api/reports.h"
#include "client/api/requests.h"
#include "client/cli/policy/notation.h"
#include "client/cli/policy/rows.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/model/role_key.h"

namespace sanquan::cli {
namespace {

Status load_ending_role(client::LedgerClient& ledger, wire::GrantRole grant,
                        TermExtension& extension) {
    SANQUAN_TRY_ASSIGN(const auto page, api::list_records(patient(ledger), extension.subject));
    wire::RoleRecord role;
    for (const auto& found : page.records()) {
        SANQUAN_TRY(from_json(found.record().json(), role));
    }
    grant.set_lead(role.lead());
    extension.terms.mutable_grant_role()->Swap(&grant);
    extension.ends.value = role.valid_until_ms();
    return {};
}

Status load_ending_statement(client::LedgerClient& ledger, TimeMs now, TermExtension& extension) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::get_signed_statement(patient(ledger), extension.subject));
    wire::StatementRecord record;
    SANQUAN_TRY(from_json(answer.statement().json(), record));
    const wire::MakeStatement& before = record.terms();
    SANQUAN_TRY_ASSIGN(const auto rows, load_rows(ledger, "form", before.form()));
    extension.form = rows.front().row;
    extension.ends.value = before.valid_until_ms();
    if (const std::uint64_t longest = extension.form.form().term_ms_max(); longest != 0) {
        extension.latest.value = now.value + longest;
    }
    // SECURITY: only the fields that the case shows are signed again.
    wire::MakeStatement& terms = *extension.terms.mutable_make_statement();
    terms.set_form(before.form());
    terms.set_subject(before.subject());
    terms.set_content(before.content());
    *terms.mutable_values() = before.values();
    *terms.mutable_addressees() = before.addressees();
    return {};
}

void add_restated_lines(const Context& context, const TermExtension& extension,
                        LabelledLines& lines) {
    const wire::MakeStatement& terms = extension.terms.make_statement();
    lines.add("form", "表单", visible(terms.form()));
    lines.add("subject", "对象", subject_text(context, terms.subject()));
    for (const wire::Fact& value : terms.values()) {
        const std::string name = visible(value.name());
        const auto* found = field_named(extension.form.form(), name);
        const auto& field = found == nullptr ? wire::FormField::default_instance() : *found;
        const std::string title = field.has_title() ? local_text(context, field.title()) : name;
        lines.add(name.c_str(), title.c_str(), shown_value(context, field, value.value()));
    }
    lines.add("content", "所审查内容", to_hex(terms.content()));
    lines.add("addressed to", "接收方", visible(comma_list(terms.addressees())));
}

TimeMs extended_end(const TermExtension& extension, TimeMs until) {
    return extension.latest.value == 0 ? until : std::min(until, extension.latest);
}

}  // namespace

wire::Operation TermExtension::operation_until(TimeMs until) const {
    wire::Operation operation = terms;
    if (operation.has_grant_role()) {
        operation.mutable_grant_role()->set_valid_until_ms(until.value);
    } else if (extended_end(*this, until) == until) {
        // Without an end, the ledger fills in the form's longest term.
        operation.mutable_make_statement()->set_valid_until_ms(until.value);
    }
    return operation;
}

Result<std::vector<TermExtension>> load_term_extensions(const Context& context,
                                                        client::LedgerClient& ledger) {
    std::vector<TermExtension> extensions;
    TimeMs now;
    PageWalk walk{api::GetWaiting().kind("extend").target(),
                  std::numeric_limits<std::uint32_t>::max()};
    const Status read = walk_whole_pages(
        context, ledger, walk, [&](const boost::json::object& answer) -> Result<std::size_t> {
            SANQUAN_TRY_ASSIGN(const auto page, api::Tables::read(answer));
            now.value = page.time_ms();
            const std::size_t before = extensions.size();
            for (const auto& listed : page.tables()) {
                for (const auto& row : listed.rows()) {
                    if (listed.name() == "waiting") {
                        extensions.emplace_back().subject = api::WaitingRow(row).subject();
                    }
                }
            }
            return extensions.size() - before;
        });
    // Older nodes refuse the parameters, and a node without reports must not hold up the other cases.
    if (!read && read.error().code != Code::kBadRequest && !context.json) {
        std::cerr << context.say(
            "The statements and roles that end soon could not be read ({0}); see sanquan "
            "waiting.\n",
            "未能读取即将到期的声明和角色（{0}）；请见 sanquan waiting。\n",
            text(read.error().code));
    }
    for (TermExtension& extension : extensions) {
        const auto role = role_of_key(extension.subject);
        SANQUAN_TRY(role ? load_ending_role(ledger, *role, extension)
                         : load_ending_statement(ledger, now, extension));
    }
    return extensions;
}

std::string extension_title(const Context& context, const TermExtension& extension) {
    return extension.terms.has_grant_role()
               ? word_text(context, wire::Role_Name(extension.terms.grant_role().role()))
               : local_text(context, extension.form.title());
}

std::string extension_lines(const Context& context, const TermExtension& extension, TimeMs until) {
    LabelledLines lines(context);
    if (extension.terms.has_grant_role()) {
        const wire::GrantRole& grant = extension.terms.grant_role();
        lines.add("holder", "持有方", context.directory().organisation(grant.organisation()));
        lines.add("lead", "牵头部门", grant.lead() ? context.say("yes", "是") : "");
    } else {
        add_restated_lines(context, extension, lines);
    }
    lines.add("valid until", "有效期至", date_text(extension.ends, context.zone));
    lines.add("if you approve", "批准即表示",
              context.say("confirm that this still holds, and renew it until {0}",
                          "确认上述内容仍然成立，并续期至 {0}",
                          date_text(extended_end(extension, until), context.zone)));
    return lines.text();
}

}  // namespace sanquan::cli
