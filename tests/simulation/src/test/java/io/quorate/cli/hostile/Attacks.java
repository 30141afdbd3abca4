package io.quorate.cli.hostile;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorate.api.application.Applications;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.cli.hostile.Attack.Delivery;
import io.quorate.cli.hostile.Attack.Manner;
import io.quorate.cli.hostile.Attack.Source;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.wire.PeerWire;
import io.quorate.protocol.codec.wire.SnapshotWire;
import io.quorate.protocol.codec.wire.Wire;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The table of an attacker's attacks, and the list of kinds that it must cover. */
final class Attacks {
    private static final String PACKAGE_PREFIX = "quorate.";

    private final Map<String, List<Attack>> byKind = new LinkedHashMap<>();

    /** Adds the attacks on one kind. */
    final class Kind {
        private final String name;
        private Delivery delivery = Delivery.CONNECTION;

        private Kind(String name) {
            this.name = name;
        }

        /** Sets the delivery of the attacks that are added next. */
        Kind by(Delivery next) {
            delivery = next;
            return this;
        }

        Kind valid(Source source) {
            return add(Manner.VALID, source);
        }

        /** Adds an attack that takes one item from the source, and sends it for ever. */
        Kind repeated(Source source) {
            return add(Manner.REPEATED, source);
        }

        Kind validAndRepeated(Source source) {
            return valid(source).repeated(source);
        }

        Kind refused(Source source) {
            return add(Manner.REFUSED, source);
        }

        Kind relayed(Source source) {
            return add(Manner.RELAYED, source);
        }

        private Kind add(Manner manner, Source source) {
            byKind.computeIfAbsent(name, first -> new ArrayList<>()).add(new Attack(name, manner, delivery, source));
            return this;
        }
    }

    private Attacks() {}

    /** All attacks that the attacker's keys allow. Sends nothing. */
    static Attacks of(Attacker attacker) {
        Attacks attacks = new Attacks();
        new OperationAttacks(attacker).addTo(attacks);
        new TransportAttacks(attacker).addTo(attacks);
        new ConsensusAttacks(attacker).addTo(attacks);
        return attacks;
    }

    Kind on(String kind) {
        return new Kind(kind);
    }

    /** The attacks on each kind. */
    Map<String, List<Attack>> byKind() {
        return Collections.unmodifiableMap(byKind);
    }

    List<Attack> all() {
        return byKind.values().stream().flatMap(List::stream).toList();
    }

    /** The first attack on a kind in a manner. */
    Attack get(String kind, Manner manner) {
        return byKind.getOrDefault(kind, List.of()).stream()
                .filter(attack -> attack.manner() == manner)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no attack on " + kind + " is " + manner));
    }

    /**
     * The names of all that a peer can send, from the schemas: the kinds of frames, the fields of a peers message, and
     * each alternative of a {@code oneof} at any depth in a message or in the call of a built-in module. A call without
     * alternatives is a kind itself.
     */
    static SortedSet<String> kinds() {
        SortedSet<String> kinds = new TreeSet<>();
        for (FrameKind frame : FrameKind.values()) {
            kinds.add("frame." + frame.name().toLowerCase(Locale.ROOT));
        }
        PeerWire.Peers.getDescriptor().getFields().forEach(field -> kinds.add(shorten(field.getFullName())));
        // Snapshots and owner requests are embedded as bytes, so the walk does not reach them from their containers.
        List<Descriptor> roots = new ArrayList<>(List.of(
                Wire.Envelope.getDescriptor(),
                SnapshotWire.Snapshot.getDescriptor(),
                GovernanceProto.OwnerRequest.getDescriptor()));
        for (ModuleSchema<?, ?, ?, ?> module :
                Applications.modules().schemasWith(List.of()).all()) {
            Descriptor call = module.call().getDescriptorForType();
            roots.add(call);
            if (call.getRealOneofs().isEmpty()) {
                kinds.add(shorten(call.getFullName()));
            }
        }
        Set<Descriptor> visited = new HashSet<>();
        roots.forEach(root -> addAlternatives(root, visited, kinds));
        return kinds;
    }

    private static void addAlternatives(Descriptor message, Set<Descriptor> visited, Set<String> kinds) {
        if (!visited.add(message)) {
            return;
        }
        for (FieldDescriptor field : message.getFields()) {
            if (field.getRealContainingOneof() != null) {
                kinds.add(shorten(field.getFullName()));
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                addAlternatives(field.getMessageType(), visited, kinds);
            }
        }
    }

    private static String shorten(String fullName) {
        return fullName.substring(PACKAGE_PREFIX.length());
    }
}
