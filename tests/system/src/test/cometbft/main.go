// This program holds CometBFT's kvstore and e2e applications and its RPC client, all unchanged, so that one build
// serves CometApplicationsTest and scripts/abci-benchmark.
package main

import (
	"log"
	"os"
	"time"

	"github.com/cometbft/cometbft/abci/example/kvstore"
	"github.com/cometbft/cometbft/abci/server"
	abci "github.com/cometbft/cometbft/abci/types"
	rpc "github.com/cometbft/cometbft/rpc/client/http"
	e2e "github.com/cometbft/cometbft/test/e2e/app"
)

const usage = `usage:
  serve kvstore|e2e            serve the application at ABCI_ADDRESS, with its data in ABCI_HOME
  check kvstore|e2e URL...     send transactions until SIGTERM, then check them at every URL
  measure [OPTION...] URL...   print the rate and the latency of broadcast_tx_commit`

func main() {
	log.SetFlags(0)
	require(len(os.Args) > 2, usage)
	switch os.Args[1] {
	case "serve":
		serve(os.Args[2], os.Getenv("ABCI_ADDRESS"), os.Getenv("ABCI_HOME"))
	case "check":
		check(os.Args[2], os.Args[3:])
	case "measure":
		measure(os.Args[2:])
	default:
		log.Fatal(usage)
	}
}

func serve(name, address, home string) {
	succeed(os.MkdirAll(home, 0o700))
	var application abci.Application
	switch name {
	case "kvstore":
		// Its Commit is not atomic, but it writes the height last, and a replay writes the same keys again.
		application = kvstore.NewPersistentApplication(home)
	case "e2e":
		// It replaces its state file atomically. It saves only every third block, so it may restart at an older height.
		application = must(e2e.NewApplication(&e2e.Config{Dir: home, PersistInterval: 3}))
	default:
		log.Fatal(usage)
	}
	succeed(server.NewSocketServer(address, application).Start())
	select {}
}

func connect(url string) *rpc.HTTP {
	const timeoutSeconds = 120
	return must(rpc.NewWithTimeout(url, "/websocket", timeoutSeconds))
}

// poll repeats an attempt until it succeeds, and otherwise returns its last error.
func poll(attempts int, attempt func() error) error {
	err := attempt()
	for ; err != nil && attempts > 1; attempts-- {
		time.Sleep(100 * time.Millisecond)
		err = attempt()
	}
	return err
}

// await counts attempts and not time, so that a machine that freezes for a while does not make it fail.
func await(attempt func() error) {
	succeed(poll(1200, attempt))
}

func require(condition bool, format string, values ...any) {
	if !condition {
		log.Fatalf(format, values...)
	}
}

// succeed panics, because the stack shows which call has failed.
func succeed(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	succeed(err)
	return value
}
