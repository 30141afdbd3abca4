package io.quorate.simulator.planted;

import java.util.stream.Stream;

/** A deliberate bug in the platform or in an application. */
interface Plantable {
    static Stream<Plantable> all() {
        return Stream.concat(Stream.of(PlantedBug.values()), Stream.of(ApplicationBug.values()));
    }

    /** How the code behaves with the bug. */
    String description();

    /** Plants the bug in the loaded classes of this JVM. */
    PlantedBug.Planted plant();
}
