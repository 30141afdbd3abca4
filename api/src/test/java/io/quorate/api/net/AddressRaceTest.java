package io.quorate.api.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.net.AddressRace.Winner;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An address is known by its port here. No socket is opened. */
class AddressRaceTest {
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final AddressRace race = new AddressRace(timers::add);
    private final Map<Integer, CompletableFuture<String>> attempts = new LinkedHashMap<>();
    private final List<Integer> aborted = new ArrayList<>();

    private static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private CompletableFuture<Winner<String>> connect(int... ports) {
        attempts.clear();
        timers.clear();
        return race.connect(
                IntStream.of(ports).mapToObj(AddressRaceTest::address).toList(), (address, connected) -> {
                    attempts.put(address.getPort(), connected);
                    return () -> aborted.add(address.getPort());
                });
    }

    @Test
    void anAddressThatAnswersInTimeIsTheOnlyOneTried() {
        CompletableFuture<Winner<String>> result = connect(1, 2);
        attempts.get(1).complete("first");
        timers.remove().run();

        assertThat(result).isCompletedWithValue(new Winner<>(address(1), "first"));
        assertThat(attempts).containsOnlyKeys(1);
        assertThat(aborted).isEmpty();
    }

    @Test
    void aSilentAddressHasOnlyAHeadStartAndARefusalNone() {
        CompletableFuture<Winner<String>> result = connect(1, 2, 3);
        timers.remove().run();
        attempts.get(2).completeExceptionally(new ConnectException());
        attempts.get(3).complete("third");

        assertThat(result).isCompletedWithValue(new Winner<>(address(3), "third"));
        assertThat(aborted).containsExactlyInAnyOrder(1, 2);
        connect(1, 2, 3).cancel(false);
        assertThat(attempts).as("the next race").containsOnlyKeys(3);
    }

    @Test
    void aSlowAddressMayStillWin() {
        CompletableFuture<Winner<String>> result = connect(1, 2);
        timers.remove().run();
        attempts.get(2).completeExceptionally(new ConnectException());
        attempts.get(1).complete("slow");

        assertThat(result).isCompletedWithValue(new Winner<>(address(1), "slow"));
    }

    @Test
    void aCallerWhoGivesUpWithinTheHeadStartGetsToEveryAddressInTurn() {
        for (int call = 0; call < 4; call++) {
            connect(1, 2, 3).cancel(false);
        }

        assertThat(aborted).containsExactly(1, 2, 3, 1);
    }

    @Test
    void theFailureIsThatOfThePreferredAddressEvenIfItWasTriedLastOrIsListedTwice() {
        race.failed(address(1));
        CompletableFuture<Winner<String>> result = connect(1, 2, 1);
        attempts.get(2).completeExceptionally(new ConnectException("no route"));
        attempts.get(1).completeExceptionally(new ConnectException("refused"));

        assertThat(result).isDone();
        assertThatThrownBy(result::join).hasRootCauseMessage("refused");
    }
}
