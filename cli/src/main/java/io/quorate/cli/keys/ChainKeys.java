package io.quorate.cli.keys;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.cli.rpc.MemberPages;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.Consistency;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.methods.MemberInstance;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StorageException;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The keys that the chain knows for a node's member.
 *
 * @param active none if the node belongs to no member
 * @param consensus the key with which its validator votes from the next epoch on
 */
record ChainKeys(List<Key> active, Optional<PublicKey> consensus) {
    private static final ChainKeys NONE = new ChainKeys(List.of(), Optional.empty());

    /** @param instance the full name of its instance, or empty */
    record Key(PublicKey address, String instance) {}

    /**
     * Reads the node's database, or asks the node if that is in use. Empty if the node has not run yet.
     *
     * @param own keys of the node, of which the first that a member has ever had tells the member
     */
    static Optional<ChainKeys> of(NodeConfig node, List<PublicKey> own) throws InterruptedException {
        Path path = node.storage().basePath();
        if (!BasePath.isIn(path)) {
            return Optional.empty();
        }
        try (BasePath base = BasePath.openReadOnly(path)) {
            return RocksBlockStore.findReadOnly(base, node.genesis().chain(), RocksLimits.SMALL)
                    .map(found -> {
                        try (RocksBlockStore store = found) {
                            return read(store.state(), own);
                        }
                    });
        } catch (StorageException unreadable) {
            try {
                return Optional.of(ask(node, own));
            } catch (OperatorException e) {
                throw OperatorException.failure(
                        "cannot compare the keys with the chain. If the node runs, its settings or QUORATE_RPC_PORT must give"
                                + " its RPC port, and its user must run this command (" + e.getMessage()
                                + "). If it does not: " + unreadable.getMessage(),
                        e);
            }
        }
    }

    private static ChainKeys read(ReadableState state, List<PublicKey> own) {
        Members members = new Members(state);
        return own.stream()
                .map(members::sender)
                .flatMap(sender -> (sender instanceof Sender.Revoked revoked
                                ? Optional.of(revoked.member())
                                : sender.active().map(Sender.Active::member))
                        .stream())
                .findFirst()
                .map(member -> new ChainKeys(
                        members.keysOf(member).stream()
                                .map(key -> new Key(key.address(), key.key().getInstance()))
                                .toList(),
                        MemberStake.account(state, member)
                                .flatMap(ValidatorAccount::keys)
                                .map(ValidatorAccount.Keys::forNextSet)))
                .orElse(NONE);
    }

    private static ChainKeys ask(NodeConfig node, List<PublicKey> own) throws InterruptedException {
        // A backup matters most while the chain is halted.
        RpcClient client = RpcClient.at(
                        "http://127.0.0.1:" + node.rpc().listen().getPort())
                .with(Consistency.STALE);
        for (PublicKey key : own) {
            Optional<String> name = client.call(
                            "system.identity",
                            Json.object().put("publicKey", key.address().toHex()),
                            Identity.class)
                    .member();
            if (name.isPresent()) {
                MemberDetails member = new MemberPages(client, name.get()).read();
                if (!member.chainId().equals(node.genesis().chain())) {
                    throw OperatorException.failure("the node at " + client.shown() + " has another chain");
                }
                return new ChainKeys(
                        member.keys().stream()
                                .map(line -> new Key(line.key(), line.instance().orElse("")))
                                .toList(),
                        member.nextConsensusKey().or(member::consensusKey));
            }
        }
        return NONE;
    }

    /** Whether the member uses this key. */
    boolean uses(PublicKey key) {
        return active.stream().map(Key::address).anyMatch(key.address()::equals)
                || consensus.map(PublicKey::address).equals(Optional.of(key.address()));
    }

    /** Where the keys of a backup differ from those that the node needs. */
    List<String> problems(LoadedBackup backup, NodeConfig node) {
        if (active.isEmpty()
                && node.identity().owners().isEmpty()
                && !node.identity().validator()) {
            return List.of(); // a follower needs no key that the chain knows
        }
        List<String> problems = new ArrayList<>();
        for (KeyPurpose purpose : List.of(KeyPurpose.NODE, KeyPurpose.OPERATOR)) {
            String file = backup.file(purpose.id());
            if (!backup.isDamaged(file) && backup.key(file).filter(this::uses).isEmpty()) {
                problems.add(file + " is no active key of a member on the chain");
            }
        }
        consensus
                .filter(key -> LoadedBackup.needsConsensusKey(node) && !backup.has(key))
                .ifPresent(
                        key -> problems.add("it lacks the consensus key " + key.brief() + ", which the chain names"));
        for (Token token : backup.tokens()) {
            Rights rights = new Rights(Optional.empty(), new TreeSet<>(token.scopes()));
            active.stream()
                    .filter(key -> !backup.has(key.address()))
                    .map(Key::instance)
                    .filter(instance -> rights.scopes().contains(Rights.voteAs(instance))
                            || (rights.writer().equals(Optional.of(instance)) && !hasDelegate(backup, instance)))
                    .forEach(instance -> problems.add(
                            "it lacks the key of instance " + instance + ", which token " + token.name() + " needs"));
        }
        return problems;
    }

    private boolean hasDelegate(LoadedBackup backup, String instance) {
        Optional<String> delegate =
                backup.key(backup.file(KeyPurpose.NODE.id())).map(key -> MemberInstance.delegateName(instance, key));
        return active.stream()
                .anyMatch(key -> delegate.equals(Optional.of(key.instance())) && backup.has(key.address()));
    }
}
