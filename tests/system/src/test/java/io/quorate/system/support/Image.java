package io.quorate.system.support;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the Dockerfile says about the image. */
public final class Image {
    private Image() {}

    /** The variables of every container. */
    public static Map<String, String> environment() throws IOException {
        return instructions("ENV (.*)")
                .flatMap(line -> Stream.of(line.split(" +", -1)))
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    /** The modules of its Java runtime. A newer Java that runs the tests may have merged some of them into others. */
    public static List<String> javaModules() throws IOException {
        return instructions("ARG \\w+_MODULES=(.*)")
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .filter(name -> ModuleFinder.ofSystem().find(name).isPresent())
                .toList();
    }

    private static Stream<String> instructions(String pattern) throws IOException {
        return Pattern.compile("(?m)^" + pattern)
                .matcher(Files.readString(Path.of("../..", "Dockerfile")))
                .results()
                .map(match -> match.group(1));
    }
}
