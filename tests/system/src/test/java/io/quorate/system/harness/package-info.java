/**
 * The test network: node processes of a production chain, under loads and faults that a manifest describes. See
 * test-network.md.
 *
 * <pre>
 *   ManifestCommand --reads--> Manifest
 *   ManifestRun --draws--> FaultSchedule
 *               --has NetworkFaults act on--> TestNetwork --starts--> TestNode, and joins them by PacketLinks
 *               --runs--> AnsweredWrites and each BurstLoad, which check what the nodes have answered
 *               --draws the plot with--> ResourceSamples
 * </pre>
 *
 * <p>Checks read a node only through a {@code NodeReader}, so that {@code PlantedFaultsTest} can falsify its answers.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.system.harness;
