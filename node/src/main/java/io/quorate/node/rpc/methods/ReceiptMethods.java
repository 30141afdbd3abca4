package io.quorate.node.rpc.methods;

import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Parameter;
import io.quorate.api.json.Values;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.api.rpc.ChainAnswers.EncodedProof;
import io.quorate.api.rpc.ChainAnswers.EncodedReceipt;
import io.quorate.api.rpc.ChainAnswers.KeyProof;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.Table;
import io.quorate.chain.staking.KeyOwnerClaim;
import io.quorate.chain.window.Absence;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.receipt.ReceiptBuilder.Built;
import io.quorate.protocol.receipt.ReceiptBuilder.BuiltProof;
import io.quorate.protocol.receipt.ReceiptBuilder.Unavailable;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** The methods that give proofs which verify offline, such as {@code chain.receipt}. */
final class ReceiptMethods {
    private final NodeService node;
    private final StateReads reads;
    private final ReceiptEntries entries = new ReceiptEntries();
    private final CallerNames names;
    private final List<ClaimKind<?>> kinds;
    private final List<TransactionGate> gates;

    /** The parameters that say what to prove, of which a call has exactly one. */
    private final List<String> selectors = new ArrayList<>(List.of("key", "tx"));

    /** Allows one proof of absence at a time, as each reads all transaction ids of an hour. */
    private final Semaphore absencePermit;

    ReceiptMethods(
            NodeService node,
            StateReads reads,
            Semaphore absencePermit,
            CallerNames names,
            List<ClaimKind<?>> kinds,
            List<TransactionGate> gates) {
        this.names = names;
        this.absencePermit = absencePermit;
        this.node = node;
        this.reads = reads;
        this.kinds = kinds;
        this.gates = gates;
        kinds.forEach(kind -> selectors.add(
                kind.leading() ? 0 : selectors.size(),
                kind.parameters().getFirst().name()));
    }

    /** Adds the applications' parameters to {@code chain.receipt}. */
    RpcMethod extend(RpcMethod method) {
        if (!method.name().equals("chain.receipt")) {
            return method;
        }
        List<Parameter> parameters = new ArrayList<>(method.parameters());
        StringBuilder text = new StringBuilder(method.description());
        List<Parameter> late = new ArrayList<>();
        for (ClaimKind<?> kind : kinds) {
            // Callers may pass the applications' parameters, and "content" after them, by position.
            List<Parameter> own = kind.parameters();
            parameters.addAll(kind.leading() ? 0 : parameters.size() - 1, own.subList(0, own.size() - kind.late()));
            late.addAll(own.subList(own.size() - kind.late(), own.size()));
            text.append(' ').append(kind.description());
        }
        parameters.addAll(late);
        return method.describedAs(text + " Specify exactly one of " + selectors("") + ".", parameters, method.result());
    }

    private String selectors(String quote) {
        List<String> all = selectors.stream().map(name -> quote + name + quote).toList();
        return String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.getLast();
    }

    @RpcFunction(
            value = "chain.receipt",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE, ErrorCode.NO_INSTANCE_KEY},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc("A receipt that verifies offline against the genesis file. It proves the current state or the"
            + " absence of a key, the result of a final transaction or, given its expiry, that a"
            + " transaction never executed.")
    CompletableFuture<RpcAnswer<EncodedReceipt>> receipt(
            @Doc("the key, of the key-value store or of a table") @Values(max = Table.MAX_KEY_BYTES)
                    Optional<String> key,
            @Doc("the transaction's id") Optional<TransactionId> tx,
            @Doc("the transaction's expiry, to prove that it never executed; the proof is available from one"
                            + " or two minutes after the expiry until ten minutes after it")
                    @Values(min = 0)
                    Optional<BlockTime> expiryMillis,
            @Doc("height of a block that the verifier trusts, to start there instead of at genesis") @Values(min = 1)
                    Optional<Height> from,
            ReadOptions options,
            @Doc("the table that contains key, as module/table") Optional<String> table,
            @Doc("with tx, whether to prove the sender and calls too") @Values(fallback = "false") boolean content,
            Arguments call)
            throws RpcException {
        Rights rights = call.caller().rights();
        // The kind for logs checks the rights itself.
        if (tx.isEmpty() && !call.values().hasNonNull("log")) {
            requireLog(rights, library -> table.flatMap(name -> key.flatMap(row -> library.logOfRow(name, row))));
        }
        if (table.isPresent()) {
            if (key.isEmpty()) {
                throw Arguments.invalid("key", "is required with \"table\"");
            }
            var _ = Arguments.valid(
                    "table", () -> ModuleNames.requireTable(node.chain().schemas(), table.get()));
        }
        if (selectors.stream().filter(call.values()::hasNonNull).count() != 1) {
            throw Arguments.invalid(
                    tx.isPresent() ? "tx" : key.isPresent() ? "key" : selectors.getFirst(),
                    "is invalid: specify exactly one of " + selectors("\""));
        }
        if (content && tx.isEmpty()) {
            throw Arguments.invalid("tx", "is required with \"content\"");
        }
        List<StateReads.Query<Receipt.Claim>> claims = new ArrayList<>();
        for (ClaimKind<?> kind : kinds) {
            kind.claim(call).ifPresent(claims::add);
        }
        if (!claims.isEmpty()) {
            return reads.read(
                    options,
                    call.caller(),
                    encoded((state, asOf) ->
                            build(state.height(), claims.getFirst().of(state, asOf), from)));
        }
        if (tx.isPresent()) {
            // An execution never changes, so a stale node may prove it too.
            ReadOptions needed = node.blocks()
                    .locate(tx.get())
                    .map(found -> ReadOptions.from(found.height()))
                    .orElse(options);
            return reads.read(
                    needed,
                    call.caller(),
                    encoded((state, asOf) -> ofTransaction(tx.get(), expiryMillis, content, state, from, rights)));
        }
        String kind = table.orElse(ReceiptEntries.KEY);
        String given = key.orElseThrow();
        // Only the built-in modules are known to have keys of the form member/name.
        String name = table.isPresent() ? given : names.of(call.caller()).require(kind, given);
        var _ = key(kind, name);
        return reads.read(
                options,
                call.caller(),
                encoded((state, asOf) -> build(state.height(), entries.claim(kind, name, state), from)));
    }

