package io.quorate.simulator.cluster;

import io.quorate.chain.members.MemberFiles;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.check.SignatureLog;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.scheme.NamedKeys;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The keys of all members of a run, and the genesis that names the founders. Each member has one validator, and both
 * have the number of its node.
 */
final class ValidatorKeys {
    private static final long GENESIS_MILLIS = 1_767_225_600_000L;
    static final int MAX_BLOCK_TRANSACTIONS = 1_000;

    private final List<Keys> validators = new ArrayList<>();
    private final TreeMap<PublicKey, Integer> numbers = new TreeMap<>();
    private final List<MemberKeys> memberKeys = new ArrayList<>();

    private final SignatureLog signatures = new SignatureLog();
    private final Scenario scenario;
    private final Genesis genesis;

    /**
     * The keys of one validator.
     *
     * @param first the key that signs its votes from the start
     * @param later the key that may replace the first
     * @param operator the key that signs its transactions
     */
    record Keys(Signer first, Signer later, Signer operator) {}

    ValidatorKeys(Scenario scenario, SignatureScheme votes, SignatureScheme accounts, List<ModuleSpec> modules) {
        this.scenario = scenario;
        List<Motion> motions = scenario.motions();
        SignatureScheme successor = votes.newest();
        List<Genesis.Member> members = new ArrayList<>();
        for (int i = 0; i < scenario.nodes(); i++) {
            Keys keys = new Keys(
                    signatures.recording(NamedKeys.signer(votes.members().getFirst(), "validator " + i)),
                    signatures.recording(NamedKeys.signer(successor, "validator " + i + " later")),
                    NamedKeys.signer(accounts, "account " + i));
            validators.add(keys);
            numbers.put(keys.first().publicKey(), i);
            numbers.put(keys.later().publicKey(), i);
            MemberKeys member = MemberKeys.of(i, accounts, keys.operator(), keys.first());
            memberKeys.add(member);
            if (!motions.contains(new Motion.Admit(i))) {
                members.add(MemberFiles.founder(
                        member.file(), new VotingPower(scenario.powers().get(i))));
            }
        }
        for (int node = scenario.nodes(); node < scenario.allNodes(); node++) {
            // No set has this key, so no check takes a vote for the full node's own. Its replica does not get the key.
            Signer unused = NamedKeys.signer(successor, "full node " + node);
            validators.add(new Keys(unused, unused, of(scenario.memberOf(node)).operator()));
        }
        this.genesis = new Genesis(
                        new ChainId(Sha256.hash(("simulation " + scenario.seed()).getBytes(StandardCharsets.UTF_8))),
                        "simulation",
                        true,
                        new BlockTime(GENESIS_MILLIS),
                        votes.id(),
                        Duration.ofMillis(scenario.chain().deltaMillis()),
                        Duration.ofMillis(scenario.chain().blockIntervalMillis()),
                        Duration.ofMillis(scenario.chain().epochMillis()),
                        new BlockLimits(ChainSettings.blockBytes(votes), MAX_BLOCK_TRANSACTIONS),
                        members)
                .withModules(modules);
    }

    Genesis genesis() {
        return genesis;
    }

    /** The votes that the consensus keys have signed. */
    SignatureLog signatures() {
        return signatures;
    }

    Keys of(int validator) {
        return validators.get(validator);
    }

    /** The keys of the member that runs a node. */
    MemberKeys member(int node) {
        return memberKeys.get(node);
    }

    /**
     * A founder that is never expelled, and is honest if any founder is. Its operator key sends the transactions that
     * must succeed.
     */
    MemberKeys steadyMember() {
        return member(IntStream.range(0, scenario.nodes())
                .filter(node -> scenario.isHonest(node) && !scenario.motions().contains(new Motion.Expel(node)))
                .findFirst()
                .orElse(0));
    }

    /** The key that names a validator's stake: the first owner key of its member. */
    PublicKey account(int validator) {
        return member(validator).owner().publicKey();
    }

    /** The validator with this key. Sets change, so an index in a set is not a validator's number. */
    int validator(PublicKey key) {
        return Optional.ofNullable(numbers.get(key))
                .orElseThrow(() -> new IllegalArgumentException("nobody holds the key " + key));
    }

    /** Whether the operator key on a node sent this transaction, to submit evidence or to change the set. */
    boolean isOfValidator(Transaction transaction) {
        return validators.stream()
                .anyMatch(keys -> keys.operator().publicKey().address().equals(transaction.sender()));
    }
}
