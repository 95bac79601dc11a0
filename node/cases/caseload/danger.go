package caseload

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

// Words of the audit trail for the mark of danger. They are stored: add, never rename.
const (
	ofDanger        = "danger"
	ofDangerKnown   = "danger known"
	ofDangerLowered = "danger lowered"
)

// A DangerView is the mark of a person with what it takes to act on it.
type DangerView struct {
	Case    domain.CaseID    `json:"case"`
	Number  string           `json:"number"`
	Name    string           `json:"name" doc:"Initials, for whoever is only on duty"`
	Bed     string           `json:"bed,omitempty"`
	Worker  string           `json:"worker,omitempty" doc:"Name of the social worker who leads the case"`
	Reads   bool             `json:"reads,omitempty" doc:"You may read the case"`
	Mark    danger.Mark      `json:"mark"`
	Plan    []BriefFact      `json:"plan,omitempty" doc:"What the newest safety plan says, for the team"`
	Lowered []danger.Lowered `json:"lowered,omitempty" doc:"In this case, newest first, for whoever reads it"`

	FollowUps []RiskFollowedUp `json:"followUps,omitempty" doc:"What was done after the case was closed, newest first"`
}

var errLoweredThere = domain.Conflict.Because("the person has left for another balai, and only that one can lower the mark now; phone it")

var errNoMark = domain.NotFound.Because("this person has no mark of danger that you may know of")

// Danger returns the mark of the person of a case, to whoever reads the case, helps with it, or is on
// duty. The error is Forbidden or NotFound; the latter also for those on duty if there is no mark.
func (cs *Cases) Danger(ctx context.Context, by domain.Actor, id domain.CaseID, lang domain.Language) (v DangerView, err error) {
	err = cs.cfg.ForReading().ReadVia(ctx, by, domain.ReadCase, ofDanger, func(r *domain.GuardedTx) error {
		c, act, err := openForDanger(r, by, id, reaches...)
		if err != nil {
			return err
		}
		file, err := DangersOf(r, c, cs.cfg.Balai)
		if err != nil {
			return err
		}
		if v.Mark, err = cs.markFor(r, by, file); err != nil {
			return err
		}
		if OnlyWatches(act) && !v.Mark.Stands() {
			return errNoMark
		}
		if seen := file.seenBy(r, cs.authorizer, by); OnlyWatches(act) {
			veilLine(r, seen)
		} else if !slices.ContainsFunc(seen, seenSign.isOpen) {
			r.Line.What = ofCase
		}
		p, err1 := PersonForTeam(r, cs.Assistance().authorizer(), by, c)
		stays, err2 := care.RecordsOf(r, care.StaysTable, id)
		worker, err3 := accountOf(r, c.Lead)
		stay, _ := care.CurrentStay(stays, cs.cfg.Balai)
		v.Case, v.Number, v.Name, v.Bed, v.Worker = id, c.Number, p.Initials(), stay.Data.Place, worker.Name
		if !OnlyWatches(act) {
			v.Name, v.Reads = p.Name(), act == domain.ReadCase
		}
		if !OnlyWatches(act) && v.Mark.Stands() {
			v.Plan = file.planFacts(lang)
		}
		if v.Reads {
			v.Lowered = cs.loweredIn(r, by, file)
			v.FollowUps, err = cs.followUpsFor(r, by, file)
		}
		return errors.Join(err, err1, err2, err3)
	})
	return stored.ZeroOnError(v, err)
}

// isOpen reports whether every reader of the case may know of s.
func (s seenSign) isOpen() bool { return !s.apart && !s.ofSecretSection() }

func (s seenSign) ofSecretSection() bool {
	return s.Confidentiality != "" && !slices.Contains(s.in.Groups(), s.Confidentiality)
}

