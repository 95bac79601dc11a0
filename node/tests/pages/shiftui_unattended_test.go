package pages_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
)

var onDuty = webtest.Actor(0xb3, "Wahyu", domain.Worker)

// A night has a resident whose self-harm the nurse has just reported, and a worker on duty who does not lead the case.
type night struct {
	*dormitory
	resident domain.Case
	incident string
}

func newNight(t *testing.T, groups ...domain.ConfidentialityGroup) *night {
	n := &night{dormitory: newDormitory(t)}
	n.hire(onDuty, webtest.Supervisor)
	n.Put(table.Settings, domain.NodeOwner, "duty", access.Duty{Users: []domain.UserID{onDuty.User}})
	n.grant(nurse, newYear)
	n.resident = n.admit("Paimin", "", groups...)
	n.report()
	return n
}

func (d *dormitory) hire(staff ...domain.Actor) {
	for _, a := range staff {
		d.Put(table.Users, domain.NodeOwner, string(a.User), domain.User{ID: a.User, Name: a.Name, Roles: a.Roles, Unit: a.Unit})
	}
}

func (n *night) report() {
	in := caseload.IncidentReport{Event: "menyakiti diri", Account: "melukai lengannya"}
	incident, err := n.Cases.ReportIncident(n.T.Context(), n.withGrants(nurse), n.resident.ID, in)
	n.OK(err)
	n.incident = incident.ID
}

func (n *night) wait(minutes time.Duration) { n.Now = n.Now.Add(minutes * time.Minute) }

func (n *night) confirmReading(who domain.Actor) {
	view, err := n.Cases.Danger(n.T.Context(), n.withGrants(who), n.resident.ID, domain.Indonesian)
	n.OK(err)
	n.OK(n.Cases.KnowDanger(n.T.Context(), n.withGrants(who), n.resident.ID, []string{view.Mark.Signs[0].ID}))
}

func TestAHiddenDangerReachesTheHeadAndWhoeverIsOnDutyAfter15Minutes(t *testing.T) {
	n := newNight(t, domain.SecretHIV)
	n.wait(14)
	n.wantTasks(head, tasklist.DangerUnattended, 0)
	n.wantTasks(onDuty, tasklist.DangerUnattended, 0)

	n.wait(1)
	for _, who := range []domain.Actor{head, onDuty} {
		task := n.wantTasks(who, tasklist.DangerUnattended, 1)[0]
		if task.Urgency != domain.Within24h || task.Words != "Ani Pekerja" {
			t.Errorf("%s is told %+v", who.Name, task)
		}
		text, err := json.Marshal(task)
		n.OK(err)
		for _, secret := range []string{"Paimin", "P.", n.resident.Number, string(n.resident.ID), "HIV", "harm"} {
			if strings.Contains(string(text), secret) {
				t.Errorf("the task of %s holds %q", who.Name, secret)
			}
		}
		marks, err := n.TaskIndex.UrgentMarks(t.Context(), who)
		n.OK(err)
		repeats, err := n.TaskIndex.EmergencyWaits(t.Context(), who)
		n.OK(err)
		if len(marks) != 1 || !repeats {
			t.Errorf("%s gets %d alerts, repeated: %t", who.Name, len(marks), repeats)
		}
		n.Become(who)
		page := n.Get("/")
		n.See(page, "Ada PM berisiko tinggi yang belum ditangani", "Telepon Ani Pekerja sekarang")
		n.SeeNone(page, "Paimin", "HIV")
	}
	n.Become(head)
	n.See(n.Get("/"), "berikan izin kasus rahasia", `href="/izin`)
	for _, who := range []domain.Actor{lead, carer, webtest.Supervisor} {
		n.wantTasks(who, tasklist.DangerUnattended, 0)
	}
}

