package caseload

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"slices"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/writehook"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/access"
)

// additionMode says whether an addition to a case is an addendum, and to which transfer.
type additionMode struct {
	addendum bool
	under    domain.HandoffID // the transfer under way, if any
	epoch    uint64
}

// addition tells how something may be added to c now. While the case is on its
// way, or the ledger does not let this balai edit it, only an addendum may be.
// On an open case an addendum is an ordinary entry.
func (cs *Cases) addition(c domain.Case, addendum bool) (additionMode, error) {
	err := c.Editable()
	switch {
	case err == nil:
		if err = cs.ledgerAllows(c); err == nil {
			return additionMode{}, nil
		}
		if addendum {
			return additionMode{addendum: true, epoch: c.Epoch}, nil
		}
	case errors.Is(err, domain.Frozen) && addendum, c.TakesAddenda:
		return additionMode{addendum: true, under: c.Handoff, epoch: c.Epoch}, nil
	}
	return additionMode{}, err
}

// AddNote adds a note to a case. The caller sets Kind, Text and optionally At; Addendum says that
// the caller knows the case is on its way.
//
// The error is Frozen if the case is on offer or arriving and n is no addendum,
// Conflict if it is elsewhere, Invalid, Forbidden or NotFound.
func (cs *Cases) AddNote(ctx context.Context, by domain.Actor, id domain.CaseID, n domain.Note) (domain.Note, error) {
	return cs.addNote(ctx, by, id, n, "")
}

func (cs *Cases) addNote(
	ctx context.Context, by domain.Actor, id domain.CaseID, n domain.Note, fears danger.Kind,
) (domain.Note, error) {
	now := cs.now()
	n.ID, n.Case, n.Written, n.By, n.Balai = cs.newNoteID(by, n.ID), id, now, by.User, cs.cfg.Balai
	n.Corrected, n.Went, n.Version = "", "", 1
	if n.At.IsZero() {
		n.At = now
	}
	faults := slices.Concat(n.Check(), fears.Check(), futureTimeFieldErrors(n.At, now))
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return domain.Note{}, err
	}
	by.OnlyAdds = true
	err := cs.write(ctx, by, domain.AddToCase, ofNotes, id, func(f *caseTx) error {
		writehook.Returns(ctx, func() domain.Note { return n })
		how, err := cs.lateAddition(f.c, n.Addendum)
		if err != nil {
			return err
		}
		n.Addendum, n.Handoff, n.Epoch = how.addendum, how.under, how.epoch
		if err := mayCorrect(f.tx, &n); err != nil {
			return err
		}
		if err := f.tellColleague(by, n); err != nil {
			return err
		}
		if err := f.putNote(n, fears); err != nil {
			return err
		}
		if by.FromField && fears == "" && danger.Suspected(n.Text) { // the page on the phone may be older than its question
			return f.askToCheck()
		}
		return f.Save(true)
	})
	return stored.ZeroOnError(n, err)
}

// mayCorrect lets people correct what they wrote themselves, once, and keeps a confidential note
// confidential. Whoever corrects a correction names the newest.
func mayCorrect(tx domain.Tx, n *domain.Note) error {
	if n.Corrects == "" {
		return nil
	}
	index, err := noteindex.Of(tx, n.Case)
	if err != nil {
		return err
	}
	old := index.Find(n.Corrects)
	switch {
	case old == nil:
		return domain.JoinFieldErrors(domain.FieldError{Field: "corrects", Words: "is no note of this case"})
	case old.By != n.By || old.Balai != n.Balai:
		return domain.Forbidden.Because("only who wrote a note corrects it; add a note of your own")
	case index.CorrectedBy(n.Corrects) != "":
		return domain.Conflict.Because("this note was corrected already; correct the newer one")
	}
	n.Confidential = n.Confidential || old.Confidential
	return nil
}

// AddDocument adds a document with the content of r, at most MaxDocument bytes. The caller sets
// Kind, Title, Addendum and optionally Media, which must match the content. The content is durable
// before the row is. The content of a lost document brings that one back instead, also in a closed case.
// Any other picture loses its GPS position.
//
// The errors are those of AddNote.
func (cs *Cases) AddDocument(ctx context.Context, by domain.Actor, id domain.CaseID, d domain.Document, r io.Reader) (domain.Document, error) {
	return stored.ZeroOnError(cs.addDocument(ctx, by, id, d, r))
}

