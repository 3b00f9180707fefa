// The one unit that compiles the functions of toml++.
#define TOML_IMPLEMENTATION
#include "ledger/codec/toml_parser.h"
