package report

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// A snapshot is a row of Reports or ReportRevisions: what was signed, with the lists behind it.
// An erasure replaces the ids of its cases: see erased.go.
type snapshot struct {
	Report Report `json:"report"`
	peopleLists
	Movers    []beneficiary `json:"movers"`
	Signature Signature     `json:"signature"`
}

var (
	reportsTable   = stored.Table[snapshot]{Name: table.Reports}
	revisionsTable = stored.Table[snapshot]{Name: table.ReportRevisions}
)

// Sign freezes the report of a period. hash is that of the figures the kepala
// balai has seen: if they have changed since, the error is Conflict, as it is
// for a period that is signed already or has not ended.
func (svc *Service) Sign(ctx context.Context, by domain.Actor, period Period, hash string) (Report, error) {
	return svc.sign(ctx, by, period, Signature{Hash: hash}, "sign "+string(period), func(_ sum, was *snapshot) error {
		if was != nil {
			return domain.Conflict.Because("the report of %s is signed already; what changes now is shown as a correction", period)
		}
		return nil
	})
}

// sign stores today's count as the next revision, if mayFollow accepts it after the last one, which may be nil.
func (svc *Service) sign(
	ctx context.Context, by domain.Actor, period Period, signature Signature, what string, mayFollow func(sum, *snapshot) error,
) (Report, error) {
	now, err := svc.countForSigning(ctx, by, period, what)
	if err != nil {
		return Report{}, err
	}
	if svc.cfg.Damaged() > 0 {
		return Report{}, domain.Conflict.Because("the figures may lack damaged cases: sign when the IT admin has repaired the database")
	}
	signature.By, signature.Name, signature.At = by.User, by.Name, svc.now()
	s := snapshot{Report: now.report, peopleLists: now.peopleLists, Movers: now.movers, Signature: signature}
	err = svc.cfg.Write(ctx, by, domain.SignReport, what, func(tx *domain.GuardedTx) error {
		was, err1 := snapshotOf(tx, period)
		entries, err2 := entriesOf(tx, period)
		if err := cmp.Or(err1, err2, mayFollow(now, was)); err != nil {
			return err
		}
		if entries.Version != now.report.Entries || signature.Hash != now.report.Hash {
			return domain.Conflict.Because("the figures of %s have changed since you saw them; look at them again, then sign", period)
		}
		if was != nil {
			s.Report.Earlier = append(slices.Clone(was.Report.Earlier), was.Signature)
		}
		t, row := revisionRow(period, s.Report.Revision())
		if err := t.Put(tx, domain.NodeOwner, row, s); err != nil {
			return fmt.Errorf("keep a signed report: %w", err)
		}
		return svc.tellAuditors(tx, by, period)
	})
	if err != nil {
		return Report{}, err
	}
	return signedOrLive(now, &s).forReader(by), nil
}

func (svc *Service) countForSigning(ctx context.Context, by domain.Actor, period Period, what string) (now sum, err error) {
	if err := domain.JoinFieldErrors(period.CheckPeriod()...); err != nil {
		return now, err
	}
	err = svc.cfg.Peek(ctx, by, domain.SignReport, what, func(tx *domain.GuardedTx) (err error) {
		if err := tx.May(domain.SignReport, nil); err != nil {
			return err
		}
		now, err = svc.countToday(ctx, tx, period)
		return err
	})
	if err == nil && now.report.Before {
		return now, errBefore
	}
	if err == nil && !now.report.Over {
		err = domain.Conflict.Because("the period %s has not ended yet; it can be signed from its last midnight on", period)
	}
	return now, err
}

// tellAuditors says that the figures of a month are final and can be examined.
func (svc *Service) tellAuditors(tx domain.Tx, by domain.Actor, month Month) error {
	if svc.cfg.Notify == nil {
		return nil
	}
	users, err := domain.UsersTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return err
	}
	var auditors []domain.UserID
	for _, u := range users {
		if !u.Disabled && slices.Contains(u.Roles, domain.Auditor) {
			auditors = append(auditors, u.ID)
		}
	}
	return svc.cfg.Notify(tx, access.Notice{Kind: access.NoticeReport, About: string(month), By: by.Name}, auditors...)
}

