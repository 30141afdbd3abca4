package quorate

// What the text of a host says about it (rpc-access.md, Commands and clients). No name is looked up.

import (
	"net/netip"
	"net/url"
	"os"
	"regexp"
	"strings"
)

const trustVariable = "QUORATE_CLIENT_TRUSTED_NETWORK"

// addressOf is not valid for a name. An IPv4 address in the notation of IPv6 counts as IPv4.
func addressOf(host string) netip.Addr {
	address, _ := netip.ParseAddr(host)
	return address.Unmap().WithZone("")
}

var endsInNumber = regexp.MustCompile(`(?i)(^|\.)([0-9]+|0x[0-9a-f]*)\.?$`)

// isAmbiguous reports a host such as 127.1 or 0177.0.0.1, about which resolvers disagree.
func isAmbiguous(host string) bool {
	return endsInNumber.MatchString(host) && !addressOf(host).IsValid()
}

func checkSafeForToken(target *url.URL, trustedNetwork bool) error {
	isLoopback := strings.ToLower(target.Hostname()) == "localhost" || addressOf(target.Hostname()).IsLoopback()
	isTrusted := trustedNetwork || strings.EqualFold(strings.TrimSpace(os.Getenv(trustVariable)), "true")
	if target.Scheme == "https" || isLoopback || isTrusted {
		return nil
	}
	return invalid("refusing to send a token unencrypted to http://%s; use https://, or, if you trust the network, "+
		"set Config.TrustedNetwork or %s=true", target.Host, trustVariable)
}
