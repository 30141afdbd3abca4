package quorate

import (
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"slices"
	"sync"
	"time"
)

const (
	maxProducers     = 64               // of one client in one log, since each takes a row of the state for a day
	producerDeadline = 12 * time.Hour   // log.md, Temporary producers
	producerMaxAge   = time.Hour        // long before the chain could forget it
	producerPause    = 10 * time.Second // after a refusal
)

// A producerPool lends the temporary producers of a client, so that concurrent calls neither wait for each other nor
// fail together. Its zero value is ready, and it is safe for concurrent use.
type producerPool struct {
	mutex       sync.Mutex
	shelves     map[shelfKey]*shelf
	pausedUntil time.Time
	nextSweep   time.Time
}

type shelfKey struct{ log, member string }

type shelf struct {
	idle []*producer
	lent int
}

// take returns nil if no producer is idle, and no further one may be made.
func (pool *producerPool) take(log, member string, now time.Time) *producer {
	now = now.Round(0) // the monotonic clock may stop while the machine sleeps, and the chain's does not
	pool.mutex.Lock()
	defer pool.mutex.Unlock()
	pool.sweep(now)
	s := pool.shelves[shelfKey{log, member}]
	if s == nil {
		s = new(shelf)
		pool.shelves[shelfKey{log, member}] = s
	}
	s.dropWornOut(now)
	var p *producer
	if last := len(s.idle) - 1; last >= 0 {
		p, s.idle = s.idle[last], s.idle[:last]
	} else if s.lent < maxProducers && !now.Before(pool.pausedUntil) {
		name := fmt.Sprintf("%s%d:%s", temporaryPrefix, now.Add(producerDeadline).Unix(),
			base64.RawURLEncoding.EncodeToString(randomBytes(12)))
		p = &producer{name: name, member: member, wornOut: now.Add(producerMaxAge)}
	} else {
		return nil
	}
	s.lent++
	return p
}

func (pool *producerPool) giveBack(log string, p *producer, isReusable bool) {
	pool.mutex.Lock()
	defer pool.mutex.Unlock()
	s := pool.shelves[shelfKey{log, p.member}]
	if s.lent--; isReusable {
		s.idle = append(s.idle, p)
	}
}

// pause keeps a chain that has refused a producer from being asked again at once.
func (pool *producerPool) pause(now time.Time) {
	pool.mutex.Lock()
	defer pool.mutex.Unlock()
	pool.pausedUntil = now.Add(producerPause)
}

// sweep forgets the logs that are no longer appended to.
func (pool *producerPool) sweep(now time.Time) {
	if now.Before(pool.nextSweep) {
		return
	}
	kept := map[shelfKey]*shelf{}
	for key, s := range pool.shelves {
		if s.dropWornOut(now); s.lent+len(s.idle) > 0 {
			kept[key] = s
		}
	}
	pool.shelves, pool.nextSweep = kept, now.Add(time.Minute)
}

func (s *shelf) dropWornOut(now time.Time) {
	s.idle = slices.DeleteFunc(s.idle, func(p *producer) bool { return now.After(p.wornOut) })
}

func randomBytes(length int) []byte {
	random := make([]byte, length)
	rand.Read(random)
	return random
}
