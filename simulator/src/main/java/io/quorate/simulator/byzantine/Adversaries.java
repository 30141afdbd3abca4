package io.quorate.simulator.byzantine;

import io.quorate.protocol.types.Message;
import io.quorate.simulator.scenario.BehaviorKind;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;

/** Creates the adversary for each {@link BehaviorKind}. */
public final class Adversaries {
    private Adversaries() {}

    /** An adversary that only changes what its replica sends. */
    private interface StatelessAttack extends Adversary {
        @Override
        void onSend(AdversaryContext self, int to, Message message, Consumer<Message> out);
    }

    private static Adversary sending(StatelessAttack attack) {
        return attack;
    }

    /** Creates an adversary that has not seen any message yet. */
    public static Adversary of(BehaviorKind kind) {
        return switch (kind) {
            case SILENT -> sending((self, to, message, out) -> {});
            case EQUIVOCATE -> sending(StatelessAttacks::equivocate);
            case EQUIVOCATE_TO_ONE -> sending(StatelessAttacks::equivocateToOne);
            case DOUBLE_NOTARIZE -> sending(StatelessAttacks::notarizeTwo);
            case DOUBLE_FINALIZE -> sending(StatelessAttacks::finalizeTwo);
            case NULLIFY_AND_FINALIZE -> sending(StatelessAttacks::nullifyAndFinalize);
            case INVALID_BLOCK -> sending(StatelessAttacks::proposeInvalid);
            case WRONG_ROOT -> sending(StatelessAttacks::proposeWrongRoot);
            case STALE_PARENT -> new StaleParent();
            case WITHHOLD -> sending(StatelessAttacks::withhold);
            case FORGE_CERTIFICATES -> new CertificateForger();
            case REPLAY -> new Replayer();
            case FUTURE_SPAM -> new FutureSpammer();
            case SIGNATURE_FLOOD -> new SignatureFlooder();
            case SABOTAGE -> new Saboteur();
            case FRAME -> new VoteForger();
            case HALF -> sending(StatelessAttacks::voteToOneHalf);
            // It changes no message. The cluster runs a second node with the same key.
            case TWINS -> new Adversary() {};
            // It changes no message either. Its peers see its connections change.
            case CHANGE_KEYS -> new Adversary() {};
            // The cluster runs the further nodes.
            case FLOOD -> new Adversary() {};
            case DESERT -> new Deserter(false);
            case DESERT_LARGE -> new Deserter(true);
            case OUTWAIT -> new LateLeader();
            case MISNAME -> new Misnamer();
            case WHISPER -> new Whisperer();
            case WITHHOLD_PARENT, WITHHOLD_LARGE_PARENT, DECOY -> new ParentWithholder(kind);
            case MANGLE -> sending(StatelessAttacks::corruptBodies);
            case DAWDLE -> sending(StatelessAttacks::delay);
            case NULLIFY -> sending(StatelessAttacks::nullify);
            case BRAG -> new StatusForger();
            case CHAMELEON -> new SwitchingAdversary(switchable());
            case OVER_LIMIT -> new InvalidBlockProposer(Forgery::overLimit);
            case BAD_TRANSACTION -> new InvalidBlockProposer(Forgery::withBadTransaction);
            case FORGE_EVIDENCE -> new EvidenceForger();
            case SPLIT_FINALIZE -> sending(StatelessAttacks::splitFinalize);
            case SPLIT_NOTARIZE -> sending(StatelessAttacks::splitNotarize);
        };
    }

    private static List<Adversary> switchable() {
        EnumSet<BehaviorKind> lasting = EnumSet.of(
                BehaviorKind.CHAMELEON,
                BehaviorKind.TWINS,
                BehaviorKind.SABOTAGE,
                BehaviorKind.DESERT,
                BehaviorKind.CHANGE_KEYS,
                BehaviorKind.FLOOD,
                BehaviorKind.DESERT_LARGE,
                BehaviorKind.OUTWAIT,
                BehaviorKind.MISNAME,
                BehaviorKind.WHISPER,
                BehaviorKind.WITHHOLD_PARENT,
                BehaviorKind.WITHHOLD_LARGE_PARENT,
                BehaviorKind.DECOY);
        return EnumSet.complementOf(lasting).stream().map(Adversaries::of).toList();
    }
}
