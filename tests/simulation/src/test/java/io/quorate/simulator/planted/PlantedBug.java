package io.quorate.simulator.planted;

import static io.quorate.simulator.planted.MethodRewrite.advise;
import static io.quorate.simulator.planted.MethodRewrite.leaveOut;
import static io.quorate.simulator.planted.MethodRewrite.replace;

import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.pool.TypePool;

/** A deliberate bug in the protocol. {@link #plant} fails if a class named here no longer exists. */
public enum PlantedBug implements Plantable {
    QUORUM_OFF_BY_ONE(
            "a quorum is one unit of power less",
            advise("protocol.types.VotingPower", "isQuorumOf", PlantedAdvice.Less.class)),
    QUORUM_BY_COUNT(
            "a quorum counts validators, not power",
            advise("protocol.types.ValidatorSet", "isQuorum", PlantedAdvice.ByCount.class)),
    NO_SYNC(
            "votes are sent without a sync of the journal",
            leaveOut("protocol.replica.JournalKeeper", "sync", "protocol.port.SigningJournal", "sync")),
    JOURNAL_BATCH_NOT_FORCED(
            "the journal writes a batch without forcing it to the disk",
            leaveOut("storage.journal.FileSigningJournal", "writeBatch", "storage.journal.Segment", "force")),
    JOURNAL_REPLACEMENT_NOT_FORCED(
            "a compacted journal replaces the old one before it is forced to the disk",
            leaveOut("storage.journal.FileSigningJournal", "replace", "storage.journal.Segment", "force")),
    JOURNAL_RENAME_NOT_SYNCED(
            "the directory is not synced after a compacted journal is renamed",
            leaveOut("storage.journal.JournalFiles", "adopt", "storage.files.FileDirectory", "sync")),
    SENT_BEFORE_SYNC(
            "votes are sent before the sync of the journal",
            advise("protocol.replica.Outbox", "broadcast", PlantedAdvice.AtOnce.class)),
    ANSWERED_BEFORE_SYNC(
            "a client is answered before the node's own finalize vote is durable",
            advise("protocol.replica.Outbox", "afterStep", PlantedAdvice.RunsAtOnce.class)),
    VOTES_FORGOTTEN(
            "a restart forgets what was signed",
            advise("protocol.replica.JournalRestorer", "restore", PlantedAdvice.NoVotes.class)),
    CERTIFICATES_FORGOTTEN(
            "a restart forgets the certificates",
            advise("protocol.replica.JournalRestorer", "restore", PlantedAdvice.NoCertificates.class)),
    BLOCKS_FORGOTTEN(
            "a restart forgets the blocks that are not final",
            advise("protocol.replica.JournalRestorer", "restore", PlantedAdvice.NoBlocks.class)),
    NOTARIZES_TWICE(
            "every proposal of a view is notarized, not only the first",
            replace(
                    "protocol.consensus.Simplex",
                    "mayNotarize",
                    "protocol.consensus.ViewState",
                    "canSend",
                    "hasNotVotedForItsProposal"),
            replace("protocol.consensus.Consensus", "onProposal", "java.util.stream.Stream", "allMatch", "yes"),
            leaveOut("protocol.consensus.ProposalAssembler", "adopt", "protocol.consensus.ViewState", "hasProposal"),
            replace("protocol.consensus.ProposalAssembler", "adopt", "java.util.List", "size", "one"),
            replace("protocol.consensus.ProposalAssembler", "adopt", "java.util.List", "getFirst", "last"),
            advise("protocol.safety.SafetyRules", "check", PlantedAdvice.Nothing.class)),
    NOTARIZES_AFTER_NULLIFY(
            "a view that it nullified is notarized",
            leaveOut("protocol.consensus.Simplex", "mayNotarize", "protocol.consensus.ViewState", "sent"),
            advise("protocol.safety.SafetyRules", "check", PlantedAdvice.Nothing.class)),
    FINALIZES_AFTER_NULLIFY(
            "a view that it nullified is finalized",
            leaveOut("protocol.consensus.Simplex", "mayFinalize", "protocol.consensus.ViewState", "sent"),
            advise("protocol.safety.SafetyRules", "check", PlantedAdvice.Nothing.class)),
    FINALIZES_TWICE(
            "a block is finalized a second time, with another parent view",
            advise("protocol.replica.ConsensusEffects", "cast", PlantedAdvice.FinalizesAgain.class),
            advise("protocol.safety.SafetyRules", "check", PlantedAdvice.Nothing.class)),
    FINALIZES_WITHOUT_NOTARIZATION(
            "a block is finalized together with the vote to notarize it",
            advise("protocol.replica.ConsensusEffects", "cast", PlantedAdvice.FinalizesAtOnce.class)),
    NULLIFY_CHECKED_ONLY_BY_SAFETY_RULES(
            "only the voting history is asked whether a view was nullified",
            leaveOut("protocol.consensus.Simplex", "mayFinalize", "protocol.consensus.ViewState", "sent")),
    NULLIFICATIONS_FORGOTTEN(
            "views between parent and view need not be nullified",
            advise("protocol.consensus.EpochState", "missingNullification", PlantedAdvice.Nothing.class),
            replace("protocol.consensus.Simplex", "tryPropose", "protocol.consensus.EpochState", "isNullified", "yes")),
    PARENT_UNCHECKED(
            "a header's parent need not be the block of its parent view",
            replace("protocol.consensus.Simplex", "extendsNotarizedChain", "protocol.types.BlockId", "equals", "yes")),
    CERTIFICATES_WITHOUT_POWER(
            "the power of a certificate is not summed",
            replace("protocol.ingress.Verifier", "problem", "protocol.types.ValidatorSet", "isQuorum", "yes")),
    CERTIFICATES_WITHOUT_SIGNATURES(
            "the signatures of a certificate are not checked",
            replace("protocol.ingress.Verifier", "isSigned", "crypto.signature.SignatureScheme", "verify", "yesToAll")),
    VOTES_WITHOUT_SIGNATURES(
            "the signature of a vote is not checked",
            replace("protocol.ingress.Verifier", "vote", "crypto.signature.SignatureScheme", "verify", "yesToAll")),
    CERTIFICATES_OF_OTHER_EPOCHS(
            "a certificate of another epoch counts in this one",
            replace("protocol.consensus.VoteCounter", "record", "protocol.types.Epoch", "equals", "yes")),
    RESULTS_UNCHECKED(
            "state root and results root of a header are not compared",
            advise("protocol.consensus.BlockRules", "mismatch", PlantedAdvice.Nothing.class)),
    VOTES_WITHOUT_EXECUTION(
            "a block is notarized without executing it",
            advise("protocol.consensus.ProposalValidator", "validateExecution", PlantedAdvice.AlwaysValid.class)),
    CERTIFICATES_NOT_KEPT(
            "a certificate is not persisted before the vote on it",
            leaveOut("protocol.replica.JournalKeeper", "storeCertificate", "protocol.port.SigningJournal", "append")),
    BLOCKS_NOT_KEPT(
            "a block is not persisted before the vote for it",
            leaveOut("protocol.replica.JournalKeeper", "store", "protocol.port.SigningJournal", "append")),
    JOURNAL_CUT_TOO_EARLY(
            "the journal is cut before the finality above it is durable",
            leaveOut("protocol.replica.JournalKeeper", "compactJournal", "protocol.port.BlockStore", "sync")),
    CHECKPOINT_AHEAD_OF_BLOCKS(
            "a checkpoint is written before its blocks are durable",
            leaveOut("protocol.checkpoint.CheckpointWriter", "step", "protocol.checkpoint.StateDisk", "sync")),
    LOG_CUT_WITHOUT_CHECKPOINT(
            "the log of the state is cut although no checkpoint holds it",
            leaveOut("protocol.checkpoint.CheckpointWriter", "step", "protocol.checkpoint.StateDisk", "write")),
    TREE_NOT_RECOVERED(
            "a start reads the log of the state, and leaves the tree as it was at the checkpoint",
            advise("protocol.checkpoint.StateRecovery", "updateTree", PlantedAdvice.Skip.class)),
    PRUNES_PAST_SNAPSHOTS(
            "the blocks after a served snapshot are pruned",
            replace("protocol.sync.Retention", "step", "protocol.sync.Retention$Demand", "diskLow", "yesOfItself")),
    EXECUTES_AGAIN(
            "a transaction that is known is executed again",
            leaveOut("chain.InclusionRules", "checkReplay", "protocol.port.ReadableState", "hasExecuted")),
    BODY_UNCHECKED(
            "a body is not compared with its header",
            replace("protocol.ingress.Verifier", "block", "protocol.types.Block", "bodyMatchesHeader", "yesOfItself")),
    PROPOSES_ON_THE_LAST_BLOCK(
            "the last block of an epoch is not proposed again: another follows it",
            leaveOut("protocol.consensus.Proposer", "blockOn", "protocol.consensus.EpochState", "isLast")),
    LAST_BLOCK_HAS_CHILDREN(
            "an epoch's last block has children",
            leaveOut("protocol.consensus.Proposer", "blockOn", "protocol.consensus.EpochState", "isLast"),
            leaveOut("protocol.consensus.BlockRules", "problem", "protocol.consensus.EpochState", "isLast")),
    VIEWS_GO_BACK(
            "an old certificate leads back into its view",
            replace("protocol.consensus.Simplex", "enter", "protocol.types.View", "isAfter", "yes")),
    TIMERS_DO_NOT_GROW(
            "the view timer stays as it is, however many views are lost",
            advise("protocol.consensus.Backoff", "deltas", PlantedAdvice.BaseTimer.class)),
    BACKOFF_FALLS_AT_EACH_FINAL_BLOCK(
            "the backoff falls at each final block, whoever has proposed it",
            advise("protocol.consensus.Backoff", "onFinal", PlantedAdvice.NoDoublings.class)),
    NO_EARLY_START(
            "the view timer waits for the block interval although a transaction is pending",
            advise("protocol.consensus.Pacemaker", "startEarly", PlantedAdvice.Skip.class)),
    STALE_TIMERS(
            "a timer of an old view acts on the current one",
            replace("protocol.consensus.Consensus", "onTimer", "protocol.types.Round", "equals", "yes")),
    LIVE_LEADERS_SKIPPED(
            "an active leader is skipped like a dead one",
            advise("protocol.consensus.ActivityTracker", "isSilent", PlantedAdvice.Yes.class)),
    UNWANTED_BLOCKS_VERIFIED(
            "any block of a range is verified in one piece, even under an unknown epoch",
            advise("protocol.ingress.BlockHeights", "check", PlantedAdvice.Nothing.class),
            advise("protocol.ingress.MessageVerifier", "isWanted", PlantedAdvice.Yes.class),
            leaveOut("protocol.ingress.Verifier", "block", "java.util.Optional", "isEmpty"),
            advise("protocol.scheduling.VerificationQueues", "isSliceOver", PlantedAdvice.Skip.class)),
    CLAIMS_IGNORED(
            "peers that are ahead are not asked for their certificates",
            advise("protocol.gossip.ClaimedCertificates", "onShown", PlantedAdvice.Skip.class)),
    FETCH_OFF(
            "missing blocks and certificates are not requested",
            advise("protocol.fetch.Fetcher", "guess", PlantedAdvice.Skip.class),
            advise("protocol.fetch.Search", "ask", PlantedAdvice.Skip.class)),
    SEARCH_OFF(
            "only the resolver's guesses are requested",
            advise("protocol.fetch.Search", "ask", PlantedAdvice.Skip.class)),
    SEARCH_SILENCED(
            "bad bodies keep a rebuilt block from being verified, and four attempts of its search request nothing",
            advise("protocol.ingress.MessageVerifier", "body", SilencedSearch.CountsBodyUnchecked.class),
            leaveOut("protocol.gossip.BlockGossip", "onProposalVote", "protocol.port.BlockVerifier", "verifyNeeded"),
            advise("protocol.fetch.BlockRebuilder", "whole", SilencedSearch.NotesCompleteBlock.class),
            advise("protocol.fetch.Search", "ask", SilencedSearch.RequestsNothing.class)),
    NO_FALLBACK(
            "the heuristics are followed however long a transaction has waited",
            advise("protocol.replica.PendingWork", "isStarved", PlantedAdvice.No.class)),
    BLOCKS_NOT_CREDITED(
            "a validator's blocks do not count for its reputation",
            advise("chain.staking.ValidatorScore", "reputationAfter", PlantedAdvice.FirstArgumentIsZero.class)),
    WEIGHT_COLLAPSES(
            "a validator's weight has no lower limit",
            advise("chain.staking.ValidatorScore", "weight", PlantedAdvice.One.class)),
    ANSWERS_DROPPED(
            "a request is dropped as if a copy of its block were on its way",
            advise("protocol.sending.SendScheduler$Outlet", "isOnItsWay", PlantedAdvice.Yes.class)),
    REBROADCAST_OFF(
            "nothing is sent again while a view does not end",
            advise("protocol.gossip.Repair", "rebroadcast", PlantedAdvice.Skip.class)),
    NO_FINALITY_DURING_RECOVERY(
            "a restart finalizes nothing while it reads the journal, so it drops the entries of the next epoch",
            leaveOut("protocol.consensus.Consensus", "restore", "protocol.consensus.Consensus", "progress")),
    VOTES_NOT_SENT_AGAIN(
            "a restart does not send the stored votes again",
            leaveOut("protocol.consensus.Consensus", "start", "java.lang.Iterable", "forEach")),
    CONTRADICTIONS_OVERLOOKED(
            "votes that contradict each other are not noticed",
            advise("protocol.consensus.EquivocationDetector", "report", PlantedAdvice.Skip.class)),
    EVIDENCE_NOT_KEPT(
            "evidence is not pooled", advise("protocol.evidence.EvidencePool", "add", PlantedAdvice.Skip.class)),
    EVIDENCE_NOT_GOSSIPED(
            "evidence is sent to no peer",
            advise("protocol.replica.EvidenceGossip", "gossip", PlantedAdvice.Skip.class)),
    EVIDENCE_NOT_SUBMITTED(
            "evidence is pooled and sent, but never put into a block",
            advise("protocol.evidence.EvidencePool", "due", PlantedAdvice.None.class)),
    PENALTIES_NOT_RECORDED(
            "a penalty is taken and not recorded",
            advise("chain.slashing.SlashRecords", "add", PlantedAdvice.Skip.class)),
    PUNISHED_AND_NOT_JAILED(
            "a punished validator stays in the set",
            advise("chain.staking.ValidatorAccount", "jailedIn", PlantedAdvice.Unchanged.class)),
    PUNISHED_AGAIN(
            "a fault that is punished is punished again",
            advise("chain.slashing.EvidenceRules", "isPunished", PlantedAdvice.No.class)),
    ANOTHER_PUNISHED(
            "the next validator of the set is punished instead of the guilty one",
            advise("chain.slashing.EvidenceRules$Punishment", "slash", PlantedAdvice.Another.class)),
    COMPARES_NOTHING(
            "a value is written even if the key does not have the expected value",
            advise("modules.values.KvModule", "matches", PlantedAdvice.Yes.class)),
    SIGNS_WITHOUT_ASKING(
            "a validator signs before others have sent it its earlier votes",
            advise("protocol.replica.StartupGuard", "hasQuorumOfAnswers", PlantedAdvice.Yes.class),
            advise("protocol.replica.StartupGuard", "haveAllAnswered", PlantedAdvice.Yes.class)),
    REPORTED_VOTES_IGNORED(
            "a validator ignores its earlier votes that others send it",
            leaveOut("protocol.replica.KeyGuard", "adopt", "protocol.replica.JournalKeeper", "adopt")),
    REPORTED_VOTES_NOT_JOURNALED(
            "a validator does not journal its earlier votes that others send it",
            leaveOut("protocol.replica.JournalKeeper", "adopt", "protocol.port.SigningJournal", "append")),
    SIGNER_TRUSTS_ITS_NODE(
            "a signer signs whatever its node asks for",
            leaveOut("protocol.safety.KeyHistory", "sign", "java.util.Optional", "isPresent")),
    SIGNER_FORGETS(
            "a signer's restart forgets its votes",
            leaveOut("protocol.safety.KeyHistory", "restore", "protocol.safety.KeyHistory", "record")),
    SIGNER_ANSWERS_BEFORE_SYNC(
            "a signer answers without a sync of its journal",
            leaveOut("protocol.safety.KeyHistory", "sign", "protocol.port.SigningJournal", "sync")),
    OWNER_UNCHECKED(
            "any key may sign an owner's request",
            replace(
                    "chain.governance.OwnerAuthentication",
                    "requireSigned",
                    "crypto.signature.PublicKey",
                    "equals",
                    "yes")),
    JUDGED_BY_LATER_LIMITS(
            "evidence is judged by the limits of the current epoch",
            replace(
                    "chain.governance.Configuration",
                    "parametersOf",
                    "java.util.stream.Stream",
                    "findFirst",
                    "nothing")),
    BALANCES_UNCHECKED(
            "a used-up balance still pays", advise("chain.members.Balances", "usedUpFor", PlantedAdvice.Nothing.class)),
    SIZE_NOT_CHARGED(
            "a transaction spends its overhead, but not its size",
            leaveOut("chain.StorageCosts", "bytes", "protocol.types.Transaction", "size")),
    MEMPOOL_WITHOUT_LIMIT(
            "a mempool is never full",
            replace(
                    "protocol.mempool.Mempool",
                    "makeRoom",
                    "protocol.mempool.MempoolConfig",
                    "transactions",
                    "boundless"));

