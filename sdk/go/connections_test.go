package quorate

import (
	"context"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// listen handles each connection on a loopback port, and returns the address.
func listen(t *testing.T, handle func(net.Conn)) string {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			context.AfterFunc(t.Context(), func() { conn.Close() })
			go handle(conn)
		}
	}()
	return listener.Addr().String()
}

// relay forwards connections. After forget, it drops the bytes of those that exist, as a restarted firewall does.
func relay(t *testing.T, target string) (address string, forget func()) {
	var era atomic.Int32
	return listen(t, func(near net.Conn) {
		far, err := net.Dial("tcp", target)
		if err != nil {
			return
		}
		defer far.Close()
		born := era.Load()
		go io.Copy(near, far)
		io.Copy(writerFunc(func(bytes string) {
			if era.Load() == born {
				io.WriteString(far, bytes)
			}
		}), near)
	}), func() { era.Add(1) }
}

var trustTestServers sync.Once

func TestDeadConnectionsCostOneCall(t *testing.T) {
	t.Setenv("GODEBUG", "x509usefallbackroots=1")
	for _, scheme := range []string{"http", "https"} {
		t.Run(scheme, func(t *testing.T) {
			const connections = 4
			var together, calls sync.WaitGroup
			together.Add(connections)
			node := newChain("a").node("alice", nil)
			server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if node.requests.Load() == 0 {
					together.Done()
					together.Wait()
				}
				node.ServeHTTP(w, r)
			}))
			t.Cleanup(server.Close)
			if server.EnableHTTP2 = true; scheme == "https" {
				server.StartTLS()
				// Without Config.TLS, a default transport would choose HTTP/2.
				trustTestServers.Do(func() {
					roots := x509.NewCertPool()
					roots.AddCert(server.Certificate())
					x509.SetFallbackRoots(roots)
				})
			} else {
				server.Start()
			}
			address, forget := relay(t, server.Listener.Addr().String())
			client := connect(t, Config{Nodes: []Node{{URL: scheme + "://" + address}}})
			for range connections {
				calls.Go(func() { must(readAll(t, client)) })
			}
			calls.Wait()

			forget()
			ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
			defer cancel()
			matches(t, errorOf(client.Read(ctx, testLog, Start{}, 1)), ErrUnavailable)
			check(t, errorOf(readAll(t, client)))
		})
	}
}
