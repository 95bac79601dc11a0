package report

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
)

// A ChangedCase is a case that counts differently today than in the signed report.
type ChangedCase struct {
	Card    domain.Card `json:"card"`
	Cause   string      `json:"cause" enum:"registration,death,closure,late,removed,corrected,recounted"`
	Gained  []string    `json:"gained,omitempty" doc:"Codes of the figures that count it more often today"`
	Lost    []string    `json:"lost,omitempty" doc:"Codes of the figures that count it less often"`
	Altered []string    `json:"altered,omitempty" doc:"Codes of the figures to which it adds another value"`

	Regrouped bool `json:"regrouped,omitempty" doc:"It is in another row of a breakdown"`
}

// ChangedCases is one page of the reasons why today's count differs from a signed report.
type ChangedCases struct {
	Items  []ChangedCase `json:"items"`
	Next   string        `json:"next,omitempty"`
	Total  int           `json:"total"`
	Hidden int           `json:"hidden" doc:"On this page: cases that the reader may not find, or that were erased"`
}

var causeNames = map[string]domain.Label{
	"registration": {ID: "Pendaftarannya dibatalkan", EN: "The registration was taken back"},
	"death":        {ID: "Kematian dicatat, diralat, atau ditarik", EN: "A death was recorded, corrected or taken back"},
	"closure":      {ID: "Terminasi dicatat, diralat, atau dibatalkan", EN: "An exit was recorded, corrected or taken back"},
	"late":         {ID: "Dicatat setelah laporan ditandatangani", EN: "Entered after the report was signed"},
	"removed":      {ID: "Entri ditarik, atau tanggalnya diralat", EN: "An entry was taken back, or its date corrected"},
	"corrected":    {ID: "Data kasus diralat", EN: "The case was corrected"},
	"recounted": {
		ID: "Kasus ini tidak berubah; cara menghitung atau data terkait berubah",
		EN: "This case is unchanged; a counting rule or a related record changed",
	},
}

// CauseName says the cause of a ChangedCase in words.
func CauseName(cause string, l domain.Language) string { return causeNames[cause].In(l) }

// Changes returns the cases because of which today's count of a period differs from its last signed revision.
// They are shown as in Behind. The error is Invalid or Forbidden.
func (svc *Service) Changes(ctx context.Context, by domain.Actor, period Period, cursor string) (out ChangedCases, err error) {
	if err := domain.JoinFieldErrors(period.CheckPeriod()...); err != nil {
		return out, err
	}
	err = svc.cfg.Read(ctx, by, domain.ReadReport, "changes "+string(period), func(tx *domain.GuardedTx) error {
		was, err := snapshotOf(tx, period)
		if was == nil {
			return err
		}
		now, err := svc.countToday(ctx, tx, period)
		if err != nil {
			return err
		}
		out, err = svc.pageOfChanges(tx, changesSince(now, *was), was.Signature.At, cursor)
		return err
	})
	return stored.ZeroOnError(out, err)
}

type caseChanges map[domain.CaseID]*ChangedCase

func (all caseChanges) of(id domain.CaseID) *ChangedCase {
	if all[id] == nil {
		all[id] = new(ChangedCase)
	}
	return all[id]
}

func changesSince(now sum, was snapshot) caseChanges {
	all := caseChanges{}
	for _, f := range was.Report.Figures {
		signed := was.shares(f.Code)
		if outlastsErasure(f.Code) { // the transfer of an erased person still counts, but has no case in today's list
			maps.DeleteFunc(signed, func(id domain.CaseID, _ caseShare) bool { return isPlaceholder(id) })
		}
		all.compare(f.Code, now.shares(f.Code), signed)
	}
	signedGroups := map[domain.CaseID][]string{}
	for _, m := range slices.Backward(was.Movers) {
		signedGroups[m.Case] = m.Start
	}
	for _, m := range now.movers {
		if groups, found := signedGroups[m.Case]; found && !slices.Equal(groups, m.Start) {
			all.of(m.Case).Regrouped = true
		}
		delete(signedGroups, m.Case) // a second stay may begin in another age group
	}
	return all
}

// A caseShare is what one case adds to a figure.
type caseShare struct {
	times int
	value float64
}

func (l peopleLists) shares(code string) map[domain.CaseID]caseShare {
	shares := map[domain.CaseID]caseShare{}
	for i, id := range l.Cases[code] {
		s := shares[id]
		s.times++
		if values := l.Values[code]; i < len(values) {
			s.value += values[i]
		}
		shares[id] = s
	}
	return shares
}

func (all caseChanges) compare(code string, now, was map[domain.CaseID]caseShare) {
	for id, s := range now {
		if s.times > was[id].times {
			all.of(id).Gained = append(all.of(id).Gained, code)
		} else if s.times == was[id].times && s != was[id] {
			all.of(id).Altered = append(all.of(id).Altered, code)
		}
	}
	for id, s := range was {
		if s.times > now[id].times {
			all.of(id).Lost = append(all.of(id).Lost, code)
		}
	}
}

func (svc *Service) pageOfChanges(r *domain.GuardedTx, all caseChanges, signed time.Time, cursor string) (ChangedCases, error) {
	page, err := paging.CutSorted(slices.Sorted(maps.Keys(all)), func(id domain.CaseID) string { return string(id) }, cursor, pageSize)
	out := ChangedCases{Total: len(all), Next: page.Next}
	for _, id := range page.Items {
		c, card, err := svc.cardOf(r, id)
		if err != nil {
			return out, err
		}
		if card == nil {
			out.Hidden++
			continue
		}
		change := *all[id]
		change.Card, change.Cause = *card, change.causeIn(c, signed)
		out.Items = append(out.Items, change)
	}
	return out, err
}

// causeIn concludes from the figures, so it tells nothing of the file to a reader who may only find the case.
func (change ChangedCase) causeIn(c domain.Case, signed time.Time) string {
	codes := slices.Concat(change.Gained, change.Lost)
	switch {
	case c.RegisteredInError():
		return "registration"
	case c.Changed.Before(signed):
		return "recounted"
	case slices.Contains(codes, outDied):
		return "death"
	case slices.ContainsFunc(codes, func(code string) bool { return strings.HasPrefix(code, "out.") }):
		return "closure"
	case slices.Contains(codes, "open"): // the cause lies in an earlier period
		return "corrected"
	case len(change.Gained) > 0 && len(change.Lost) == 0:
		return "late"
	case len(change.Lost) > 0 && len(change.Gained) == 0:
		return "removed"
	}
	return "corrected"
}
