package report

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/namehistory"
)

// The figures about aid. Nobody enters them by hand: an audit compares them with the files.
const (
	fromAid   = "aid"
	aidRupiah = "aid.rupiah"
	aidPeople = "aid.people"
)

func (k *marker) markAid() {
	for _, r := range k.care.services {
		if r.Data.Value > 0 {
			k.weigh(aidRupiah, monthOfDay(r.Data.Day), float64(r.Data.Value))
			k.person(aidPeople, monthOfDay(r.Data.Day))
		}
	}
}

// concludeAid runs after the marks were counted.
func (t tallies) concludeAid(keepsServices bool) {
	t.begin(keepsServices, aidRupiah, aidPeople)
	t.conclude(aidRupiah, func(values []float64) (total float64) {
		for _, v := range values {
			total += v
		}
		return total
	})
}

// A ChangedAid is one change of aid. Only a reader of its case gets the case, and anything that somebody typed.
type ChangedAid struct {
	Kind         care.AidChangeKind `json:"kind" enum:"edited,added,retracted,voided,restored"`
	At           time.Time          `json:"at"`
	By           domain.UserID      `json:"by,omitempty"`
	Before       *care.AidVersion   `json:"before,omitempty" doc:"Absent if the aid did not count before"`
	After        *care.AidVersion   `json:"after,omitempty" doc:"Absent if the aid counts no more"`
	Difference   int64              `json:"difference" doc:"What it adds to the rupiah of the period"`
	AfterSigning bool               `json:"afterSigning,omitempty" doc:"The period had been signed at least once"`
	Reason       string             `json:"reason,omitempty" doc:"Of a retraction: wrong-person, wrong-content or duplicate"`
	Why          string             `json:"why,omitempty"`
	Card         *domain.Card       `json:"card,omitempty"`
}

// AidAudit is the rupiah of a period, with one page of the changes of its aid, newest first.
type AidAudit struct {
	Today       int64        `json:"today" doc:"Rupiah as the files stand"`
	Signed      *int64       `json:"signed,omitempty" doc:"Rupiah in the newest signed revision, if that has the figure"`
	Unexplained int64        `json:"unexplained" doc:"The part of today minus signed that no change accounts for"`
	Items       []ChangedAid `json:"items"`
	Next        string       `json:"next,omitempty"`
	Total       int          `json:"total"`

	Staff map[domain.UserID]string `json:"staff,omitempty" doc:"Today's names of the accounts on this page, closed ones too"`

	FormerNames map[domain.UserID]namehistory.FormerNames `json:"formerNames,omitempty" doc:"Of those accounts that were renamed"`
}

// An AidQuery asks for a page of changes.
type AidQuery struct {
	AfterSigning bool // only those after the period was first signed
	Cursor       string
}

// AidChanges says how the aid of a period was changed. The error is Invalid or Forbidden.
func (svc *Service) AidChanges(ctx context.Context, by domain.Actor, month Period, q AidQuery) (out AidAudit, err error) {
	if err := domain.JoinFieldErrors(month.CheckPeriod()...); err != nil {
		return out, err
	}
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "aid changes "+string(month), func(r *domain.GuardedTx) error {
		var all []loggedChange
		err := svc.counting(ctx, r, month, func(s *session) (err error) {
			out, all, err = s.auditAid(month, q.AfterSigning)
			return err
		})
		if err != nil {
			return err
		}
		page, err := paging.Cut(all, loggedChange.key, q.Cursor, pageSize)
		if err != nil {
			return err
		}
		shown, err := paging.Map(page, func(c loggedChange) (ChangedAid, error) { return svc.showChange(r, c) })
		if err != nil {
			return err
		}
		out.Items, out.Next, out.Total = shown.Items, shown.Next, len(all)
		return out.nameAuthors(r, page.Items)
	})
	return stored.ZeroOnError(out, err)
}

func (a *AidAudit) nameAuthors(tx domain.Tx, changes []loggedChange) error {
	a.Staff, a.FormerNames = map[domain.UserID]string{}, map[domain.UserID]namehistory.FormerNames{}
	for _, c := range changes {
		for _, id := range []domain.UserID{c.By, c.Before.By, c.After.By} {
			if _, known := a.Staff[id]; known || id == "" {
				continue
			}
			account, err := domain.UsersTable.Row(tx, domain.NodeOwner, id)
			if err != nil {
				return err
			}
			a.Staff[id] = account.Name
			if len(account.FormerNames) > 0 {
				a.FormerNames[id] = account.FormerNames
			}
		}
	}
	return nil
}

// A loggedChange is a change as one period sees it.
type loggedChange struct {
	care.AidChange
	of           domain.CaseID
	difference   int64
	afterSigning bool
}

// key goes into cursors, so it has the random id of the service and not that of the case.
func (c loggedChange) key() paging.Key {
	return paging.By.Newest(c.At).Text(string(c.Service)).Text(c.ID)
}

func (p period) rupiahOf(v care.AidVersion) int64 {
	if !p.hasDay(v.Day) {
		return 0
	}
	return v.Value
}

func (s *session) auditAid(month Period, onlyAfterSigning bool) (audit AidAudit, list []loggedChange, _ error) {
	p := s.period(month)
	now, err := s.sum(month)
	if err != nil {
		return audit, nil, err
	}
	was, err := s.snapshot(month)
	if err != nil {
		return audit, nil, err
	}
	audit.Today = int64(now.report.Figure(aidRupiah).Value)
	if was != nil && was.Report.Figure(aidRupiah).Code != "" {
		audit.Signed = new(int64(was.Report.Figure(aidRupiah).Value))
		audit.Unexplained = audit.Today - *audit.Signed
	}
	err = care.AidChangesTable.All(s.tx, func(owner, _ string, row care.AidChange) error {
		if row.Kind == care.AidAnnotated || !p.hasDay(row.Before.Day) && !p.hasDay(row.After.Day) {
			return nil
		}
		c := loggedChange{AidChange: row, of: domain.CaseID(owner), difference: p.rupiahOf(row.After) - p.rupiahOf(row.Before)}
		c.afterSigning = was != nil && !row.At.Before(was.firstSigned())
		if audit.Signed != nil && !row.At.Before(was.Signature.At) {
			counted := p.since(now.report.Began)
			audit.Unexplained -= counted.rupiahOf(row.After) - counted.rupiahOf(row.Before)
		}
		if c.afterSigning || !onlyAfterSigning {
			list = append(list, c)
		}
		return nil
	})
	return audit, list, err
}

func (s *snapshot) firstSigned() time.Time {
	if len(s.Report.Earlier) > 0 {
		return s.Report.Earlier[0].At
	}
	return s.Signature.At
}

func (svc *Service) showChange(r *domain.GuardedTx, c loggedChange) (ChangedAid, error) {
	out := ChangedAid{Kind: c.Kind, At: c.At, By: c.By, Difference: c.difference, AfterSigning: c.afterSigning, Reason: c.Reason}
	_, readable, err := r.Listed(domain.ReadCase, c.of)
	if err != nil {
		return out, err
	}
	row := c.WithoutText()
	if readable {
		row = c.AidChange
		r.Shows(c.of)
		if _, out.Card, err = svc.cardOf(r, c.of); err != nil {
			return out, err
		}
	}
	out.Why = row.Why
	if row.Before.Day != "" {
		out.Before = &row.Before
	}
	if row.After.Day != "" {
		out.After = &row.After
	}
	return out, nil
}
