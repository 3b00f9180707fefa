package sanquan.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** PKCS #8 files: the example's own unencrypted ones, and the encrypted ones that sanquan keeps in a profile. */
final class KeyFiles {
    private static final int BYTES_MAX = 64 << 10;

    private KeyFiles() {}

    /** Writes a new key of the network's suite that only this user can read. It never overwrites a file. */
    static void create(Path file, Profile profile) throws IOException, GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("Ed25519");
        if (profile.isSmSuite()) {
            generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
            generator.initialize(new ECGenParameterSpec("sm2p256v1"));
        }
        byte[] encoded = generator.generateKeyPair().getPrivate().getEncoded();
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (var writer = new PemWriter(Files.newBufferedWriter(file))) {
            writer.writeObject(new PemObject("PRIVATE KEY", encoded));
        }
    }

    static MemberKey load(Path file, Profile profile) throws IOException {
        String refusal = file + " holds no private key that the example can use. Make one with the command `key`.";
        try (var reader = new PemReader(Files.newBufferedReader(file))) {
            PemObject pem = Files.size(file) > BYTES_MAX ? null : reader.readPemObject();
            byte[] encoded = switch (pem == null ? "" : pem.getType()) {
                case "PRIVATE KEY" -> pem.getContent();
                case "ENCRYPTED PRIVATE KEY" -> decrypt(pem.getContent(), profile.passphraseFile());
                default -> throw new IOException(refusal);
            };
            var key = new MemberKey(PrivateKeyFactory.createKey(encoded));
            if (profile.isSmSuite() && !key.isSm2()) {
                throw new IOException("NOT_IN_SUITE: This network takes only SM2 keys. Make one with the command `key` and a new file.");
            }
            return key;
        } catch (GeneralSecurityException cause) {
            throw new IOException(profile.passphraseFile() + " does not open " + file + ". Name the profile that made this key.", cause);
        } catch (IllegalArgumentException | DecoderException cause) {
            throw new IOException(refusal, cause);
        }
    }

    // sanquan always writes PBKDF2-HMAC-SHA256 with AES-256-CBC.
    private static byte[] decrypt(byte[] encoded, Path passphraseFile) throws IOException, GeneralSecurityException {
        char[] passphrase;
        try (var stream = Files.newInputStream(passphraseFile)) {
            passphrase = new String(stream.readNBytes(BYTES_MAX), UTF_8).split("\n", 2)[0].toCharArray();
        }
        var encrypted = EncryptedPrivateKeyInfo.getInstance(encoded);
        var scheme = PBES2Parameters.getInstance(encrypted.getEncryptionAlgorithm().getParameters());
        var derivation = PBKDF2Params.getInstance(scheme.getKeyDerivationFunc().getParameters());
        var request = new PBEKeySpec(passphrase, derivation.getSalt(), derivation.getIterationCount().intValue(), 256);
        byte[] secret = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(request).getEncoded();
        byte[] vector = ASN1OctetString.getInstance(scheme.getEncryptionScheme().getParameters()).getOctets();
        var cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "AES"), new IvParameterSpec(vector));
        return cipher.doFinal(encrypted.getEncryptedData());
    }
}
