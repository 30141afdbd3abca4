package io.quorate.simulator.byzantine;

import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;

/** Sends correctly signed votes for views and epochs far ahead. */
final class FutureSpammer implements Adversary {
    private static final long[] STEPS = {1, 2, 10, 63, 64, 65, 1_000, 1L << 40};

    @Override
    public void onTick(AdversaryContext self) {
        for (int i = 0; i < 4; i++) {
            Round here = self.round();
            View view = here.view().plus(STEPS[self.random().below(STEPS.length)]);
            Round there = new Round(here.epoch().plus(self.random().below(4) == 0 ? 1 : 0), view);
            BlockId block =
                    new BlockId(Sha256.hash(new byte[] {(byte) self.random().nextLong()}));
            VoteSubject subject = switch (self.random().below(3)) {
                case 0 -> VoteSubject.nullify(there);
                case 1 -> VoteSubject.notarize(there, view.plus(-1), block);
                default -> VoteSubject.finalize(there, view.plus(-1), block);
            };
            self.sendToAll(new Message.VoteMessage(self.sign(subject)));
        }
    }
}
