/**
 * Deliberate bugs in the protocol, each of which the simulator must catch. A test changes the loaded classes and
 * restores them afterwards. Nothing of this is shipped. May depend on all packages of the simulator. Classes of the
 * protocol are named as text, since many are not visible here.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.planted;
