#!/usr/bin/env python3
"""Mails the event on standard input. Use it with `sanquan watch --exec`, which retries when it fails.

To log in over STARTTLS, set SMTP_USER and SMTP_PASSWORD in the environment.
"""

import argparse
import hashlib
import json
import os
import smtplib
import ssl
import sys
from email.message import EmailMessage
from email.utils import formatdate


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--server", required=True, metavar="HOST[:PORT]")
    parser.add_argument("--sender", required=True, metavar="ADDRESS")
    parser.add_argument("--to", required=True, metavar="ADDRESS[,ADDRESS]")
    options = parser.parse_args()
    event = json.load(sys.stdin.buffer)

    mail = EmailMessage()
    mail["From"], mail["To"], mail["Date"] = options.sender, options.to, formatdate()
    mail["Subject"] = f"[Sanquan] {event['text'].splitlines()[0]}"
    # A repeated event gets the same id, so mail programs can drop the copy.
    mail["Message-ID"] = f"<{hashlib.sha256(event['id'].encode()).hexdigest()[:32]}@sanquan.invalid>"
    details = json.dumps(event["data"], ensure_ascii=False, indent=2)
    mail.set_content(f"{event['text']}\n\n{event['id']}\n{details}", cte="base64")

    host, _, port = options.server.partition(":")
    try:
        with smtplib.SMTP(host, int(port or smtplib.SMTP_PORT), local_hostname=os.uname().nodename) as server:
            if user := os.environ.get("SMTP_USER"):
                server.starttls(context=ssl.create_default_context())
                server.login(user, os.environ.get("SMTP_PASSWORD", ""))
            server.send_message(mail)
    except OSError as error:
        sys.exit(f"cannot send mail through {options.server}: {error}")


if __name__ == "__main__":
    main()
