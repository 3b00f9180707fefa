// The groups that operation_table.cc collects, one file each, and the constants that they share.
//
// The examples tell one story on a new demo network: the sector authority registers an asset and
// grants it to the platform company, which sells a licence to the informatisation authority.
#pragma once

#include <string_view>

#include "client/cli/operations/operation_table.h"

namespace sanquan::cli::groups {

OperationGroup org();
OperationGroup govern();
OperationGroup node();
OperationGroup draft();
OperationGroup tender();
OperationGroup asset();
OperationGroup edition();
OperationGroup right();
OperationGroup market();
OperationGroup trade();
OperationGroup agreement();
OperationGroup statements();
OperationGroup stops();
OperationGroup bank();

using K = FieldKind;

constexpr FieldFlag kAsset = {"asset", "asset", K::kText, kMust, "Asset code", "资产编码"};
constexpr FieldFlag kEvidence = {"evidence",
                                 "evidence",
                                 K::kText,
                                 kMust,
                                 "SHA-256 (SM suite: SM3) of the evidence, hexadecimal",
                                 "证据的 SHA-256（国密套件为 SM3），十六进制"};
constexpr FieldFlag kReason = {"reason", "reason", K::kText, kMust, "Reason", "原因"};
constexpr FieldFlag kReference = {"reference",
                                  "reference",
                                  K::kText,
                                  kMust,
                                  "Your own reference, unique per sender",
                                  "业务编号，同一发送方不得重复"};
constexpr FieldFlag kServerAddress = {"address",
                                      "address",
                                      K::kText,
                                      kMay,
                                      "HOST:PORT of the https server",
                                      "https 服务器的 主机:端口"};
constexpr FieldFlag kServerKey = {"tls-key",
                                  "tls_key",
                                  K::kText,
                                  kMay,
                                  "SHA-256 of the server's public TLS key, hexadecimal",
                                  "服务器 TLS 公钥的 SHA-256，十六进制"};

// The organisations that sign the examples.
constexpr std::string_view kSector = "X-SECTOR-AUTHORITY";
constexpr std::string_view kPlatform = "X-PLATFORM-COMPANY";
constexpr std::string_view kExchange = "X-DATA-EXCHANGE";
constexpr std::string_view kInformatisation = "X-INFORMATISATION-AUTHORITY";
constexpr std::string_view kBank = "X-SETTLEMENT-BANK";
constexpr std::string_view kSecrecy = "X-SECRECY-AUTHORITY";
constexpr std::string_view kLeader = "X-LEADING-GROUP-1";
constexpr std::string_view kSecondLeader = "X-LEADING-GROUP-2";

}  // namespace sanquan::cli::groups
