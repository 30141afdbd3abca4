package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Switches to another random adversary, or to honest behavior, in each view. */
final class SwitchingAdversary implements Adversary {
    private final AdversaryContext self;
    private final List<Adversary> adversaries;
    private Optional<Adversary> current = Optional.empty();
    private Round since = Round.GENESIS;

    SwitchingAdversary(AdversaryContext self, List<Adversary> adversaries) {
        this.self = self;
        this.adversaries = List.copyOf(adversaries);
    }

    @Override
    public void onSend(int to, Message message, Consumer<Message> out) {
        switchInNewView();
        if (current.isPresent()) {
            current.get().onSend(to, message, out);
        } else {
            out.accept(message);
        }
    }

    @Override
    public void onReceive(int from, Message message) {
        current.ifPresent(one -> one.onReceive(from, message));
    }

    @Override
    public void onTick() {
        current.ifPresent(Adversary::onTick);
    }

    private void switchInNewView() {
        if (self.round().isAfter(since)) {
            since = self.round();
            int drawn = self.random().below(adversaries.size() + 1);
            current = drawn == adversaries.size() ? Optional.empty() : Optional.of(adversaries.get(drawn));
        }
    }
}
