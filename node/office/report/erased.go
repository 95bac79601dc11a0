package report

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
)

// An erased person was served, and their aid was paid. They stay in the figures under a placeholder, which is only
// counted up within each report and leads to no case.

const placeholderPrefix = "ffffffffffffffffffffffff"

func isPlaceholder(id domain.CaseID) bool { return strings.HasPrefix(string(id), placeholderPrefix) }

// An erasedPart is lists in which erased people stand: those of a signed report, or a row of ErasedCounts.
type erasedPart struct {
	peopleLists
	Movers []beneficiary `json:"movers"`

	FirstEntry dayNumber `json:"firstEntry,omitempty"` // only in firstEntryRow
}

// firstEntryRow keeps the day on which the earliest erased case was entered, so that the balai's beginning does not move.
const firstEntryRow = "first entry"

// firstEntryWithErased returns the earlier of that day and entered. Zero stands for none.
func firstEntryWithErased(tx domain.Tx, entered dayNumber) (dayNumber, error) {
	erased, err := stored.Row[erasedPart](tx, table.ErasedCounts, domain.NodeOwner, firstEntryRow)
	if entered == 0 || erased.FirstEntry == 0 {
		return max(entered, erased.FirstEntry), err
	}
	return min(entered, erased.FirstEntry), err
}

func keepFirstEntry(tx domain.Tx, entered dayNumber) error {
	first, err := firstEntryWithErased(tx, entered)
	if err != nil {
		return err
	}
	return tx.Put(table.ErasedCounts, domain.NodeOwner, firstEntryRow, erasedPart{FirstEntry: first})
}

func (e erasedPart) eachID(f func(*domain.CaseID)) {
	for _, ids := range e.Cases {
		for i := range ids {
			f(&ids[i])
		}
	}
	for i := range e.Movers {
		f(&e.Movers[i].Case)
	}
}

// anonymise gives the cases of one person a new placeholder, and reports whether any was there.
func (e erasedPart) anonymise(cases []domain.CaseID) (found bool) {
	used := map[domain.CaseID]bool{}
	e.eachID(func(id *domain.CaseID) {
		if isPlaceholder(*id) {
			used[*id] = true
		}
	})
	var placeholder domain.CaseID
	for n := 1; placeholder == "" || used[placeholder]; n++ {
		placeholder = domain.CaseID(fmt.Sprintf("%s%08x", placeholderPrefix, n))
	}
	e.eachID(func(id *domain.CaseID) {
		if slices.Contains(cases, *id) {
			*id, found = placeholder, true
		}
	})
	return found
}

// countErased adds the erased people to a count whose medians and shares are not concluded yet.
func (s *session) countErased(month Period, t tallies, was *snapshot) (movers []beneficiary, err error) {
	var part erasedPart
	if was != nil {
		part = erasedPart{peopleLists: was.peopleLists, Movers: was.Movers}
	} else if part, err = stored.Row[erasedPart](s.tx, table.ErasedCounts, domain.NodeOwner, month); err != nil {
		return nil, err
	}
	for _, indicator := range indicators() {
		if indicator.Source != "handoffs" { // their rows outlast an erasure
			t.addErased(indicator.Code, part.Cases[indicator.Code], part.Values[indicator.Code])
		}
	}
	for _, m := range part.Movers {
		if isPlaceholder(m.Case) {
			movers = append(movers, m)
		}
	}
	return movers, nil
}

func (t tallies) addErased(code string, ids []domain.CaseID, values []float64) {
	for i, id := range ids {
		switch {
		case !isPlaceholder(id):
		case i < len(values):
			t.weigh(code, id, values[i])
			t.of(code).value += values[i] // right for a sum, and replaced in any other figure
		default:
			t.of(code).meet(&digest{person: domain.PersonID(id)})
			t.add(code, id)
		}
	}
}

// keepCountsOf runs before the keys of the cases are destroyed. It may be called again.
func (svc *Service) keepCountsOf(ctx context.Context, erased feature.Who, _ []feature.Row) error {
	if len(erased.Cases) == 0 {
		return nil
	}
	began, _, err := svc.Beginning(ctx) // not known just after a start; then more periods are kept than are ever read
	if err != nil {
		return err
	}
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		m, err := svc.takeOutOfCount(tx, erased.Cases)
		if err != nil {
			return err
		}
		if err := keepFirstEntry(tx, m.firstEntry()); err != nil {
			return err
		}
		if err := svc.keepUnsigned(tx, m, erased.Cases, began); err != nil {
			return err
		}
		return anonymiseSigned(tx, erased.Cases)
	})
	if errors.Is(err, rowcache.ErrDamaged) { // damage must not hold up an erasure; the report then shows a correction
		return nil
	}
	return err
}

