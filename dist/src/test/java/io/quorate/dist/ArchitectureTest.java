package io.quorate.dist;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.quorate.api.application.Applications;
import io.quorate.cli.SourceTree;
import io.quorate.protocol.codec.StoredForms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Enforces the module dependencies in docs/internals/architecture.md: dependencies point only downwards, and the pure
 * modules stay pure.
 */
@Tag("gate")
class ArchitectureTest {
    private static final String CRYPTO = "io.quorate.crypto..";
    private static final String PROTOCOL = "io.quorate.protocol..";
    private static final String CHAIN = "io.quorate.chain..";
    private static final String API = "io.quorate.api..";
    private static final String NODE = "io.quorate.node..";
    private static final String MODULES = "io.quorate.modules..";
    private static final String NETWORK = "io.quorate.network..";
    private static final String STORAGE = "io.quorate.storage..";
    private static final String CLIENT = "io.quorate.client..";
    private static final String SIMULATOR = "io.quorate.simulator..";
    private static final String CLI = "io.quorate.cli..";
    private static final String APPS = "io.quorate.apps..";
    private static final String WORKLOADS = "io.quorate.apps.*.simulation..";
    private static final String ROOT = "(root)";
    private static final String[] PURE = {PROTOCOL, CHAIN, MODULES, "io.quorate.apps.*.core.."};

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            // In a Maven build, the helpers of the node's tests arrive as a jar.
            .withImportOption(location -> !location.contains("-tests.jar"))
            // Surefire puts this tool of the build on the class path of all tests.
            .withImportOption(location -> !location.contains("/tests/cpu-time/"))
            .importPackages("io.quorate");

    private static final Dependencies DEPENDENCIES = new Dependencies(CLASSES);

    /**
     * The application of each source file in apps, or in its client's folder, by the name of its class. Messages are in a class of their file.
     */
    private static final Map<String, String> APPLICATIONS = applications();

    private static Map<String, String> applications() {
        Map<String, String> folders = new TreeMap<>();
        for (Path file : SourceTree.files(".*/src/main/.*\\.(java|proto)")) {
            String folder = file.getName(file.startsWith("sdk/java") ? 2 : 1).toString();
            if (Files.isDirectory(SourceTree.ROOT.resolve("apps/" + folder))) {
                String name = file.toString().endsWith(".java")
                        ? file.toString()
                                .replaceAll(".*/src/main/java/|\\.java$", "")
                                .replace('/', '.')
                        : SourceTree.read(file)
                                .replaceFirst(
                                        "(?s).*java_package = \"(.*?)\".*java_outer_classname = \"(.*?)\".*", "$1.$2");
                folders.put(name, folder);
            }
        }
        return folders;
    }

    /** The rules of applications share their packages with the platform, so only the place of the source tells. */
    private static Optional<String> applicationOf(JavaClass type) {
        return Optional.ofNullable(
                APPLICATIONS.get(type.getBaseComponentType().getName().split("\\$", 2)[0]));
    }

    @Test
    void neitherThePlatformNorAnotherApplicationUsesAnApplication() {
        assertThat(DEPENDENCIES
                        .all()
                        .filter(use -> applicationOf(use.target()).isPresent())
                        .filter(use -> !applicationOf(use.target()).equals(applicationOf(use.origin())))
                        .map(Dependencies.Use::description))
                .isEmpty();
    }

    /** architecture.md, The way of a block. */
    @Test
    void aBlockIsCheckedStoredAndAnnouncedInOnePlaceWhateverItsSource() {
        assertThat(callers("ingress.CheckedBlock", "good"))
                .as("a replica's own blocks and those of its journal need no check")
                .containsOnly("Verifier.block", "BlockTree.addExecuted", "BlockTree.restore");
        assertThat(callers("consensus.BlockTree", "add")).containsOnly("ProposalAssembler.addBlock");
        assertThat(callers("gossip.RequestServer", "onBlock")).containsOnly("BlockGossip.onTaken");
    }

