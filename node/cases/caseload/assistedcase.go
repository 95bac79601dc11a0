package caseload

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// Workplaces returns the houses and courses to which by is assigned.
func (a Assistance) Workplaces(ctx context.Context, by domain.Actor) (places []access.Workplace, err error) {
	err = a.cs.cfg.Authorize(ctx, by, domain.ReadStatus, ofList, func(tx domain.Tx) error {
		places, err = a.authorizer().Workplaces(tx, by)
		return err
	})
	return stored.ZeroOnError(places, err)
}

// An AssistedCase applies the rules of one case inside the transaction of a use case for many people.
type AssistedCase struct {
	f      *caseTx
	by     domain.Actor
	member access.TeamMember
	needs  needToKnow
	reads  bool // the file, and not only the view of a profession
}

// Open returns nil unless the person is alive, in the care of this balai, and helped or led by the user of r.
// The caller names the case in the audit trail.
func (a Assistance) Open(r *domain.GuardedTx, by domain.Actor, id domain.CaseID) (*AssistedCase, error) {
	c, ok, err := r.Listed(access.Assist, id)
	if !ok || !c.InCare() || c.Died != "" {
		return nil, err
	}
	member, _, err := a.authorizer().MemberOf(r, by, id)
	reads := a.authorizer().CheckRead(r, withoutToken(by), domain.AddToCase, &c) == nil
	return &AssistedCase{a.cs.caseIn(r, c, by.User), by, member, needsToKnow[member.ProfessionFor(by)], reads}, err
}

// ID returns the id of the case.
func (c *AssistedCase) ID() domain.CaseID { return c.f.c.ID }

// ReadsFile reports whether the user may open the whole case.
func (c *AssistedCase) ReadsFile() bool { return c.reads }

// Person returns name, age, warning and risk mark.
func (c *AssistedCase) Person() (Assisted, error) {
	who, _, err := c.f.Assistance().identify(c.f.tx, c.by, c.f.c)
	return who, err
}

// Stay returns nil if the person has no bed, or the user's profession may not know it.
func (c *AssistedCase) Stay() (*care.Record[care.Stay], error) {
	leadsDuringSuspension := c.by.Suspended && c.by.User == c.f.c.Lead // the file may be closed, but the roll call goes on
	if !c.reads && !c.needs.bed && !leadsDuringSuspension {
		return nil, nil
	}
	return c.f.stayNow()
}

// SaveStay writes the absences of a stay that Stay returned. An incident, if there is one, is taken back with the absence.
func (c *AssistedCase) SaveStay(stay *care.Record[care.Stay], incident *IncidentReport) error {
	kind, watched := ChangeAbsence, []rowKey{{table.Stays, string(stay.ID)}}
	if stay.Data.NowAway() == nil {
		kind = ChangeReturn
	}
	if incident != nil {
		watched = append(watched, allRowsOf(table.Notes)...)
	}
	err := versions{c.f}.keep(kind, watched, func() error {
		if err := saveVersion(c.f, care.StaysTable, stay, stay.Version, stay.Data); err != nil || incident == nil {
			return err
		}
		_, err := c.f.reportIncident(c.by, *incident)
		return err
	})
	if err != nil {
		return err
	}
	if kind != ChangeReturn {
		return nil
	}
	return c.f.raisePresence(true)
}

// Case is for reading the medicines. The user may not see all of it.
func (c *AssistedCase) Case() domain.Case { return c.f.c }

// MedicineAccess leaves out readers of the file who give no doses.
func (c *AssistedCase) MedicineAccess() MedicineAccess { return c.f.medicineAccess(c.by, c.member) }

// ReadNote returns nil for a note that the user may not read.
func (c *AssistedCase) ReadNote(n domain.Note) (*BriefNote, error) {
	if !c.reads && n.By != c.by.User {
		unchecked, err := restorestate.UncheckedOf(c.f.tx, c.f.c.ID)
		if err != nil || unchecked.Closes(n.Written) {
			return nil, err
		}
	}
	author, err := accountOf(c.f.tx, n.By)
	inFile := c.reads && (!n.Confidential || c.f.authorizer.MaySee(c.f.tx, c.by, c.f.c, domain.Secret, "") == nil)
	if !inFile && !c.needs.reads(c.by, n, author) {
		return nil, err
	}
	return new(briefNote(n, author.NameAt(n.Written), c.by)), err
}

// AddNote is Assistance.AddNote.
func (c *AssistedCase) AddNote(in OwnNote) error {
	_, err := c.f.addOwnNote(c.by, in)
	return err
}

// MakeUrgent gives a note of the user the effects of OwnNote.Danger, unless it has them.
func (c *AssistedCase) MakeUrgent(note domain.NoteID, fears danger.Kind) error {
	if err := domain.JoinFieldErrors(fears.Check()...); err != nil || fears == "" {
		return err
	}
	if err := c.f.incidentWaits(string(note), "", fears); err != nil {
		return err
	}
	return c.f.Save(true)
}

// Components returns the kinds of service that the user gives to this person.
func (c *AssistedCase) Components() []string {
	if c.reads {
		return care.Components
	}
	return slices.Clone(c.needs.components)
}

// ComponentsOf returns the kinds of service that by could give to somebody. It is no permission.
func ComponentsOf(by domain.Actor) (components []string) {
	if (access.Authorizer{}).Ever(by, domain.AddToCase) {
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
	if err != nil {
		return err
	}
	s.Provider, s.Base = c.by.Name, "harian"
	if stay != nil {
		s.Base = "residensial"
	}
	return saveRecord(c.f, care.ServicesTable, newRecord(c.f, s))
}

// TakeBackSession is Assistance.TakeBackSession.
func (c *AssistedCase) TakeBackSession(row care.ID) error { return c.f.takeBackSession(c.by, row) }
