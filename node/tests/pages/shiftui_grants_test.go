package pages_test

import (
	"encoding/json"
	"net/http"
	"reflect"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/directory"
	"serasi/node/tests/webtest"
	"serasi/node/web/care/shiftui"
)

var (
	head, lead = webtest.Head, webtest.Ani
	nurse      = webtest.Actor(0xb1, "Yanti", staffing.Nurse)
	carer      = webtest.Actor(0xb2, "Painem", staffing.Carer)

	newYear = time.Date(2027, 1, 1, 0, 0, 0, 0, webtest.WIB)
)

const toRenew = string(expiry.Grant)

// A dormitory has a nurse, and a carer who gives no doses.
type dormitory struct {
	*webtest.World
	shifts *shift.Service
	house  care.Dormitory
	taken  int // beds
}

func newDormitory(t *testing.T) *dormitory {
	d := &dormitory{}
	d.World = webtest.NewStrict(t, head, func(c *webtest.Config) {
		d.shifts = shift.New(c.Cases.Base(), c.Cases, nil)
		c.Sections = append(c.Sections, shiftui.Pages(shiftui.Deps{Shifts: d.shifts, Cases: c.Cases, Accounts: c.People, Tasks: c.Tasks}))
	})
	for _, a := range []domain.Actor{head, nurse, carer} {
		d.Put(table.Users, domain.NodeOwner, string(a.User), domain.User{ID: a.User, Name: a.Name, Roles: a.Roles})
	}
	d.Put(table.Settings, domain.NodeOwner, caseload.ProfileRow, directory.Profile{Phone: "0271 714458"})
	var err error
	d.house, err = d.Cases.Care().PutDormitory(t.Context(), head, 0, care.Dormitory{
		Name: "Cempaka", Beds: []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}},
	})
	d.OK(err)
	d.assign(nurse, false)
	d.assign(carer, false)
	return d
}

func (d *dormitory) assign(who domain.Actor, givesDoses bool) {
	staff := []access.Assignee{{User: who.User, As: who.Roles[0], GivesDoses: givesDoses}}
	_, err := d.Accounts.AssignStaff(d.T.Context(), head, d.house.ID, access.NewAssignments{Staff: staff})
	d.OK(err)
}

func (d *dormitory) grant(who domain.Actor, until time.Time) string {
	in := access.NewGrant{User: who.User, Group: domain.SecretHIV, Until: until, Why: "bertugas di asrama"}
	g, err := d.Accounts.Grant(d.T.Context(), head, in)
	d.OK(err)
	return g.ID
}

func (d *dormitory) admit(name, medicine string, groups ...domain.ConfidentialityGroup) domain.Case {
	ctx, c := d.T.Context(), d.OpenCase(domain.NotUrgent, webtest.Named(name))
	_, err := d.Cases.Edit(ctx, lead, c.ID, c.Version, domain.Patch{Confidentiality: &groups})
	d.OK(err)
	_, err = d.Cases.Care().Admit(ctx, lead, c.ID, care.Admission{Bed: d.house.Beds[d.taken].ID, From: d.Base.Today()})
	d.OK(err)
	d.taken++
	if medicine != "" {
		order := care.Prescription{Name: medicine, Dose: "1 tablet", Prescriber: "dr. Laksmi", Times: []string{"07:00"}}
		_, err = medicines.Over(d.Cases).Add(ctx, lead, c.ID, medicines.NewPrescription{Prescription: order})
		d.OK(err)
	}
	return c
}

// withGrants does what signing in does.
func (d *dormitory) withGrants(who domain.Actor) domain.Actor {
	d.OK(d.Store.View(func(tx domain.Tx) (err error) {
		who.Grants, err = access.GroupsGranted(tx, who.User, d.Now)
		return err
	}))
	return who
}

func (d *dormitory) shiftOf(who domain.Actor) shift.DormitoryShift {
	h, err := d.shifts.Dormitory(d.T.Context(), d.withGrants(who), d.house.ID, shift.Query{})
	d.OK(err)
	return h
}

