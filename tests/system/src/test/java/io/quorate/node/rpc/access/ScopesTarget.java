package io.quorate.node.rpc.access;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.system.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The scopes of a new token, separated by spaces. Some are stored in another form, which must not change them. */
public record ScopesTarget(Path scratch) implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        "admin",
                        "read relay submit",
                        "vote:a write:alice/b attest:@c",
                        "append:alice/b:@c call:alice/b:d")
                .map(scopes -> scopes.getBytes(UTF_8))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        List<String> scopes = List.of(new String(input, UTF_8).split(" ", -1));
        Optional<Rights> rights = decoded(() -> new Rights(Optional.empty(), Set.copyOf(scopes)));
        if (rights.isEmpty()) {
            return false;
        }
        require(rights.get().has(Scope.ADMIN) == scopes.contains("admin"), "no other scope makes an administrator");
        Token token = new Token("t", scopes, 0, Tokens.OPERATOR, Optional.empty(), Optional.empty(), Optional.empty());
        TokenDirectory directory = new TokenDirectory(scratch);
        directory.replace(new TokenDirectory.Stored(token, Optional.of(Tokens.hash("secret"))));
        directory.forEach(stored -> require(stored.token().equals(token), "a restart changes no token"));
        return true;
    }
}
