package quorate

import (
	"cmp"
	"context"
	"fmt"

	"quorate.io/sdk/go/internal/pb/logpb"
)

// Find returns the range with just the entry that a member has appended with an id, so that its Receipt proves the
// entry. It fails with [ErrNotFound] if there is none, and with a [*TrimmedError] if the entry was deleted and its id
// is still known. Both errors are proven only until version 3 of the module has appended to the log. A private
// entry is disclosed as by [Client.Read].
func (c *Client) Find(ctx context.Context, log, member, id string) (Range, error) {
	if err := cmp.Or(checkLogName(log), checkMember(member), checkID(id)); err != nil {
		return Range{}, err
	}
	return failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Range, error) {
		index, found, err := c.findAt(ctx, n, rangeQuery{log: log, needsText: true}, member, id)
		if err == nil && index == 0 {
			err = final{fmt.Errorf("%w: %s has no entry of %s with the id %q", ErrNotFound, log, member, id)}
		}
		return found, err
	})
}

// findAt returns the index for which a member has used an id, which is 0 if it has not, and proves the entry there. If
// that was deleted, the index comes with the error of rangeAt. It sets the query's first index and limit.
func (c *Client) findAt(ctx context.Context, n *node, q rangeQuery, member, id string) (int64, Range, error) {
	inTable, err := c.indexInTable(ctx, n, q.log, member, id, q.minHeight)
	answer := struct{ Index int64 }{inTable}
	if err == nil && inTable == 0 {
		// The node also refuses a misspelt log or member.
		err = n.call(ctx, "log.find", params{"log": q.log, "id": id, "member": member, "minHeight": q.minHeight}, &answer)
	}
	if err != nil || answer.Index <= 0 {
		return 0, Range{}, err
	}
	q.first, q.limit = answer.Index, 1
	found, err := c.rangeAt(ctx, n, q)
	hasID := len(found.Entries) == 1 && found.Entries[0].Member == member && found.Entries[0].ID == id
	mayHaveHadID := inTable != 0 || within(found.treeFirst, 1, answer.Index)
	if (err == nil && !hasID) || (isTrimmed(err) && !mayHaveHadID) {
		return 0, Range{}, refuse("claim", "entry %d lacks the id that the node has found there", answer.Index)
	}
	return answer.Index, found, err
}

// indexInTable proves the index of an id that was used before version 3 of the module, which is 0 if it was not.
func (c *Client) indexInTable(ctx context.Context, n *node, log, member, id string, minHeight int64) (int64, error) {
	key := log + "/" + member + "/" + id
	query := params{"table": "log/ids", "key": key}
	var position logpb.Position
	_, err := proveRecent(ctx, c, n, query, minHeight, func(encoded []byte) (Proof, error) {
		r, proof, err := c.verifier.verify(encoded)
		if err != nil {
			return proof, err
		}
		if claim := r.GetEntry(); claim.GetKind() != "log/ids" || claim.Name != key ||
			!decodeCanonical(claim.Value, &position) {
			return proof, refuse("claim", "it is not about the id %q", id)
		}
		return proof, nil
	})
	return position.Index, err
}
