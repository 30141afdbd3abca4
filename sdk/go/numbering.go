package quorate

import (
	"crypto/rand"
	"errors"
	"time"
)

// A producer numbers the entries of one member in one log (log.md, Producers). One call at a time uses it.
type producer struct {
	name, member string
	session      []byte    // nil for a temporary one
	last         int64     // the number of its last entry that is proven to be in the log
	wornOut      time.Time // when a temporary one is replaced
	isRetired    bool      // whether a temporary one's entries go under their ids
}

// numbers reports whether entries are sent under the producer, which may be nil.
func (p *producer) numbers() bool { return p != nil && !p.isRetired }

func (p *producer) lastAppended() int64 {
	if p == nil {
		return 0
	}
	return p.last
}

// beginRun precedes entries that all have ids, or all have none. The latter get theirs in place.
func (a *appending) beginRun(entries []NewEntry) {
	if entries[0].ID == "" {
		a.unnamed = entries
	}
}

// endRun gives back the temporary producer. Unless all its entries are in the log, it is not used again: a number that
// it has given may be missing, or may yet arrive.
func (a *appending) endRun(isComplete bool) {
	a.release(isComplete)
	a.unnamed, a.namedFor = nil, ""
}

func (a *appending) release(isReusable bool) {
	if a.producer != nil {
		a.client.producers.giveBack(a.log, a.producer, isReusable && !a.producer.isRetired)
		a.producer = nil
	}
}

// name gives ids to the entries that had none. That waits for the member, to which a producer belongs. The member
// changes only while no node can have signed anything.
func (a *appending) name(member string) {
	if a.unnamed == nil || a.namedFor == member {
		return
	}
	a.release(false)
	if a.namedFor = member; a.IfIndex == 0 {
		a.producer = a.client.producers.take(a.log, member, time.Now())
	}
	a.assignIDs()
}

func (a *appending) assignIDs() {
	for i := range a.unnamed {
		if entry, p := &a.unnamed[i], a.producer; p == nil {
			entry.ID, entry.Sequence = rand.Text(), 0
		} else {
			entry.Sequence = p.last + 1 + int64(i)
			entry.ID = idOf("", p.name, entry.Sequence)
		}
	}
}

// advance notes which of the first entries are proven to be in the log.
func (a *appending) advance(entries []NewEntry, results []placement) {
	for i, result := range results {
		if result.Index == 0 || a.producer == nil {
			break
		}
		a.producer.last = entries[i].Sequence
	}
	if a.unnamed != nil {
		a.unnamed = a.unnamed[len(results):]
	}
}

// giveUpProducer reports whether an error refuses the temporary producer, and the entries can be sent with ids instead.
func (a *appending) giveUpProducer(err error) bool {
	refusal, isRefusal := errors.AsType[*RPCError](err)
	switch {
	case !isRefusal || is[*screeningError](err) || !a.producer.numbers() || a.producer.session != nil:
		return false
	case refusal.Code == codeInvalidParams || hasCode(err, "OLD_LOG_MODULE", "PRODUCER_FENCED"):
		// The node or the chain is too old, or another process has repeated an entry by its id.
		a.producer.isRetired = true
	case hasCode(err, "TOO_MANY_PRODUCERS", "PRODUCER_EXPIRED") && !a.isPending && a.unsettled == 0:
		// The chain would refuse the producer's ids too. They can change, since none can be in the log.
		a.release(false)
		a.assignIDs()
	default:
		return false
	}
	a.abandon()
	a.client.producers.pause(time.Now())
	return true
}
