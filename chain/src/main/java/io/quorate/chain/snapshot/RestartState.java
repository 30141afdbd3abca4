package io.quorate.chain.snapshot;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.StakingRules;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.store.TableKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.types.Genesis;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the first state of a restarted chain from the last state of the old one: see chain-restart.md, What a
 * restart keeps. Apply {@link #inherit} to an empty state for all old entries, in parts of any size, then
 * {@link #seatValidators}. {@link DerivedEntries} completes the result. Stateless and thread-safe.
 */
public final class RestartState {
    private static final List<Space> INHERITED =
            Stream.of(Space.values()).filter(RestartState::isInherited).toList();

    private RestartState() {}

    /** Adds those of some old entries that the new chain keeps. */
    public static StateChanges inherit(ReadableState state, List<StateEntry> old) {
        Overlay overlay = new Overlay(state);
        for (StateEntry entry : old) {
            // The new genesis has the parameters and modules in force. Proposals and upgrades were for the old
            // validators.
            if (INHERITED.stream().anyMatch(space -> space.isOf(entry.key()))
                    && !TableKeys.isOf(Governance.MODULE, entry.key())) {
                overlay.put(entry.key(), entry.value());
            }
        }
        return new StateChanges(overlay.changes());
    }

    /**
     * Adds the validators of the new genesis to the inherited members. One with a new name becomes a member. A member
     * file with a known name replaces that member's owner, operator and node keys.
     *
     * @throws IllegalArgumentException if a validator conflicts with the inherited members
     */
    public static StateChanges seatValidators(ReadableState state, Genesis genesis) {
        Overlay overlay = new Overlay(state);
        for (Genesis.Member founder : genesis.members()) {
            try {
                enrol(overlay, founder, genesis.development());
            } catch (RejectedException e) {
                throw new IllegalArgumentException(founder.name() + ": " + e.getMessage(), e);
            }
        }
        StakingRules.seatValidators(overlay, genesis);
        return new StateChanges(overlay.changes());
    }

    private static void enrol(Overlay state, Genesis.Member founder, boolean development) {
        Members members = new Members(state);
        MemberRegistry registry = new MemberRegistry(state, event -> {});
        Optional<MemberFile> file = MemberFiles.of(founder);
        if (members.find(founder.name()).isEmpty()) {
            if (!file.map(given -> MemberFiles.owner(given).equals(founder.account()))
                    .orElse(development)) {
                throw new IllegalArgumentException(
                        founder.name() + " is a new member, and needs a member file whose owner key is its account");
            }
            registry.found(founder);
            return;
        }
        Member member = members.require(founder.name());
        if (!Members.key(member.getAccount()).equals(founder.account())) {
            throw new IllegalArgumentException(founder.name() + " is the name of a member with another account");
        }
        registry.setLeft(founder.name(), false);
        file.ifPresent(given -> replaceKeys(members, registry, member, given));
    }

    /** Instance keys stay: they are not in a member file, and the new owner can revoke them. */
    private static void replaceKeys(Members members, MemberRegistry registry, Member member, MemberFile file) {
        String name = member.getName();
        if (!Members.key(member.getOwner()).equals(MemberFiles.owner(file))) {
            registry.recoverOwner(name, MemberFiles.owner(file), false);
        }
        for (Role role : List.of(Role.OPERATOR, Role.NODE)) {
            List<PublicKey> wanted = MemberFiles.keys(file, role).stream()
                    .map(PublicKey::address)
                    .toList();
            List<PublicKey> present = members.keysOf(members.require(name)).stream()
                    .filter(key -> key.has(role) && !key.has(Role.OWNER))
                    .map(Sender::address)
                    .toList();
            present.stream().filter(key -> !wanted.contains(key)).forEach(key -> registry.revokeKey(name, key));
            wanted.stream().filter(key -> !present.contains(key)).forEach(key -> registry.addKey(name, role, key));
        }
        registry.setAddresses(name, file.getAddressesList());
    }

    /** There is no default, so that the author of a new space must decide. */
    private static boolean isInherited(Space space) {
        return switch (space) {
            case TABLE, TABLE_INDEX -> true;
            // The record of executed transactions is inherited. Otherwise the new chain could prove that a transaction
            // never executed, although its state contains that transaction's effect.
            case EXECUTED, WINDOW, WINDOW_BOUNDS -> true;
            // With its old stake, a validator that was left out could join again unasked.
            case ACTIVATION, ACTIVATION_BOUNDS, CONSENSUS_KEY, STAKE_TOTALS, VALIDATOR -> false;
            // These entries refer to epochs of the old chain, and the new chain numbers its epochs from the beginning.
            case COLLUDERS, EPOCH, EPOCH_BOUNDS, EQUIVOCATORS, INVALID_PROPOSERS, MEMBERS, PRODUCTION, SLASH -> false;
            // These are derived.
            case KNOWN_TRANSACTION, STAKE_ORDER, TREE_PAGE -> false;
        };
    }
}