    private static List<String> callers(String type, String method) {
        return CLASSES.get("io.quorate.protocol." + type).getMethodCallsToSelf().stream()
                .filter(call -> call.getName().equals(method))
                .map(call -> call.getOriginOwner().getSimpleName() + "."
                        + call.getOrigin().getName())
                .toList();
    }

    /** A name that is meant for reflection is not among the {@link Dependencies}. */
    @Test
    void noSourceOfThePlatformNamesAClassOfAnApplication() {
        Pattern name = Pattern.compile("io\\.quorate(\\.[a-z0-9]+)+\\.[A-Z]\\w*");
        for (Path file : SourceTree.files("(?!apps/|sdk/|tests/|examples/).*/src/main/.*\\.java")) {
            assertThat(name.matcher(SourceTree.read(file)).results().map(MatchResult::group))
                    .as(file.toString())
                    .noneMatch(APPLICATIONS::containsKey);
        }
    }

    @Test
    void everyLinkedApplicationIsCheckedAndHasItsCodeInItsFolder() {
        Set<String> linked = Applications.libraries().stream()
                .map(library -> APPLICATIONS.get(library.getClass().getName()))
                .collect(Collectors.toSet());

        assertThat(APPLICATIONS.keySet())
                .filteredOn(name -> linked.contains(APPLICATIONS.get(name)))
                .allMatch(name -> name.endsWith("package-info") || CLASSES.contain(name));
        assertThat(CLASSES.that(resideInAPackage(APPS)))
                .allSatisfy(type -> assertThat(applicationOf(type))
                        .contains(type.getPackageName().split("\\.", 5)[3]));
    }

    /** Those methods take a file that cannot be reached for an absent one, or for a present one. */
    @Test
    void noCodeDecidesByFilesExistsWhetherDataIsThere() {
        // These look at sockets and at /proc, guess what an argument means, or clean up.
        String harmless =
                "AbciSockets|ApplicationAddress|Credentials|Daemon|Directories|FileChecks|KeyChoice|PrivateFile|PublicKeys|TokenSource";
        assertThat(SourceTree.files("(?!tests/|examples/).*/src/main/.*/(?!(" + harmless + ")\\.)\\w+\\.java"))
                .isNotEmpty()
                .filteredOn(file -> Pattern.compile("Files(\\.|::)(exists|notExists)\\b")
                        .matcher(SourceTree.read(file))
                        .find())
                .as("use FilePresence, FileErrors.exists or BasePath.exists")
                .isEmpty();
    }

    @Test
    void everyModuleIsChecked() {
        Set<String> modules = CLASSES.stream()
                .map(each -> each.getPackageName().split("\\.", 4)[2])
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(modules)
                .contains(
                        "api",
                        "chain",
                        "cli",
                        "client",
                        "crypto",
                        "modules",
                        "network",
                        "node",
                        "protocol",
                        "simulator",
                        "storage");
    }

    @Test
    void cryptoDependsOnNoOtherModule() {
        assertDependsOnlyOn(CRYPTO, CRYPTO);
    }

    @Test
    void protocolDependsOnlyOnCrypto() {
        assertDependsOnlyOn(PROTOCOL, PROTOCOL, CRYPTO);
    }

    @Test
    void chainDependsOnlyOnProtocolAndCrypto() {
        assertDependsOnlyOn(CHAIN, CHAIN, PROTOCOL, CRYPTO);
    }

    @Test
    void theModulesDependOnlyOnChainAndBelow() {
        assertDependsOnlyOn(MODULES, MODULES, CHAIN, PROTOCOL, CRYPTO);
    }

    @Test
    void theModuleInterfaceDoesNotDependOnItsImplementation() {
        assertDependsOnlyOn(
                "io.quorate.chain.module..",
                "io.quorate.chain.module..",
                "io.quorate.chain.proto..",
                "io.quorate.protocol.protobuf..",
                "io.quorate.protocol.types..",
                CRYPTO);
    }

