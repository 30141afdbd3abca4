package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AttestedLog.Agreement;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.core.AttestedLog.LogMember;
import io.quorate.apps.abci.core.AttestedLog.Reply;
import io.quorate.apps.abci.core.AttestedLog.SkipRange;
import io.quorate.apps.abci.core.AttestedLog.StateAt;
import io.quorate.crypto.hash.Hash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** An attested log of four members, by the rules of log.md. */
final class ModelLog {
    static final List<String> MEMBERS = List.of("alice", "bob", "charlie", "dave");
    static final long WINDOW = 16;

    final List<FinalEntry> entries = new ArrayList<>();
    final Map<String, Long> diverged = new TreeMap<>();
    long oldest = 1;

    private final Map<String, Long> ids = new TreeMap<>();
    private final Map<String, StateAt> stated = new TreeMap<>();
    private final NavigableMap<Long, StateAt> agreed = new TreeMap<>();
    private final List<SkipRange> skips = new ArrayList<>();
    private long due;

    long agreedIndex() {
        return agreed.isEmpty() ? 0 : agreed.lastKey();
    }

    Reply<Long> append(String member, String id, ByteString data, long now) {
        if (!ids.containsKey(member + id)) {
            if (entries.stream()
                            .skip(agreedIndex())
                            .filter(entry -> entry.member().equals(member))
                            .count()
                    >= WINDOW) {
                return new Failed<>("WINDOW_FULL", "the window is full");
            }
            long index = entries.size() + 1L;
            Hash hash = BatchFormat.txHash(ByteString.copyFromUtf8(index + member + id));
            // Entries of one block have the same time.
            entries.add(new FinalEntry(index, member, now / 50 * 50, hash, data));
            ids.put(member + id, index);
            due = due > agreedIndex() ? due : index;
        }
        return new Done<>(ids.get(member + id));
    }

    Reply<List<FinalEntry>> read(long from, int limit) {
        return from < oldest
                ? new Failed<>("TRIMMED", "trimmed")
                : new Done<>(entries.stream().skip(from - 1).limit(limit).toList());
    }

    Reply<Agreement> agreement() {
        return new Done<>(new Agreement(
                entries.size(),
                Optional.ofNullable(agreed.get(agreedIndex())),
                Optional.of(due).filter(index -> index > agreedIndex()),
                Optional.of(WINDOW),
                MEMBERS.stream()
                        .map(name -> new LogMember(name, Optional.ofNullable(diverged.get(name))))
                        .toList(),
                List.copyOf(skips)));
    }

    Reply<String> attest(String member, StateAt state, int knownSkips) {
        boolean late = agreed.containsKey(state.index());
        if (state.index() < stated.getOrDefault(member, state).index() || (!late && state.index() != due)) {
            return new Failed<>("INDEX_NOT_DUE", "not due");
        }
        if (!late && knownSkips != skips.size()) {
            return new Failed<>("SKIPS_CHANGED", "skips changed");
        }
        stated.put(member, state);
        if (!late && Collections.frequency(stated.values(), state) >= 3) {
            agreed.put(due, state);
            due = entries.size();
        }
        stated.forEach((name, own) -> {
            if (own.equals(agreed.get(own.index()))) {
                diverged.remove(name);
            } else if (agreed.containsKey(own.index())) {
                diverged.put(name, own.index());
            }
        });
        return new Done<>("");
    }

    void skip(long first, long last, Optional<String> member) {
        assertThat(first).isGreaterThan(agreedIndex());
        skips.add(new SkipRange(first, last, member));
        stated.values().removeIf(state -> state.index() == due);
    }
}
