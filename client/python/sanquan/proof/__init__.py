"""The offline verifier. It uses no network and no clock, and must judge every file as ledger/proof does."""
