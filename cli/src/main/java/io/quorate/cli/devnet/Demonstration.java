package io.quorate.cli.devnet;

import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.terminal.Terminal;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code quorate devnet} shows of an application, as a part of an {@link ExtendedCommand}. */
public interface Demonstration {
    /**
     * The running network.
     *
     * @param nodes its validators, at least one
     * @param run a word for new names, which differs between the runs on one base path
     * @param directory where files may be written
     * @param keepsRunning whether the validators stay up for the user afterwards
     */
    record Stage(
            Terminal terminal,
            Genesis genesis,
            List<DemoNode> nodes,
            String run,
            Path directory,
            boolean keepsRunning,
            Companions companions) {
        /** A validator, counted from 0. On a small network, several numbers give the same one. */
        public DemoNode node(int index) {
            return nodes.get(index % nodes.size());
        }
    }

    /** Runs further processes beside the validators. They are stopped before those. */
    interface Companions {
        /** Reserves the first free TCP port from this one on. */
        int freePort(int first);

        /**
         * Starts a command of this program, with its output in {@code NAME.log}. It gets the further option {@code
         * --exit-with-parent}, with which it must stop when its standard input ends.
         *
         * @throws InterruptedException if the network is being stopped
         */
        DevnetProcess launch(String name, List<String> javaOptions, List<String> arguments) throws InterruptedException;
    }

    /** Whether one of its own options was given, which chooses it as {@code --demo} with its name does. */
    default boolean isRequested() {
        return false;
    }

    /**
     * Checks its options before anything is started, if it is chosen.
     *
     * @param members the names of the founders
     * @return the settings that it needs, as JSON by the name of the module. {@code --module-settings} replaces them
     */
    default Map<String, String> prepare(List<String> members) {
        return Map.of();
    }

    /** The value of {@code --demo} that chooses it; empty for a step of the default demonstration. */
    default Optional<String> name() {
        return Optional.empty();
    }

    /** One sentence: for the help of {@code --demo}, or the heading of the step. */
    String description();

    /** Further options for the validators, if it is chosen by its name. */
    default List<String> nodeOptions() {
        return List.of();
    }

    /** Shows it. The validators answer calls, but may not have finalized a block yet. */
    void run(Stage stage) throws InterruptedException;
}
