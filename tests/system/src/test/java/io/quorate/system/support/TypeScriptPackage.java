package io.quorate.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** The TypeScript client and the dashboard's scripts, in a copy of the repository that has no Java. */
public final class TypeScriptPackage {
    private final Shell shell;

    public TypeScriptPackage(Path directory) throws IOException, InterruptedException {
        Programs.require("npm", "install Node.js 26 or newer");
        shell = Shell.in(directory);
        run(
                "(cd '" + Path.of("../..").toAbsolutePath() + "' && tar -c"
                        + " --exclude=sdk/typescript/{node_modules,build,dist}"
                        + " {node,apps/*/plugin}/src/main/resources apps/*/core/src/main/proto apps/approvals/docs"
                        + " dist/src/apps/resources/META-INF/quorate/chain-ids.properties sdk/input-cases.json"
                        + " tests/simulation/src/test/resources/verify"
                        + " sdk/typescript tests/client-benchmark docs config/chains */src/main/proto .editorconfig LICENSE) | tar -x");
    }

    /** A shell at the top of the copy. */
    public Shell shell() {
        return shell;
    }

    /** Runs a script of the package that has tests, and returns its output. None of them may be skipped. */
    public String runTests(String environment, String script) throws IOException, InterruptedException {
        String out = run(environment + " npm --prefix sdk/typescript run " + script);
        assertThat(out).containsPattern("pass [1-9]").contains("skipped 0");
        return out;
    }

    /** Runs a line that must succeed, and returns its output. */
    public String run(String line) throws IOException, InterruptedException {
        Programs.Ran ran = shell.run(line);
        assertThat(ran.status()).as("%s: %s", line, ran).isZero();
        return ran.out();
    }
}
