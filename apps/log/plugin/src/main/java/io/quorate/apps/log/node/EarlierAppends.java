package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogTables;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;

/** What a node's state says about the ids that a signer's member has used in a log (log.md, Append). */
final class EarlierAppends {
    private final BlockStore blocks;
    private final StateReader state;
    private final String log;

    /** Empty for a key that the chain would refuse. */
    private final Optional<String> member;

    EarlierAppends(BlockStore blocks, String log, Signer signer) {
        this.blocks = blocks;
        this.state = new TableReader(blocks.state());
        this.log = log;
        this.member = new Members(blocks.state())
                .sender(signer.publicKey().address())
                .active()
                .map(key -> key.member().getName());
    }

    /** The index of the entry with this id and data. A deleted one does not count, since clients prove it by a transaction. */
    Optional<Long> find(String id, Bytes data) {
        return indexOf(id)
                .filter(index -> LogTables.entry(state, log, index)
                        .filter(entry -> entry.getData().equals(ByteString.copyFrom(data.toBytes())))
                        .isPresent());
    }

    /** Whether the id was used with other data. */
    boolean conflicts(String id, Bytes data) {
        return indexOf(id)
                .filter(index -> !LogTables.hasData(state, log, index, ByteString.copyFrom(data.toBytes())))
                .isPresent();
    }

    /** The outcomes of entries that {@link #find} has found. */
    List<Appended> repeated(List<Long> indexes) {
        try (StateSnapshot now = blocks.snapshot()) {
            return indexes.stream()
                    .map(index -> Appended.found(log, index, now.height()))
                    .toList();
        }
    }

    private Optional<Long> indexOf(String id) {
        return member.flatMap(name -> LogTables.indexOf(state, log, name, id));
    }
}
