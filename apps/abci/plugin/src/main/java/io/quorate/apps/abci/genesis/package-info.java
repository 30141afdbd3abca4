/**
 * Reads an application's genesis file. The result enters the attested digest, so the same file must give the same
 * request in every release.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.genesis;
