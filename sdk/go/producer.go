package quorate

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/logv3pb"
)

// maxSequence is the greatest number of an entry.
const maxSequence = 999_999_999_999_999_999

var producerPattern = regexp.MustCompile(`^[\w.-]{1,256}$`)

// A Producer appends numbered entries to a log, so that a program can resume after a restart: it opens the producer
// again, and goes on after [Producer.LastSequence]. It is safe for concurrent use, but its calls wait for each other.
type Producer struct {
	client  *Client
	log     string
	options AppendOptions // with the member

	mutex     sync.Mutex
	state     producer
	hasFailed bool
}

// OpenProducer creates a member's producer in a log, or takes it over, and proves its last number. The appends of
// whoever has opened it before then fail with an [*RPCError] of the code PRODUCER_FENCED. The name has 1 to 256 of the
// characters A-Z a-z 0-9 . _ -. It needs version 3 of the module.
//
// The options are as for [Client.AppendAll], and apply to all appends. Each member has its own producer of a name, so
// set Member if the client has nodes of several members. After any error, it is safe to open the producer again.
func (c *Client) OpenProducer(ctx context.Context, log, name string, options *AppendOptions) (*Producer, error) {
	a := &appending{client: c, log: log, AppendOptions: *cmp.Or(options, &AppendOptions{})}
	if err := a.checkForMany(); err != nil {
		return nil, err
	}
	if !producerPattern.MatchString(name) {
		return nil, invalid("a producer's name has 1 to 256 of A-Z a-z 0-9 . _ -")
	}
	open := &logv3pb.OpenProducer{Log: log, Producer: name, Session: randomBytes(16)}
	last, err := failover(ctx, c, &c.writer, func(ctx context.Context, n *node) (int64, error) {
		member, err := c.prepareWrite(ctx, n, a.Member, true)
		if err != nil {
			return 0, err
		}
		var answer written
		err = n.call(ctx, "log.openProducer", params{"log": log, "producer": name, "session": hexBytes(open.Session)}, &answer)
		if err != nil && !mayHaveExecuted(err) {
			return 0, endIfRejected(n, err)
		}
		if a.Member, a.isPending = member, true; err != nil {
			return 0, err
		}
		return c.proveOpening(ctx, open, answer)
	})
	if err != nil && a.isPending {
		return nil, &OutcomeUnknownError{Cause: err}
	} else if err != nil {
		return nil, err
	}
	state := producer{name: name, member: a.Member, session: open.Session, last: last}
	return &Producer{client: c, log: log, options: a.AppendOptions, state: state}, nil
}

// proveOpening returns the producer's last number. The session is new, so no earlier transaction can have this call.
func (c *Client) proveOpening(ctx context.Context, open *logv3pb.OpenProducer, w written) (int64, error) {
	call, result := &logv3pb.Call{Kind: &logv3pb.Call_OpenProducer{OpenProducer: open}}, new(logv3pb.Result)
	_, err := c.proveCalls(ctx, w, 0, "log", 1, func(_ int, encodedCall, encodedResult []byte) int {
		return countIf(encodes(encodedCall, call) && proto.Unmarshal(encodedResult, result) == nil)
	})
	return result.GetOpened(), err
}

// LastSequence returns the number of the producer's last entry that is proven to be in the log, or 0 if it has none.
func (p *Producer) LastSequence() int64 {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.state.last
}

// Append appends entries like [Client.AppendAll]. They have no ids. The Sequence of each must be above all earlier
// ones, and has at most 18 digits. It may leave numbers out, so an offset or the id of a row can serve.
//
// After any error but [ErrInvalid], further calls fail with [ErrProducerFailed]. Open the producer again: that stops
// the entries that are still under way, and tells which have arrived.
func (p *Producer) Append(ctx context.Context, entries ...NewEntry) ([]Outcome, error) {
	if err := checkAll(entries, true); err != nil {
		return nil, err
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	a := &appending{client: p.client, log: p.log, AppendOptions: p.options, producer: &p.state}
	outcomes := make([]Outcome, len(entries))
	defer a.complete(outcomes)
	if p.hasFailed {
		return outcomes, ErrProducerFailed
	}
	numbered, last := slices.Clone(entries), p.state.last
	for i := range numbered {
		sequence := cmp.Or(numbered[i].Sequence, last+1)
		if !within(sequence, last+1, maxSequence) {
			return nil, invalid("entries[%d]: the number must be above %d, with at most 18 digits, unlike %d",
				i, last, sequence)
		}
		numbered[i].Sequence, last = sequence, sequence
	}
	err := a.sendAll(ctx, numbered, outcomes)
	p.hasFailed = err != nil
	return outcomes, err
}
