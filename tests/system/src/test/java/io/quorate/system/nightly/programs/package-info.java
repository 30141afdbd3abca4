/** Nodes together with other people's programs and runtimes, such as Prometheus, Helm, CometBFT and Coq. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.nightly.programs;
