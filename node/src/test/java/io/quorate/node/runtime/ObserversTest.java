package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.network.LogCapture;
import io.quorate.node.EmptyBlocks;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObserversTest {
    private final List<String> calls = new ArrayList<>();

    private final ReportQueue queue = new ReportQueue(Runnable::run, () -> 0, InstantSource.fixed(Instant.EPOCH));

    private Observer named(String name) {
        return (Observer) Proxy.newProxyInstance(
                Observer.class.getClassLoader(), new Class<?>[] {Observer.class}, (proxy, method, arguments) -> {
                    calls.add(name + " " + method.getName());
                    return null;
                });
    }

    /** A value of each type whose size is counted. */
    private static List<Object> samples() {
        Block block = EmptyBlocks.at(1);
        Signature signature = Signature.of(new byte[64]);
        Vote vote =
                new Vote(VoteSubject.notarize(Round.of(1, 1), View.ZERO, block.id()), new ValidatorIndex(0), signature);
        return List.of(
                block,
                vote,
                new Certificate(vote.subject(), Signers.none(1).with(vote.validator()), List.of(signature)),
                new Evidence.InvalidHeader(vote, block.header()),
                new Transaction.Draft(
                                block.header().chain(),
                                PublicKey.of(new byte[32]),
                                new Transaction.Salt(0, 0),
                                new BlockTime(1),
                                List.of())
                        .signed(signature),
                List.of());
    }

    @Test
    void everyEventIsForwardedToAllObservers() throws ReflectiveOperationException {
        Observers both = new Observers(queue, List.of(named("first")), List.of(named("second")));
        List<Object> samples = samples();
        List<String> expected = new ArrayList<>();

        for (Method method : Observer.class.getMethods()) {
            var _ = method.invoke(
                    both,
                    Stream.of(method.getParameterTypes())
                            .map(type -> samples.stream()
                                    .filter(type::isInstance)
                                    .findFirst()
                                    .orElse(null))
                            .toArray());
            expected.addAll(List.of("first " + method.getName(), "second " + method.getName()));
        }

        assertThat(calls).isEqualTo(expected).hasSizeGreaterThan(20);
    }

    @Test
    void anObserverThatThrowsStopsNeitherTheReplicaNorTheOthers() {
        Observer broken = new Observer() {
            @Override
            public void halted(Height height) {
                throw new IndexOutOfBoundsException(99);
            }
        };
        Observers both = new Observers(queue, List.of(broken, named("second")), List.of());

        try (LogCapture log = new LogCapture("quorate.node")) {
            both.halted(Height.ZERO);
            both.halted(Height.ZERO);

            assertThat(log.lines()).hasSize(1);
        }
        assertThat(calls).containsExactly("second halted", "second halted");
    }
}
