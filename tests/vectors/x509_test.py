"""Goal: certification paths follow docs/reference/configuration.md.

Method: a valid path of root, intermediate and peer gets one change at a time, on both sides of each rule.
"""

import ipaddress

from tests.vectors import certificates as x509
from tests.vectors.certificates import HOST, Certificate, critical, dns, plain
from tests.vectors.der import NULL, TRUE, bits, integer, octets, oid, pem, sequence, tagged
from tests.vectors.support import VectorTest, mutate

ROLES = ("root", "middle", "peer")
NOW = "300101000000Z"
SERVER, CLIENT, CODE_SIGNING = (oid(f"1.3.6.1.5.5.7.3.{arc}") for arc in (1, 2, 3))


def question(chain, roots, name=HOST):
    return {"about": [c.subject for c in chain], "chain": [c.pem() for c in chain], "roots": [c.pem() for c in roots],
            "name": name, "time": "2030-01-01T00:00:00Z"}


def path(name=HOST, **changes):
    """The usual path, with changed fields for each role that is named."""
    chain, issuer = [], None
    for role in ROLES:
        issuer = Certificate(**{"subject": role, "issuer": issuer, "is_ca": role != "peer"} | changes.get(role, {}))
        chain.insert(0, issuer)
    return question(chain[:2], chain[2:], name) | {"about": repr((name, changes))}


def extension(kind, value):
    return {"extensions": {kind: value}}


def names(*entries, mark=plain):
    return extension(x509.NAMES, mark(sequence(*entries)))


def purposes(*entries, mark=plain):
    return extension(x509.PURPOSES, mark(sequence(*entries)))


def constraint(base, permitted=True, mark=critical):
    return extension(x509.CONSTRAINTS, mark(sequence(tagged(0xA0 if permitted else 0xA1, sequence(base)))))


def address(*parts):
    return tagged(0x87, *(ipaddress.ip_address(part).packed for part in parts))


def mail(text):
    return tagged(0x81, text.encode())


def curve_key(curve, *options):
    return {"key": x509.openssl("ecparam", "-genkey", "-noout", "-name", curve, *options)}


