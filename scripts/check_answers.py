#!/usr/bin/env python3
"""Checks that the C++ client asks through the requests of client/api, and reads answers through its views.

A misspelt or missing member counts as empty when it is read by string, and an empty "already paid" pays twice.
A hand-written address that forgets `net` or `deals` gets the older figures.
"""

import re

from gate_lib import CPP, code_only, finish, line_of, parse_root, read, tree_files

# An exception names a file or a folder. One that is no longer needed fails the check.
MAY_READ_BY_STRING = {
    "client/api/shape.cc": "implements the views",
    "client/api/view.cc": "implements the views",
    "client/backup/contents.cc": "reads a backup's table of contents",
    "client/books/report_sheet.cc": "shows any table by the columns that it names",
    "client/cli/approve/application.cc": "reads an applicant's file",
    "client/cli/approve/case_text.cc": "shows records by the names of their fields",
    "client/cli/bench/bench_world.cc": "checks the receipts of a benchmark's setup",
    "client/cli/buy/offer_text.cc": "shows a listing's terms by the names of their protobuf fields",
    "client/cli/founding/": "reads the founders' files",
    "client/cli/health/status_command.cc": "shows what any node says, even if it is incomplete",
    "client/cli/import/outcome.cc": "reads JSON that the command made",
    "client/cli/import/outcome_report.cc": "reads JSON that the command made",
    "client/cli/inspect/inspect_command.cc": "reads JSON that the command made",
    "client/cli/network/node_command.cc": "names a key after the node's epoch",
    "client/cli/network/practice_command.cc": "reads a practice network's settings",
    "client/cli/operations/document_aliases.cc": "handles the fields that the user wrote",
    "client/cli/operations/key_command.cc": "reads JSON that the command made",
    "client/cli/operations/key_file.cc": "reads a key's registration file",
    "client/cli/operations/operation_commands.cc": "handles the fields that the user wrote",
    "client/cli/operations/operation_examples.cc": "handles the fields that the user wrote",
    "client/cli/operations/operation_fields.cc": "handles the fields that the user wrote",
    "client/cli/operations/submit_command.cc": "shows receipts",
    "client/cli/policy/row_proposals.cc": "handles the fields that the user wrote",
    "client/cli/processes/node_toml.cc": "reads TOML",
    "client/cli/processes/practice.cc": "reads a practice network's settings",
    "client/cli/proofs/proof_command.cc": "reads what to ask proofs of, and then verifies those",
    "client/cli/provide/provision_text.cc": "reads JSON that the command made",
    "client/cli/queries/answer_text.cc": "shows records by the names of their fields",
    "client/cli/queries/asset_finder.cc": "follows a record of any type to its asset",
    "client/cli/queries/export_command.cc": "copies DCAT documents, which have no view",
    "client/cli/queries/node_register.cc": "reads the register into protobuf records",
    "client/cli/queries/node_status.cc": "shows what any node says, even if it is incomplete",
    "client/cli/queries/query_commands.cc": "shows any answer",
    "client/cli/queries/sale_words.cc": "shows records by the names of their fields",
    "client/cli/reports/case_reasons.cc": "reads the local file of reasons",
    "client/cli/reports/table_query.cc": "copies prices between any tables for --json",
    "client/cli/reports/table_screen.cc": "shows any table by the columns that it names",
    "client/cli/shell/fact_text.cc": "shows receipts",
    "client/cli/shell/receipt_text.cc": "shows receipts",
    "client/cli/shell/record_json.cc": "shows records by the names of their fields",
    "client/cli/shell/record_text.cc": "shows records by the names of their fields",
    "client/cli/watch/health_source.cc": "reads the watcher's state file",
    "client/cli/watch/watch_command.cc": "reads the events that the watcher made",
    "client/import/catalogues/": "reads other portals' catalogues",
    "client/import/datasets/catalogue.cc": "reads other portals' catalogues",
    "client/import/datasets/sector_mapping.cc": "reads the user's mapping file",
    "client/inspect/": "reads Table Schemas and the details of inspections",
    "client/lib/": "is installed, and builds without the generator",
    "client/mirror/block_copy.cc": "copies cells by the names of its SQL columns",
    "client/notices/chat_robot.cc": "reads a chat service's answer",
    "client/notices/notice.cc": "reads the events that the watcher made",
    "client/notices/reminders.cc": "reads the watcher's state file",
    "client/notices/restored_ledger.cc": "reads the events that the watcher made",
    "client/notices/watch_state.cc": "reads the watcher's state file",
    "client/notices/webhook.cc": "reads the events that the watcher made",
    "client/portal/application_routes.cc": "reads a browser's request",
    "client/portal/application_store.cc": "reads the portal's stored entries",
    "client/portal/known_contacts.cc": "reads the portal's stored entries",
    "client/portal/local/bank_jobs.cc": "reads a browser's request",
    "client/portal/local/local_bank.cc": "reads a browser's request",
    "client/portal/local/paper_proxy.cc": "compares the chain that a portal names; a missing one is refused",
    "client/portal/mail_notices.cc": "reads a browser's request",
    "client/portal/mail_subscribers.cc": "reads the portal's stored entries",
    "client/portal/paper_routes.cc": "reads the portal's stored entries",
    "client/portal/paper_store.cc": "reads the portal's stored entries",
    "client/portal/seller_forwarder.cc": "reads HTTP headers",
    "client/seller/calls/success_mark.cc": "reads the seller's own service, by the member that the seller names",
    "client/seller/storage/s3_credentials.cc": "reads a store's file",
    "client/seller/storage/served_files.cc": "reads TOML",
    "client/support/answer.cc": "defines the reads by string",
    "client/support/answer.h": "defines the reads by string",
    "client/support/pages.cc": "walks any list by the name that it is given",
    "client/trade/buy/data_package.cc": "reads the package and the cache that it wrote",
    "client/trade/buy/package_resource.cc": "reads Table Schemas, only to describe a file",
    "client/trade/sell/api/api_sale.cc": "reads the local note of a sale",
    "client/trade/sell/api/openapi_document.cc": "reads the seller's own OpenAPI file",
    "client/trade/sell/api/route_probe.cc": "reads the seller's own service, only to warn",
    "client/trade/sell/sale_note.cc": "reads the local note of a sale",
}
MAY_WRITE_ADDRESSES = {
    "client/cli/health/status_command.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/network/network_parts_command.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/network/node_command.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/operations/operation_commands.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/operations/submit_command.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/proofs/proof_command.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/provide/provision_text.cc": "recognises the address of a seller's open file",
    "client/cli/queries/explain_command.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/queries/node_register.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/queries/node_status.cc": "predates the generated requests, and asks no route that has defaults",
    "client/cli/queries/query_commands.cc": "predates the generated requests, and asks no route that has defaults",
    "client/lib/": "is installed, and builds without the generator",
    "client/seller/apis/route_guide.h": "names a route of the seller's service",
    "client/seller/delivery/download_counts.h": "names a route of the seller's service",
    "client/seller/delivery/open_request.h": "names a route of the seller's service",
    "client/seller/storage/samples.h": "names a route of the seller's service",
    "client/seller/storage/uploads.h": "names a route of the seller's service",
}
# The text has its literals blanked. A subscript that is assigned to writes. A sheet's columns and a user's filters are not JSON.
BY_STRING = re.compile(r"""\b(?:member_(?:texts?|number|objects?|list|is_true)|stamp_height|if_contains|at_pointer|find_pointer)\(
                           | (?<!columns)(?<!candidates)(?:\.|->)at\(\s*""
                           | \bjson\(\)\s*\.(?:at|contains|find)\(
                           | (?<!filter)(?<!filters)(?<!typed)\[""\](?!\s*=[^=]|\s*\.emplace_)""", re.VERBOSE)
