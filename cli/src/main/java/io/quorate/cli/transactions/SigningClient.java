package io.quorate.cli.transactions;

import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.ResultJson;
import io.quorate.api.text.Quoted;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.staking.StakingFailures;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.About;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Signs transactions locally with the caller's key and submits them through a node. The node never sees the key. */
public record SigningClient(RpcClient client, Signer signer, ChainId chain, Optional<ReceiptTrust> verifier) {
    private static final Duration TRANSACTION_LIFETIME = Duration.ofMinutes(2);

    /** The longest time for which a node waits in one call of {@code tx.submit}. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** Creates a client that signs for whatever chain the node says it is on, and trusts the node's results. */
    public SigningClient(RpcClient client, Signer signer) throws InterruptedException {
        this(client, signer, client.typed("chain.head", QuorateClient::chain), Optional.empty());
    }

    /** Creates a client for a known chain. Accepts only results that are proven by receipts. */
    static SigningClient of(RpcClient client, Signer signer, ReceiptTrust trust) throws InterruptedException {
        if (trust.trusted().isPresent()) {
            // Any receipt shows whether the node can prove from that block, before a transaction is sent.
            var _ = client.typed("chain.receipt", node -> trust.prove(node, new About.Key("any/key"), "its state"));
        }
        return new SigningClient(client, signer, trust.genesis().chain(), Optional.of(trust));
    }

    /**
     * The namespace of the signer's member. With a known genesis it is proven: a node that named another member could
     * redirect a call to that member's entry of the same name.
     */
    public CallerNamespace namespace() throws InterruptedException {
        PublicKey key = signer.publicKey().address();
        if (verifier.isEmpty()) {
            return CallerNamespace.of(
                    client.call("system.identity", Json.object().put("publicKey", key.toHex()), Identity.class));
        }
        return new CallerNamespace(
                provenKey(verifier.get()).map(MembersProto.Key::getMember),
                verifier.get().genesis().development());
    }

    /**
     * With a known genesis, proves that the signer's key was registered for a member's instance.
     *
     * @throws OperatorException if it was not
     */
    public void verifyInstance(String name) throws InterruptedException {
        if (verifier.isPresent()
                && provenKey(verifier.get())
                        .filter(key -> key.getInstance().equals(name) && !key.getRevoked())
                        .isEmpty()) {
            throw OperatorException.failure("the node reports " + name
                    + " as registered, but its receipt shows that this key is not that instance's");
        }
    }

    private Optional<MembersProto.Key> provenKey(ReceiptTrust trust) throws InterruptedException {
        String key = signer.publicKey().address().toHex();
        return provenEntry(trust, Members.KEYS, key, "the member of key " + key);
    }

    private <V extends Message> Optional<V> provenEntry(ReceiptTrust trust, Table<V> table, String key, String what)
            throws InterruptedException {
        Outcome.Proven proven =
                client.typed("chain.receipt", node -> trust.prove(node, new About.TableEntry(table, key), what));
        return ((Receipt.Entry) proven.claim()).value().map(table::decode);
    }

    /** A final, successful transaction. */
    public record Done(TransactionId id, Height height, TransactionResult.Ok result) {
        /**
         * The result of the transaction's only operation.
         *
         * @throws OperatorException if the result is of another module, or not of the expected kind
         */
        public <R extends Message> R result(ModuleSchema<?, ?, R, ?> module, Predicate<R> expected) {
            return results(1, module, expected).getFirst();
        }

        /** Like {@link #result}, for a transaction of this many operations. */
        public <R extends Message> List<R> results(int count, ModuleSchema<?, ?, R, ?> module, Predicate<R> expected) {
            try {
                List<R> matching = result.results().stream()
                        .filter(each -> Result.envelope(each).getModule().equals(module.name()))
                        .map(each -> Result.decode(module.result(), each))
                        .filter(expected)
                        .toList();
                if (result.results().size() == count && matching.size() == count) {
                    return matching;
                }
            } catch (IllegalArgumentException e) {
                // A malformed result matches no operation.
            }
            throw OperatorException.failure(
                    "the reported result of transaction " + id + " does not match the operation that was sent");
        }
    }

    /**
     * Executes operations in one transaction, all or none, and waits until that is final.
     *
     * @throws OperatorException if the transaction fails or is not final in time
     */
    public Done perform(Operation... operations) throws InterruptedException {
        return perform(Applications.modules().schemas(), operations);
    }

