package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.AttemptState;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.StoredOpening;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.statements.VoterKey;
import io.quorate.modules.statements.VoterKeys;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * An attempt as one state has it: all that its verdict depends on, apart from the time. It reads the state of a key
 * only when that matters, so the state must not change while it is used. It checks no signature. Not thread-safe.
 */
public final class Attempt {
    /** The approvals that one key may give on one attempt. */
    public static final int MAX_APPROVALS = 3;

    /** The rejections and withdrawals that one key may give: one before its first approval, and one after each. */
    public static final int MAX_OPPOSITIONS = MAX_APPROVALS + 1;

    /** A rejection or withdrawal comes after the approval with its number. */
    private static final Comparator<StoredVote> ORDER = Comparator.<StoredVote>comparingInt(
                    stored -> stored.getVote().getNumber())
            .thenComparing(stored -> stored.getVote().getChoice() != Choice.APPROVE);

    private final StateReader tables;
    private final StoredOpening stored;
    private final AttemptState state;
    private final boolean underCurrentVersion;
    private final List<PolicyVersion> versions = new ArrayList<>();
    private final Map<VoterKey, List<KeyHolder>> holders = new TreeMap<>(VoterKeys::compare);
    private final List<VoterKey> listedKeys = new ArrayList<>();
    private final List<StoredVote> votes = new ArrayList<>();
    private final Map<VoterKey, Integer> voteIndexes = new TreeMap<>(VoterKeys::compare);
    private final Map<String, KeyState> keyStates = new LinkedHashMap<>();

    Attempt(StateReader tables, StoredOpening stored) {
        this(tables, stored, readVersion(tables, stored.getOpening().getVersion()));
    }

    /** @param version the one that the opening names */
    Attempt(StateReader tables, StoredOpening stored, PolicyVersion version) {
        this.tables = tables;
        this.stored = stored;
        Opening opening = stored.getOpening();
        AttemptId id = opening.getId();
        this.state = tables.getOrDefault(ApprovalTables.ATTEMPTS, ApprovalTables.keyOf(id));
        this.underCurrentVersion = tables.getOrDefault(
                        ApprovalTables.POLICIES, id.getName().getPolicy())
                .getCurrent()
                .equals(opening.getVersion());
        versions.add(version);
        if (opening.hasNextVersion()) {
            versions.add(PolicyVersion.charged(tables, opening.getNextVersion()));
        }
        for (KeyHolder person : versions.stream().flatMap(PolicyVersion::people).toList()) {
            for (VoterKey key : person.keys()) {
                List<KeyHolder> people = holders.computeIfAbsent(key, first -> new ArrayList<>());
                if (people.isEmpty()) {
                    listedKeys.add(key);
                }
                people.add(person);
            }
        }
        for (int index = 0; index < state.getVotes(); index++) {
            StoredVote vote = tables.getOrDefault(ApprovalTables.VOTES, ApprovalTables.keyOf(id, index));
            VoterKey key = PolicyKeys.signerOf(vote.getSigned());
            Formats.require(!voteIndexes.containsKey(key), "a key has two entries among the votes");
            voteIndexes.put(key, index);
            votes.add(vote);
        }
    }

    /** Reads an attempt; empty if it was never opened, or was pruned. */
    public static Optional<Attempt> find(StateReader tables, AttemptId id) {
        return tables.get(ApprovalTables.OPENINGS, ApprovalTables.keyOf(id)).map(stored -> new Attempt(tables, stored));
    }

    static Optional<Attempt> find(StateReader tables, Name name, int number) {
        return find(
                tables, AttemptId.newBuilder().setName(name).setNumber(number).build());
    }

    static Attempt require(StateReader tables, AttemptId id) {
        return find(tables, id)
                .orElseThrow(() ->
                        ApprovalFailures.NO_SUCH_ATTEMPT.reject(id.getName().getName(), id.getNumber()));
    }

    static PolicyVersion readVersion(StateReader tables, ByteString hash) {
        return PolicyVersion.charged(
                tables,
                tables.getOrDefault(ApprovalTables.VERSIONS, Formats.hex(hash)).getVersion());
    }

    public AttemptId id() {
        return opening().getId();
    }

    public Opening opening() {
        return stored.getOpening();
    }

    /** The number that the next statement of a key must have. The keys of one person share their numbers. */
    public int nextNumber(VoterKey key) {
        return lastStatementOfHolders(key).getNumber() + 1;
    }

    public StoredOpening stored() {
        return stored;
    }

    public AttemptState state() {
        return state;
    }

    public boolean isAmendment() {
        return opening().hasNextVersion();
    }

    public boolean isUnderCurrentVersion() {
        return underCurrentVersion;
    }

    /** The attempt's own version. */
    public PolicyVersion version() {
        return versions.getFirst();
    }

    /** The versions whose thresholds must be met: its own and, for an amendment, the next. */
    public List<PolicyVersion> versions() {
        return List.copyOf(versions);
    }

    /**
     * Who opened the attempt.
     *
     * @throws IllegalArgumentException in a forged state, if the version does not let that key open it
     */
    public KeyHolder opener() {
        return version()
                .opener(opening(), PolicyKeys.signerOf(stored.getSigned()))
                .orElseThrow(() ->
                        new IllegalArgumentException("the version does not list the key that opened the attempt"));
    }

