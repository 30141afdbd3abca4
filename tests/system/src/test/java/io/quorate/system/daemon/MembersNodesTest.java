package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Machine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** membership.md: a member gets a second node, and one node serves two members. The chain has secret keys and tokens. */
class MembersNodesTest {
    private static final String AS_OWNER = " --owner-key owner/owner.json --passphrase-file owner-passphrase";

    @Test
    void aServiceKeepsItsNamesAtASecondNodeAndAtTheNodeOfAnotherMember(@TempDir Path directory) throws Exception {
        try (Machine old = new Machine(directory, "old");
                Machine successor = new Machine(directory, "successor");
                Machine second = new Machine(directory.resolve("old"), "second")) {
            for (Machine machine : List.of(old, successor)) {
                machine.succeed(
                        "member new --name " + machine.name() + " --owner-passphrase-file owner-passphrase --address "
                                + machine.address() + " --dir " + machine.file(""));
            }
            old.succeed("genesis new --name two --out genesis.json --member " + old.file("old.json") + "=1 --member "
                    + successor.file("successor.json") + " --block-interval 200ms");
            old.follow("cp genesis.json old.json ../successor");
            old.start(Map.of());
            successor.start(Map.of());
            old.awaitBlockAbove(1);
            Path secret = old.file("shop.token");
            String token = " --rpc-token-file " + secret;
            old.succeed("token create shop --scope write:shop --prefix orders --out " + secret);
            old.succeed("log append orders first --id 1" + token);
            Path exact = old.file("till.token");
            old.succeed("token create till --scope append:sales --out " + exact);
            String sale = "log append sales x --rpc-token-file " + exact;

            old.succeed("member new-node --member old.json --chain genesis.json --dir second");
            old.succeed("member add-key second/node-proof.json second/operator-proof.json" + AS_OWNER);
            second.start(Map.of());
            second.awaitBlockAbove(old.height());
            second.succeed("token create shop --scope write:shop --from " + secret);
            assertThat(second.succeed("log append orders two --id 2" + token)).contains("entry 2 to old/orders");
            second.succeed("token create till --scope append:sales --from " + exact);
            assertThat(second.succeed(sale)).contains("entry 1 to old/sales");
            String more = "token create till --change --scope append:sales,append:refunds";
            assertThat(second.run(more).err()).contains("nothing was changed", "first change the token at the node");
            old.succeed(more);
            second.awaitBlockAbove(old.height());
            second.succeed(more);
            second.succeed("log append refunds x --rpc-token-file " + exact);
            old.succeed("log share partners --writers successor --retention 1d");
            successor.awaitBlockAbove(old.height());
            Path depot = successor.file("depot.token");
            successor.succeed("token create depot --scope append:old/partners --out " + depot);
            assertThat(successor.succeed("log append old/partners x --rpc-token-file " + depot))
                    .contains("entry 1 to old/partners");
            List.of(second).forEach(Machine::close);

            assertThat(successor.run("instance register old/shop --delegate").err())
                    .contains("quorate member adopt");
            successor.succeed("member adopt --member old.json --config node.toml --out proof.json");
            old.follow("quorate member add-key " + successor.file("proof.json") + AS_OWNER, successor);
            List.of(old).forEach(Machine::close);
            successor.succeed("token create shop --scope write:old/shop --from " + secret);
            successor.succeed("token create till --scope append:old/till:sales --from " + exact);

            assertThat(successor.succeed(sale)).contains("entry 2 to old/sales");
            assertThat(successor.succeed("log append orders three --id 3" + token))
                    .contains("entry 3 to old/orders");
            assertThat(successor.succeed("log read orders --id 1" + token)).contains("first");
            assertThat(successor.succeed("log read old/orders --chain genesis.json" + token))
                    .contains("first", "two", "three");
            successor.succeed("kv put orders-seen 3" + token);
            assertThat(successor.succeed("kv get old/orders-seen")).contains("3");
            assertThat(successor.run("kv put successor/orders-seen 3" + token).err())
                    .contains("NOT_OWNER");
            successor.succeed("log share old/orders --retention 1d");
            successor.succeed("instance revoke old/shop");
            assertThat(successor.run("log append orders four" + token).err()).contains("is revoked");
        }
    }
}
