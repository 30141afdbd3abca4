package io.quorate.node.rpc.jwt;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** sign-in.md, Issuers. */
class IssuersFileTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            url = 'https://a.invalid'                                        | begin each issuer with a line [NAME]
            [a];url = 'https://a.invalid'                                    | set audience
            [a];audience = 'q'                                               | set url
            [a];url = 'http://a.invalid';audience = 'q'                      | only from an https:// url
            [a];url = 'a';audience = 'q';keys = 'http://a.invalid/keys'      | set keys to a file
            [a];url = 'a';audiences = 'q'                                    | unknown key
            [a];url = 'a';audience = ['q']                                   | one text in quotes
            [a                                                               | not valid TOML
            """)
    void anErrorInTheFileOfIssuersSaysWhatToDo(String lines, String advice) throws IOException {
        Path file = Files.writeString(directory.resolve("bad.toml"), lines.replace(';', '\n'));

        assertThatThrownBy(() -> IssuersFile.read(file)).hasMessageContaining(advice);
    }
}
