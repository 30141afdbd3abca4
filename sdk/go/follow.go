package quorate

import (
	"context"
	"errors"
	"iter"
	"time"
)

// Follow yields the proven entries of a log in order and without gaps, and waits for new ones. It outlasts nodes that
// are unavailable or behind the position, and reports that to the logger. It ends when the loop does, or by yielding
// one error: that of the context, or any other of [Client.Read], including [ErrNoNode]. To resume, follow after the
// last entry's Position.
//
// Each page has the time [Config.Timeout]. After a page that has not arrived in that time, it asks for smaller ones.
func (c *Client) Follow(ctx context.Context, log string, start Start) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		next, hasWaited, limit := start, false, MaxEntries
		var noticed time.Time
		for ctx.Err() == nil {
			began := time.Now()
			bounded, cancel := context.WithTimeout(ctx, c.timeout)
			page, err := c.Read(bounded, log, next, limit)
			cancel()
			if errors.Is(err, ErrNoNode) {
				yield(Entry{}, err)
				return
			}
			// client-rules.md, Slow links.
			if errors.Is(err, ErrUnavailable) {
				limit = max(1, limit/8)
			} else if time.Since(began) < c.timeout/4 {
				limit = min(2*limit, MaxEntries)
			}
			if errors.Is(err, ErrUnavailable) || errors.Is(err, ErrBehind) || ctx.Err() != nil {
				if ctx.Err() == nil && time.Since(noticed) > time.Minute {
					c.logger.WarnContext(ctx, "quorate: the follower waits", "log", log, "reason", err)
					noticed = time.Now()
				}
				pause(ctx, maxPause)
				continue
			}
			if err != nil {
				yield(Entry{}, err)
				return
			}
			for _, entry := range page.Entries {
				if ctx.Err() == nil && !yield(entry, nil) {
					return
				}
			}
			if hasWaited && len(page.Entries) == 0 {
				pause(ctx, maxPause) // a node that ends every wait at once must not cause a busy loop
			}
			next, noticed, hasWaited = After(page.Next), time.Time{}, page.Next.Index >= page.Newest
			if hasWaited {
				c.awaitEntry(ctx, log, page.Next.Index+1)
			}
		}
		yield(Entry{}, ctx.Err())
	}
}

// awaitEntry returns when the current node says that it has an entry, or after some seconds. The answer proves nothing,
// and the next read finds any failure again, so both are ignored.
func (c *Client) awaitEntry(ctx context.Context, log string, index int64) {
	wait := min(5*time.Second, c.timeout/2)
	ctx, cancel := context.WithTimeout(ctx, wait+c.timeout/2)
	defer cancel()
	query := params{"log": log, "from": index, "limit": 1, "waitMillis": wait.Milliseconds()}
	if isPrivate(log) {
		query["disclose"] = false // it is true by default for a token that names the log
	}
	_ = c.nodes[c.reader.Load()].call(ctx, "log.read", query, &struct{}{})
}
