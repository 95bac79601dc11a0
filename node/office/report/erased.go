package report

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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

	// Recounted are the placeholders whose share in this row replaces their share in the signed lists, even if it is empty.
	// People whom 1.0 or an earlier release erased are not among them: of a signed period, only their signed share is left.
	Recounted []domain.CaseID `json:"recounted,omitempty"`

	// Inhabited are the houses in which erased people had a bed at the end of the period. A house that was entered later counts
	// only in periods in which somebody lived there. The list does not say who lived where.
	Inhabited []care.ID `json:"inhabited,omitempty"`

	FirstEntry dayNumber `json:"firstEntry,omitempty"` // only in firstEntryRow

	// Tables are the kinds of record of care that erased people had, only in firstEntryRow. A balai that keeps a kind
	// counts its figures. That must not end when the last such record is erased.
	Tables []table.Name `json:"tables,omitempty"`
}

var erasedCountsTable = stored.Table[erasedPart]{Name: table.ErasedCounts}

// firstEntryRow keeps the day on which the earliest erased case was entered, so that the balai's beginning does not move.
const firstEntryRow = "first entry"

// firstEntryWithErased returns the earlier of that day and entered. Zero stands for none.
func firstEntryWithErased(tx domain.Tx, entered dayNumber) (dayNumber, error) {
	erased, err := erasedCountsTable.Row(tx, domain.NodeOwner, firstEntryRow)
	if entered == 0 || erased.FirstEntry == 0 {
		return max(entered, erased.FirstEntry), err
	}
	return min(entered, erased.FirstEntry), err
}

// keepFirstEntry also notes the kinds of record that the cases have.
func keepFirstEntry(tx domain.Tx, entered dayNumber, cases []domain.CaseID) error {
	row, err := erasedCountsTable.Row(tx, domain.NodeOwner, firstEntryRow)
	if err != nil {
		return err
	}
	if row.FirstEntry, err = firstEntryWithErased(tx, entered); err != nil {
		return err
	}
	for _, t := range careTables {
		for _, id := range cases {
			last, err := tx.Last(t, string(id))
			if err != nil && !errors.Is(err, domain.NotFound) {
				return err
			}
			if last != "" && !slices.Contains(row.Tables, t) {
				row.Tables = append(row.Tables, t)
			}
		}
	}
	return erasedCountsTable.Put(tx, domain.NodeOwner, firstEntryRow, row)
}

