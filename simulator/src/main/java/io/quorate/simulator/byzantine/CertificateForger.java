package io.quorate.simulator.byzantine;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;

/** Sends invalid certificates: with random signatures, with its own signature many times, or with too few signers. */
final class CertificateForger implements Adversary {
    @Override
    public void onTick(AdversaryContext self) {
        Round round = self.round();
        View parent = round.view().plus(-1);
        BlockId block = new BlockId(Sha256.hash(new byte[] {(byte) self.self()}));
        VoteSubject subject = switch (self.random().below(3)) {
            case 0 -> VoteSubject.nullify(round);
            case 1 -> VoteSubject.notarize(round, parent, block);
            default -> VoteSubject.finalize(round, parent, block);
        };
        Signature own = self.sign(subject).signature();
        int variant = self.random().below(3);
        Signers signers = Signers.none(self.nodes());
        List<Signature> signatures = new ArrayList<>();
        if (variant == 2) {
            // The signature is valid, but one is not a quorum.
            signers = signers.with(new ValidatorIndex(self.self()));
            signatures.add(own);
        } else {
            for (int i = 0; i < self.nodes(); i++) {
                signers = signers.with(new ValidatorIndex(i));
                signatures.add(variant == 0 ? self.randomSignature() : own);
            }
        }
        self.sendToAll(new Message.CertificateMessage(new Certificate(subject, signers, signatures)));
    }
}
