package caseload

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// maxLimit is the most cases that the index gives at once.
const maxLimit = 100

// Get returns a case as its page shows it. Of a case that was handed over it says
// where it went, when, and whom to call. The error is NotFound or Forbidden.
func (cs *Cases) Get(ctx context.Context, by domain.Actor, id domain.CaseID) (Overview, error) {
	var o Overview
	err := cs.readOrFollowUp(ctx, by, ofCase, id, func(tx domain.Tx, c domain.Case, whole bool) (err error) {
		o, err = cs.overview(tx, by, c, whole)
		return err
	})
	return stored.ZeroOnError(o, err)
}

func (cs *Cases) overview(tx domain.Tx, by domain.Actor, c domain.Case, whole bool) (o Overview, err error) {
	o.Checking = cs.cfg.IsCustodyInDoubt != nil && cs.cfg.IsCustodyInDoubt(c)
	if err := cs.fillOutline(tx, by, c, &o); err != nil || !whole {
		return o, err
	}
	o.Case, o.Initials = c, ""
	if cs.authorizer.MaySee(tx, by, c, domain.Specific, "") == nil { // the class of the section that tells it
		if o.Case.Assessed, err = forms.AssessedGroups(tx, c.ID); err != nil {
			return o, err
		}
	}
	if err := cs.ledgerAllows(c); err != nil && c.State == domain.Open {
		_, o.Held = domain.Explain(err)
	}
	if o.Person, err = domain.PersonFor(tx, cs.authorizer, by, c); err != nil {
		return o, err
	}
	if o.Danger, err = cs.markOf(tx, by, c); err != nil {
		return o, err
	}
	if o.Protection, err = cs.protectionFor(tx, by, c); err != nil {
		return o, err
	}
	if o.Review, err = ReviewOf(tx, c.ID); err != nil {
		return o, err
	}
	if o.Also, err = cs.relatedCards(tx, by, c); err != nil {
		return o, err
	}
	if o.SenderNumbers, err = senderNumbersOf(tx, c.ID); err != nil {
		return o, err
	}
	if o.Likely, err = cs.countLikelyDoubles(tx, by, c); err != nil {
		return o, err
	}
	notes, err := noteindex.Of(tx, c.ID)
	if err != nil {
		return o, err
	}
	o.Notes = len(notes.All)
	for _, part := range []struct {
		t table.Name
		n *int
	}{{table.Documents, &o.Documents}, {table.Consents, &o.Consents}} {
		if *part.n, err = count(tx, part.t, c.ID); err != nil {
			return o, err
		}
	}
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	if err != nil {
		return o, err
	}
	o.Beneficiary = Beneficiary(steps)
	o.Agreed, err = stagework.Agreed(tx, c, cs.now())
	return o, err
}

// readOrFollowUp is how by looks at a case: by reading it, or, if another balai has it and
// it is not open to them, by following up what is left.
func (cs *Cases) readOrFollowUp(
	ctx context.Context, by domain.Actor, what string, id domain.CaseID, f func(tx domain.Tx, c domain.Case, whole bool) error,
) error {
	return cs.cfg.ReadVia(ctx, by, domain.ReadCase, what, func(r *domain.GuardedTx) error {
		c, refused := r.Case(domain.ReadCase, id)
		if refused == nil {
			return f(r, c, true)
		}
		c, ok, err := r.Listed(domain.FollowUp, id)
		if !ok || c.State != domain.HandedOver || !errors.Is(refused, domain.Forbidden) {
			return cmp.Or(err, refused)
		}
		r.Line.Act, r.Line.Person = string(domain.FollowUp), c.Person
		return f(r, c, false)
	})
}

// fillOutline puts into o how a case stands and what by may do with it, and nothing
// of what it holds.
func (cs *Cases) fillOutline(tx domain.Tx, by domain.Actor, c domain.Case, o *Overview) error {
	p, err := domain.PersonOf(tx, c)
	if err != nil {
		return err
	}
	o.Case, o.Initials = c.Outline(), p.Initials()
	if o.May, err = cs.actionsOn(tx, by, c); err != nil {
		return err
	}
	var s Stub
	if found, err := stubsTable.Get(tx, c.ID, c.ID, &s); err != nil {
		return err
	} else if found && c.State == domain.HandedOver {
		link, err := CaseHandoffsTable.Row(tx, c.ID, s.Handoff)
		if err != nil {
			return err
		}
		s.NoHandover = link.Stage == linkBack
		if s.MovedOn, s.Now, err = cs.whereNow(tx, c); err != nil {
			return err
		}
		o.Stub = &s
	}
	return nil
}

// withStepUp returns by as after a step-up: a page offers what that would allow, and asks for the
// proof when somebody chooses it.
func withStepUp(by domain.Actor) domain.Actor {
	by.StepUp = true
	return by
}

