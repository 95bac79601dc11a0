package privacy

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// NoteIncident writes down that data may have got out. The clock of 3x24 hours runs
// from when the balai came to know. The error is Invalid with the faulty fields,
// or Forbidden.
func (p *Service) NoteIncident(ctx context.Context, by domain.Actor, in NewBreach) (Breach, error) {
	now := p.clock().UTC()
	in.Digest = strings.ToLower(in.Digest)
	if err := domain.JoinFieldErrors(in.Check(now)...); err != nil {
		return Breach{}, err
	}
	in.Known, in.From, in.To = in.Known.UTC(), in.From.UTC(), in.To.UTC()
	i := Breach{ID: access.SortableID(now), NewBreach: in, By: by.User, Due: in.Known.Add(SubjectTime), Version: 1}
	err := p.guard.Peek(ctx, by, domain.KeepPrivacy, "incident", func(r *domain.GuardedTx) error { // no writer waits for the search
		if err := r.May(domain.KeepPrivacy, nil); err != nil {
			return err
		}
		copies, err := copiesOf(r, in.Digest)
		if err == nil && in.Digest != "" && len(copies) == 0 {
			return domain.JoinFieldErrors(domain.FieldError{Field: "digest", Words: "is of no document here"})
		}
		return err
	})
	if err != nil {
		return Breach{}, err
	}
	err = p.guard.Write(ctx, by, domain.KeepPrivacy, "incident", func(tx *domain.GuardedTx) error {
		if err := putIncident(tx, i); err != nil {
			return err
		}
		to, err := access.AnswerableForPrivacy(tx)
		if err != nil {
			return err
		}
		return p.accounts.Tell(tx, access.Notice{Kind: access.NoticeIncident, About: i.ID, By: by.Name}, to...)
	})
	return stored.ZeroOnError(i, err)
}

func putIncident(tx domain.Tx, i Breach) error {
	return IncidentsTable.Put(tx, domain.NodeOwner, i.ID, i)
}

func getIncident(tx domain.Tx, id string) (i Breach, err error) {
	return IncidentsTable.Need(tx, domain.NodeOwner, id, domain.NotFound.Because("there is no such incident"))
}

// ChangeIncident says how far an incident is. A stale edit is a Conflict with
// both versions; the other errors are Invalid, NotFound and Forbidden.
func (p *Service) ChangeIncident(
	ctx context.Context, by domain.Actor, id string, version uint64, in BreachPatch,
) (out Breach, err error) {
	now := p.clock().UTC()
	err = p.guard.Write(ctx, by, domain.KeepPrivacy, "incident", func(tx *domain.GuardedTx) error {
		was, err := getIncident(tx, id)
		if err != nil {
			return err
		}
		out = patched(was, in, now)
		if was.Version != version {
			return domain.Stale(was, out)
		}
		if err := domain.JoinFieldErrors(patchFieldErrors(out, now)...); err != nil {
			return err
		}
		return putIncident(tx, out)
	})
	return stored.ZeroOnError(out, err)
}

func patched(i Breach, in BreachPatch, now time.Time) Breach {
	if in.Measures != nil {
		i.Measures = *in.Measures
	}
	if in.ToldAgency != nil {
		i.ToldAgency = in.ToldAgency.UTC()
	}
	if in.ToldPeople != nil {
		i.ToldPeople = in.ToldPeople.UTC()
	}
	if in.Closed != nil {
		i.Closed = time.Time{}
		if *in.Closed {
			i.Closed = now
		}
	}
	i.Version++
	return i
}

func patchFieldErrors(i Breach, now time.Time) []domain.FieldError {
	faults := i.Check(now)
	for field, at := range map[string]time.Time{"toldAgency": i.ToldAgency, "toldPeople": i.ToldPeople} {
		if at.After(now) {
			faults = append(faults, domain.FieldError{Field: field, Words: "lies in the future"})
		}
	}
	if !i.Closed.IsZero() && !i.Told() {
		faults = append(faults, domain.FieldError{Field: "closed", Words: "only when the agency and the people were told"})
	}
	return faults
}

// Incidents returns all incidents, newest first. It needs the right to oversee the balai.
func (p *Service) Incidents(ctx context.Context, by domain.Actor) (list []Breach, err error) {
	err = p.guard.Read(ctx, by, domain.Oversee, "incidents", func(tx *domain.GuardedTx) error {
		list, err = IncidentsTable.Rows(tx, domain.NodeOwner)
		return err
	})
	slices.Reverse(list)
	return stored.ZeroOnError(list, err)
}

