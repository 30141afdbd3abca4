package io.quorate.chain;

import static io.quorate.chain.MemberChain.OK;
import static io.quorate.chain.MemberChain.operator;
import static io.quorate.chain.MemberChain.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.Members;
import io.quorate.chain.store.TableKeys;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A sender is read once for many transactions, and no outcome depends on that. */
class SenderReadsTest {
    private final MemberChain chain = new MemberChain();
    private final List<StateKey> read = new ArrayList<>();

    private final MerkleState watched = new MerkleState() {
        @Override
        public Optional<byte[]> get(StateKey key) {
            read.add(key);
            return chain.state().get(key);
        }

        @Override
        public <T> T readTree(Function<TreeNode, T> reader) {
            return chain.state().readTree(reader);
        }
    };

    private final List<Transaction> ofOneSender = IntStream.range(0, 10)
            .mapToObj(at -> chain.transaction("b operator", write("b/" + at)))
            .toList();

    private void assertSenderWasReadOnce() {
        assertThat(read)
                .filteredOn(key -> TableKeys.isOf(Members.MODULE, key))
                .map(key -> TableKeys.path(key).orElseThrow())
                .containsExactlyInAnyOrder(
                        "members/keys/" + operator("b").toHex(), "members/members/b", "members/balances/b");
    }

    @Test
    void aValidatorReadsEachSenderOnceABlock() {
        assertThat(chain.ledger().execute(watched, chain.context(chain.time()), ofOneSender))
                .isInstanceOf(Execution.class);

        assertSenderWasReadOnce();
    }

    @Test
    void aLeaderReadsEachSenderOnceABlock() {
        assertThat(chain.ledger().propose(watched, chain.context(chain.time()), ofOneSender, () -> Long.MAX_VALUE))
                .isInstanceOf(Execution.class);

        assertSenderWasReadOnce();
    }

    @Test
    void theChecksOnOneStateReadEachSenderOnce() {
        Checks checks = chain.ledger().checks(watched);

        for (Transaction transaction : ofOneSender) {
            assertThat(checks.checkInclusion(chain.time(), transaction)).isEmpty();
            assertThat(checks.share(transaction)).contains(new Share("b", Share.Kind.GENERAL));
            assertThat(checks.checkAdmission(chain.time(), transaction)).isEmpty();
        }
        assertSenderWasReadOnce();
    }

    @Test
    void aKeyThatIsRevokedBetweenTwoOfItsTransactionsFailsTheSecond() {
        chain.send("b operator", chain.register("b/ci", "ci", "builds/"));

        assertThat(chain.block(
                        chain.transaction("ci", write("b/builds/1")),
                        chain.transaction("b operator", InstanceKeyRules.revoke("b/ci")),
                        chain.transaction("ci", write("b/builds/2")),
                        chain.transaction("b operator", write("b/x"))))
                .map(MemberChain::code)
                .containsExactly(OK, OK, "KEY_REVOKED", OK);
    }
}
