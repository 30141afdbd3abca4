package io.quorate.sdk;

import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.AppendTransaction;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.apps.log.client.PageSize;
import io.quorate.client.RpcErrorException;
import io.quorate.client.UnprovenException;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Proves the outcomes that a node reports for the appends that it has signed. The receipt of a range covers many transactions at once.
 * Only for entries that are already deleted does it fetch those of the transactions. Not thread-safe.
 */
final class AppendProof {
    private final ChainAccess chain;
    private final String log;
    private final String member;

    private final PageSize pages;

    /** The index of the last entry that was proven to be new. */
    private long last;

    private record Claim(NewEntry entry, LogAnswers.Appended outcome) {}

    AppendProof(ChainAccess chain, String log, String member) {
        this.chain = chain;
        this.log = log;
        this.member = member;

        this.pages =
                new PageSize(AboutLog.MAX_ENTRIES, chain.client().connection().timeout());
    }

    /** @throws UnprovenException unless these are the outcomes of the first entries */
    void require(List<NewEntry> entries, Optional<Long> ifIndex, List<LogAnswers.Appended> outcomes)
            throws RpcErrorException, IOException, InterruptedException {
        NavigableMap<Long, Claim> claims = new TreeMap<>();
        long newest = last;
        for (int at = 0; at < outcomes.size(); at++) {
            LogAnswers.Appended outcome = outcomes.get(at);
            Optional<Long> index = outcome.index().or(outcome::conflictIndex);
            if (index.isEmpty()) {
                require(ifIndex.isPresent() && outcome.nextIndex().isPresent(), "an entry has no outcome");
                require(chain.logs().find(log, member, entries.get(at).id()).isEmpty(), "the log has the entry");
                continue;
            }
            require(index.get() > 0, "an index is not positive");
            require(claims.put(index.get(), new Claim(entries.get(at), outcome)) == null, "two entries have one index");
            if (outcome.isNew()) {
                require(index.get() > newest && index.equals(ifIndex.or(() -> index)), "the order is wrong");
                newest = index.get();
            }
        }
        while (!claims.isEmpty()) {
            proveLowest(claims);
        }
        last = newest;
    }

    /** Removes the claims that one receipt settles. */
    private void proveLowest(NavigableMap<Long, Claim> claims)
            throws RpcErrorException, IOException, InterruptedException {
        long first = claims.firstKey();
        // The entries of other writers lie in between, and must not multiply the download.
        long wanted = claims.headMap(first + 2L * claims.size(), true).lastKey() - first + 1;
        List<LogEntry> page;
        try {
            page = pages.read(wanted, limit -> chain.logs().read(log, first, limit, Duration.ZERO))
                    .entries();
        } catch (RpcErrorException e) {
            Collection<Claim> deleted =
                    claims.headMap(LogClient.oldestAfter(first, e)).values();
            proveByTransactions(deleted);
            deleted.clear();
            return;
        }
        require(!page.isEmpty(), "the log ends before index " + first);
        for (LogEntry found : page) {
            Claim claim = claims.remove(found.index());
            if (claim != null) {
                require(
                        matches(found, claim),
                        "entry " + found.index() + " is not "
                                + Quoted.of(claim.entry().id()));
            }
        }
    }

    /** In a conflict, the entry that has the id has other data, which ciphertext does not show. */
    private boolean matches(LogEntry found, Claim claim) {
        return !found.isSealed()
                && found.member().equals(member)
                && claim.entry().isNamedLike(found)
                && claim.entry().hasContentOf(found) == claim.outcome().index().isPresent();
    }

    private void proveByTransactions(Collection<Claim> claims)
            throws RpcErrorException, IOException, InterruptedException {
        Map<TransactionId, Map<String, Sent>> proven = new HashMap<>();
        for (Claim claim : claims) {
            TransactionId id = claim.outcome().txId();
            if (id.equals(new TransactionId(Hash.ZERO))) {
                // log.md, Append: once the entry is deleted, a node sends a transaction for its repetition.
                throw new IOException("the entry was deleted before it could be proven");
            }
            if (!proven.containsKey(id)) {
                proven.put(id, claimsOf(Execution.ofNode(chain, id)));
            }
            Sent sent = proven.getOrDefault(id, Map.of()).get(claim.entry().id());
            // Nothing decrypts a deleted entry, so the content of a private one is the node's word.
            if (sent == null
                    || !(LogNames.isPrivate(log)
                            || sent.entry()
                                    .equals(claim.entry()
                                            .content()
                                            .setId(claim.entry().id())
                                            .build()))) {
                throw new UnprovenException("the transaction that the node names is not that of this call");
            }
            require(
                    sent.outcome().index().equals(claim.outcome().index())
                            && sent.outcome()
                                    .conflictIndex()
                                    .equals(claim.outcome().conflictIndex()),
                    "its transaction has another result");
        }
    }

    private record Sent(LogV3Proto.NewEntry entry, LogAnswers.Appended outcome) {}

    /** The entries that a transaction has sent to this log, by their ids. */
    private Map<String, Sent> claimsOf(Execution done) {
        Map<String, Sent> claims = new HashMap<>();
        if (done.result() instanceof TransactionResult.Ok ok) {
            for (int at = 0; at < done.operations().size(); at++) {
                List<LogV3Proto.NewEntry> entries =
                        AppendTransaction.entriesOf(done.operations().get(at), log);
                List<LogAnswers.Appended> outcomes = entries.isEmpty()
                        ? List.of()
                        : LogAnswers.Appended.allOf(
                                log, Execution.ofAppend(ok.results().get(at)), done.height(), ok.transaction(), true);
                for (int position = 0; position < outcomes.size(); position++) {
                    claims.putIfAbsent(
                            entries.get(position).getId(), new Sent(entries.get(position), outcomes.get(position)));
                }
            }
        }
        return claims;
    }

    private void require(boolean holds, String otherwise) throws UnprovenException {
        if (!holds) {
            throw new UnprovenException("the node's answer to an append to " + log + " is false: " + otherwise);
        }
    }
}
