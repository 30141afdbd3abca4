package quorate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// maxPause is the longest time before nodes that have failed are asked again.
const maxPause = 250 * time.Millisecond

// A final error ends a call without asking further nodes.
type final struct{ error }

// failover makes an attempt at each node in turn, from the current one on, until one succeeds. It begins again while
// waiting may help (consistency.md, Clients).
func failover[T any](
	ctx context.Context, c *Client, current *atomic.Int32, attempt func(context.Context, *node) (T, error),
) (none T, err error) {
	ctx, cancel := c.withDeadline(ctx)
	defer cancel()
	first, failed := int(current.Load()), &callError{nodes: c.nodes, errs: make([]error, len(c.nodes))}
	for delay := maxPause / 16; ctx.Err() == nil; delay = min(2*delay, maxPause) {
		for turn := 0; turn < len(c.nodes) && ctx.Err() == nil; turn++ {
			i := (first + turn) % len(c.nodes)
			// A silent node gets only half of the time while another one may still answer.
			deadline, _ := ctx.Deadline()
			if len(c.nodes) > 1 && (turn < len(c.nodes)-1 || classify(failed.decisive()) == busy) {
				deadline = deadline.Add(-time.Until(deadline) / 2)
			}
			share, release := context.WithDeadline(ctx, deadline)
			result, err := attempt(share, c.nodes[i])
			release()
			if end, isFinal := err.(final); isFinal {
				return none, end.error
			}
			if err == nil {
				if i != first && current.CompareAndSwap(int32(first), int32(i)) {
					c.logger.WarnContext(ctx, "quorate: changed to another node", "node", c.nodes[i].URL,
						"reason", failed.Error())
				}
				return result, nil
			}
			// That the time ran out says less than the node's earlier answer.
			if failed.errs[i] == nil || !errors.Is(err, context.DeadlineExceeded) {
				failed.errs[i] = err
			}
		}
		if !classify(failed.decisive()).isTemporary() && ctx.Err() == nil {
			return none, failed
		}
		pause(ctx, delay)
	}
	if errors.Is(ctx.Err(), context.Canceled) || failed.decisive() == nil {
		return none, ctx.Err()
	}
	if !classify(failed.decisive()).isTemporary() {
		return none, failed
	}
	return none, fmt.Errorf("%w (%w): %w", ErrUnavailable, ctx.Err(), failed)
}

func pause(ctx context.Context, duration time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
}

// A callError names the failure of every node, and wraps the decisive one.
type callError struct {
	nodes []*node
	errs  []error // nil for a node that was not asked
}

func (e *callError) Error() string {
	var parts []string
	for i, err := range e.errs {
		if err != nil {
			parts = append(parts, fmt.Sprintf("%s: %v", e.nodes[i].URL, err))
		}
	}
	return strings.Join(parts, "; ")
}

func (e *callError) Unwrap() error { return e.decisive() }

func (e *callError) decisive() (decisive error) {
	for _, err := range e.errs {
		if err != nil && (decisive == nil || classify(err) > classify(decisive)) {
			decisive = err
		}
	}
	// Tokens and keys differ between nodes, so one that is down may yet accept what another has refused.
	down := slices.IndexFunc(e.errs, func(err error) bool { return classify(err) == unreachable })
	if down >= 0 && classify(decisive) == refused {
		return e.errs[down]
	}
	return decisive
}
