package caseload_test

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/tests/tasktest"
)

// careTeam is one case with every profession in its team, behind the real permission table.
type careTeam struct {
	*desk
	accounts  *access.Accounts
	taskIndex *tasklist.Index
	c         domain.Case
	staff     map[domain.Role]domain.Actor
}

var (
	assistants = []domain.Role{staffing.Psychologist, staffing.Nurse, staffing.Therapist, staffing.Carer, staffing.Instructor,
		staffing.Companion}
	teamAdmin = domain.Actor{User: "admin", Roles: []domain.Role{domain.AdminIT}}
	teamHead  = domain.Actor{User: "head", Roles: []domain.Role{domain.Head}}
)

// surely returns v, for steps that only set a test up.
func surely[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newCareTeam(t testing.TB) *careTeam {
	w := &careTeam{desk: newDesk(t, "SRK", wib), staff: map[domain.Role]domain.Actor{}}
	w.conf.Authorizer, w.conf.Trail = access.Authorizer{Clock: w.now}, access.AuditTrail{Clock: w.now}
	w.Cases = surely(caseload.New(w.conf))
	w.taskIndex = tasktest.IndexOver(w.Cases)
	w.store.KeepHistory()
	w.accounts = surely(access.New(access.Config{Store: w.store, Clock: w.now, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}}))
	for i, role := range append([]domain.Role{domain.Worker, domain.AdminIT}, assistants...) {
		in := access.NewUser{Login: fmt.Sprint("user", i), Name: "Uji", Roles: []domain.Role{role}, Password: "kuda laut makan pisang"}
		w.staff[role] = surely(w.accounts.Actor(surely(w.accounts.Create(ctx, teamAdmin, in)).ID, "web"))
	}
	var err error
	w.c, _, _, err = w.Open(ctx, w.staff[domain.Worker], domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Need: "#need",
		Claims: []domain.IdentityDetail{named("Siti Aminah"), {Kind: domain.DetailAddress, Value: "#address", Standing: domain.Stated}},
	})
	ok(t, err)
	for _, role := range assistants {
		surely(w.accounts.AddMember(ctx, teamHead, w.c.ID, access.NewTeamMember{User: w.staff[role].User, As: string(role)}))
	}
	f3 := surely(w.Forms().Begin(ctx, w.staff[domain.Worker], w.c.ID, "F3"))
	for section, field := range map[string]string{"biologis": "riwayat", "psikologis": "trauma", "sosial": "ekonomi"} {
		surely(w.Forms().Save(ctx, w.staff[domain.Worker], w.c.ID, f3.ID, section, 0, forms.Values{field: {"#" + section}}))
	}
	return w
}

// marksFor returns the texts that begin with # in the brief of somebody.
func (w *careTeam) marksFor(by domain.Actor) string {
	brief := surely(json.Marshal(surely(w.Assistance().Brief(ctx, by, w.c.ID, domain.English, ""))))
	marks := regexp.MustCompile(`#\w+`).FindAllString(string(brief), -1)
	slices.Sort(marks)
	return strings.Join(slices.Compact(marks), " ")
}

func (w *careTeam) change(t *testing.T, edit func(*domain.Case)) {
	edit(&w.c)
	ok(t, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Cases, string(w.c.ID), string(w.c.ID), w.c) }))
}

func (w *careTeam) notes() []domain.Note {
	return surely(w.Notes(ctx, w.staff[domain.Worker], w.c.ID, "", 0)).Items
}

func TestEachProfessionSeesOnlyWhatItNeeds(t *testing.T) {
	w := newCareTeam(t)
	lead := w.staff[domain.Worker]
	surely(w.AddNote(ctx, lead, w.c.ID, domain.Note{Kind: "progress", Text: "#worker", Profession: "perawat"}))
	surely(w.AddNote(ctx, lead, w.c.ID, domain.Note{Kind: "progress", Text: "#message", For: w.staff[staffing.Carer].User}))
	goal := aGoal()
	goal.Component, goal.Aim, goal.Problem = "K5", "#aim", "#problem"
	plan := surely(w.Care().PutGoal(ctx, lead, w.c.ID, 0, goal))
	plan = surely(w.Care().EditPlan(ctx, lead, w.c.ID, plan.Version, care.PlanHead{WithPerson: true}))
	surely(w.Care().ApprovePlan(ctx, teamHead, w.c.ID, plan.Version))
	for _, role := range assistants {
		surely(w.Assistance().AddNote(ctx, w.staff[role], w.c.ID, caseload.OwnNote{Text: "#" + string(role)}))
	}
	for role, want := range map[domain.Role]string{
		staffing.Psychologist: "#need #psikolog #psikologis",
		staffing.Nurse:        "#biologis #need #pengasuh #perawat",
		staffing.Therapist:    "#need #terapis",
		staffing.Carer:        "#message #pengasuh",
		staffing.Instructor:   "#aim #instruktur",
		staffing.Companion:    "#address #pendamping",
	} {
		if got := w.marksFor(w.staff[role]); got != want {
			t.Errorf("the %s sees %q, want %q", role, got, want)
		}
		_, err := w.Get(ctx, w.staff[role], w.c.ID)
		kind(t, err, domain.Forbidden)
	}
	if n := len(w.notes()); n != 8 {
		t.Errorf("the social worker reads %d notes, want all 8", n)
	}
}