# A literal that begins with a route, in a line that is no comment. The bare prefix names no route.
BY_HAND = re.compile(r'^(?! *//).*"/v1/(?:[\w{]|" *\+)', re.MULTILINE)


def violations(texts: dict[str, str], pattern: re.Pattern[str], exceptions: dict[str, str], advice: str) -> list[str]:
    problems = []
    unused = set(exceptions)
    for name, text in texts.items():
        excuses = {one for one in exceptions if name.startswith(one)}
        for match in pattern.finditer(text):
            unused -= excuses
            if not excuses:
                problems.append(f"{name}:{line_of(text, match.start())}: '{match[0].strip()}' {advice} (client/api/README.md)")
    return problems + [f"scripts/check_answers.py:1: {name} needs no exception any more; remove it" for name in unused]


def main() -> None:
    root = parse_root(__doc__).root
    texts = {name: read(root, name) for name in tree_files(root, CPP) if name.startswith("client/")}
    code = {name: code_only(text) for name, text in texts.items()}
    problems = violations(code, BY_STRING, MAY_READ_BY_STRING, "reads by string; use a view")
    problems += violations(texts, BY_HAND, MAY_WRITE_ADDRESSES, "writes an address by hand; use a request")
    finish("answers", problems, f"{len(texts)} files")


if __name__ == "__main__":
    main()
