package quorate

import (
	"cmp"
	"context"
	"fmt"
	"time"
)

// MaxEntries is the greatest limit of [Client.Read].
const MaxEntries = 8192

// beyondEnd is an index that no log reaches, and that a JSON parser in a proxy does not round.
const beyondEnd = 1<<53 - 1

// Read returns up to limit proven entries of the log MEMBER/NAME or @NAME, and fewer if they exceed 2 MiB. It does not
// wait for entries. To continue, read after the result's Next.
//
// After a position, it fails with a [*TrimmedError] if the next entry was deleted. If the position has a hash, it fails
// with [ErrHistoryChanged] if the log has another history, and with [ErrBehind] if no node has reached the position.
//
// A private log, MEMBER/+NAME, is read in plain text, which the result's Receipt discloses to whoever gets it. An
// unreadable entry is [Entry.Sealed]. A page ends before an entry that the node's member cannot decrypt. If that is the
// first, the error is an [*RPCError] with the code NOT_GRANTED, NOT_A_READER or NO_READER_KEY.
func (c *Client) Read(ctx context.Context, log string, start Start, limit int) (Range, error) {
	if err := checkLogName(log); err != nil {
		return Range{}, err
	}
	if !within(limit, 1, MaxEntries) || !within(start.after.Index, 0, maxIndex) || start.last < 0 {
		return Range{}, invalid("the limit must be from 1 to %d, and the start from 0 to %d",
			MaxEntries, int64(maxIndex))
	}
	if chain := start.after.Chain; chain != (Hash{}) && chain != c.verifier.genesis.chain {
		return Range{}, otherChain("the position", chain, c.verifier.genesis.chain)
	}
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Range, error) {
		if start.fromEnd {
			return c.readLast(ctx, n, log, start.last, limit)
		}
		return c.readAfter(ctx, n, log, start.after, limit)
	})
}

func (c *Client) readAfter(ctx context.Context, n *node, log string, after Position, limit int) (Range, error) {
	found, err := c.rangeAt(ctx, n, rangeQuery{log: log, first: after.Index + 1, limit: limit, needsText: true})
	switch {
	case err != nil:
		return found, err
	case found.Newest < after.Index && after.Hash == Hash{}:
		found.Next = after
	case found.Newest < after.Index:
		return found, fmt.Errorf("%w: %s ends at index %d, and the position is at %d, so wait or use another node",
			ErrBehind, log, found.Newest, after.Index)
	case after.Hash != Hash{} && after.Hash != found.previous:
		return found, final{fmt.Errorf("%w: up to index %d, %s has other entries than the position names. Read it "+
			"again, and compare it with what you have processed", ErrHistoryChanged, after.Index, log)}
	}
	return found, nil
}

func (c *Client) readLast(ctx context.Context, n *node, log string, count int64, limit int) (Range, error) {
	query := rangeQuery{log: log, first: 1, limit: limit, needsText: true}
	if count < maxIndex {
		end, err := c.rangeAt(ctx, n, rangeQuery{log: log, first: beyondEnd, limit: 1})
		if err != nil || count == 0 {
			return end, err
		}
		query.first = max(1, end.Newest-count+1)
	}
	if query.first > 1 {
		if found, err := c.rangeAt(ctx, n, query); !isTrimmed(err) {
			return found, err
		}
	}
	// The node must choose the oldest entry, because any that this client names may expire before the request arrives.
	query.first = 0
	return c.fetchRange(ctx, n, query)
}

// isTrimmed reports whether the error of rangeAt proves that an entry was deleted.
func isTrimmed(err error) bool {
	ended, _ := err.(final)
	_, ok := ended.error.(*TrimmedError)
	return ok
}

// A rangeQuery asks for consecutive entries.
type rangeQuery struct {
	log       string
	first     int64 // 0 for the oldest
	limit     int
	minHeight int64
	needsText bool // whether the entries of a private log are to be disclosed
}

// rangeAt proves entries at one node. If the node says that the first was deleted, it has to prove that too.
func (c *Client) rangeAt(ctx context.Context, n *node, q rangeQuery) (Range, error) {
	found, err := c.fetchRange(ctx, n, q)
	if hasCode(err, "TRIMMED") {
		return c.proveTrimmed(ctx, n, q.log, q.first, q.minHeight)
	}
	return found, err
}

// proveTrimmed always fails: with a [*TrimmedError] and the log's end, if the node proves that the entry was deleted.
func (c *Client) proveTrimmed(ctx context.Context, n *node, log string, index, minHeight int64) (Range, error) {
	end, err := c.fetchRange(ctx, n, rangeQuery{log: log, first: beyondEnd, limit: 1, minHeight: minHeight})
	if err != nil {
		return end, err
	} else if end.Oldest > index {
		return end, final{&TrimmedError{log, end.Oldest}}
	}
	return end, refuse("claim", "the node says that entry %d was deleted, but proves that it was not", index)
}

// fetchRange proves the entries that a query asks for.
func (c *Client) fetchRange(ctx context.Context, n *node, q rangeQuery) (Range, error) {
	query := params{"log": q.log, "limit": q.limit}
	if q.first != 0 {
		query["fromIndex"] = q.first
	}
	if q.needsText && isPrivate(q.log) {
		query["disclose"] = true
	}
	return proveRecent(ctx, c, n, query, q.minHeight, func(receipt []byte) (Range, error) {
		found, err := c.verifier.rangeOf(receipt, q.log)
		if err == nil {
			err = found.beginsAt(cmp.Or(q.first, found.Oldest))
		}
		if err == nil && len(found.Entries) > q.limit {
			err = refuse("claim", "it has more than the %d entries that were asked for", q.limit)
		}
		return found, err
	})
}

// Terms are what one node says about a log. Nothing proves them, but the chain enforces [AppendOptions.IfRevision].
type Terms struct {
	Members   []string      // those that may append
	Readers   []string      // those that may read new entries; nil unless the log is private
	Retention time.Duration // for how long nobody may delete a new entry; 0 if the log has no retention time
	Expire    bool          // whether the chain deletes entries after that time
	Revision  int64         // 0 unless the log is an own log that was shared
	KeptUntil time.Time     // if not zero, an earlier and longer retention time keeps new entries until then
}

// Terms returns the unproven terms of a log.
func (c *Client) Terms(ctx context.Context, log string) (Terms, error) {
	if err := checkLogName(log); err != nil {
		return Terms{}, err
	}
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Terms, error) {
		if err := c.probe(ctx, n); err != nil {
			return Terms{}, err
		}
		var answer struct {
			Log struct {
				Members, Readers                           []string
				Expire                                     bool
				RetentionMillis, Revision, KeptUntilMillis int64
			}
		}
		err := n.call(ctx, "log.get", params{"log": log}, &answer)
		given := answer.Log
		terms := Terms{Members: given.Members, Readers: given.Readers, Expire: given.Expire, Revision: given.Revision}
		terms.Retention = time.Duration(given.RetentionMillis) * time.Millisecond
		if given.KeptUntilMillis != 0 {
			terms.KeptUntil = time.UnixMilli(given.KeptUntilMillis)
		}
		return terms, err
	})
}
