package caseload

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Nothing leaves the pages of those who care for somebody because of another balai, unless they are told. The node compares
// the case before and after it takes anything in, so no rule of a merge has to remember that.

// A RemovalKind says what another balai has removed or ended. The words are stored.
type RemovalKind string

// The kinds.
const (
	RemovedMedicine RemovalKind = "medicine" // an order, a stop or a dose
	RemovedAllergy  RemovalKind = "allergy"
	RemovedDanger   RemovalKind = "danger"
	RemovedBan      RemovalKind = "ban"
	RemovedCare     RemovalKind = "care"  // the bed, or all doses
	RemovedEntry    RemovalKind = "entry" // one on which this balai has built, or whose kind would give a secret away
)

// A RemovalNotice asks the nurses and the lead of a case to check it.
type RemovalNotice struct {
	Kind   RemovalKind     `json:"kind"`
	At     time.Time       `json:"at"`
	Nurses []domain.UserID `json:"nurses,omitempty"` // until then: those of a house leave the team when the bed ends
}

// RemovalNotices returns the newest notice of each kind. The caller has asked the authorizer.
func RemovalNotices(tx domain.Tx, id domain.CaseID) ([]RemovalNotice, error) {
	row, err := reviewRowOf(tx, id)
	return row.Removals, err
}

func (f *caseTx) addRemovalNotice(kind RemovalKind, nurses []domain.UserID) error {
	return f.changeReview(func(row *reviewRow) {
		row.Removals = slices.DeleteFunc(row.Removals, func(n RemovalNotice) bool { return n.Kind == kind })
		row.Removals = append(row.Removals, RemovalNotice{Kind: kind, At: f.now, Nurses: nurses})
	})
}

// NoteCareEnded tells the nurses and the lead that another balai's word has ended the care here.
func NoteCareEnded(tx domain.Tx, id domain.CaseID, at time.Time) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil || !c.InCare() {
		return err
	}
	f := &caseTx{tx: tx, c: c, now: at}
	return f.addRemovalNotice(RemovedCare, nil)
}

// A careFact is one thing that staff rely on.
type careFact struct {
	kind RemovalKind
	key  string
}

// A careSnapshot is what the pages of one case show to those who care for its person.
type careSnapshot struct {
	facts     map[careFact]bool
	allergies care.Allergies
	corrected int // corrections which say that a dose was not given
	nurses    []domain.UserID
}

func (s *careSnapshot) add(kind RemovalKind, key ...any) {
	s.facts[careFact{kind, fmt.Sprintln(key...)}] = true
}

func (f *caseTx) snapshot() (careSnapshot, error) {
	s := careSnapshot{facts: map[careFact]bool{}}
	for _, read := range []func(*caseTx) error{s.readCare, s.readOrders, s.readDoses, s.readProtection} {
		if err := read(f); err != nil {
			return s, err
		}
	}
	return s, nil
}

func (s *careSnapshot) readCare(f *caseTx) error {
	stay, err := f.stayNow()
	if err != nil {
		return err
	}
	if stay != nil {
		s.add(RemovedCare, "bed")
	}
	if f.c.Died == "" {
		s.add(RemovedCare, "alive")
	}
	team, err := access.TeamOf(f.tx, f.c.ID)
	for _, m := range team {
		isNurse := m.As == string(staffing.Nurse) && !m.Guest
		if isNurse && m.Holds(f.now) {
			s.nurses = append(s.nurses, m.User)
		}
	}
	return err
}

// readOrders counts an order with its end, so that a stop or a revision removes it.
func (s *careSnapshot) readOrders(f *caseTx) error {
	lines, err := medicineList(f.tx, f.c.ID, f.now.In(f.cfg.Zone))
	for _, line := range lines {
		for _, step := range line.Changes() {
			s.add(RemovedMedicine, step.ID)
		}
		for _, order := range line.Orders(f.now) {
			s.add(RemovedMedicine, line.ID, order.Step, order.Dose, order.EndsAt.Unix())
		}
	}
	return err
}

func (s *careSnapshot) readDoses(f *caseTx) error {
	rounds, err := care.RecordsOf(f.tx, care.RoundsTable, f.c.ID)
	for _, round := range rounds {
		for _, d := range round.Data.Doses {
			s.add(RemovedMedicine, round.ID, d.Medicine, d.Time, d.Step)
			if d.Step > 1 && d.Outcome != care.DoseTaken {
				s.corrected++
			}
		}
	}
	return err
}

