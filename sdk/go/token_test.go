package quorate

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var longestToken = strings.Repeat("x", 16_384)

// tokenWitness returns a function that makes a read, and gives the token that the node has received.
func tokenWitness(t *testing.T, config Config, given Node) func() (string, error) {
	node, received := newChain("a").node("alice", nil), make(chan string, 16)
	given.URL = serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		received <- strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		node.ServeHTTP(w, r)
	}))
	config.Nodes = []Node{given}
	client := connect(t, config)
	return func() (token string, err error) {
		_, err = readAll(t, client)
		for len(received) > 0 {
			token = <-received
		}
		return token, err
	}
}

func sendsNothing(t *testing.T, read func() (string, error), reason string) {
	t.Helper()
	token, err := read()
	if text := fmt.Sprint(err); token != "" || !strings.Contains(text, reason) || strings.Contains(text, "xxxx") {
		t.Errorf("sent %d characters and got %v, want none and an error about %q", len(token), err, reason)
	}
}

func TestOnlyTheAbsenceOfATokenKeepsTheLastOne(t *testing.T) {
	volume := t.TempDir()
	file, data := filepath.Join(volume, "token"), filepath.Join(volume, "..data")
	project := func(token string) { // as Kubernetes does in a projected volume
		version := t.TempDir()
		check(t, os.WriteFile(filepath.Join(version, "token"), []byte(token), 0o600))
		check(t, os.Symlink(version, data+"_new"))
		check(t, os.Rename(data+"_new", data))
	}
	check(t, os.Symlink("..data/token", file))
	read := tokenWitness(t, Config{}, Node{TokenFile: file})
	for _, step := range [][2]string{{"first", "first"}, {longestToken + "\r\n", longestToken}, {"\n", longestToken}} {
		project(step[0])
		equal(t, must(read()), step[1])
	}
	check(t, os.Remove(data))
	equal(t, must(read()), longestToken)
	for reason, text := range map[string]string{
		"more than 16384": longestToken + "x", "65536 bytes": strings.Repeat(longestToken, 5), "one word": "Bearer xxxx",
	} {
		project(text)
		sendsNothing(t, read, reason)
	}
	project("last")
	equal(t, must(read()), "last")
}

func TestATokenInPlaceOfAPathIsInNoError(t *testing.T) {
	sendsNothing(t, tokenWitness(t, Config{}, Node{TokenFile: "xxxx"}), "cannot read the token file")
}

func TestATokenFunctionIsAskedForEachRequest(t *testing.T) {
	var text string
	var failure error
	config := Config{Genesis: testGenesis, TokenFunc: func(context.Context, string) (string, error) { return text, failure }}
	read := tokenWitness(t, config, Node{})
	for _, text = range []string{"first\n", longestToken} {
		equal(t, must(read()), strings.TrimSpace(text))
	}
	text += "x"
	sendsNothing(t, read, "more than 16384")
	text = ""
	sendsNothing(t, read, "one word")
	failure = errors.New("the issuer is down")
	matches(t, errorOf(read()), failure)

	for _, node := range []Node{{URL: "http://node.example"}, {URL: "https://node.example", Token: longestToken + "x"}} {
		config.Nodes = []Node{node}
		matches(t, errorOf(NewClient(config)), ErrInvalid)
	}
}

func TestATokenFunctionServesOnlyNodesWithoutAToken(t *testing.T) {
	config := Config{TokenFunc: func(_ context.Context, url string) (string, error) { return "for-" + url, nil }}
	equal(t, strings.HasPrefix(must(tokenWitness(t, config, Node{})()), "for-http://127.0.0.1:"), true)
	equal(t, must(tokenWitness(t, config, Node{Token: "own"})()), "own")
}

func TestANodeNeedsNoKeysAndIsComparable(t *testing.T) {
	members := map[Node]string{{"https://node.example", "token", ""}: "alice"}
	equal(t, members[Node{URL: "https://node.example", Token: "token"}], "alice")
}
