package sanquan.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sanquan.proof.Chain;
import sanquan.proof.Hash;

/** The part of a network's client.toml that says which ledger this is and how to reach it. */
record Profile(Chain chain, List<Node> nodes) {
    record Node(String address, ByteString pin) {}

    static Profile load(Path folder) throws IOException {
        JsonNode file = new TomlMapper().readTree(folder.resolve("client.toml").toFile());
        if (file.path("suite").asText().equals("sm")) {
            throw new IOException("NOT_IN_SUITE: This network takes only SM2 keys, and the example signs with Ed25519."
                    + " Its command `verify` works here. To trade, use sanquan or the Python or TypeScript client.");
        }
        List<Node> nodes = new ArrayList<>();
        for (JsonNode node : file.required("nodes")) {
            nodes.add(new Node(node.required("address").asText(), ByteString.fromHex(node.required("tls_pin").asText())));
        }
        Hash hash = file.path("hash").asText().equals("sm3") ? Hash.SM3 : Hash.SHA256;
        return new Profile(new Chain(ByteString.fromHex(file.required("chain_id").asText()), hash), nodes);
    }
}
