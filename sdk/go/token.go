package quorate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"sync/atomic"
)

const maxTokenFileBytes = 65_536

// token returns the token for one request, or "" if the node has none (client.md, Tokens that change).
func (n *node) token(ctx context.Context) (string, error) {
	switch {
	case n.Token != "":
		return tokenIn(n.Token)
	case n.TokenFile != "":
		return n.tokenFile.read(n.TokenFile)
	case n.tokenFunc != nil:
		text, err := n.tokenFunc(ctx, n.URL)
		if err == nil {
			text, err = tokenIn(text)
		}
		if err != nil {
			return "", fmt.Errorf("the token function has failed: %w", err)
		}
		return text, nil
	}
	return "", nil
}

// A tokenFile keeps its last token only while the file is missing or empty, as it is during a replacement.
type tokenFile struct{ last atomic.Pointer[string] }

func (f *tokenFile) read(path string) (string, error) {
	text, err := readTokenFile(path)
	if last := f.last.Load(); last != nil && (errors.Is(err, fs.ErrNotExist) || (err == nil && trimmed(text) == "")) {
		return *last, nil
	}
	if unreadable, ok := errors.AsType[*fs.PathError](err); ok {
		// The message omits the path, which may be a token that was given in its place.
		return "", fmt.Errorf("cannot read the token file: %w; check its path", unreadable.Err)
	}
	if err == nil {
		text, err = tokenIn(text)
	}
	if err != nil {
		return "", fmt.Errorf("the token file %s cannot be used: %w", path, err)
	}
	f.last.Store(&text)
	return text, nil
}

func readTokenFile(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, maxTokenFileBytes+1))
	if len(content) > maxTokenFileBytes {
		return "", fmt.Errorf("it is longer than %d bytes", maxTokenFileBytes)
	}
	return string(content), err
}