// hasOrHadRows reports whether the balai has records of a kind, or had some of a person who is erased.
func hasOrHadRows(tx domain.Tx, t table.Name, likely string) (bool, error) {
	has, err := hasRows(tx, t, likely)
	if err != nil {
		return has, err
	}
	if has {
		return true, nil
	}
	erased, err := erasedCountsTable.Row(tx, domain.NodeOwner, firstEntryRow)
	return slices.Contains(erased.Tables, t), err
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

// unusedPlaceholder returns the first placeholder that stands in none of the parts.
func unusedPlaceholder(parts ...erasedPart) domain.CaseID {
	used := map[domain.CaseID]bool{}
	for _, part := range parts {
		for _, id := range part.Recounted {
			used[id] = true
		}
		part.eachID(func(id *domain.CaseID) {
			if isPlaceholder(*id) {
				used[*id] = true
			}
		})
	}
	for n := 1; ; n++ {
		if placeholder := domain.CaseID(fmt.Sprintf("%s%08x", placeholderPrefix, n)); !used[placeholder] {
			return placeholder
		}
	}
}

// anonymise replaces the cases of one person with a placeholder, and reports whether any was there.
func (e erasedPart) anonymise(cases []domain.CaseID, placeholder domain.CaseID) (found bool) {
	e.eachID(func(id *domain.CaseID) {
		if slices.Contains(cases, *id) {
			*id, found = placeholder, true
		}
	})
	return found
}

// lists shares its slices with the snapshot, so that anonymising them changes the snapshot.
func (s *snapshot) lists() erasedPart {
	return erasedPart{peopleLists: s.peopleLists, Movers: s.Movers}
}

// outlastsErasure reports whether the rows that a figure counts stay when their person is erased.
func outlastsErasure(code string) bool {
	indicator, _ := IndicatorOf(code)
	return indicator.Source == "handoffs"
}

// countErased adds the erased people to a count whose medians and shares are not concluded yet.
func (s *session) countErased(month Period, t tallies, was *snapshot) ([]beneficiary, error) {
	kept, err := erasedCountsTable.Row(s.tx, domain.NodeOwner, month)
	if err != nil {
		return nil, err
	}
	if was == nil {
		return kept.count(t, isPlaceholder), nil
	}
	isRecounted := func(id domain.CaseID) bool { return slices.Contains(kept.Recounted, id) }
	isOnlySigned := func(id domain.CaseID) bool { return isPlaceholder(id) && !isRecounted(id) }
	movers := was.lists().count(t, isOnlySigned)
	return append(movers, kept.count(t, isRecounted)...), nil
}

// count adds the chosen people to t, and returns their rows of the breakdowns.
func (e erasedPart) count(t tallies, isChosen func(domain.CaseID) bool) (movers []beneficiary) {
	for _, indicator := range indicators() {
		if code := indicator.Code; !outlastsErasure(code) {
			t.addErased(code, e.Cases[code], e.Values[code], isChosen)
		}
	}
	for _, m := range e.Movers {
		if isChosen(m.Case) {
			movers = append(movers, m)
		}
	}
	return movers
}

func (t tallies) addErased(code string, ids []domain.CaseID, values []float64, isChosen func(domain.CaseID) bool) {
	for i, id := range ids {
		switch {
		case !isChosen(id):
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
		m, found, err := svc.takeOutOfCount(tx, erased.Cases)
		if err != nil {
			return err
		}
		if !found { // the keys are destroyed already, so only what was signed is still known of the person
			return anonymiseSigned(tx, erased.Cases)
		}
		if err := keepFirstEntry(tx, m.firstEntry(), erased.Cases); err != nil {
			return err
		}
		return svc.keepShares(tx, m, erased.Cases, began)
	})
	if errors.Is(err, rowcache.ErrDamaged) { // damage must not hold up an erasure; the report then shows a correction
		return nil
	}
	return err
}

// takeOutOfCount returns a memory of just these cases, which no other memory counts from then on.
// found is false if none of them exists any more.
func (svc *Service) takeOutOfCount(tx domain.Tx, cases []domain.CaseID) (_ *memory, found bool, _ error) {
	loader := svc.NewLoader(tx)
	if loader.err != nil {
		return nil, false, loader.err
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
			return nil, false, err
		}
		d, err := m.digestOf(tx, c)
		if err != nil {
			return nil, false, err
		}
		m.replace(id, d)
		found = true
		if err := countedAsErasedTable.Put(tx, id, id, true); err != nil {
			return nil, false, err
		}
		if err := partner.EndReferralsOf(tx, id, svc.now()); err != nil {
			return nil, false, err
		}
	}
	return m, found, nil
}

var countedAsErasedTable = stored.Table[bool]{Name: table.CountedAsErased}

// keepShares writes what the cases of m add today to each month, quarter and year, signed or not.
func (svc *Service) keepShares(tx domain.Tx, m *memory, cases []domain.CaseID, began domain.Day) error {
	periods, err := signedPeriods(tx) // after a correction, the person may be signed in a period that no longer counts them
	if err != nil {
		return err
	}
	now := numberOfMonth(svc.cfg.Now())
	first := now
	for _, d := range m.cases {
		// Nothing falls due for an erased person in a later month. Such an aftercare visit therefore also leaves the running
		// quarter and year, as it does after a death. Otherwise they would count a visit that none of their months has.
		d.marks = slices.DeleteFunc(d.marks, func(k mark) bool { return k.first > now })
		for i, k := range d.marks {
			first, d.marks[i].last = min(first, k.first), min(k.last, now)
		}
		if d.served != nil {
			first = min(first, max(d.served.first, m.horizon))
		}
	}
	first = max(first, monthOfDay(began))
	for _, length := range []monthNumber{OneMonth, OneQuarter, OneYear} {
		for month := first - first%length; month <= now; month += length {
			begins := time.Date(0, time.Month(month+1), 1, 0, 0, 0, 0, time.UTC)
			periods[PeriodOf(begins, int(length))] = true
		}
	}
	s := &session{memory: m, svc: svc}
	for period := range periods {
		if err := s.keepShare(tx, period, cases, began); err != nil {
			return err
		}
	}
	return nil
}

