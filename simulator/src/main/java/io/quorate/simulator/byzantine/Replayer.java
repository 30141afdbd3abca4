package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Keeps messages that it sent or received, and sends them again later to random nodes. */
final class Replayer implements Adversary {
    private static final int CAPACITY = 256;
    private static final int SENT_PER_TICK = 6;

    private final List<Message> kept = new ArrayList<>();

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        keep(self, message);
        out.accept(message);
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        keep(self, message);
    }

    private void keep(AdversaryContext self, Message message) {
        if (kept.size() < CAPACITY) {
            kept.add(message);
        } else if (self.random().below(8) == 0) {
            kept.set(self.random().below(CAPACITY), message);
        }
    }

    @Override
    public void onTick(AdversaryContext self) {
        for (int i = 0; i < SENT_PER_TICK && !kept.isEmpty(); i++) {
            self.send(
                    (self.self() + 1 + self.random().below(self.nodes())) % self.nodes(),
                    self.random().pick(kept));
        }
    }
}
