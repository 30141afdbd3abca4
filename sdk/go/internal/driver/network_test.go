//go:build network

package main

import (
	"bufio"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	quorate "quorate.io/sdk/go"
)

func firstNode(t *testing.T) *url.URL {
	first, _, _ := strings.Cut(os.Getenv("QUORATE_RPC"), ",")
	parsed, err := url.Parse(first)
	if err != nil || first == "" {
		t.Fatal("set QUORATE_RPC to the URLs of development nodes, and QUORATE_GENESIS to their genesis file")
	}
	return parsed
}

func TestNetworkDriverOutlastsANewTokenAndEndsWithItsInput(t *testing.T) {
	node, tokenFile := firstNode(t), filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(tokenFile, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node) }}
	restarted := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") == "Bearer new" {
			proxy.ServeHTTP(w, r)
			return
		}
		if err := os.WriteFile(tokenFile, []byte("new"), 0o600); err != nil {
			t.Error(err)
		}
		w.WriteHeader(http.StatusUnauthorized)
	}))
	defer restarted.Close()

	input, commands := io.Pipe()
	printed, output := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		ended <- run([]string{
			"--genesis", os.Getenv("QUORATE_GENESIS"), "--log", "alice/go-" + rand.Text(),
			"--write", restarted.URL, "--token-file", tokenFile, "--read", restarted.URL + "," + tokenFile,
		}, input, output)
		output.Close()
	}()
	go fmt.Fprint(commands, "a first entry\nb second entry\n")
	var lines []string
	for scanner := bufio.NewScanner(printed); len(lines) < 4 && scanner.Scan(); {
		lines = append(lines, scanner.Text())
	}
	commands.Close()
	slices.Sort(lines)
	if err := <-ended; err != nil || strings.Join(lines, ", ") != "appended 1 a, appended 2 b, read 1 a, read 2 b" {
		t.Errorf("it printed %q, and ended with %v", lines, err)
	}
}

func TestNetworkDriverFailsOnAnotherChain(t *testing.T) {
	node := firstNode(t).String()
	input, commands := io.Pipe()
	defer commands.Close()
	genesis := "../../../../docs/spec/vectors/genesis/log.json"
	err := run([]string{"--genesis", genesis, "--log", "@shared", "--write", node, "--read", node}, input, io.Discard)
	if !errors.Is(err, quorate.ErrHistoryChanged) {
		t.Errorf("it ended with %v", err)
	}
}