// veilLine keeps the trail of a case from telling its readers of signs that are hidden from them. The line
// goes under the secret episode. Of a secret section it says only that the case was read.
func veilLine(r *domain.GuardedTx, signs []seenSign) {
	if slices.ContainsFunc(signs, seenSign.isOpen) {
		return
	}
	if len(signs) == 0 || slices.ContainsFunc(signs, seenSign.ofSecretSection) {
		if r.Line.What = ofCase; r.Line.Act != string(access.Assist) { // the other professions never read a case
			r.Line.Act = string(domain.ReadCase)
		}
	}
	if s, found := domain.First(signs, func(s seenSign) bool { return s.apart }); found {
		r.Line.Case, r.Line.Person = s.in.ID, s.in.Person
	}
}

// openForDanger opens a case by the first of some rights that whoever asks has.
func openForDanger(r *domain.GuardedTx, by domain.Actor, id domain.CaseID, acts ...domain.Action) (domain.Case, domain.Action, error) {
	chosen := acts[0]
	for _, act := range acts {
		c, ok, err := r.Listed(act, id)
		if err != nil {
			return c, act, err
		}
		if ok && reachesMark(act, by, c) && (act == domain.ReadCase || !hasEnded(c)) {
			chosen = act
			break
		}
	}
	r.Line.Act = string(chosen)
	c, err := r.Case(chosen, id)
	return c, chosen, err
}

// markOf is the mark of a case that by has opened.
func (cs *Cases) markOf(tx domain.Tx, by domain.Actor, c domain.Case) (danger.Mark, error) {
	file, err := DangersOf(tx, c, cs.cfg.Balai)
	if err != nil {
		return danger.Mark{}, err
	}
	return cs.markFor(tx, by, file)
}

func (cs *Cases) markFor(tx domain.Tx, by domain.Actor, file DangerFile) (m danger.Mark, err error) {
	m = file.For(tx, cs.authorizer, by)
	if !m.Stands() || hasEnded(file.Case) {
		return m, nil
	}
	hasLeft, err := journey.HasLeft(tx, file.Case)
	if err != nil {
		return m, err
	}
	m.MayLower = !hasLeft && checkInCare(file.Case) == nil && cs.authorizer.Check(tx, withStepUp(by), domain.Assign, &file.Case) == nil
	m.Told, err = cs.toldOf(tx, file, m)
	m.Unread = file.KnownTo(by.User, m.Signs).IsZero() && slices.ContainsFunc(m.Told, func(t danger.Told) bool { return t.User == by.User })
	return m, err
}

// toldOf lists those on whose first page the mark stands, as far as they see the signs of m.
func (cs *Cases) toldOf(tx domain.Tx, file DangerFile, m danger.Mark) (list []danger.Told, err error) {
	staff, err1 := access.StaffOf(tx)
	duty, err2 := access.DutyOf(tx)
	team, err3 := access.TeamOf(tx, file.Case.ID)
	grants, err4 := access.GrantsTable.Rows(tx, domain.NodeOwner)
	order := map[domain.UserID]int{}
	for _, u := range staff {
		member, _ := access.MemberAmong(team, u.ID, cs.now())
		parts := []string{member.As, string(domain.Worker), string(domain.Supervisor), danger.OnDuty, string(domain.Head)}
		part := slices.Index([]bool{
			member.User != "" && u.ID != file.Case.Lead,
			u.ID == file.Case.Lead,
			slices.Contains(u.Roles, domain.Supervisor) && (u.Unit == file.Case.Unit || file.Case.Unit == ""),
			slices.Contains(duty.Users, u.ID),
			slices.Contains(u.Roles, domain.Head),
		}, true)
		if part < 0 || u.Disabled || !u.SignsIn {
			continue
		}
		who := domain.Actor{User: u.ID, Roles: u.Roles, Unit: u.Unit}
		for _, g := range grants {
			if g.User == u.ID && g.Holds(cs.now()) {
				who.Grants = append(who.Grants, g.Group)
			}
		}
		shared := slices.DeleteFunc(file.For(tx, cs.authorizer, who).Signs, func(s danger.Sign) bool { return !m.Has(s.ID) })
		if len(shared) > 0 {
			order[u.ID] = cmp.Or(part, len(parts))
			list = append(list, danger.Told{User: u.ID, Name: u.Name, As: parts[part], Knows: file.KnownTo(u.ID, shared)})
		}
	}
	slices.SortFunc(list, func(a, b danger.Told) int {
		return cmp.Or(order[a.User]-order[b.User], strings.Compare(a.Name, b.Name), cmp.Compare(a.User, b.User))
	})
	return list, errors.Join(err1, err2, err3, err4)
}

