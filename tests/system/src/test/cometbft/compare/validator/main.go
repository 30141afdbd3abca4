// This program is one tuned validator of CometBFT, with its application in the same process. Its arguments are the
// addresses of all validators. The tests do not compile it, because CometBFT's node would add 370 packages to their build.
package main

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"

	db "github.com/cometbft/cometbft-db"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/libs/log"
	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/node"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/privval"
	"github.com/cometbft/cometbft/proxy"
	"github.com/cometbft/cometbft/types"

	"quorate.test/cometbft/compare/store"
)

var (
	home     = flag.String("home", "", "a new directory for the data")
	index    = flag.Int("index", 0, "the position of this validator among the arguments")
	rpcPort  = flag.Int("rpc-port", 0, "the port for clients")
	wideArea = flag.Bool("wide-area", false, "whether the links to the peers have a delay")
	withTree = flag.Bool("iavl", false, "whether the application keeps its keys in a Merkle tree")
)

func main() {
	flag.Parse()
	config.EnsureRoot(*home)
	c := settings(flag.Args())
	application := store.New(keys())
	validator := must(node.NewNode(c,
		privval.NewFilePV(key("consensus", *index), c.PrivValidatorKeyFile(), c.PrivValidatorStateFile()),
		&p2p.NodeKey{PrivKey: key("node", *index)},
		proxy.NewConnSyncLocalClientCreator(application),
		genesis,
		config.DefaultDBProvider,
		node.DefaultMetricsProvider(c.Instrumentation),
		log.NewFilter(log.NewTMLogger(os.Stderr), log.AllowError())))
	if err := validator.Start(); err != nil {
		panic(err)
	}
	panic(http.ListenAndServe(fmt.Sprint("127.0.0.1:", *rpcPort), server{validator, application}))
}

func keys() store.Keys {
	if *withTree {
		return newTree(*home)
	}
	return store.Minimal(must(db.NewGoLevelDB("application", *home)))
}

// settings has all that differs from CometBFT's defaults.
func settings(addresses []string) *config.Config {
	c := config.DefaultConfig().SetRoot(*home)
	// It begins a block as soon as it has a transaction, and passes messages on at once.
	c.Consensus.TimeoutCommit, c.Consensus.SkipTimeoutCommit = 0, true
	c.Consensus.CreateEmptyBlocks, c.Consensus.CreateEmptyBlocksInterval = false, 5*time.Second
	c.Consensus.PeerGossipSleepDuration = 2 * time.Millisecond
	c.P2P.FlushThrottleTimeout, c.P2P.SendRate, c.P2P.RecvRate = time.Millisecond, 100<<20, 100<<20
	// It does no work that the comparison does not need.
	c.Mempool.Recheck, c.TxIndex.Indexer, c.RPC.ListenAddress = false, "null", ""

	_, port, _ := net.SplitHostPort(addresses[*index])
	if *wideArea {
		// The default timeouts suit such links.
		c.P2P.ListenAddress = "tcp://0.0.0.0:" + port
	} else {
		c.P2P.ListenAddress = "tcp://127.0.0.1:" + port
		const delta = 250 * time.Millisecond // Quorate's default, which waits twice as long for a proposal
		c.Consensus.TimeoutPropose, c.Consensus.TimeoutPrevote, c.Consensus.TimeoutPrecommit = 2*delta, delta, delta
	}
	c.P2P.AllowDuplicateIP, c.P2P.AddrBookStrict, c.P2P.PexReactor = true, false, false
	for i, address := range addresses {
		if i != *index {
			c.P2P.PersistentPeers += fmt.Sprint(p2p.PubKeyToID(key("node", i).PubKey()), "@", address, ",")
		}
	}
	return c
}

func genesis() (*types.GenesisDoc, error) {
	limits := types.DefaultConsensusParams()
	// Blocks are as large as Quorate's, and evidence must fit into them.
	limits.Block.MaxBytes, limits.Evidence.MaxBytes = 1<<20, 1<<16
	document := &types.GenesisDoc{ChainID: "comparison", GenesisTime: time.Unix(1_700_000_000, 0), ConsensusParams: limits}
	for i := range flag.NArg() {
		document.Validators = append(document.Validators, types.GenesisValidator{PubKey: key("consensus", i).PubKey(), Power: 1})
	}
	return document, document.ValidateAndComplete()
}

// key is public knowledge, so that the validators need no common files.
func key(purpose string, index int) ed25519.PrivKey {
	return ed25519.GenPrivKeyFromSecret(fmt.Append(nil, purpose, index))
}

// server answers the three calls of Quorate's RPC that the clients make. CometBFT's own broadcast_tx_commit would slow it
// down, because it matches each transaction against every waiting call.
type server struct {
	validator   *node.Node
	application *store.Application
}

func (s server) ServeHTTP(response http.ResponseWriter, request *http.Request) {
	var call struct {
		Method string
		Params struct {
			Transaction string
			WaitMillis  time.Duration
		}
	}
	if err := json.NewDecoder(request.Body).Decode(&call); err != nil {
		http.Error(response, err.Error(), http.StatusBadRequest)
		return
	}
	// It leaves this state, and begins to vote, when its peers have told it that it lacks no block.
	if s.validator.ConsensusReactor().WaitSync() {
		http.Error(response, "catching up", http.StatusServiceUnavailable)
		return
	}
	var result string
	switch call.Method {
	case "consensus.health":
		result = `{"signing":"SIGNING"}`
	case "member.get":
		result = fmt.Sprintf(`{"chainId":"%064x"}`, 0)
	case "tx.submit":
		tx := must(hex.DecodeString(call.Params.Transaction))
		if err := s.validator.Mempool().CheckTx(tx, nil, mempool.TxInfo{}); err != nil && !errors.Is(err, mempool.ErrTxInCache) {
			http.Error(response, err.Error(), http.StatusServiceUnavailable)
			return
		}
		select {
		case <-s.application.Final(tx):
			result = `{"status":"EXECUTED","receipt":{"ok":true}}`
		case <-time.After(call.Params.WaitMillis * time.Millisecond):
			result = `{"status":"PENDING"}`
		}
	default:
		http.NotFound(response, request)
		return
	}
	fmt.Fprintf(response, `{"jsonrpc":"2.0","id":1,"result":%s}`, result)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
