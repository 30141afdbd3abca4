package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"log"
	"os/signal"
	"reflect"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	rpc "github.com/cometbft/cometbft/rpc/client/http"
	coretypes "github.com/cometbft/cometbft/rpc/core/types"
	"github.com/cometbft/cometbft/types"
)

// These keep the history short enough to check all of it, however long a restart takes.
const (
	pause = 200 * time.Millisecond
	// When a copy has been silent for this many answers, the senders of the others slow down until it answers.
	maxLead    = 15
	slowPauses = 25
)

var background = context.Background()

// heights gives the height at which each transaction was executed.
type heights map[string]int64

func (all heights) add(tx []byte, height int64) {
	require(all[string(tx)] == 0, "%s occurs at the heights %d and %d", tx, all[string(tx)], height)
	all[string(tx)] = height
}

// A sender returns the height of its transaction. After an error, the outcome is unknown.
type sender func(*rpc.HTTP, types.Tx) (int64, error)

// check prints a line for each answer. The copy at the first URL has the subscriptions, so it must not be interrupted.
func check(application string, urls []string) {
	stop, cancel := signal.NotifyContext(background, syscall.SIGTERM)
	defer cancel()
	txEvents, blockEvents := subscribe(connect(urls[0]))
	answered := load(stop, urls)

	var last int64
	for _, height := range answered {
		last = max(last, height)
	}
	var first []string
	for _, url := range urls {
		client := connect(url)
		hashes, executed := readBlocks(client, application, last)
		if first == nil {
			first = hashes
		}
		require(slices.Equal(hashes, first), "%s has other blocks or app hashes than %s", url, urls[0])
		requireAll(answered, executed, "the blocks of "+url)
		for tx, height := range answered {
			find(client, application, tx, height)
		}
		browse(client, executed, last)
	}
	checkEvents(txEvents, blockEvents, answered, last)
	checkPool(connect(urls[0]))
	fmt.Printf("%d copies agree on %d blocks with %d answered transactions\n", len(urls), last, len(answered))
}

// No transaction is sent twice, because neither application refuses a replay.
func newTx() types.Tx {
	return types.Tx(rand.Text() + "=" + rand.Text())
}

func commit(client *rpc.HTTP, tx types.Tx) (int64, error) {
	result, err := client.BroadcastTxCommit(background, tx)
	if err != nil {
		return 0, err
	}
	require(result.CheckTx.IsOK() && result.TxResult.IsOK() && result.Height > 0, "%s has failed: %+v", []byte(tx), result)
	return result.Height, nil
}

func sendAndPoll(client *rpc.HTTP, tx types.Tx) (int64, error) {
	sent, err := client.BroadcastTxSync(background, tx)
	if err != nil {
		return 0, err
	}
	require(sent.Code == 0 && bytes.Equal(sent.Hash, tx.Hash()), "%s has failed: %+v", []byte(tx), sent)
	var height int64
	err = poll(20, func() error {
		found, err := client.Tx(background, sent.Hash, false)
		if err == nil {
			height = found.Height
		}
		return err
	})
	return height, err
}

func load(stop context.Context, urls []string) heights {
	answered := heights{}
	var lock sync.Mutex
	// For each copy, the number of all answers at the time of its latest one.
	latest := make([]int, len(urls))
	isAhead := func(number int) bool {
		lock.Lock()
		defer lock.Unlock()
		return latest[number]-slices.Min(latest) > maxLead
	}
	var senders sync.WaitGroup
	for number, url := range urls {
		for _, send := range []sender{commit, sendAndPoll} {
			client := connect(url)
			attempt := func() error {
				tx := newTx()
				height, err := send(client, tx)
				if err != nil {
					log.Println("no result from", url, err)
					return err
				}
				lock.Lock()
				defer lock.Unlock()
				answered.add(tx, height)
				latest[number] = len(answered)
				fmt.Println("answered by", url)
				return nil
			}
			senders.Go(func() {
				for stop.Err() == nil {
					_ = attempt()
					time.Sleep(pause)
					for pauses := 0; pauses < slowPauses && isAhead(number); pauses++ {
						time.Sleep(pause)
					}
				}
				// Both ways of sending must work at every copy in the end.
				await(attempt)
			})
		}
	}
	senders.Wait()
	return answered
}

// readBlocks returns the hashes of each block and of the state after it, and the transactions of all blocks.
func readBlocks(client *rpc.HTTP, application string, last int64) ([]string, heights) {
	await(func() error {
		status, err := client.Status(background)
		if err == nil && status.SyncInfo.LatestBlockHeight < last {
			return fmt.Errorf("%s has not reached height %d", client.Remote(), last)
		}
		return err
	})
	var hashes []string
	executed := heights{}
	for height := int64(1); height <= last; height++ {
		block := must(client.Block(background, &height))
		results := must(client.BlockResults(background, &height))
		require(len(results.TxsResults) == len(block.Block.Txs) && len(results.AppHash) > 0,
			"block %d has the results %+v", height, results)
		hashes = append(hashes, fmt.Sprintf("%s %X", block.BlockID.Hash, results.AppHash))
		for _, tx := range block.Block.Txs {
			executed.add(tx, height)
		}
		if application == "kvstore" {
			// Its app hash is its own count of the transactions that it has executed.
			count, _ := binary.Varint(results.AppHash)
			require(count == int64(len(executed)), "%d transactions were executed %d times", len(executed), count)
		}
	}
	return hashes, executed
}

