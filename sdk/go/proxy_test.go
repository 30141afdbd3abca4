package quorate

import (
	"net/http"
	"strings"
	"testing"
)

func setProxies(t *testing.T, proxy, exempt string) {
	for name, value := range map[string]string{"http_proxy": proxy, "https_proxy": proxy, "no_proxy": exempt} {
		t.Setenv(name, "")
		t.Setenv(strings.ToUpper(name), value)
	}
}

func TestAProxyForwardsRequestsAndIsNamedInErrors(t *testing.T) {
	node := newChain("a").node("alice", nil)
	address := strings.TrimPrefix(serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Proxy-Authorization") == "Basic dTpw" && r.URL.Host == "node.invalid" {
			node.ServeHTTP(w, r)
		} else {
			w.WriteHeader(http.StatusProxyAuthRequired)
		}
	})), "http://")
	setProxies(t, "u:p@"+address, "")
	check(t, errorOf(readAll(t, at(t, "http://node.invalid"))))
	setProxies(t, address, "")
	for _, url := range []string{"http://node.invalid", "https://node.invalid"} {
		contains(t, errorOf(readAll(t, at(t, url))).Error(), "through the proxy "+address)
	}
}
