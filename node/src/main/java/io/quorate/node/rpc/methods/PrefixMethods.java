package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.KvAnswers;
import io.quorate.api.rpc.KvAnswers.ChangePage;
import io.quorate.api.rpc.KvAnswers.KeyPage;
import io.quorate.api.rpc.KvAnswers.ListedKey;
import io.quorate.api.text.Quoted;
import io.quorate.api.text.Utf8Text;
import io.quorate.chain.store.TableKeys;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.modules.values.StoredValue;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods that list and watch the keys with a prefix (store.md, Over RPC). */
final class PrefixMethods {
    /** A page ends with the entry that brings it to this length. Its JSON may be eight times as long. */
    static final int PAGE_BYTES = 128 << 10;

    private static final String PREFIX =
            "how the keys begin: MEMBER/TEXT, or TEXT for this node's member; by default all members' keys";
    private static final String LIMIT = "how many to return at most; fewer if they are large";

    private final NodeService node;
    private final StateReads reads;
    private final CallerNames names;

    PrefixMethods(NodeService node, StateReads reads, CallerNames names) {
        this.node = node;
        this.reads = reads;
        this.names = names;
    }

    @RpcFunction(value = "kv.list", errors = ErrorCode.STALE, scope = Scope.READ)
    @Doc("One page of the keys with a prefix, and their values. Each page is read at the height in its asOf."
            + " Nothing proves that a list is true or complete.")
    CompletableFuture<RpcAnswer<KeyPage>> list(
            @Doc(PREFIX) @Values(max = KvCalls.MAX_KEY_BYTES) Optional<String> prefix,
            @Doc("begin after this full key, such as next of the previous page") @Values(max = KvCalls.MAX_KEY_BYTES)
                    Optional<String> after,
            @Doc(LIMIT) @Values(min = 1, max = KvAnswers.MAX_PAGE, fallback = "" + KvAnswers.MAX_PAGE) int limit,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String full = complete(prefix, call.caller());
        if (after.isPresent() && !after.get().startsWith(full)) {
            throw Arguments.invalid("after", "must begin with the prefix " + Quoted.of(full));
        }
        StateKey first = stateKey("prefix", full);
        byte[] from = after.isPresent() ? stateKey("after", after.get()).successor() : first.toBytes();
        byte[] to = first.toBytes();
        to[to.length - 1]++; // cannot overflow, because UTF-8 has no byte 0xff
        return reads.read(options, call.caller(), (state, asOf) -> {
            List<StateEntry> read = state.entries(from, to, PAGE_BYTES);
            List<ListedKey> page =
                    read.stream().limit(limit).map(PrefixMethods::listed).toList();
            boolean more = read.size() > limit || StateEntry.bytes(read) >= PAGE_BYTES;
            Optional<String> next = more ? Optional.of(page.getLast().key()) : Optional.empty();
            return new KeyPage(full, page, next, asOf);
        });
    }

    private static ListedKey listed(StateEntry entry) {
        String key = TableKeys.path(entry.key()).orElseThrow().substring((KvModule.VALUES + "/").length());
        StoredValue stored = StoredValue.fromBytes(entry.value());
        return new ListedKey(key, Utf8Text.of(stored.value()), stored.value(), stored.height());
    }

    @RpcFunction(
            value = "kv.watch",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ)
    @Doc("The next changes of the keys with a prefix, in order and without gaps. Waits up to 5 s for the block"
            + " fromHeight. Repeat the call, at any node, with nextHeight and nextIndex, also if it returned no"
            + " changes. Nothing proves that the changes are true or complete.")
    CompletableFuture<RpcAnswer<ChangePage>> watch(
            @Doc(PREFIX) @Values(max = KvCalls.MAX_KEY_BYTES) Optional<String> prefix,
            @Doc("the first block, such as the one after that of a list's first page")
                    @Values(min = 1, fallback = "the next block")
                    Optional<Height> fromHeight,
            @Doc("the first index in that block") @Values(min = 0, max = Integer.MAX_VALUE, fallback = "0")
                    int fromIndex,
            @Doc(LIMIT) @Values(min = 1, max = KvAnswers.MAX_PAGE, fallback = "" + KvAnswers.MAX_PAGE) int limit,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        if (fromIndex > 0 && fromHeight.isEmpty()) {
            throw Arguments.invalid("fromHeight", "is required with \"fromIndex\"");
        }
        ChangeScan scan = new ChangeScan(node, complete(prefix, call.caller()), limit);
        return reads.poll(
                fromHeight.orElse(Height.ZERO),
                options,
                call.caller(),
                (state, asOf) -> scan.page(fromHeight.orElse(asOf.height().next()), fromIndex, asOf));
    }

    private String complete(Optional<String> prefix, Caller caller) throws RpcException {
        String given = prefix.orElse("");
        return given.isEmpty() ? given : names.of(caller).require("prefix", given);
    }

    private static StateKey stateKey(String parameter, String key) throws RpcException {
        return Arguments.valid(parameter, () -> TableKeys.of(KvModule.VALUES, key));
    }
}
