package handoff

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// partRequest is a row of FilesAsked: a part of a case that this balai, as its owner, requests
// from another. It outlives a restart.
type partRequest struct {
	From    casework.BalaiCode `json:"from"`
	Handoff casework.HandoffID `json:"handoff"` // a transfer of the case that it took part in
	Handle  string             `json:"handle"`
	Part    string             `json:"part"`          // late, copy, document or confirmation
	For     casework.HandoffID `json:"for,omitempty"` // of a copy: the handoff here whose file is lost; empty: only documents are
	No      int                `json:"no,omitempty"`  // how often it said that there is none

	Case       casework.CaseID       `json:"case,omitempty"`      // of documents
	Progressed time.Time             `json:"progressed,omitzero"` // of documents: when the last one came
	Current    casework.DocumentID   `json:"current,omitempty"`   // the document in askedFile, at either end
	Sealed     *sealedFile           `json:"sealed,omitempty"`    // of a confirmation: that file
	Listed     []casework.DocumentID `json:"listed,omitempty"`    // of a confirmation: documents that addenda or a copy listed
	Version    uint64                `json:"version,omitempty"`   // grows when it is made again, so that an earlier answer does not end it
}

// fetchID names a in the fetch loop.
func (a partRequest) fetchID() casework.HandoffID { return casework.HandoffID(askErrand + a.id()) }

func (a partRequest) ledgerID() ledger.ID {
	id, _ := ledger.ParseID(string(a.Handoff)) // checked when it was asked for
	return id
}

func asksFor(id casework.HandoffID, part string) bool {
	return strings.HasPrefix(string(id), askErrand+part+" ")
}

func isAboutDocuments(id casework.HandoffID) bool {
	return asksFor(id, partDocument) || asksFor(id, partConfirmation)
}

// updateRequest changes a request, unless an erasure has ended it.
func updateRequest(tx casework.Tx, id string, change func(*partRequest)) error {
	var a partRequest
	if found, err := tx.Get(table.FilesAsked, casework.NodeOwner, id, &a); err != nil || !found {
		return err
	}
	before := a
	change(&a)
	if reflect.DeepEqual(before, a) {
		return nil
	}
	return tx.Put(table.FilesAsked, casework.NodeOwner, id, a)
}

func (svc *Service) deleteRequest(tx casework.Tx, a partRequest) error {
	return errors.Join(svc.cfg.Files.DropPacket(askedFile(a.id())), tx.Delete(table.FilesAsked, casework.NodeOwner, a.id()))
}

func (a partRequest) id() string { return a.Part + " " + string(a.Handoff) + " " + string(a.From) }

// askedFile names the packet into which the request with this id is fetched.
func askedFile(id string) string {
	part, rest, _ := strings.Cut(id, " ")
	handoff, from, _ := strings.Cut(rest, " ")
	return "in-" + handoff + "-" + part + "-" + strings.ToLower(from)
}

// maxRefusals is how often a node must answer "not found" before we believe it: it may not
// have heard yet who has the case.
const maxRefusals = 5

// requestPart stores a request and wakes the fetch loop.
func (svc *Service) requestPart(tx casework.Tx, a partRequest) error {
	earlier, err := stored.Row[partRequest](tx, table.FilesAsked, casework.NodeOwner, a.id())
	if err != nil {
		return err
	}
	a.Version = earlier.Version + 1
	svc.scheduleFetch(tx, a.fetchID())
	return tx.Put(table.FilesAsked, casework.NodeOwner, a.id(), a)
}

