package nodetest

import (
	"net/http"
	"strings"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// Edit changes a case as its social worker, against the version it had.
func (b *Balai) Edit(was domain.Case, p domain.Patch) domain.Case {
	b.c.T.Helper()
	var now domain.Case
	b.Must("worker", http.MethodPatch, "/cases/"+string(was.ID), At{was.Version, p}, &now)
	return now
}

// TryEdit is Edit that may fail.
func (b *Balai) TryEdit(was domain.Case, p domain.Patch) error {
	return b.Do("worker", http.MethodPatch, "/cases/"+string(was.ID), At{was.Version, p}, nil)
}

// Assign has the head give a case to the social worker.
func (b *Balai) Assign(id domain.CaseID) {
	b.c.T.Helper()
	over, err := b.Case(id)
	b.require("read a case", err)
	in := client.AssignCaseInput{Lead: new(string(b.Worker()))}
	_, err = b.As("head").AssignCase(background, string(id), over.Case.Version, in)
	b.require("assign a case", err)
}

// Worker is the id of the account of the social worker.
func (b *Balai) Worker() domain.UserID {
	b.c.T.Helper()
	out, err := b.As("admin").ListUsers(background)
	b.require("list the accounts", err)
	for _, u := range out.Items {
		if u.Login == "worker" {
			return domain.UserID(u.ID)
		}
	}
	b.c.T.Fatalf("%s has no social worker", b.Code)
	return ""
}

// MoveStage takes a case to a stage, as its social worker.
func (b *Balai) MoveStage(id domain.CaseID, to domain.Stage, why string) {
	b.c.T.Helper()
	over, err := b.Case(id)
	b.require("read a case", err)
	in := client.MoveStageInput{Stage: int(to), Why: why}
	_, err = b.As("worker").MoveStage(background, string(id), over.Case.Version, in)
	b.require("move a case to another stage", err)
}

// Note adds a note as the social worker; an addendum if the case is on its way.
// From here on Check wants to find it.
func (b *Balai) Note(id domain.CaseID, kind, text string) domain.Note {
	b.c.T.Helper()
	in := client.NoteInput{Kind: kind, Text: text, Addendum: true}
	n, err := convert[domain.Note](b.As("worker").AddNote(background, string(id), in))
	b.require("add a note", err)
	b.c.keep(paper{of: b.handle(id), at: b.Code, note: n.ID, text: text})
	return n
}

// Consent adds a consent as the social worker. in is a client.ConsentInput or a map.
func (b *Balai) Consent(id domain.CaseID, in any) {
	b.c.T.Helper()
	b.Must("worker", http.MethodPost, "/cases/"+string(id)+"/consents", in, nil)
}

// Claim adds what somebody said or showed about the person.
func (b *Balai) Claim(id domain.CaseID, kind domain.DetailKind, value string, s domain.Standing, source string) {
	b.c.T.Helper()
	claims := []client.ClaimInput{{Kind: string(kind), Value: value, Standing: string(s), Source: source}}
	_, err := b.As("worker").AddClaims(background, string(id), client.AddClaimsInput{Claims: claims})
	b.require("add a claim", err)
}

// Document adds a document as the social worker; an addendum if the case is on
// its way. From here on Check wants to find it, with this content.
func (b *Balai) Document(id domain.CaseID, kind, title, content string) domain.Document {
	b.c.T.Helper()
	in := client.AddDocumentInput{Kind: kind, Title: title, Addendum: true}
	file := client.File{Name: "berkas.txt", Content: strings.NewReader(content)}
	d, err := convert[domain.Document](b.As("worker").AddDocument(background, string(id), in, file))
	b.require("add a document", err)
	b.c.keep(paper{of: b.handle(id), at: b.Code, document: d.ID, text: content})
	return d
}

// Notes returns all notes of a case, newest first, as the head sees them.
func (b *Balai) Notes(id domain.CaseID) []domain.Note {
	b.c.T.Helper()
	return wholeList[domain.Note](b, func(cursor string) (client.Page[client.Note], error) {
		return b.As("head").ListNotes(background, string(id), client.ListNotesQuery{Cursor: cursor, Limit: new(100)})
	})
}

// Documents returns all documents of a case, as the head sees them.
func (b *Balai) Documents(id domain.CaseID) []domain.Document {
	b.c.T.Helper()
	return wholeList[domain.Document](b, func(cursor string) (client.Page[client.Document], error) {
		return b.As("head").ListDocuments(background, string(id), client.ListDocumentsQuery{Cursor: cursor, Limit: new(100)})
	})
}

// Outbox returns all commands of a balai in a state; "" is all.
func (b *Balai) Outbox(state string) []referral.Queued {
	b.c.T.Helper()
	return wholeList[referral.Queued](b, func(cursor string) (client.Page[client.Queued], error) {
		return b.As("head").Outbox(background, client.OutboxQuery{State: state, Cursor: cursor, Limit: new(100)})
	})
}

// Handoffs returns all handoffs of a balai in a box and a state; "" is all.
func (b *Balai) Handoffs(box referral.Box, state string) []referral.Handoff {
	b.c.T.Helper()
	return wholeList[referral.Handoff](b, b.handoffPages(box, state))
}

func (b *Balai) handoffPages(box referral.Box, state string) func(string) (client.Page[client.Handoff], error) {
	return func(cursor string) (client.Page[client.Handoff], error) {
		q := client.ListHandoffsQuery{Box: string(box), State: state, Cursor: cursor, Limit: new(100)}
		return b.As("head").ListHandoffs(background, q)
	}
}

// Inbox returns what a balai knows of the handoffs to it; nothing if it cannot be
// asked now.
func (b *Balai) Inbox() map[domain.HandoffID]referral.Handoff {
	all := map[domain.HandoffID]referral.Handoff{}
	for item, err := range client.All(b.handoffPages(referral.In, "")) {
		if h, err := convert[referral.Handoff](item, err); err == nil {
			all[h.ID] = h
		}
	}
	return all
}

// handle is the name of a case here in the ledger.
func (b *Balai) handle(id domain.CaseID) string {
	b.c.T.Helper()
	over, err := b.Case(id)
	b.require("read a case", err)
	return over.Case.Handle
}

// content reads a document as the head.
func (b *Balai) content(id domain.CaseID, d domain.DocumentID) (string, error) {
	text, err := client.ReadAll(b.As("head").GetDocument(background, string(id), string(d)))
	return string(text), err
}

// Close ends a case of a person who has died, which needs no more papers.
func (b *Balai) Close(c domain.Case) {
	b.c.T.Helper()
	_, err := b.As("worker").CloseCase(background, string(c.ID), c.Version, client.CloseCaseInput{Reason: "meninggal dunia"})
	b.require("close a case", err)
}
