package quorate

import (
	"crypto/tls"
	"net"
	"net/http"
	"net/url"
	"time"
)

// newConnections returns the pool for one node. It speaks only HTTP/1.1, in which a request that ends without an answer
// takes its connection with it. HTTP/2 would send all later requests over the same dead one.
func newConnections(proxy *url.URL, config *tls.Config) *http.Client {
	if config = config.Clone(); config != nil {
		config.NextProtos = nil
	}
	var protocols http.Protocols
	protocols.SetHTTP1(true)
	return &http.Client{
		Transport: &http.Transport{
			Protocols:              &protocols,
			Proxy:                  http.ProxyURL(proxy),
			DialContext:            resolver(net.DefaultResolver.LookupHost).dial,
			TLSClientConfig:        config,
			TLSHandshakeTimeout:    5 * time.Minute, // a handshake outlives the call that began it
			MaxIdleConnsPerHost:    16,
			IdleConnTimeout:        20 * time.Second,
			MaxResponseHeaderBytes: 64 << 10,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}
