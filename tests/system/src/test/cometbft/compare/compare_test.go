package main

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"math"
	"os"
	"reflect"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	db "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"

	"quorate.test/cometbft/compare/store"
	"quorate.test/cometbft/traffic"
)

const repository = "../../../../../../"

func expect[T any](t *testing.T, what string, actual, expected T) {
	t.Helper()
	if !reflect.DeepEqual(actual, expected) {
		t.Errorf("%s:\n%v\nexpected:\n%v", what, actual, expected)
	}
}

type vector struct {
	Seed, Salt, Transaction string
	ExpiryMillis            int64
}

// putVector is the specification's transaction that writes "blue" to alice/colour, on the chain "basic".
func putVector() (put vector, chainID []byte) {
	var transactions []vector
	succeed(json.Unmarshal(must(os.ReadFile(repository+"docs/spec/vectors/transactions.json")), &transactions))
	var chains []struct{ Name, ChainID string }
	succeed(json.Unmarshal(must(os.ReadFile(repository+"docs/spec/vectors/chains.json")), &chains))
	for _, chain := range chains {
		if chain.Name == "basic" {
			chainID = unhex(chain.ChainID)
		}
	}
	return transactions[0], chainID
}

func TestTransactionsAreThoseOfTheSpecification(t *testing.T) {
	blue, chainID := putVector()

	transaction := signed(ed25519.NewKeyFromSeed(unhex(blue.Seed)), chainID, unhex(blue.Salt), time.UnixMilli(blue.ExpiryMillis),
		put{[]byte("alice/colour"), []byte("blue")})

	expect(t, "the transaction", transaction, unhex(blue.Transaction))
}

func TestTheApplicationOfCometBFTWritesEachKeyOfATransaction(t *testing.T) {
	database := db.NewMemDB()
	application := store.New(store.Minimal(database))
	transaction := signed(ed25519.NewKeyFromSeed(random(32)), random(32), random(16), time.Now(),
		put{[]byte("a"), []byte("1")}, put{[]byte("b"), []byte("2")})

	must(application.FinalizeBlock(t.Context(), &abci.RequestFinalizeBlock{Txs: [][]byte{transaction}}))
	must(application.Commit(t.Context(), nil))

	expect(t, "the values", string(must(database.Get([]byte("a"))))+string(must(database.Get([]byte("b")))), "12")
}

func TestTheRateOfALogCountsTheTimeOfItsLastCallAndAFailureSpoilsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := func(context.Context) (int, error) {
			time.Sleep(2 * time.Second)
			return 100, nil
		}
		refused := func(context.Context) (int, error) { return 100, os.ErrPermission }

		expect(t, "the rate", must(appendFor(3*time.Second, []appender{slow, slow})), 100)
		_, err := appendFor(3*time.Second, []appender{slow, refused})
		expect(t, "the error", err, os.ErrPermission)
	})
}

func TestTheApplicationOfCometBFTWritesOnlyWhatIsSignedAndAnswersAfterTheCommit(t *testing.T) {
	put, _ := putVector()
	signed := unhex(put.Transaction)
	forged := []byte(strings.Replace(string(signed), "blue", "pink", 1))
	database := db.NewMemDB()
	application := store.New(store.Minimal(database))
	isFinal := func(tx []byte) bool {
		select {
		case <-application.Final(tx):
			return true
		default:
			return false
		}
	}

	must(application.FinalizeBlock(t.Context(), &abci.RequestFinalizeBlock{Txs: [][]byte{signed, forged}}))
	expect(t, "final before the commit", isFinal(signed), false)
	must(application.Commit(t.Context(), nil))

	expect(t, "final", []bool{isFinal(signed), isFinal(forged)}, []bool{true, false})
	expect(t, "the value", string(must(database.Get([]byte("alice/colour")))), "blue")
}

// simulate runs a load on a fake clock.
func simulate(t *testing.T, plan traffic.Plan, send traffic.Send) (result traffic.Result) {
	synctest.Test(t, func(*testing.T) { result = traffic.Run(plan, send) })
	return result
}

