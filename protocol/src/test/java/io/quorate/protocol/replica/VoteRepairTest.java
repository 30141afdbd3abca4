package io.quorate.protocol.replica;

import static io.quorate.protocol.replica.Solo.nullifies;
import static io.quorate.protocol.replica.Solo.round;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** network.md, Gossip: a vote that a status lacks arrives a few times, however large the set is. */
class VoteRepairTest {
    private static final int SIZE = 20;
    private static final int ASKER = SIZE - 1;
    private static final int[] VOTERS = {1, 2, 3, 4, 5};

    private final TestChain chain = new TestChain(
            Duration.ofHours(1), LongStream.generate(() -> 1).limit(SIZE).toArray());

    private Solo holderOfTheVotes(int index) {
        return new Solo(chain, index)
                .start()
                .votes(nullifies(1), VOTERS)
                .fire(Timer.Tick.class)
                .fire(Timer.Tick.class);
    }

    /** Returns the authors of the votes in the answer to a status without votes. */
    private static List<Integer> answer(Solo holder, int connectedValidators) {
        BitSet connected = new BitSet();
        connected.set(SIZE - connectedValidators, SIZE);
        holder.sent.clear();
        Status status = new Status(round(1), Height.ZERO, Round.GENESIS, List.of(), Signers.of(SIZE, connected));
        return holder.from(ASKER, new Message.StatusMessage(status)).sent(Message.VoteMessage.class).stream()
                .map(message -> message.vote().validator().number())
                .toList();
    }

    @Test
    void ofTenHoldersInASetOfTwentyTwoSendEachVote() {
        List<Integer> copies = IntStream.range(6, 16)
                .boxed()
                .flatMap(holder -> answer(holderOfTheVotes(holder), SIZE).stream())
                .toList();

        assertThat(copies).containsExactlyInAnyOrder(1, 1, 2, 2, 3, 3, 4, 4, 5, 5);
    }

    @Test
    void theOnlyHolderSendsEveryVoteInTheEnd() {
        Solo holder = holderOfTheVotes(0);
        List<Integer> copies = new ArrayList<>();
        for (int status = 0; status < SIZE / 4; status++) {
            copies.addAll(answer(holder, SIZE));
        }

        assertThat(copies).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    }

    @Test
    void aPeerWithFewConnectionsGetsAllVotesAtOnce() {
        assertThat(answer(holderOfTheVotes(0), 4)).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    }

    @Test
    void aValidatorAlwaysSendsItsOwnVote() {
        Solo holder = new Solo(chain, (chain.leader(1) + 1) % ASKER).start().fire(Timer.Leader.class);
        holder.fire(Timer.Tick.class).fire(Timer.Tick.class);
        assertThat(holder.cast()).contains(nullifies(1));

        for (int status = 0; status < SIZE / 4; status++) {
            assertThat(answer(holder, SIZE)).containsExactly(holder.self);
        }
    }

    @Test
    void requestedVotesCountAgainstTheQuota() {
        Solo holder = holderOfTheVotes(0);
        holder.sent.clear();
        for (int request = 0; request < Solo.ANSWERS_AT_ONCE; request++) {
            holder.from(ASKER, new Message.VoteRequest(round(1)));
        }

        // One peer may take half of the burst of 8 MiB, and overdraw it by one answer.
        assertThat(holder.sent(Message.VoteMessage.class).stream()
                        .mapToLong(MessageSize::of)
                        .sum())
                .isCloseTo(4L << 20, within(2_000L));
    }

    @Test
    void aCopyOfAVoteReachesTheReplicaWithoutASecondSignatureCheck() {
        HashScheme votes = new HashScheme();
        Solo solo = new Solo(chain, 0, 400, votes).start();
        Vote vote = chain.vote(1, nullifies(1));
        Vote forged = new Vote(
                vote.subject(), vote.validator(), chain.vote(2, nullifies(1)).signature());
        int before = votes.checks;

        Input[] inputs = solo.ingress(vote, vote, vote, forged);

        assertThat(votes.checks - before).isEqualTo(2);
        assertThat(((Input.Received) inputs[2]).content()).isInstanceOf(Input.Content.NewVote.class);
        assertThat(inputs[3]).isInstanceOf(Input.InvalidMessage.class);
    }
}