func (d *dormitory) wantTasks(who domain.Actor, kind string, want int) []todo.TaskItem {
	d.T.Helper()
	page, err := d.TaskIndex.TaskItems(d.T.Context(), d.withGrants(who), tasklist.TaskQuery{Kind: kind})
	d.OK(err)
	if len(page.Items) != want || page.Partial {
		d.T.Fatalf("on %s, %s has %+v, want %d of the kind %q", d.Now, who.Name, page, want, kind)
	}
	return page.Items
}

func (d *dormitory) allTasks(who domain.Actor) string {
	day, err := d.TaskIndex.Day(d.T.Context(), d.withGrants(who))
	d.OK(err)
	text, err := json.Marshal(day)
	d.OK(err)
	return string(text)
}

func (d *dormitory) renew(ids ...string) webtest.Answer {
	d.Become(head)
	fields := d.Get(expiry.RenewGrantsPath).Filled(d.T, "until.d", "1", "until.m", "12", "until.y", "2027")
	fields["grants"] = ids
	return d.Do(d.Request(expiry.RenewGrantsPath, fields))
}

func TestEverybodyIsToldOnTheDayThatAGrantEnds(t *testing.T) {
	d := newDormitory(t)
	grants := []string{d.grant(nurse, newYear), d.grant(carer, newYear)}
	d.admit("Kasmin", "Fenitoin 100 mg")
	hidden := d.admit("Paimin", "Fenitoin 100 mg", domain.SecretHIV)
	d.admit("Sumini", "Fenitoin 100 mg", domain.SecretHIV)
	wantAllWell := func() {
		t.Helper()
		if h := d.shiftOf(nurse); len(h.Residents) != 3 || h.GrantNotice != nil {
			t.Errorf("the nurse has %d residents and the notice %+v", len(h.Residents), h.GrantNotice)
		}
		d.wantTasks(nurse, tasklist.GrantEnded, 0)
		d.wantTasks(lead, tasklist.HiddenFromStaff, 0)
		d.wantTasks(head, tasklist.NoDoseGiver, 0)
	}
	d.Now = newYear.Add(-time.Second)
	wantAllWell()

	d.Now = newYear
	d.wantTasks(nurse, tasklist.GrantEnded, 1)
	if task := d.wantTasks(lead, tasklist.HiddenFromStaff, 2)[0]; task.Name == "" || task.Words != "Painem, Yanti" {
		t.Errorf("the lead is told %+v", task)
	}
	if task := d.wantTasks(head, tasklist.NoDoseGiver, 1)[0]; task.Urgency != domain.Within24h || task.Form != "/izin" {
		t.Errorf("the head is told %+v", task)
	}
	for _, secret := range []string{"Paimin", hidden.Number, string(hidden.ID)} {
		if strings.Contains(d.allTasks(head)+d.allTasks(nurse), secret) {
			t.Errorf("somebody without a grant is told %s", secret)
		}
	}
	d.Become(nurse)
	for _, part := range []string{"", "/obat", "/catatan", "/cetak", "/kartu-obat"} {
		page := d.Get("/wisma/" + string(d.house.ID) + part)
		d.See(page, "Izin Anda sudah berakhir", "31 Desember 2026", "Telepon kepala balai, Kepala", "0271 714458", "Kasmin")
		d.SeeNone(page, "Paimin", "HIV")
	}

	d.See(d.renew(grants...), "Izin sudah diperpanjang")
	wantAllWell()
	d.wantTasks(head, toRenew, 0)
}

func TestTheNoticeIsTheSameWhetherOrNotAnybodyIsHidden(t *testing.T) {
	empty, full := newDormitory(t), newDormitory(t)
	full.admit("Paimin", "Fenitoin 100 mg", domain.SecretHIV)
	for _, d := range []*dormitory{empty, full} {
		d.grant(nurse, newYear)
		d.Now = newYear
		d.Become(nurse)
		d.See(d.Get("/wisma/"+string(d.house.ID)+"/obat"), "Izin Anda sudah berakhir")
	}
	if !reflect.DeepEqual(empty.shiftOf(nurse), full.shiftOf(nurse)) || empty.allTasks(nurse) != full.allTasks(nurse) {
		t.Error("the nurse can tell that somebody is hidden")
	}
}

