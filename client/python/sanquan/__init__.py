"""The Python client of Sanquan, a ledger for data rights.

Start with `Client`, or `AsyncClient` under asyncio. `verify` checks a voucher without any server.
"""

from . import wire
from .amounts import Money
from .async_client import AsyncClient
from .chain import Chain
from .client import Api, Client
from .errors import CallUnanswered, OutcomeUnknown, Refused, SanquanError, WrongContent
from .events import Event
from .frames.open_data import open_table
from .keys import PrivateKey, Signer, key_registration
from .profile import Node, Profile
from .proof.edition import ProvenEdition, verify_edition
from .proof.trade import Party, Payment, Trade, verify_trade
from .proof.trust import Trust, verify_trust
from .proof.voucher import Anchor, Fact, verify
from .signatures import PublicKey
from .tables import Report, Table
from .trade.account import OrderAccount
from .trade.api import Answer, AsyncApi
from .trade.assets import Sale, Step
from .trade.call_offer import CallOffer, Route
from .trade.call_routes import DescribedRoute, Parameter
from .trade.cases import Case
from .trade.edition_folder import HeldEdition
from .trade.escrow import Complaint, Deposit
from .trade.fetching import Fetched
from .trade.holdings import Customer, HeldLicence, Holding
from .trade.inspections import Column, Inspection, Inspections
from .trade.listings import Listing, Share
from .trade.meters import Meter
from .trade.offers import Offer
from .trade.orders import Order
from .trade.plans import Plan
from .trade.purchase import Purchase
from .trade.quotes import Quote
from .trade.renewals import Renewal
from .trade.rights import Grant
from .trade.series import Edition, Series
from .trade.syncing import FolderUpdate
from .trade.tariffs import Tariff
from .trade.tracing import Trace
from .trade.values import fingerprint
from .trade.vat import Vat
from .transaction import Outcome, Transaction
from .units import from_now, money

__all__ = [
    "Anchor", "Answer", "Api", "AsyncApi", "AsyncClient", "CallOffer", "CallUnanswered", "Case", "Chain", "Client", "Column",
    "Complaint", "Customer", "Deposit", "DescribedRoute", "Edition", "Event", "Fact", "Fetched", "FolderUpdate", "Grant",
    "HeldEdition", "HeldLicence", "Holding", "Inspection", "Inspections", "Listing", "Meter", "Money", "Node", "Offer", "Order",
    "OrderAccount", "Outcome", "OutcomeUnknown", "Parameter", "Party", "Payment", "Plan", "PrivateKey", "Profile", "ProvenEdition",
    "PublicKey", "Purchase", "Quote", "Refused", "Renewal", "Report", "Route", "Sale", "SanquanError", "Series", "Share", "Signer",
    "Step", "Table", "Tariff", "Trace", "Trade", "Transaction", "Trust", "Vat", "WrongContent", "fingerprint", "from_now",
    "key_registration", "money", "open_table", "verify", "verify_edition", "verify_trade", "verify_trust", "wire",
]
