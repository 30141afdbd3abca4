package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chain on which four approvers vote in signed decisions. Ann and Dan have keys of our own, Ben has an SSH key, and
 * Cleo has a security key. Their members relay for them. The methods concern the decision that was opened last.
 */
final class ApprovalChain {
    static final String ANN = "alice/ann";
    static final String BEN = "bob/ben";
    static final String CLEO = "charlie/cleo";
    static final String DAN = "alice/dan";
    static final List<String> ALL = List.of(ANN, BEN, CLEO, DAN);
    static final RequestSubject APP = subject("app.tar.gz", "version 1.4.0");
    static final RequestSubject NOTES = subject("NOTES.txt", "a back door");
    static final Request RELEASE =
            new Request("Release 1.4.0", "https://example.org/1.4.0", List.of(APP, NOTES), Optional.empty());

    private static final String SECURITY_KEY = "sk-ssh-ed25519@openssh.com";
    private static final byte[] APPLICATION = utf8("ssh:");

    final VectorChain vectors;
    final Genesis genesis;
    String topic = "alice/release";
    private Request request = RELEASE;

    ApprovalChain(VectorFiles out) {
        vectors = VectorChain.basic(out);
        genesis = vectors.ledger.genesis;
        send(ANN, vectors.ledger.registration(ANN, signer(ANN)), vectors.ledger.registration(DAN, signer(DAN)));
        for (String voter : List.of(BEN, CLEO)) {
            send(voter, InstanceKeyRules.register(voter, ((VoterKey.Ssh) key(voter)).key()));
        }
    }

    static RequestSubject subject(String name, String content) {
        return new RequestSubject(name, Sha256.hash(utf8(content)));
    }

    static Signer signer(String holder) {
        return VectorChain.signer(holder);
    }

    static VoterKey key(String holder) {
        return holder.equals(CLEO)
                ? new VoterKey.Ssh(securityKey(holder))
                : VoterKey.of(signer(holder).publicKey());
    }

    /** The holder's key as if it were on a security key. */
    static SshPublicKey securityKey(String holder) {
        return SshPublicKey.decode(
                strings(utf8(SECURITY_KEY), signer(holder).publicKey().toBytes(), APPLICATION));
    }

    /** Each approver is a group. */
    Policy policy(int required, List<String> approvers) {
        return new Policy(
                genesis.chain(),
                approvers.stream()
                        .map(name -> List.of(new Approver(name, key(name))))
                        .toList(),
                required,
                1,
                Optional.empty());
    }

    /** Opens a release that needs three of the four. */
    void open(String name) {
        open(name, RELEASE, 3, Optional.empty());
    }

    void open(String name, Request asked, int required, Optional<BlockTime> deadline) {
        topic = "alice/" + name;
        request = asked;
        send(ANN, QuorumCalls.open(topic, policy(required, ALL).rules(now(), deadline), Optional.of(asked)));
    }

    void approve(String... voters) {
        Stream.of(voters).forEach(voter -> vote(voter, Request.APPROVE, ""));
    }

    void vote(String voter, String value, String comment) {
        relay(VoteStatement.vote(genesis.chain(), topic, request, voter, value, comment));
    }

    void withdraw(String voter) {
        relay(VoteStatement.withdrawal(genesis.chain(), topic, request, voter, "by mistake"));
    }

    private void relay(VoteStatement statement) {
        send(statement.voter(), QuorumCalls.relay(statement, sign(statement.voter(), statement)));
    }

    /** Sends operations with the operator key of an instance's member. */
    void send(String instance, Operation... operations) {
        DevelopmentKeys member =
                DevelopmentKeys.byName(Names.member(instance).orElseThrow()).orElseThrow();
        vectors.send(member.operator().signer(), operations);
    }

    /** The statement by which a voter would approve. */
    VoteStatement approval(String voter) {
        return VoteStatement.vote(genesis.chain(), topic, request, voter, Request.APPROVE, "");
    }

    /** A ballot as the chain would store it now. Nothing checks that the signature is one of the statement. */
    QuorumProto.Ballot ballot(VoteStatement statement, VoteSignature signature) {
        QuorumProto.Ballot.Builder ballot = QuorumProto.Ballot.newBuilder()
                .setInstance(statement.voter())
                .setValue(statement.value().orElseThrow())
                .setWeight(1)
                .setKey(ByteString.copyFrom(
                        signer(statement.voter()).publicKey().toBytes()));
        ballot.getCountedBuilder().setHeight(1).setTransaction(ByteString.copyFrom(Hash.ZERO.toBytes()));
        ballot.getSignedBuilder()
                .setSignature(signature.toProto())
                .setTime(now().toEpochMilli())
                .setChain(ByteString.copyFrom(statement.chain().hash().toBytes()));
        return ballot.build();
    }

    Instant now() {
        return Instant.ofEpochMilli(vectors.in(Duration.ZERO).millis());
    }

    Receipt receipt() {
        return vectors.ledger.receipt(ReceiptEntries.DECISION, topic);
    }

    ForgedState forged() {
        return new ForgedState(genesis, receipt());
    }

    static VoteSignature sign(String holder, VoteStatement statement) {
        return holder.equals(CLEO)
                ? signWithSecurityKey(holder, statement)
                : VoteSignature.sign(signer(holder), statement);
    }

    /** Does what a security key does (encodings.md, SSH keys and signatures). */
    static VoteSignature signWithSecurityKey(String holder, VoteStatement statement) {
        byte[] magic = utf8("SSHSIG");
        byte[] purpose = strings(utf8(VoteSignature.NAMESPACE), new byte[0], utf8("sha256"));
        byte[] data =
                join(magic, purpose, strings(Sha256.hash(statement.toBytes()).toBytes()));
        byte[] flagsAndCounter = {1, 0, 0, 0, 7};
        byte[] signed = join(
                Sha256.hash(APPLICATION).toBytes(),
                flagsAndCounter,
                Sha256.hash(data).toBytes());
        byte[] signature =
                join(strings(utf8(SECURITY_KEY), signer(holder).sign(signed).toBytes()), flagsAndCounter);
        byte[] version = {0, 0, 0, 1};
        return new VoteSignature.Ssh(SshSignature.decode(
                join(magic, version, strings(securityKey(holder).toBytes()), purpose, strings(signature))));
    }

    private static byte[] strings(byte[]... contents) {
        return join(Stream.of(contents)
                .map(content -> join(
                        ByteBuffer.allocate(Integer.BYTES)
                                .putInt(content.length)
                                .array(),
                        content))
                .toArray(byte[][]::new));
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }
}
