package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.ReadEntry;
import io.quorate.apps.log.client.ReadEntry.Disclosure;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.builtin.SideScanner;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.Envelope;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogV3Proto.Content;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Privacy;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.port.ReadableState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A private log in one state, as a member can read it at this node. It serves one call. Not thread-safe. */
final class PrivateLog {

    private final Keyring keys;
    private final StateReader state;
    private final String log;
    private final String member;
    private final Privacy privacy;
    private final Map<Long, Optional<GenerationSecret>> secrets = new HashMap<>();

    /** @throws RpcException if there is no such log, or no member */
    PrivateLog(Keyring keys, ReadableState state, String log, Optional<String> member) throws RpcException {
        this.keys = keys;
        this.state = new TableReader(state);
        this.log = log;
        this.privacy = this.state
                .get(PrivacyTables.PRIVACY, log)
                .orElseThrow(() -> RpcError.of(ErrorCode.NOT_FOUND, LogFailuresV3.NO_PRIVATE_LOG.template())
                        .with("code", LogFailuresV3.NO_PRIVATE_LOG.code())
                        .asException());
        this.member = member.orElseThrow(PrivateLog::notAReader);
    }

    private static RpcException notAReader() {
        return RpcError.of(ErrorCode.NO_INSTANCE_KEY, LogAnswers.NOT_A_READER)
                .with("code", LogFailuresV3.NOT_A_READER.code())
                .asException();
    }

    /** The generation of new entries. */
    long generation() {
        return privacy.getGeneration();
    }

    boolean hasReader(String name) {
        return PrivacyTables.readers(privacy).contains(name);
    }

    void requireReader() throws RpcException {
        if (!hasReader(member)) {
            throw notAReader();
        }
    }

    Optional<GenerationSecret> secret(long generation) throws RpcException {
        Optional<GenerationSecret> known = secrets.get(generation);
        if (known == null) {
            known = keys.secret(state, log, generation, member);
            secrets.put(generation, known);
        }
        return known;
    }

    private long firstIndex(long generation) {
        return generation > generation()
                ? Long.MAX_VALUE
                : PrivacyTables.generation(state, log, generation).getFirstIndex();
    }

    /** Whether a generation has entries from an index on, or can get some. */
    boolean hasEntries(long generation, long from) {
        return Math.max(from, firstIndex(generation)) < firstIndex(generation + 1);
    }

    /** Encrypts entries under the present generation. */
    List<NewEntry> seal(List<NewEntry> entries) throws RpcException {
        requireReader();
        ReaderSecret own = keys.publishedKey(state, member);
        Optional<GenerationSecret> secret = secret(generation());
        if (secret.isEmpty()) {
            throw whyUnreadable(generation(), "the new entries");
        }
        byte[] salts = new byte[entries.size() * Envelope.SALT_BYTES];
        keys.random().nextBytes(salts);
        return IntStream.range(0, entries.size())
                .mapToObj(at -> secret.get()
                        .seal(
                                member,
                                own,
                                entries.get(at),
                                Arrays.copyOfRange(salts, at * Envelope.SALT_BYTES, (at + 1) * Envelope.SALT_BYTES)))
                .toList();
    }

    /** Whether a stored entry of the member has the plain text of one that it has sealed; empty if this node cannot read it. */
    Optional<Boolean> haveSameText(Entry stored, NewEntry sealed) {
        Entry sent = Entry.newBuilder()
                .setMember(member)
                .setId(sealed.getId())
                .setData(sealed.getData())
                .setEntryKey(sealed.getEntryKey())
                .build();
        try {
            Optional<Content> text = open(sent).map(Disclosure::content);
            return open(stored).map(found -> text.equals(Optional.of(found.content())));
        } catch (RpcException unreadableKey) {
            return Optional.empty();
        }
    }

    private static Envelope envelope(Entry entry) {
        return Envelope.of(entry.getData(), entry.getId()).orElseThrow();
    }

    private Optional<Disclosure> open(Entry entry) throws RpcException {
        Envelope envelope = envelope(entry);
        return secret(envelope.generation())
                .flatMap(secret -> secret.open(entry.getMember(), envelope, entry.getEntryKey()));
    }

    /**
     * Decrypts entries, up to the first of a generation that was not granted. One that its writer has spoilt stays as it is.
     *
     * @throws RpcException if the first was not granted
     */
    List<ReadEntry> disclose(List<HashedEntry> entries) throws RpcException {
        List<ReadEntry> page = new ArrayList<>();
        for (HashedEntry each : entries) {
            long generation = envelope(each.entry()).generation();
            if (secret(generation).isEmpty()) {
                return endedBy(generation, each.index(), page);
            }
            page.add(new ReadEntry(each, open(each.entry())));
        }
        return page;
    }

    /** Like {@link #disclose}, for the entries with a key. The key has another tag in each generation. */
    List<ReadEntry> withKey(LogEntries entries, SideScanner indexes, ByteString key, long from, int limit, int maxBytes)
            throws RpcException {
        List<ReadEntry> page = new ArrayList<>();
        long bytes = 0;
        for (long generation = 1; generation <= generation() && page.size() < limit && bytes < maxBytes; generation++) {
            long first = Math.max(from, firstIndex(generation));
            long end = firstIndex(generation + 1);
            if (first >= end || first > entries.head().getNewest()) {
                continue;
            }
            Optional<GenerationSecret> secret = secret(generation);
            if (secret.isEmpty()) {
                return endedBy(generation, first, page);
            }
            for (HashedEntry each : entries.withKey(
                    indexes, secret.get().tagOf(key), first, limit - page.size(), (int) (maxBytes - bytes))) {
                if (each.index() < end) {
                    page.add(new ReadEntry(each, open(each.entry())));
                    bytes += each.encoded().length;
                }
            }
        }
        return page;
    }

    private List<ReadEntry> endedBy(long generation, long index, List<ReadEntry> page) throws RpcException {
        if (page.isEmpty()) {
            throw whyUnreadable(generation, "entry " + index);
        }
        return page;
    }

    private RpcException whyUnreadable(long generation, String what) throws RpcException {
        Optional<Long> later = Optional.empty();
        for (long next = generation + 1; next <= generation() && later.isEmpty(); next++) {
            later = secret(next).map(GenerationSecret::generation).map(this::firstIndex);
        }
        if (later.isEmpty()) {
            requireReader();
        }
        ByteString keyHash = keys.publishedKey(state, member).keyHash();
        String problem = PrivacyTables.wraps(state, log, generation, member).stream()
                .filter(wrap -> wrap.getKeyHash().equals(keyHash))
                .findFirst()
                .map(wrap -> wrap.getGranter() + " has given " + member + " a wrong secret for " + what + " of " + log)
                .orElse("nobody has granted " + what + " of " + log + " to " + member);
        RpcError error = RpcError.of(
                        ErrorCode.NOT_FOUND,
                        problem + ": ask another reader to run quorate log share " + log + " --grant " + member
                                + later.map(index -> ", or read from index " + index)
                                        .orElse(""))
                .with("code", LogReason.NOT_GRANTED.name());
        return later.map(index -> error.with("readableFrom", index))
                .orElse(error)
                .asException();
    }
}
