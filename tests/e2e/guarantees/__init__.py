"""The promises of docs/reference/guarantees.md, played on a running network. Each module lists its functions in GUARANTEES."""
