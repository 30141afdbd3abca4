package quorate

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"syscall"
	"testing"
	"time"
)

func resolving(addresses ...string) resolver {
	return func(context.Context, string) ([]string, error) { return addresses, nil }
}

// dropPackets makes a port of 127.0.0.2 silent, as Linux does while the backlog of a socket is full.
func dropPackets(t *testing.T, port uint16) {
	address := netip.AddrPortFrom(netip.MustParseAddr("127.0.0.2"), port)
	socket := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
	t.Cleanup(func() { syscall.Close(socket) })
	bound := syscall.Bind(socket, &syscall.SockaddrInet4{Port: int(port), Addr: address.Addr().As4()})
	if err := errors.Join(bound, syscall.Listen(socket, 0)); err != nil {
		t.Fatal(err)
	}
	filler := must(net.Dial("tcp", address.String()))
	t.Cleanup(func() { filler.Close() })
}

func TestAHostIsReachedBehindASilentAndARefusingAddress(t *testing.T) {
	server := netip.MustParseAddrPort(listen(t, func(net.Conn) {}))
	dropPackets(t, server.Port())
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	conn, err := resolving("127.0.0.2", "127.0.0.3", "127.0.0.1").dial(ctx, "tcp", server.String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if conn.RemoteAddr().String() != server.String() {
		t.Errorf("connected to %s", conn.RemoteAddr())
	}
	_, err = resolving("127.0.0.3", "127.0.0.4").dial(ctx, "tcp", server.String())
	if !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("got %v from addresses that all refuse", err)
	}
}