// corrections compares what is counted now with what was signed.
func corrections(now sum, was snapshot) []Correction {
	var out []Correction
	for _, f := range now.report.Figures {
		old := was.Report.Figure(f.Code)
		if old.Code == "" { // the form did not have this figure when the month was signed
			continue
		}
		added, gone := 0, 0
		if old.List {
			added, gone = now.since(was.peopleLists, f.Code)
		}
		if !f.Same(old) && !(f.isNothing() && old.isNothing()) || added+gone > 0 {
			out = append(out, Correction{Code: f.Code, Was: old.String(), Now: f.String(), Added: added, Gone: gone})
		}
	}
	now.movers, was.Movers = withoutCommon(now.movers, was.Movers, func(m beneficiary) domain.CaseID { return m.Case }, beneficiary.equal)
	for i, by := range Breakdowns {
		out = append(out, breakdownCorrections(i, by, now, was)...)
	}
	return out
}

// since returns what of a figure is in l and was not, and the other way round. A
// month that was signed before things were kept tells of its cases only.
func (l peopleLists) since(was peopleLists, code string) (added, gone int) {
	if was.Things == nil || l.Things[code] == nil && was.Things[code] == nil {
		return differ(l.Cases[code], was.Cases[code])
	}
	return differ(ids(l.Things[code]), ids(was.Things[code]))
}

func ids(list []Thing) (out []string) {
	for _, one := range list {
		out = append(out, one.ID)
	}
	return out
}

// breakdownCorrections needs only those movers in which the two counts differ.
func breakdownCorrections(i int, by string, now sum, was snapshot) []Correction {
	groups := map[string]bool{}
	for _, f := range append(slices.Clone(now.report.Breakdown(by)), was.Report.Breakdown(by)...) {
		groups[f.Group] = true
	}
	var out []Correction
	for _, g := range slices.Sorted(maps.Keys(groups)) {
		for _, column := range []string{colOpening, colIn, colOut, colClosing} {
			is, were := listOf(now.movers, i, g, column), listOf(was.Movers, i, g, column)
			if added, gone := differ(is, were); added+gone > 0 {
				out = append(out, Correction{
					Code:  by + "/" + g + "/" + column,
					Was:   fmt.Sprint(was.Report.cell(by, g, column)),
					Now:   fmt.Sprint(now.report.cell(by, g, column)),
					Added: added,
					Gone:  gone,
				})
			}
		}
	}
	return out
}

func listOf(movers []beneficiary, i int, group, column string) []domain.CaseID {
	var out []domain.CaseID
	for _, m := range movers {
		if m.in(i, group, column) {
			out = append(out, m.Case)
		}
	}
	return out
}

// differ returns how many items of the first list are missing from the second, and the other way
// round. A case that counts twice is there twice.
func differ[T ~string](is, were []T) (added, gone int) {
	is, were = withoutCommon(is, were, func(id T) T { return id }, func(a, b T) bool { return a == b })
	n := map[T]int{}
	for _, id := range is {
		n[id]++
	}
	for _, id := range were {
		n[id]--
	}
	for _, v := range n {
		added, gone = added+max(v, 0), gone+max(-v, 0)
	}
	return added, gone
}

// withoutCommon drops pairs of equal items from two lists. It finds all of them in lists that are
// sorted by key, and most of them in lists that nearly are.
func withoutCommon[T any, K cmp.Ordered](a, b []T, key func(T) K, equal func(T, T) bool) (restA, restB []T) {
	for len(a) > 0 && len(b) > 0 {
		switch {
		case equal(a[0], b[0]):
			a, b = a[1:], b[1:]
		case len(a) > 1 && equal(a[1], b[0]), key(a[0]) < key(b[0]) && (len(b) == 1 || !equal(a[0], b[1])):
			restA, a = append(restA, a[0]), a[1:]
		default:
			restB, b = append(restB, b[0]), b[1:]
		}
	}
	return append(restA, a...), append(restB, b...)
}

func (m beneficiary) equal(o beneficiary) bool {
	return m.Case == o.Case && m.Opening == o.Opening && m.In == o.In && m.Out == o.Out && m.Closing == o.Closing &&
		slices.Equal(m.Start, o.Start) && slices.Equal(m.End, o.End)
}

// cell returns one number of a breakdown.
func (r Report) cell(by, group, column string) int {
	f, _ := domain.First(r.Breakdown(by), func(f Flow) bool { return f.Group == group })
	return map[string]int{colOpening: f.Opening, colIn: f.In, colOut: f.Out, colClosing: f.Closing}[column]
}
