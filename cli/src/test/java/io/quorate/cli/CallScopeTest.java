package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.methods.MemberInstance;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** rpc-access.md, Tokens for modules. */
class CallScopeTest extends ProductionChainCommands {
    private CommandResult as(String token, String line) {
        String node = " --rpc=" + cluster.node("alice").rpcUrl() + " --rpc-token-file=" + directory.resolve(token);
        return CommandResult.of((line.replace('\'', '"') + node).split(" "));
    }

    @Test
    void theInstanceOfTheTokenSignsCallsOfItsModuleAndNothingElse() {
        assertThat(output("token create tally --scope call:counter --prefix day- --out DIR/tally"))
                .contains("(call:alice/tally:counter)");

        CommandResult called = as("tally", "call counter 'a'");

        assertThat(called.status()).as(called.toString()).isZero();
        MemberInstance instance = MemberInstance.find(
                        cluster.node("alice").node().blocks().state(), "alice/tally")
                .orElseThrow();
        assertThat(output("tx " + called.out().split("\\s+")[5]))
                .containsPattern("sender +" + instance.key().toHex());
        assertThat(instance.prefixes()).containsExactly("day-");
        assertThat(as("tally", "call kv {'put':{'key':'alice/day-1'}}").err()).contains("requires the scope call:kv");
        assertThat(as("tally", "call members {}").err()).contains("requires the scope call:members");
        assertThat(as("tally", "kv put day-1 x").err()).contains("requires the scope write:INSTANCE");

        output("instance revoke tally");
        assertThat(as("tally", "call counter 'a'").err()).contains("\"alice/tally\" is revoked");
    }

    @Test
    void theScopeCombinesWithWritesOfTheSameInstanceWhichAloneAllowNoCall() {
        output("token create till --scope write:till --prefix till- --out DIR/till");
        output("token create both --scope write:till,call:till:counter --out DIR/both");

        assertThat(as("till", "call counter 'b'").err()).contains("requires the scope call:MODULE");
        assertThat(as("both", "call counter 'b'").status()).isZero();
        assertThat(as("both", "kv put till-1 x").status()).isZero();
        assertThat(error("token create two --scope write:till,call:counter --out DIR/two"))
                .contains("only one instance");
    }

    @Test
    void theCallsOfATokenGoOnWithItsOtherPrefixes() {
        output("token create days --scope call:counter --prefix day- --out DIR/days");

        output("token create days --change --prefix day- --prefix night-");

        assertThat(MemberInstance.find(cluster.node("alice").node().blocks().state(), "alice/days"))
                .map(MemberInstance::prefixes)
                .contains(List.of("day-", "night-"));
        assertThat(as("days", "call counter 'c'").status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"governance", "staking", "slashing", "members", "kv", "quorum", "approvals"})
    void noTokenGetsAModuleThatGovernsOrHasScopesOfItsOwn(String module) {
        assertThat(error("token create wide --scope call:" + module + " --out DIR/wide"))
                .contains(module + " is part of Quorate");
    }
}
