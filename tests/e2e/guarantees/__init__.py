"""The promises of docs/GUARANTEES.md, played on a running network. Each module lists its functions in GUARANTEES."""