// Notes returns a page of the notes of a case, newest first. Of a case that was handed over it
// returns only the addenda written here, without their text but with the balai that received them.
func (cs *Cases) Notes(ctx context.Context, by domain.Actor, id domain.CaseID, cursor string, limit int) (domain.Page[domain.Note], error) {
	limit, err := paging.Limit(limit)
	if err != nil {
		return domain.Page[domain.Note]{}, err
	}
	var page domain.Page[domain.Note]
	err = cs.readOrFollowUp(ctx, by, ofNotes, id, func(tx domain.Tx, c domain.Case, whole bool) error {
		index, err := noteindex.Of(tx, id)
		if err != nil {
			return err
		}
		all := index.Newest()
		if !whole {
			all = index.Where(func(n *noteindex.Outline) bool { return n.Addendum && n.Balai == cs.cfg.Balai })
		}
		shown, err := paging.Cut(all, (*noteindex.Outline).Key, cursor, limit)
		if err != nil {
			return err
		}
		page.Next, page.Total = shown.Next, shown.Total
		page.Items, err = cs.notesFor(tx, by, c, index, shown.Items)
		if !whole {
			for i, n := range page.Items {
				page.Items[i] = n.Veiled()
			}
		}
		return err
	})
	return stored.ZeroOnError(page, err)
}

// Documents returns a page of the documents of a case, newest first.
func (cs *Cases) Documents(ctx context.Context, by domain.Actor, id domain.CaseID, cursor string, limit int) (domain.Page[domain.Document], error) {
	key := func(d domain.Document) paging.Key { return newestFirst(d.At, string(d.ID)) }
	return pageOf(cursor, limit, key, func() ([]domain.Document, error) {
		return read(ctx, cs, by, ofDocuments, id, func(tx *domain.GuardedTx, _ domain.Case) ([]domain.Document, error) {
			return domain.DocumentsTable.Rows(tx, id)
		})
	})
}