// keepShare gives the person the same placeholder in the row of a period and in its signed lists.
// With different ones, the recount would seem to have lost one person and gained another.
func (s *session) keepShare(tx domain.Tx, period Period, cases []domain.CaseID, began domain.Day) error {
	signed, err := revisionsOf(tx, period)
	if err != nil {
		return err
	}
	if len(signed) > 0 {
		began = signed[len(signed)-1].Report.Began
	}
	kept := erasedPart{peopleLists: newLists()}
	if _, err := erasedCountsTable.Get(tx, domain.NodeOwner, period, &kept); err != nil {
		return err
	}
	placeholder := unusedPlaceholder(append(listsOfAll(signed), kept)...)
	wasSigned, err := anonymiseRevisions(tx, period, signed, cases, placeholder)
	if err != nil {
		return err
	}
	s.addShare(&kept, s.period(period).since(began))
	isCounted := kept.anonymise(cases, placeholder)
	if !isCounted && !wasSigned {
		return nil
	}
	kept.Recounted = append(kept.Recounted, placeholder)
	return erasedCountsTable.Put(tx, domain.NodeOwner, period, kept)
}

// addShare appends what the cases of the session add to a period.
func (s *session) addShare(part *erasedPart, p period) {
	t, movers := p.countPeople(s.beneficiaries())
	part.Inhabited = housesOf(p.countMarks(t, s.cases), part.Inhabited)
	part.Movers = append(part.Movers, movers...)
	for _, indicator := range indicators() {
		if f := t[indicator.Code]; f != nil && len(f.cases) > 0 {
			part.Cases[indicator.Code] = append(part.Cases[indicator.Code], f.cases...)
			part.Values[indicator.Code] = append(part.Values[indicator.Code], f.values...)
		}
	}
}

func listsOfAll(signed []snapshot) (parts []erasedPart) {
	for i := range signed {
		parts = append(parts, signed[i].lists())
	}
	return parts
}

// anonymiseRevisions changes no figure, and so no hash. signed are all revisions of the period, oldest first.
func anonymiseRevisions(
	tx domain.Tx, period Period, signed []snapshot, cases []domain.CaseID, placeholder domain.CaseID,
) (found bool, err error) {
	for i := range signed {
		if !signed[i].lists().anonymise(cases, placeholder) {
			continue
		}
		found = true
		t, row := revisionRow(period, i+1)
		if err := t.Put(tx, domain.NodeOwner, row, signed[i]); err != nil {
			return false, err
		}
	}
	return found, nil
}

// anonymiseSigned is for people whose cases can no longer be counted. They keep the share that was signed.
func anonymiseSigned(tx domain.Tx, people ...[]domain.CaseID) error {
	periods, err := signedPeriods(tx)
	if err != nil {
		return err
	}
	for period := range periods {
		signed, err := revisionsOf(tx, period)
		if err != nil {
			return err
		}
		kept, err := erasedCountsTable.Row(tx, domain.NodeOwner, period)
		if err != nil {
			return err
		}
		for _, cases := range people {
			placeholder := unusedPlaceholder(append(listsOfAll(signed), kept)...)
			if _, err := anonymiseRevisions(tx, period, signed, cases, placeholder); err != nil {
				return err
			}
		}
	}
	return nil
}

// AnonymiseEarlierErasures is for those of 0.7 and earlier, which left their cases in signed reports as corrections.
// It reports whether anybody was erased.
func (*Service) AnonymiseEarlierErasures(tx domain.Tx) (found bool, err error) {
	var people [][]domain.CaseID
	err = privacy.ErasuresTable.Each(tx, domain.NodeOwner, "", func(_ string, e privacy.Erasure) error {
		if !e.Done.IsZero() {
			people = append(people, e.Cases)
		}
		return nil
	})
	if err != nil {
		return false, err
	}
	if len(people) == 0 {
		return false, nil
	}
	return true, anonymiseSigned(tx, people...)
}
