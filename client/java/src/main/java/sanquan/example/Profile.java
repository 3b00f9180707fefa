package sanquan.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sanquan.proof.Chain;
import sanquan.proof.Hash;

/** The part of a network's client.toml that says which ledger this is, how to reach it and where the keys are. */
record Profile(Chain chain, List<Node> nodes, boolean isSmSuite, Path keysFolder, Path passphraseFile, Map<String, String> aliases) {
    record Node(String address, ByteString pin) {}

    static Profile load(Path folder) throws IOException {
        JsonNode file = new TomlMapper().readTree(folder.resolve("client.toml").toFile());
        Map<String, String> aliases = new HashMap<>();
        file.path("organisations").forEach(entry -> aliases.put(entry.required("alias").asText(), entry.required("id").asText()));
        List<Node> nodes = new ArrayList<>();
        for (JsonNode node : file.required("nodes")) {
            nodes.add(new Node(node.required("address").asText(), ByteString.fromHex(node.required("tls_pin").asText())));
        }
        Hash hash = file.path("hash").asText().equals("sm3") ? Hash.SM3 : Hash.SHA256;
        return new Profile(new Chain(ByteString.fromHex(file.required("chain_id").asText()), hash), nodes,
                file.path("suite").asText().equals("sm"), folder.resolve(file.path("keys_dir").asText("keys")),
                folder.resolve(file.path("passphrase_file").asText("keys/passphrase")), aliases);
    }

    /** Signatures cover the id, so an unknown alias must not pass for one. */
    String organisationId(String aliasOrId) {
        String id = aliases.getOrDefault(aliasOrId, aliasOrId);
        if (!id.matches("X-[^/]+|[0-9A-Z]{18}")) {
            throw new IllegalArgumentException("The profile does not know " + id + ". Give its id, which `sanquan org list` shows.");
        }
        return id;
    }

    /** The key files that sanquan has made for the organisation. That of a revoked key may be gone. */
    List<Path> keyFiles(String organisation) throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(keysFolder)) {
            try (var found = Files.newDirectoryStream(keysFolder, organisation + "{,.[0-9]*}.pem")) {
                found.forEach(files::add);
            }
        }
        files.sort(null);
        return files;
    }
}
