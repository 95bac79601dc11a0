package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Workplaces returns the houses and courses to which by is assigned.
func (a Assistance) Workplaces(ctx context.Context, by casework.Actor) (places []access.Workplace, err error) {
	err = a.cs.cfg.Ask(ctx, by, casework.ReadStatus, ofList, func(tx casework.Tx) error {
		places, err = a.gate().Workplaces(tx, by)
		return err
	})
	return stored.UnlessFailed(places, err)
}

// An AssistedCase applies the rules of one case inside the transaction of a use case for many people.
type AssistedCase struct {
	f      *caseTx
	by     casework.Actor
	member access.TeamMember
	needs  needToKnow
	reads  bool // the file, and not only the view of a profession
}

// Open returns nil unless the person is alive, in the care of this balai, and helped or led by the user of r.
// The caller names the case in the audit trail.
func (a Assistance) Open(r *casework.Reader, by casework.Actor, id casework.CaseID) (*AssistedCase, error) {
	c, ok, err := r.Listed(access.Assist, id)
	if !ok || !isInCare(c) || c.Died != "" {
		return nil, err
	}
	member, _, err := a.gate().MemberOf(r, by, id)
	reads := a.gate().CheckRead(r, withoutToken(by), casework.AddToCase, &c) == nil
	return &AssistedCase{a.cs.caseIn(r, c, by.User), by, member, needsToKnow[member.ProfessionFor(by)], reads}, err
}

// ID returns the id of the case.
func (c *AssistedCase) ID() casework.CaseID { return c.f.c.ID }

// ReadsFile reports whether the user may open the whole case.
func (c *AssistedCase) ReadsFile() bool { return c.reads }

// Person returns name, age, warning and risk mark.
func (c *AssistedCase) Person() (Assisted, error) {
	who, _, err := c.f.Assistance().identify(c.f.tx, c.by, c.f.c)
	return who, err
}

// Stay returns nil if the person has no bed, or the user's profession may not know it.
func (c *AssistedCase) Stay() (*care.Record[care.Stay], error) {
	if !c.reads && !c.needs.bed {
		return nil, nil
	}
	return c.f.stayNow()
}

// SaveStay writes the absences of a stay that Stay returned.
func (c *AssistedCase) SaveStay(stay *care.Record[care.Stay]) error {
	return updateRecord(c.f, table.Stays, stay, stay.Version, stay.Data)
}

// KeptMedicines is what a nurse or the lead sees of a person's medicines.
type KeptMedicines struct {
	care.Medication
	Allergies *care.Allergies // nil: nobody has asked
	Allergic  []care.ID       // the lines that must wait for their prescriber
}

// Medicines returns the list with the doses of some days, or nil if the user does not keep it.
func (c *AssistedCase) Medicines(from, until casework.Day) (*KeptMedicines, error) {
	if !isMedicineKeeper(c.member, c.by, c.f.c) {
		return nil, nil
	}
	m, err1 := c.f.medication(c.f.tx, c.f.c, from, until)
	allergies, err2 := allergyCheckOf(c.f.tx, c.f.c)
	kept := &KeptMedicines{Medication: m}
	if allergies.known.ID != "" {
		kept.Allergies = &allergies.known.Data
	}
	for _, line := range m.Lines {
		if now := line.Now().Data; !now.EndedBefore(from) && allergies.stops(now) {
			kept.Allergic = append(kept.Allergic, now.Line)
		}
	}
	return kept, cmp.Or(err1, err2)
}

// WriteDoses is Medicines.WriteDose for different doses of one day, which the caller has checked.
func (c *AssistedCase) WriteDoses(kept *KeptMedicines, day casework.Day, doses []NewDose) error {
	var fresh []care.Dose
	for _, in := range doses {
		in.Day = day
		_, dose, err := c.f.nextDose(kept.Medication, in)
		if err != nil {
			return err
		}
		if dose != nil {
			fresh = append(fresh, *dose)
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	return c.f.addToRound(kept.Medication, day, fresh...)
}

// ReadNote returns nil for a note that the user may not read.
func (c *AssistedCase) ReadNote(n casework.Note) (*BriefNote, error) {
	author, err := accountOf(c.f.tx, n.By)
	inFile := c.reads && (!n.Confidential || c.f.gate.MaySee(c.f.tx, c.by, c.f.c, casework.Secret, "") == nil)
	if !inFile && !c.needs.reads(c.by, n, author) {
		return nil, err
	}
	return new(briefNote(n, author.Name, c.by)), err
}

// AddNote is Assistance.AddNote.
func (c *AssistedCase) AddNote(in OwnNote) error {
	_, err := c.f.addOwnNote(c.by, in)
	return err
}

// ReportIncident is Cases.ReportIncident.
func (c *AssistedCase) ReportIncident(in IncidentReport) error {
	_, err := c.f.reportIncident(c.by, in)
	return err
}

// Components returns the kinds of service that the user gives to this person.
func (c *AssistedCase) Components() []string {
	if c.reads {
		return care.Components
	}
	return slices.Clone(c.needs.components)
}

// ComponentsOf returns the kinds of service that by could give to somebody. It is no permission.
func ComponentsOf(by casework.Actor) (components []string) {
	if (access.Gate{}).Ever(by, casework.AddToCase) {
		return care.Components
	}
	for _, role := range by.Roles {
		components = append(components, needsToKnow[role].components...)
	}
	slices.Sort(components)
	return slices.Compact(components)
}

// AddSession writes a service that the user gave at the balai. The caller has checked it.
func (c *AssistedCase) AddSession(s care.Service) error {
	stay, err := c.f.stayNow()
	s.Provider, s.Base = c.by.Name, "harian"
	if stay != nil {
		s.Base = "residensial"
	}
	return errors.Join(err, saveRecord(c.f, table.Services, newRecord(c.f, s)))
}

// TakeBackSession is Assistance.TakeBackSession.
func (c *AssistedCase) TakeBackSession(row care.ID) error { return c.f.takeBackSession(c.by, row) }
