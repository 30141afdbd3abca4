package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogV3Proto.ReaderKey;
import io.quorate.node.health.Finding;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Creates a node's reader key, publishes it once somebody asks for it, and warns if it is not the published one. Of a member's nodes, only the validator does
 * the first two, if there is one. Only one thread may {@link #update} it.
 */
final class KeyPublisher {

    /// The node lacks the [reader key](docs/build/privacy.md#the-reader-key) that its member has published, or
    /// cannot create one, so it cannot use private logs.
    static final String LABEL = "reader_key";

    /** A publication expires after this time, and is then sent again. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final LogLookup logs;
    private final Signer operator;
    private final boolean isValidator;

    private boolean isPrepared;
    private BlockTime nextAttempt = new BlockTime(0);
    private volatile List<Finding> findings = List.of();

    KeyPublisher(LogLookup logs, Signer operator, boolean isValidator) {
        this.logs = logs;
        this.operator = operator;
        this.isValidator = isValidator;
    }

    List<Finding> findings() {
        return findings;
    }

    void update() {
        NodeService node = logs.node();
        BlockHeader head = node.consensus().head();
        ReadableState state = node.blocks().state();
        Sender sender = new Members(state).sender(operator.publicKey());
        // An old state may lack the published key, and a new one would then be in the way of its restoration.
        if (node.isOutdated(head)
                || node.progress().isBehind()
                || !sender.has(Role.OPERATOR)
                || logs.module(state).filter(LogLookup::hasBatches).isEmpty()) {
            return;
        }
        Member member = sender.active().orElseThrow().member();
        boolean speaks = isValidator
                || MemberStake.account(state, member)
                        .flatMap(ValidatorAccount::keys)
                        .isEmpty();
        Optional<ReaderKey> row = new TableReader(state).get(PrivacyTables.READERS, member.getName());
        Optional<ByteString> published = row.map(ReaderKey::getKey).filter(key -> !key.isEmpty());
        try {
            if (published.isPresent()) {
                boolean isAmiss = logs.keys()
                        .key(published)
                        .map(own -> !own.publicKey().equals(published.get()))
                        .orElse(speaks);
                findings = isAmiss
                        ? warning(
                                "this node lacks the reader key that its member has published",
                                Keyring.HOW_TO_GET_THE_KEY)
                        : List.of();
            } else if (speaks && (row.isPresent() ? head.time().isAfter(nextAttempt) : !isPrepared)) {
                isPrepared = true;
                nextAttempt = row.isPresent() ? head.time().plus(RETRY_INTERVAL) : nextAttempt;
                ReaderSecret key = logs.keys().createdKey();
                row.ifPresent(_ -> publish(key));
            }
        } catch (RpcException e) {
            String[] parts = e.error().message().split(": ", 2);
            findings = row.isPresent() ? warning(parts[0], parts[1]) : List.of();
        }
    }

    private static List<Finding> warning(String text, String remedy) {
        return List.of(Finding.warning(LABEL, text + ", so it cannot use private logs", remedy));
    }

    private void publish(ReaderSecret key) {
        // The expiry tells the attempts apart, so they need no salt.
        Transaction.Draft draft = new Transaction.Draft(
                logs.node().genesis().chain(),
                operator.publicKey(),
                new Transaction.Salt(0, 0),
                nextAttempt,
                List.of(PrivacyCalls.publishKey(key.publicKey(), false).encode()));
        var _ = logs.node().submit(draft.signed(operator.sign(draft.signingBytes())));
    }
}