    /**
     * They have no access that a user's module lacks. A package named queries has no rules, and reads a whole state.
     */
    @Test
    void theBuiltInModulesUseOnlyTheModuleInterface() {
        DescribedPredicate<JavaClass> rules =
                resideInAPackage("io.quorate.modules.*..").and(not(resideInAPackage("..queries")));
        classes()
                .that(rules)
                .should(DEPENDENCIES.onlyOn(not(resideInAPackage("io.quorate.."))
                        .or(rules)
                        .or(resideInAnyPackage(
                                "io.quorate.chain.module..",
                                "io.quorate.chain.builtin..",
                                "io.quorate.protocol.types..",
                                CRYPTO))))
                .check(CLASSES);
    }

    @Test
    void apiDependsOnlyOnThePureModules() {
        assertDependsOnlyOn(API, API, MODULES, CHAIN, PROTOCOL, CRYPTO);
    }

    @Test
    void theNodeDoesNotDependOnTheClient() {
        assertDependsOnlyOn(NODE, NODE, NETWORK, STORAGE, API, MODULES, CHAIN, PROTOCOL, CRYPTO);
    }

    @Test
    void storageHasLayers() {
        assertLayers("storage", ROOT, "files", "journal rocks tree", "state", "blocks", "snapshot");
    }

    @Test
    void theNetworkDependsOnlyOnProtocolCryptoTextsAndTheVersion() {
        assertDependsOnlyOn(
                NETWORK,
                NETWORK,
                PROTOCOL,
                CRYPTO,
                "io.quorate.api.net..",
                "io.quorate.api.text..",
                "io.quorate.api.version..");
    }

    @Test
    void theNetworkHasLayers() {
        assertLayers("network", "transport", "memory", "limits", "http p2p");
    }

    @Test
    void theNodeHasLayers() {
        assertLayers(
                "node",
                "errors health memory",
                "config dashboard",
                "log metrics snapshot",
                "signer",
                "runtime",
                "rpc",
                "daemon");
    }

    @Test
    void theCommandLineHasLayers() {
        assertLayers(
                "cli",
                "terminal",
                "options rpc",
                "audit bench blocks genesis keys node profiles simulate status",
                "devnet members signer store transactions",
                "instances validators",
                ROOT);
    }

