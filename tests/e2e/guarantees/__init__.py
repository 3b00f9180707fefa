"""The promises of docs/start/guarantees.md, played on a running network. Each module lists its functions in GUARANTEES."""
