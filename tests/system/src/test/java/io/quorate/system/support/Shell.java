package io.quorate.system.support;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** Runs shell scripts in a directory, with {@code quorate} on the path and its data below that directory. */
public record Shell(Path directory, Path bash) {
    public static Shell in(Path directory) throws IOException {
        Path bash = Programs.require("bash", "install bash");
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Path quorate = Files.writeString(
                bin.resolve("quorate"),
                "#!/bin/bash\nexec '" + ChildJava.PROGRAM + "' -Duser.home='" + directory + "' '"
                        + String.join("' '", ChildJava.arguments(ChildJava.MAIN)) + "' \"$@\"\n");
        Files.setPosixFilePermissions(quorate, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new Shell(directory, bash);
    }

    /** The class path of this process with absolute paths, for processes in other directories. */
    public static String classPath() {
        List<String> parts = new ArrayList<>();
        for (String part : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            parts.add(Path.of(part).toAbsolutePath().toString());
        }
        return String.join(File.pathSeparator, parts);
    }

    /** Runs these lines. The first command that fails ends the script. */
    public Programs.Ran run(String lines) throws IOException, InterruptedException {
        Path script = Files.createTempFile(directory, "script", ".sh");
        Files.writeString(
                script,
                "set -euo pipefail\ncd '" + directory + "'\nexport XDG_DATA_HOME='"
                        + directory.resolve(".local/share") + "' XDG_STATE_HOME='" + OperatorTokens.STATE_HOME
                        + "' XDG_CONFIG_HOME='" + directory.resolve(".config")
                        + "' PATH='" + directory.resolve("bin")
                        + "':$PATH no_proxy='*'\n" + lines);
        return Programs.run(directory, "", List.of(bash.toString(), script.toString()), 10);
    }
}
