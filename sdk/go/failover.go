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

// A backlog error has the same node asked again after a time.
type backlog struct {
	error
	wait time.Duration
}

// failover makes an attempt at each node in turn, from the current one on, until one succeeds. It begins again while
// waiting may help (client-rules.md).
func failover[T any](
	ctx context.Context, c *Client, current *atomic.Int32, attempt func(context.Context, *node) (T, error),
) (none T, err error) {
	ctx, cancel := c.withDeadline(ctx)
	defer cancel()
	first, failed := int(current.Load()), &callError{nodes: c.nodes, errs: make([]error, len(c.nodes))}
	for delay := maxPause / 16; ctx.Err() == nil; delay = min(2*delay, maxPause) {
		for turn := 0; turn < len(c.nodes) && ctx.Err() == nil; turn++ {
			i := (first + turn) % len(c.nodes)
			hasOther := len(c.nodes) > 1 && (turn < len(c.nodes)-1 || classify(failed.decisive()) == busy)
			result, err := ask(ctx, c.nodes[i], hasOther, attempt)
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
		if failed.isHopeless() {
			return none, failed.asMistake()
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

// ask makes the attempt at one node, again after each backlog. The context must have a deadline.
func ask[T any](
	ctx context.Context, n *node, hasOther bool, attempt func(context.Context, *node) (T, error),
) (T, error) {
	deadline, _ := ctx.Deadline()
	for {
		// A silent node gets only half of the time while another one may still answer.
		end := deadline
		if hasOther {
			end = deadline.Add(-time.Until(deadline) / 2)
		}
		share, release := context.WithDeadline(ctx, end)
		result, err := attempt(share, n)
		release()
		full, isBacklog := err.(backlog)
		if !isBacklog {
			return result, err
		}
		if full.wait >= time.Until(deadline) {
			return result, final{fmt.Errorf("%w: the chain is overloaded, so retry in %s: %w",
				ErrUnavailable, full.wait, n.name(full.error))}
		}
		pause(ctx, full.wait)
	}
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
			parts = append(parts, e.nodes[i].name(err).Error())
		}
	}
	return strings.Join(parts, "; ")
}

func (e *callError) Unwrap() error { return e.decisive() }

func (e *callError) decisive() (decisive error) {
	for _, err := range e.errs {
		if err != nil && (decisive == nil || saysMore(err, decisive)) {
			decisive = err
		}
	}
	// A node that is down may yet accept a token that another has refused, unless there has never been a node.
	down := slices.IndexFunc(e.errs, func(err error) bool { return classify(err) == unreachable })
	if down >= 0 && dependsOnNode(decisive) && e.nodes[0].answered.Load() {
		return e.errs[down]
	}
	return decisive
}

// saysMore also prefers the refusal of a reader's node, such as NOT_GRANTED, to that of a node that cannot decrypt.
func saysMore(err, other error) bool {
	if classify(err) != classify(other) {
		return classify(err) > classify(other)
	}
	return hasCode(other, "NOT_A_READER", "NO_READER_KEY") && !dependsOnNode(err)
}

// isHopeless reports whether the URLs are probably wrong. Once a node has answered, the same failures are an outage.
func (e *callError) isHopeless() bool {
	return !e.nodes[0].answered.Load() && all(e.errs, suggestsWrongURL)
}

func (e *callError) asMistake() error {
	err := fmt.Errorf("%w: %w. Check that the node runs, and that the URL has its host, its RPC port (9944 by default) "+
		"and the right one of http and https", ErrNoNode, e)
	if is[*HTTPError](err) {
		return err
	}
	return unavailable{err}
}

// An unavailable error also matches ErrUnavailable, whose text would wrongly say that the time has run out.
type unavailable struct{ error }

func (e unavailable) Unwrap() []error { return []error{e.error, ErrUnavailable} }