    /** The log and the metrics read the model, so that they cannot disagree with RPC. */
    @Test
    void theHealthModelWritesNeitherLogNorMetrics() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.node.health..")
                .should(DEPENDENCIES.on(resideInAnyPackage("org.slf4j..", "io.micrometer..")))
                .check(CLASSES);
    }

    @Test
    void storageDependsOnlyOnProtocolAndCrypto() {
        assertDependsOnlyOn(STORAGE, STORAGE, PROTOCOL, CRYPTO);
    }

    @Test
    void theClientDependsOnlyOnApiAndBelow() {
        assertDependsOnlyOn(CLIENT, CLIENT, API, MODULES, CHAIN, PROTOCOL, CRYPTO);
    }

    /** Verifying a receipt must work without a node, so it must not use the network or files. */
    @Test
    void verifyingAReceiptUsesNoNetworkAndNoFiles() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.protocol.receipt..")
                .or(named("io.quorate.client.OfflineVerifier", "io.quorate.client.ReceiptSummary"))
                .should(DEPENDENCIES.on(resideInAnyPackage("java.net..", "java.nio.file..", "java.nio.channels..")
                        .or(named("java.lang.Thread", "java.time.Clock"))))
                .check(CLASSES);
    }

    @Test
    void theSimulatorDependsOnlyOnThePureModulesAndTheSigningJournal() {
        assertDependsOnlyOn(
                SIMULATOR,
                SIMULATOR,
                MODULES,
                CHAIN,
                PROTOCOL,
                CRYPTO,
                "io.quorate.storage.journal..",
                "io.quorate.storage.files..");
    }

    @Test
    void theSimulatorHasNoClockNoFilesAndNoSockets() {
        noClasses()
                .that()
                .resideInAnyPackage(SIMULATOR, WORKLOADS)
                .should(DEPENDENCIES.on(
                        resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..", "org.slf4j..")
                                .or(named(
                                        "io.quorate.storage.files.DiskDirectory",
                                        "java.lang.Thread",
                                        "java.time.Clock",
                                        "java.util.Timer",
                                        "java.util.Random",
                                        "java.security.SecureRandom"))))
                .check(CLASSES);
    }

    @Test
    void onlyTheFleetOfTheSimulatorRunsInParallel() {
        noClasses()
                .that()
                .resideInAnyPackage(SIMULATOR, WORKLOADS)
                .and()
                .resideOutsideOfPackage("io.quorate.simulator.fleet..")
                .should(DEPENDENCIES.on(resideInAPackage("java.util.concurrent..")))
                .check(CLASSES);
    }

    @Test
    void chainAndModulesUseOnlyProtocolsPortsTypesAndVerification() {
        classes()
                .that()
                .resideInAnyPackage(CHAIN, MODULES)
                .should(DEPENDENCIES.onlyOn(not(resideInAPackage(PROTOCOL))
                        .or(resideInAnyPackage("io.quorate.protocol.port..", "io.quorate.protocol.types.."))
                        // All nodes must judge evidence with the same code and encode it in the same form.
                        .or(resideInAnyPackage("io.quorate.protocol.ingress.."))
                        .or(type(StoredForms.class))
                        .or(resideInAPackage("io.quorate.protocol.protobuf.."))
                        // The pages of a snapshot are computed from the tree.
                        .or(resideInAPackage("io.quorate.protocol.tree.."))))
                .check(CLASSES);
    }

    @Test
    void consensusDoesNotDependOnTheReplica() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.quorate.protocol.consensus..",
                        "io.quorate.protocol.mempool..",
                        "io.quorate.protocol.types..",
                        "io.quorate.protocol.port..")
                .should(DEPENDENCIES.on(resideInAnyPackage(
                        "io.quorate.protocol.replica..",
                        "io.quorate.protocol.gossip..",
                        "io.quorate.protocol.fetch..")))
                .check(CLASSES);
    }

    /** consensus.md, Search: a peer can influence the resolver, the rebuilder, and what is known of the peers. */
    @Test
    void theSearchDependsOnNothingThatAPeerCanInfluence() {
        DescribedPredicate<JavaClass> search = named("io.quorate.protocol.fetch.Search");
        classes()
                .that(search)
                .should(DEPENDENCIES.onlyOn(not(resideInAPackage("io.quorate.."))
                        .or(search)
                        .or(resideInAnyPackage("io.quorate.protocol.types..", "io.quorate.protocol.limits.."))
                        .or(named(
                                "io.quorate.protocol.consensus.Need",
                                "io.quorate.protocol.consensus.Need$OfBlock",
                                "io.quorate.protocol.port.Network",
                                "io.quorate.protocol.port.Timer",
                                "io.quorate.protocol.port.Timer$Repair"))))
                .check(CLASSES);
        noClasses()
                .that(search)
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "the likely holders are read", call -> call.getName().equals("holders")))
                .check(CLASSES);
    }

    @Test
    void pureModulesHaveNoThreadsAndNoClock() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should(DEPENDENCIES.on(resideInAPackage("java.util.concurrent..")
                        .or(named(
                                "java.lang.Thread",
                                "java.lang.ThreadLocal",
                                "java.time.Clock",
                                "java.util.Timer",
                                "java.util.Random",
                                "java.security.SecureRandom"))))
                .check(CLASSES);
    }

    @Test
    void pureModulesUseNoFilesSocketsOrLogs() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should(DEPENDENCIES.on(resideInAnyPackage(
                                "java.nio.file..",
                                "java.nio.channels..",
                                "java.net..",
                                "org.slf4j..",
                                "java.util.logging..",
                                "ch.qos..",
                                "io.netty..",
                                "io.micrometer..",
                                "org.rocksdb..")
                        .or(named("java.io.File", "java.io.FileInputStream", "java.io.FileOutputStream"))))
                .check(CLASSES);
    }

    @Test
    void heavyLibrariesAreUsedInOneModuleOnly() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.quorate.storage.rocks..", "io.quorate.apps.abci.store..")
                .should(DEPENDENCIES.on(resideInAPackage("org.rocksdb..")))
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAnyPackage(CRYPTO, PROTOCOL, CHAIN, MODULES, API, STORAGE, SIMULATOR, CLIENT)
                .should(DEPENDENCIES.on(resideInAnyPackage("io.netty..", "io.micrometer..", "picocli..")))
                .check(CLASSES);
    }

    @Test
    void theDaemonKnowsNeitherTheCommandLineNorTheSimulator() {
        noClasses()
                .that()
                .resideInAnyPackage(NODE, "io.quorate.apps.*.node..")
                .should(DEPENDENCIES.on(
                        resideInAnyPackage(CLI, "io.quorate.apps.*.cli..", SIMULATOR, WORKLOADS, "picocli..")))
                .check(CLASSES);
    }

    @Test
    void onlyTheCommandLineCallsExit() {
        noClasses()
                .that()
                .resideOutsideOfPackages(CLI, "io.quorate.dist")
                .should()
                .callMethod(System.class, "exit", int.class)
                .check(CLASSES);
    }

    /**
     * Jackson would write bytes in Base64 (encodings.md, JSON). Records go through Json, and messages through
     * ProtoJson.
     */
    @Test
    void jacksonConvertsNeitherObjectsNorBytesToTrees() {
        Set<String> binding = Set.of("valueToTree", "treeToValue", "convertValue", "putPOJO", "addPOJO", "binaryValue");
        noClasses()
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "Jackson binds a value",
                        access -> access.getTargetOwner().getPackageName().startsWith("com.fasterxml.jackson")
                                && binding.contains(access.getName())))
                .orShould()
                .callMethod(ObjectNode.class, "put", String.class, byte[].class)
                .orShould()
                .callMethod(ArrayNode.class, "add", byte[].class)
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        assertThat(DEPENDENCIES.packageCycles()).isEmpty();
    }

    /** Every package of a module is in one of the layers, lowest first, and uses only those of lower layers. */
    private static void assertLayers(String module, String... layers) {
        String root = "io.quorate." + module;
        List<String> below = new ArrayList<>();
        for (String layer : layers) {
            List<String> packages = Stream.of(layer.split(" "))
                    .map(name -> name.equals(ROOT) ? root : root + "." + name + "..")
                    .toList();
            for (String each : packages) {
                classes()
                        .that()
                        .resideInAPackage(each)
                        .should(DEPENDENCIES.onlyOn(not(resideInAPackage(root + ".."))
                                .or(resideInAPackage(each))
                                .or(resideInAnyPackage(below.toArray(String[]::new)))))
                        .check(CLASSES);
            }
            below.addAll(packages);
        }
        classes()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .resideInAnyPackage(below.toArray(String[]::new))
                .check(CLASSES);
    }

    private static void assertDependsOnlyOn(String module, String... allowed) {
        classes()
                .that()
                .resideInAPackage(module)
                .should(DEPENDENCIES.onlyOn(
                        not(resideInAPackage("io.quorate..")).or(resideInAnyPackage(allowed))))
                .check(CLASSES);
    }

    private static DescribedPredicate<JavaClass> named(String... names) {
        Set<String> wanted = Set.of(names);
        return DescribedPredicate.describe("one of " + wanted, type -> wanted.contains(type.getFullName()));
    }
}