func (cs *Cases) addDocument(ctx context.Context, by domain.Actor, id domain.CaseID, d domain.Document, r io.Reader) (domain.Document, error) {
	d.ID, d.Case, d.By, d.Balai = domain.DocumentID(cs.cfg.NewID()), id, by.User, cs.cfg.Balai
	if !by.FromField {
		d.At = cs.now()
	}
	d.Size, d.Digest = 0, ""
	// What cannot be added must not be received either: ask before the upload.
	recoverable, err := cs.mayAdd(ctx, by, id, d.Addendum)
	if err != nil {
		return d, err
	}
	body := bufio.NewReaderSize(&repeatsError{r: r}, 32<<10)
	found, err := sniff(body, d.Media)
	if err != nil {
		return d, err
	}
	d.Media = found
	if err := domain.JoinFieldErrors(d.Check()...); err != nil {
		return d, err
	}
	content, err := contentToStore(&cappedReader{r: body, left: domain.MaxDocument}, d.Media, recoverable)
	if err != nil {
		return d, err
	}
	if d.Blob, d.Size, d.Digest, err = cs.cfg.Blobs.PutBlob(ctx, string(id), content); err != nil {
		return d, err
	}
	err = cs.write(ctx, by, domain.AddToCase, ofDocuments, id, func(f *caseTx) error {
		lost, err := recoverableDocuments(f.tx, f.c)
		if err != nil {
			return err
		}
		if same, found := domain.First(lost, func(l domain.Document) bool { return l.Digest == d.Digest }); found {
			err := lostdocs.Recover(f, &same, d.Blob)
			if err != nil {
				return err
			}
			d = same
			return f.Save(true)
		}
		how, err := cs.lateAddition(f.c, d.Addendum)
		if err != nil {
			return err
		}
		d.Addendum, d.Handoff, d.Epoch = how.addendum, how.under, how.epoch
		if err := put(f.tx, domain.DocumentsTable, id, string(d.ID), d); err != nil {
			return err
		}
		return f.Save(true)
	})
	if err != nil {
		if dropErr := cs.cfg.Blobs.DropBlob(d.Blob); dropErr != nil {
			cs.cfg.Log.Warn("a blob without a row stays behind", "blob", d.Blob, "err", dropErr)
		}
	}
	return d, err
}

// mayAdd also returns the lost documents that an upload may bring back.
func (cs *Cases) mayAdd(ctx context.Context, by domain.Actor, id domain.CaseID, addendum bool) (lost []domain.Document, err error) {
	err = cs.cfg.Peek(ctx, by, domain.AddToCase, ofDocuments, func(r *domain.GuardedTx) error {
		c, err := r.Case(domain.AddToCase, id)
		if err != nil {
			return err
		}
		lost, err = recoverableDocuments(r, c)
		if err != nil || len(lost) > 0 { // only the content tells
			return err
		}
		_, refusal := cs.lateAddition(c, addendum)
		return refusal
	})
	return lost, err
}

// repeatsError goes on failing once r has failed. Peek uses an error up, and a document that broke
// off early would else look whole.
type repeatsError struct {
	r   io.Reader
	err error
}

func (s *repeatsError) Read(p []byte) (n int, _ error) {
	if s.err == nil {
		n, s.err = s.r.Read(p)
	}
	return n, s.err
}

// sniff returns the media type of what r begins with.
func sniff(r *bufio.Reader, stated string) (string, error) {
	head, err := r.Peek(r.Size())
	if len(head) == 0 {
		if err != nil && !errors.Is(err, io.EOF) {
			return "", fmt.Errorf("receive the document: %w", err)
		}
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "content", Words: "is empty"})
	}
	found, known := domain.Sniff(head)
	if !known {
		return "", domain.JoinFieldErrors(domain.FieldError{
			Field: "content",
			Words: "is of a kind that cannot be kept; use PDF, DOCX, JPEG, PNG, WebP, GIF, BMP, HEIC, a recording or plain text",
		})
	}
	if stated == "" {
		return found.Type, nil
	}
	if base, _, err := mime.ParseMediaType(stated); err != nil || base != found.Type && !slices.Contains(found.Also, base) {
		return "", domain.JoinFieldErrors(domain.FieldError{
			Field: "media",
			Words: "does not fit the content, which looks like " + found.Type,
		})
	}
	return found.Type, nil
}

// cappedReader ends a document that is too big with an error people can read.
type cappedReader struct {
	r    io.Reader
	left int64
}

func (c *cappedReader) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	if c.left -= int64(n); c.left < 0 {
		return 0, domain.JoinFieldErrors(domain.FieldError{Field: "content", Words: "is larger than 25 MiB"})
	}
	return n, err
}

// AddConsent adds one consent. While the case is on its way it counts as an
// addendum. Whoever signs an offer may record the consent it rests on, that to
// share the case with a balai. The errors are those of AddNote, but never Frozen.
// A child's own consent is recorded as the child's opinion, and is returned with NeedsGuardian. One that was given
// before a known withdrawal is returned as withdrawn.
//
// With Refused, c is a refusal, which counts like a withdrawal at its time. One to share that names no recipient
// is for all of them.
func (cs *Cases) AddConsent(ctx context.Context, by domain.Actor, id domain.CaseID, c domain.Consent) (domain.Consent, error) {
	return cs.addConsent(ctx, by, id, c, false)
}

