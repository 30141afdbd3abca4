package main

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"log"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/crypto/scrypt"

	sdk "quorate.io/sdk/go"
)

// A system has all that differs between the columns. All answer the same calls.
type system interface {
	title() string
	// warmUpShare is the part of the warm-up that the system gets.
	warmUpShare() float64
	// prepare writes what a new chain needs, and returns the commands of its validators.
	prepare(n *network) []*exec.Cmd
	// authorize gives a client what it needs to write through a validator. It may fail until that has started.
	authorize(n *network, i int, c *client) error
	// appender returns one of a load's writers, which are spread over the validators.
	appender(n *network, writer int, load logLoad) appender
}

func member(i int) string { return fmt.Sprint("validator-", i+1) }

// quorate is a network of "quorate testnet", with secret keys and default settings.
type quorate struct{}

var peerID = regexp.MustCompile(`/p2p/\w+`)

func (quorate) title() string        { return "Quorate " + *quorateVersion }
func (quorate) warmUpShare() float64 { return 1 }

func (q quorate) prepare(n *network) (commands []*exec.Cmd) {
	testnet := q.command(n, n.home, "testnet", fmt.Sprint("--validators=", validators), "--hosts=127.0.0.1", "--out=testnet",
		fmt.Sprint("--ports=", n.ports.peer(0)), fmt.Sprint("--rpc-ports=", n.ports.rpc(0)),
		fmt.Sprint("--prometheus-ports=", n.ports.metrics(0)))
	if output, err := testnet.CombinedOutput(); err != nil {
		log.Fatalf("quorate testnet has failed (%v): %s", err, output)
	}
	for i := range validators {
		arguments := []string{"--config=node.toml"}
		if n.overLinks {
			// The addresses in the genesis file would bypass the links.
			arguments = append(arguments, "--listen-addr=0.0.0.0", "--bootnodes=", "--reserved-only", "--reserved-nodes="+q.peers(n, i))
		}
		commands = append(commands, q.command(n, q.directory(n, i), arguments...))
	}
	return commands
}

func (quorate) directory(n *network, i int) string {
	return filepath.Join(n.home, "testnet", member(i))
}

func (quorate) command(n *network, directory string, arguments ...string) *exec.Cmd {
	command := exec.Command(*launcher, arguments...)
	command.Dir = directory
	// The user's own profiles and records of nodes are neither read nor changed.
	command.Env = append(command.Environ(), "XDG_STATE_HOME="+filepath.Join(n.home, "state"), "XDG_CONFIG_HOME="+filepath.Join(n.home, "config"))
	return command
}

func (quorate) peers(n *network, i int) string {
	var addresses []string
	for j := range validators {
		if j != i {
			id := peerID.Find(must(os.ReadFile(filepath.Join(n.home, "testnet", "members", member(j)+".json"))))
			addresses = append(addresses, fmt.Sprintf("/ip4/%s/tcp/%d%s", n.peerHost(i, j), n.ports.peer(j), id))
		}
	}
	return strings.Join(addresses, ",")
}

func (q quorate) authorize(n *network, i int, c *client) error {
	read := func(name string) ([]byte, error) { return os.ReadFile(filepath.Join(q.directory(n, i), name)) }
	token, err := read("data/rpc-token")
	if err != nil {
		return err
	}
	c.token = string(bytes.TrimSpace(token))
	c.key = decryptKey(must(read("data/keystore/operator.json")), bytes.TrimSpace(must(read("passphrase"))))
	return nil
}

// The project's client has the node sign, numbers the entries so that each arrives once, and proves the outcomes.
func (quorate) appender(n *network, writer int, load logLoad) appender {
	const bytesOfCall = 4_000_000
	node := n.clients[writer%validators]
	client := must(sdk.NewClient(sdk.Config{
		Genesis: must(sdk.LoadGenesis(filepath.Join(n.home, "testnet", "genesis.json"))),
		Nodes:   []sdk.Node{{URL: node.url, Token: node.token}},
		Logger:  slog.New(slog.DiscardHandler),
	}))
	return func(ctx context.Context) (int, error) {
		var entries []sdk.NewEntry
		for data := range slices.Chunk(random(bytesOfCall), load.entryBytes) {
			entries = append(entries, sdk.NewEntry{Data: data})
		}
		_, err := client.AppendAll(ctx, fmt.Sprint(node.member, "/load-", writer), entries, nil)
		return len(entries), err
	}
}

// decryptKey opens an Ed25519 key file of Quorate.
func decryptKey(file, passphrase []byte) ed25519.PrivateKey {
	var key struct {
		Purpose, Scheme, PublicKey, Salt, Nonce, Seed string
		Scrypt                                        struct{ N, R, P int }
	}
	succeed(json.Unmarshal(file, &key))
	cost := key.Scrypt
	secret := must(scrypt.Key(passphrase, unhex(key.Salt), cost.N, cost.R, cost.P, 32))
	header := fmt.Appendf(nil, "quorate-key\n1\n%s\n%s\n%s\n%d %d %d", key.Purpose, key.Scheme, key.PublicKey, cost.N, cost.R, cost.P)
	gcm := must(cipher.NewGCM(must(aes.NewCipher(secret))))
	return ed25519.NewKeyFromSeed(must(gcm.Open(nil, unhex(key.Nonce), unhex(key.Seed), header)))
}

func unhex(text string) []byte { return must(hex.DecodeString(text)) }

// cometbft is a network of the program in the directory validator.
type cometbft struct{ iavl bool }

func (c cometbft) title() string {
	if c.iavl {
		return "CometBFT " + *cometbftVersion + " with IAVL"
	}
	return "CometBFT " + *cometbftVersion + ", minimal"
}

// Go compiles nothing while it runs.
func (cometbft) warmUpShare() float64 { return 0.05 }

func (c cometbft) prepare(n *network) (commands []*exec.Cmd) {
	for i := range validators {
		arguments := []string{
			"-home=" + filepath.Join(n.home, member(i)), fmt.Sprint("-index=", i),
			fmt.Sprint("-rpc-port=", n.ports.rpc(i)), fmt.Sprint("-wide-area=", n.overLinks), fmt.Sprint("-iavl=", c.iavl),
		}
		for j := range validators {
			arguments = append(arguments, fmt.Sprint(n.peerHost(i, j), ":", n.ports.peer(j)))
		}
		commands = append(commands, exec.Command(filepath.Join(*work, "validator"), arguments...))
	}
	return commands
}

// A writer keeps its order by waiting for each transaction, which writes each entry under a new key. All writers together fill
// most of a block.
func (cometbft) appender(n *network, writer int, load logLoad) appender {
	const bytesOfBlock, overheadOfPut = 800_000, 50
	node := n.clients[writer%validators]
	prefix, index := random(4), 0
	return func(ctx context.Context) (int, error) {
		puts := make([]put, bytesOfBlock/load.writers/(load.entryBytes+overheadOfPut))
		for i := range puts {
			index++
			puts[i] = put{fmt.Appendf(nil, "%x/%010d", prefix, index), random(load.entryBytes)}
		}
		return len(puts), node.submit(ctx, new(atomic.Int64), puts...)
	}
}

// The application lets any key write, and ignores the token.
func (cometbft) authorize(_ *network, _ int, c *client) (err error) {
	_, c.key, err = ed25519.GenerateKey(nil)
	return err
}
