package io.quorate.node.health;

/**
 * Why a node gets no signatures from its signer.
 *
 * @param state one of those that {@linkplain NodeSigning#isOfSigner concern a signer}
 * @param detail one printable line
 */
public record SignerProblem(NodeSigning state, String detail) {}
