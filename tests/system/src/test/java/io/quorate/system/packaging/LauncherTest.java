package io.quorate.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the script {@code scripts/quorate} does before it starts Java. A fake Java prints its arguments. */
class LauncherTest {

    @TempDir
    private Path home = Path.of("");

    /** Lines that are put before the scripts, to select their shell and their programs. */
    private String preamble = "";

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        installScript("quorate");
        Files.copy(
                Path.of("../..", "config", "jvm.options"),
                Files.createDirectory(bin.resolveSibling("config")).resolve("jvm.options"));
        Files.createFile(home.resolve("dist-1.jar"));
        Path java = Files.createDirectories(home.resolve("java"));
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        Files.createDirectory(java.resolve("bin"));
        fakeJava("echo \"$@\"");
    }

    private void installScript(String name) throws IOException {
        Path script = home.resolve("bin").resolve(name);
        Files.writeString(script, preamble + Files.readString(Path.of("../..", "scripts", name)));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void program(Path file, String line) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + line + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Its first run for a node answers as {@code LaunchOptions} does, and keeps its arguments and environment in a file. */
    private void fakeJava(String line) throws IOException {
        program(
                home.resolve("java/bin/java"),
                "case $* in *LaunchOptions*) { echo \"$@\"; env; } >${0%/*}/asked;"
                        + " printf '[quick-compiler]\\n-Xmx3000m\\n'; exit ;; esac\n" + line);
    }

    private Programs.Ran launch(String word) throws IOException, InterruptedException {
        String java = "JAVA_HOME=" + home.resolve("java");
        String quorate = home.resolve("bin").resolve("quorate").toString();
        return Programs.run(home, "", List.of("/usr/bin/env", "-u", "QUORATE_JAVA_OPTS", java, quorate, word));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "help", "--version", "-V", "status"})
    void shortCommandsGetTheOptionsOfAClient(String word) throws Exception {
        Programs.Ran ran = launch(word);

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).contains("-Xmx256m").endsWith("io.quorate.dist.Main " + word + "\n");
    }

    /** Java would end with a long error about any of its classes. */
    @Test
    void aLimitThatIsTooLowForANodeIsNamed() throws Exception {
        String quorate = home.resolve("bin").resolve("quorate").toString();
        Programs.Ran ran = Programs.run(
                home,
                "",
                List.of(
                        "/usr/bin/env",
                        "JAVA_HOME=" + home.resolve("java"),
                        "bash",
                        "-c",
                        "ulimit -n 40 && exec " + quorate + " --alice"));

        assertThat(ran.out()).isEmpty();
        assertThat(ran.err())
                .isEqualTo(
                        "quorate: the limit for open files is 40, and a node needs 1024: raise it with ulimit -n, or with"
                                + " LimitNOFILE in a systemd unit\n");
    }

    @Test
    void aNodeStartsWithTheOptionsInTheFile() throws Exception {
        Files.writeString(home.resolve("config/jvm.options"), "[server]\n# -Dno\n-Dyes\n[client]\n-Dno\n[all]\n-Dall");

        Programs.Ran ran = launch("--alice");

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).startsWith("-Dall -Dyes -Xmx3000m -cp ").endsWith("io.quorate.dist.Main --alice\n");
    }

    /** Java would run the archive's old classes if the new jar also had the same size. */
    @Test
    void aClassArchiveIsUsedUntilTheJarIsReplacedEvenByOneWithTheSameTime() throws Exception {
        Path jar = Files.setLastModifiedTime(home.resolve("dist-1.jar"), FileTime.from(Instant.EPOCH));
        Files.writeString(home.resolve("classes-25.0.1.jsa"), "classes");
        assertThat(launch("node").out()).contains("SharedArchiveFile");

        Files.setLastModifiedTime(Files.writeString(jar, "another build"), FileTime.from(Instant.EPOCH));
        assertThat(launch("node").out()).doesNotContain("SharedArchiveFile");
    }

    @Test
    void theFirstNodeOfABuildCreatesTheClassArchiveAndAShortCommandDoesNot() throws Exception {
        program(
                home.resolve("bin/class-archive"),
                "cd ${0%/*}/.. && echo run >>runs && echo classes >classes-25.0.1.jsa");

        assertThat(launchAndAwaitArchive("status")).contains("Main status");
        assertThat(home.resolve("runs")).doesNotExist();
        assertThat(launchAndAwaitArchive("node")).contains("Main node");
        for (String word : List.of("node", "devnet", "status")) {
            assertThat(launchAndAwaitArchive(word)).contains("SharedArchiveFile");
        }
        assertThat(Files.readAllLines(home.resolve("runs"))).hasSize(1);
    }

    @Test
    void aNodeRunsWithoutAClassArchiveThatCannotBeCreatedAndTheNextDoesNotTryAgain() throws Exception {
        program(home.resolve("bin/class-archive"), "echo run >>${0%/*}/../runs; exit 1");

        assertThat(List.of(launchAndAwaitArchive("node"), launchAndAwaitArchive("node")))
                .allSatisfy(out -> assertThat(out).endsWith("Main node\n").doesNotContain("SharedArchiveFile"));
        assertThat(Files.readAllLines(home.resolve("runs"))).hasSize(1);
    }

    /** The script ends only when it gets the line that is written after the launcher has ended. */
    @Test
    void noNodeWaitsForTheClassArchiveAndOnlyOneCreatesIt() throws Exception {
        program(home.resolve("bin/class-archive"), "cd ${0%/*}/.. && cat pipe >>runs");

        Programs.Ran ran =
                shell("cd ${0%/*}/.. && mkfifo pipe && $0 node && $0 node && echo run >pipe && flock . cat runs");

        assertThat(ran.out()).endsWith("Main node\nrun\n");
    }

    /** The launcher's job holds a lock on the installation. */
    private String launchAndAwaitArchive(String word) throws IOException, InterruptedException {
        return shell("$0 " + word + " && flock ${0%/*}/.. true").out();
    }

    @Test
    void theClassArchiveOfThePackageIsCreatedWithoutANode() throws Exception {
        installScript("class-archive");
        fakeJava("echo \"$@\" >&2");

        assertThat(shell("${0%/*}/class-archive").err())
                .contains("-Xshare:dump", "lib/classes.list")
                .doesNotContain("Main devnet", "Main node");
    }

    @Test
    void unpackedLibrariesAreUsedUntilTheJarIsReplaced() throws Exception {
        assertThat(launch("node").out()).doesNotContain("useExternalLib");

        Path libraries = Files.createDirectory(home.resolve("native")).toRealPath();
        assertThat(launch("node").out()).contains("-Djava.library.path=" + libraries, "useExternalLib=true");

        Files.writeString(home.resolve("dist-1.jar"), "another build");
        assertThat(launch("node").out()).doesNotContain("library.path=/", "useExternalLib");
    }

    /** The fake Java runs until the launcher's job has either begun to wait, or run the script. */
    @Test
    void theClassArchiveIsNotCreatedWhileADevnetStarts() throws Exception {
        program(home.resolve("bin/class-archive"), "echo archived >>" + home + "/events");
        program(
                Files.createDirectory(home.resolve("tools")).resolve("sleep"),
                "echo waiting >>" + home + "/events; exec /bin/sleep 0.1");
        fakeJava("until [ -s " + home + "/events ]; do :; done; echo ended >>" + home + "/events");

        shell("PATH=" + home + "/tools:$PATH $0 devnet && flock ${0%/*}/.. true");

        assertThat(Files.readAllLines(home.resolve("events")))
                .startsWith("waiting")
                .endsWith("archived")
                .containsOnlyOnce("archived");
    }

    /**
     * Creates a source tree, and a fake Maven that creates the files of a build.
     *
     * @param maven shell command that the fake Maven runs
     */
    private Path sources(String maven) throws IOException {
        Path tree = home.resolve("tree");
        Path source = Files.createDirectories(tree.resolve("node/src/main")).resolve("Node.java");
        Files.createFile(source);
        Files.createFile(tree.resolve("pom.xml"));
        Path scripts = Files.createDirectory(tree.resolve("scripts"));
        Files.copy(home.resolve("bin/quorate"), scripts.resolve("quorate"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(
                Path.of("../..", "config", "jvm.options"),
                Files.createDirectory(scripts.resolveSibling("config")).resolve("jvm.options"));
        program(home.resolve("java/bin/javac"), "exit 0");
        program(Files.createDirectory(home.resolve("tools")).resolve("mvn"), maven);
        return source;
    }

    private Programs.Ran launchFromSources(String word) throws IOException, InterruptedException {
        String path = "PATH=" + home.resolve("tools") + ":" + System.getenv("PATH");
        String java = "JAVA_HOME=" + home.resolve("java");
        return Programs.run(
                home, "", List.of("/usr/bin/env", path, java, home.resolve("tree/scripts/quorate") + "", word));
    }

    @Test
    void theSourcesAreBuiltIfTheJarIsMissingOrOutdated() throws Exception {
        Path source = sources("mkdir -p dist/target/lib && touch dist/target/dist-1.jar && echo \"$@\""
                + " && echo '[INFO] Building node 1   [2/3]'");

        Programs.Ran first = launchFromSources("status");
        Programs.Ran again = launchFromSources("status");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
        Programs.Ran edited = launchFromSources("status");

        assertThat(List.of(first, edited)).allSatisfy(ran -> {
            assertThat(ran.err()).contains("quorate: building", "compiling node [2/3]");
            assertThat(ran.out()).endsWith("io.quorate.dist.Main status\n");
        });
        assertThat(Files.readString(home.resolve("tree/target/quorate-build.log")))
                .contains("-Dquick package");
        assertThat(again.err()).isEmpty();
    }

    @Test
    void aReleaseThatWasUnpackedOverAnotherIsRefused() throws Exception {
        Files.createFile(home.resolve("dist-2.jar"));

        assertThat(shell("$0 status").err()).contains("has two releases, dist-1.jar and dist-2.jar");
    }

    @Test
    void aFailedBuildIsShownAndNothingRuns() throws Exception {
        sources("echo 'Node.java: a mistake'; exit 1");

        Programs.Ran ran = launchFromSources("status");

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).contains("Node.java: a mistake").contains("quorate: the build failed");
        assertThat(ran.out()).isEmpty();
    }

    /** Runs a line of the shell in which {@code $0} is the launcher. */
    private Programs.Ran shell(String line) throws IOException, InterruptedException {
        return Programs.run(
                home,
                "",
                List.of(
                        "/usr/bin/env",
                        "JAVA_HOME=" + home.resolve("java"),
                        "bash",
                        "-c",
                        line,
                        home.resolve("bin/quorate").toString()));
    }

    @Test
    void stoppingDuringTheBuildExitsWithZero() throws Exception {
        sources("kill $PPID; exec sleep 600");

        Programs.Ran ran = launchFromSources("node");

        assertThat(ran.status()).isZero();
        assertThat(ran.out()).isEmpty();
    }

    /**
     * The fake Java sends the signal to the launcher's process: first while that is the script, then while it is Java.
     */
    @ParameterizedTest
    @CsvSource({"node, 0", "--alice, 0", "signer run, 0", "abci, 0", "signer show, 129", "status, 129"})
    void sighupEndsNeitherTheLauncherNorJavaOfADaemon(String words, int status) throws Exception {
        fakeJava("kill -HUP $LAUNCHER");

        Programs.Ran ran = shell("export LAUNCHER=$$; exec env --default-signal=HUP $0 " + words);

        assertThat(ran.status()).as(ran.toString()).isEqualTo(status);
    }

    @Test
    void launcherAddsNoGarbageCollectorIfThePlatformChoseOne() throws Exception {
        assertThat(shell("JAVA_TOOL_OPTIONS=-XX:+UseG1GC $0 node").out())
                .contains("Main")
                .doesNotContain("SerialGC");
        assertThat(shell("JAVA_TOOL_OPTIONS=-XX:+UseGCOverheadLimit $0 node").out())
                .contains("SerialGC");
    }

    /** Runs the launcher with a node's options in all four variables, and returns the arguments and environment of Java. */
    private String inANodesEnvironment(String words) throws IOException, InterruptedException {
        fakeJava("echo \"$@\"; env | grep JAVA_ | grep -v JAVA_HOME");
        return shell("""
                        node='-Xlog:gc -Xms512m -Xmx100m -Dcom.sun.management.jmxremote.port=9010 -javaagent:a.jar -XX:+UseG1GC'
                        export QUORATE_JAVA_OPTS=$node JAVA_TOOL_OPTIONS=$node JDK_JAVA_OPTIONS=$node _JAVA_OPTIONS=$node
                        QUORATE_CLIENT_JAVA_OPTS=-Xss2m $0\s""" + words).out();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv get a",
                "--version",
                "node --help",
                "--print-config",
                "signer show",
                "abci -h",
                "devnet",
                "bench"
            })
    void aCommandGetsItsOwnOptionsAndNoneOfADaemon(String words) throws Exception {
        assertThat(inANodesEnvironment(words))
                .contains("-XX:+UseSerialGC", "-Xss2m -cp")
                .doesNotContain("-Xlog:gc", "-Xms512m", "-Xmx100m", "jmxremote", "javaagent", "G1", "JAVA_");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--alice", "node", "signer run", "abci"})
    void aDaemonGetsItsOwnOptionsAndNoneOfACommand(String words) throws Exception {
        assertThat(inANodesEnvironment(words))
                .contains("a.jar -XX:+UseG1GC -cp", "JAVA_TOOL_OPTIONS=-Xlog:gc", "JDK_JAVA_OPTIONS=-Xlog:gc")
                .doesNotContain("-Xss2m");
    }

    @Test
    void aCommandKeepsALargerHeapAndSystemPropertiesButGetsNoPasswordAsAnArgument() throws Exception {
        fakeJava("echo \"$@\"; echo \"$JAVA_TOOL_OPTIONS\"");

        List<String> lines = shell("""
                        export JAVA_TOOL_OPTIONS='-Xlog:gc -Djavax.net.ssl.trustStorePassword="a -Xb" -XX:OnError="c -Dd"'
                        QUORATE_JAVA_OPTS='-Xms1g -Xmx2g -Djava.io.tmpdir=/t -Xmx1500m' $0 verify
                        """).out().lines().toList();

        assertThat(lines.get(0))
                .contains("-Xmx2g -Djava.io.tmpdir=/t -Xmx1500m -cp")
                .doesNotContain("-Xms1g", "Password");
        assertThat(lines.get(1)).isEqualToIgnoringWhitespace("-Djavax.net.ssl.trustStorePassword=\"a -Xb\"");
    }

    @Test
    void tooLittleMemoryIsNamed() throws Exception {
        assertThat(shell("QUORATE_JAVA_OPTS=-Xmx8m $0").err()).hasLineCount(1).contains("raise -Xmx");
        assertThat(shell("ulimit -v 900000; $0").err()).hasLineCount(1).contains("raise it with ulimit -v");
        assertThat(shell("ulimit -v 4000000; $0 --memory 8GB").err())
                .hasLineCount(1)
                .contains("raise it with ulimit -v");
    }

    @Test
    void theOptionsForANodesMemoryComeBeforeThoseOfTheOperator() throws Exception {
        assertThat(shell("QUORATE_JAVA_OPTS=-Xmn8m $0 --memory 2GB").out()).contains("-Xmx3000m -Xmn8m -cp ");
    }

    @Test
    void theOperatorsHeapIsLeftAlone() throws Exception {
        assertThat(shell("QUORATE_JAVA_OPTS=-Xmx40m $0 --memory 2GB").out())
                .contains(" -Xmx40m -cp ")
                .doesNotContain("-Xms", "ShrinkHeapInSteps");
    }

    /** G1 would warn of them at each start. */
    @Test
    void onlyTheSerialCollectorGetsTheOptionsForResizingTheHeap() throws Exception {
        assertThat(shell("$0").out()).contains("ShrinkHeapInSteps");
        assertThat(shell("JAVA_TOOL_OPTIONS=-XX:+UseSerialGC $0").out()).contains("ShrinkHeapInSteps");
        assertThat(shell("QUORATE_JAVA_OPTS=-XX:+UseG1GC $0").out())
                .contains("-Xmx")
                .doesNotContain("ShrinkHeapInSteps");
    }

    @Test
    void theRunThatReadsANodesSettingsGetsNoneOfItsAgentsAndPorts() throws Exception {
        inANodesEnvironment("--memory 2GB");

        List<String> asked = Files.readAllLines(home.resolve("java/bin/asked"));
        assertThat(asked.getFirst()).endsWith("LaunchOptions --memory 2GB").doesNotContain("javaagent");
        assertThat(asked)
                .filteredOn(line -> line.contains("javaagent"))
                .allMatch(line -> line.startsWith("QUORATE_JAVA_OPTS="));
    }

    @Test
    void aDaemonOfAnApplicationGetsTheOptionsOfAServerAndThoseOfItsSection() throws Exception {
        assertThat(launch("abci").out())
                .contains("-XX:+ExitOnOutOfMemoryError", "-Xmx512m")
                .doesNotContain("-XX:TieredStopAtLevel", "-Xmx256m");
    }

    @Test
    void argumentsOptionsAndPathsReachJavaUnchanged() throws Exception {
        fakeJava("printf '<%s>' \"$@\"");
        Files.writeString(home.resolve("config/jvm.options"), "[all]\n  -Da=b c \n");

        Programs.Ran ran = shell("""
                cd ${0%/*}/.. && mkdir -p 'my apps/lib' && cp -r bin config dist-1.jar 'my apps' &&
                touch ./-Xlog:gc.log 'my apps/lib/bcprov-1.jar' && ln -s 'my apps/bin/quorate' link &&
                QUORATE_CLIENT_JAVA_OPTS=' -Xlog:gc*  -Dd' ./link kv '' '* \\n'
                """);

        assertThat(ran.out().replace(home.toRealPath().toString(), ""))
                .isEqualTo("<-Da=b c><-Xbootclasspath/a:/my apps/lib/bcprov-1.jar><-Xlog:gc*><-Dd>"
                        + "<-cp></my apps/dist-1.jar><io.quorate.dist.Main><kv><><* \\n>");
    }

    @Test
    void aJavaWithoutAReleaseFileIsAskedForItsVersion() throws Exception {
        Files.delete(home.resolve("java/release"));
        fakeJava("echo 'openjdk version \"1.8.0_392\"' >&2");

        assertThat(launch("status").err()).hasLineCount(1).contains("is Java 8, and 25 or newer is needed");
    }

    /** The other tests use this machine's {@code /bin/sh}. */
    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "busybox"})
    void theScriptsNeedOnlyAPosixShellAndTheProgramsOfBusyBox(String shell) throws Exception {
        useBusyBoxWith(shell);
        Files.writeString(home.resolve("classes-25.0.1.jsa"), "classes");

        shortCommandsGetTheOptionsOfAClient("--version");
        Programs.Ran node = launch("node");
        assertThat(node.err()).isEmpty();
        assertThat(node.out()).contains("SharedArchiveFile", "-XX:TieredStopAtLevel=1 -Xmx3000m");
        aLimitThatIsTooLowForANodeIsNamed();
        theSourcesAreBuiltIfTheJarIsMissingOrOutdated();
        sighupEndsNeitherTheLauncherNorJavaOfADaemon("node", 0);
        theClassArchiveOfThePackageIsCreatedWithoutANode();
        argumentsOptionsAndPathsReachJavaUnchanged();
        aCommandKeepsALargerHeapAndSystemPropertiesButGetsNoPasswordAsAnArgument();
        aJavaWithoutAReleaseFileIsAskedForItsVersion();
    }

    private void useBusyBoxWith(String shell) throws Exception {
        Path applets = Files.createDirectory(home.resolve("applets"));
        shell(Programs.require("busybox", "apt-get install busybox") + " --install -s " + applets);
        Path sh = applets.resolve("sh");
        Files.delete(sh);
        Files.createSymbolicLink(sh, Programs.require(shell, "apt-get install " + shell));
        preamble = "#!" + sh + "\nPATH=" + home.resolve("tools") + ":" + applets + "\n";
        installScript("quorate");
    }

    @Test
    void shellCheckAcceptsTheScriptsAsPosixSh() throws Exception {
        Programs.Ran ran = shell(Programs.require("shellcheck", "apt-get install shellcheck")
                + " --shell=sh --severity=warning -x ../../scripts/quorate ../../scripts/class-archive");

        assertThat(ran.status()).as(ran.toString()).isZero();
    }
}
