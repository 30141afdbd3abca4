package quorate

import (
	"cmp"
	"net"
	"net/url"
	"os"
	"strings"

	"golang.org/x/net/http/httpproxy"
)

// proxyFor returns the proxy that the environment names for a URL, or nil (rpc-access.md, Outgoing proxy).
// [net/http.ProxyFromEnvironment] would prefer the upper-case variables, and ignore a value that it cannot parse.
func proxyFor(target *url.URL) (*url.URL, error) {
	name, value := variable(target.Scheme + "_proxy")
	if value == "" || isExempt(target) {
		return nil, nil
	}
	if name == "HTTP_PROXY" && os.Getenv("REQUEST_METHOD") != "" {
		return nil, invalid("a request can set HTTP_PROXY in a CGI program, so use http_proxy")
	}
	if !strings.Contains(value, "://") {
		value = "http://" + value
	}
	proxy, err := url.Parse(value)
	if err != nil || proxy.Scheme != "http" || !hasAddress(proxy) || len(proxy.Path) > 1 {
		// The message omits the value, which may contain a password.
		return nil, invalid("%s must have the form http://[USER:PASSWORD@]HOST:PORT, since proxies with SOCKS or TLS "+
			"are not supported; change it, or add %s to NO_PROXY", name, target.Hostname())
	}
	proxy.Host = net.JoinHostPort(proxy.Hostname(), cmp.Or(proxy.Port(), "1080"))
	return proxy, nil
}

func isExempt(target *url.URL) bool {
	_, listed := variable("no_proxy")
	entries := []string{"localhost", "0.0.0.0", "::"} // the library adds the loopback addresses
	for entry := range strings.FieldsSeq(strings.ReplaceAll(listed, ",", " ")) {
		// The library would read ".example.org" as the subdomains alone, and "[::2]" as a name.
		entries = append(entries, strings.Trim(strings.TrimPrefix(entry, "*."), ".[]"))
	}
	rules := httpproxy.Config{HTTPProxy: "proxy", NoProxy: strings.Join(entries, ",")}
	host := net.JoinHostPort(strings.TrimSuffix(target.Hostname(), "."), cmp.Or(target.Port(), "0"))
	proxy, _ := rules.ProxyFunc()(&url.URL{Scheme: "http", Host: host})
	return proxy == nil
}

// variable prefers the lower-case form, unless that is empty.
func variable(lower string) (name, value string) {
	for _, name = range []string{lower, strings.ToUpper(lower)} {
		if value = strings.TrimSpace(os.Getenv(name)); value != "" {
			break
		}
	}
	return name, value
}
