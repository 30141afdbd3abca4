package io.quorate.system.clients;

import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The packages for Python and Go, against the vectors and scripted servers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientPackagesTest {
    private Shell shell;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        shell = ClientPackages.withPython(Shell.in(directory));
    }

    @Test
    void thePythonPackagePassesItsChecksAndUnitTests() throws Exception {
        ClientPackages.succeed(shell, ClientPackages.PYTHON, """
                python3 -m ruff check --no-cache
                python3 -m ruff format --check --no-cache
                python3 -m mypy --cache-dir /dev/null
                python3 -m pytest -p no:cacheprovider
                """);
    }

    @Test
    void theGoPackagePassesItsChecksAndUnitTests() throws Exception {
        ClientPackages.succeed(shell, ClientPackages.GO, """
                test -z "$("$(go env GOROOT)/bin/gofmt" -l .)"
                go vet -tags network ./...
                go test -count=1 ./...
                """);
    }

    /** {@link TypeScriptClientTest} checks the driver for TypeScript. */
    @Test
    void theClientBenchmarkAndItsDriversPassTheirLinters() throws Exception {
        Programs.require("shellcheck", "apt-get install shellcheck");
        ClientPackages.succeed(shell, ClientPackages.PYTHON, """
                drivers=../../tests/client-benchmark
                shellcheck ../../scripts/client-benchmark
                python3 -m ruff format --check --no-cache --config pyproject.toml $drivers/driver.py
                python3 -m mypy --cache-dir /dev/null $drivers/driver.py
                test -z "$("$(go env GOROOT)/bin/gofmt" -l $drivers)"
                go -C ../go vet $drivers/driver.go
                """);
    }
}
