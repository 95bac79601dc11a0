package fetch

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"reflect"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

func (a Request) Awaits(d domain.Document) bool {
	return d.Awaited && d.Sender == a.From && d.SentWith == a.Handoff
}

// Awaited returns the documents to fetch: first those that were interrupted, then papers, then photos, the newest first.
func (a Request) Awaited(tx domain.Tx) ([]domain.Document, error) {
	docs, err := domain.DocumentsTable.Rows(tx, a.Case)
	docs = slices.DeleteFunc(docs, func(d domain.Document) bool { return !a.Awaits(d) })
	rank := func(d domain.Document) int {
		switch {
		case d.ID == a.Current:
			return 0
		case slices.Contains(a.Bundle, d.ID):
			return slices.Index(a.Bundle, d.ID) - len(a.Bundle)
		case d.Kind != "photo":
			return 1
		}
		return 2
	}
	slices.SortStableFunc(docs, func(x, y domain.Document) int { return cmp.Or(rank(x)-rank(y), y.At.Compare(x.At)) })
	return docs, err
}

// PeerIsGone reports whether a request can never be answered: its balai has left, or its federation is gone.
func (svc *Queue) PeerIsGone(a Request) bool {
	gone := false
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		m, member := v.Member(ledger.NodeID(a.From))
		_, known := v.Handoff(a.LedgerID())
		gone = !member || !known || m.Standing.Out()
		return nil
	})
	return err == nil && gone && svc.cfg.Replica.Level()
}

// Request is a row of FilesAsked: a part of a case that this balai, as its owner, requests
// from another. It outlives a restart.
type Request struct {
	From     domain.BalaiCode `json:"from"`
	Handoff  domain.HandoffID `json:"handoff"` // a transfer of the case that it took part in
	Handle   string           `json:"handle"`
	Part     string           `json:"part"`          // late, copy, document or confirmation
	For      domain.HandoffID `json:"for,omitempty"` // of a copy: the handoff here whose file is lost; empty: only documents are
	Refusals int              `json:"no,omitempty"`  // how often the other balai has answered "not found"

	Case       domain.CaseID       `json:"case,omitempty"`      // of documents
	Progressed time.Time           `json:"progressed,omitzero"` // of documents: when the last one came
	Current    domain.DocumentID   `json:"current,omitempty"`   // the document in AskedFile, at either end
	Bundle     []domain.DocumentID `json:"bundle,omitempty"`    // instead of Current, if that file holds several
	Sealed     *packet.SealedFile  `json:"sealed,omitempty"`    // of a confirmation: that file
	Listed     []domain.DocumentID `json:"listed,omitempty"`    // of a confirmation: documents that addenda or a copy listed
	Version    uint64              `json:"version,omitempty"`   // grows when it is made again, so that an earlier answer does not end it
}

var FilesAskedTable = stored.Table[Request]{Name: table.FilesAsked}

// RequestsAbout returns the requests to a balai for parts of a case, in no order. It decodes only the rows that have
// changed since the last call. The caller must not change them.
func (svc *Queue) RequestsAbout(tx domain.Tx, handle string, from domain.BalaiCode) ([]*Request, error) {
	whole := func(a Request) *Request { return &a }
	return svc.requests.Select(tx, FilesAskedTable.ReadOnly, whole, func(a *Request) bool { return a.Handle == handle && a.From == from })
}

// FetchID names a in the fetch loop.
func (a Request) FetchID() domain.HandoffID { return domain.HandoffID(RequestJob + a.ID()) }

func (a Request) LedgerID() ledger.ID {
	id, _ := ledger.ParseID(string(a.Handoff)) // checked when it was asked for
	return id
}

func asksFor(id domain.HandoffID, part string) bool {
	return strings.HasPrefix(string(id), RequestJob+part+" ")
}

func isAboutDocuments(id domain.HandoffID) bool {
	return asksFor(id, packet.PartDocument) || asksFor(id, packet.PartConfirmation)
}

