package quorate

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/chainpb"
)

// A Transaction is proven to have executed, though perhaps with a failure.
type Transaction struct {
	Proof
	ID      Hash
	Failure *Failure // nil if it succeeded; otherwise none of its calls had an effect
	Results []Message
	// Sender is the public key that signed the calls. Both are nil if the receipt has no content. Anybody can remove
	// that, so a caller that needs the calls must refuse a Transaction without a Sender.
	Sender []byte
	Calls  []Message
}

// A Failure says why a transaction failed.
type Failure struct {
	Call   int // the index of the call that failed, from 0
	Module string
	Code   string // such as NOT_OWNER; see docs/reference/errors.md
}

// A Message is a call of a module or its result, in the module's Protobuf encoding. If the operation or result is
// malformed, Module is empty, and Encoded has all of its bytes.
type Message struct {
	Module  string
	Encoded []byte
}

// Transaction verifies the receipt of an executed transaction, with or without its content.
func (v *Verifier) Transaction(receipt []byte, id Hash) (Transaction, error) {
	r, proof, err := v.verify(receipt)
	if err != nil {
		return Transaction{}, err
	}
	if r.GetExecution() == nil || Hash(r.result.TransactionId) != id {
		return Transaction{}, refuse("claim", "it does not say that transaction %s executed", id)
	}
	tx := Transaction{Proof: proof, ID: id, Sender: r.body.Sender}
	tx.Results, tx.Calls = messagesOf(r.result.Results), messagesOf(r.body.Operations)
	if failure := r.result.Failure; failure != nil {
		tx.Failure = &Failure{int(failure.Operation), failure.Module, failure.Code}
	}
	return tx, nil
}

// messagesOf also reads results, since an OperationResult has the same fields as an Operation.
func messagesOf(envelopes [][]byte) (messages []Message) {
	for _, encoded := range envelopes {
		var envelope chainpb.Operation
		if proto.Unmarshal(encoded, &envelope) != nil || envelope.Module == "" {
			envelope.Module, envelope.Call = "", encoded
		}
		messages = append(messages, Message{envelope.Module, envelope.Call})
	}
	return messages
}

// Transaction proves an executed transaction, however old it is. The content is missing if the node withholds it. For
// an unknown or pruned transaction, the error is an [*RPCError].
func (c *Client) Transaction(ctx context.Context, id Hash) (Transaction, error) {
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Transaction, error) {
		tx, err := c.transactionAt(ctx, n, id, params{"content": true})
		if refusal, ok := errors.AsType[*RPCError](err); ok && refusal.Data.Parameter == "content" {
			return c.transactionAt(ctx, n, id, params{})
		}
		return tx, err
	})
}

func (c *Client) transactionAt(ctx context.Context, n *node, id Hash, query params) (Transaction, error) {
	query["tx"] = id
	return prove(ctx, c, n, query, func(receipt []byte) (Transaction, error) {
		return c.verifier.Transaction(receipt, id)
	})
}
