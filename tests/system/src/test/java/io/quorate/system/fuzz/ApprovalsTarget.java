package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.hostile.SoloPolicy;
import io.quorate.cli.vectors.Vectors;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What approvers and requesters hand over: SSH keys and signatures in both forms, the texts of our own, and the
 * openings of requests and amendments.
 */
final class ApprovalsTarget implements FuzzTarget {
    private static final byte[] MESSAGE = "quorate test vector".getBytes(UTF_8);
    private static final SignatureScheme SCHEME = SignatureSchemes.ed25519();

    private static final ChainId CHAIN = new ChainId(Hash.ZERO);
    private static final SoloPolicy POLICY =
            new SoloPolicy(CHAIN, "a/policy", DevelopmentKeys.ALICE.operator().signer());
    private static final Opening REQUEST = POLICY.request("release", new BlockTime(1_000));

    /** The vectors that sign {@link #MESSAGE}. */
    private final List<SshSignature> genuine = Vectors.cases("ssh-signatures").stream()
            .filter(vector -> vector.path("verdict").asString().equals("valid"))
            .map(vector -> SshSignature.parse(vector.path("signature").asString()))
            .toList();

    @Override
    public List<byte[]> seeds() {
        PublicKey longKey = PublicKey.of(new byte[40]);
        List<byte[]> seeds = new ArrayList<>(List.of(
                Encoding.encode(REQUEST),
                Encoding.encode(POLICY.amendment("next", new BlockTime(1_000))),
                longKey.toHex().getBytes(UTF_8),
                longKey.address().toHex().getBytes(UTF_8),
                new VoteSignature.PostQuantum(longKey, Signature.of(new byte[8]))
                        .toText()
                        .getBytes(UTF_8)));
        for (SshSignature signature : genuine) {
            seeds.add(signature.toBytes());
            seeds.add(signature.key().toBytes());
            seeds.add((signature.key() + " a comment\n").getBytes(UTF_8));
            if (signature.hasNamespace(VoteSignature.NAMESPACE)) {
                seeds.add(signature.toText().getBytes(UTF_8));
            }
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        String text = new String(input, UTF_8);
        return isSshKey(input) | isSshSignature(input) | isVoterKey(text) | isVoteSignature(text) | isOpening(input);
    }

    private static boolean isSshKey(byte[] input) {
        Optional<SshPublicKey> key = explained(() -> SshPublicKey.decode(input));
        key.ifPresent(read -> require(
                SshPublicKey.parse(read.toString()).isValid() == read.isValid()
                        && Arrays.equals(SshPublicKey.parse(read.toString()).toBytes(), input),
                "both forms hold the same key"));
        return key.isPresent();
    }

    private boolean isSshSignature(byte[] input) {
        Optional<SshSignature> signature = explained(() -> SshSignature.decode(input));
        signature.ifPresent(read -> {
            require(SshSignature.parse(read.toText()).equals(read), "both forms hold the same signature");
            require(
                    !read.verifies(VoteSignature.NAMESPACE, MESSAGE) || genuine.contains(read),
                    "an altered signature is invalid");
        });
        return signature.isPresent();
    }

    private static boolean isVoterKey(String text) {
        Optional<VoterKey> key = explained(() -> VoterKey.parse(text));
        key.ifPresent(read -> require(VoterKey.parse(read.toString()).equals(read), "a key is read as it was written"));
        return key.isPresent();
    }

    private static boolean isVoteSignature(String text) {
        Optional<VoteSignature> signature = explained(() -> VoteSignature.parse(text));
        signature.ifPresent(read -> {
            require(
                    VoteSignature.parse(read.toText()).equals(read)
                            && VoteSignature.of(read.toProto()).equals(read),
                    "a signature is read as it was written");
            require(
                    !read.verifies(PolicyStatements.opening(CHAIN, REQUEST), SCHEME),
                    "nobody has signed this statement");
            Oracles.requirePrintable(read.key().fingerprint());
        });
        return signature.isPresent();
    }

    private static boolean isOpening(byte[] input) {
        Optional<Opening> opening = explained(() -> {
            Opening read = Encoding.decodeStrictly(Opening.getDefaultInstance(), ByteString.copyFrom(input));
            Openings.check(read);
            return read;
        });
        opening.ifPresent(read -> {
            List<String> lines =
                    PolicyStatements.opening(CHAIN, read).text().lines().toList();
            lines.forEach(Oracles::requirePrintable);
            Request request = read.getRequest();
            int optional = (read.hasNextVersion() ? 1 : 0)
                    + (request.hasValidUntil() ? 1 : 0)
                    + (request.getRenewal() ? 1 : 0);
            require(
                    lines.size() == 9 + optional + request.getSubjectsCount(),
                    "no part of an opening adds a line to a statement");
            require(
                    Openings.hash(read).equals(Openings.hash(REQUEST)) == read.equals(REQUEST),
                    "the hash covers the whole opening");
        });
        return opening.isPresent();
    }

    /** Runs a decoder whose refusal is shown to the user, and so must be one printable line. */
    private static <T> Optional<T> explained(Supplier<T> decoder) {
        try {
            return Optional.of(decoder.get());
        } catch (IllegalArgumentException e) {
            Oracles.requirePrintable(e.getMessage());
            return Optional.empty();
        }
    }
}
