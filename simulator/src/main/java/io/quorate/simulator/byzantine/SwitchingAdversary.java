package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Switches to another random adversary, or to honest behavior, in each view. */
final class SwitchingAdversary implements Adversary {
    private final List<Adversary> adversaries;
    private Optional<Adversary> current = Optional.empty();
    private Round since = Round.GENESIS;

    SwitchingAdversary(List<Adversary> adversaries) {
        this.adversaries = List.copyOf(adversaries);
    }

    @Override
    public void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out) {
        switchInNewView(self);
        if (current.isPresent()) {
            current.get().onSend(self, to, message, out);
        } else {
            out.accept(message);
        }
    }

    @Override
    public void onReceive(AdversaryContext self, Message message) {
        current.ifPresent(one -> one.onReceive(self, message));
    }

    @Override
    public void onTick(AdversaryContext self) {
        current.ifPresent(one -> one.onTick(self));
    }

    private void switchInNewView(AdversaryContext self) {
        if (self.round().isAfter(since)) {
            since = self.round();
            int drawn = self.random().below(adversaries.size() + 1);
            current = drawn == adversaries.size() ? Optional.empty() : Optional.of(adversaries.get(drawn));
        }
    }
}
