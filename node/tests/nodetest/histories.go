package nodetest

import (
	"cmp"
	"encoding/hex"
	"strings"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/domain"
)

// TryDocument adds a document to a case with a handle, like TryNote.
func (b *Balai) TryDocument(id domain.CaseID, handle, content string) error {
	in := client.AddDocumentInput{Kind: "other", Title: "Surat", Addendum: true}
	file := client.File{Name: "berkas.txt", Content: strings.NewReader(content)}
	d, err := convert[domain.Document](b.As("worker").AddDocument(background, string(id), in, file))
	if err == nil {
		b.c.keep(paper{of: handle, at: b.Code, document: d.ID, text: content})
	}
	return err
}

// RenewTokens gives the usual accounts new tokens, for a test in which the first ones have expired.
func (b *Balai) RenewTokens() {
	b.c.T.Helper()
	b.tokens.Clear()
	b.tokens.Store("admin", b.token("admin", []string{"read", "node"}))
	for _, p := range people {
		b.tokens.Store(p.login, b.token(p.login, p.scopes))
	}
}

// ReplaceOfficer changes the council: a new officer takes the place of the only one.
func (c *Cluster) ReplaceOfficer(through *Balai) {
	c.T.Helper()
	next, err := officer.NewKey()
	through.require("make an officer's key", err)
	terms := membership.MotionTerms{Officers: []string{hex.EncodeToString(next.Public())}, K: 1, Seats: cmp.Or(c.seats, 5)}
	c.DecideMatter(through, membership.Matter{Act: "council", Terms: &terms})
	c.officer = next
}

// MarkAt is Mark for a moment in the past.
func (c *Cluster) MarkAt(then time.Time) Mark {
	c.paperMu.Lock()
	defer c.paperMu.Unlock()
	for _, p := range c.papers {
		if p.when.After(then) {
			return Mark(p.no)
		}
	}
	return Mark(c.given)
}

// CheckOwnNotes looks for the cases that a balai opened and never offered, with their notes and documents.
// Unlike Check it can be called while people work.
func (b *Balai) CheckOwnNotes() {
	b.c.T.Helper()
	cases, _ := b.c.kept()
	for _, e := range b.Events() {
		delete(cases, e.Handle)
	}
	for _, papers := range cases {
		if papers[0].at == b.Code && papers[0].opened != "" {
			b.c.sameCase(holding{b, papers[0].opened}, papers)
		}
	}
}
