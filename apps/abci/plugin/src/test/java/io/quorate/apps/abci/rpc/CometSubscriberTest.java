package io.quorate.apps.abci.rpc;

import static io.quorate.apps.abci.store.AbciBlocks.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.network.http.SocketPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class CometSubscriberTest implements SocketPeer {
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    /** The height of each event, or the text of an error. */
    private final List<String> sent = new ArrayList<>();

    private long unread;
    private RocksAdapterStore store;
    private ScriptedAdapter adapter;
    private CometSubscriber subscriber;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        store = RocksAdapterStore.open(directory);
        adapter = new ScriptedAdapter(store);
        CometFeed feed = new CometFeed(adapter, store, new CometChainJson(ScriptedAdapter.SETTINGS, Json.array()));
        adapter.listen(feed);
        subscriber = new CometSubscriber(feed, this, tasks::add);
        feed.add(subscriber);
        adapter.commit(block(1, "a=1"));
        call("subscribe", "app.a=1");
    }

    @AfterEach
    void stop() {
        store.close();
    }

    @Test
    void eventsFollowTheAnswerAndEndWithTheSubscription() {
        adapter.commit(block(2, "a=1", "a=2"));
        assertThat(work()).isEmpty();
        subscriber.confirm();
        assertThat(work()).containsExactly("2");
        call("unsubscribe", "app.a=1");
        adapter.commit(block(3, "a=1"));
        assertThat(work()).containsExactly("2");
    }

    @Test
    void aSlowReaderHasAShortQueueAndMissesNothing() {
        subscriber.confirm();
        String tx = "a=1,memo=" + "x".repeat(CometSubscriber.WINDOW_BYTES / 3);
        IntStream.rangeClosed(2, 8).forEach(height -> adapter.commit(block(height, tx, tx)));
        assertThat(tasks).hasSize(1);
        for (int read = 1; read <= 14; read++) {
            assertThat(work()).hasSize(read);
            unread = 0;
            subscriber.wake();
        }
        assertThat(String.join("", work())).isEqualTo("22334455667788");
    }

    @Test
    void aRefusalEndsASubscriptionEvenIfItIsOverBeforeTheNextTurn() {
        subscriber.confirm();
        adapter.report(AdapterFinding.Code.APPLICATION_LOST);
        adapter.report();
        adapter.commit(block(2, "a=1"));
        assertThat(work()).singleElement().asString().contains("canceled after height 1", "application_lost");
        call("subscribe", "app.a=1");
        subscriber.confirm();
        adapter.commit(block(3, "a=1"));
        assertThat(work()).hasSize(2).endsWith("3");
    }

    @Test
    void aSubscriptionThatFallsFarBehindIsEnded() {
        subscriber.confirm();
        adapter.commit(block(2 + CometSubscriber.MAX_LAG_BLOCKS));
        assertThat(work()).singleElement().asString().contains("1000 blocks behind");
    }

    @Test
    void subscriptionsAreDistinctAndFew() {
        assertThatThrownBy(() -> call("subscribe", "app.a=1")).hasMessage("already subscribed");
        IntStream.range(1, CometSubscriber.MAX_SUBSCRIPTIONS).forEach(i -> call("subscribe", "app.b=" + i));
        assertThatThrownBy(() -> call("subscribe", "app.c=1")).hasMessageContaining("10 subscriptions");
        call("unsubscribe_all", "");
        assertThatThrownBy(() -> call("unsubscribe", "app.a=1")).hasMessage("subscription not found");
    }

    private void call(String method, String query) {
        subscriber.change(CometCall.ofUri(method, "query=" + query));
    }

    private List<String> work() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        return sent;
    }

    @Override
    public boolean send(byte[] text) {
        unread += text.length;
        JsonNode message = Json.read(text);
        return sent.add(message.at(message.has("error") ? "/error/data" : "/result/events/tx.height/0")
                .asString());
    }

    @Override
    public long queued() {
        return unread;
    }

    @Override
    public void done(int bytes) {}

    @Override
    public void close(int status, String reason) {}
}