// Affected returns an incident and the cases it may concern: those that the
// trail says were read or changed in its time, by its account and token if it
// names them. The newest comes first.
func (p *Service) Affected(ctx context.Context, by domain.Actor, id string) (i Breach, list []Affected, err error) {
	const what = "people affected"
	s := incidentSearch{found: map[domain.CaseID]*Affected{}}
	err = p.guard.Peek(ctx, by, domain.KeepPrivacy, what, func(r *domain.GuardedTx) (err error) {
		if err := r.May(domain.KeepPrivacy, nil); err != nil {
			return err
		}
		if s.i, err = getIncident(r, id); err == nil {
			s.copies, err = copiesOf(r, s.i.Digest)
		}
		return err
	})
	if err != nil {
		return i, nil, err
	}
	if err := s.walk(p.store, p.trail); err != nil {
		return i, nil, fmt.Errorf("look for the people affected: %w", err)
	}
	err = p.guard.Read(ctx, by, domain.KeepPrivacy, what, func(r *domain.GuardedTx) error {
		for _, a := range s.found {
			if err := a.describe(r); err != nil {
				return err
			}
			list = append(list, *a)
		}
		return nil
	})
	if err != nil {
		return i, nil, err
	}
	slices.SortFunc(list, func(x, y Affected) int { return y.Last.Compare(x.Last) })
	return s.i, list, nil
}

// describe fills in what the reader may know of the case of a.
func (a *Affected) describe(r *domain.GuardedTx) error {
	c, ok, err := r.Listed(domain.KeepPrivacy, a.Case)
	if !ok {
		return err
	}
	all, err := domain.EpisodesIncludingConfidential(r, c)
	if err != nil {
		return err
	}
	who := all.PersonOf(c.ID)
	a.Number, a.Unit, a.Lead = c.Number, c.Unit, c.Lead
	if a.Name = who.Initials(); r.May(domain.ReadCase, &c) == nil {
		a.Name = who.Name()
	}
	return nil
}

// copiesOf returns the documents with one content, by the case they lie in: a
// letter about several people lies in the case of each.
func copiesOf(tx domain.Tx, digest string) (map[domain.CaseID][]domain.DocumentID, error) {
	if digest == "" {
		return nil, nil
	}
	copies := map[domain.CaseID][]domain.DocumentID{}
	err := domain.DocumentsTable.All(domain.UnguardedTx(tx), func(_, _ string, d domain.Document) error {
		if strings.HasPrefix(d.Digest, digest) {
			copies[d.Case] = append(copies[d.Case], d.ID)
		}
		return nil
	})
	return copies, err
}

// incidentSearch looks through the trail for what an incident may concern.
type incidentSearch struct {
	i      Breach
	copies map[domain.CaseID][]domain.DocumentID // of its document, if it names one
	found  map[domain.CaseID]*Affected
}

// linesInOneView keeps each view of the store short while the trail is searched.
const linesInOneView = 1000

// walk goes down the trail in views of bounded length until it is older than
// the incident.
func (s incidentSearch) walk(store domain.Store, t access.AuditTrail) error {
	next, begun := uint64(0), false
	for !begun || next > 0 {
		err := store.View(func(tx domain.Tx) error {
			if !begun {
				count, _, err := t.Head(tx)
				if err != nil {
					return err
				}
				next, begun = count, true
			}
			return s.takeSome(tx, &next)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// takeSome reads as many entries as one transaction may, from next backwards, and moves next past them.
func (s incidentSearch) takeSome(tx domain.Tx, next *uint64) error {
	for range linesInOneView {
		if *next == 0 {
			return nil
		}
		line, err := access.LineOrZero(tx, *next)
		if err != nil {
			return err
		}
		if *next--; line.At.Before(s.i.From) {
			*next = 0
		}
		s.takeAll(line)
	}
	return nil
}

// takeAll also takes the cases that a line covers. A list gives out no document.
func (s incidentSearch) takeAll(line domain.AuditEntry) {
	s.take(line)
	for _, id := range line.Covered() {
		s.take(domain.AuditEntry{At: line.At, User: line.User, Token: line.Token, Case: id, Outcome: line.Outcome})
	}
}

func (s incidentSearch) take(line domain.AuditEntry) {
	i := s.i
	if line.Case == "" || line.Outcome != domain.Done || line.At.Before(i.From) || line.At.After(i.To) ||
		i.Digest != "" && !s.opened(line) ||
		i.User != "" && line.User != i.User || i.Token != "" && line.Token != i.Token || i.Case != "" && line.Case != i.Case {
		return
	}
	a := s.found[line.Case]
	if a == nil {
		a = &Affected{Case: line.Case, First: line.At, Last: line.At}
		s.found[line.Case] = a
	}
	a.Times++
	if line.At.Before(a.First) {
		a.First = line.At
	}
	if line.At.After(a.Last) {
		a.Last = line.At
	}
}

// opened reports whether a line may have given out the document of the incident: it opened it, or
// the case was copied whole. A line that names no document counts, because it may have been this
// one.
func (s incidentSearch) opened(line domain.AuditEntry) bool {
	copies, has := s.copies[line.Case]
	return has && (slices.Contains(copies, line.Document) ||
		line.Document == "" && (line.Act == string(domain.Export) || line.What == contentOpened))
}

// contentOpened is what the trail calls the content of a document.
const contentOpened = "document content"
