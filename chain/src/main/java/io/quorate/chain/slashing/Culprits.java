package io.quorate.chain.slashing;

import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.ArrayList;
import java.util.List;

/** The validators that were punished for one kind of fault in one epoch, in the order of their penalties. Immutable. */
public record Culprits(List<ValidatorIndex> members) {
    public static final Culprits NONE = new Culprits(List.of());

    public Culprits {
        members = List.copyOf(members);
    }

    /** The accused validators that have not been punished yet. */
    public List<ValidatorIndex> unslashed(List<ValidatorIndex> accused) {
        return accused.stream().filter(each -> !members.contains(each)).toList();
    }

    public Culprits with(List<ValidatorIndex> unslashed) {
        List<ValidatorIndex> more = new ArrayList<>(members);
        more.addAll(unslashed);
        return new Culprits(more);
    }

    byte[] toBytes() {
        RecordWriter out = new RecordWriter().integer(members.size());
        members.forEach(member -> out.integer(member.number()));
        return out.toBytes();
    }

    static Culprits fromBytes(byte[] bytes) {
        RecordReader in = new RecordReader(bytes);
        List<ValidatorIndex> members = in.list(() -> new ValidatorIndex(in.integer()));
        in.end();
        return new Culprits(members);
    }
}
