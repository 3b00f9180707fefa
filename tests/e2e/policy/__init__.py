"""One story for each row of docs/POLICY.md; tests/e2e/policy_walk.py runs them."""
