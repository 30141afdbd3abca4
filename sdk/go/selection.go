package quorate

import (
	"bytes"
	"cmp"
	"context"
)

// MaxEntriesByKey is the greatest limit of [Client.ReadByKey].
const MaxEntriesByKey = 1000

// A Selection has proven entries of a log that have one key, in their order. Nothing proves that none was left out.
type Selection struct {
	Proof
	Log            string
	Entries        []Entry
	Oldest, Newest int64 // the log's bounds, as in a [Range]
	Next           int64 // the index from which to continue
}

// ReadByKey returns up to limit entries with a key, and fewer if they exceed 2 MiB. It begins at the index from or, if
// that is 0, with the oldest entry. It does not wait for entries. To get all, read from the result's Next until there
// are none. It fails with a [*TrimmedError] if the entry at from was deleted.
//
// Each entry is proven, but a node can leave some out unnoticed. If that matters, use [Client.Read].
//
// In a private log, the result may have entries that are [Entry.Sealed], whose key is unknown. A client with several
// nodes sends the key only to those of readers, like [Client.Append].
func (c *Client) ReadByKey(ctx context.Context, log string, key []byte, from int64, limit int) (Selection, error) {
	if err := checkSelection(log, key, from); err != nil {
		return Selection{}, err
	}
	if !within(limit, 1, MaxEntriesByKey) {
		return Selection{}, invalid("the limit must be from 1 to %d", MaxEntriesByKey)
	}
	query := params{"log": log, "entryKeyHex": hexBytes(key), "limit": limit}
	if from != 0 {
		query["fromIndex"] = from
	}
	if isPrivate(log) {
		query["disclose"] = true
	}
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Selection, error) {
		found, err := proveRecent(ctx, c, n, query, 0, func(receipt []byte) (Selection, error) {
			found, err := c.verifier.Selection(receipt, log, key, from)
			if err == nil && len(found.Entries) > limit {
				err = refuse("claim", "it has more than the %d entries that were asked for", limit)
			}
			return found, err
		})
		if from != 0 && hasCode(err, "TRIMMED") {
			_, err = c.proveTrimmed(ctx, n, log, from, 0)
		}
		return found, err
	})
}

// Selection verifies the receipt of entries of a log, all of which must have a key, and an index of at least from.
// It also accepts entries that are [Entry.Sealed].
func (v *Verifier) Selection(receipt []byte, log string, key []byte, from int64) (Selection, error) {
	if err := checkSelection(log, key, from); err != nil {
		return Selection{}, err
	}
	r, proof, err := v.verify(receipt)
	if err != nil {
		return Selection{}, err
	}
	found, ok := r.asSelection(v.genesis.chain)
	if !ok || found.Log != log ||
		!all(found.Entries, func(e Entry) bool { return e.Index >= from && (e.Sealed || bytes.Equal(e.Key, key)) }) {
		return Selection{}, refuse("claim", "it is not a selection of the log %s with this key and first index", log)
	}
	return Selection{proof, log, found.Entries, found.Oldest, found.Newest, max(from, found.Next.Index+1)}, nil
}

func checkSelection(log string, key []byte, from int64) error {
	if !within(from, 0, maxIndex) {
		return invalid("the first index must be from 0 to %d", int64(maxIndex))
	}
	return cmp.Or(checkLogName(log), checkEntryKey(key))
}