// takeOutOfCount returns a memory of just these cases, which no other memory counts from then on.
func (svc *Service) takeOutOfCount(tx domain.Tx, cases []domain.CaseID) (*memory, error) {
	loader := svc.NewLoader(tx)
	if loader.err != nil {
		return nil, loader.err
	}
	m := loader.loaded
	m.horizon = numberOfMonth(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC))
	for _, t := range careTables {
		m.keeps[t] = true
	}
	for _, id := range cases {
		c, err := domain.CaseOf(tx, id)
		if errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		d, err := m.digestOf(tx, c)
		if err != nil {
			return nil, err
		}
		m.replace(id, d)
		if err := tx.Put(table.CountedAsErased, string(id), string(id), true); err != nil {
			return nil, err
		}
		if err := partner.EndReferralsOf(tx, id, svc.now()); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// keepUnsigned writes what the cases of m add to each month, quarter and year up to today that is not signed.
func (svc *Service) keepUnsigned(tx domain.Tx, m *memory, cases []domain.CaseID, began domain.Day) error {
	now := numberOfMonth(svc.cfg.Now())
	first := now
	for _, d := range m.cases {
		d.marks = slices.DeleteFunc(d.marks, func(k mark) bool { return k.first > now })
		for i, k := range d.marks {
			first, d.marks[i].last = min(first, k.first), min(k.last, now)
		}
		if d.served != nil {
			first = min(first, max(d.served.first, m.horizon))
		}
	}
	first = max(first, monthOfDay(began))
	s := &session{memory: m, svc: svc}
	for _, length := range []monthNumber{OneMonth, OneQuarter, OneYear} {
		for month := first - first%length; month <= now; month += length {
			begins := time.Date(0, time.Month(month+1), 1, 0, 0, 0, 0, time.UTC)
			p := s.period(PeriodOf(begins, int(length)))
			if err := s.keepIn(tx, p.since(began), cases); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *session) keepIn(tx domain.Tx, p period, cases []domain.CaseID) error {
	signedIn, row := revisionRow(p.month, 1)
	if isSigned, err := tx.Get(signedIn, domain.NodeOwner, row, new(struct{})); err != nil || isSigned {
		return err
	}
	t, movers := p.countPeople(s.beneficiaries())
	p.countMarks(t, s.cases)
	part := erasedPart{peopleLists: newLists()}
	if _, err := tx.Get(table.ErasedCounts, domain.NodeOwner, string(p.month), &part); err != nil {
		return err
	}
	part.Movers = append(part.Movers, movers...)
	for _, indicator := range indicators() {
		if f := t[indicator.Code]; f != nil && len(f.cases) > 0 {
			part.Cases[indicator.Code] = append(part.Cases[indicator.Code], f.cases...)
			part.Values[indicator.Code] = append(part.Values[indicator.Code], f.values...)
		}
	}
	if !part.anonymise(cases) {
		return nil
	}
	return tx.Put(table.ErasedCounts, domain.NodeOwner, string(p.month), part)
}

// anonymiseSigned changes no figure, and so no hash.
func anonymiseSigned(tx domain.Tx, people ...[]domain.CaseID) error {
	for _, t := range []table.Name{table.Reports, table.ReportRevisions} {
		changed := map[string]snapshot{}
		err := stored.Each(tx, t, domain.NodeOwner, "", func(id string, s snapshot) error {
			for _, cases := range people {
				if (erasedPart{peopleLists: s.peopleLists, Movers: s.Movers}).anonymise(cases) {
					changed[id] = s
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		for id, s := range changed {
			if err := tx.Put(t, domain.NodeOwner, id, s); err != nil {
				return err
			}
		}
	}
	return nil
}

const earlierErasuresRow = "erased out of reports"

// anonymiseEarlierErasures is for those of 0.7 and earlier, which left their cases in signed reports as corrections.
func (svc *Service) anonymiseEarlierErasures(ctx context.Context) error {
	var people [][]domain.CaseID
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		if isDone, err := stored.Row[bool](tx, table.Settings, domain.NodeOwner, earlierErasuresRow); err != nil || isDone {
			return err
		}
		return stored.Each(tx, table.Erasures, domain.NodeOwner, "", func(_ string, e access.Erasure) error {
			if !e.Done.IsZero() {
				people = append(people, e.Cases)
			}
			return nil
		})
	})
	if err != nil || len(people) == 0 {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if err := anonymiseSigned(tx, people...); err != nil {
			return err
		}
		return tx.Put(table.Settings, domain.NodeOwner, earlierErasuresRow, true)
	})
}