    @RpcFunction(
            value = "chain.keyOwner",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("Proves which member a consensus key belongs to. Only quorate forensics verifies this kind of receipt.")
    CompletableFuture<RpcAnswer<EncodedReceipt>> keyOwner(
            @Doc("the consensus key, which may have been replaced since") PublicKey publicKey,
            @Doc("height of a block that the verifier trusts, to start there instead of at genesis") @Values(min = 1)
                    Optional<Height> from,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        return reads.read(options, call.caller(), encoded((state, asOf) -> {
            Receipt.Claim claim = KeyOwnerClaim.of(state, publicKey)
                    .orElseThrow(() -> RpcException.notFound("no member has this consensus key"));
            return build(state.height(), claim, from);
        }));
    }

    /** Refuses a token that is limited to logs, unless something belongs to one of them. */
    private static void requireLog(Rights rights, Function<ApplicationLibrary, Optional<String>> logOf)
            throws RpcException {
        if (Applications.libraries().stream()
                .flatMap(library -> logOf.apply(library).stream())
                .noneMatch(rights.namedLogs()::contains)) {
            Permissions.requireUnlimited("this chain.receipt", rights);
        }
    }

    private static void requireLogs(Rights rights, Transaction transaction) throws RpcException {
        if (transaction.operations().isEmpty()) {
            Permissions.requireUnlimited("this chain.receipt", rights);
        }
        for (byte[] operation : transaction.operations()) {
            requireLog(rights, library -> library.logOfOperation(operation));
        }
    }

    private static StateReads.Query<EncodedReceipt> encoded(StateReads.Query<Receipt> receipt) {
        return (state, asOf) -> EncodedReceipt.of(receipt.of(state, asOf));
    }

    private Receipt ofTransaction(
            TransactionId id,
            Optional<BlockTime> expiry,
            boolean content,
            StateSnapshot state,
            Optional<Height> from,
            Rights rights)
            throws RpcException {
        Optional<FinalTransaction> found = node.find(id);
        if (found.isEmpty() && TransactionWindow.contains(state, id)) {
            throw notProvable(id, new Absence.Executed());
        }
        if (found.isEmpty() && expiry.isPresent()) {
            return unexecuted(id, expiry.get(), state, from);
        }
        if (found.isEmpty()) {
            throw RpcError.of(
                            ErrorCode.NOT_FOUND,
                            "transaction " + id + " not found in the blocks from height "
                                    + node.oldestKept()
                                    + ". To prove that it never executed, also specify its expiry")
                    .with("txId", id.toString())
                    .asException();
        }
        if (rights.isLimitedToLogs()) {
            requireLogs(
                    rights, found.get().block().transactions().get(found.get().index()));
        }
        Location location = new Location(found.get().height(), found.get().index());
        ReceiptBuilder.Executed executed = ReceiptBuilder.claim(node.blocks(), location)
                .orElseThrow(() -> new IllegalStateException("no receipt stored for a final transaction"));
        return build(
                executed.height(),
                content ? executed.claim().withContent(contentOf(found.get())) : executed.claim(),
                from);
    }

    private Transaction contentOf(FinalTransaction found) throws RpcException {
        Transaction transaction = found.block().transactions().get(found.index());
        if (transaction.size() > Transaction.MAX_BYTES) {
            throw noContent(
                    NodeReason.TOO_LARGE.name(),
                    "the transaction has more than the " + Transaction.MAX_BYTES + " bytes that a receipt can hold");
        }
        if (TransactionGate.withholds(gates, transaction, found.result())) {
            throw noContent(
                    NodeReason.WITHHELD.name(), "the transaction failed, and its calls may disclose a secret early");
        }
        return transaction;
    }

    /** Names the parameter, so that callers know to ask again without it. */
    private static RpcException noContent(String code, String reason) {
        return RpcError.of(ErrorCode.NOT_FOUND, reason + ": only a receipt without content is available")
                .with("code", code)
                .with("parameter", "content")
                .asException();
    }

    private Receipt unexecuted(TransactionId id, BlockTime expiry, StateSnapshot state, Optional<Height> from)
            throws RpcException {
        absencePermit.acquireUninterruptibly();
        try {
            return build(state.height(), unexecuted(id, expiry, state), from);
        } finally {
            absencePermit.release();
        }
    }

    private Receipt.Claim unexecuted(TransactionId id, BlockTime expiry, StateSnapshot state) throws RpcException {
        Absence absence = new ChainQueries(state).absence(id, expiry);
        if (!(absence instanceof Absence.Proven shown)) {
            throw notProvable(id, absence);
        }
        Receipt.Entry executed = entries.claim(ReceiptEntries.EXECUTED, "", state);
        return new Receipt.Unexecuted(id, expiry, executed, shown.gaps());
    }

    private static RpcException notProvable(TransactionId id, Absence why) {
        String code = NodeReason.EXECUTED.name();
        String message = "transaction " + id + " was executed, but its block was pruned on this node";
        if (why instanceof Absence.TooEarly) {
            code = NodeReason.TOO_EARLY.name();
            message = "transaction " + id
                    + " may still execute, or expired less than two minutes ago in block time: retry later";
        } else if (why instanceof Absence.TooLate) {
            code = NodeReason.TOO_LATE.name();
            message = "too late to prove that transaction " + id
                    + " never executed: the proof is only available until ten minutes after its expiry";
        }
        return RpcError.of(ErrorCode.NOT_FOUND, message)
                .with("code", code)
                .with("txId", id.toString())
                .asException();
    }

    private StateKey key(String kind, String name) throws RpcException {
        return Arguments.valid(
                ReceiptEntries.KEY,
                () -> entries.key(kind, name).orElseThrow(() -> new IllegalArgumentException("too long or malformed")));
    }

    private Receipt build(Height height, Receipt.Claim claim, Optional<Height> from) throws RpcException {
        Built built = new ReceiptBuilder(node.blocks(), node.genesis()).build(height, claim, from);
        if (built instanceof Built.Ready ready) {
            return ready.receipt();
        }
        throw unavailable((Unavailable) built, height);
    }

    private static RpcException unavailable(Unavailable why, Height height) {
        if (why instanceof Built.Impossible impossible) {
            return RpcError.of(ErrorCode.NOT_FOUND, impossible.reason())
                    .with("code", NodeReason.UNPROVABLE.name())
                    .asException();
        }
        return StateReads.stale("no certificate is stored yet for block " + height)
                .asException();
    }

    @RpcFunction(
            value = "chain.proof",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc("The proof that a block is final, which verifies against the genesis file: a receipt without a claim.")
    EncodedProof proof(
            @Doc("the block's height, from 0") @Values(min = 0) Height height,
            @Doc("height of a block that the verifier trusts, to start there instead of at genesis") @Values(min = 1)
                    Optional<Height> from)
            throws RpcException {
        if (height.isAfter(node.durable()) || node.blocks().header(height).isEmpty()) {
            throw ChainMethods.noBlock(node, height);
        }
        if (height.equals(Height.ZERO) && node.oldestKept().isAfter(height.next())) {
            throw ChainMethods.noBlock(node, height.next()); // genesis is kept, but only its descendants prove it
        }
        BuiltProof built = new ReceiptBuilder(node.blocks(), node.genesis()).prove(height, from);
        if (built instanceof BuiltProof.Ready ready) {
            return EncodedProof.of(ready.proof());
        }
        throw unavailable((Unavailable) built, height);
    }

    @RpcFunction(
            value = "kv.prove",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("Proves a key's entry or absence against a header's state root."
            + " chain.receipt also proves that the header is final.")
    CompletableFuture<RpcAnswer<KeyProof>> prove(
            @Doc("the key, up to 256 bytes of UTF-8") @Values(min = 1, max = 256) String key,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String name = names.of(call.caller()).require(ReceiptEntries.KEY, key);
        StateKey stateKey = key(ReceiptEntries.KEY, name);
        return reads.read(options, call.caller(), (state, asOf) -> {
            BlockHeader header = node.blocks()
                    .header(state.height())
                    .orElseThrow(() -> new IllegalStateException("the block of the newest state is missing"));
            Optional<byte[]> entry = state.get(stateKey);
            SparseMerkleProof proof = state.prove(stateKey);
            return new KeyProof(
                    name,
                    header.height(),
                    header.id(),
                    header.stateRoot(),
                    Bytes.of(stateKey.toBytes()),
                    entry.isPresent(),
                    entry,
                    proof.siblings(),
                    proof.other()
                            .map(leaf -> Json.object()
                                    .put("keyHash", leaf.keyHash().toHex())
                                    .put("valueHash", leaf.valueHash().toHex())),
                    asOf);
        });
    }
}
