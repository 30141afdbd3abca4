package quorate

// The cases that all four clients share (sdk/input-cases.json). No test contacts a host that they name.

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

type sharedCase struct {
	URL, List, Route, Login, Error, Text, Result string
	Before, LineEnd, After, Encoding             string
	Valid, Sent, TrustedNetwork                  bool
	Environment                                  map[string]string
}

func sharedCases(t *testing.T, section string) []sharedCase {
	var sections map[string]struct{ Cases []sharedCase }
	check(t, json.Unmarshal(must(os.ReadFile("../input-cases.json")), &sections))
	equal(t, len(sections[section].Cases) > 0, true)
	return sections[section].Cases
}

func eachCase(t *testing.T, section string, run func(*testing.T, sharedCase)) {
	for i, c := range sharedCases(t, section) {
		t.Run(fmt.Sprint(i+1, " ", c.URL, " ", c.List), func(t *testing.T) {
			setProxies(t, "", "")
			t.Setenv("QUORATE_CLIENT_TRUSTED_NETWORK", "")
			for name, value := range c.Environment {
				t.Setenv(name, value)
			}
			run(t, c)
		})
	}
}

func (form sharedCase) saved(text string) string {
	return form.Before + strings.ReplaceAll(text, "\n", form.LineEnd) + form.After
}

func (form sharedCase) write(t *testing.T, text string) string {
	text = form.saved(text)
	if strings.HasPrefix(form.Encoding, "UTF-16") {
		order := unicode.Endianness(form.Encoding == "UTF-16LE")
		text = must(unicode.UTF16(order, unicode.IgnoreBOM).NewEncoder().String(text))
	}
	file := filepath.Join(t.TempDir(), "file")
	check(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func tokenOf(given Node) (string, error) {
	client, err := NewClient(Config{Genesis: testGenesis, Nodes: []Node{given}})
	if err != nil {
		return "", err
	}
	return client.nodes[0].token(context.Background())
}

const sampleToken = "0123456789abcdef"

func TestURLs(t *testing.T) {
	eachCase(t, "urls", func(t *testing.T, c sharedCase) {
		if _, err := tokenOf(Node{URL: c.URL}); c.Valid {
			check(t, err)
		} else {
			matches(t, err, ErrInvalid)
		}
	})
}

func TestATokenGoesInClearOnlyToLoopbackOrATrustedNetwork(t *testing.T) {
	eachCase(t, "tokensInClear", func(t *testing.T, c sharedCase) {
		for _, node := range []Node{{URL: c.URL}, {URL: c.URL, Token: sampleToken}, {URL: c.URL, TokenFile: "token"}} {
			nodes := []Node{{URL: "https://first.example"}, node}
			_, err := NewClient(Config{Genesis: testGenesis, Nodes: nodes, TrustedNetwork: c.TrustedNetwork})
			if c.Sent || node == (Node{URL: c.URL}) {
				check(t, err)
				continue
			}
			matches(t, err, ErrInvalid)
			for _, part := range []string{must(url.Parse(c.URL)).Host, "https://", "TrustedNetwork", "QUORATE_CLIENT_TRUSTED_NETWORK"} {
				contains(t, err.Error(), part)
			}
		}
	})
}

func TestProxyVariables(t *testing.T) {
	eachCase(t, "proxyVariables", func(t *testing.T, c sharedCase) {
		if c.Error != "" {
			err := errorOf(tokenOf(Node{URL: c.URL}))
			matches(t, err, ErrInvalid)
			contains(t, err.Error(), c.Error)
			equal(t, strings.Contains(err.Error(), "secret"), false)
		} else if proxy := must(proxyFor(must(url.Parse(c.URL)))); proxy == nil {
			equal(t, "direct", c.Route)
		} else {
			equal(t, proxy.Host, c.Route)
			equal(t, must(url.PathUnescape(proxy.User.String())), c.Login)
		}
	})
}

func TestNoProxy(t *testing.T) {
	eachCase(t, "noProxy", func(t *testing.T, c sharedCase) {
		setProxies(t, "proxy", c.List)
		switch proxy, err := proxyFor(must(url.Parse(c.URL))); {
		case err != nil:
			equal(t, "error", c.Route)
			contains(t, err.Error(), "NO_PROXY has the entry")
		case proxy == nil:
			equal(t, "direct", c.Route)
		default:
			equal(t, "proxy", c.Route)
		}
	})
}

func TestFilesAndTextsAsPeopleSaveThem(t *testing.T) {
	const file = "../../config/chains/dev.json"
	eachCase(t, "forms", func(t *testing.T, form sharedCase) {
		genesis, err := LoadGenesis(form.write(t, strings.TrimSpace(string(must(os.ReadFile(file))))))
		check(t, err)
		equal(t, genesis.ChainID(), must(LoadGenesis(file)).ChainID())
		check(t, errorOf(readAll(t, at(t, form.saved(serve(t, newChain().node("alice", nil)))))))
		equal(t, must(tokenOf(Node{URL: "https://node.example", Token: form.saved(sampleToken)})), sampleToken)
		token, err := tokenOf(Node{URL: "https://node.example", TokenFile: form.write(t, sampleToken)})
		if form.Encoding == "UTF-8" {
			equal(t, token, sampleToken)
		} else {
			contains(t, fmt.Sprint(err), "UTF-16")
		}
	})
}

func TestTokens(t *testing.T) {
	eachCase(t, "tokens", func(t *testing.T, c sharedCase) {
		for _, node := range []Node{{Token: c.Text}, {TokenFile: sharedCase{LineEnd: "\n"}.write(t, c.Text)}} {
			node.URL = "https://node.example"
			token, err := tokenOf(node)
			equal(t, token, c.Result)
			equal(t, err != nil, c.Result == "")
			equal(t, strings.Contains(fmt.Sprint(err), sampleToken), false)
		}
	})
}

func parsesCases[T fmt.Stringer](t *testing.T, section string, parse func(string) (T, error)) {
	eachCase(t, section, func(t *testing.T, c sharedCase) {
		for _, form := range sharedCases(t, "forms") {
			if parsed, err := parse(form.saved(c.Text)); c.Result == "" {
				matches(t, err, ErrInvalid)
			} else {
				check(t, err)
				equal(t, parsed.String(), c.Result)
			}
		}
	})
}

func TestTheTextsOfPositions(t *testing.T) { parsesCases(t, "positions", ParsePosition) }

func TestTheTextsOfBlocks(t *testing.T) { parsesCases(t, "blocks", ParseBlock) }
