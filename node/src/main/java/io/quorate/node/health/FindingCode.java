package io.quorate.node.health;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The kinds of {@link Finding}, most important first. Their labels appear in RPC and in the metrics, so none may be
 * renamed. The comment of each is its meaning in findings.md, with links that begin at the root of the repository.
 */
public enum FindingCode {
    /// The validator signed conflicting votes, and is [jailed permanently](docs/concepts/validators.md#faults).
    /// Once it has left the set, remove `--validator` to go on as a full node.
    TOMBSTONED(Severity.CRITICAL, Fails.HEALTH, "This validator is jailed permanently"),
    /// The other members have [expelled](docs/operate/membership.md#expel-a-member) this node's member.
    EXPELLED(Severity.CRITICAL, Fails.HEALTH, "This validator's member was expelled"),
    /// The validator proposed an invalid block. In a later epoch, `quorate validator unjail` lets it return.
    JAILED(Severity.CRITICAL, Fails.HEALTH, "This validator is jailed"),
    /// Another node signs with this validator's key, so this one has stopped signing.
    SILENCED(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    /// The set names another key for this validator than the node has. Restore or [replace the
    /// key](docs/operate/recovery.md#the-consensus-key).
    WRONG_KEY(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    /// The [signer](docs/operate/signer.md#when-the-validator-is-silent) is unreachable, is slow, refuses, or
    /// serves another node.
    SIGNER(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    /// A write to the [disk](docs/operate/storage.md#a-stalled-disk) does not return.
    DISK_STALL(Severity.CRITICAL, Fails.BOTH, "This node's disk has stalled"),
    /// The node has been executing one block for longer than a view. The text names [the
    /// module](docs/reference/findings.md#a-faulty-module), the transaction and its member.
    STUCK(Severity.CRITICAL, Fails.NONE, "This node is stuck in a module"),
    /// The chain has begun an [upgrade](docs/operate/upgrade.md) that this node lacks.
    UPGRADE(Severity.CRITICAL, Fails.BOTH, "This node needs an upgrade"),
    /// No peer serves the next block, so the node needs a
    /// [snapshot](docs/operate/storage.md#starting-a-node-without-all-blocks).
    LEFT_BEHIND(Severity.CRITICAL, Fails.BOTH, "This node is left behind"),
    /// The node has the key of a validator that is in the set or about to join it, but was started without
    /// `--validator`. Add the option only if no other node votes with that key.
    VOTING_OFF(Severity.CRITICAL, Fails.BOTH, "This validator is not voting"),
    /// The node has no peer, and members or configured peers refuse it. The text gives their reason: for example,
    /// its node key belongs to no member, it is banned, or it has another chain or protocol version.
    REFUSED(Severity.CRITICAL, Fails.NONE, "Peers refuse this node"),
    /// No block becomes final, and the validators that vote or are connected have less than two thirds of the
    /// power. Either [the chain has halted](docs/reference/findings.md#a-halted-chain), or this node is cut off.
    NO_QUORUM(Severity.CRITICAL, Fails.BOTH, "No quorum is in reach of this node"),
    /// No block becomes final, although a quorum is present. The text says what the current view waits for.
    STALLED(Severity.CRITICAL, Fails.BOTH, "Finality has stalled"),
    /// The node cannot read a part of its [database](docs/operate/storage.md#a-damaged-database).
    DAMAGED(Severity.CRITICAL, Fails.HEALTH, "This node's database is damaged"),
    /// An [owner key lies beside the node](docs/reference/findings.md#an-owner-key-beside-the-node).
    OWNER_KEY(Severity.CRITICAL),
    /// The node is stopped, and its data is served read-only. `/ready` also gives this code during a shutdown.
    STOPPED(Severity.WARNING, Fails.BOTH, "This node is stopped"),
    /// Peers report later blocks, which have not begun to arrive.
    BEHIND(Severity.WARNING, Fails.BOTH, "This node is behind"),
    /// The node is receiving the blocks that it lacks.
    CATCHING_UP(Severity.WARNING, Fails.READY, "This node is catching up"),
    /// The node has not seen a new final block since it started.
    STARTING(Severity.WARNING, Fails.BOTH, "This node has just started"),
    /// The next block is more than five seconds later than the block interval allows.
    DELAYED(Severity.WARNING, Fails.NONE, "Finality is delayed"),
    /// Blocks become final, but [leave out](docs/reference/findings.md#blocks-that-leave-some-out) some leaders, or
    /// transactions that this node holds.
    STARVED(Severity.WARNING, Fails.NONE, "Finalizing blocks, but leaving some leaders or transactions out"),
    /// The node still runs with `--validator`, although the validator has [left the
    /// set](docs/operate/membership.md#let-a-validator-go).
    LEFT(Severity.WARNING, Fails.NONE, "This validator has left the set"),
    /// The node runs with `--validator`, but its member has not been
    /// [admitted](docs/operate/membership.md#admit-a-validator), has no stake, or has not asked to join.
    NOT_JOINED(Severity.WARNING, Fails.NONE, "This validator has not joined the set"),
    /// The chain names a key for the coming epochs that this node does not have.
    NEXT_KEY(Severity.WARNING, Fails.NONE, "This validator lacks its next key"),
    /// The node is stuck, and names a block that it lacks, by height or id, and the members that it has asked for
    /// it. *The public* stands for all peers that are neither members nor configured.
    LACKS_BLOCK(Severity.WARNING),
    /// The member's owner key is not in the setting `owner`, or this node's operator key was revoked.
    MEMBER(Severity.WARNING),
    /// Something has run out, or nearly so.
    EXHAUSTED(Severity.WARNING),
    /// Two nodes run with the validator's keys: both have proven its consensus key, or a second process keeps
    /// connecting with its node key. [Stop one of them](docs/operate/storage.md#the-signing-journal) before the
    /// validator is slashed. The validator's own node reports it too, once a reserved peer or a third of the power
    /// has told it.
    CLONE(Severity.WARNING),
    /// A validator was tombstoned or expelled, as the text says, and the remaining ones tolerate no Byzantine
    /// validator. The finding lasts until [a
    /// replacement](docs/operate/membership.md#replace-a-tombstoned-validator) is in the set. A chain that
    /// tolerated none before does not get it.
    TOLERANCE(Severity.WARNING),
    /// The validator was jailed, tombstoned or expelled, as the text says, and is in the set until the epoch ends.
    REMOVED(Severity.WARNING),
    /// An operator of this node has [banned the member](docs/operate/monitor.md#banning-a-member) for a time. A
    /// node never bans a member on its own.
    BANNED(Severity.WARNING),
    /// The validator's node does not have the consensus key that the chain names.
    PEER_KEY(Severity.WARNING),
    /// The validator's votes arrive by no route, and it is not connected. Have its operator start the node, or
    /// repair the network.
    MISSING(Severity.WARNING),
    /// The validator is connected, but does not vote. Have its operator run `quorate diagnose`.
    SILENT(Severity.WARNING),
    /// The validator sends far more signatures than the chain needs. This does not prove that it is faulty, because
    /// it may be forwarding messages that other nodes have signed.
    FLOODING(Severity.WARNING),
    /// The member's node sent [invalid content](docs/spec/network.md#faults) in the last minute, which an honest
    /// one never does.
    FAULTY(Severity.WARNING),
    /// The member used more than its [share](docs/spec/network.md#shares) of this node in the last minute, and was
    /// served more slowly. This can happen to an honest member while it sends very many transactions. A share of
    /// `gossip` means that its transactions arrive [faster than the chain takes
    /// them](docs/spec/network.md#the-gossip-of-a-member).
    THROTTLED(Severity.WARNING),
    /// The member's calls took too long.
    COSTLY(Severity.WARNING),
    /// The node's link to its peers has been full for most of the last ten seconds, or is slower than `--uplink`
    /// says. The finding gives the speed. See [Uplink](docs/operate/limits.md#uplink).
    UPLINK(Severity.WARNING),
    /// A quorum takes longer than 2 Delta to vote even for this validator's smallest blocks, in each of its last
    /// eight turns. Views then leave no time for a repair, and time out whenever the timer has not grown enough.
    /// See [Choose Delta](docs/operate/distant-sites.md#choose-delta).
    DELTA(Severity.WARNING),
    /// [A module](docs/reference/findings.md#a-faulty-module) is slow outside a block. Or, in the last ten minutes,
    /// one outlasted a view, caused an error of the JVM, or was running when the previous process ended.
    MODULE(Severity.WARNING),
    /// This validator delays the member's transactions.
    ISOLATED(Severity.WARNING),
    /// The validator's clock, or this machine's, differs from the clocks of most validators.
    CLOCK(Severity.WARNING),
    /// Something is [running out](docs/operate/monitor.md#what-runs-out).
    LOW(Severity.WARNING),
    /// The disk was stalled in the last ten minutes.
    DISK(Severity.WARNING),
    /// The [TLS certificate](docs/operate/rpc-access.md#tls) of the RPC port expires soon or is not valid, or the
    /// node cannot use its replacement.
    CERTIFICATE(Severity.WARNING),
    /// A module in force comes from a jar for Java 17, so a bug in it can halt the chain. Have the members [replace
    /// the jar](docs/operate/upgrade.md#jars-for-java-17). The finding raises no alert.
    UNMETERED(Severity.WARNING),
    /** Stands for the warnings of applications, each of which has its own {@linkplain Finding#label label}. */
    APPLICATION(Severity.WARNING),
    /// The chain has not begun, because the time of its genesis is in the future. The node refuses writes until
    /// then.
    GENESIS(Severity.INFO, Fails.READY, "The chain has not begun yet"),
    /// The validator has just started, and [checks that it may sign](docs/operate/storage.md#the-signing-journal).
    KEY_CHECK(Severity.INFO, Fails.READY, ""),
    /// The validator waits for the epoch in which it enters the set, returns to it, or gets its new key. It then
    /// votes by itself.
    JOINING(Severity.INFO),
    /// The validator has asked to leave, and is still in the set.
    LEAVING(Severity.INFO),
    /// A member or configured peer refuses this node, which is not cut off by that.
    DECLINED(Severity.INFO),
    /// The validator missed too many of its turns to propose a block. Once it runs again, it [regains its
    /// turns](docs/concepts/validators.md) over the following epochs.
    INACTIVE(Severity.INFO);

    private enum Severity {
        CRITICAL,
        WARNING,
        INFO
    }

    /** The probes that fail. Nothing fails {@code /live}, because a restart repairs none of these. */
    private enum Fails {
        NONE,
        HEALTH,
        READY,
        BOTH
    }

    private final Severity severity;
    private final Fails fails;
    private final String headline;

    FindingCode(Severity severity) {
        this(severity, Fails.NONE, "");
    }

    FindingCode(Severity severity, Fails fails, String headline) {
        this.severity = severity;
        this.fails = fails;
        this.headline = headline;
    }

    /** The codes that are labels too: all but {@link #APPLICATION}. */
    public static Set<FindingCode> ofPlatform() {
        return EnumSet.complementOf(EnumSet.of(APPLICATION));
    }

    /** The code as users see it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** One of {@code critical}, {@code warning} and {@code info}. */
    public String level() {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    /** Whether the operator need not act. */
    public boolean isInfo() {
        return severity == Severity.INFO;
    }

    boolean failsHealth() {
        return fails == Fails.HEALTH || fails == Fails.BOTH;
    }

    boolean failsReadiness() {
        return fails == Fails.READY || fails == Fails.BOTH;
    }

    /** Present if the finding describes the node as a whole. */
    Optional<String> headline() {
        return headline.isEmpty() ? Optional.empty() : Optional.of(headline);
    }

    /** A finding of this kind for which there is nothing to do. */
    public Finding found(String text) {
        return new Finding(this, text, Optional.empty());
    }

    Finding found(String text, String remedy) {
        return new Finding(this, text, Optional.of(remedy));
    }
}
