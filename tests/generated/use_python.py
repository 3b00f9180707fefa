"""Places an order with each generated Python client. run.py starts this where they are installed, beside key.pem and cert.pem."""

import json
import pathlib
import ssl
import subprocess
import sys

import openapi_client as api
from sanquan_node_api_client import Client, models
from sanquan_node_api_client.api.market import get_order
from sanquan_node_api_client.api.proofs import prove_receipt
from sanquan_node_api_client.api.reports import get_journal
from sanquan_node_api_client.api.transactions import prepare_transaction, submit_transaction

URL, BUYER, KEY_ID, TERMS = *sys.argv[1:4], json.loads(sys.argv[4])


def order(types, reference):
    price = types.Money(currency="CNY", amount="10000")
    operation = types.Operation(place_order=types.PlaceOrder(client_reference=reference, price=price, **TERMS))
    return types.TransactionBody(sender=BUYER, operations=[operation])


def signed(types, prepared):
    pathlib.Path("message").write_bytes(bytes.fromhex(prepared.message))
    signature = subprocess.check_output(["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", "key.pem", "-in", "message"])
    return types.SignedTransaction(body=prepared.body, signatures=[types.Signature(key_id=KEY_ID, signature=signature.hex())])


def openapi_generator():
    configuration = api.Configuration(host=URL)
    configuration.verify_ssl, configuration.cert_file, configuration.key_file = False, "cert.pem", "key.pem"
    client = api.ApiClient(configuration)
    transactions = api.TransactionsApi(client)
    assert transactions.dry_run_transaction(api.DryRunTransactionRequest(order(api, "first"))).accepted
    outcome = transactions.submit_transaction(signed(api, transactions.prepare_transaction(order(api, "first"))), wait="sealed")
    record = api.MarketApi(client).get_order(outcome.receipt.results[0].subject).order
    assert record.status == api.OrderStatus.FUNDED
    assert transactions.get_transaction(outcome.id).transaction.operations[0].place_order.client_reference == "first"
    assert api.AssetsApi(client).get_provenance(record.asset).nodes[0].asset.owners[0].basis_points == 10_000
    assert api.ReportsApi(client).get_journal().tables[0].rows[0]["kind"]
    assert bytes.fromhex(outcome.id) in api.ProofsApi(client).prove_receipt(outcome.id)


def openapi_python_client():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    tls.load_cert_chain("cert.pem", "key.pem")
    client = Client(URL, verify_ssl=tls)
    prepared = prepare_transaction.sync(client=client, body=order(models, "second"))
    outcome = submit_transaction.sync(client=client, body=signed(models, prepared), wait=models.SubmitTransactionWait.SEALED)
    assert get_order.sync(outcome.receipt.results[0].subject, client=client).order.status == models.OrderStatus.FUNDED
    assert get_journal.sync(client=client).tables[0].rows[0]["kind"]
    assert bytes.fromhex(outcome.id) in prove_receipt.sync(outcome.id, client=client).payload.read()


openapi_generator()
openapi_python_client()
