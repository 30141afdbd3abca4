package quorate

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
)

func setProxies(t *testing.T, proxy, exempt string) {
	for name, value := range map[string]string{"http_proxy": proxy, "https_proxy": proxy, "no_proxy": exempt} {
		t.Setenv(name, "")
		t.Setenv(strings.ToUpper(name), value)
	}
}

func TestNoProxyCoversNamesAddressesAndRanges(t *testing.T) {
	setProxies(t, "proxy", "10.0.0.0/8, 192.0.2.7,fd00::/8,[2001:db8::1],example.org,.example.net,*.example.com")
	for host, isDirect := range map[string]bool{
		"10.1.2.3": true, "11.1.2.3": false, "192.0.2.7": true, "192.0.2.70": false,
		"[fd00::7]": true, "[fe00::7]": false, "[2001:db8:0::1]": true,
		"example.org": true, "a.EXAMPLE.org.": true, "anexample.org": false, "example.net": true, "a.example.com": true,
		"LocalHost": true, "127.0.0.2": true, "[::1]": true, "0.0.0.0": true,
	} {
		if proxy := must(proxyFor(must(url.Parse("https://" + host + ":9944")))); (proxy == nil) != isDirect {
			t.Errorf("%s has the proxy %v", host, proxy)
		}
	}
}

func TestTheLowerCaseVariablesTakePrecedence(t *testing.T) {
	setProxies(t, "upper", "*")
	target := must(url.Parse("http://node.invalid"))
	equal(t, must(proxyFor(target)), nil)
	t.Setenv("http_proxy", "[fd00::1]")
	t.Setenv("no_proxy", "other")
	equal(t, must(proxyFor(target)).String(), "http://[fd00::1]:1080")
}

func TestAProxyThatCannotBeUsedIsAnError(t *testing.T) {
	for _, value := range []string{"socks5://u:s3cret@proxy", "https://proxy", "proxy:99999", "http://u:s3cret%@proxy"} {
		setProxies(t, value, "")
		err := errorOf(NewClient(Config{Genesis: testGenesis, Nodes: []Node{{URL: "https://node.invalid"}}}))
		matches(t, err, ErrInvalid)
		contains(t, err.Error(), "HTTPS_PROXY")
		equal(t, strings.Contains(err.Error(), "s3cret"), false)
		check(t, errorOf(readAll(t, connect(t, Config{}, newChain().node("alice", nil)))))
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
