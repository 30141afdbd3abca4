// The driver writes and follows a log for the test network, which injects faults meanwhile.
//
//	driver --genesis FILE --log LOG --write URL --token-file FILE --read URL,TOKEN_FILE [--read ...] [--ca-file FILE]
//
// It follows the log from index 1, and prints "read INDEX ID" for each entry. For each line "ID DATA" of its input, it
// appends until it is answered, and prints "appended INDEX ID". It exits with 0 at the end of the input, and with 1 on
// an error that repeating cannot overcome, such as a changed history or a bad proof.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"flag"
	"io"
	"log"
	"log/slog"
	"os"
	"strings"
	"time"

	quorate "quorate.io/sdk/go"
)

func main() {
	if err := run(os.Args[1:], os.Stdin, os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func run(arguments []string, input io.Reader, output io.Writer) error {
	var writeNode quorate.Node
	var readNodes []quorate.Node
	flags := flag.NewFlagSet("driver", flag.ContinueOnError)
	genesisFile := flags.String("genesis", "", "the genesis `file`")
	name := flags.String("log", "", "the log's full `name`")
	flags.StringVar(&writeNode.URL, "write", "", "the `URL` of the node that appends")
	flags.StringVar(&writeNode.TokenFile, "token-file", "", "the `file` with the token for that node")
	caFile := flags.String("ca-file", "", "the `file` with the authority of the nodes' certificates")
	fromOldest := flags.Bool("oldest", false, "follow from the oldest entry, and not from index 1")
	flags.Func("read", "`URL,TOKEN_FILE` of a node to follow at; may be repeated", func(value string) error {
		url, file, _ := strings.Cut(value, ",")
		readNodes = append(readNodes, quorate.Node{URL: url, TokenFile: file})
		return nil
	})
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	genesis, err := quorate.LoadGenesis(*genesisFile)
	if err != nil {
		return err
	}
	config := quorate.Config{Genesis: genesis, Nodes: []quorate.Node{writeNode}, Timeout: 12 * time.Second}
	if *caFile != "" {
		authority, err := os.ReadFile(*caFile)
		if err != nil {
			return err
		}
		config.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		config.TLS.RootCAs.AppendCertsFromPEM(authority)
	}
	writer, err := quorate.NewClient(config)
	if err != nil {
		return err
	}
	config.Nodes = readNodes
	reader, err := quorate.NewClient(config)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	lines := log.New(output, "", 0) // it writes each line whole and at once
	ended := make(chan error, 2)
	var start quorate.Start
	if *fromOldest {
		start = quorate.Oldest()
	}
	go func() { ended <- follow(ctx, reader, *name, start, lines) }()
	go func() { ended <- appendLines(ctx, writer, *name, input, lines) }()
	return <-ended
}

func follow(ctx context.Context, client *quorate.Client, name string, start quorate.Start, lines *log.Logger) error {
	return persist(func() error {
		for entry, err := range client.Follow(ctx, name, start) {
			if err != nil {
				return err
			}
			lines.Println("read", entry.Index, entry.ID)
			start = quorate.After(entry.Position)
		}
		return errors.New("the follower has ended without an error")
	})
}

func appendLines(ctx context.Context, client *quorate.Client, name string, input io.Reader, lines *log.Logger) error {
	scanner := bufio.NewScanner(input)
	for scanner.Scan() {
		id, data, _ := strings.Cut(scanner.Text(), " ")
		err := persist(func() error {
			appended, err := client.Append(ctx, name, []byte(data), &quorate.AppendOptions{ID: id})
			if err == nil {
				lines.Println("appended", appended.Index, id)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return scanner.Err()
}

// persist also repeats after a refused or missing token, because a node writes a new one when it restarts.
func persist(action func() error) error {
	for {
		err := action()
		if err == nil || isFatal(err) {
			return err
		}
		slog.Warn("trying again", "reason", err)
		time.Sleep(250 * time.Millisecond)
	}
}

func isFatal(err error) bool {
	return errors.Is(err, quorate.ErrHistoryChanged) || errors.Is(err, quorate.ErrInvalid) ||
		errors.Is(err, context.Canceled) || errors.As(err, new(*quorate.ProofError)) ||
		errors.As(err, new(*quorate.TrimmedError)) || errors.As(err, new(*quorate.ConflictError))
}