    /**
     * The schemas for calls of these modules. With a known genesis, they come from it, unless a receipt proves that an
     * upgrade has added or replaced a module. Otherwise the node is trusted.
     */
    ModuleSchemas schemas(List<String> modules) throws InterruptedException {
        if (verifier.isEmpty()) {
            return client.typed("module.list", QuorateClient::schemas);
        }
        ReceiptTrust trust = verifier.get();
        List<ModuleSpec> founding = trust.genesis().modules();
        // No upgrade replaces a built-in module by a jar, so the newest versions of these need no receipt.
        ModuleSchemas known = Applications.modules().schemas();
        ModuleSchemas builtIn = known.forModules(founding.stream()
                .filter(spec -> spec.jar().isEmpty()
                        && known.find(spec.name(), spec.version() + 1).isEmpty())
                .toList());
        List<GovernanceProto.Module> changed = new ArrayList<>();
        for (String module : modules) {
            if (builtIn.find(module).isEmpty()) {
                provenEntry(trust, Configuration.MODULES, module, "the module " + Quoted.of(module))
                        .ifPresent(changed::add);
            }
        }
        return Applications.modules().schemas().forModules(Configuration.merge(founding, changed));
    }

    /** Like {@link #perform(Operation...)}, for operations of any of these modules. */
    Done perform(ModuleSchemas schemas, Operation... operations) throws InterruptedException {
        return client.typed("tx.submit", node -> {
            TransactionBuilder builder = new TransactionBuilder(chain, node.expiry(TRANSACTION_LIFETIME));
            List.of(operations).forEach(builder::add);
            Transaction transaction = OperatorException.check("", () -> builder.sign(signer));
            Submission.Final answer = finalized(node, transaction);
            Height height = answer.height();
            TransactionResult result = answer.result();
            if (verifier.isPresent()) {
                Outcome.Proven proven = execution(node, verifier.get(), transaction);
                height = proven.under().height();
                result = ((Receipt.Execution) proven.claim()).result();
            }
            if (result instanceof TransactionResult.Failed failed) {
                throw OperatorException.failure(
                        failed.code() + ": " + schemas.message(failed) + advice(failed.code(), List.of(operations)));
            }
            return new Done(transaction.id(), height, (TransactionResult.Ok) result);
        });
    }

    /** @throws OperatorException if no node reports the transaction's result; it says how to learn the status later */
    private Submission.Final finalized(QuorateClient node, Transaction transaction)
            throws RpcErrorException, InterruptedException {
        try {
            // The connection shortens the last wait to the time that is left.
            Submission status = node.submit(transaction, MAX_WAIT);
            for (Duration left = client.connection().timeout().minus(MAX_WAIT);
                    status instanceof Submission.Pending && left.compareTo(Duration.ZERO) > 0;
                    left = left.minus(MAX_WAIT)) {
                status = node.submit(transaction, MAX_WAIT);
            }
            if (status instanceof Submission.Final answer) {
                return answer;
            }
            throw OperatorException.inDoubt(
                    TxCommand.describe(status) + "; see quorate diagnose, and " + statusCommand(transaction), null);
        } catch (RpcErrorException e) {
            if (e.mayHaveTakenEffect()) {
                throw inDoubt("tx.submit: " + RpcClient.describe(e), transaction, e);
            }
            throw e;
        } catch (IOException e) {
            throw inDoubt(client.reasonForDoubt(e), transaction, e);
        }
    }

    /** Proves the result of a transaction that the node has reported as final. */
    private Outcome.Proven execution(QuorateClient node, ReceiptTrust trust, Transaction transaction)
            throws InterruptedException {
        try {
            return trust.prove(node, new About.OfTransaction(transaction.id()), "transaction " + transaction.id());
        } catch (RpcErrorException e) {
            throw inDoubt(
                    "the node reports the transaction as final, but returned no receipt (" + RpcClient.describe(e)
                            + ")",
                    transaction,
                    e);
        } catch (IOException e) {
            throw inDoubt(String.valueOf(client.unreachable(e).getMessage()), transaction, e);
        }
    }

    private static OperatorException inDoubt(String problem, Transaction transaction, Exception cause) {
        return OperatorException.inDoubt(problem + "; before retrying, check " + statusCommand(transaction), cause);
    }

    private static String statusCommand(Transaction transaction) {
        return "quorate tx " + transaction.id() + " --expiry "
                + Instant.ofEpochMilli(transaction.expiry().millis());
    }

    /** A hint for a failure, since a module's error messages do not mention commands. */
    static String advice(String code, List<Operation> operations) {
        boolean needsStake = code.equals(StakingFailures.NOT_A_VALIDATOR.code())
                && operations.stream()
                        .allMatch(each -> each.call() instanceof StakingProto.Call call && call.hasJoin());
        return needsStake
                ? "; the members must first give yours stake, with quorate proposal new --set-stake MEMBER=N, unless quorate proposal list has such a proposal"
                : "";
    }

    public record Submitted(
            @Doc("the transaction") TransactionId id,
            @Doc("its block") Height height,
            @Doc("its result") ResultJson receipt) {}

    /** Executes operations like {@link #perform}, and returns what commands print as JSON. */
    public Submitted submit(Operation... operations) throws InterruptedException {
        Done done = perform(operations);
        return new Submitted(done.id(), done.height(), ResultJson.of(done.result()));
    }
}
