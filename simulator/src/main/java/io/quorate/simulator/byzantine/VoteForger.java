package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;

/**
 * Forges nullify votes of other validators, to have them accused of equivocation. The signatures are random, copied
 * from other votes, or made with its own key.
 */
final class VoteForger implements Adversary {
    @Override
    public void onReceive(AdversaryContext self, Message message) {
        if (message instanceof Message.VoteMessage cast && self.random().below(4) == 0) {
            Vote vote = cast.vote();
            VoteSubject nullify = VoteSubject.nullify(vote.subject().round());
            ValidatorIndex victim = vote.validator();
            int to = (self.self() + 1 + self.random().below(self.nodes())) % self.nodes();
            self.send(to, new Message.VoteMessage(new Vote(nullify, victim, vote.signature())));
            self.send(to, new Message.VoteMessage(new Vote(nullify, victim, self.randomSignature())));
            self.send(
                    to,
                    new Message.VoteMessage(
                            new Vote(nullify, victim, self.sign(nullify).signature())));
        }
    }
}
