package io.quorate.sdk;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.BatchAppender;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Operation;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.sdk.QuorateException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ObjectNode;

/** Has a node sign. Each attempt is a new transaction, so only an append, which its id protects, is repeated after an unknown outcome. */
final class SigningByNode implements Signing {
    private final ChainAccess chain;

    /** Ids belong to a member, so all appends go to that of the node which has answered first. */
    private final CompletableFuture<String> member = new CompletableFuture<>();

    SigningByNode(ChainAccess chain) {
        this.chain = chain;
    }

    private record Sent(@Doc("the transaction") TransactionId txId) {}

    @Override
    public Executed execute(Operation operation, String method, ObjectNode parameters) {
        // A wrong URL must fail a read, and not leave the outcome of a write unknown.
        var _ = member();
        Height before = chain.client().connection().height();
        Effect effect = new Effect();
        TransactionId id = chain.retries().atMostOnce(effect, () -> effect.send(() -> send(method, parameters)));
        return chain.retries().repeat(effect, () -> {
            Execution done = Execution.ofNode(chain, id);
            if (!done.height().isAfter(before)) {
                throw new UnprovenException("the transaction that the node names is older than this call");
            }
            return new Executed(done.height().number(), done.resultOf(operation, chain));
        });
    }

    /** Returns the transaction also if it has failed, because that needs a proof too. */
    private TransactionId send(String method, ObjectNode parameters)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            return chain.client().call(method, parameters, Sent.class).txId();
        } catch (RpcErrorException e) {
            return e.data("txId")
                    .filter(id -> e.code() == ErrorCode.TRANSACTION_FAILED.number() && id.matches("[0-9a-f]{64}"))
                    .map(id -> new TransactionId(Hash.fromHex(id)))
                    .orElseThrow(() -> e);
        }
    }

    private String member() {
        if (!member.isDone()) {
            String name = chain.retries()
                    .read(() -> chain.client().call("system.identity", Json.object(), Identity.class))
                    .member()
                    .orElseThrow(() -> new QuorateException(
                            FailureFacts.of(
                                    Reason.DENIED,
                                    "the node belongs to no member, so it signs nothing: use a node of your member, or"
                                            + " give the client a key"),
                            false,
                            null));
            member.complete(name);
        }
        return member.join();
    }

    @Override
    public Appender appender(String log, AppendConditions conditions) {
        String writer = member();
        BatchAppender batches = new BatchAppender(chain.client(), log, conditions, Optional.of(writer));
        AppendProof proof = new AppendProof(chain, log, writer);
        return (entries, ifIndex) -> {
            Effect effect = new Effect();
            return chain.retries().repeat(effect, () -> {
                boolean isInDoubt = effect.isPossible();
                List<LogAnswers.Appended> outcomes = effect.send(() -> ifIndex.isEmpty()
                        ? batches.appendFirst(entries)
                        : List.of(appendAt(log, entries.getFirst(), ifIndex, conditions)));
                proof.require(entries, ifIndex, outcomes);
                if (isInDoubt
                        && outcomes.getFirst()
                                .nextIndex()
                                .filter(next -> next < ifIndex.orElse(0L))
                                .isPresent()) {
                    throw new IOException("the log has yet to reach the index, so an earlier attempt may still get it");
                }
                return outcomes;
            });
        };
    }

    private LogAnswers.Appended appendAt(
            String log, NewEntry entry, Optional<Long> ifIndex, AppendConditions conditions)
            throws RpcErrorException, IOException, InterruptedException {
        return chain.logs().append(log, entry, ifIndex, conditions);
    }
}
