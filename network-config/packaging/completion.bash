# The program prints its own completion, so the two always match.
eval "$(sanquan completion bash)"
