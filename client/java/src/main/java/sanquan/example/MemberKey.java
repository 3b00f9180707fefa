package sanquan.example;

import static sanquan.proof.Bytes.hex;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import org.bouncycastle.asn1.gm.GMObjectIdentifiers;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import sanquan.model.KeyAlgorithm;
import sanquan.model.KeyRegistration;
import sanquan.model.PublicKey;
import sanquan.proof.Chain;
import sanquan.proof.PublicKeys;
import sanquan.wire.Common;

/** An Ed25519, SM2 or P-256 key in memory. Replace this class to sign with a key store or a hardware module. */
final class MemberKey {
    private final AsymmetricKeyParameter secret;
    private final Common.PublicKey key;

    MemberKey(AsymmetricKeyParameter secret) {
        this.secret = secret;
        key = publicKeyOf(secret);
    }

    private static Common.PublicKey publicKeyOf(AsymmetricKeyParameter secret) {
        var key = Common.PublicKey.newBuilder();
        if (secret instanceof Ed25519PrivateKeyParameters edwards) {
            key.setKey(ByteString.copyFrom(edwards.generatePublicKey().getEncoded()));
            return key.setAlgorithm(Common.KeyAlgorithm.ED25519).build();
        }
        if (secret instanceof ECPrivateKeyParameters scalar && scalar.getParameters() instanceof ECNamedDomainParameters curve) {
            key.setKey(ByteString.copyFrom(new FixedPointCombMultiplier().multiply(curve.getG(), scalar.getD()).getEncoded(false)));
            if (curve.getName().equals(GMObjectIdentifiers.sm2p256v1)) {
                return key.setAlgorithm(Common.KeyAlgorithm.SM2).build();
            }
            if (curve.getName().equals(SECObjectIdentifiers.secp256r1)) {
                return key.setAlgorithm(Common.KeyAlgorithm.ECDSA_P256).build();
            }
        }
        throw new IllegalArgumentException("The ledger takes only Ed25519, SM2 and P-256 keys.");
    }

    boolean isSm2() {
        return key.getAlgorithm() == Common.KeyAlgorithm.SM2;
    }

    String id() {
        return hex(PublicKeys.id(key));
    }

    /** The signature in hexadecimal, as the API takes it. */
    String sign(ByteString message) {
        Signer signer = switch (key.getAlgorithm()) {
            case SM2 -> new SM2Signer();
            case ECDSA_P256 -> new DSADigestSigner(new ECDSASigner(), new SHA256Digest());
            default -> new Ed25519Signer();
        };
        signer.init(true, secret);
        signer.update(message.toByteArray(), 0, message.size());
        try {
            return HexFormat.of().formatHex(signer.generateSignature());
        } catch (CryptoException cause) {
            throw new IllegalStateException("Key " + id() + " cannot sign.", cause);
        }
    }

    /** The public key with its proof of possession, for `sanquan team add` or the registration of a new organisation. */
    KeyRegistration registration(Chain chain, String organisation) {
        ByteString statement = ByteString.copyFromUtf8(organisation + "\0").concat(PublicKeys.encode(key));
        return new KeyRegistration()
                .key(new PublicKey().algorithm(KeyAlgorithm.fromValue(key.getAlgorithm().name())).key(hex(key.getKey())))
                .possession(sign(chain.message("key-possession", statement)));
    }
}
