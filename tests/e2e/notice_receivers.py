"""A mail server and a chat robot on loopback, which keep what they get and refuse on request."""

import base64
import contextlib
import email
import email.policy
import http.server
import json
import socketserver
import ssl
import subprocess
import threading
import time
import urllib.parse
from collections.abc import Iterator
from email.message import EmailMessage
from pathlib import Path
from typing import NamedTuple, cast


class Receiver(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, handler: type[socketserver.BaseRequestHandler]) -> None:
        super().__init__(("127.0.0.1", 0), handler)
        self.address = f"127.0.0.1:{self.server_address[1]}"

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        with self:
            try:
                yield
            finally:
                self.shutdown()


class MailServer(Receiver):
    """`tls` is "starttls", "implicit" or "none". While `is_busy`, it defers every mail. It refuses one with `spam` in it."""

    def __init__(self, folder: Path) -> None:
        super().__init__(MailSession)
        self.certificate, key = folder / "mail.crt", folder / "mail.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=mail", "-keyout", key,
                        "-addext", "subjectAltName=IP:127.0.0.1", "-out", self.certificate], check=True, capture_output=True)
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(self.certificate, key)
        self.tls, self.spam, self.is_busy, self.deferred = "starttls", "", False, 0
        self.greeting, self.mechanisms = "", "GSSAPI NTLM PLAIN"
        self.refusals: dict[str, str] = {}  # by recipient
        self.logins: list[bytes] = []
        self.mails: list[tuple[list[str], EmailMessage]] = []

    def texts_for(self, address: str) -> list[str]:
        return [mail.get_content() for recipients, mail in self.mails if address in recipients]

    def take(self, recipients: list[str], content: bytes) -> str:
        mail = cast(EmailMessage, email.message_from_bytes(content, policy=email.policy.strict))
        if self.is_busy:
            self.deferred += 1
            return "451 later"
        if self.spam and self.spam in mail.get_content():
            return "554 spam"
        self.mails.append((recipients, mail))
        return "250 queued"


class MailSession(socketserver.StreamRequestHandler):
    server: MailServer

    def say(self, reply: str) -> None:
        self.wfile.write(f"{reply}\r\n".encode())

    def secure(self) -> None:
        self.request = self.server.context.wrap_socket(self.request, server_side=True)
        self.setup()

    def handle(self) -> None:
        with contextlib.suppress(OSError):
            if self.server.tls == "implicit":
                self.secure()
            self.say("220 ready")
            self.converse()

    def converse(self) -> None:
        recipients = []
        while line := self.rfile.readline().decode().strip():
            if line.startswith("EHLO"):
                self.server.greeting = line
                self.say("250-mail\r\n" + "250-STARTTLS\r\n" * (self.server.tls == "starttls") + f"250 AUTH {self.server.mechanisms}")
            elif line == "STARTTLS":
                self.say("220 go on")
                self.secure()
            elif line.startswith("AUTH"):
                self.say("334 ")
                self.server.logins.append(base64.b64decode(self.rfile.readline()))
                self.say("235 welcome")
            elif line == "DATA":
                self.say("354 go on")
                content = b""
                while (part := self.rfile.readline()) not in (b".\r\n", b""):
                    content += part
                self.say(self.server.take(recipients, content))
            elif refusal := self.server.refusals.get(line.removeprefix("RCPT TO:").strip("<>")):
                self.say(refusal)
            else:
                if line.startswith("RCPT TO:"):
                    recipients.append(line.removeprefix("RCPT TO:").strip("<>"))
                self.say("221 bye" if line == "QUIT" else "250 ok")


class Post(NamedTuple):
    seconds: float
    query: dict[str, str]
    text: str


class Robot(Receiver):
    """Answers with each of `errors` once, and always with status 200."""

    def __init__(self, *errors: int) -> None:
        super().__init__(RobotRequest)
        self.errors = iter(errors)
        self.posts: list[Post] = []


class RobotRequest(http.server.BaseHTTPRequestHandler):
    server: Robot

    def do_POST(self) -> None:
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        query = dict(urllib.parse.parse_qsl(self.path.partition("?")[2]))
        self.server.posts.append(Post(time.monotonic(), query, message["text"]["content"] if "msgtype" in message else ""))
        self.send_response_only(200)
        self.end_headers()
        code, text = ("code", "msg") if "/hook" in self.path else ("errcode", "errmsg")
        self.wfile.write(json.dumps({code: next(self.server.errors, 0), text: "as asked"}).encode())
