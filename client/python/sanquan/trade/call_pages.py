"""Reads a paged route to its end. Where it cannot tell how the pages go on, it raises rather than end early."""

import asyncio
import time
from collections.abc import AsyncGenerator, Awaitable, Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import reduce
from operator import getitem

from ..errors import SanquanError, require
from .call_answer import Answer
from .call_request import PROTOCOL_HEADER, CallLink

NextPage = Callable[[Answer], str | Mapping[str, object] | None]
"""Gives the next page's link, or the query parameters that change for it. None, also as every parameter's value, ends the pages."""

_NEXT_MEMBERS = (("next",), ("next_url",), ("nextLink",), ("@odata.nextLink",), ("links", "next"), ("_links", "next"), ("paging", "next"),
                 ("next_page",), ("next_cursor",), ("nextCursor",), ("next_page_token",), ("nextPageToken",), ("has_more",))
_REDIRECTS_MAX = 5
_ADVICE = "pass `next_page` to say how the pages go on"


def _stated_next(page: Answer, *, is_first: bool) -> object:
    """A link, a sign of further pages such as a cursor, or nothing."""
    if "next" in page.links:
        return page.links["next"]
    with suppress(ValueError, RecursionError):
        document = page.json()
        for names in _NEXT_MEMBERS:
            with suppress(KeyError, TypeError):
                found = reduce(getitem, names, document)
                return found.get("href", found) if isinstance(found, dict) else found
    require(PROTOCOL_HEADER in page.headers or not is_first, "UNSUPPORTED",
            f"the seller's `sanquan serve` is too old to pass a link to the next page; {_ADVICE}")
    return page.headers.get("X-Next-Cursor") or page.headers.get("X-Next-Page")


@dataclass(frozen=True)
class Pager:
    call: Callable[[CallLink, int], Awaitable[Answer]]  # takes the page's number too
    routes: Collection[str]
    next_page: NextPage | None
    wait_seconds: float

    async def read(self, first: CallLink) -> AsyncGenerator[Answer, None]:
        link: CallLink | None = first
        seen: set[CallLink] = set()
        redirects = 0
        while link:
            require(link not in seen and redirects <= _REDIRECTS_MAX, "SELLER_ANSWER_INVALID", f"the pages run in a circle at {link}")
            seen.add(link)
            page = await self._when_ready(link, len(seen))
            if page.status // 100 == 3 and "Location" in page.headers:
                link, redirects = self._resolve(link, page.headers["Location"]), redirects + 1
                continue
            if not page.charged:
                raise SanquanError("CALL_FAILED", f"the service answered {link} with HTTP {page.status}: {page.text!r:.200}", page.status)
            yield page
            link, redirects = self._after(link, page, is_first=len(seen) == 1), 0

    async def _when_ready(self, link: CallLink, number: int) -> Answer:
        deadline = time.monotonic() + self.wait_seconds
        while True:
            try:
                return await self.call(link, number)
            except SanquanError as error:
                if error.retry_after is None or time.monotonic() + error.retry_after > deadline:
                    raise
                await asyncio.sleep(max(error.retry_after, 0.25))

    def _after(self, link: CallLink, page: Answer, *, is_first: bool) -> CallLink | None:
        step = self.next_page(page) if self.next_page else _stated_next(page, is_first=is_first)
        if self.next_page and isinstance(step, Mapping):
            return link.with_query(step) if any(value not in (None, "") for value in step.values()) else None
        return self._resolve(link, str(step)) if step else None

    def _resolve(self, current: CallLink, text: str) -> CallLink:
        link = CallLink.parse(text.partition("#")[0])
        end = next(filter(None, reversed(link.values)), link.route)
        if text.startswith("/") and link.route in self.routes and (link.route == current.route or end != current.route):
            return link
        # A link in a body may have the service's own path, as /stations/17/readings for the route `readings`. Only its query is used.
        require(link.query and end in ("", current.route, *current.values[-1:]), "CALL_ROUTE_UNKNOWN",
                f"more pages follow, but {text!r:.200} is not a link to a sold route; {_ADVICE}")
        return replace(current, query=link.query)
