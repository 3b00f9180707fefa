"""The smallest network with two nodes. `network create` gives a lone validator an audit node only by a plan."""

import subprocess
import tempfile
from pathlib import Path

from network import Network, expect

AUDIT_NODE = '\n[[nodes]]\nname = "regulator-audit"\norganisation = "regulator"\nrole = "audit"\n'


def audited_network(bin_dir: str | Path, kind: str = "production") -> Network:
    """One validator and one audit node, under the rules of a network that is made without a plan."""
    text = subprocess.check_output([Path(bin_dir) / "sanquan", "network", "plan", "--validators", "1"], text=True)
    for old, new in (('kind = "production"', f'kind = "{kind}"'), ('policy = "yunnan"', 'policy = "none"'),
                     ("strict = true", "strict = false")):
        expect(f"the printed plan says {old}", old in text)
        text = text.replace(old, new)
    with tempfile.TemporaryDirectory() as folder:
        plan = Path(folder) / "plan.toml"
        plan.write_text(text + AUDIT_NODE, encoding="utf-8")
        return Network(bin_dir, validators=1, flags=("--plan", str(plan)))
