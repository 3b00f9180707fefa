"""The Python client of Sanquan, a ledger for data rights.

Start with `Client`, or `AsyncClient` under asyncio. `verify` checks a voucher without any server.
"""

from . import wire
from .async_client import AsyncClient
from .chain import Chain
from .client import Client
from .errors import OutcomeUnknown, Refused, SanquanError
from .events import Event
from .keys import PrivateKey, Signer, key_registration
from .profile import Node, Profile
from .proof.trust import Trust, verify_trust
from .proof.voucher import Anchor, Fact, verify
from .signatures import PublicKey
from .tables import Report, Table
from .transaction import Outcome, Transaction
from .units import from_now, money

__all__ = [
    "Anchor", "AsyncClient", "Chain", "Client", "Event", "Fact", "Node", "Outcome", "OutcomeUnknown", "PrivateKey", "Profile",
    "PublicKey", "Refused", "Report", "SanquanError", "Signer", "Table", "Transaction", "Trust", "from_now", "key_registration",
    "money", "verify", "verify_trust", "wire",
]