func TestAnAdminWidensNoViewByChangingRoles(t *testing.T) {
	w := newCareTeam(t)
	user := w.staff[staffing.Instructor].User
	_, err := w.accounts.AddMember(ctx, teamHead, w.c.ID, access.NewTeamMember{User: user, As: "perawat"})
	kind(t, err, domain.Invalid)
	for i, role := range []domain.Role{staffing.Nurse, domain.Worker} {
		surely(w.accounts.Change(ctx, teamAdmin, user, uint64(i+1), access.UserPatch{Roles: &[]domain.Role{role}}))
		by := surely(w.accounts.Actor(user, "web"))
		if got := w.marksFor(by); got != "" {
			t.Errorf("turned into a %s, the instructor sees %q", role, got)
		}
		_, err := w.Get(ctx, by, w.c.ID)
		kind(t, err, domain.Forbidden)
	}
}

func TestTheNarrowViewEnds(t *testing.T) {
	for name, change := range map[string]func(*domain.Case){
		"secret":      func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} },
		"closed":      func(c *domain.Case) { c.State = domain.Closed },
		"handed over": func(c *domain.Case) { c.State = domain.HandedOver },
		"out of team": nil,
	} {
		w := newCareTeam(t)
		nurse := w.staff[staffing.Nurse]
		if change == nil {
			ok(t, w.accounts.DropMember(ctx, teamHead, w.c.ID, nurse.User))
		} else {
			w.change(t, change)
		}
		_, err := w.Assistance().Brief(ctx, nurse, w.c.ID, domain.English, "")
		want := domain.Forbidden
		if name == "secret" {
			want = domain.NotFound
		}
		kind(t, err, want)
		_, err = w.Assistance().AddNote(ctx, nurse, w.c.ID, caseload.OwnNote{Text: "x"})
		if people := surely(w.Assistance().People(ctx, nurse)); err == nil || len(people) > 0 {
			t.Errorf("%s: a note: %v; listed: %v", name, err, people)
		}
	}
}

func TestAMessageIsATaskOfTheWorkerAlone(t *testing.T) {
	w := newCareTeam(t)
	a, carer := w.Assistance(), w.staff[staffing.Carer]
	w.change(t, func(c *domain.Case) { c.Lead = "" }) // it must reach whoever leads the case next
	note := surely(a.AddNote(ctx, carer, w.c.ID, caseload.OwnNote{TellWorker: true, Text: "Minta bertemu"}))
	w.change(t, func(c *domain.Case) { c.Lead = w.staff[domain.Worker].User })
	kind(t, a.FinishTask(ctx, carer, w.c.ID, care.ID(note.ID)), domain.NotFound)
	ok(t, a.FinishTask(ctx, w.staff[domain.Worker], w.c.ID, care.ID(note.ID)))
	_, err := a.AddNote(ctx, w.staff[staffing.Nurse], w.c.ID, caseload.OwnNote{Text: "x", Corrects: note.ID})
	kind(t, err, domain.Forbidden)
}

// sealVisit does what the script of a telephone does.
func sealVisit(rule caseload.OfflineRule, by domain.Actor, plain []byte) string {
	node := surely(ecdh.P256().NewPublicKey(surely(base64.StdEncoding.DecodeString(rule.Key))))
	pair := surely(ecdh.P256().GenerateKey(rand.Reader))
	point := pair.PublicKey().Bytes()
	key := surely(hkdf.Key(sha256.New, surely(pair.ECDH(node)), point, "serasi visit 1", 32))
	aead := surely(cipher.NewGCM(surely(aes.NewCipher(key))))
	return base64.StdEncoding.EncodeToString(aead.Seal(point, make([]byte, 12), plain, []byte(by.User)))
}

func visitTo(who string, at time.Time) []byte {
	return surely(json.Marshal(map[string]any{"who": who, "at": at, "text": "Atap bocor"}))
}