func TestTheLeadHearsOfAResidentWhoLeavesOnlyTheRollCall(t *testing.T) {
	d := newDormitory(t)
	d.admit("Paimin", "", domain.SecretHIV)
	d.wantTasks(lead, tasklist.HiddenFromStaff, 0)
	d.grant(nurse, newYear.AddDate(0, 6, 0))
	d.grant(carer, newYear)
	d.Now = newYear
	task := d.wantTasks(lead, tasklist.HiddenFromStaff, 1)[0]
	d.wantTasks(head, tasklist.NoDoseGiver, 0)
	d.OK(d.TaskIndex.Acknowledge(t.Context(), lead, task.Key))
	d.wantTasks(lead, tasklist.HiddenFromStaff, 0)
}

func TestTheHeadIsAskedUntilSomebodyMayGiveEveryDose(t *testing.T) {
	d := newDormitory(t)
	d.admit("Kasmin", "Fenitoin 100 mg")
	for _, who := range []domain.Actor{nurse, carer} {
		d.OK(d.Accounts.EndAssignment(t.Context(), head, d.house.ID, who.User))
		if task := d.wantTasks(head, tasklist.NoDoseGiver, 1)[0]; task.Form != "/penugasan/"+string(d.house.ID) {
			t.Errorf("the task leads to %s", task.Form)
		}
	}
	d.assign(carer, true)
	d.wantTasks(head, tasklist.NoDoseGiver, 0)

	d.admit("Paimin", "Dolutegravir 50 mg") // only the medicine is confidential
	d.wantTasks(head, tasklist.NoDoseGiver, 1)
	d.grant(carer, newYear)
	d.wantTasks(head, tasklist.NoDoseGiver, 0)
	d.Now = newYear
	d.wantTasks(head, tasklist.NoDoseGiver, 1)
	d.wantTasks(lead, tasklist.HiddenFromStaff, 1)
}

func TestTheHeadDecidesAboutEachGrant(t *testing.T) {
	d := newDormitory(t)
	ofNurse, ofCarer := d.grant(nurse, newYear), d.grant(carer, newYear)
	d.Now = newYear.AddDate(0, 0, -10)
	if task := d.wantTasks(head, toRenew, 1)[0]; task.Count != 2 {
		t.Errorf("the task is about %d grants", task.Count)
	}
	d.See(d.Get("/masa-berlaku"), "Yanti", "Painem", "segera berakhir")
	if answer := d.renew(); answer.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("nothing ticked: %d", answer.StatusCode)
	}
	d.renew(ofNurse)

	d.Now = newYear.AddDate(0, 6, 0)
	if d.wantTasks(head, toRenew, 1)[0].Count != 1 || d.shiftOf(carer).GrantNotice == nil {
		t.Error("a grant about which nobody decided was forgotten")
	}
	d.Post(expiry.RenewGrantsPath, "grants", ofCarer, "buat", "biarkan")
	d.wantTasks(head, toRenew, 0)
	if d.shiftOf(carer).GrantNotice != nil || len(d.withGrants(carer).Grants) > 0 {
		t.Error("the carer still has the notice or the grant")
	}
}

func TestTheLeadIsRemindedOfWhatEndsInACase(t *testing.T) {
	d := newDormitory(t)
	c := d.admit("Kasmin", "")
	extendTo := func(end time.Time) {
		_, err := d.Accounts.AddMember(t.Context(), head, c.ID, access.NewTeamMember{User: nurse.User, As: "perawat", Until: end})
		d.OK(err)
		consent := domain.Consent{Scope: "photo", Purpose: "layanan", GivenBy: "person", How: "spoken", Until: end}
		_, err = d.Cases.AddConsent(t.Context(), lead, c.ID, consent)
		d.OK(err)
	}
	want := func(n int) {
		t.Helper()
		d.wantTasks(lead, string(expiry.Consent), n)
		d.wantTasks(lead, string(expiry.TeamPlace), n)
	}
	extendTo(newYear)
	want(0)
	d.Now = newYear.AddDate(0, -1, 0)
	want(1)
	d.Become(lead)
	d.See(d.Get("/"), "sampai 31 Desember 2026")
	extendTo(newYear.AddDate(0, 6, 0))
	want(0)
}
