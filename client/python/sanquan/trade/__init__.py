"""Typed calls for selling and buying licences. They are written for asyncio, and `sanquan.blocking` wraps them for `Client`."""
