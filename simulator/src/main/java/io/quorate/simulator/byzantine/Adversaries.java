package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.simulator.scenario.CharacterKind;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates the adversary for each {@link CharacterKind}. */
public final class Adversaries {
    private Adversaries() {}

    /** An adversary that only changes what its replica sends. */
    private interface Distortion extends Adversary {
        @Override
        void onSend(Liar self, int to, Message message, Consumer<Message> out);
    }

    private static Adversary sending(Distortion distortion) {
        return distortion;
    }

    /** Creates an adversary that has not seen any message yet. */
    public static Adversary of(CharacterKind kind) {
        return switch (kind) {
            case SILENT -> sending((self, to, message, out) -> {});
            case EQUIVOCATE -> sending(Distortions::equivocate);
            case EQUIVOCATE_TO_ONE -> sending(Distortions::equivocateToOne);
            case DOUBLE_NOTARIZE -> sending(Distortions::notarizeTwo);
            case DOUBLE_FINALIZE -> sending(Distortions::finalizeTwo);
            case NULLIFY_AND_FINALIZE -> sending(Distortions::nullifyAndFinalize);
            case INVALID_BLOCK -> sending(Distortions::proposeInvalid);
            case WRONG_ROOT -> sending(Distortions::proposeWrongRoot);
            case STALE_PARENT -> new StaleParent();
            case WITHHOLD -> sending(Distortions::withhold);
            case FORGE_CERTIFICATES -> new CertificateForger();
            case REPLAY -> new Replayer();
            case FUTURE_SPAM -> new FutureSpammer();
            case SIGNATURE_FLOOD -> new SignatureFlooder();
            case FRAME -> new Framer();
            case HALF -> sending(Distortions::voteToOneHalf);
            // It changes no message. The cluster runs a second node with the same key.
            case TWINS -> new Adversary() {};
            case MANGLE -> sending(Distortions::mangle);
            case DAWDLE -> sending(Distortions::dawdle);
            case NULLIFY -> sending(Distortions::nullify);
            case BRAG -> new Braggart();
            case CHAMELEON -> new Chameleon(switchable());
            case OVER_LIMIT -> new SelfProvenProposer(Forgery::overLimit);
            case BAD_TRANSACTION -> new SelfProvenProposer(Forgery::withBadTransaction);
            case FORGE_EVIDENCE -> new EvidenceForger();
            case SPLIT_FINALIZE -> sending(Distortions::splitFinalize);
            case SPLIT_NOTARIZE -> sending(Distortions::splitNotarize);
        };
    }

    private static List<Adversary> switchable() {
        return Stream.of(CharacterKind.values())
                .filter(kind -> kind != CharacterKind.CHAMELEON && kind != CharacterKind.TWINS)
                .map(Adversaries::of)
                .toList();
    }
}
