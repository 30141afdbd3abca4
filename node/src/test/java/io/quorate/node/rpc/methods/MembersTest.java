package io.quorate.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.NamedValidator;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.Chains;
import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MembersTest {
    @Test
    void validatorIsIdentifiedByItsGenesisKeyRegardlessOfTheCurrentSet() {
        SetMembers members = new SetMembers(
                new ValidatorNames(Chains.load("local4"), epoch -> Optional.empty(), () -> key -> Optional.empty()));
        NamedValidator bob = new NamedValidator(new ValidatorIndex(7), Optional.of("bob"));
        NamedValidator dave = new NamedValidator(new ValidatorIndex(8), Optional.of("dave"));
        NamedValidator nameless = new NamedValidator(new ValidatorIndex(9), Optional.empty());

        assertThat(members.ownersOf(
                        Stream.of(DevelopmentKeys.BOB, DevelopmentKeys.EVE)
                                .map(keys -> keys.consensus().publicKey()),
                        List.of(bob, dave, nameless)))
                .containsExactly(bob);
    }
}