// answerAfter never answers the clients or transactions with a number below silent.
func answerAfter(wait time.Duration, silent int) traffic.Send {
	return func(ctx context.Context, number int) error {
		if number < silent {
			<-ctx.Done()
			return ctx.Err()
		}
		time.Sleep(wait)
		return nil
	}
}

func TestTheRateLeavesOutTheLeadIn(t *testing.T) {
	result := simulate(t, traffic.Plan{Clients: 3, LeadIn: time.Second, Duration: 2 * time.Second}, answerAfter(100*time.Millisecond, 0))

	expect(t, "the rate and the median", []float64{result.PerSecond, result.Percentile(50)}, []float64{30, 100})
}

func TestASteadyLoadCountsTheWaitOfTransactionsThatItCouldNotSendInTime(t *testing.T) {
	// The first 2,400 fill the generator for 10 s. The others are due before 3 s, and are answered as soon as they are sent.
	var first sync.Once
	var resume time.Time
	result := simulate(t, traffic.Plan{Rate: 1000, Duration: 3 * time.Second}, func(context.Context, int) error {
		first.Do(func() { resume = time.Now().Add(10 * time.Second) })
		time.Sleep(time.Until(resume))
		return nil
	})

	expect(t, "the 30th shortest wait", result.Percentile(1), 7030)
}

func TestUnansweredTransactionsAreTheSlowest(t *testing.T) {
	result := simulate(t, traffic.Plan{Rate: 100, Duration: time.Second}, answerAfter(5*time.Millisecond, 2))

	expect(t, "percentiles 98 and 99", []float64{result.Percentile(98), result.Percentile(99)}, []float64{5, math.Inf(1)})
}

func TestAnUplinkDelaysPacketsAndDropsWhatItCannotSendIn100Milliseconds(t *testing.T) {
	var up uplink
	now := time.Now()
	var arrivals []time.Duration
	for range 5 {
		// A megabit takes 50 ms.
		if arrival, sent := up.send(link{delayMillis: 40, megabits: 20}, 125_000, now); sent {
			arrivals = append(arrivals, arrival.Sub(now)/time.Millisecond)
		}
	}

	expect(t, "milliseconds until the arrivals", arrivals, []time.Duration{90, 140, 190})
}

func TestTheTableShowsEachFigureInItsRowWithWhatWasNotAnswered(t *testing.T) {
	waiting := func(millis time.Duration, silent int) traffic.Result {
		return simulate(t, traffic.Plan{Rate: 10, Duration: time.Second}, answerAfter(millis*time.Millisecond, silent))
	}
	perSecond := func(rate float64) traffic.Result { return traffic.Result{PerSecond: rate} }
	figures := column{
		title: "System 1.0", start: 1240 * time.Millisecond, megabytes: 99.5,
		one: waiting(7, 0), steady: waiting(9, 1),
		cold: perSecond(150), some: perSecond(1280), many: perSecond(1_600_000), oneDown: traffic.Result{PerSecond: 300, Unanswered: 2},
		overLinks: []linkFigures{
			{link{40, 20}, waiting(190, 0), perSecond(800), perSecond(45)},
			{link{130, 100}, waiting(1100, 0), perSecond(500), perSecond(87)},
		},
	}
	loopback := `| On loopback | System 1.0 |
|---|---|
| one client, median wait in ms | 7 |
| 128 clients, transactions a second | 1,280 |
| the same with one validator down | 300 (2 unanswered) |
| 600 clients, transactions a second | 1,600,000 |
| a steady 1,000 a second, 99th percentile in ms | unknown (1 unanswered) |
| a validator's memory under load, MB | 100 |
| from the start until all four vote, s | 1.2 |
| 128 clients in the first 20 s, transactions a second | 150 |
`
	wideArea := `| **Over links of 40 ms and 20 Mbit/s; 130 ms and 100 Mbit/s** |  |
| one client, median wait in ms | 190; 1,100 |
| 600 clients, transactions a second | 800; 500 |
| 200 clients, values of 8 kB a second | 45; 87 |
`

	expect(t, "the table", table([]column{figures}, 1000, 20*time.Second), loopback+wideArea)
	figures.overLinks = nil
	expect(t, "the table without links", table([]column{figures}, 1000, 20*time.Second), loopback)
}
