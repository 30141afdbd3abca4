package io.quorate.chain.slashing;

import com.google.protobuf.Empty;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.slashing.Slash.Reason;
import io.quorate.chain.staking.ActivationQueue;
import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.chain.staking.PastSets;
import io.quorate.chain.staking.StakeTotals;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Executes SubmitEvidence. Anyone may submit evidence; a validator is punished once for each kind
 * of fault in an epoch. See consensus.md, Evidence.
 * Checks are in the order of {@link SlashingFailures}.
 */
public final class EvidenceRules {
    /**
     * Event: a validator was slashed. Fields: {@code account}, {@code name}, {@code key}, {@code reason}, {@code
     * penalty}, {@code stake} (what is left), {@code status}, {@code epoch}, {@code view}, {@code evidence} (hash),
     * {@code height}, {@code time}.
     */
    public static final String VALIDATOR_SLASHED = "validator.slashed";

    /** Upper bound of any account's stake: slashes everything. */
    private static final BigInteger ALL = BigInteger.valueOf(VotingPower.LIMIT);

    private EvidenceRules() {}

    public static ModuleSchema<?, ?, ?, ?> schema() {
        return ModuleSchema.of(
                        SubmitEvidence.MODULE,
                        1,
                        Empty.getDefaultInstance(),
                        StakingProto.SubmitEvidence.getDefaultInstance(),
                        StakingProto.Slashed.getDefaultInstance(),
                        Empty.getDefaultInstance())
                .withFailures(SlashingFailures.all());
    }

    /**
     * Refuses useless evidence, as far as the state shows it without verifying signatures.
     *
     * @return the validator set of the evidence's epoch, since decoding a large set costs as much as verifying many
     *     signatures
     */
    public static ValidatorSet check(ReadableState state, BlockTime time, Evidence evidence) {
        Epoch epoch = evidence.round().epoch();
        Optional<ValidatorSet> found = PastSets.find(state, time, epoch);
        if (epoch.isAfter(PastSets.of(state).current())) {
            throw SlashingFailures.FUTURE_EVIDENCE.reject(epoch.number());
        }
        ValidatorSet set = found.orElseThrow(() -> SlashingFailures.EVIDENCE_TOO_OLD.reject(epoch.number()));
        for (ValidatorIndex accused : evidence.accused()) {
            if (!set.contains(accused)) {
                throw SlashingFailures.UNKNOWN_ACCUSED.reject(accused.number(), epoch.number());
            }
        }
        if (isPunished(state, evidence, set)) {
            throw SlashingFailures.ALREADY_PUNISHED.reject();
        }
        return set;
    }

    /**
     * As {@link #check}, and refuses evidence with more votes than two certificates of its epoch can have. Otherwise
     * any member could fill blocks with certificates of a set that is larger than the chain's.
     */
    public static void admit(ReadableState state, BlockTime time, Evidence evidence) {
        if (evidence.votes().size() > 2 * check(state, time, evidence).size()) {
            throw SlashingFailures.INVALID_EVIDENCE.reject();
        }
    }

    private static boolean isPunished(ReadableState state, Evidence evidence, ValidatorSet set) {
        Epoch epoch = evidence.round().epoch();
        List<ValidatorIndex> accused = evidence.accused();
        return switch (evidence.misbehaviour()) {
            case EQUIVOCATION ->
                SlashRecords.equivocators(state, epoch).unslashed(accused).isEmpty();
            case COLLUSION ->
                SlashRecords.colluders(state, epoch).unslashed(accused).isEmpty();
            case INVALID_PROPOSAL ->
                SlashRecords.invalidProposers(state, epoch).unslashed(accused).isEmpty()
                        // Without stake there is nothing to slash, and records of such faults would only fill the
                        // state.
                        || account(state, set, accused.getFirst()).stake().units() == 0;
        };
    }

    public static Result submit(StakingContext context, SubmitEvidence operation) {
        Evidence evidence = operation.evidence();
        ValidatorSet set = check(context.state(), context.block().time(), evidence);
        // Certificates with more signers than the set has members are rejected unchecked.
        int votes = Math.min(evidence.votes().size(), 2 * set.size());
        context.chargeSignatures(votes + (evidence instanceof Evidence.InvalidTransaction ? 1 : 0));
        // Lowering a limit must not make an earlier proposer guilty, nor raising a penalty an earlier fault costlier.
        Parameters parameters = new Configuration(context.rules().genesis(), context.state())
                .parametersOf(evidence.round().epoch());
        VerificationResult<Evidence> verdict = context.rules()
                .verifier()
                .evidence(evidence, EpochSets.of(evidence.round().epoch(), set, parameters.limits()));
        if (verdict instanceof VerificationResult.Invalid<Evidence>) {
            throw SlashingFailures.INVALID_EVIDENCE.reject();
        }
        return new Punishment(context, evidence, Sha256.hash(StoredForms.encode(evidence)), set, new ArrayList<>())
                .run(parameters);
    }