// planFacts are the answers of the newest safety plan, without its secret sections.
func (d DangerFile) planFacts(lang domain.Language) (facts []BriefFact) {
	var plan watchedSheet
	for _, s := range d.episodes[0].sheets {
		if s.isSafetyPlan() && (plan.ID == "" || forms.CompareInstances(s.FormInstance, plan.FormInstance) < 0) {
			plan = s
		}
	}
	for _, section := range plan.form.Sections {
		versions := plan.answers[section.Key]
		if versions == nil {
			continue
		}
		open, answer := plan.form.Open(section, versions[len(versions)-1], forms.WithoutGrants)
		for _, field := range open.Fields {
			if text := plan.form.Read(field, answer.Values, lang); text != "" {
				facts = append(facts, BriefFact{Label: field.Label.In(lang), Value: text})
			}
		}
	}
	return facts
}

func (cs *Cases) loweredIn(tx domain.Tx, by domain.Actor, file DangerFile) (list []danger.Lowered) {
	for _, r := range slices.Backward(file.episodes[0].entries) {
		l := r.Data.Lowered
		if l == nil || r.Data.Confidentiality != "" && cs.authorizer.MaySee(tx, by, file.Case, domain.Secret, r.Data.Confidentiality) != nil {
			continue
		}
		var signs []danger.Sign
		for _, e := range file.episodes {
			signs = append(signs, slices.DeleteFunc(slices.Clone(e.signs), func(s danger.Sign) bool { return !slices.Contains(l.Signs, s.ID) })...)
		}
		kinds := append([]danger.Kind{}, danger.KindsOf(signs)...)
		list = append(list, danger.Lowered{Kinds: kinds, Reason: l.Reason, Words: l.Words, At: r.Written, By: r.By, Balai: r.Balai})
	}
	return list
}

// KnowDanger notes that by knows of these signs. One that has come since stays unread, and one that no
// longer stands is passed over. The error is Forbidden or NotFound.
func (cs *Cases) KnowDanger(ctx context.Context, by domain.Actor, id domain.CaseID, signs []string) error {
	return cs.cfg.WriteVia(ctx, by, access.Assist, ofDangerKnown, func(r *domain.GuardedTx) error {
		c, _, err := openForDanger(r, by, id, access.Assist, domain.Assign, domain.Entrust, domain.PrepareAnswer)
		if err != nil {
			return err
		}
		file, err := DangersOf(r, c, cs.cfg.Balai)
		if err != nil {
			return err
		}
		known := slices.DeleteFunc(file.seenBy(r, cs.authorizer, by), func(s seenSign) bool { return isOver(c) || !slices.Contains(signs, s.ID) })
		if veilLine(r, known); len(known) == 0 {
			return nil
		}
		now := danger.Reading{User: by.User, Signs: map[string]time.Time{}}
		for _, s := range known {
			now.Signs[s.ID] = cs.now()
		}
		maps.Copy(now.Signs, file.readingOf(by.User).Signs)
		return put(r, dangerReadingsTable, id, string(by.User), now)
	})
}

var dangerReadingsTable = stored.Table[danger.Reading]{Name: table.DangerReadings}

// withoutToken is by for a question of what they may know, once their token was asked for its scope.
func withoutToken(by domain.Actor) domain.Actor {
	by.Token = ""
	return by
}

