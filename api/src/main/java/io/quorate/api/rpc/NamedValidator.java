package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.Optional;

/** A validator in an RPC result. */
public record NamedValidator(
        @Doc("its index in the set") ValidatorIndex index,
        @Doc("its name, if it has one") Optional<String> name) {
    /** Its name, or its index if it has none. */
    public String label() {
        return name.orElse("#" + index.number());
    }
}
