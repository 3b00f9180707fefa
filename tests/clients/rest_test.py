"""Goal: path values stay data, headers pass both ways, compressed answers are bounded, and pages never end early in silence.

Method: a scripted seller gives the answers and records the requests.
"""

import gzip
import time
import zlib
from email.utils import formatdate

from links_test import CASES
from offline_test import error_of
from scripted import ScriptedCase, problem

FREE = "X-Sanquan-Answer: free"
ECHO = "X-Sanquan-Protocol: 2"


def paid(body, *headers):
    return 200, body, "X-Sanquan-Answer: charged", "X-Sanquan-Meter: M-1", *headers


def busy(retry_after):
    return *problem(429, "CALL_FAILED"), FREE, f"Retry-After: {retry_after}"


class Rest(ScriptedCase):
    def seller(self, *script):
        self.seen = self.asked = []
        return self.api(self.serve(script))

    def links(self):
        return [path.removeprefix("/v1/calls/M-1") for path, _ in self.asked]

    def test_path_values_stay_data(self):
        api = self.seller(paid(b""))
        api.call("readings", path=["昆 5%", 0], query={"a": "+"})
        api.call("/readings/%E6%98%86?q=a+b%26&page=1", query={"page": 2})
        for value in CASES["bad_values"]:
            self.assertEqual(error_of(lambda value=value: api.call("readings", path=[value])).code, "BAD_REQUEST")
        self.assertEqual(self.links(), ["/readings/%E6%98%86%205%25/0?a=%2B", "/readings/%E6%98%86?q=a+b%26&page=2"])

    def test_named_values_take_the_published_order(self):
        parameters = [{"name": "id", "in": "path"}, {"name": "day", "in": "path"}, {"name": "page", "in": "query", "values": 5}, None]
        described = 200, {"routes": [{"name": "readings", "parameters": parameters}]}
        api = self.seller(problem(403, "FORBIDDEN"), lambda request: request.headers["Authorization"] and described, paid(b""))
        api.call("readings", path={"day": 3, "id": 17})
        self.assertEqual(self.links(), [*["/v1/routes/A-1?listing=L-1"] * 2, "/readings/17/3"])
        self.assertIn("takes id, day", str(error_of(lambda: api.call("readings", path={"id": 17}))))
        self.assertTrue(self.seller(problem(404, "NO_SUCH_RESOURCE"), paid(b"")).call("readings", path={}).charged)

    def test_headers_pass_both_ways(self):
        api = self.seller(lambda request: (304, b"", FREE, f"ETag: {request.headers['If-None-Match']}"))
        answer = api.call("stations", headers={"if-none-match": '"v1"'})
        self.assertEqual((answer.status, answer.headers["etag"], api.calls_left), (304, '"v1"', 100))
        for headers in ({"Authorization": "x"}, {"Prefer": "a\r\nb"}):
            self.assertEqual(error_of(lambda headers=headers: api.call("stations", headers=headers)).code, "BAD_REQUEST")

    def test_compressed_answers_are_unpacked(self):
        for encoding, body in (("gzip", gzip.compress(b"ra") + gzip.compress(b"in")), ("deflate", zlib.compress(b"rain")),
                               ("deflate", zlib.compress(b"rain", wbits=-15))):
            answer = self.seller(paid(body, f"Content-Encoding: {encoding}")).call("stations")
            self.assertEqual((answer.text, answer.headers.get("Content-Encoding")), ("rain", None))

    def test_what_cannot_be_unpacked_is_fetched_raw_and_counted_once(self):
        for encoding, body, fault in (("gzip", gzip.compress(bytes(1 << 20)) * 65, "64 MiB"), ("gzip", b"rain", "not valid"),
                                      ("deflate", zlib.compress(b"rain")[:-5], "not valid")):
            api = self.seller(paid(body, f"Content-Encoding: {encoding}"))
            error = error_of(api.call, "stations")
            self.assertIn(fault, error.detail)
            self.assertEqual((api.call("stations", id=error.id, raw=True).body, api.calls_left), (body, 99))

    def test_a_busy_service_says_when_to_return(self):
        for refusal in (busy(3600), busy(formatdate(time.time() + 3600, usegmt=True)), (*problem(503, "BUSY"), "Retry-After: 3600")):
            self.assertAlmostEqual(error_of(list, self.seller(refusal).pages("stations")).retry_after, 3600, delta=300)
            self.assertEqual(len(self.asked), 1)

    def test_the_next_page_is_found_or_its_lack_is_said(self):
        for headers, body, expected in CASES["next_pages"]:
            pages = self.seller(paid(body, ECHO, *map(": ".join, headers.items())), paid([], ECHO)).pages("readings", path=[17])
            self.assertEqual(next(pages).json(), body)
            if expected.isupper():
                self.assertEqual(error_of(next, pages).code, expected)
            else:
                self.assertEqual((len(list(pages)), "".join(self.links()[1:])), (bool(expected), expected))
        self.assertEqual(error_of(list, self.seller(paid([])).pages("stations")).code, "UNSUPPORTED")
        self.assertEqual(error_of(list, self.seller((404, {}, FREE)).pages("stations")).status, 404)

    def test_pages_follow_a_cursor_a_redirect_and_a_pause(self):
        api = self.seller((307, b"", FREE, "Location: /stations?n=5"), paid({"after": "a"}), busy(0), paid({"after": None}))
        self.assertEqual([page.id for page in api.pages("stations", id="job", next_page=lambda page: page.json())], ["job-2", "job-3"])
        self.assertEqual(self.links()[2:], ["/stations?n=5&after=a"] * 2)
