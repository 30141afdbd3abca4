package io.quorate.node.rpc.methods;

import io.quorate.api.rpc.NamedValidator;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Names validators in results: by their index in the set, and by their name. */
record SetMembers(ValidatorNames names) {

    List<NamedValidator> all(ValidatorSet set, Predicate<ValidatorIndex> which) {
        return set.indexes().stream()
                .filter(which)
                .map(index -> one(set, index))
                .toList();
    }

    NamedValidator one(ValidatorSet set, ValidatorIndex index) {
        return new NamedValidator(index, name(set.get(index).key()));
    }

    /** The validator's name for messages; without a name, the first digits of its key. */
    String displayName(ValidatorSet set, ValidatorIndex index) {
        return names.of(set.get(index).key());
    }

    /** The validator's name, if it has one. */
    Optional<String> name(PublicKey key) {
        return names.find(key);
    }
}
