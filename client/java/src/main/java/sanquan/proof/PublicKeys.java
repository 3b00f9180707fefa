package sanquan.proof;

import static sanquan.proof.Bytes.octet;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.X509EncodedKeySpec;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import sanquan.wire.Common.PublicKey;

/** Key ids and signature checks, by the rules of ledger/crypto/signature.h. */
public final class PublicKeys {
    private PublicKeys() {}

    /** The algorithm's tag, followed by the key. */
    public static ByteString encode(PublicKey key) {
        return octet(key.getAlgorithmValue()).concat(key.getKey());
    }

    public static ByteString id(PublicKey key) {
        return Hash.SHA256.of(encode(key)).substring(0, 16);
    }

    static boolean isWellFormed(PublicKey key) {
        return switch (key.getAlgorithm()) {
            case ED25519 -> key.getKey().size() == 32;
            case SM2, ECDSA_P256 -> key.getKey().size() == 65;
            default -> false;
        };
    }

    /** Whether the key is a point of prime order in its one permitted spelling. */
    static boolean isAdmissible(PublicKey key) {
        byte[] point = key.getKey().toByteArray();
        return isWellFormed(key) && switch (key.getAlgorithm()) {
            case SM2 -> isOnCurve("sm2p256v1", point);
            case ECDSA_P256 -> isOnCurve("secp256r1", point);
            default -> Ed25519.validatePublicKeyFull(point, 0);
        };
    }

    private static boolean isOnCurve(String curveName, byte[] point) {
        try {
            return point[0] == 4 && CustomNamedCurves.getByName(curveName).getCurve().decodePoint(point).isValid();
        } catch (IllegalArgumentException offCurve) {
            return false;
        }
    }

    static boolean verify(PublicKey key, ByteString signed, ByteString signatureBytes) {
        byte[] point = key.getKey().toByteArray();
        byte[] message = signed.toByteArray();
        byte[] signature = signatureBytes.toByteArray();
        try {
            return switch (key.getAlgorithm()) {
                case ED25519 -> verifyEd25519(point, message, signature);
                case SM2 -> verifyDer(new SM2Signer(), "sm2p256v1", point, message, signature);
                case ECDSA_P256 -> verifyDer(
                        new DSADigestSigner(new ECDSASigner(), new SHA256Digest()), "secp256r1", point, message, signature);
                default -> false;
            };
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    // The ledger uses the cofactorless equation, as the JDK does. It also refuses points of small order, which the JDK does not.
    private static boolean verifyEd25519(byte[] point, byte[] message, byte[] signature) throws GeneralSecurityException {
        if (point.length != 32 || signature.length != 64
                || !Ed25519.validatePublicKeyPartial(point, 0) || !Ed25519.validatePublicKeyPartial(signature, 0)) {
            return false;
        }
        byte[] keyInfo = ByteString.fromHex("302a300506032b6570032100").concat(ByteString.copyFrom(point)).toByteArray();
        var verifier = java.security.Signature.getInstance("Ed25519");
        verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(keyInfo)));
        verifier.update(message);
        return verifier.verify(signature);
    }

    private static boolean verifyDer(Signer verifier, String curveName, byte[] point, byte[] message, byte[] signature) {
        if (point.length != 65 || point[0] != 4 || signature.length > 72) {
            return false;
        }
        var curve = new ECDomainParameters(CustomNamedCurves.getByName(curveName));
        verifier.init(false, new ECPublicKeyParameters(curve.getCurve().decodePoint(point), curve));
        verifier.update(message, 0, message.length);
        return verifier.verifySignature(signature);
    }
}