class Profile(VectorTest):
    def judge(self, accepted, refused):
        self.expect("x509.verify", [(case, True) for case in accepted] + [(case, "X509_INVALID") for case in refused])

    def judge_changes(self, roles, accepted, refused):
        self.judge(*([path(**{role: change}) for role in roles for change in group] for group in (accepted, refused)))

    def test_fields(self):
        self.judge_changes(ROLES, [{}, {"serial": 2**159 - 1}, {"dates": (NOW, NOW)}], [
            {"version": 2}, {"serial": 0}, {"serial": -1}, {"serial": 2**159}, {"subject": ""},
            {"dates": ("300101000001Z", "310101000000Z")}, {"dates": ("290101000000Z", "291231235959Z")},
            {"inner_algorithm": sequence(oid("1.3.101.113"))}])

    def test_extensions(self):
        unknown, access = "2.999.1", "1.3.6.1.5.5.7.1.1"
        location = sequence(sequence(oid("1.3.6.1.5.5.7.48.2"), dns(HOST)))
        self.judge_changes(ROLES, [extension(unknown, plain(NULL)), extension(access, plain(location))], [
            extension(unknown, critical(NULL)), extension(unknown, plain(NULL) + plain(NULL)),
            extension(access, critical(location)), extension(access, plain(NULL))])
        policy = sequence(tagged(0x81, b"\1"))
        self.judge_changes(["middle"], [extension(x509.POLICY, critical(policy))], [extension(x509.POLICY, plain(policy))])

    def test_key_identifiers(self):
        absent, own = extension(x509.AUTHORITY_KEY, []), tagged(0x80, Certificate("root").key_id)
        wrong = [critical(sequence(own)), plain(sequence()), plain(sequence(tagged(0x80, b"other"))),
                 plain(sequence(own, tagged(0x82, b"\1")))]
        self.judge_changes(["root"], [absent], [extension(x509.AUTHORITY_KEY, value) for value in wrong])
        self.judge_changes(["middle", "peer"], [], [absent])
        self.judge_changes(["peer"], [extension(x509.SUBJECT_KEY, [])], [extension(x509.SUBJECT_KEY, critical(octets(b"k")))])

    def test_issuers_and_peers_keep_their_roles(self):
        self.judge_changes(["root", "middle"], [], [
            extension(x509.BASIC, []), extension(x509.BASIC, plain(sequence(TRUE))), extension(x509.BASIC, critical(sequence())),
            extension(x509.KEY_USAGE, []), extension(x509.KEY_USAGE, critical(bits(b"\x80", 7))), extension(x509.SUBJECT_KEY, [])])
        self.judge_changes(["peer"], [extension(x509.BASIC, []), extension(x509.KEY_USAGE, [])], [
            extension(x509.BASIC, critical(sequence(TRUE))), constraint(dns(HOST)),
            extension(x509.KEY_USAGE, critical(bits(b"\x84", 2))), extension(x509.KEY_USAGE, critical(bits(b"\x20", 5)))])

    def test_purposes(self):
        anything = oid("2.5.29.37.0")
        self.judge_changes(["middle", "peer"], [purposes(SERVER), purposes(CLIENT, SERVER)],
                           [purposes(), purposes(CLIENT), purposes(SERVER, mark=critical)])
        self.judge([path(None, peer=purposes(CLIENT)), path(middle=purposes(anything))],
                   [path(None, peer=purposes(CODE_SIGNING)), path(peer=purposes(SERVER, anything)), path(root=purposes(SERVER))])

    def test_keys(self):
        good = [{"public": x509.rsa_public_key(size)} for size in (2048, 8192)]
        bad = [{"public": x509.rsa_public_key(*shape)} for shape in ([2040], [2052], [8200], [2048, 3], [2048, 65538])]
        bad += [curve_key(curve) for curve in ("prime192v1", "secp256k1", "secp521r1")]
        bad += [curve_key("prime256v1", "-param_enc", "explicit"), {"key": x509.openssl("genpkey", "-algorithm", "ed448")}]
        self.judge_changes(["peer"], [*good, curve_key("prime256v1"), curve_key("secp384r1")], bad)

    def test_signature_algorithms(self):
        rsa = {"key": x509.openssl("genrsa", "2048")}
        families = [(rsa, "113549.1.1", NULL, {"md5": 4, "sha1": 5, "sha256": 11, "sha384": 12, "sha512": 13}),
                    (curve_key("prime256v1"), "10045.4", b"", {"sha1": "1", "sha224": "3.1", "sha256": "3.2", "sha384": "3.3"})]
        cases = []
        for key, family, parameters, arcs in families:
            for digest, arc in arcs.items():
                peer = {"algorithm": sequence(oid(f"1.2.840.{family}.{arc}"), parameters), "sign_options": f"-digest {digest}"}
                cases.append((path(middle=key, peer=peer), digest in ("sha256", "sha384", "sha512")))
        self.expect("x509.verify", cases)

    def test_alternative_names(self):
        bad = [dns(host) for host in ("*.tea.test", "a_b.test", "-a.test", "a..test", "a.test.", "茶.test", "a\0.test", "a" * 64)]
        bad += [mail("tea.test"), mail("a@b@tea.test"), tagged(0x87, b"\1" * 5)]
        marked = names(dns(HOST), mark=critical)
        self.judge_changes(["peer"], [names(dns("a" * 63), mail("a@tea.test"), dns(HOST)), marked | {"subject": ""}],
                           [marked, names(), *(names(dns(HOST), entry) for entry in bad)])

    def test_name_of_a_server(self):
        numeric = names(address("192.0.2.1"), address("2001:db8::1"), dns("192.0.2.2"))
        self.judge([path(HOST.upper()), path("192.0.2.1", peer=numeric), path("2001:DB8:0::1", peer=numeric)],
                   [path("tea.test"), path("a." + HOST), path("192.0.2.2", peer=numeric),
                    path(peer=extension(x509.NAMES, []) | {"subject": HOST})])

    def test_name_constraints(self):
        peer = names(dns(HOST), address("192.0.2.1"), mail("a@tea.test"))
        inside = [dns("tea.test"), address("192.0.2.0", "255.255.255.0"), mail("a@tea.test"), tagged(0xA4, x509.name("peer"))]
        outside = [dns("ea.test"), address("192.0.2.128", "255.255.255.128"), mail(".tea.test"), tagged(0xA4, x509.name("x"))]
        self.expect("x509.verify", [(path(middle=constraint(base, permitted), peer=peer), (base in inside) == permitted)
                                    for base in inside + outside for permitted in (True, False)])
        malformed = [dns(".x.test"), dns("*.x.test"), address("192.0.2.0"), address("192.0.2.0", "255.0.255.0"), mail("a@b@c")]
        self.judge_changes(["root"], [constraint(dns(HOST))], [
            constraint(dns("x.test")), constraint(dns(HOST), mark=plain), extension(x509.CONSTRAINTS, critical(sequence())),
            *(constraint(base, permitted=False) for base in malformed)])

    def test_path_length(self):
        zero, one = (extension(x509.BASIC, critical(sequence(TRUE, integer(length)))) for length in (0, 1))
        self_issued = {"subject": "root", "key": Certificate("next key").key}
        self.judge([path(root=one, middle=zero), path(root=zero, middle=self_issued)], [path(root=zero)])
        line = [Certificate("root")]
        for depth in range(7):
            line.append(Certificate(f"level {depth}", line[-1]))
        shuffled = self.rng.sample(line, len(line))
        eight, nine = (question([Certificate("peer", issuer, is_ca=False), *shuffled], line[:1]) for issuer in line[-2:])
        self.judge([eight], [nine])

    def test_search(self):
        root, other = Certificate("root"), Certificate("other")
        middle, broken = Certificate("middle", root), Certificate("middle", root, serial=0)
        peer = Certificate("peer", middle, is_ca=False)
        cycle = [Certificate("middle", other), Certificate("other", middle)]
        self.judge([question([peer, broken, middle], [other, root]), question([peer, *cycle, middle], [root]),
                    question([peer, *[broken] * 15, middle], [root])],
                   [question([peer], [root]), question([peer, middle, root], [other]), question([peer], [middle]),
                    question([peer, middle], [Certificate("root", key=other.key)]), question([peer, *cycle * 15], [root]),
                    question([peer, *[broken] * 16, middle], [root])])
        self.expect("x509.verify", [(question([peer, *[middle] * 32], [root]), "TOO_LONG"),
                                    (question([peer, middle], [root] * 257), "TOO_LONG")])

    def test_damage_to_the_signed_part(self):
        root = Certificate("root")
        good = Certificate("peer", root, is_ca=False).der()
        damaged = [good[:8] + mutate(self.rng, good[8:-80]) + good[-80:] for _ in range(150)]
        self.expect("x509.verify", [(question([], [root]) | {"chain": [pem("CERTIFICATE", der)]}, der == good)
                                    for der in [good, *damaged]])
