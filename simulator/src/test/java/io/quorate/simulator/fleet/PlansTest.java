package io.quorate.simulator.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.types.MessageKind;
import io.quorate.simulator.plan.Field;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.ScenarioException;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The text of plans (attack-plans.md), and the plans that are drawn at random. */
class PlansTest {
    private final RandomPlans random = new RandomPlans(SeededRandom.of(1, "plans"));

    @Test
    void everyPlanIsReadBackFromItsText() {
        Plan plan = random.plan();
        for (int i = 0; i < 500; i++) {
            plan = random.changed(plan, random.plan());

            assertThat(Plan.parse(plan.toString())).isEqualTo(plan);
        }
    }

    @Test
    void randomRulesHaveEveryActionAndChangeEveryField() {
        RandomPlans unaided = new RandomPlans(SeededRandom.of(1, "rules"), List.of());
        List<Rule> rules = Stream.generate(unaided::rules)
                .limit(15_000)
                .flatMap(List::stream)
                .toList();

        assertThat(rules.stream().map(Rule::action).distinct()).containsExactlyInAnyOrder(Rule.Action.values());
        assertThat(rules.stream()
                        .flatMap(rule -> rule.variants().stream())
                        .flatMap(List::stream)
                        .map(Rule.Change::field)
                        .distinct())
                .containsAll(Stream.of(MessageKind.values())
                        .flatMap(kind -> Field.of(kind).stream())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            withhold own proposal to successor    | It withholds every proposal of its own from the validator that leads after it.
            delay vote within 90ms in other-views | In the views of others, it gives every vote to all validators only within 90 ms.
            abstain from nullify in own-views     | In its own views, it abstains from every nullify.
            reconnect to leader on view           | It reconnects to the leader of the view, whenever it enters a view.
            """)
    void aRuleIsPrintedAsASentence(String rule, String sentence) {
        assertThat(Rule.parse(rule).describe()).isEqualTo(sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drop vote                          | found "drop" in place of one of withhold, delay, repeat, change, send, reconnect, abstain
            send vote                          | found the end of the line in place of "on"
            withhold vote after 5ms            | found "after" in place of the end of the line
            delay vote                         | a delay needs a time, such as "after 300ms" or "within 300ms"
            delay vote after 5                 | found "5" in place of a number from 1ms to 60000ms
            change message with view next      | to change a field, name one kind of message, such as proposal
            change range-request with to next  | found "to" in place of one of from, count
            change vote with signature next    | found "next" in place of one of forged
            withhold old vote                  | only the message that a rule sends can be "old"
            abstain from status                | a validator can abstain only from a vote, notarize, nullify or finalize
            set sync-ms 5; set fetch-ms 5      | only one step can be slow, and an earlier line names another
            set delay-ms 63                    | found "63" in place of a number from 1 to 62
            """)
    void anErrorNamesTheLineAndWhatWouldBeRight(String line, String error) {
        assertThatThrownBy(() -> Plan.parse("# A comment.\n" + line))
                .isInstanceOf(ScenarioException.class)
                .hasMessage("line 2: " + error);
    }
}