    private static ValidatorAccount account(ReadableState state, ValidatorSet set, ValidatorIndex validator) {
        return ConsensusKeys.validator(state, set.get(validator).key());
    }

    /** Applies the penalties for one piece of evidence. */
    private record Punishment(
            StakingContext context, Evidence evidence, Hash hash, ValidatorSet set, List<Slash> slashes) {
        Result run(Parameters parameters) {
            Epoch epoch = evidence.round().epoch();
            List<ValidatorIndex> accused = evidence.accused();
            ValidatorIndex first = accused.getFirst();
            switch (evidence.misbehaviour()) {
                case EQUIVOCATION -> {
                    SlashRecords.addEquivocators(context.state(), epoch, accused);
                    slash(first, Reason.EQUIVOCATION, share(first, parameters.equivocationPenalty()));
                }
                case INVALID_PROPOSAL -> {
                    SlashRecords.addInvalidProposers(context.state(), epoch, accused);
                    slash(first, Reason.INVALID_PROPOSAL, share(first, parameters.invalidProposalPenalty()));
                }
                case COLLUSION -> {
                    // validators.md, Faults: all of the stake, whatever was punished before
                    List<ValidatorIndex> unslashed =
                            SlashRecords.colluders(context.state(), epoch).unslashed(accused);
                    SlashRecords.addColluders(context.state(), epoch, unslashed);
                    unslashed.forEach(each -> slash(each, Reason.COLLUSION, ALL));
                }
            }
            return Result.of(
                    SubmitEvidence.MODULE,
                    StakingProto.Slashed.newBuilder()
                            .addAllSlashes(slashes.stream().map(Slash::toProto).toList())
                            .build());
        }

        /** A share of the validator's power in the epoch of the fault. Rounded up, so no fault is free. */
        private BigInteger share(ValidatorIndex validator, int basisPoints) {
            return BigInteger.valueOf(set.get(validator).power().units())
                    .multiply(BigInteger.valueOf(basisPoints))
                    .add(BigInteger.valueOf(Staking.WHOLE - 1))
                    .divide(BigInteger.valueOf(Staking.WHOLE));
        }

        private void slash(ValidatorIndex validator, Reason reason, BigInteger amount) {
            ValidatorAccount account = account(context.state(), set, validator);
            long penalty =
                    amount.min(BigInteger.valueOf(account.stake().units())).longValueExact();
            VotingPower left = new VotingPower(account.stake().units() - penalty);
            boolean permanent = evidence.misbehaviour() != Misbehaviour.INVALID_PROPOSAL;
            // A jailing cancels a pending join, leave or unjail.
            account.membershipEntry().ifPresent(position -> ActivationQueue.remove(context.state(), position));
            ValidatorAccount jailed =
                    account.with(left).jailedIn(context.block().epoch(), permanent);
            jailed.store(context.state());
            StakeTotals.add(context.state(), -penalty);
            Slash slash = new Slash(
                    account.account(),
                    set.get(validator).key(),
                    reason,
                    evidence.round(),
                    new VotingPower(penalty),
                    left,
                    hash,
                    context.block().height(),
                    context.block().time(),
                    context.transaction().id());
            SlashRecords.add(context.state(), slash);
            slashes.add(slash);
            report(jailed, slash);
        }

        private void report(ValidatorAccount account, Slash slash) {
            TreeMap<String, String> fields = new TreeMap<>();
            fields.put("account", account.account().toHex());
            fields.put("name", account.name());
            fields.put("key", slash.key().toHex());
            fields.put("reason", slash.reason().label());
            fields.put("penalty", slash.penalty().toString());
            fields.put("stake", slash.left().toString());
            fields.put("status", account.status().label());
            fields.put("epoch", slash.round().epoch().toString());
            fields.put("view", slash.round().view().toString());
            fields.put("evidence", slash.evidence().toString());
            fields.put("height", slash.height().toString());
            fields.put("time", Long.toString(slash.time().millis()));
            context.emit(VALIDATOR_SLASHED, fields);
        }
    }
}