func (s *careSnapshot) readProtection(f *caseTx) error {
	p, err := personFileOf(f.tx, f.c)
	if err != nil {
		return err
	}
	allergies, err := p.allergies()
	if err != nil {
		return err
	}
	if shown := allergies.Shown(func(domain.ConfidentialityGroup) bool { return false }); shown != nil {
		s.allergies = shown.Data
	}
	own, err := p.bansOf(f.c)
	if err != nil {
		return err
	}
	inherited, err := p.inheritedBans()
	if err != nil {
		return err
	}
	for _, ban := range slices.Concat(own, inherited) {
		s.add(RemovedBan, ban.Name)
	}
	dangers, err := p.dangers(f.tx, f.c, f.cfg.Balai)
	noOtherSecret := func(domain.Case) bool { return false }
	anySection := func(domain.Case, domain.ConfidentialityGroup) bool { return true }
	for _, sign := range dangers.signs(noOtherSecret, anySection) {
		kind := RemovedDanger
		if sign.Confidentiality != "" {
			kind = RemovedEntry
		}
		s.add(kind, sign.Kind)
	}
	return err
}

// lostIn returns the kinds of which a later snapshot lacks something.
func (s *careSnapshot) lostIn(after careSnapshot) (kinds []RemovalKind) {
	for fact := range s.facts {
		if !after.facts[fact] {
			kinds = append(kinds, fact.kind)
		}
	}
	if after.corrected > s.corrected {
		kinds = append(kinds, RemovedMedicine)
	}
	for _, item := range care.AllergyItems(s.allergies.To) {
		if !after.allergies.Covers(item) {
			kinds = append(kinds, RemovedAllergy)
		}
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// fromOtherBalai runs take, which changes the case of f on the word of another balai, and tells those whom that concerns.
// A death, an allergy, a danger and a ban count in all cases of the person.
func (f *caseTx) fromOtherBalai(take func() error) error {
	before, err := f.snapshotsOfPerson()
	if err != nil {
		return err
	}
	consents, err := domain.ConsentsTable.Rows(f.tx, f.c.ID)
	if err != nil {
		return err
	}
	if err := take(); err != nil {
		return err
	}
	for id, snapshot := range before {
		if err := f.noteRemovals(id, snapshot); err != nil {
			return err
		}
	}
	return f.tellOfVoidConsents(consents)
}

// snapshotsOfPerson leaves out the cases in which nobody here cares for the person, or keeps a bed for them.
// It keeps those of somebody who has died, because a death can be taken back.
func (f *caseTx) snapshotsOfPerson() (map[domain.CaseID]careSnapshot, error) {
	cases, err := domain.CasesIncludingConfidential(f.tx, f.c)
	if err != nil {
		return nil, err
	}
	all := map[domain.CaseID]careSnapshot{}
	for _, c := range slices.DeleteFunc(cases, hasEnded) {
		one := f.caseIn(f.tx, c, "")
		one.now = f.now
		stay, err := one.stayNow()
		if err != nil {
			return nil, err
		}
		if stay == nil && !c.InCare() {
			continue
		}
		if all[c.ID], err = one.snapshot(); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (f *caseTx) noteRemovals(id domain.CaseID, before careSnapshot) error {
	one, err := f.loadCase(f.tx, id, "")
	if err != nil {
		return err
	}
	one.now = f.now // or an order could run out between the two snapshots
	after, err := one.snapshot()
	if err != nil {
		return err
	}
	for _, kind := range before.lostIn(after) {
		if err := one.addRemovalNotice(kind, before.nurses); err != nil {
			return err
		}
	}
	return nil
}

// tellOfVoidConsents has those told who got something from this balai under a consent that was entered in error.
func (f *caseTx) tellOfVoidConsents(before []domain.Consent) error {
	for _, c := range before {
		now, err := domain.ConsentsTable.Row(f.tx, f.c.ID, c.ID)
		if err != nil {
			return err
		}
		if !c.Withdrawn.IsZero() || !now.InError {
			continue
		}
		c.Withdrawn, c.InError = now.Withdrawn, true // the stored row has lost the name of its recipient
		if err := feature.Raise(f.cfg.Facts, f.tx,
			feature.SubjectNotice{Kind: feature.Withdrawal, Cases: []domain.Case{f.c}, Consent: c}); err != nil {
			return err
		}
	}
	return nil
}
