package access_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

func TestNoWriterWaitsWhileALeakedDocumentIsLookedFor(t *testing.T) {
	a, err1 := access.New(access.Config{Store: hurriedStore{new(domaintest.Store)}, Clock: time.Now})
	p, err2 := privacy.New(privacy.Config{
		Accounts:        a,
		Zone:            time.UTC,
		Shred:           func(context.Context, ...string) error { return nil },
		RemoveFromIndex: func(domain.CaseID) {},
	})
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	by := domain.Actor{User: "0123456789abcdef0123456789abcdef", Roles: []domain.Role{domain.Head}, StepUp: true, Via: "web"}
	now := time.Now()
	breach := privacy.NewBreach{Kinds: []string{"dokumen"}, How: "surat beredar di percakapan warga", Known: now, From: now, To: now}
	breach.Digest = "0123456789abcdef"
	if _, err := p.NoteIncident(t.Context(), by, breach); !errors.Is(err, domain.Invalid) {
		t.Errorf("a breach of a document that is not here: %v", err)
	}
}