// fetchAsked brings one part that was asked for.
func (svc *Service) fetchAsked(ctx context.Context, id string) (from casework.BalaiCode, err error) {
	var a partRequest
	found, err := svc.readRow(table.FilesAsked, id, &a)
	if err != nil {
		return a.From, err
	}
	file := askedFile(id)
	if !found { // an erasure ended the request while a piece was on its way
		return a.From, svc.cfg.Files.DropPacket(file)
	}
	switch a.Part {
	case partDocument:
		return a.From, svc.fetchDocuments(ctx, a)
	case partConfirmation:
		return a.From, svc.fetchConfirmation(ctx, a)
	}
	p := incomingPart{
		id:   casework.HandoffID(askErrand + id),
		from: a.From,
		file: file,
		name: string(a.Handoff) + suffixes[a.Part],
	}
	sealed, err := svc.download(ctx, p)
	if errors.Is(err, casework.NotFound) || errors.Is(err, ErrLost) {
		return a.From, svc.refusedPart(ctx, a, err)
	}
	if err != nil {
		return a.From, fmt.Errorf("%s of a case: %w", a.Part, err)
	}
	plain, err := openSealed(sealed, svc.keys(), svc.addressOf(a.ledgerID(), a.From, svc.cfg.Balai, a.Part))
	if err == nil {
		switch {
		case a.Part == partLate:
			err = svc.takeLate(ctx, a, plain)
		case a.For == "":
			err = svc.takeLostDocuments(ctx, a, plain)
		default:
			err = svc.takeCopy(ctx, a, plain)
		}
	}
	if err = errors.Join(err, sealed.Close()); err != nil && !isRefusal(err) {
		return a.From, errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	if err != nil { // to fetch it again would change nothing
		svc.cfg.Log.Error("what another balai sent of a case cannot be added", "handoff", a.Handoff, "from", a.From, "part", a.Part, "err", err)
	}
	return a.From, svc.doneAsking(ctx, a)
}

// refusedPart counts a refusal, and gives up after maxRefusals or if the part is lost.
func (svc *Service) refusedPart(ctx context.Context, a partRequest, why error) error {
	if a.No++; a.No >= maxRefusals || errors.Is(why, ErrLost) {
		return svc.doneAsking(ctx, a)
	}
	return errors.Join(why, svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		return updateRequest(tx, a.id(), func(now *partRequest) { now.No = a.No })
	}))
}

// stopAsking ends the requests for parts of a case that is erased.
func (svc *Service) stopAsking(ctx context.Context, handle string) error {
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		all, err := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
		for _, a := range all {
			if a.Handle == handle {
				err = errors.Join(err, svc.deleteRequest(tx, a))
			}
		}
		return err
	})
}

// doneAsking deletes a request and what came for it. If it was the last one for a lost file and
// nobody had a copy, the handoff shows people what to do.
func (svc *Service) doneAsking(ctx context.Context, a partRequest) error {
	if err := svc.cfg.Files.DropPacket(askedFile(a.id())); err != nil {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		now, err := stored.Row[partRequest](tx, table.FilesAsked, casework.NodeOwner, a.id())
		if err != nil || now.Version > a.Version {
			return err
		}
		if err := tx.Delete(table.FilesAsked, casework.NodeOwner, a.id()); err != nil || a.For == "" {
			return err
		}
		others, err := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
		more := slices.ContainsFunc(others, func(other partRequest) bool { return other.For == a.For })
		rec, also := needRecord(tx, a.For)
		if err = errors.Join(err, also); err != nil || more || rec.Case != "" {
			return err
		}
		if here, err := svc.caseOf(tx, rec.Handle); err != nil || here != "" { // as a backup had it
			return errors.Join(err, svc.linkRebuiltCase(tx, rec, here))
		}
		rec.Trouble = inWords(casework.Conflict.Because("the file was lost, and no balai that had it has a copy: register the person anew, and ask those balai for papers"))
		if rec.leaving() {
			rec.Trouble = inWords(casework.Conflict.Because("the file was lost, and no balai has a copy: cancel, and register the person anew"))
		}
		return putRecord(tx, rec)
	})
}

// linkRebuiltCase ties the handoff whose file was lost to the case as it is here now.
func (svc *Service) linkRebuiltCase(tx casework.Tx, rec record, id casework.CaseID) error {
	if rec.Case = id; rec.Box == referral.In {
		rec.Packet = packetHere
	}
	rec.Trouble = inWords(casework.Conflict.Because("the file was lost and is put together from the copies of other balai: ask those who wrote last whether something is missing"))
	if rec.leaving() { // the other end waits for a file that this is not
		rec.Trouble = inWords(errLostHere)
	}
	svc.misaligned.Store(true)
	return putRecord(tx, rec)
}

