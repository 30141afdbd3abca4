package quorate

import (
	"cmp"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/idna"
)

// A proxy would connect to its own machine, and would see the operator's token.
const thisMachine = "localhost,127.0.0.0/8,::1,0.0.0.0,::"

var (
	proxyPattern    = regexp.MustCompile(`(?i)^(?:(\w+)://)?(?:(.*)@)?([\w.-]+|\[[0-9a-f:.]+])(?::(\d{1,5}))?/?$`)
	entryDecoration = regexp.MustCompile(`^https?://|/$`)
	entryWithPort   = regexp.MustCompile(`^(\[.*]|[^:/]+):(\d{1,5})$`)
	nameEntry       = regexp.MustCompile(`^(?:\*?\.)?([\w-]+(?:\.[\w-]+)*)\.?$`)
	rangeEntry      = regexp.MustCompile(`^(?:\[([^/]+)]|([^/]+))(?:/(\d{1,3}))?$`)
)

// proxyFor returns the proxy that the environment names for a URL, or nil (rpc-access.md, Outgoing proxy).
// [net/http.ProxyFromEnvironment] would prefer the upper-case variables, and ignore what it cannot parse.
func proxyFor(target *url.URL) (*url.URL, error) {
	name, value := variable(target.Scheme + "_proxy")
	if value == "" {
		return nil, nil
	}
	if exempt, err := isExempt(target); exempt || err != nil {
		return nil, err
	}
	if name == "HTTP_PROXY" && os.Getenv("REQUEST_METHOD") != "" {
		return nil, invalid("a request can set HTTP_PROXY in a CGI program, so use http_proxy")
	}
	if proxy, ok := parseProxy(value); ok {
		return proxy, nil
	}
	// The message omits the value, which may contain a password.
	return nil, invalid("%s must have the form http://[USER:PASSWORD@]HOST:PORT, since proxies with SOCKS or TLS "+
		"are not supported; change it, or add %s to NO_PROXY", name, target.Hostname())
}

// parseProxy accepts any character in the password, which [url.Parse] does not.
func parseProxy(value string) (*url.URL, bool) {
	parts := proxyPattern.FindStringSubmatch(value)
	if parts == nil || !strings.EqualFold(cmp.Or(parts[1], "http"), "http") {
		return nil, false
	}
	proxy, err := url.Parse("http://" + parts[3] + ":" + cmp.Or(parts[4], "1080"))
	login, escapeErr := url.PathUnescape(parts[2])
	if err != nil || escapeErr != nil || !hasAddress(proxy) {
		return nil, false
	}
	if user, password, _ := strings.Cut(login, ":"); login != "" {
		proxy.User = url.UserPassword(user, password)
	}
	return proxy, true
}

func isExempt(target *url.URL) (bool, error) {
	host, _ := idna.ToASCII(strings.ToLower(strings.TrimSuffix(target.Hostname(), ".")))
	port, _ := strconv.Atoi(cmp.Or(target.Port(), map[string]string{"http": "80", "https": "443"}[target.Scheme]))
	name, listed := variable("no_proxy")
	var err error
	for entry := range strings.FieldsSeq(strings.ReplaceAll(thisMachine+","+listed, ",", " ")) {
		if covered, known := covers(entry, host, port); covered {
			return true, nil
		} else if !known && err == nil {
			// Such an entry may be meant for this node, whose token the proxy must then not see.
			err = invalid("%s has the entry %q, which is not a name, an IP address or a range such as 10.0.0.0/8; "+
				"correct or remove it", name, entry)
		}
	}
	return false, err
}

// covers also reports whether the entry has one of the known forms.
func covers(entry, host string, port int) (covered, known bool) {
	entry = entryDecoration.ReplaceAllString(strings.ToLower(entry), "")
	only := port
	if parts := entryWithPort.FindStringSubmatch(entry); parts != nil {
		entry = parts[1]
		if only, _ = strconv.Atoi(parts[2]); !within(only, 1, 65_535) {
			return false, false
		}
	}
	covered, known = coversHost(entry, host)
	return covered && only == port, known
}

func coversHost(entry, host string) (covered, known bool) {
	if entry == "*" {
		return true, true
	}
	if name := nameEntry.FindStringSubmatch(entry); name != nil && !endsInNumber.MatchString(name[1]) {
		return strings.HasSuffix("."+host, "."+name[1]), true
	}
	parts := rangeEntry.FindStringSubmatch(entry)
	if parts == nil {
		return false, false
	}
	base, width := addressOf(parts[1]+parts[2]), 32
	if strings.Contains(entry, ":") {
		width = 128
	}
	// Counted from the end, since an IPv4 address in the notation of IPv6 has only 32 bits.
	length, _ := strconv.Atoi(cmp.Or(parts[3], strconv.Itoa(width)))
	prefix, err := base.Prefix(max(0, base.BitLen()-(width-length)))
	return prefix.Contains(addressOf(host)), err == nil && base.IsValid()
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
