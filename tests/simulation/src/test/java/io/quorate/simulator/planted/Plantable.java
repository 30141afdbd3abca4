package io.quorate.simulator.planted;

/** A deliberate bug in the platform or in an application. */
interface Plantable {
    /** How the code behaves with the bug. */
    String description();

    /** Plants the bug in the loaded classes of this JVM. */
    PlantedBug.Planted plant();
}
