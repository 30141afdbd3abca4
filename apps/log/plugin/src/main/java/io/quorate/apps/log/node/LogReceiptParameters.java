package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogNames;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.methods.ClaimKind;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;

/** What logs add to {@code chain.receipt}. */
record LogReceiptParameters(
        @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH)
        Optional<String> log,

        @Doc("with log, the first index") @Values(min = 1, fallback = "the oldest")
        Optional<Long> fromIndex,

        @Doc("with log, how many entries to prove at most; fewer if they exceed 2 MiB")
        @Values(min = 1, max = AboutLog.MAX_ENTRIES, fallback = "1")
        Optional<Integer> limit,

        @Doc("with log, prove only the entries with this key, up to 1,000. Nothing proves that none is left out")
        Optional<String> entryKey,

        @Doc(EntryParameters.KEY_HEX) Optional<Bytes> entryKeyHex,

        @Doc("with a private log, add the keys that decrypt these entries and no others") @Values(fallback = "false")
        Optional<Boolean> disclose) {
    static ClaimKind<LogReceiptParameters> kind(LogLookup logs) {
        return new ClaimKind<>(
                LogReceiptParameters.class,
                false,
                3,
                "With log, it proves the entries from fromIndex on, and where the log ends.",
                (given, caller) -> given.claim(logs.of(caller), caller.rights()));
    }

    private Optional<StateReads.Query<Receipt.Claim>> claim(LogLookup logs, Rights rights) throws RpcException {
        Optional<Bytes> key = EntryParameters.key("", entryKey, entryKeyHex);
        if (log.isEmpty()) {
            if (fromIndex.isPresent() || limit.isPresent()) {
                throw Arguments.invalid("log", "is required with \"fromIndex\" and \"limit\"");
            }
            if (key.isPresent() || disclose.isPresent()) {
                throw Arguments.invalid("log", "is required with \"entryKey\" and \"disclose\"");
            }
            return Optional.empty();
        }
        AboutLog about =
                new AboutLog(logs.fullName(log.get()), fromIndex, limit.orElse(1), key, disclose.orElse(false));
        EntryReader reader = EntryReader.of("chain.receipt", logs, rights, about);
        return Optional.of((state, asOf) -> {
            logs.readable(state, about.log(), fromIndex);
            LogEntries entries = new LogEntries(new TableReader(state), about.log());
            return about.claimOf(state, entries, reader.read(state, entries, AboutLog.MAX_BYTES));
        });
    }
}