// ConsentOnce is AddConsent for a form that is sent again after a fault or a fresh sign-in: it adds
// no second consent to share with the same recipient. It refuses a child's own.
func (cs *Cases) ConsentOnce(ctx context.Context, by domain.Actor, id domain.CaseID, c domain.Consent) error {
	_, err := cs.addConsent(ctx, by, id, c, true)
	return err
}

func (cs *Cases) addConsent(ctx context.Context, by domain.Actor, id domain.CaseID, c domain.Consent, once bool) (domain.Consent, error) {
	now, c := cs.now(), withStoredWay(c)
	c.ID, c.Case, c.By, c.Balai = domain.ConsentID(cs.cfg.NewID()), id, by.User, cs.cfg.Balai
	if c.At.IsZero() {
		c.At = now
	}
	faults := futureTimeFieldErrors(c.At, now)
	if !c.Withdrawn.IsZero() || c.InError {
		faults = append(faults, domain.FieldError{Field: "withdrawn", Words: "cannot be given along with the consent"})
	}
	if c.Refused {
		c = asRefusal(c)
	}
	if err := domain.JoinFieldErrors(append(c.Check(), faults...)...); err != nil {
		return domain.Consent{}, err
	}
	if c.Refused {
		return addRefusal(ctx, cs, by, c)
	}
	err := cs.cfg.WriteVia(ctx, by, domain.WriteCase, ofConsents, func(r *domain.GuardedTx) error {
		act := domain.WriteCase
		if c.Scope == domain.ForSharing && c.Recipient != "" && cs.mayOnly(r, by, domain.Offer, id) {
			act, r.Line.Act = domain.Offer, string(domain.Offer)
		}
		was, err := r.Case(act, id)
		if err != nil {
			return err
		}
		f := cs.caseIn(r, was, by.User)
		how, err := cs.addition(f.c, true)
		if err != nil {
			return err
		}
		if once {
			s, err := disclosure.Of(f.tx, id)
			if err != nil || s.Agreed(disclosure.Partner(cs.cfg.Balai, c.Recipient, "", domain.ByConsent), now) {
				return err
			}
			if err := f.checkGiver(c); err != nil {
				return err
			}
		}
		c.Handoff = how.under
		c, err = fileConsent(f, c)
		return err
	})
	return stored.ZeroOnError(c, err)
}

// fileConsent stores a consent, and returns it as it counts. One that is entered after a later withdrawal is
// stored as withdrawn, so that older nodes do not count it either.
func fileConsent(f *caseTx, c domain.Consent) (domain.Consent, error) {
	onFile, err := domain.ConsentsTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return c, err
	}
	c, f.newConsent = c.EndedBy(onFile), c.ID
	if err := put(f.tx, domain.ConsentsTable, f.c.ID, string(c.ID), c); err != nil {
		return c, err
	}
	if err := f.Save(true); err != nil {
		return c, err
	}
	counted, err := disclosure.Consents(f.tx, f.c)
	if err != nil {
		return c, err
	}
	same, _ := domain.First(counted, func(one domain.Consent) bool { return one.ID == c.ID })
	c.Withdrawn = same.Withdrawn
	return f.withAge(c)
}

// mayOnly reports whether by may not write a case, but could do act to it after a fresh proof. It
// only chooses what the authorizer is asked, which then tells of a case that cannot be read.
func (cs *Cases) mayOnly(tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID) bool {
	c, err := domain.UnopenedCase(tx, id)
	return err == nil && errors.Is(c.May(tx, cs.authorizer, by, domain.WriteCase), domain.Forbidden) &&
		c.May(tx, cs.authorizer, withStepUp(by), act) == nil
}

// WithdrawConsent ends a consent now, and all others about the same matter.
// It is possible in every state of a case, also after it was
// handed over; a second call changes nothing. Nothing more leaves under it, and an offer that
// rests on it ends. Whoever holds data under it is told: see feature.SubjectNotice.
func (cs *Cases) WithdrawConsent(ctx context.Context, by domain.Actor, id domain.CaseID, consent domain.ConsentID) (domain.Consent, error) {
	var c domain.Consent
	var closed bool
	by.TakesBack = true
	err := cs.write(ctx, by, domain.WriteCase, ofConsents, id, func(f *caseTx) error {
		closed = access.ClosedForReview(f.tx, f.c.Unopened())
		found, err := domain.ConsentsTable.Get(f.tx, id, consent, &c)
		switch {
		case err != nil:
			return fmt.Errorf("read a consent of case %s: %w", id, err)
		case !found:
			return domain.NotFound.Because("there is no such consent")
		case !c.Withdrawn.IsZero():
			return nil
		}
		if err := f.keepConsents(ChangeWithdrawal, func() error { return f.withdrawals().Withdraw(&c) }); err != nil {
			return err
		}
		return f.Save(true)
	})
	if closed {
		c = domain.Consent{ID: c.ID, Case: c.Case, Withdrawn: c.Withdrawn}
	}
	return stored.ZeroOnError(c, err)
}
