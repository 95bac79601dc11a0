package domain_test

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"serasi/node/domain"
)

func TestExplain(t *testing.T) {
	conflict := domain.Conflict.Because("handoff %s is closed", "h1")
	tests := map[string]struct {
		err   error
		kind  domain.ErrorKind
		words string
	}{
		"as made": {conflict, domain.Conflict, "handoff h1 is closed"},
		"wrapped": {fmt.Errorf("close handoff: %w", conflict), domain.Conflict, "handoff h1 is closed"},
		"stale":   {domain.Stale(1, 2), domain.Conflict, "someone else changed this meanwhile"},
		"faulty": {
			domain.JoinFieldErrors(domain.FieldError{Field: "a", Words: "is missing"}), domain.Invalid, "some fields need a correction",
		},
		"of someone else": {fmt.Errorf("write node.db: %w", io.ErrShortWrite), domain.Internal, ""},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if kind, words := domain.Explain(tt.err); kind != tt.kind || words != tt.words {
				t.Errorf("%s, %q; want %s, %q", kind, words, tt.kind, tt.words)
			}
			if want := tt.kind != domain.Internal; errors.Is(tt.err, tt.kind) != want {
				t.Errorf("errors.Is(err, %s) is not %v", tt.kind, want)
			}
		})
	}
}

func TestFaultyHoldsThemAll(t *testing.T) {
	if domain.JoinFieldErrors() != nil {
		t.Fatal("no fault is an error")
	}
	err := fmt.Errorf("open: %w",
		domain.JoinFieldErrors(domain.FieldError{Field: "a", Words: "is missing"}, domain.FieldError{Field: "b.0", Words: "is not in the list"}))
	if got := names(domain.FieldErrors(err)); got != "a b.0" {
		t.Errorf("fields %q", got)
	}
	if !strings.Contains(err.Error(), "b.0: is not in the list") {
		t.Errorf("the log reads %q", err)
	}
	if domain.FieldErrors(io.EOF) != nil {
		t.Error("faults of an error that has none")
	}
}

func TestBothVersions(t *testing.T) {
	v, found := domain.BothVersions(fmt.Errorf("edit: %w", domain.Stale("old", "new")))
	if !found || v.Current != "old" || v.Yours != "new" {
		t.Fatalf("%+v, %v", v, found)
	}
	if _, found := domain.BothVersions(domain.Conflict.Because("closed")); found {
		t.Fatal("two texts of a conflict that has none")
	}
}
