package io.quorate.node.health;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Optional;

/**
 * What the settings, the keystore and the chain each say on whether this node votes.
 *
 * @param enabled whether the node was started with {@code --validator}
 * @param keys the consensus keys that it can vote with, or could if it were enabled
 * @param account the account that it votes for, if the chain has one
 * @param left whether that account's owner has asked to leave the set, so that only a proposal lets it return
 */
public record OwnValidator(boolean enabled, List<PublicKey> keys, Optional<ValidatorAccount> account, boolean left) {
    /** A node that is not meant to vote, such as a member's full node or sentry. */
    public static final OwnValidator NONE = new OwnValidator(false, List.of(), Optional.empty(), false);

    public OwnValidator {
        keys = List.copyOf(keys);
    }

    /**
     * Finds the account by the consensus keys, or else by the operator key. A node that is not enabled has an account
     * only if it stores a key that the account still uses.
     */
    public static OwnValidator read(ReadableState state, boolean enabled, List<PublicKey> keys, PublicKey operator) {
        ChainQueries queries = new ChainQueries(state);
        Optional<ValidatorAccount> account =
                keys.stream().flatMap(key -> queries.validatorOf(key).stream()).findFirst();
        boolean inUse = account.flatMap(ValidatorAccount::keys)
                .filter(named -> keys.contains(named.current()) || keys.contains(named.forNextSet()))
                .isPresent();
        if (!enabled && !inUse) {
            return NONE;
        }
        if (account.isEmpty()) {
            account = queries.validator(queries.accountOf(operator));
        }
        boolean left = account.flatMap(known -> new Members(state).ofAccount(known.account()))
                .filter(Member::getLeft)
                .isPresent();
        return new OwnValidator(enabled, keys, account, left);
    }

    /** The consensus keys that the chain names for the account. */
    Optional<ValidatorAccount.Keys> registered() {
        return account.flatMap(ValidatorAccount::keys);
    }

    boolean isRegisteredWith(PublicKey key) {
        return registered().filter(named -> named.current().equals(key)).isPresent();
    }

    ValidatorStatus status() {
        return account.map(ValidatorAccount::status).orElse(ValidatorStatus.OUT);
    }
}