func TestAFollowUpEndsTheCallAboutAHiddenDanger(t *testing.T) {
	for name, followUp := range map[string]func(*night){
		"the lead records it": func(n *night) {
			_, err := n.Cases.HandleIncident(n.T.Context(), lead, n.resident.ID, n.incident, caseload.IncidentHandling{Done: "didampingi"})
			n.OK(err)
		},
		"the lead confirms reading": func(n *night) { n.confirmReading(lead) },
		"the head takes the grant and reads it": func(n *night) {
			n.grant(head, newYear)
			n.wantTasks(head, tasklist.DangerUnattended, 0)
			n.wantTasks(head, tasklist.InDanger, 1)
			n.wantTasks(onDuty, tasklist.DangerUnattended, 1)
			n.confirmReading(head)
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNight(t, domain.SecretHIV)
			n.wait(20)
			n.confirmReading(nurse)
			n.wantTasks(onDuty, tasklist.DangerUnattended, 1)
			followUp(n)
			n.wantTasks(onDuty, tasklist.DangerUnattended, 0)
			n.wantTasks(head, tasklist.DangerUnattended, 0)
		})
	}
}

func TestTheCallReturnsAfterAnHourAndForANewDanger(t *testing.T) {
	n := newNight(t, domain.SecretHIV)
	phone := func() {
		t.Helper()
		n.OK(n.TaskIndex.Acknowledge(t.Context(), head, n.wantTasks(head, tasklist.DangerUnattended, 1)[0].Key))
		n.wantTasks(head, tasklist.DangerUnattended, 0)
	}
	n.wait(15)
	phone()
	n.wantTasks(onDuty, tasklist.DangerUnattended, 1)
	n.wait(60)
	phone()

	n.resident = n.admit("Sumini", "", domain.SecretHIV)
	n.report()
	n.wait(15)
	phone() // one task for both, which does not count them
}

func TestWithoutALeadTheCallGoesToWhoeverCanSeeTheDanger(t *testing.T) {
	n := newNight(t, domain.SecretHIV)
	n.Put(table.Users, domain.NodeOwner, string(lead.User), domain.User{ID: lead.User, Name: lead.Name, Roles: lead.Roles, Disabled: true})
	n.wait(15)
	wantToPhone := func(who domain.Actor, want string) {
		t.Helper()
		if got := n.wantTasks(who, tasklist.DangerUnattended, 1)[0].Words; got != want {
			t.Errorf("%s is to phone %q, want %q", who.Name, got, want)
		}
	}
	wantToPhone(onDuty, head.Name)
	wantToPhone(head, "")
	n.grant(webtest.Supervisor, newYear)
	wantToPhone(onDuty, webtest.Supervisor.Name)
	wantToPhone(head, webtest.Supervisor.Name)
}

func TestADangerInAConfidentialSectionOfAnOrdinaryCaseIsCalledToo(t *testing.T) {
	d := newDormitory(t)
	c, label := d.admit("Paimin", ""), domain.Label{ID: "x", EN: "x"}
	threat := forms.DangerRule{Kind: danger.Threat, Is: []string{forms.Yes}}
	question := forms.Field{Key: "q", Label: label, Kind: forms.FieldYesNo, Danger: []forms.DangerRule{threat}}
	section := forms.Section{
		Key: "s", Title: label, Class: domain.Secret, Confidentiality: domain.SecretHIV, Fields: []forms.Field{question},
	}
	form := forms.Form{Code: "X", From: "2020-01-01", Title: label, Sections: []forms.Section{section}}
	_, err := d.Cases.Forms().PutForm(t.Context(), head, form)
	d.OK(err)
	sheet, err := d.Cases.Forms().Begin(t.Context(), lead, c.ID, "X")
	d.OK(err)
	answer := map[string][]string{"q": {forms.Yes}}
	d.OK(d.Cases.Drafts().Save(t.Context(), lead, caseload.SectionDraft(string(sheet.ID), "s"), c.ID, answer))

	d.Now = d.Now.Add(15 * time.Minute)
	d.wantTasks(head, tasklist.InDanger, 0)
	if task := d.wantTasks(head, tasklist.DangerUnattended, 1)[0]; task.Case != "" || task.AtRisk {
		t.Errorf("the head is told %+v", task)
	}
}

func TestAnOrdinaryDangerIsShownAndNeedsNoCall(t *testing.T) {
	n := newNight(t)
	n.wait(60)
	for _, who := range []domain.Actor{head, onDuty} {
		n.wantTasks(who, tasklist.InDanger, 1)
		n.wantTasks(who, tasklist.DangerUnattended, 0)
	}
}
