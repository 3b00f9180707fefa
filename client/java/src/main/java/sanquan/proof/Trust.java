package sanquan.proof;

import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import sanquan.wire.BlockOuterClass.Certificate;
import sanquan.wire.BlockOuterClass.ValidatorSet;
import sanquan.wire.BlockOuterClass.Vote;
import sanquan.wire.BlockOuterClass.VoteKind;
import sanquan.wire.GenesisOuterClass.GenesisHead;
import sanquan.wire.GenesisOuterClass.HashName;
import sanquan.wire.Proof.SetChange;
import sanquan.wire.Proof.TrustFile;

/** The validator sets of a network, each certified by the one before it, back to genesis. */
public final class Trust {
    static final int VALIDATORS_MAX = 128;
    private static final int BYTES_MAX = 15 << 20;

    private final Chain chain;
    private final List<ValidatorSet> sets = new ArrayList<>();

    private Trust(Chain chain) {
        this.chain = chain;
    }

    public static boolean isTrustFile(ByteString bytes) {
        try {
            return Bytes.decode(TrustFile.parser(), bytes, BYTES_MAX).getFormat() == 1;
        } catch (InvalidProofException other) {
            return false;
        }
    }

    /** Verifies a trust file against the genesis digest alone. */
    public static Trust verify(ByteString genesis, ByteString bytes) throws InvalidProofException {
        TrustFile file = Bytes.decode(TrustFile.parser(), bytes, BYTES_MAX);
        require(file.getFormat() == 1, "the trust file has an unknown format");
        GenesisHead head = Bytes.decode(GenesisHead.parser(), file.getGenesisHead(), 256 << 10);
        Hash hash = head.getHash() == HashName.SM3 ? Hash.SM3 : Hash.SHA256;
        require(hash.of(Chain.prefix("genesis"), file.getGenesisHead()).equals(genesis), "it belongs to another network");
        var first = ValidatorSet.newBuilder().addAllValidators(head.getValidatorsList());
        if (head.hasLeadingGroup()) {
            first.setLeadingGroup(head.getLeadingGroup());
        }
        Trust trust = new Trust(new Chain(genesis, hash));
        trust.add(first.build());
        for (SetChange change : file.getChangesList()) {
            trust.apply(change);
        }
        return trust;
    }

    public Chain chain() {
        return chain;
    }

    void verifyFinal(Header header, Certificate certificate) throws InvalidProofException {
        ValidatorSet set = setOf(header);
        Vote vote = Bytes.decode(Vote.parser(), certificate.getVote(), 256);
        require(vote.getKind() == VoteKind.FINALIZE && vote.getEpoch() == set.getEpoch() && vote.getDigest().equals(header.digest()),
                "the certificate does not finalize the block");
        int size = set.getValidatorsCount();
        require(certificate.getSignaturesCount() >= size - (size - 1) / 3, "too few validators have signed");
        ByteString message = chain.message("vote", certificate.getVote());
        int previous = -1;
        for (var signature : certificate.getSignaturesList()) {
            int index = signature.getIndex();
            require(index > previous && index < size, "the signers are out of order");
            require(PublicKeys.verify(set.getValidators(index).getVoteKey(), message, signature.getSignature()),
                    "a validator's signature is wrong");
            previous = index;
        }
    }

    private ValidatorSet setOf(Header header) throws InvalidProofException {
        long epoch = header.fields().getEpoch();
        require(epoch >= 0 && epoch < sets.size(), "the trust file does not reach the block's epoch");
        ValidatorSet set = sets.get((int) epoch);
        require(chain.digest("validator-set", set.toByteString()).equals(header.fields().getValidatorSet()),
                "a header names another validator set");
        return set;
    }

    private void apply(SetChange change) throws InvalidProofException {
        Header header = Header.decode(chain, change.getHeader());
        require(header.endsEpoch() && header.fields().getEpoch() == sets.size() - 1, "a set change is out of order");
        if (change.getRestart().isEmpty()) {
            verifyFinal(header, change.getCertificate());
        } else {
            RestartOrder.verify(chain, setOf(header).getLeadingGroup(), header, change.getRestart());
        }
        require(chain.digest("validator-set", change.getValidatorSet()).equals(header.fields().getNextValidatorSet()),
                "a set change shows a set that its block does not name");
        add(Bytes.decode(ValidatorSet.parser(), change.getValidatorSet(), 128 << 10));
    }

    private void add(ValidatorSet set) throws InvalidProofException {
        int size = set.getValidatorsCount();
        require(set.getEpoch() == sets.size() && size >= 1 && size <= VALIDATORS_MAX, "a validator set is malformed");
        var seen = new HashSet<Object>();
        for (var validator : set.getValidatorsList()) {
            require(validator.getOrganisationBytes().size() <= 64 && validator.getNameBytes().size() <= 64
                    && !validator.getName().isEmpty() && validator.getTlsKey().size() == Hash.BYTES
                    && PublicKeys.isAdmissible(validator.getVoteKey()), "a validator is malformed");
            require(seen.add(validator.getName()) && seen.add(validator.getVoteKey()) && seen.add(validator.getTlsKey()),
                    "two validators share a name or a key");
        }
        var members = set.getLeadingGroup().getMembersList();
        require(set.hasLeadingGroup() != members.isEmpty()
                && members.stream().flatMap(member -> member.getKeysList().stream()).allMatch(PublicKeys::isWellFormed),
                "the leading group is malformed");
        sets.add(set);
    }
}
