// Compiles what instances.h declares.
#define SANQUAN_INSTANCE template
#include "ledger/base/instances.h"
