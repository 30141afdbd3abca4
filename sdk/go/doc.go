// Package quorate is a client for the logs and the key-value store of a Quorate chain. It does not believe the nodes
// that it calls: entries, the ends of logs and values are proven by receipts, which it verifies from the chain's
// genesis file or from a trusted block.
//
// A [Client] calls nodes, and fails over between them. A [Verifier] checks receipts and exported logs offline. Both
// need a [Genesis].
//
// # What rests on a node's word
//
//   - A log's terms, from [Client.Terms], and the result of [Client.Call].
//   - That a write was refused or has failed, as an [RPCError] says. A node that signs for you can always write what
//     it likes.
//   - The member that a node belongs to, unless [AppendOptions] names it, [Appended.Repeated] and [StatusRepeated].
//   - That [Client.ReadByKey] has left out no entry and, in a log of version 3, that an id is unused.
//   - In a private log, that the node's member is a reader, that an [Entry.Sealed] is unreadable, and the content of an
//     appended entry that was deleted before it could be proven.
//   - That a node is on another chain. This ends a call only if no other node answers.
//   - That a proven block is the newest. A node can hide what happened within [Config.MaxAge], but never goes back
//     behind a block that the client has proven before.
//
// # Limits
//
// The package verifies Ed25519 only. For a chain with another scheme, and for receipts of decisions, it returns
// [ErrUnsupported] and gives no verdict. It does not sign transactions or check approvals.
package quorate

//go:generate ./generate.sh
