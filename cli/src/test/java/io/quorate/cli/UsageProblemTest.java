package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageProblemTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    genesis show -dev.json             | write quorate genesis show [OPTIONS] --
                    kv put a -x                        | write quorate kv put [OPTIONS] -- KEY VALUE
                    kv put a hello world               | the arguments are KEY VALUE, so put one that has spaces in quotes
                    --validator=true                   | write --validator alone, or leave it out
                    --validator false                  | write --validator alone, or leave it out
                    --development-key alice            | such as --alice
                    --json status                      | write quorate status [OPTIONS]
                    --tmp status                       | write quorate status [OPTIONS]
                    --nmae status                      | did you mean --name?
                    kv --json get a                    | write quorate kv get [OPTIONS]
                    kv                                 | expected one of delete, get, list, put, watch
                    help kv put                        | write quorate kv put --help
                    kv list --limit 1,000              | is not a whole number in range, such as 1000
                    bench --rate fast                  | is not a number, such as 2.5
                    member new --name a --address a:1  | such as /dns4/node.example.org/tcp/30333
                    """)
    void aRefusalShowsAFormThatWorks(String line, String form) {
        CommandResult result = CommandResult.of(line.split(" "));

        assertThat(result.err()).contains(form).hasLineCount(1);
        assertThat(result.status()).isEqualTo(2);
    }
}
