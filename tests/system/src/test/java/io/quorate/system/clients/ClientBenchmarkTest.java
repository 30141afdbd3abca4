package io.quorate.system.clients;

import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sources of {@code scripts/client-benchmark}. {@link TypeScriptClientTest} checks the driver for TypeScript. */
class ClientBenchmarkTest {
    @Test
    void theScriptAndItsDriversPassTheirLinters(@TempDir Path directory) throws Exception {
        Programs.require("shellcheck", "apt-get install shellcheck");
        ClientPackages.succeed(ClientPackages.withPython(Shell.in(directory)), ClientPackages.PYTHON, """
                drivers=../../tests/client-benchmark
                shellcheck ../../scripts/client-benchmark
                python3 -m ruff format --check --no-cache --config pyproject.toml $drivers/driver.py
                python3 -m mypy --cache-dir /dev/null $drivers/driver.py
                test -z "$("$(go env GOROOT)/bin/gofmt" -l $drivers)"
                go -C ../go vet $drivers/driver.go
                """);
    }
}
