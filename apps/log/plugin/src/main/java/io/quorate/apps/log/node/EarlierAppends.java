package io.quorate.apps.log.node;

import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.chain.builtin.SideScanner;
import io.quorate.chain.members.Members;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.EntryContent;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.log.Producers;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.modules.proto.LogV3Proto.Producer;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** What a node's newest state says about the ids and numbers that a signer's member has used in a log (log.md, Append). */
final class EarlierAppends {
    private final BlockStore blocks;
    private final String log;

    private final Optional<String> member;

    /** Present for a private log, whose entries are then given as they are sent. */
    private final Optional<PrivateLog> sealer;

    EarlierAppends(BlockStore blocks, String log, Signer signer, Optional<PrivateLog> sealer) {
        this.sealer = sealer;
        this.blocks = blocks;
        this.log = log;
        this.member = memberOf(blocks.state(), signer);
    }

    /** Empty for a key that the chain would refuse. */
    static Optional<String> memberOf(ReadableState state, Signer signer) {
        return new Members(state)
                .sender(signer.publicKey().address())
                .active()
                .map(key -> key.member().getName());
    }

    /**
     * How many of the first entries to send: up to one that the log has, or through one whose id has other content. A deleted entry is sent,
     * since clients prove it by a transaction.
     */
    int countToSend(List<NewEntry> entries) {
        return member.map(name -> blocks.read(state -> {
                    LogEntries stored = new LogEntries(new TableReader(state), log);
                    for (int at = 0; at < entries.size(); at++) {
                        NewEntry entry = entries.get(at);
                        Optional<LogEntries.Use> use =
                                entry.getId().isEmpty() ? Optional.empty() : stored.useOf(name, entry.getId());
                        // The digest of a private entry changes if its member replaces its reader key.
                        if (use.isPresent()
                                && !use.get().matches(entry)
                                && stored.get(use.get().index())
                                        .filter(found -> isSame(found, entry))
                                        .isEmpty()) {
                            return at + 1;
                        }
                        if (use.isPresent()
                                ? use.get().index() >= stored.head().getOldest()
                                : stored.head().hasTree() && hasUsedNumber(state, name, entry)) {
                            return at;
                        }
                    }
                    return entries.size();
                }))
                .orElse(entries.size());
    }

    private boolean isSame(HashedEntry found, NewEntry entry) {
        return compare(found, entry).orElse(false);
    }

    /** Whether two entries have the same content; empty if a private one can neither be decrypted nor has a digest. */
    private Optional<Boolean> compare(HashedEntry found, NewEntry entry) {
        return sealer.flatMap(known -> known.haveSameText(found.entry(), entry))
                .or(() -> sealer.isPresent() && found.entry().getId().isEmpty()
                        ? Optional.empty()
                        : Optional.of(EntryContent.matches(log, found.entry(), entry)));
    }

    private boolean hasUsedNumber(ReadableState state, String name, NewEntry entry) {
        return ProducerNames.parseId(entry.getId())
                .filter(named -> Producers.find(new TableReader(state), log, name, named.producer())
                        .map(row -> row.getLast() >= named.sequence())
                        // The entries of a temporary producer outlast its row.
                        .orElse(true))
                .isPresent();
    }

    /** The outcomes of the first entries whose ids the log has. Unless a producer has appended it, one with other content is left to the chain. */
    List<Appended> ofIds(List<NewEntry> entries) {
        return outcomes(entries, (stored, indexes, name, at) -> {
            NewEntry entry = entries.get(at);
            return stored.indexOf(indexes, name, entry.getId())
                    .flatMap(stored::get)
                    .filter(found -> !found.entry().getProducer().isEmpty() || isSame(found, entry));
        });
    }

    /** The number that a batch's producer has reached, unless its session is another. */
    Optional<Long> lastOf(Numbering numbering) {
        return member.flatMap(
                        name -> Producers.find(new TableReader(blocks.state()), log, name, numbering.getProducer()))
                .filter(row -> row.getSession().equals(numbering.getSession()))
                .map(Producer::getLast);
    }

    /** The outcomes of the first entries whose numbers the log has. */
    List<Appended> ofNumbers(Numbering numbering, List<NewEntry> entries) {
        List<Long> sequences = entries.stream()
                .gather(Gatherers.scan(numbering::getPrevious, (last, entry) -> last + 1 + entry.getGap()))
                .toList();
        return outcomes(
                entries,
                (stored, indexes, name, at) ->
                        stored.ofProducer(indexes, name, numbering.getProducer(), sequences.get(at)));
    }

    private interface Search {
        Optional<HashedEntry> find(LogEntries stored, SideScanner indexes, String member, int position);
    }

    private List<Appended> outcomes(List<NewEntry> entries, Search search) {
        List<Appended> outcomes = new ArrayList<>();
        try (StateSnapshot state = blocks.snapshot()) {
            LogEntries stored = new LogEntries(new TableReader(state), log);
            while (member.isPresent()
                    && outcomes.size() < entries.size()
                    && (outcomes.isEmpty() || outcomes.getLast().index().isPresent())) {
                Optional<HashedEntry> found =
                        search.find(stored, SideKeys.scanner(state), member.get(), outcomes.size());
                Optional<Boolean> isSame = found.flatMap(each -> compare(each, entries.get(outcomes.size())));
                if (isSame.isEmpty()) {
                    break;
                }
                outcomes.add(
                        isSame.get()
                                ? Appended.found(log, found.orElseThrow().index(), state.height())
                                : Appended.conflicting(log, found.orElseThrow().index(), state.height()));
            }
        }
        return outcomes;
    }
}
