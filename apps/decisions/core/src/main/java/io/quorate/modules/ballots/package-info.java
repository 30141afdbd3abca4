/** Votes in open and secret ballots: their deadlines, records and commitments. Part of the module "quorum". */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.ballots;
