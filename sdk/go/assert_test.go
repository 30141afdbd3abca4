package quorate

import (
	"errors"
	"flag"
	"reflect"
	"strings"
	"testing"
)

// The parallel tests mostly wait for a deadline or a block, so the number of processors need not limit them.
func TestMain(m *testing.M) {
	if err := flag.Set("test.parallel", "32"); err != nil {
		panic(err)
	}
	m.Run()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func errorOf[T any](_ T, err error) error { return err }

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func equal[T any](t *testing.T, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func contains(t *testing.T, text, part string) {
	t.Helper()
	if !strings.Contains(text, part) {
		t.Fatalf("%q lacks %q", text, part)
	}
}

func matches(t *testing.T, err, target error) {
	t.Helper()
	if !errors.Is(err, target) {
		t.Fatalf("got the error %v, want %v", err, target)
	}
}

func as[E error](t *testing.T, err error) E {
	t.Helper()
	typed, ok := errors.AsType[E](err)
	if !ok {
		t.Fatalf("got the error %v, want a %T", err, typed)
	}
	return typed
}

func failsCheck(t *testing.T, err error, name string) {
	t.Helper()
	equal(t, as[*ProofError](t, err).Check, name)
}

// texts joins the data of entries with spaces.
func texts(entries []Entry) string {
	var data []string
	for _, entry := range entries {
		data = append(data, string(entry.Data))
	}
	return strings.Join(data, " ")
}
