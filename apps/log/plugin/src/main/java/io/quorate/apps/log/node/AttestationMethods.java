package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Attested;
import io.quorate.apps.log.client.LogAnswers.AttestingMember;
import io.quorate.apps.log.client.LogAnswers.LogAgreement;
import io.quorate.apps.log.client.LogAnswers.SkippedEntries;
import io.quorate.apps.log.client.LogAnswers.StateDigest;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.AttestRules;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogFailures;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.log.WindowRules;
import io.quorate.modules.proto.LogProto.Agreement;
import io.quorate.modules.proto.LogProto.Attester;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.port.ReadableState;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The methods with which programs compare their states (log.md, Attestations).
 *
 * @param attesting the logs of which an attestation is in flight; thread-safe
 */
record AttestationMethods(RpcRegistry rpc, LogLookup logs, Set<String> attesting) {
    private static final String LOG = "the attested log, as @NAME";

    @RpcFunction(value = "log.attest", errors = ErrorCode.NOT_FOUND, signed = true, scope = Scope.ATTEST)
    @Doc("States the digest of a program's state after an entry, signed by this node's operator key, and returns when"
            + " that is final. A member's first attestation of an index costs no storage budget.")
    CompletableFuture<RpcAnswer<Attested>> attest(
            @Doc(LOG) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the index that is due, or that of an agreed state") @Values(min = 1) long index,
            @Doc("32 bytes that depend on the whole state, and on which entries were skipped") Hash digest,
            @Doc("how many of the log's skips the program knew") @Values(min = 0, fallback = "0") long skips,
            Arguments call)
            throws RpcException {
        ReadableState state = rpc.node().blocks().state();
        SharedLog shared = attestedLog(state, log);
        Permissions.requireNone(
                "log.attest", call.caller().rights(), call.caller().rights().missingToAttest(log));
        Optional<String> member = logs.names().member();
        if (member.isPresent() && !shared.getMembersList().contains(member.get())) {
            // A program repeats its call until it is listed, and the chain would charge for each failure.
            RpcException refused =
                    SignedCalls.refused(LogFailures.NOT_LISTED.code(), LogFailures.NOT_LISTED.template());
            throw new LogRemedy(logs, log).addTo(refused.error()).asException();
        }
        TableReader tables = new TableReader(state);
        Agreement agreement = LogTables.head(tables, log).getAgreement();
        boolean prepaid = member.isPresent()
                && AttestRules.isPrepaid(LogTables.attester(tables, log, member.get()), agreement, index);
        Operation attest = LogCalls.attest(log, index, digest, skips, prepaid);
        // All prepaid calls of a member share a few places in the mempool, which the token of one log must not fill.
        if (!attesting.add(log)) {
            throw RpcError.of(ErrorCode.OVERLOADED, "another attestation of " + log + " is pending: retry later")
                    .asException();
        }
        // Composing releases the log even if sending throws.
        return CompletableFuture.completedFuture(attest)
                .thenCompose(operation -> send(call.caller(), log, operation))
                .whenComplete((answer, fault) -> attesting.remove(log));
    }

    private CompletableFuture<RpcAnswer<Attested>> send(Caller caller, String log, Operation attest) {
        // Only a call that is alone in its transaction is free.
        return rpc.calls()
                .send(
                        caller,
                        rpc.keys().operator(),
                        attest,
                        false,
                        done -> new Attested(
                                log,
                                LogWriteMethods.result(done)
                                        .getAttested()
                                        .name()
                                        .toLowerCase(Locale.ROOT),
                                done.height(),
                                done.id()));
    }

    @RpcFunction(
            value = "log.agreement",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc(
            "The agreed state of an attested log, the index to attest, what each member has stated, and the skipped entries.")
    CompletableFuture<RpcAnswer<LogAgreement>> agreement(
            @Doc(LOG) @Values(min = 1, max = LogNames.MAX_LENGTH) String log, ReadOptions options, Arguments call)
            throws RpcException {
        Permissions.requireNone(
                "log.agreement", call.caller().rights(), call.caller().rights().missingToRead(log));
        return rpc.reads()
                .read(
                        options,
                        call.caller(),
                        (state, asOf) -> describe(new TableReader(state), attestedLog(state, log), asOf));
    }

    private SharedLog attestedLog(ReadableState state, String log) throws RpcException {
        Optional<SharedLog> shared =
                LogAccess.find(LogLookup.settings(logs.requireModule(state)).getSharedList(), log);
        if (shared.isEmpty() || !shared.get().hasAttestation()) {
            throw logs.notFound(log, shared.isEmpty() ? LogFailures.NOT_SHARED : LogFailures.NOT_ATTESTED);
        }
        return shared.get();
    }

    private static LogAgreement describe(StateReader state, SharedLog shared, AsOf asOf) {
        String log = shared.getName();
        Log head = LogTables.head(state, log);
        Agreement agreement = head.getAgreement();
        return new LogAgreement(
                log,
                head.getNewest(),
                digest(agreement.getAgreed().getIndex(), agreement.getAgreed().getDigest()),
                AttestRules.isAnyDue(agreement) ? Optional.of(agreement.getDue()) : Optional.empty(),
                ifSet(shared.getAttestation().getWindow()),
                shared.getMembersList().stream()
                        .map(name -> member(name, LogTables.attester(state, log, name), agreement))
                        .toList(),
                state.getOrDefault(LogTables.SKIPS, log).getSkipsList().stream()
                        .map(skip -> new SkippedEntries(
                                skip.getFirst(),
                                skip.getLast(),
                                Optional.of(skip.getMember()).filter(name -> !name.isEmpty())))
                        .toList(),
                asOf);
    }

    private static AttestingMember member(String name, Attester attester, Agreement agreement) {
        return new AttestingMember(
                name,
                attester.getSkips() == agreement.getSkips()
                        ? digest(attester.getIndex(), attester.getDigest())
                        : Optional.empty(),
                ifSet(attester.getDivergedAt()),
                WindowRules.unagreedEntries(attester, agreement));
    }

    private static Optional<StateDigest> digest(long index, ByteString digest) {
        return index == 0 ? Optional.empty() : Optional.of(new StateDigest(index, Hash.of(digest.toByteArray())));
    }

    private static Optional<Long> ifSet(long number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }
}