// Consents returns all consents of a case, newest first, with those withdrawn. Of
// a case that was handed over they are those to share it, so that they can still be
// withdrawn.
func (cs *Cases) Consents(ctx context.Context, by domain.Actor, id domain.CaseID) ([]domain.Consent, error) {
	var list []domain.Consent
	err := cs.readOrFollowUp(ctx, by, ofConsents, id, func(tx domain.Tx, c domain.Case, whole bool) (err error) {
		list, err = disclosure.Consents(tx, c)
		if !whole {
			list = slices.DeleteFunc(list, func(c domain.Consent) bool { return c.Scope != domain.ForSharing })
			for i, c := range list {
				list[i] = c.Outline()
			}
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(list, func(a, b domain.Consent) int { return b.At.Compare(a.At) })
	return list, nil
}

// OpenDocument returns a document and its content, which the caller closes.
func (cs *Cases) OpenDocument(ctx context.Context, by domain.Actor, id domain.CaseID, doc domain.DocumentID) (domain.Document, io.ReadCloser, error) {
	d, err := read(ctx, cs, by, ofContent, id, func(r *domain.GuardedTx, _ domain.Case) (d domain.Document, err error) {
		r.Line.Document = doc
		found, err := domain.DocumentsTable.Get(r, id, doc, &d)
		if err == nil && !found {
			err = domain.NotFound.Because("there is no such document")
		}
		return d, err
	})
	if err != nil {
		return domain.Document{}, nil, err
	}
	content, err := cs.cfg.Blobs.OpenBlob(string(id), d.Blob)
	if errors.Is(err, domain.NotFound) {
		err = missingContent(d)
	}
	if err != nil {
		return domain.Document{}, nil, err
	}
	return d, content, nil
}

// FileName is the name under which a document is saved: its title, without what a file system
// would misread, and the ending of its content.
func FileName(d domain.Document) string {
	medium, _ := domain.MediumOf(d.Media)
	parts := strings.FieldsFunc(d.Title, func(r rune) bool { return strings.ContainsRune(`/\:*?"<>|`, r) })
	name := []rune(strings.TrimSuffix(domain.Visible(strings.Join(parts, " ")), medium.End))
	return cmp.Or(strings.Trim(string(name[:min(len(name), 80)]), ". -"), string(d.ID)) + medium.End
}

// History returns a page of what happened in a case, newest first. kind is one of
// TimelineKinds, or "" for all.
func (cs *Cases) History(
	ctx context.Context, by domain.Actor, id domain.CaseID, kind, cursor string, limit int,
) (domain.Page[TimelineEntry], error) {
	return cs.SearchHistory(ctx, by, id, HistorySearch{Kind: kind, Cursor: cursor, Limit: limit})
}

// SearchHistory is History for the entries that match q.
func (cs *Cases) SearchHistory(
	ctx context.Context, by domain.Actor, id domain.CaseID, q HistorySearch,
) (domain.Page[TimelineEntry], error) {
	if err := q.check(); err != nil {
		return domain.Page[TimelineEntry]{}, err
	}
	key := func(m placedEntry) paging.Key { return m.key }
	unread := 0
	placed, err := pageOf(q.Cursor, q.Limit, key, func() ([]placedEntry, error) {
		return read(ctx, cs, by, ofTimeline, id, func(tx *domain.GuardedTx, c domain.Case) ([]placedEntry, error) {
			index, err := noteindex.Of(tx, id)
			if err != nil {
				return nil, err
			}
			var some []*noteindex.Outline
			if some, unread, err = q.notesToRead(index, cs.cfg.Zone); err != nil {
				return nil, err
			}
			notes, err := cs.notesFor(tx, by, c, index, some)
			if err != nil {
				return nil, err
			}
			all, err := cs.moments(tx, c, notes)
			return slices.DeleteFunc(all, func(m placedEntry) bool { return !q.matches(m.TimelineEntry, cs.cfg.Zone) }), err
		})
	})
	if err != nil {
		return domain.Page[TimelineEntry]{}, err
	}
	placed.Total += unread
	return paging.Map(placed, func(m placedEntry) (TimelineEntry, error) { return m.TimelineEntry, nil })
}

func (cs *Cases) moments(tx domain.Tx, c domain.Case, notes []domain.Note) ([]placedEntry, error) {
	id := c.ID
	transfers, err1 := cs.stepsAndTransfers(tx, id)
	out := transfers.entries
	add := func(id string, m TimelineEntry) { out = append(out, placedEntry{m, newestFirst(m.At, id)}) }
	for _, n := range notes {
		add(string(n.ID), TimelineEntry{At: n.At, Note: &n})
	}
	documents, err3 := domain.DocumentsTable.Rows(tx, id)
	for _, d := range documents {
		add(string(d.ID), TimelineEntry{At: d.At, Document: &d})
	}
	consents, err4 := disclosure.Consents(tx, c)
	for _, c := range consents {
		add(string(c.ID), TimelineEntry{At: c.At, Consent: &c})
	}
	sheets, err6 := caseforms.SheetCards(tx, id)
	for _, s := range sheets {
		at := s.Sheet.At
		if !s.Ended.IsZero() {
			at = s.Ended
		}
		add(string(s.Sheet.ID), TimelineEntry{At: at, Sheet: &s})
	}
	care, err7 := careOf(tx, id)
	for _, m := range append(care.Moments(cs.cfg.Zone), transfers.bedMoments(care.Stays, cs.cfg.Zone)...) {
		add(m.What+string(m.ID), TimelineEntry{At: m.At, Care: &m})
	}
	letters, err8 := signedLetters(tx, id)
	for _, l := range letters {
		card := l.Card()
		add(string(l.ID), TimelineEntry{At: l.Signed(), Letter: &card})
	}
	outsides, err9 := referral.OutsidesTable.Rows(tx, id)
	for _, o := range outsides {
		for _, m := range partnerReferralEntries(o) {
			add(string(o.ID)+m.Outside.Answer, m)
		}
	}
	return out, errors.Join(err1, err3, err4, err6, err7, err8, err9)
}

// WhoLooked returns a page of the audit lines about a case, newest first. The
// look itself is the first of them.
func (cs *Cases) WhoLooked(
	ctx context.Context, by domain.Actor, id domain.CaseID, cursor string, limit int,
) (domain.Page[domain.AuditEntry], error) {
	var page domain.Page[domain.AuditEntry]
	limit, err := paging.Limit(limit)
	if err != nil {
		return page, err
	}
	err = cs.cfg.ReadCase(ctx, by, domain.ReadAudit, ofTrail, id, func(r *domain.GuardedTx, _ domain.Case) error {
		earlier, err := access.LinesOfCase(r, id)
		page.Total = len(earlier) + 1 // and this look
		return err
	})
	if err != nil {
		return domain.Page[domain.AuditEntry]{}, err
	}
	page.Items, page.Next, err = access.CaseTrail{Store: cs.cfg.Store}.OfCase(id, cursor, limit)
	return page, err
}

// A placedEntry is a moment with its place in the history.
type placedEntry struct {
	TimelineEntry
	key paging.Key
}

func newestFirst(at time.Time, id string) paging.Key { return paging.By.Newest(at).TextDown(id) }

// pageOf returns one page of all. A wrong limit is refused before anything is read.
func pageOf[T any](cursor string, limit int, key func(T) paging.Key, all func() ([]T, error)) (page domain.Page[T], err error) {
	if limit, err = paging.Limit(limit); err != nil {
		return page, err
	}
	list, err := all()
	if err != nil {
		return page, err
	}
	return paging.Cut(list, key, cursor, limit)
}
