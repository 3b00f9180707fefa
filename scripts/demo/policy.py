"""The statements that the policy's requirements ask for when public data is processed and sold."""

import time

from . import cast
from .network import Network, digest

FEE_CEILING = 150_000_00  # in fen
SCORES = {"conformity": 96, "completeness": 92, "accuracy": 95, "consistency": 94, "timeliness": 88, "accessibility": 90}


def attest(network: Network, signer: str, form: str, subject: str, **values: str | int) -> str:
    """Makes a statement, and returns its id."""
    fields = [word for name, value in values.items() for word in ("--set", f"{name}={value}")]
    evidence = digest(f"{form} of {subject}")
    outcome = network.json("attest", form, "--of", subject, *fields, "--evidence", evidence, "--as", signer)
    return str(outcome["receipt"]["results"][0]["subject"])


def qualify_staff(network: Network) -> None:
    network.raw("attest", "staff-credential", "--of", cast.DESENSITISER, "--person", "the provider's technician",
                "--evidence", digest("the technician's certificate"), "--as", cast.CYBER)


def allow_fees(network: Network, sector: str) -> None:
    """The authority caps the fees for public data, and the new platform discloses that it has earned nothing yet."""
    attest(network, cast.INFORMATISATION, "fee-ceiling", sector, amount=f"{FEE_CEILING}:CNY")
    year = time.gmtime().tm_year
    attest(network, cast.PLATFORM, "public-disclosure", cast.PLATFORM, year=year, revenue="0.00:CNY", cost="64,000.00:CNY")


def report_quality(network: Network, asset: str) -> str:
    return attest(network, cast.ASSESSOR, "quality-report", asset, **SCORES)