// UpdateRequest changes a request, unless an erasure has ended it.
func UpdateRequest(tx domain.Tx, id string, change func(*Request)) error {
	var a Request
	if found, err := FilesAskedTable.Get(tx, domain.NodeOwner, id, &a); err != nil || !found {
		return err
	}
	before := a
	change(&a)
	if reflect.DeepEqual(before, a) {
		return nil
	}
	return FilesAskedTable.Put(tx, domain.NodeOwner, id, a)
}

func (svc *Queue) DeleteRequest(tx domain.Tx, a Request) error {
	if err := svc.cfg.Files.DropPacket(AskedFile(a.ID())); err != nil {
		return err
	}
	return tx.Delete(table.FilesAsked, domain.NodeOwner, a.ID())
}

func (a Request) ID() string { return a.Part + " " + string(a.Handoff) + " " + string(a.From) }

// AskedFile names the packet into which the request with this id is fetched.
func AskedFile(id string) string {
	part, rest, _ := strings.Cut(id, " ")
	handoff, from, _ := strings.Cut(rest, " ")
	return "in-" + handoff + "-" + part + "-" + strings.ToLower(from)
}

// Request stores a request and wakes the fetch loop.
func (svc *Queue) Request(tx domain.Tx, a Request) error {
	earlier, err := FilesAskedTable.Row(tx, domain.NodeOwner, a.ID())
	if err != nil {
		return err
	}
	a.Version = earlier.Version + 1
	svc.Schedule(tx, a.FetchID())
	return FilesAskedTable.Put(tx, domain.NodeOwner, a.ID(), a)
}

// StopAsking ends the requests for parts of a case that is erased.
func (svc *Queue) StopAsking(ctx context.Context, handle string) error {
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		all, err := FilesAskedTable.Rows(tx, domain.NodeOwner)
		for _, a := range all {
			if a.Handle == handle {
				// The downloads of an erased person are all deleted, even if deleting one of them fails.
				deleteErr := svc.DeleteRequest(tx, a)
				err = errors.Join(err, deleteErr)
			}
		}
		return err
	})
}

// RequestCopies asks every balai that had the files of cases for its copies: this balai has
// the cases, and no files. It returns how many are asked.
func (svc *Queue) RequestCopies(tx domain.Tx, lost ...record.Record) (n int, err error) {
	had := map[string]map[ledger.NodeID]ledger.ID{} // by handle; the ledger is gone through once
	for _, rec := range lost {
		had[rec.Handle] = map[ledger.NodeID]ledger.ID{}
	}
	if len(had) == 0 {
		return 0, nil
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		v.Handoffs(ledger.ID{}, func(h ledger.Handoff) bool {
			for _, code := range []ledger.NodeID{h.From, h.To} {
				if by := had[h.Case.String()]; by != nil && code != ledger.NodeID(svc.cfg.Balai) && hadFile(v, h, code) {
					by[code] = h.ID
				}
			}
			return true
		})
		return nil
	})
	if err != nil {
		return 0, err
	}
	for _, rec := range lost {
		for code, id := range had[rec.Handle] {
			n++
			err := svc.Request(tx, Request{
				From:    domain.BalaiCode(code),
				Handoff: domain.HandoffID(id.String()),
				Handle:  rec.Handle,
				Part:    packet.PartCopy,
				For:     rec.ID,
			})
			if err != nil {
				return n, err
			}
		}
	}
	return n, nil
}

// hadFile reports whether a member that is still there had the file that h moves.
func hadFile(v ledger.View, h ledger.Handoff, code ledger.NodeID) bool {
	m, _ := v.Member(code)
	return m.Standing == ledger.Active && replica.HeldFile(h, code)
}

// Arrival is the id under which a copy comes: no handoff brought it.
func (a Request) Arrival() domain.HandoffID {
	sum := sha256.Sum256([]byte(a.ID()))
	return domain.HandoffID(hex.EncodeToString(sum[:len(ledger.ID{})]))
}
