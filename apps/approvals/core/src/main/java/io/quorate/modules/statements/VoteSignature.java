package io.quorate.modules.statements;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.crypto.ssh.Armor;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.proto.ApprovalsProto;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The signature of a {@link StatementText}, with its public key (approvals.md, Keys and signatures). Immutable. */
public sealed interface VoteSignature {
    /** The namespace of SSH signatures of statements: {@code ssh-keygen -Y sign -n quorate-vote}. */
    String NAMESPACE = "quorate-vote";

    /** Maximum length of the text form, in characters. */
    int MAX_TEXT_LENGTH = 16_384;

    /** The key that the signature claims to be of. */
    VoterKey key();

    /** Whether {@link #key} has signed the statement. Charges work for the check. */
    boolean verifies(StatementText statement, CallContext context);

    /**
     * Whether {@link #key} has signed the statement.
     *
     * @param scheme the scheme that the chain's genesis names
     */
    boolean verifies(StatementText statement, SignatureScheme scheme);

    /** The text form, which {@link #parse} reads. */
    String toText();

    ApprovalsProto.VoteSignature toProto();

    /** A signature by an SSH key, or by one of our own Ed25519 keys. */
    record Ssh(SshSignature signature) implements VoteSignature {
        public Ssh {
            if (!signature.hasNamespace(NAMESPACE)) {
                throw new IllegalArgumentException(
                        "the signature was made for another purpose: sign with ssh-keygen -Y sign -n " + NAMESPACE);
            }
        }

        @Override
        public VoterKey key() {
            return new VoterKey.Ssh(signature.key());
        }

        @Override
        public boolean verifies(StatementText statement, CallContext context) {
            return context.verifies(signature, NAMESPACE, statement.toBytes());
        }

        @Override
        public boolean verifies(StatementText statement, SignatureScheme scheme) {
            return signature.verifies(NAMESPACE, statement.toBytes());
        }

        @Override
        public String toText() {
            return signature.toText();
        }

        @Override
        public ApprovalsProto.VoteSignature toProto() {
            return ApprovalsProto.VoteSignature.newBuilder()
                    .setSsh(ByteString.copyFrom(signature.toBytes()))
                    .build();
        }
    }

    /** A signature by a post-quantum or hybrid key, for which OpenSSH has no format. */
    record PostQuantum(PublicKey publicKey, Signature signature) implements VoteSignature {
        private static final Armor ARMOR = new Armor("QUORATE SIGNATURE");
        private static final byte[] TAG = "quorate.statement.v1".getBytes(StandardCharsets.US_ASCII);

        public PostQuantum {
            if (publicKey.length() <= PublicKey.ADDRESS_BYTES) {
                throw new IllegalArgumentException(
                        "the signature is malformed: its key is too short to be post-quantum");
            }
        }

        private static byte[] signedBytes(StatementText statement) {
            byte[] text = statement.toBytes();
            return ByteBuffer.allocate(TAG.length + text.length)
                    .put(TAG)
                    .put(text)
                    .array();
        }

        @Override
        public VoterKey key() {
            return VoterKey.of(publicKey);
        }

        @Override
        public boolean verifies(StatementText statement, CallContext context) {
            return context.verifies(publicKey, signedBytes(statement), signature);
        }

        @Override
        public boolean verifies(StatementText statement, SignatureScheme scheme) {
            return scheme.verify(publicKey, signedBytes(statement), signature);
        }

        @Override
        public String toText() {
            return ARMOR.write(Encoding.encode(toProto()));
        }

        @Override
        public ApprovalsProto.VoteSignature toProto() {
            ApprovalsProto.VoteSignature.Builder out = ApprovalsProto.VoteSignature.newBuilder();
            out.getPostQuantumBuilder()
                    .setKey(ByteString.copyFrom(publicKey.toBytes()))
                    .setSignature(ByteString.copyFrom(signature.toBytes()));
            return out.build();
        }
    }

    /** Signs a statement with one of our own keys. */
    static VoteSignature sign(Signer signer, StatementText statement) {
        return VoterKey.of(signer.publicKey()) instanceof VoterKey.Ssh
                ? new Ssh(SshSignature.sign(signer, NAMESPACE, statement.toBytes()))
                : new PostQuantum(signer.publicKey(), signer.sign(PostQuantum.signedBytes(statement)));
    }

    /**
     * Reads the text that {@code ssh-keygen -Y sign} or {@link #toText} wrote.
     *
     * @throws IllegalArgumentException with a sentence for the user, if it is malformed or not acceptable
     */
    static VoteSignature parse(String text) {
        if (text.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("a signature has at most " + MAX_TEXT_LENGTH + " characters");
        }
        if (PostQuantum.ARMOR.begins(text)) {
            byte[] bytes = PostQuantum.ARMOR.read(text);
            VoteSignature signature = of(Encoding.decode(ApprovalsProto.VoteSignature.getDefaultInstance(), bytes));
            if (!Arrays.equals(Encoding.encode(signature.toProto()), bytes)) {
                throw new IllegalArgumentException("the signature is malformed: it is not in its canonical encoding");
            }
            return signature;
        }
        return new Ssh(SshSignature.parse(text));
    }

    /**
     * Reads what {@link #toProto} wrote.
     *
     * @throws IllegalArgumentException as {@link #parse}
     */
    static VoteSignature of(ApprovalsProto.VoteSignature signature) {
        ApprovalsProto.VoteSignature.PostQuantum postQuantum = signature.getPostQuantum();
        return switch (signature.getKindCase()) {
            case SSH -> new Ssh(SshSignature.decode(signature.getSsh().toByteArray()));
            case POST_QUANTUM ->
                new PostQuantum(
                        PublicKey.of(postQuantum.getKey().toByteArray()),
                        Signature.of(postQuantum.getSignature().toByteArray()));
            case KIND_NOT_SET -> throw new IllegalArgumentException("the signature is missing");
        };
    }
}
