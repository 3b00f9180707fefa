// Who uses which command, for the lists in `sanquan --help` and `sanquan --help-all`.
#include "client/cli/shell/program.h"

namespace sanquan::cli {

std::vector<CommandGroup> first_page_groups() {
    return {
        {"For members",
         "成员机构",
         {"practice", "join", "console", "waiting", "market", "buy", "apply", "fetch", "renew",
          "statement"}},
        {"For owners of data",
         "数据所有权人",
         {"inspect", "sell", "provide", "publish", "serve", "trace", "verify"}},
        {"For regulators", "监管方", {"deals", "report", "case"}},
    };
}

std::vector<CommandGroup> command_groups() {
    return {
        {"For everyday use",
         "日常使用",
         {"practice", "status",   "console", "waiting", "papers",    "inspect", "sell",  "provide",
          "publish",  "edition",  "offer",   "delist",  "refund",    "serve",   "buy",   "fetch",
          "renew",    "holdings", "call",    "proxy",   "meters",    "trace",   "asset", "right",
          "market",   "trade",    "trades",  "deals",   "statement", "explain"}},
        {"For members",
         "成员机构",
         {"join", "apply", "org", "team", "key", "agreement", "tender", "bid-commitment", "draft",
          "sign", "cosign"}},
        {"For banks and accountants", "银行与财务人员", {"bank", "invoices", "month"}},
        {"For data stewards", "数据管理员", {"import", "catalogue", "export"}},
        {"For authorities and assessors",
         "主管部门与评估机构",
         {"approve", "govern", "attest", "statements", "stops", "forms", "requirements",
          "code-lists", "commitment"}},
        {"For regulators and auditors",
         "监管方与审计方",
         {"report", "case", "journal", "refusals", "watch", "prove", "verify", "audit"}},
        {"For node operators",
         "节点运维人员",
         {"network", "node", "doctor", "backup", "restore", "epoch", "bench"}},
        {"For developers",
         "开发者",
         {"submit", "dry-run", "send", "get", "record", "events", "mirror", "completion"}},
    };
}

}  // namespace sanquan::cli
