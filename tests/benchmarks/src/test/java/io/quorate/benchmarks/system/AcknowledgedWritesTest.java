package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AcknowledgedWritesTest {
    private final AcknowledgedWrites writes = new AcknowledgedWrites();
    private final List<ObjectNode> values = new ArrayList<>(List.of(value("a", 5), value("b", 6)));
    private final List<ObjectNode> entries = new ArrayList<>(List.of(entry("x", 1), entry("y", 2)));

    @BeforeEach
    void acknowledge() {
        writes.put("a", 5);
        writes.put("b", 6);
        writes.appended("x", 1);
        writes.appended("y", 2);
    }

    @Test
    void aNodeMayAlsoHaveWritesWhoseAnswersWereLost() throws Exception {
        values.add(value("c", 7));
        entries.add(entry("z", 3));

        check();
    }

    @Test
    void aLostValueFails() {
        values.remove(1);

        assertThatThrownBy(this::check).hasMessage("b was acknowledged at height 6, but the node lacks it");
    }

    @Test
    void reorderedEntriesFail() {
        entries.set(0, entry("y", 1));
        entries.set(1, entry("x", 2));

        assertThatThrownBy(this::check).hasMessage("x was acknowledged at index 1, but the node has it at 2");
    }

    @Test
    void aRetryThatWasAppendedAgainFails() {
        entries.add(entry("x", 3));

        assertThatThrownBy(this::check).hasMessageContaining("has an entry twice");
    }

    @Test
    void alteredDataFails() {
        entries.get(1).put("data", "other");
        assertThatThrownBy(this::check).hasMessageContaining("an entry that nobody appended");

        values.get(1).put("value", "other");
        assertThatThrownBy(this::check).hasMessageContaining("a value that nobody wrote");
    }

    private void check() throws IOException, InterruptedException {
        writes.check(this::pageOfOne, "the node", 7);
    }

    private JsonNode pageOfOne(String method, ObjectNode query) {
        List<ObjectNode> all = method.equals("kv.list") ? values : entries;
        int position = query.has("from")
                ? query.get("from").asInt() - 1
                : query.path("after").asInt();
        ObjectNode page = Json.object();
        page.putArray("entries").addAll(all.stream().skip(position).limit(1).toList());
        return position + 1 < all.size() ? page.put("next", position + 1) : page;
    }

    private static ObjectNode value(String key, long height) {
        return Json.object()
                .put("key", key)
                .put("value", AcknowledgedWrites.data(key))
                .put("height", height);
    }

    private static ObjectNode entry(String id, long index) {
        return Json.object()
                .put("id", id)
                .put("data", AcknowledgedWrites.data(id))
                .put("index", index);
    }
}
