package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.ReadEntry;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.protocol.port.StateSnapshot;
import java.util.List;

/**
 * Reads the entries of a log for a caller that may read it.
 *
 * @param logs that of the caller
 */
record EntryReader(LogLookup logs, AboutLog about) {

    /**
     * Checks the rights of a caller.
     *
     * @param about has a full name, and says whether the caller wants the plain text
     */
    static EntryReader of(String method, LogLookup logs, Rights rights, AboutLog about) throws RpcException {
        String log = about.log();
        if (about.disclose() && !LogNames.isPrivate(log)) {
            throw Arguments.invalid("disclose", "is only for a private log, whose name begins with +");
        }
        if (about.key().isPresent() && LogNames.isPrivate(log) && !about.disclose()) {
            throw Arguments.invalid("disclose", "must be true to select the entries of a private log by their key");
        }
        Permissions.requireNone(
                method, rights, about.disclose() ? rights.missingToDecrypt(log) : rights.missingToRead(log));
        return new EntryReader(logs, about);
    }

    /** Whether a caller that does not say so gets the plain text of a log. */
    static boolean disclosesByDefault(LogLookup logs, Rights rights, String log) {
        return LogNames.isPrivate(log)
                && (rights.namedLogs().contains(log)
                        || (rights.has(Scope.ADMIN)
                                && new TableReader(logs.node().blocks().state())
                                        .get(PrivacyTables.PRIVACY, log)
                                        .flatMap(privacy ->
                                                logs.names().member().filter(PrivacyTables.readers(privacy)::contains))
                                        .isPresent()));
    }

    /** @param maxBytes the page ends with the entry that brings the encoded entries to this length */
    List<ReadEntry> read(StateSnapshot state, LogEntries entries, int maxBytes) throws RpcException {
        List<ReadEntry> page = page(state, entries, maxBytes);
        logs.traffic().read(about.log(), page.size());
        return page;
    }

    private List<ReadEntry> page(StateSnapshot state, LogEntries entries, int maxBytes) throws RpcException {
        // A follower may start before the log is created.
        if (!about.disclose() || entries.head().getNewest() == 0) {
            return ReadEntry.undisclosed(about.read(entries, state, maxBytes));
        }
        PrivateLog log = logs.privateLog(state, about.log());
        return about.key().isEmpty()
                ? log.disclose(about.read(entries, state, maxBytes))
                : log.withKey(
                        entries,
                        SideKeys.scanner(state),
                        ByteString.copyFrom(about.key().get().toBytes()),
                        about.from().orElse(entries.head().getOldest()),
                        Math.min(about.limit(), LogAnswers.MAX_PAGE),
                        maxBytes);
    }
}
