package quorate

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"
)

// passTime is for how long a node that has passed the screening for a log is not asked again.
const passTime = time.Second

// A screeningError reports that a request was not sent, because the node has not passed the screening.
type screeningError struct{ error }

func (e *screeningError) Error() string { return "the request was not sent: " + e.error.Error() }

func (e *screeningError) Unwrap() error { return e.error }

// screen keeps the text of a private log from a node whose member is no reader (private-logs.md, Clients).
func (n *node) screen(ctx context.Context, method string, arguments params) error {
	isAppend := method == "log.append" || method == "log.appendBatch"
	// A former reader may still search what it could read, at the one node that it has named.
	isSearch := !n.isOnly && (arguments["entryKey"] != nil || arguments["entryKeyHex"] != nil)
	if !isAppend && !isSearch {
		return nil
	}
	log := logIn(arguments)
	if !isPrivate(log) || n.passes.holds(log, time.Now()) {
		return nil
	}
	if err := n.checkReader(ctx, log); err != nil {
		return &screeningError{err}
	}
	n.passes.add(log, time.Now())
	return nil
}

// logIn returns the name that the node would get, since a caller of [Client.Call] may give it any type.
func logIn(arguments params) (log string) {
	if encoded, err := json.Marshal(arguments["log"]); err == nil {
		_ = json.Unmarshal(encoded, &log) // anything but a string names no log
	}
	return log
}

// checkReader fails with the codes with which the node would refuse the text.
func (n *node) checkReader(ctx context.Context, log string) error {
	var answer struct {
		Log    struct{ Readers []string }
		Member string
	}
	if err := n.call(ctx, "log.get", params{"log": log}, &answer); err != nil {
		return err
	}
	var refusal RPCError
	switch {
	case answer.Log.Readers == nil:
		refusal.Code, refusal.Data.Code = codeNotFound, "NO_SUCH_LOG"
		refusal.Message = "there is no private log of this name: check it in quorate log list, " +
			"or create the log with quorate log share --readers"
	case !slices.Contains(answer.Log.Readers, answer.Member):
		refusal.Code, refusal.Data.Code = codeNoInstanceKey, "NOT_A_READER"
		refusal.Message = "this node's member is not a reader of the private log: use a node of your member, " +
			"or ask the log's owner to add it with quorate log share --readers"
	default:
		return nil
	}
	return &refusal
}

// passes has the logs for which one node has just passed the screening. Its zero value is ready, and it is safe for
// concurrent use.
type passes struct {
	mutex sync.Mutex
	ends  map[string]time.Time
}

func (p *passes) holds(log string, now time.Time) bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return now.Before(p.ends[log])
}

func (p *passes) add(log string, now time.Time) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.ends == nil {
		p.ends = map[string]time.Time{}
	}
	maps.DeleteFunc(p.ends, func(_ string, end time.Time) bool { return !now.Before(end) })
	p.ends[log] = now.Add(passTime)
}
