package quorate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"
)

var errOtherMember = errors.New("the node cannot sign for this member")

// prepareWrite checks that a node can sign now, for the wanted member if there is one, and returns the node's member.
// That is learned before the first write, since the node may be gone by the time that it matters. Only a node that has
// just had a write finalized needs no probe.
func (c *Client) prepareWrite(ctx context.Context, n *node, wanted string, needsProbe bool) (string, error) {
	if n.member.Load() == nil {
		var identity struct{ Member string }
		if err := n.call(ctx, "system.identity", params{}, &identity); err != nil {
			return "", err
		}
		if identity.Member == "" {
			return "", errors.New("the node belongs to no member, so it cannot sign: use a node of your member")
		}
		n.member.Store(&identity.Member)
	}
	member := *n.member.Load()
	if wanted != "" && member != wanted {
		return "", fmt.Errorf("%w: it belongs to %.64q, so use a node of %q", errOtherMember, member, wanted)
	}
	if !needsProbe {
		return member, nil
	}
	return member, c.probe(ctx, n)
}

// written is the part of the answer to a write that leads to its proof.
type written struct {
	Height int64
	TxID   Hash
}

// proveCalls proves that the transaction of a write succeeded recently and above a height, and that its calls of the
// module make a number of writes in their order. The function ours says how many one call adds to those found so far.
// A node may put the calls of several callers into one transaction.
func (c *Client) proveCalls(
	ctx context.Context, w written, above int64, module string, count int, ours func(found int, call, result []byte) int,
) (Transaction, error) {
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Transaction, error) {
		tx, err := c.transactionAt(ctx, n, w.TxID, params{"content": true, "minHeight": w.Height})
		if err != nil {
			return tx, err
		}
		if time.Since(tx.Block.Time) > c.maxAge {
			return tx, refuse("claim", "transaction %s is older than the maximum age, by this machine's clock", tx.ID)
		}
		found := 0
		for i := range min(len(tx.Calls), len(tx.Results)) {
			if tx.Block.Height > above && tx.Calls[i].Module == module {
				if found += ours(found, tx.Calls[i].Encoded, tx.Results[i].Encoded); found == count {
					return tx, nil
				}
			}
		}
		return tx, refuse("claim", "it does not show that transaction %s made this write", w.TxID)
	})
}

func encodes(encoded []byte, call proto.Message) bool {
	signed := call.ProtoReflect().New().Interface()
	return proto.Unmarshal(encoded, signed) == nil && proto.Equal(signed, call)
}

func countIf(holds bool) int {
	if holds {
		return 1
	}
	return 0
}
