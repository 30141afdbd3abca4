package quorate

import (
	"context"
	"slices"
	"time"

	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/logv3pb"
)

// newChainWithProducers takes whole batches of producers. It proves their entries like those of the earlier versions.
func newChainWithProducers() *fakeChain {
	chain := newChain()
	chain.producers, chain.perTransaction, chain.perCall = map[string]int64{}, 256, 4096
	return chain
}

// awaitTurn holds back an early batch, and reports whether its turn has come.
func (c *fakeChain) awaitTurn(ctx context.Context, r request) bool {
	for ; ctx.Err() == nil; time.Sleep(time.Millisecond) {
		c.Lock()
		isEarly := r.Params.Previous > c.producers[r.Params.Producer]
		c.Unlock()
		if !isEarly {
			return true
		}
	}
	return false
}

func (n *fakeNode) appendNumbered(r request) reply {
	c, p := n.chain, r.Params
	if c.producers == nil {
		return rpcError(-32003, "OLD_LOG_MODULE")
	}
	var answers []params
	if known := c.producers[p.Producer] - p.Previous; known > 0 {
		first := slices.IndexFunc(c.entries, func(e *logpb.Entry) bool {
			return e.Producer == p.Producer && e.Sequence == p.Previous+1
		})
		for i := range min(int(known), len(p.Entries)) {
			answers = append(answers, params{"outcome": "repeated", "index": first + 1 + i})
		}
		return params{"entries": answers, "height": c.height, "txId": Hash{}}
	}
	batch := &logv3pb.Batch{Log: testLog, Numbering: &logv3pb.Numbering{Producer: p.Producer, Previous: p.Previous}}
	placed := &logv3pb.Placed{First: c.newest() + 1, Count: int32(min(c.perCall, len(p.Entries)))}
	for _, entry := range p.Entries[:placed.Count] {
		c.producers[p.Producer]++
		c.addEntry(&logpb.Entry{Member: n.member, Producer: p.Producer, Sequence: c.producers[p.Producer], Data: entry.DataHex})
		batch.Entries = append(batch.Entries, &logv3pb.NewEntry{Data: entry.DataHex})
		answers = append(answers, params{"outcome": "appended", "index": c.newest()})
	}
	id := c.execute("log", executed{
		&logv3pb.Call{Kind: &logv3pb.Call_Batch{Batch: batch}},
		&logv3pb.Result{Kind: &logv3pb.Result_Placed{Placed: placed}},
	})
	return params{"entries": answers, "height": c.height, "txId": id}
}