// LowerDanger takes signs off a person, which only a supervisor or the head may. It returns what is left.
//
// The error is Invalid with the fields, Conflict if a sign stands no longer or the case is not in the care
// of this balai, Frozen, Forbidden or NotFound.
func (cs *Cases) LowerDanger(ctx context.Context, by domain.Actor, id domain.CaseID, l danger.Lowering) (m danger.Mark, err error) {
	err = cs.cfg.WriteCase(ctx, by, domain.Assign, ofDangerLowered, id, func(r *domain.GuardedTx, c domain.Case) error {
		if err := cmp.Or(checkInCare(c), domain.JoinFieldErrors(l.Check()...)); err != nil {
			return err
		}
		if hasLeft, err := journey.HasLeft(r, c); err != nil || hasLeft {
			return cmp.Or(err, errLoweredThere)
		}
		file, err := DangersOf(r, c, cs.cfg.Balai)
		if err != nil {
			return err
		}
		chosen := slices.DeleteFunc(file.seenBy(r, cs.authorizer, by), func(s seenSign) bool { return !slices.Contains(l.Signs, s.ID) })
		if len(chosen) != len(slices.Compact(slices.Sorted(slices.Values(l.Signs)))) {
			return domain.Conflict.Because("the mark has changed meanwhile; look at it again")
		}
		review, err := ReviewOf(r, id)
		if err != nil {
			return err
		}
		if l.Reason == danger.Reassessed && !file.assessedAfter(chosen[len(chosen)-1].Sign, review) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "reason", Words: "needs a new assessment that is signed; have one made first"})
		}
		veilLine(r, chosen)
		if err := cs.writeLowering(r, by, file, chosen, l); err != nil {
			return err
		}
		m, err = cs.markOf(r, by, c)
		return err
	})
	return stored.ZeroOnError(m, err)
}

// assessedAfter reports whether another form that looks for danger was signed in the case since a sign.
func (d DangerFile) assessedAfter(s danger.Sign, review CaseReview) bool {
	return slices.ContainsFunc(d.episodes[0].sheets, func(sheet watchedSheet) bool {
		return !sheet.isSafetyPlan() && string(sheet.ID) != s.Sheet && !sheet.Ended().Before(s.Since) && !review.RejectsSheet(sheet.ID)
	})
}

// writeLowering writes what is secret apart: under the secret episode, and with the group of the section.
func (cs *Cases) writeLowering(r *domain.GuardedTx, by domain.Actor, file DangerFile, signs []seenSign, l danger.Lowering) error {
	type place struct {
		id    domain.CaseID
		group domain.ConfidentialityGroup
	}
	ids := map[place][]string{}
	for _, s := range signs {
		at := place{file.Case.ID, s.Confidentiality}
		if s.apart {
			at.id = s.in.ID
		}
		ids[at] = append(ids[at], s.ID)
		for _, e := range file.episodes {
			if saved, is := domain.First(e.signs, func(saved danger.Sign) bool { return typedID(saved.ID) == s.ID }); is {
				ids[at] = append(ids[at], saved.ID)
			}
		}
	}
	for at, list := range ids {
		c, err := r.Case(domain.Assign, at.id)
		if err != nil {
			return err
		}
		f, entry := cs.caseIn(r, c, by.User),
			danger.Entry{Lowered: &danger.Lowering{Signs: list, Reason: l.Reason, Words: l.Words}, Confidentiality: at.group}
		if err := saveRecord(f, care.DangersTable, newRecord(f, entry)); err != nil {
			return err
		}
	}
	return nil
}

// raisedRecord has an id that follows from the sign, so that a sign is kept once however it comes.
func raisedRecord(c domain.CaseID, s danger.Sign) care.Record[danger.Entry] {
	return care.Record[danger.Entry]{
		ID: care.ID(signID("raised", s.ID)), Case: c, By: s.By, Balai: s.Balai, Written: s.Since, Version: 1, Data: danger.Entry{Raised: &s},
	}
}

// raise keeps a sign that no saved answer tells, and reports whether it is new. The caller saves the case.
func (f *caseTx) raise(s danger.Sign) (bool, error) {
	r := raisedRecord(f.c.ID, s)
	if found, err := stored.Has(f.tx, table.Dangers, f.c.ID, r.ID); found || err != nil {
		return false, err
	}
	r.Handoff = f.transferUnderWay()
	return true, put(f.tx, care.DangersTable, f.c.ID, string(r.ID), r)
}

// transferUnderWay is OutgoingTransfer for what the destination may write before the person has come.
func (f *caseTx) transferUnderWay() domain.HandoffID {
	if f.c.State == domain.Arriving {
		return f.c.Handoff
	}
	return f.OutgoingTransfer()
}
