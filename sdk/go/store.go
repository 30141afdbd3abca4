package quorate

import (
	"context"
	"strings"
	"unicode"
	"unicode/utf8"

	"quorate.io/sdk/go/internal/pb/kvpb"
)

// MaxValueBytes is the greatest length of a value in the store.
const MaxValueBytes = 32_768

// Get returns the proven value of the key MEMBER/NAME, or its proven absence.
func (c *Client) Get(ctx context.Context, key string) (Value, error) {
	if err := checkKey(key); err != nil {
		return Value{}, err
	}
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Value, error) {
		return proveRecent(ctx, c, n, params{"key": key}, 0, func(receipt []byte) (Value, error) {
			return c.verifier.Key(receipt, key)
		})
	})
}

// Put sets the value of the key MEMBER/NAME, signed by a node of that member, and returns the proven transaction.
//
// The receipt shows that exactly this call succeeded, within [Config.MaxAge] and after every block that the client had
// proven before. Within these limits, a dishonest node can show an identical earlier call instead of making a new one.
//
// The call goes to another node only if nothing was sent. If it may have taken effect but is not proven, it fails with
// an [*OutcomeUnknownError].
func (c *Client) Put(ctx context.Context, key string, value []byte) (Transaction, error) {
	return c.put(ctx, &kvpb.Put{Key: key, Value: value}, params{})
}

// PutIfAbsent is like [Client.Put], but fails if the key has a value, with an [*RPCError] of the code VALUE_MISMATCH.
func (c *Client) PutIfAbsent(ctx context.Context, key string, value []byte) (Transaction, error) {
	put := &kvpb.Put{Key: key, Value: value, Condition: &kvpb.Put_IfAbsent{IfAbsent: true}}
	return c.put(ctx, put, params{"ifAbsent": true})
}

// PutIfValue is like [Client.Put], but fails with the code VALUE_MISMATCH unless the key has the expected value.
func (c *Client) PutIfValue(ctx context.Context, key string, value, expected []byte) (Transaction, error) {
	put := &kvpb.Put{Key: key, Value: value, Condition: &kvpb.Put_IfValue{IfValue: expected}}
	return c.put(ctx, put, params{"ifValueHex": hexBytes(expected)})
}

// Delete deletes a key, with the guarantees of [Client.Put]. It fails with the code NO_SUCH_KEY if it has no value.
func (c *Client) Delete(ctx context.Context, key string) (Transaction, error) {
	call := &kvpb.Call{Kind: &kvpb.Call_Delete{Delete: &kvpb.Delete{Key: key}}}
	return c.write(ctx, "kv.delete", key, params{}, call)
}

// DeleteIfValue is like [Client.Delete], but fails with the code VALUE_MISMATCH if the key has another value.
func (c *Client) DeleteIfValue(ctx context.Context, key string, expected []byte) (Transaction, error) {
	deletion := &kvpb.Delete{Key: key, IfValue: append([]byte{}, expected...)} // nil would mean no condition
	call := &kvpb.Call{Kind: &kvpb.Call_Delete{Delete: deletion}}
	return c.write(ctx, "kv.delete", key, params{"ifValueHex": hexBytes(expected)}, call)
}

func (c *Client) put(ctx context.Context, put *kvpb.Put, arguments params) (Transaction, error) {
	arguments["valueHex"] = hexBytes(put.Value)
	return c.write(ctx, "kv.put", put.Key, arguments, &kvpb.Call{Kind: &kvpb.Call_Put{Put: put}})
}

// write calls a method of the store, and proves that the node has signed the expected call.
func (c *Client) write(
	ctx context.Context, method, key string, arguments params, call *kvpb.Call,
) (Transaction, error) {
	if err := checkKey(key); err != nil {
		return Transaction{}, err
	}
	put := call.GetPut()
	if max(len(put.GetValue()), len(put.GetIfValue()), len(call.GetDelete().GetIfValue())) > MaxValueBytes {
		return Transaction{}, invalid("a value has at most %d bytes", MaxValueBytes)
	}
	arguments["key"] = key
	ctx, cancel := c.withDeadline(ctx)
	defer cancel()
	member, _, _ := strings.Cut(key, "/")
	above := c.observe(0)
	answer, err := failover(ctx, c, &c.writer, func(share context.Context, n *node) (answer written, err error) {
		if _, err := c.prepareWrite(share, n, member, true); err != nil {
			return answer, err
		}
		// Once it is sent, no other node can get the write, so this one may use all the time.
		err = n.call(ctx, method, arguments, &answer)
		return answer, endUnlessRepeatable(n, err)
	})
	if err != nil {
		return Transaction{}, err
	}
	tx, err := c.proveCalls(ctx, answer, above, "kv", 1, func(_ int, encoded, _ []byte) int {
		return countIf(encodes(encoded, call))
	})
	if err != nil {
		return Transaction{}, &OutcomeUnknownError{Cause: err}
	}
	return tx, nil
}

// checkKey refuses a short key, which a node would complete with a member of its choice.
func checkKey(key string) error {
	if strings.Index(key, "/") < 1 || len(key) > 256 || !utf8.ValidString(key) ||
		strings.ContainsFunc(key, unicode.IsControl) {
		return invalid("write the key as MEMBER/NAME, with at most 256 bytes of UTF-8 and no control characters")
	}
	return nil
}
