package waits

import (
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// The kinds of errand of colleagues who do their own part. None names a medicine or a section, either of
// which can give a secret away.
const (
	ToFillSection    = "section asked"    // a colleague is asked for a section; Words is who asks
	SectionSigned    = "section signed"   // she has signed it; Words is her name
	SectionGivenBack = "section declined" // or given it back
	SectionStuck     = "section stuck"    // or is late, or cannot open the case any more
	ToGiveDose       = "dose"             // At is its time
	ToCheckMedicines = "medicines"        // the person came with medicines: go on with them, or stop them
)

// A caseTeam is who helps with a case.
type caseTeam struct {
	c       casework.Case
	members []access.TeamMember
	staff   Staff
}

// helping returns the members of a profession whose accounts are in use.
func (t caseTeam) helping(as casework.Role) []access.TeamMember {
	return slices.DeleteFunc(slices.Clone(t.members), func(m access.TeamMember) bool {
		a := t.staff[m.User]
		return m.As != string(as) || a.Disabled || !slices.Contains(a.Roles, as)
	})
}

// ofSectionRequest returns what waits because of the newest request for a section of a sheet that can be written on.
func ofSectionRequest(r forms.Request, t caseTeam, zone *time.Location) []Wait {
	about := Errand{Case: t.c.ID, Number: t.c.Number, Since: r.At}
	back := Wait{Errand: about, For: t.staff.firstActiveOrChiefs(casework.WriteCase, t.c.Lead)}
	back.Path, back.Words = "/kasus/"+string(t.c.ID)+"/formulir/"+string(r.Sheet), t.staff[r.To].Name
	switch r.Outcome {
	case forms.RequestWithdrawn:
		return nil
	case forms.RequestSigned, forms.RequestDeclined:
		back.Kind, back.Since, back.Until = "section "+r.Outcome, r.Ended, r.Ended.Add(week)
		return []Wait{back}
	}
	back.Kind = SectionStuck
	her, helps := casework.First(t.helping(r.As), func(m access.TeamMember) bool { return m.User == r.To })
	if !helps {
		return []Wait{back}
	}
	ask := Wait{Errand: about, For: For{Users: []casework.UserID{r.To}, May: access.Assist}, Until: her.Until}
	ask.Kind, ask.Words, ask.Path = ToFillSection, t.staff[r.By].Name, "/dampingan/"+string(t.c.ID)+"/bagian/"+string(r.ID)
	ask.Due = r.Due.Plus(1).In(zone).Add(-time.Minute)
	if back.From = ask.Due; !her.Until.IsZero() && her.Until.Before(back.From) {
		back.From = her.Until
	}
	return []Wait{ask, back}
}

// rounds are the medicines of a case. Their doses come back each day without a row being written, so
// they are worked out when somebody asks. Only those who keep the list hear of them: to other readers
// of the case an errand would tell of a medicine that they may not see.
type rounds struct {
	care.Medication
	about  Errand
	here   casework.BalaiCode
	lead   casework.UserID
	groups []casework.Secrecy // of the case; a nurse may lack the grant
	house  access.Workplace   // if it has staff
	team   []access.TeamMember
	nurses []casework.UserID
	grants []access.Grant // of the nurses, if the case needs one
}

// keepers returns all who may be waited for.
func (r *rounds) keepers() (all []casework.UserID) {
	if r == nil {
		return nil
	}
	all = slices.Clone(r.nurses)
	if r.lead != "" {
		all = append(all, r.lead)
	}
	return all
}

// waitsFor returns what waits for a user at now: for the nurses, and for the lead where none of them may come.
func (r *rounds) waitsFor(user casework.UserID, now time.Time) (list []Wait) {
	if r == nil {
		return nil
	}
	w := Wait{Errand: r.about, For: For{Users: []casework.UserID{user}, May: access.Assist}}
	onlyLate, page := false, "/dampingan/"+string(w.Case)
	switch {
	case user == r.lead:
		onlyLate, page = r.hasNurse(now), "/kasus/"+string(w.Case)+"/layanan"
		if !onlyLate {
			list = r.ofUnseen(now)
		}
		onlyLate = onlyLate && !r.isNurse(user, now)
	case !r.isNurse(user, now):
		return nil
	}
	if onlyLate && len(r.groups) == 0 {
		return nil
	}
	w.Path = page + "#obat"
	if brought := r.Brought(r.here, casework.DayOf(now.In(r.Zone))); len(brought) > 0 {
		check := w
		check.Kind, check.Due, check.Path = ToCheckMedicines, check.Since.Add(within), strings.TrimSuffix(page, "/layanan")+"/obat"
		list = append(list, check)
	}
	for _, open := range r.Open(now) {
		w.Kind, w.At, w.Since, w.Due = ToGiveDose, open.At, open.At, open.At.Add(care.DoseLeeway)
		if !onlyLate || now.After(w.Due) {
			list = append(list, w)
		}
	}
	return list
}

// addTeamWork adds what waits for the colleagues of an open case. since is when it came to this balai.
func (r *reader) addTeamWork(t *entry, c casework.Case, since time.Time) error {
	today := casework.DayOf(r.cfg.Clock().In(r.cfg.Zone))
	m, err := caseload.MedicationOf(r.tx, c, r.cfg.Balai, r.cfg.Zone, today.Plus(-1), today)
	if err != nil {
		return err
	}
	requests, err := stored.Rows[forms.Request](r.tx, table.SectionRequests, c.ID)
	if err != nil || len(requests)+len(m.Lines) == 0 {
		return err
	}
	team := caseTeam{c: c, staff: r.staff}
	if team.members, err = stored.Rows[access.TeamMember](r.tx, table.Teams, c.ID); err != nil {
		return err
	}
	t.followsStaff = true
	if len(m.Lines) > 0 && !m.Gone {
		about := Errand{Case: c.ID, Number: c.Number, Since: since}
		t.rounds = &rounds{Medication: m, about: about, here: r.cfg.Balai, lead: c.Lead, groups: c.Groups()}
		if err := r.addNurses(t.rounds, c); err != nil {
			return err
		}
	}
	for _, q := range requests {
		newer := func(o forms.Request) bool {
			return o.Sheet == q.Sheet && o.Section == q.Section && !q.IsOpen() && (o.IsOpen() || o.At.After(q.At))
		}
		var sheet forms.Sheet
		if _, err := r.tx.Get(table.FormSheets, string(c.ID), string(q.Sheet), &sheet); err != nil {
			return err
		}
		if sheet.TakesRequests(c) && !slices.ContainsFunc(requests, newer) {
			t.waits = append(t.waits, ofSectionRequest(q, team, r.cfg.Zone)...)
		}
	}
	return nil
}
