package io.quorate.system.nightly.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The archive of examples/release-gate depends on its commit, and on nothing of the approver's Git or tools. */
class ReleaseArchiveTest {
    /** What honest approvers may have done in their home directory, which has the repository {@code clone}. */
    static final List<String> SETTINGS = List.of(
            "git config --global core.autocrlf true",
            "git config --global core.eol crlf",
            "git -C clone config tar.umask 077",
            "export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=core.autocrlf GIT_CONFIG_VALUE_0=true",
            "git config --file system core.autocrlf true; export GIT_CONFIG_SYSTEM=$PWD/system",
            "mkdir -p .config/git; echo '* text eol=crlf' > .config/git/attributes",
            "mkdir -p clone/.git/info; echo 'notes export-ignore' > clone/.git/info/attributes",
            "git config --global filter.large.smudge 'tr a-z A-Z'",
            "git config --global core.abbrev 20",
            "git -C clone replace $(git -C clone rev-parse HEAD:.quorate/pin) $(echo | git -C clone hash-object -w --stdin)",
            // Before version 2.38, Git ran this command by default.
            """
            git config --global tar.tar.gz.command 'gzip -cn'
            printf '#!/bin/sh\\nexec %s -1 "$@"\\n' "$(command -v gzip)" > bin/gzip; chmod +x bin/gzip""");

    private static final String ARCHIVE = "bash '"
            + Path.of("../..", "examples", "release-gate", "archive.sh").toAbsolutePath() + "' ";
    private static final String PLAIN = "git -C clone archive --format=tar.gz v1 | cksum";

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void commit() throws Exception {
        Programs.require("git", "apt-get install git");
        run("""
                git init -q origin
                cd origin
                mkdir .quorate
                seq 1000 | tee notes > .quorate/pin
                echo 'a pointer' > model
                echo '$Format:%h$' > version
                printf 'notes text\\nmodel filter=large\\nversion export-subst\\n' > .gitattributes
                git add .
                git -c user.name=Ann -c user.email=ann@example.org commit -qm 'Version 1'
                git -c user.name=Ann -c user.email=ann@example.org tag -m 'Version 1' v1
                git clone -q . ../clone
                """);
    }

    @ParameterizedTest
    @FieldSource("SETTINGS")
    void aSettingThatChangesTheOutputOfGitArchiveDoesNotChangeTheArchive(String setting) throws Exception {
        String both = PLAIN + "\n" + ARCHIVE + "clone v1 | cksum";
        List<String> before = run(both).lines().toList();

        List<String> after = run(setting + "\n" + both).lines().toList();

        assertThat(after.get(0)).as("git archive").isNotEqualTo(before.get(0));
        assertThat(after.get(1)).as("archive.sh").isEqualTo(before.get(1));
    }

    @Test
    void aRunnersShallowCheckoutGivesTheSameArchiveWithTheCommittedFiles() throws Exception {
        run("git clone -q --depth 1 --no-tags \"file://$PWD/origin\" runner\n"
                + ARCHIVE + "runner HEAD > runner.tar\n"
                + ARCHIVE + "clone v1 > approver.tar\n"
                + "mkdir unpacked\ntar -C unpacked -xf approver.tar\ndiff -r --exclude=.git origin unpacked");

        assertThat(directory.resolve("runner.tar")).hasSameBinaryContentAs(directory.resolve("approver.tar"));
    }

    private String run(String lines) throws IOException, InterruptedException {
        Programs.Ran ran = Shell.in(directory).run("export HOME=$PWD GIT_CONFIG_SYSTEM=/dev/null\n" + lines);
        assertThat(ran.status()).as("%s", ran).isZero();
        return ran.out();
    }
}
