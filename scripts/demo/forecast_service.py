"""A seller's ordinary HTTP service on loopback, which knows nothing of Sanquan. It invents rain forecasts.

Usage: forecast_service.py LOG. It prints its address, and adds a line to LOG for each request.
"""

import http.server
import json
import sys
import urllib.parse
from random import Random

BROKEN_STATION = "Diqing"


class Forecasts(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        place = urllib.parse.parse_qs(urllib.parse.urlsplit(self.path).query).get("place", ["Kunming"])[0]
        forecast = {"place": place, "rain_mm_tomorrow": round(Random(place).uniform(0, 30), 1), "source": "invented"}
        status, answer = (503, {"error": "the station is down"}) if place == BROKEN_STATION else (200, forecast)
        body = json.dumps(answer, ensure_ascii=False).encode() + b"\n"
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def main() -> None:
    with open(sys.argv[1], "a", buffering=1) as sys.stderr, http.server.ThreadingHTTPServer(("127.0.0.1", 0), Forecasts) as server:
        print(f"http://127.0.0.1:{server.server_port}", flush=True)
        server.serve_forever()


if __name__ == "__main__":
    main()
