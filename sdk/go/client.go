package quorate

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
)

// A Config describes a [Client]. Only Genesis and Nodes are required.
type Config struct {
	Genesis *Genesis
	Nodes   []Node // in the order in which they are tried
	Trusted Block  // where verification begins; see [NewVerifier]

	MaxAge  time.Duration // of a block that proves current state, by the local clock; 5 minutes by default
	Timeout time.Duration // of a call with all its attempts, unless its context has a deadline; 15 seconds by default
	TLS     *tls.Config   // set RootCAs for a private certificate authority
	Logger  *slog.Logger  // for notices about failover and waiting; [slog.Default] by default

	// TrustedNetwork allows tokens for http:// URLs outside loopback, where they are sent unencrypted. So does the
	// environment variable QUORATE_CLIENT_TRUSTED_NETWORK=true.
	TrustedNetwork bool

	// TokenFunc gives the token for each request to a node that has neither Token nor TokenFile. It gets the node's URL,
	// because a token is meant for the nodes of one member. It should keep a token until shortly before that expires, and
	// must be safe for concurrent use.
	TokenFunc func(ctx context.Context, url string) (string, error)
}

// A Client reads and writes at the nodes of one chain, and verifies their answers. It is safe for concurrent use.
//
// It stays with a node until that fails, and then tries the next. Nodes that are unreachable, stale or overloaded are
// tried again until the deadline, and the call then fails with [ErrUnavailable]. Until a node has answered this client,
// however, a call fails at once with [ErrNoNode] if no URL leads to a node. If the whole chain is overloaded, a write
// waits for as long as its node says, and is then repeated there.
//
// Besides the errors that it names, a method can fail with [ErrInvalid], [ErrHistoryChanged], a [*ProofError], an
// [*RPCError], an [*HTTPError], or the error of its context, of a token file or function, or of a certificate.
type Client struct {
	verifier        *Verifier
	nodes           []*node
	maxAge, timeout time.Duration
	logger          *slog.Logger

	// The indexes of the current nodes. A read that fails over must not change the member that signs the writes.
	reader, writer atomic.Int32

	producers producerPool

	mutex  sync.Mutex
	height int64 // of the newest block that was proven
}

// NewClient checks a configuration and the proxy variables, and calls no node. It fails like [NewVerifier].
func NewClient(config Config) (*Client, error) {
	verifier, err := NewVerifier(config.Genesis, config.Trusted)
	if err != nil {
		return nil, err
	}
	if len(config.Nodes) == 0 || config.MaxAge < 0 || config.Timeout < 0 {
		return nil, invalid("a client needs at least one node, and its durations must not be negative")
	}
	c := &Client{
		verifier: verifier,
		maxAge:   cmp.Or(config.MaxAge, 5*time.Minute),
		timeout:  cmp.Or(config.Timeout, 15*time.Second),
		logger:   cmp.Or(config.Logger, slog.Default()),
		height:   config.Trusted.Height,
	}
	var answered atomic.Bool
	for _, given := range config.Nodes {
		n, err := newNode(given, config, verifier.genesis.chain, &answered)
		if err != nil {
			return nil, err
		}
		c.nodes = append(c.nodes, n)
	}
	return c, nil
}

// Close closes the idle connections. It does not interrupt calls.
func (c *Client) Close() {
	for _, n := range c.nodes {
		n.http.CloseIdleConnections()
	}
}

// withDeadline applies the client's timeout, unless the caller has set a deadline.
func (c *Client) withDeadline(ctx context.Context) (context.Context, context.CancelFunc) {
	if _, hasDeadline := ctx.Deadline(); hasDeadline {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, c.timeout)
}

// observe notes the height of a proven block, and returns the greatest so far.
func (c *Client) observe(height int64) int64 {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.height = max(c.height, height)
	return c.height
}

type proven interface{ block() Block }

func (p Proof) block() Block { return p.Block }

// prove fetches a receipt from one node, and verifies it.
func prove[T proven](ctx context.Context, c *Client, n *node, query params, verify func([]byte) (T, error)) (T, error) {
	if height := c.verifier.trusted.Height; height != 0 {
		query["from"] = height
	}
	var answer struct{ Receipt hexBytes }
	var fact T
	err := n.call(ctx, "chain.receipt", query, &answer)
	if err == nil {
		fact, err = verify(answer.Receipt)
	}
	if err != nil {
		return fact, c.explain(ctx, n, err)
	}
	c.observe(fact.block().Height)
	return fact, nil
}

// proveRecent is prove for state, which can change. The client's own height is not sent as minHeight, because a node of
// a restarted chain would wait for it, and never show its chain.
func proveRecent[T proven](
	ctx context.Context, c *Client, n *node, query params, minHeight int64, verify func([]byte) (T, error),
) (T, error) {
	query["minHeight"] = minHeight
	minHeight = max(minHeight, c.observe(0))
	began := time.Now()
	fact, err := prove(ctx, c, n, query, verify)
	if err != nil {
		return fact, err
	}
	if block := fact.block(); block.Height < minHeight {
		return fact, fmt.Errorf("%w: it is block %d, but the chain has reached %d", ErrStale, block.Height, minHeight)
	} else if age := began.Sub(block.Time); age > c.maxAge {
		return fact, fmt.Errorf("%w: block %d has the age %s, so check the node and this machine's clock",
			ErrStale, block.Height, age.Round(time.Second))
	}
	return fact, nil
}

// explain replaces an error whose true cause is that the node is on another chain.
func (c *Client) explain(ctx context.Context, n *node, err error) error {
	_, isRefusal := errors.AsType[*RPCError](err)
	if bad, ok := errors.AsType[*ProofError](err); isRefusal || (ok && bad.Check == "chain") {
		if other := c.checkChain(ctx, n); errors.Is(other, ErrHistoryChanged) {
			return other
		}
	}
	return err
}

// checkChain asks for the node's head, which names the chain even if the node is stale.
func (c *Client) checkChain(ctx context.Context, n *node) error {
	var head struct{ Header hexBytes }
	err := n.call(ctx, "chain.head", params{}, &head)
	if h, ok := parseHeader(head.Header); ok && h.Chain != c.verifier.genesis.chain {
		return otherChain("the node", h.Chain, n.chain)
	}
	return err
}

func otherChain(subject string, chain, expected Hash) error {
	return fmt.Errorf("%w: %s belongs to the chain %s, but the genesis to %s. Check that they belong together. "+
		"If the chain was restarted, use its new genesis, and compare its logs with what you have processed",
		ErrHistoryChanged, subject, chain, expected)
}

// probe makes a short read, so that nothing is written at a node that is silent, stale or on another chain.
func (c *Client) probe(ctx context.Context, n *node) error {
	var answer struct{ AsOf struct{ ChainID Hash } }
	if err := n.call(ctx, "chain.upgrade", params{}, &answer); err != nil {
		return c.explain(ctx, n, err)
	}
	if chain := answer.AsOf.ChainID; chain != c.verifier.genesis.chain {
		return otherChain("the node", chain, n.chain)
	}
	return nil
}