// takeLate adds what was written elsewhere of a case that is here, or was.
func (svc *Service) takeLate(ctx context.Context, a partRequest, plain io.Reader) error {
	owner, err := svc.caseNow(a.Handle)
	if err != nil || owner == "" {
		return err
	}
	var in caseload.Addenda
	blobs := map[casework.DocumentID]string{}
	docs := func() ([]casework.Document, error) { return in.Documents, casework.Faulty(in.Check()...) }
	if err = readPacket(plain, addendaLine, &in, docs, svc.blobStorer(ctx, owner, blobs)); err == nil {
		in.Handoff = a.Handoff
		err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error { return svc.attach(tx, owner, a.From, in, blobs) })
	}
	if err != nil {
		svc.dropBlobs(blobs)
	}
	return err
}

// attach adds addenda to a case. If it has moved on since, they follow it.
func (svc *Service) attach(tx casework.Tx, id casework.CaseID, from casework.BalaiCode, in caseload.Addenda, blobs map[casework.DocumentID]string) error {
	before, err := casework.CaseOf(tx, id)
	if err != nil {
		return err
	}
	noteSender(in.Documents, blobs, from, in.Handoff)
	if err := svc.cfg.Cases.Attach(tx, id, from, in, blobs); err != nil {
		return err
	}
	if err := svc.RequestAwaitedDocuments(tx, id); err != nil {
		return err
	}
	after, err := casework.CaseOf(tx, id)
	if err != nil || after.State != casework.HandedOver || after.Revision == before.Revision {
		return err
	}
	return svc.forwardAddenda(tx, after, svc.now())
}

// requestCopies asks every balai that had the files of cases for its copies: this balai has
// the cases, and no files. It returns how many are asked.
func (svc *Service) requestCopies(tx casework.Tx, lost ...record) (n int, err error) {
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
	for _, rec := range lost {
		for code, id := range had[rec.Handle] {
			n++
			err = errors.Join(err, svc.requestPart(tx, partRequest{
				From:    casework.BalaiCode(code),
				Handoff: casework.HandoffID(id.String()),
				Handle:  rec.Handle,
				Part:    partCopy,
				For:     rec.ID,
			}))
		}
	}
	return n, err
}

// hadFile reports whether a member that is still there had the file that h moves.
func hadFile(v ledger.View, h ledger.Handoff, code ledger.NodeID) bool {
	m, _ := v.Member(code)
	return m.Standing == ledger.Active && heldFile(h, code)
}

// takeCopy puts the copy of another balai in the place of a file that was lost, or
// adds to it what that one has more.
func (svc *Service) takeCopy(ctx context.Context, a partRequest, plain io.Reader) error {
	rec, err := svc.recordNow(a.For)
	if err != nil {
		return err
	}
	owner, err := svc.arrivesAs(ctx, rec)
	if err != nil {
		return err
	}
	var b caseload.Bundle
	in := caseload.Arrival{Case: owner, Handoff: a.arrival(), From: a.From, Blobs: map[casework.DocumentID]string{}}
	docs := checkedDocuments(&b, a.From, a.Handle)
	if err = readPacket(plain, packetLine, &b, docs, svc.blobStorer(ctx, owner, in.Blobs)); err == nil {
		err = svc.cfg.Store.Update(ctx, func(tx casework.Tx) error { return svc.adoptCopy(tx, a, b, in) })
	}
	if err != nil {
		svc.dropBlobs(in.Blobs)
	}
	return err
}

// arrival is the id under which a copy comes: no handoff brought it.
func (a partRequest) arrival() casework.HandoffID {
	sum := sha256.Sum256([]byte(a.id()))
	return casework.HandoffID(hex.EncodeToString(sum[:len(ledger.ID{})]))
}

func (svc *Service) adoptCopy(tx casework.Tx, a partRequest, b caseload.Bundle, in caseload.Arrival) error {
	rec, err := needRecord(tx, a.For)
	if err != nil {
		return err
	}
	noteSender(b.Documents, in.Blobs, a.From, a.Handoff)
	b.Succession = nil // only the file of a merger's transfer may close or restrict a case
	c, err := svc.takeFile(tx, b, in)
	if err != nil {
		return err
	}
	return errors.Join(svc.linkRebuiltCase(tx, rec, c.ID), svc.RequestAwaitedDocuments(tx, c.ID))
}
