package io.quorate.node.recorder;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.Registration;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.KryoBufferOverflowException;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.MapSerializer;
import com.esotericsoftware.kryo.util.DefaultInstantiatorStrategy;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VoteKind;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.objenesis.strategy.StdInstantiatorStrategy;

/**
 * Stores all objects of a replica between two steps, and makes an equal replica of them. Ports are not stored: the copy
 * gets others. Of a signer only the public key is stored. An image can be read only by the build that wrote it.
 *
 * <p>An image may come from somebody else. So it may name only collections and classes of the core, which has no input
 * or output. Not thread-safe.
 */
public final class ReplicaImage {
    /** Bounds the time and the memory that an image takes from a node. */
    static final int MAX_BYTES = 16 << 20;

    private static final Pattern CORE = Pattern.compile(
            "io[.]quorate[.](protocol[.].*|crypto[.](hash|merkle)[.].*|crypto[.]signature[.](PublicKey|Signature))");

    private static final List<Class<?>> PLATFORM = List.of(
            Object.class,
            Optional.class,
            OptionalInt.class,
            OptionalLong.class,
            Duration.class,
            Instant.class,
            BigInteger.class,
            BitSet.class,
            ArrayList.class,
            ArrayDeque.class,
            LinkedHashMap.class,
            LinkedHashSet.class,
            TreeMap.class,
            TreeSet.class,
            List.of().getClass(),
            List.of(0).getClass(),
            EnumSet.noneOf(VoteKind.class).getClass());

    static {
        // Otherwise the library sets fields without checking their types.
        System.setProperty("kryo.unsafe", "false");
    }

    private final List<Class<?>> portTypes = new ArrayList<>();

    private final Kryo kryo = new Kryo() {
        @Override
        @SuppressWarnings("rawtypes") // as the library declares it
        public Registration getRegistration(Class type) {
            Registration known = getClassResolver().getRegistration(type);
            return known != null ? known : super.getRegistration(storedAs(type));
        }
    };

    /**
     * Prepares to write and read images.
     *
     * @param ports the ports of replicas that are read
     * @param signers makes their signers
     */
    public ReplicaImage(ReplicaPorts ports, Verifier verifier, Function<PublicKey, Signer> signers) {
        kryo.setReferences(true);
        kryo.setRegistrationRequired(false);
        kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
        PLATFORM.forEach(kryo::register);
        // Both kinds are read as a tree, which has the same order.
        Serializer<?> asTree = new MapSerializer<Map<?, ?>>() {
            @Override
            protected Map<?, ?> create(Kryo kryo, Input input, Class<? extends Map<?, ?>> type, int size) {
                return new TreeMap<>();
            }
        };
        kryo.register(EnumMap.class, asTree);
        kryo.register(Collections.unmodifiableSortedMap(new TreeMap<>()).getClass(), asTree);
        asBytes(Transaction.class, Transaction::bytes, Transaction::fromBytes);
        asBytes(Signer.class, signer -> signer.publicKey().toBytes(), key -> signers.apply(PublicKey.of(key)));
        portTypes.add(Signer.class);
        port(ReplicaPorts.class, ports);
        port(Verifier.class, verifier);
        port(Network.class, ports.network());
        port(Timers.class, ports.timers());
        port(BlockStore.class, ports.store());
        port(ReadableState.class, ports.store().state());
        port(SigningJournal.class, ports.journal());
        port(Application.class, ports.application());
        port(VotingKeys.class, ports.keys());
        port(Observer.class, ports.observer());
    }

    /**
     * The image of a replica; empty if it would be longer than 16 MiB.
     *
     * @throws KryoException if the replica holds an object that is no data, which is a bug
     */
    public Optional<byte[]> write(Replica replica) {
        try (Output output = new Output(1 << 16, MAX_BYTES)) {
            kryo.writeObject(output, replica);
            return Optional.of(output.toBytes());
        } catch (KryoBufferOverflowException e) {
            return Optional.empty();
        }
    }

    /**
     * The replica of an image.
     *
     * @throws ReplayException if this build did not write the image
     */
    public Replica read(byte[] image) {
        try (Input input = new Input(image)) {
            return Objects.requireNonNull(kryo.readObject(input, Replica.class));
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw new ReplayException("this build cannot read the recorded replica: use the build that recorded it", e);
        }
    }

    private Class<?> storedAs(Class<?> type) {
        // The replica's outbox is a network too, but no port.
        boolean inReplica = type.getPackage() == Replica.class.getPackage();
        for (Class<?> port : portTypes) {
            if (!inReplica && port.isAssignableFrom(type)) {
                return port;
            }
        }
        if (type.isArray() || (!type.isHidden() && CORE.matcher(type.getName()).matches())) {
            return type;
        }
        throw new KryoException(type.getName() + " is no part of a replica");
    }

    private <T> void port(Class<T> type, T port) {
        portTypes.add(type);
        asBytes(type, any -> new byte[0], none -> port);
    }

    private <T> void asBytes(Class<T> type, Function<T, byte[]> encode, Function<byte[], T> decode) {
        kryo.register(type, new Serializer<T>() {
            @Override
            public void write(Kryo kryo, Output output, T value) {
                byte[] bytes = encode.apply(value);
                output.writeVarInt(bytes.length, true);
                output.writeBytes(bytes);
            }

            @Override
            public T read(Kryo kryo, Input input, Class<? extends T> stored) {
                return decode.apply(input.readBytes(Math.min(input.readVarInt(true), MAX_BYTES)));
            }
        });
    }
}