    private final String description;
    // The list is unmodifiable and its visitors have no state, but Byte Buddy's types don't show that.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<MethodRewrite> rewrites;

    PlantedBug(String description, MethodRewrite... rewrites) {
        this.description = description;
        this.rewrites = List.of(rewrites);
    }

    @Override
    public String description() {
        return description;
    }

    /** A planted bug, which is removed by {@link #close}. */
    public interface Planted extends AutoCloseable {
        @Override
        void close();
    }

    @Override
    public Planted plant() {
        return plant(rewrites);
    }

    /** Plants this bug together with another change. */
    Planted plantWith(MethodRewrite other) {
        List<MethodRewrite> both = new ArrayList<>(rewrites);
        both.add(other);
        return plant(both);
    }

    /** Plants changes that are not in this list. */
    static Planted plant(MethodRewrite... rewrites) {
        return plant(List.of(rewrites));
    }

    private static Planted plant(List<MethodRewrite> rewrites) {
        Instrumentation instrumentation = ByteBuddyAgent.install();
        ClassReloadingStrategy reloading = ClassReloadingStrategy.of(instrumentation);
        Map<Class<?>, DynamicType.Builder<?>> builders = new LinkedHashMap<>();
        ClassFileLocator files = ClassFileLocator.ForClassLoader.ofSystemLoader();
        TypePool types = TypePool.Default.of(files);
        // The replica's own assertions would stop it before the simulator sees some of the bugs. They are switched off,
        // because it is the simulator's checks that are tested here.
        List<MethodRewrite> all = new ArrayList<>(rewrites);
        all.add(advise("protocol.types.CoreInvariant", "require", PlantedAdvice.Skip.class));
        for (MethodRewrite methodRewrite : all) {
            Class<?> target = methodRewrite.target();
            DynamicType.Builder<?> builder = builders.get(target);
            if (builder == null) {
                builder = new ByteBuddy().decorate(target, files);
            }
            builders.put(target, builder.visit(methodRewrite.visitor()));
        }
        Map<Class<?>, DynamicType.Unloaded<?>> changed = new LinkedHashMap<>();
        builders.forEach((target, builder) -> changed.put(target, builder.make(types)));
        all.forEach(MethodRewrite::requireApplied);
        changed.forEach((target, type) -> type.load(target.getClassLoader(), reloading));
        return () -> {
            try {
                reloading.reset(files, changed.keySet().toArray(new Class<?>[0]));
            } catch (java.io.IOException e) {
                throw new java.io.UncheckedIOException("cannot remove " + rewrites, e);
            }
        };
    }
}