    /** False for the requester, unless the version lets people vote on their own requests. */
    public boolean hasVote(KeyHolder person) {
        return isAmendment()
                || version().message().getRequesterVotes()
                || !person.name().equals(opening().getSigner());
    }

    /** The people who hold a key: at most one in each version. */
    public List<KeyHolder> holdersOf(VoterKey key) {
        return Collections.unmodifiableList(holders.getOrDefault(key, List.of()));
    }

    /** The last statement of each key that has voted, in the order in which they first did. */
    public List<StoredVote> votes() {
        return List.copyOf(votes);
    }

    /** The keys of the people, in the order in which the versions list them. */
    public Set<VoterKey> votingKeys() {
        return Collections.unmodifiableSet(new AbstractSet<VoterKey>() {
            @Override
            public Iterator<VoterKey> iterator() {
                return listedKeys.iterator();
            }

            @Override
            public int size() {
                return listedKeys.size();
            }

            @Override
            public boolean contains(Object key) {
                return key instanceof VoterKey && holders.containsKey(key);
            }
        });
    }

    /** The last statement of a key; one without fields if it has made none. */
    public StoredVote voteOf(VoterKey key) {
        int index = indexOf(key);
        return index < votes.size() ? votes.get(index) : StoredVote.getDefaultInstance();
    }

    /** The place of a key's entry in the table of votes, which is the next free one if it has none. */
    int indexOf(VoterKey key) {
        return voteIndexes.getOrDefault(key, votes.size());
    }

    /** The last statement by any key of the people who hold this one; one without fields if they have made none. */
    ApprovalsProto.Vote lastStatementOfHolders(VoterKey key) {
        return holdersOf(key).stream()
                .flatMap(person -> person.keys().stream())
                .map(this::voteOf)
                .max(ORDER)
                .orElse(StoredVote.getDefaultInstance())
                .getVote();
    }

    /** The key of a person's last statement; empty if there is none, or if that key was reported as stolen since. */
    Optional<VoterKey> keyOfStandingVote(KeyHolder person) {
        return person.keys().stream()
                .filter(voteIndexes::containsKey)
                .max(Comparator.comparing(this::voteOf, ORDER))
                .filter(key -> !isStolenSince(voteOf(key).getSigned(), person, key));
    }

    /** Whether a person's last statement has this choice, and its key was not reported as stolen since. */
    public boolean hasChosen(KeyHolder person, Choice choice) {
        return keyOfStandingVote(person)
                .filter(key -> voteOf(key).getVote().getChoice() == choice)
                .isPresent();
    }

    /** Whether the last statement of a key is the standing vote of a person who holds it. */
    public boolean stands(VoterKey key) {
        return holdersOf(key).stream()
                .anyMatch(person -> keyOfStandingVote(person).equals(Optional.of(key)));
    }

    /** Whether a key was reported as stolen after its last statement. */
    public boolean isStolenSinceVote(VoterKey key) {
        return holdersOf(key).stream()
                .anyMatch(person -> isStolenSince(voteOf(key).getSigned(), person, key));
    }

    /**
     * The name under which a key signs; empty if no version lists it for a person. An amendment may rename the holder
     * of a key. The old name applies, so that nobody signs under a name of their choice.
     */
    public Optional<KeyHolder> voter(VoterKey key) {
        return holdersOf(key).stream().findFirst();
    }

    /** Whether only an amendment's next version lists a key. Its opener has then chosen whose name the key bears. */
    public boolean isNewKey(VoterKey key) {
        return isAmendment()
                && version()
                        .holders()
                        .noneMatch(holder -> holder.keys().contains(key)
                                && holder.name()
                                        .equals(voter(key).map(KeyHolder::name).orElse("")));
    }

    boolean wasOpenedByStolenKey() {
        return isStolenSince(stored.getSigned(), opener(), PolicyKeys.signerOf(stored.getSigned()));
    }

    private boolean isStolenSince(Signed statement, KeyHolder holder, VoterKey key) {
        return stateOf(holder, key).getTheft() > statement.getRevocations();
    }

    /**
     * Whether a person's key is revoked under any of the versions, so that moving it to another member does not free
     * it.
     */
    public boolean isRevoked(VoterKey key) {
        return holdersOf(key).stream().anyMatch(holder -> stateOf(holder, key).getRevocation() != 0);
    }

    /** A key approves only while it has an opposition left, so that it can always take the approval back. */
    boolean hasApprovalLeft(VoterKey key) {
        return voteOf(key).getApprovals() < MAX_APPROVALS && voteOf(key).getOppositions() < MAX_OPPOSITIONS;
    }

    /**
     * Reads the state of every key in the versions, so that no later question can meet an entry that a receipt lacks.
     */
    void readKeyStates() {
        versions.stream()
                .flatMap(PolicyVersion::holders)
                .forEach(holder -> holder.keys().forEach(key -> stateOf(holder, key)));
    }

    private KeyState stateOf(KeyHolder holder, VoterKey key) {
        return keyStates.computeIfAbsent(
                ApprovalTables.keyOf(id().getName().getPolicy(), holder.member(), key),
                entry -> tables.getOrDefault(ApprovalTables.KEYS, entry));
    }
}
