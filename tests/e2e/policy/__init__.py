"""One story for each row of docs/reference/policy.md; tests/e2e/policy_walk.py runs them."""
