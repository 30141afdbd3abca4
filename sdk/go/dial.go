package quorate

import (
	"cmp"
	"context"
	"net"
	"time"
)

// headStart is the time for which an address may be silent before the next one is tried too (RFC 8305, section 5).
const headStart = 250 * time.Millisecond

// A resolver returns the addresses of a host: at least one, and the preferred one first.
type resolver func(ctx context.Context, host string) ([]string, error)

// dial connects to whichever address of a host answers first. A net.Dialer would wait for a silent address until the
// operating system gives up, since the context of a transport's dial has no deadline.
func (lookUp resolver) dial(ctx context.Context, network, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	untried, err := lookUp(ctx, host)
	if err != nil {
		return nil, err
	}
	type outcome struct {
		conn net.Conn
		err  error
	}
	outcomes := make(chan outcome)
	race, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	attempt := func(ip string) {
		conn, err := new(net.Dialer).DialContext(race, network, net.JoinHostPort(ip, port))
		select {
		case outcomes <- outcome{conn, err}:
		case <-race.Done():
			if err == nil {
				conn.Close()
			}
		}
	}
	var failure error
	for pending := len(untried); pending > 0; {
		var next <-chan time.Time
		if len(untried) > 0 {
			go attempt(untried[0])
			untried, next = untried[1:], time.After(headStart)
		}
		select {
		case ended := <-outcomes:
			if ended.err == nil {
				return ended.conn, nil
			}
			failure = cmp.Or(failure, ended.err)
			pending--
		case <-next:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return nil, failure
}
