package io.quorate.cli.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalid operation is refused before any node is called. */
class SendCommandTest {
    @TempDir
    Path directory = Path.of("");

    private CommandResult send(String operations) throws IOException {
        Path file = Files.writeString(directory.resolve("operations.json"), operations);
        return CommandResult.of("send", file.toString(), "--rpc", "http://127.0.0.1:1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"operation":"registerInstance","instanceId":"a","colour":"red"}                | registerInstance has no parameter "colour"
            {"operation":"castVote","instanceId":"a","decision":"d","value":"v","nonce":"0"} | castVote has no parameter "nonce"
            {"operation":"openDecision","decision":"d","commitDeadlineMillis":5}            | openDecision has no parameter "commitDeadlineMillis"
            {"operation":"registerInstance"}                                                | an operation is missing the string "instanceId"
            {"instanceId":"a"}                                                              | an operation is missing the string "operation"
            {"operation":"openDecision","decision":"d","ballot":"secret"}                   | openDecision: "commitDeadlineMillis" is missing
            [1]                                                                             | an operation is missing the string "operation"
            "registerInstance"                                                              | an operation is missing the string "operation"
            {"operation":"registerInstance","instanceId":7}                                 | an operation is missing the string "instanceId"
            {"operation":"putValue","key":"k","value":"v","absent":"true"}                  | putValue: "absent" must be true or false, not "true"
            {"operation":"putValue","key":"k","value":"v","expected":null}                  | putValue: "expected" must be a string, not null
            {"operation":"castVote","instanceId":"a","decision":"d","value":"v","totalInstances":"3"} | castVote: "totalInstances" must be an integer, not "3"
            {"operation":"castVote","instanceId":"a","decision":"d","value":"v","totalInstances":3.5} | castVote: "totalInstances" must be an integer, not 3.5
            {"operation":"castVote","instanceId":"a","decision":"d","value":"v","totalInstances":4294967299} | castVote: "totalInstances" must be an integer, not 4294967299
            {"operation":"openDecision","decision":"d","instances":"a"}                     | openDecision: "instances" must be a list, not "a"
            {"operation":"openDecision","decision":"d","instances":["a",2]}                 | openDecision: "instances" must be a list of strings, not 2
            {"operation":"openDecision","decision":"d","quorum":"MAJORITY"}                 | openDecision: "quorum" cannot be "MAJORITY"
            {"operation":"commitBallot","instanceId":"a","decision":"d","commitment":"xy"}  | commitBallot: "commitment" must be hexadecimal, not "xy"
            {"operation":"fly"}                                                             | unknown operation "fly": expected one of registerInstance
            {"operation":"registerInstance","instanceId":"a","instanceId":"b"}              | is not valid JSON: Duplicate field 'instanceId'
            [{"operation":"pruneDecision","decision":"d","decision":"d"}]                   | is not valid JSON: Duplicate field 'decision'
            {"operation":"leave"                                                            | is not valid JSON
            {"operation":"pruneDecision","decision":"d"} {}                                 | is not valid JSON
            []                                                                              | contains no operations
            """)
    void anInvalidOperationIsReportedInOneLine(String operations, String message) throws IOException {
        CommandResult commandResult = send(operations);

        assertThat(commandResult.err().lines()).as(commandResult.toString()).hasSize(1);
        assertThat(commandResult.err()).contains(message);
        assertThat(commandResult.out()).isEmpty();
        assertThat(commandResult.status()).isEqualTo(2);
    }
}