func requireAll(answered, found heights, where string) {
	for tx, height := range answered {
		require(found[tx] == height, "%s was answered with height %d, but has %d in %s", tx, height, found[tx], where)
	}
}

func find(client *rpc.HTTP, application, tx string, height int64) {
	key, value, _ := strings.Cut(tx, "=")
	stored := must(client.ABCIQuery(background, "", []byte(key))).Response.Value
	require(string(stored) == value, "%s has the value %q for %s", client.Remote(), stored, tx)

	matches := func(found *coretypes.ResultTx) bool { return string(found.Tx) == tx && found.Height == height }
	require(matches(must(client.Tx(background, types.Tx(tx).Hash(), false))), "%s misplaces %s", client.Remote(), tx)

	// The transactions of the e2e application have no events.
	query := fmt.Sprintf("tx.height=%d", height)
	if application == "kvstore" {
		query = fmt.Sprintf("app.key='%s' AND app.creator='Cosmoshi Netowoko'", key)
	}
	perPage := 100
	found := must(client.TxSearch(background, query, false, nil, &perPage, "asc"))
	require(slices.ContainsFunc(found.Txs, matches) && (application != "kvstore" || found.TotalCount == 1),
		"%s finds %+v by %s", client.Remote(), found, query)
}

// browse reads the newest blocks and transactions up to a height, as an explorer does.
func browse(client *rpc.HTTP, executed heights, last int64) {
	listed := must(client.BlockchainInfo(background, 0, last))
	require(listed.LastHeight >= last && int64(len(listed.BlockMetas)) == min(last, 20), "%s lists %+v", client.Remote(), listed)
	for number, meta := range listed.BlockMetas {
		height := last - int64(number)
		block := must(client.Block(background, &height))
		require(meta.BlockID.Equals(block.BlockID) && meta.NumTxs == len(block.Block.Txs), "block %d is listed as %+v", height, meta)
		require(reflect.DeepEqual(must(client.BlockByHash(background, meta.BlockID.Hash)), block), "the hash of block %d finds another", height)
		for _, header := range []*types.Header{
			&meta.Header,
			must(client.Header(background, &height)).Header,
			must(client.HeaderByHash(background, meta.BlockID.Hash)).Header,
		} {
			require(reflect.DeepEqual(header, &block.Block.Header), "block %d has the header %+v", height, header)
		}
	}
	unknown := newTx().Hash()
	require(must(client.BlockByHash(background, unknown)).Block == nil && must(client.HeaderByHash(background, unknown)).Header == nil,
		"an unknown hash finds a block")

	inRange := 0
	for _, height := range executed {
		if height > last/2 {
			inRange++
		}
	}
	query := fmt.Sprintf("tx.height > %d AND tx.height <= %d", last/2, last)
	found := must(client.TxSearch(background, query, false, nil, nil, "desc"))
	require(found.TotalCount == inRange && len(found.Txs) == min(inRange, 30) && found.Txs[0].Height == last,
		"%s finds %+v by %s", client.Remote(), found, query)

	network := must(client.NetInfo(background))
	require(!network.Listening && network.NPeers == 0, "%s has the network %+v", client.Remote(), network)
}

// checkPool tries several transactions, because each may be executed before it is seen.
func checkPool(client *rpc.HTTP) {
	await(func() error {
		tx := newTx()
		if _, err := client.BroadcastTxSync(background, tx); err != nil {
			return err
		}
		pool := must(client.UnconfirmedTxs(background, nil))
		size := must(client.NumUnconfirmedTxs(background))
		if types.Txs(pool.Txs).Index(tx) < 0 || pool.Count != len(pool.Txs) || size.Count == 0 || size.TotalBytes < int64(len(tx)) {
			return fmt.Errorf("the pool is %+v, and has the size %+v", pool, size)
		}
		return nil
	})
}

type events <-chan coretypes.ResultEvent

func subscribe(client *rpc.HTTP) (txs, blocks events) {
	const capacity = 100_000
	succeed(client.Start())
	txs = must(client.Subscribe(background, "", "tm.event='Tx'", capacity))
	blocks = must(client.Subscribe(background, "", "tm.event='NewBlock'", capacity))
	// The client does not wait for the server's confirmation.
	await(func() error {
		if len(txs) > 0 && len(blocks) > 0 {
			return nil
		}
		_, err := commit(client, newTx())
		return errors.Join(errors.New("a subscription has no event"), err)
	})
	return txs, blocks
}

func checkEvents(txs, blocks events, answered heights, last int64) {
	announced := heights{}
	var newest int64
	await(func() error {
		for len(txs) > 0 {
			event := (<-txs).Data.(types.EventDataTx)
			announced.add(event.Tx, event.Height)
		}
		for len(blocks) > 0 {
			height := (<-blocks).Data.(types.EventDataNewBlock).Block.Height
			require(newest == 0 || height == newest+1, "the event of block %d follows that of %d", height, newest)
			newest = height
		}
		for tx := range answered {
			if announced[tx] == 0 {
				return fmt.Errorf("%s has no event", tx)
			}
		}
		if newest < last {
			return fmt.Errorf("block %d has no event", last)
		}
		return nil
	})
	requireAll(answered, announced, "the events")
}
