package quorate

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"time"
)

// brief is for calls that must run into their deadline.
var brief = Config{Timeout: time.Second}

func readAll(t *testing.T, client *Client) (Range, error) {
	return client.Read(t.Context(), testLog, Start{}, 100)
}

func status(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
}

func TestAReadFailsOverAndStaysWithTheNodeThatAnswered(t *testing.T) {
	t.Parallel()
	old, restarted := newChain("a"), newChain("x")
	old.age, restarted.id = time.Hour, Hash{2}
	for name, first := range map[string]*fakeNode{
		"hangs up":          newChain().node("alice", always(hangUp)),
		"is silent":         newChain().node("alice", always(silent)),
		"is stale":          newChain().node("alice", always(rpcError(codeStale, ""))),
		"is overloaded":     newChain().node("alice", always(rpcError(codeOverloaded, ""))),
		"refuses the token": newChain().node("alice", always(status(401))),
		"has a bad proxy":   newChain().node("alice", always(status(502))),
		"denies the log":    newChain().node("alice", always(rpcError(-32003, "NO_SUCH_LOG"))),
		"sends no receipt":  newChain().node("alice", always(params{"receipt": "00"})),
		"proves old state":  old.node("alice", nil),
		"has another chain": restarted.node("alice", nil),
	} {
		t.Run(name, func(t *testing.T) {
			client := connect(t, Config{Timeout: 4 * time.Second}, nil, first, newChain("a", "b").node("bob", nil))
			equal(t, texts(must(readAll(t, client)).Entries), "a b")
			asked := first.requests.Load()
			equal(t, asked > 0, true)
			check(t, errorOf(readAll(t, client)))
			equal(t, first.requests.Load(), asked)
		})
	}
}

func TestALaggingNodeIsAskedAgainEvenIfAnotherLies(t *testing.T) {
	lagging := newChain("a").node("alice", func(n *fakeNode, _ request) reply {
		if n.requests.Load() < 4 {
			return rpcError(codeStale, "")
		}
		return nil
	})
	liar := newChain().node("bob", always(params{"receipt": "00"}))
	equal(t, texts(must(readAll(t, connect(t, Config{}, lagging, liar))).Entries), "a")
}

func TestOneDeadlineCoversAllNodes(t *testing.T) {
	t.Parallel()
	client := connect(t, brief, newChain().node("alice", always(silent)), nil)
	err := errorOf(readAll(t, client))
	matches(t, err, ErrUnavailable)
	matches(t, err, context.DeadlineExceeded)
	for _, n := range client.nodes {
		contains(t, err.Error(), n.URL)
	}
}

func TestCancellingTheContextEndsACall(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	node := newChain().node("alice", func(*fakeNode, request) reply { cancel(); return silent })
	equal(t, errorOf(connect(t, Config{Timeout: time.Hour}, node).Get(ctx, "alice/key")), context.Canceled)
}

func TestIfNoNodeIsLeftTheErrorNamesTheFailedCheck(t *testing.T) {
	liar := newChain().node("alice", always(params{"receipt": "00"}))
	err := errorOf(readAll(t, connect(t, Config{}, nil, liar)))
	failsCheck(t, err, "form")
	equal(t, errors.Is(err, ErrUnavailable), false)
}

func TestABlockThatIsOlderThanTheMaximumAgeIsRefused(t *testing.T) {
	t.Parallel()
	chain := newChain("a")
	chain.age = 6 * time.Minute
	matches(t, errorOf(readAll(t, connect(t, brief, chain.node("alice", nil)))), ErrStale)
	check(t, errorOf(readAll(t, connect(t, Config{MaxAge: time.Hour}, chain.node("alice", nil)))))
}

func TestAClientNeverGoesBackToAnOlderBlock(t *testing.T) {
	t.Parallel()
	earlier := newChain("a").node("alice", nil)
	node := newChain("a", "b").node("alice", func(n *fakeNode, r request) reply {
		if n.requests.Load() > 1 {
			return earlier.answer(r)
		}
		return nil
	})
	client := connect(t, brief, node)
	check(t, errorOf(readAll(t, client)))
	matches(t, errorOf(readAll(t, client)), ErrStale)
}
