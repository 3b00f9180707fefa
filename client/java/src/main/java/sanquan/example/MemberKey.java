package sanquan.example;

import static sanquan.proof.Bytes.hex;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.HexFormat;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;
import sanquan.model.KeyAlgorithm;
import sanquan.model.KeyRegistration;
import sanquan.model.PublicKey;
import sanquan.proof.Chain;
import sanquan.proof.PublicKeys;
import sanquan.wire.Common;

/** An Ed25519 key in an unencrypted PKCS #8 file. Replace this class to sign with a key store or a hardware module. */
final class MemberKey {
    private final Ed25519PrivateKeyParameters secret;
    private final Common.PublicKey key;

    private MemberKey(Ed25519PrivateKeyParameters secret) {
        this.secret = secret;
        ByteString point = ByteString.copyFrom(secret.generatePublicKey().getEncoded());
        key = Common.PublicKey.newBuilder().setAlgorithm(Common.KeyAlgorithm.ED25519).setKey(point).build();
    }

    /** Writes a new key that only this user can read. It never overwrites a file. */
    static MemberKey create(Path file) throws IOException, GeneralSecurityException {
        byte[] encoded = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var writer = new PemWriter(Files.newBufferedWriter(file))) {
            writer.writeObject(new PemObject("PRIVATE KEY", encoded));
        }
        return load(file);
    }

    static MemberKey load(Path file) throws IOException {
        try (var reader = new PemReader(Files.newBufferedReader(file))) {
            PemObject pem = reader.readPemObject();
            if (pem != null && pem.getType().equals("PRIVATE KEY")
                    && PrivateKeyFactory.createKey(pem.getContent()) instanceof Ed25519PrivateKeyParameters secret) {
                return new MemberKey(secret);
            }
        }
        throw new IOException(file + " is not an unencrypted Ed25519 key. Make one with the command `key`.");
    }

    String id() {
        return hex(PublicKeys.id(key));
    }

    /** The signature in hexadecimal, as the API takes it. */
    String sign(ByteString message) {
        var signer = new Ed25519Signer();
        signer.init(true, secret);
        signer.update(message.toByteArray(), 0, message.size());
        return HexFormat.of().formatHex(signer.generateSignature());
    }

    /** The public key with its proof of possession, which the authority needs to register the organisation. */
    KeyRegistration registration(Chain chain, String organisation) {
        ByteString statement = ByteString.copyFromUtf8(organisation + "\0").concat(PublicKeys.encode(key));
        return new KeyRegistration()
                .key(new PublicKey().algorithm(KeyAlgorithm.ED25519).key(hex(key.getKey())))
                .possession(sign(chain.message("key-possession", statement)));
    }
}
