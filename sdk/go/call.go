package quorate

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
)

// The methods that [Client.Call] may repeat (rpc.md, Retries).
var (
	safeMethods = []string{
		"chain.head", "chain.receipt", "kv.list", "kv.watch",
		"log.agreement", "log.find", "log.get", "log.list", "log.read",
	}
	signedMethods = []string{
		"kv.delete", "kv.put", "log.append", "log.appendBatch", "log.attest", "log.grant", "log.openProducer",
		"log.share", "log.trim",
	}
)

// Call calls any method of docs/reference/rpc.md with parameters by name, and decodes its result like [json.Unmarshal].
// Nothing proves the result. Both arguments and result may be nil.
//
//   - The reads among log.*, and kv.list, kv.watch, chain.head and chain.receipt are repeated at any node.
//   - The writes among log.*, and kv.put and kv.delete are repeated only if nothing was sent.
//   - Every other method, and log.publishKey, is sent once, to the client's first node.
//
// Except in the first case, a call that may have taken effect fails with an [*OutcomeUnknownError]. The text of a
// private log goes only to a reader's node, as in [Client.Append].
func (c *Client) Call(ctx context.Context, method string, arguments map[string]any, result any) error {
	if target := reflect.ValueOf(result); result != nil && (target.Kind() != reflect.Pointer || target.IsNil()) {
		return invalid("the result must be nil or point to a value, and this %T does not", result)
	}
	if arguments == nil {
		arguments = params{}
	}
	if _, err := json.Marshal(arguments); err != nil {
		return invalid("the arguments of %s cannot be written as JSON: %v", method, err)
	}
	ctx, cancel := c.withDeadline(ctx)
	defer cancel()
	answer, err := c.route(ctx, method, func(ctx context.Context, n *node) (json.RawMessage, error) {
		return n.request(ctx, method, arguments, plain)
	})
	if err != nil || result == nil {
		return err
	}
	if err := json.Unmarshal(answer, result); err != nil {
		return fmt.Errorf("%s has succeeded, but its result does not fit a %T: %w", method, result, err)
	}
	return nil
}

func (c *Client) route(
	ctx context.Context, method string, send func(context.Context, *node) (json.RawMessage, error),
) (json.RawMessage, error) {
	switch {
	case slices.Contains(safeMethods, method):
		return failover(ctx, c, &c.reader, send)
	case slices.Contains(signedMethods, method):
		return failover(ctx, c, &c.writer, func(share context.Context, n *node) (json.RawMessage, error) {
			if err := c.probe(share, n); err != nil {
				return nil, err
			}
			answer, err := send(ctx, n)
			return answer, endUnlessRepeatable(n, err)
		})
	}
	answer, err := send(ctx, c.nodes[0])
	if err == nil {
		return answer, nil
	}
	failed := &callError{c.nodes[:1], []error{err}}
	switch {
	case mayHaveExecuted(err):
		return nil, &OutcomeUnknownError{Cause: failed}
	case failed.isHopeless():
		return nil, failed.asMistake()
	case classify(err).isTemporary():
		return nil, fmt.Errorf("%w: %w", ErrUnavailable, failed)
	}
	return nil, failed
}
