package io.quorate.chain;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.builtin.BuiltInCall;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.module.WriteContext;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.chain.store.TableStore;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** The contexts that a module gets. Each adds to the one before. */
final class ModuleContexts {
    private ModuleContexts() {}

    static class OfQuery extends TableStore implements ReadContext {
        final ModuleHost<?, ?, ?, ?> host;
        final ExecutionScope scope;
        private final Height height;
        private final BlockTime time;

        OfQuery(ModuleHost<?, ?, ?, ?> host, ExecutionScope scope, Height height, BlockTime time) {
            super(scope.state(), host.schema());
            this.host = host;
            this.scope = scope;
            this.height = height;
            this.time = time;
        }

        @Override
        public Height height() {
            return height;
        }

        @Override
        public BlockTime time() {
            return time;
        }

        @Override
        public ChainId chain() {
            return host.rules().chain();
        }

        @Override
        public Optional<ChainId> previousChain() {
            return host.rules().genesis().restart().map(Genesis.Restart::chain);
        }

        @Override
        public boolean isDevelopment() {
            return host.rules().genesis().development();
        }

        @Override
        public Optional<PublicKey> memberAccount(String member) {
            return new Members(scope.state()).find(member).map(found -> Members.key(found.getAccount()));
        }

        @Override
        public Optional<PublicKey> ownerKey(String member) {
            return get(Members.MEMBERS, member)
                    .filter(found -> !found.getExpelled())
                    .map(found -> Members.key(found.getOwner()));
        }

        @Override
        public boolean isExpelled(String member) {
            return getOrDefault(Members.MEMBERS, member).getExpelled();
        }

        @Override
        public Optional<PublicKey> instanceKey(String instance) {
            return new Members(scope.state()).instance(instance).map(Sender::address);
        }

        @Override
        public boolean isInstance(String instance) {
            return get(Members.INSTANCES, instance).isPresent();
        }

        @Override
        public <S extends Message> S settings(Class<S> type) {
            return type.cast(host.settings());
        }

        @Override
        public void chargeWork(long units) {
            scope.meter().chargeComputation(units);
        }

        @Override
        public long workLeft() {
            return scope.meter().left();
        }
    }

    static class OfBlock extends OfQuery implements WriteContext {
        private final ValidatorSet validators;

        OfBlock(ModuleHost<?, ?, ?, ?> host, ExecutionScope scope, BlockContext block) {
            super(host, scope, block.height(), block.time());
            this.validators = block.validators();
        }

        @Override
        public void emit(String name, Map<String, String> fields) {
            Identifiers.require("the name of an event", name);
            if (fields.size() > MAX_EVENT_FIELDS) {
                throw new IllegalArgumentException("an event has at most " + MAX_EVENT_FIELDS + " fields");
            }
            SortedMap<String, String> sorted = new TreeMap<>(fields);
            sorted.forEach((field, value) -> {
                Identifiers.require("the name of an event's field", field);
                if (Encoding.utf8(value).length > MAX_EVENT_VALUE_BYTES) {
                    throw new IllegalArgumentException(
                            "an event's field has at most " + MAX_EVENT_VALUE_BYTES + " bytes");
                }
            });
            Event event = new Event(host.schema().name() + "." + name, sorted);
            scope.meter().charge(event);
            scope.events().add(event);
        }

        @Override
        public OptionalLong stake(PublicKey account) {
            return ValidatorAccount.find(scope.state(), account)
                    .map(found -> OptionalLong.of(found.stake().units()))
                    .orElse(OptionalLong.empty());
        }

        @Override
        public long effectiveWeight(PublicKey account) {
            return ValidatorAccount.find(scope.state(), account)
                    // A jailed validator stays in the set until the epoch ends.
                    .filter(found ->
                            found.status() == ValidatorStatus.ACTIVE || found.status() == ValidatorStatus.LEAVING)
                    .flatMap(ValidatorAccount::keys)
                    .flatMap(keys -> validators.indexOf(keys.current()))
                    .map(index -> validators.get(index).leaderWeight())
                    .orElse(0L);
        }
    }

    static final class OfCall extends OfBlock implements BuiltInCall {
        private final Transaction transaction;
        private final Sender.Active sender;

        OfCall(
                ModuleHost<?, ?, ?, ?> host,
                ExecutionScope scope,
                BlockContext block,
                Transaction transaction,
                Sender.Active sender) {
            super(host, scope, block);
            this.transaction = transaction;
            this.sender = sender;
        }

        @Override
        public String member() {
            return sender.member().getName();
        }

        @Override
        public boolean isOperator() {
            return sender.has(Role.OPERATOR);
        }

        @Override
        public Optional<String> instance() {
            return Optional.of(sender.key().getInstance()).filter(name -> !name.isEmpty());
        }

        @Override
        public boolean mayWrite(String name) {
            return sender.owns(name);
        }

        @Override
        public PublicKey sender() {
            return transaction.sender();
        }

        @Override
        public void prepay(int calls, int bytesEach) {
            if (calls < 0 || bytesEach < 0) {
                throw new IllegalArgumentException("a prepayment must not be negative");
            }
            scope.prepay(calls * StorageCosts.ofLaterCall(bytesEach));
        }

        @Override
        public void chargeAsUsual() {
            scope.chargeAsUsual();
        }

        @Override
        public void spendBudget(long bytes) {
            scope.spend(bytes);
        }

        @Override
        public TransactionId transactionId() {
            return transaction.id();
        }

        @Override
        public boolean verifies(SshSignature signature, String namespace, byte[] message) {
            scope.meter().charge(Price.SSH_SIGNATURE);
            scope.meter().charge(Price.BYTE_READ, message.length);
            return signature.verifies(namespace, message);
        }

        @Override
        public boolean verifies(PublicKey key, byte[] message, Signature signature) {
            scope.meter().charge(host.rules().signaturePrice(), 2); // the key and its signature
            scope.meter().charge(Price.BYTE_READ, message.length);
            return host.rules()
                    .schemes()
                    .verifies(Role.INSTANCE, Members.bytes(key), message, ByteString.copyFrom(signature.toBytes()));
        }
    }
}