func TestASealedVisitIsTakenOnceAndNeverLost(t *testing.T) {
	w := newCareTeam(t)
	a, by := w.Assistance(), w.staff[staffing.Companion]
	rule := surely(a.AllowOffline(ctx, teamHead, true))
	if surely(a.AllowOffline(ctx, teamHead, false)).Key != "" { // what telephones hold must still arrive
		t.Error("the key is given out although the balai forbids it")
	}
	for plain, filed := range map[string]bool{
		string(visitTo(" siti  aminah", start)):                                            false, // it may be a namesake
		string(visitTo(w.c.Number, start)):                                                 true,
		strings.Replace(string(visitTo(w.c.Number, start)), "{", `{"unfinished":true,`, 1): false,

		string(visitTo("Siti", start)):                       false,
		string(visitTo(w.c.Number, start.AddDate(1, 0, 0))):  false,
		string(visitTo(w.c.Number, start.AddDate(-9, 0, 0))): false,
	} {
		sealed := sealVisit(rule, by, []byte(plain))
		_, err := a.ReceiveVisit(ctx, w.staff[staffing.Nurse], sealed)
		kind(t, err, domain.Invalid)
		var tabs sync.WaitGroup
		for range 3 {
			tabs.Go(func() {
				if receipt, err := a.ReceiveVisit(ctx, by, sealed); err != nil || receipt.Filed != filed {
					t.Errorf("%s: %+v, %v", plain, receipt, err)
				}
			})
		}
		tabs.Wait()
	}
	if notes, drafts := len(w.notes()), len(surely(w.Drafts().List(ctx, by))); notes != 1 || drafts != 5 {
		t.Errorf("%d notes and %d drafts, want 1 and 5", notes, drafts)
	}
}

func TestALateVisitIsNotLost(t *testing.T) {
	w := newCareTeam(t)
	ok(t, w.Rebuild(ctx, nil))
	a, by, lead := w.Assistance(), w.staff[staffing.Companion], w.staff[domain.Worker]
	rule := surely(a.AllowOffline(ctx, teamHead, true))
	w.change(t, func(c *domain.Case) { c.State, c.Ended = domain.Closed, start })
	w.at(start.AddDate(0, 0, 3))
	filed := func(who string, at time.Time) bool {
		return surely(a.ReceiveVisit(ctx, by, sealVisit(rule, by, visitTo(who, at)))).Filed
	}
	if !filed(w.c.Number, start) || filed(w.c.Number, w.now()) || filed("siti aminah", start) || filed("Karto", start) {
		t.Error("a closed case must take the visit from before its end, and no other")
	}
	w.at(start.AddDate(0, 2, 0))
	surely(w.Drafts().Sweep(ctx))
	ok(t, a.PassVisit(ctx, teamHead, surely(a.OverdueVisits(ctx, teamHead))[0].ID, lead.User))
	kept, passed := surely(w.Drafts().List(ctx, by)), surely(w.Drafts().List(ctx, lead))
	if len(kept) != 2 || len(passed) != 1 || surely(w.Drafts().Get(ctx, by, kept[0].Form, "")).Fields == nil {
		t.Errorf("after two months the writer has %v, and the worker %v", kept, passed)
	}
	surely(feature.TableHooksOf(w.Cases).Erase(ctx, w.store, []domain.CaseID{w.c.ID}, nil))
	if w.store.Count(table.Drafts) != 1 || !w.store.Holds(table.Drafts, "Karto") {
		t.Error("an erasure must take the visits by number and by name, and no other")
	}
}

func TestTheTeamKnowsWhoHasComeBack(t *testing.T) {
	w := newCareTeam(t)
	nurse := w.staff[staffing.Nurse]
	w.change(t, func(c *domain.Case) { c.State, c.Ended = domain.Closed, start })
	w.at(start.AddDate(0, 1, 0))
	again, _, _, err := w.Open(ctx, w.staff[domain.Worker], domain.Intake{Again: w.c.ID, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
	ok(t, err)
	ok(t, w.store.Update(ctx, func(tx domain.Tx) error { // as an earlier release wrote it, without the index
		return tx.Put(table.Teams, string(again.ID), string(nurse.User), access.TeamMember{User: nurse.User, As: "perawat"})
	}))
	ok(t, w.accounts.IndexOldTeams(ctx))
	for _, want := range []string{"Siti Aminah", "Tidak dikenal"} {
		if people := surely(w.Assistance().People(ctx, nurse)); len(people) != 1 || people[0].Name != want {
			t.Errorf("first episode in %v: the nurse has %+v, want %s", w.c.Confidentiality, people, want)
		}
		w.change(t, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	}
}

func FuzzSealedVisit(f *testing.F) {
	w := newCareTeam(f)
	by, rule := w.staff[staffing.Companion], surely(w.Assistance().AllowOffline(ctx, teamHead, true))
	f.Add(visitTo(w.c.Number, start))
	f.Fuzz(func(t *testing.T, data []byte) {
		for _, sealed := range []string{base64.StdEncoding.EncodeToString(data), sealVisit(rule, by, data)} {
			if _, err := w.Assistance().ReceiveVisit(ctx, by, sealed); err != nil {
				kind(t, err, domain.Invalid)
			}
		}
	})
}
