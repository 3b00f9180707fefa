"""Data frames in and out (docs/reference/data-frames.md). pandas is imported only once a frame is needed."""
