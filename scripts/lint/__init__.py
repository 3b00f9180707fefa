"""The parts of scripts/check_lint.py."""
