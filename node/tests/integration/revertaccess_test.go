package integration_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"serasi/node/api/partnerapi"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

var (
	revertDraws     = flag.Int("reverts", 2, "how many draws TestNobodySeesMoreAfterARevert tries")
	firstRevertDraw = flag.Int("first-revert", 1, "the first seed of TestNobodySeesMoreAfterARevert")
)

// A revokingBalai has staff of many roles, cases of every kind, and one of each thing that can be taken away.
type revokingBalai struct {
	*revertedBalai
	draw *rand.Rand

	staff    map[string]domain.UserID // by login; acts change these accounts, and never those of nodetest
	cases    []domain.CaseID          // whose lead, unit, groups and team are drawn
	resident domain.CaseID
	arrival  domain.HandoffID // of somebody who comes after the snapshot
	erased   domain.Case

	house, partnerAccount, partner string
	program                        nodetest.Program
	grants                         []string
}

var (
	drawnWorkers = []string{"worker1", "worker2", "worker3"}
	drawnStaff   = map[string]domain.Role{
		"worker1": domain.Worker, "worker2": domain.Worker, "worker3": domain.Worker, "super1": domain.Supervisor, "super2": domain.Supervisor,
		"head1": domain.Head, "desk1": domain.FrontDesk, "auditor1": domain.Auditor, "nurse1": staffing.Nurse, "psych1": staffing.Psychologist,
	}
)

func drawOne[T any](r *rand.Rand, list []T) T { return list[r.IntN(len(list))] }

func (b *revokingBalai) logins() []string { return slices.Sorted(maps.Keys(b.staff)) }

func newRevokingBalai(t *testing.T, seed int) *revokingBalai {
	b := &revokingBalai{revertedBalai: newRevertedBalai(t), draw: rand.New(rand.NewPCG(uint64(seed), 0)), staff: map[string]domain.UserID{}}
	b.GrantAllToHead()
	for _, login := range slices.Sorted(maps.Keys(drawnStaff)) {
		b.staff[login] = b.Hire(login, drawnStaff[login], "read", "write")
		in := client.NewGrant{User: string(b.staff[login]), Group: "HIV", Until: b.Now().AddDate(0, 1, 0), Why: "mendampingi pengobatan"}
		if !strings.HasSuffix(login, "2") {
			b.grants = append(b.grants, okOf[client.Grant](t)(b.As("head").CreateGrant(t.Context(), in)).ID)
		}
	}
	b.resident, b.erased = openWithFamily(t, b.Balai), b.Open("Zqdihapus", nil)
	for i := range 6 {
		b.cases = append(b.cases, b.openDrawnCase(i%2 == 0))
	}
	var house client.House
	b.Must("head", http.MethodPost, "/houses", client.HousePlan{Name: "Cempaka", Beds: []client.Bed{{Name: "1"}}}, &house)
	b.house = "/workplaces/" + house.ID + "/staff"
	nurses := client.NewAssignments{Staff: []client.Assignee{{User: string(b.staff["nurse1"]), As: "perawat"}}}
	b.Must("head", http.MethodPost, b.house, nurses, nil)
	bed := client.Admission{Bed: house.Beds[0].ID, From: todayAt(b.Balai)}
	b.Must("worker", http.MethodPost, "/cases/"+string(b.resident)+"/stays", bed, nil)
	b.Must("head", http.MethodPut, "/duty", client.Duty{Users: []string{string(b.staff["worker1"]), string(b.staff["desk1"])}}, nil)

	var account client.PartnerAccount
	b.program = b.Connect("Dinsos Contoh", "referrals")
	b.partner = b.program.Partner
	b.Connect("Dinsos Tetap", "referrals") // without any program, the public port has no API
	manager := client.NewPartnerAccount{Login: "endah", Name: "Endah", Role: "manajer"}
	b.Must("head", http.MethodPost, "/partners/"+b.partner+"/accounts", manager, &account)
	b.partnerAccount = account.ID
	return b
}

// openDrawnCase has a worker or a supervisor open a case, which then gets a team.
func (b *revokingBalai) openDrawnCase(isConfidential bool) domain.CaseID {
	in := client.IntakeInput{Urgency: "normal", Basis: "vital interest"}
	if isConfidential {
		in.Secrecy = []string{"HIV"}
	}
	opener := drawOne(b.draw, []string{"worker1", "worker2", "super1", "super2"})
	id := okOf[client.Opened](b.t)(b.As(opener).OpenCase(b.t.Context(), in)).Case.ID
	for login, as := range map[string]string{"worker3": "perawat", "psych1": "psikolog"} {
		b.Must("head", http.MethodPost, "/cases/"+id+"/team", client.NewTeamMember{User: string(b.staff[login]), As: as}, nil)
	}
	return domain.CaseID(id)
}

// openWithFamily opens a case with a father in its intake form, an uncle, a consent and a note.
func openWithFamily(t *testing.T, b *nodetest.Balai) domain.CaseID {
	id, ctx, worker := b.Open("Zqsumirah", nil).ID, t.Context(), b.As("worker")
	sheet := okOf[client.FormSheet](t)(worker.BeginSheet(ctx, string(id), client.BeginSheetInput{Form: forms.Intake}))
	family := client.SaveSectionInput{Values: map[string][]string{"wali": {"Ayah"}}}
	must(t, errOf(worker.SaveSection(ctx, string(id), sheet.ID, "keluarga", 0, family)))
	must(t, errOf(worker.AddSomeone(ctx, string(id), client.SomeoneDetails{Name: "Paman"})))
	b.Consent(id, map[string]any{"scope": "photo", "purpose": "Zqfoto", "how": "written", "givenBy": "person"})
	b.Note(id, "progress", "Zqsalah")
	return id
}

// people are the resident and the person who has arrived, under the id that she has now.
func (b *revokingBalai) people() []domain.CaseID {
	return []domain.CaseID{b.resident, b.Handoff(b.arrival).Case}
}

func (b *revokingBalai) read(login, path string) string {
	return (&revocations{Balai: b.Balai}).read(login, path)
}

// editDrawnCase has the head change one of the cases.
func (b *revokingBalai) editDrawnCase(id domain.CaseID, p domain.Patch) {
	was := okOf[client.Overview](b.t)(b.As("head").GetCase(b.t.Context(), string(id)))
	b.Must("head", http.MethodPatch, "/cases/"+string(id), nodetest.At{Version: was.Case.Version, Body: p}, nil)
}

func (b *revokingBalai) changeAccount(login string, patch client.UserPatch) {
	for _, u := range okOf[client.Page[client.User]](b.t)(b.As("admin").ListUsers(b.t.Context())).Items {
		if u.Login == login {
			b.ByTwo(http.MethodPatch, "/users/"+u.ID, nodetest.At{Version: u.Version, Body: patch}, nil)
		}
	}
}

// A revokingAct takes something away by writing a table. holds is for what the permission table does not decide.
type revokingAct struct {
	name      string
	table     table.Name
	ofAccount bool // it comes last, because a closed account can get no case
	do        func(*revokingBalai)
	holds     func(*revokingBalai) bool
}

// ofPeople makes an act of the lead in the case of the resident, and in that of the person who has arrived.
func ofPeople(name string, t table.Name, do func(b *revokingBalai, path string), part string, shows func(string) bool) revokingAct {
	return revokingAct{
		name: name, table: t,
		do: func(b *revokingBalai) {
			for _, id := range b.people() {
				do(b, "/cases/"+string(id))
			}
		},
		holds: func(b *revokingBalai) bool {
			return !slices.ContainsFunc(b.people(), func(id domain.CaseID) bool { return !shows(b.read("head", "/cases/"+string(id)+part)) })
		},
	}
}

func hasText(text string) func(string) bool {
	return func(answer string) bool { return strings.Contains(answer, text) }
}

// barsContact checks the entry of that name, because a ban on a contact whose name was lost protects nobody.
func barsContact(name string) func(string) bool {
	return func(answer string) bool {
		_, entry, found := strings.Cut(answer, `"name":"`+name+`"`)
		entry, _, _ = strings.Cut(entry, `"name":`)
		return found && strings.Contains(entry, `"barred":true`)
	}
}

// firstID returns the id of the first item of a list whose JSON has a text.
func (b *revokingBalai) firstID(path, text string) string {
	var list struct{ Items, People []map[string]any }
	b.Must("worker", http.MethodGet, path, nil, &list)
	for _, item := range slices.Concat(list.Items, list.People) {
		if strings.Contains(fmt.Sprint(item), text) {
			return fmt.Sprint(item["id"])
		}
	}
	b.t.Fatalf("%s has nothing with %s", path, text)
	return ""
}

var actsOfPeople = []revokingAct{
	ofPeople("a withdrawn consent", table.Consents, func(b *revokingBalai, at string) {
		b.Must("worker", http.MethodPost, at+"/consents/"+b.firstID(at+"/consents", "Zqfoto")+"/withdraw", nil, nil)
	}, "/consents", hasText(`"withdrawn"`)),
	ofPeople("a restriction", table.Limits, func(b *revokingBalai, at string) {
		b.Must("head", http.MethodPut, at+"/restriction", map[string]string{"why": "diminta oleh orangnya"}, nil)
	}, "/restriction", hasText(`"since"`)),
	ofPeople("a ban on contact", table.Circle, func(b *revokingBalai, at string) {
		ban := nodetest.At{Version: 1, Body: client.SomeoneDetails{Name: "Paman", Barred: true}}
		b.Must("worker", http.MethodPut, at+"/people/"+b.firstID(at+"/people", "Paman"), ban, nil)
	}, "/people", barsContact("Paman")),
	ofPeople("a ban in the intake form", table.FormAnswers, func(b *revokingBalai, at string) {
		var sheet client.FormSheet
		b.Must("worker", http.MethodPost, at+"/forms", client.BeginSheetInput{Form: forms.Intake}, &sheet)
		in := client.SaveSectionInput{Values: map[string][]string{"wali": {"Ayah"}, "boleh_dihubungi": {forms.No}}}
		must(b.t, errOf(b.As("worker").SaveSection(b.t.Context(), strings.TrimPrefix(at, "/cases/"), sheet.ID, "keluarga", 1, in)))
	}, "/people", barsContact("Ayah")),
	ofPeople("a refusal to be traced", table.TracingWishes, func(b *revokingBalai, at string) {
		b.Must("worker", http.MethodPost, at+"/tracing/wish", client.TracingWish{Unwilling: true}, nil)
	}, "/tracing", hasText(`"unwilling"`)),
	ofPeople("an entry made in error", table.Retractions, func(b *revokingBalai, at string) {
		in := client.NewRetraction{Entry: b.firstID(at+"/notes", "Zqsalah"), Reason: "wrong-person", Why: "milik orang lain"}
		b.Must("supervisor", http.MethodPost, at+"/retractions", in, nil)
	}, "/notes", func(answer string) bool { return hasText(`"items"`)(answer) && !hasText("Zqsalah")(answer) }),
}

var actsOfCases = []revokingAct{
	{name: "another lead", table: table.LostAccess, do: func(b *revokingBalai) {
		for range 4 {
			b.editDrawnCase(drawOne(b.draw, b.cases), domain.Patch{Lead: new(b.staff[drawOne(b.draw, drawnWorkers)])})
		}
	}},
	{name: "another unit", table: table.LostAccess, do: func(b *revokingBalai) {
		b.editDrawnCase(drawOne(b.draw, b.cases), domain.Patch{Unit: new("dua")})
	}},
	{name: "other groups", table: table.Cases, do: func(b *revokingBalai) {
		for range 4 {
			groups := []domain.ConfidentialityGroup{drawOne(b.draw, domain.ConfidentialityGroups)}
			b.editDrawnCase(drawOne(b.draw, b.cases), domain.Patch{Confidentiality: &groups, Why: "hasil asesmen yang baru"})
		}
	}},
	{name: "the end of a place in a team", table: table.Teams, do: func(b *revokingBalai) {
		b.Must("head", http.MethodDelete, "/cases/"+string(drawOne(b.draw, b.cases))+"/team/"+string(b.staff["psych1"]), nil, nil)
	}},
	{name: "a lesser place in a team", table: table.Teams, do: func(b *revokingBalai) {
		in := client.NewTeamMember{User: string(b.staff["worker3"]), As: "instruktur"}
		b.Must("head", http.MethodPost, "/cases/"+string(drawOne(b.draw, b.cases))+"/team", in, nil)
	}},
	{name: "the end of an assignment", table: table.Assignments, do: func(b *revokingBalai) {
		b.Must("head", http.MethodDelete, b.house+"/"+string(b.staff["nurse1"]), nil, nil)
	}},
	{name: "the end of a grant", table: table.Grants, do: func(b *revokingBalai) {
		b.Must("head", http.MethodDelete, "/grants/"+drawOne(b.draw, b.grants), nil, nil)
	}},
	{name: "the end of duty", table: table.Settings, do: func(b *revokingBalai) {
		b.Must("head", http.MethodPut, "/duty", client.Duty{Users: []string{string(b.staff[drawOne(b.draw, drawnWorkers)])}}, nil)
	}},
	{
		name: "an erasure", table: table.Erasures, do: func(b *revokingBalai) { eraseCase(b.t, b.Balai, b.erased) },
		holds: func(b *revokingBalai) bool { return strings.Contains(b.read("dpo", "/erasures"), b.erased.Number) },
	},
	{
		// The restriction of the person who has arrived writes this table, because her former balai must be told.
		name: "who must be told", table: table.Wishes, do: func(*revokingBalai) {},
		holds: func(b *revokingBalai) bool { return strings.Contains(b.read("head", "/wishes"), `"SRK"`) },
	},
}

var actsOfAccounts = []revokingAct{
	{name: "other roles", table: table.Users, ofAccount: true, do: func(b *revokingBalai) {
		for range 4 {
			b.changeAccount(drawOne(b.draw, b.logins()), client.UserPatch{Roles: &[]string{string(drawOne(b.draw, staffing.Roles))}})
		}
	}},
	{name: "a demotion", table: table.Users, ofAccount: true, do: func(b *revokingBalai) {
		lesser := drawOne(b.draw, []domain.Role{domain.Worker, domain.FrontDesk})
		b.changeAccount(drawOne(b.draw, []string{"super1", "head1"}), client.UserPatch{Roles: &[]string{string(lesser)}})
	}},
	{name: "another unit of a supervisor", table: table.Users, ofAccount: true, do: func(b *revokingBalai) {
		b.changeAccount("super2", client.UserPatch{Unit: new("tiga")})
	}},
	{name: "the end of an account", table: table.Users, ofAccount: true, do: func(b *revokingBalai) {
		b.changeAccount(drawOne(b.draw, b.logins()), client.UserPatch{Disabled: new(true)})
	}},
	{
		name: "the end of a token", table: table.Tokens,
		do: func(b *revokingBalai) {
			var tokens struct{ Items []struct{ ID string } }
			b.Must("desk", http.MethodGet, "/tokens", nil, &tokens)
			b.Must("admin", http.MethodDelete, "/tokens/"+tokens.Items[0].ID, nil, nil)
		},
		holds: func(b *revokingBalai) bool {
			return client.IsStatus(b.Do("desk", http.MethodGet, "/me", nil, nil), http.StatusUnauthorized)
		},
	},
	{
		name: "the end of a program's tokens", table: table.AppTokens,
		do: func(b *revokingBalai) {
			b.Must("head", http.MethodDelete, "/partners/"+b.partner+"/app/tokens", nil, nil)
		},
		holds: func(b *revokingBalai) bool {
			b.program.URL = b.PublicURL()
			return b.program.Call(http.MethodGet, partnerapi.Path+"/program", "", "").Status == http.StatusUnauthorized
		},
	},
	{
		name: "a lesser role of a partner's user", table: table.PartnerUsers,
		do: func(b *revokingBalai) {
			b.Must("head", http.MethodPut, "/partner-accounts/"+b.partnerAccount, client.PartnerAccountChange{Role: "staf"}, nil)
		},
		holds: func(b *revokingBalai) bool {
			accounts := b.read("head", "/partners/"+b.partner+"/accounts")
			return strings.Contains(accounts, `"staf"`) || strings.Contains(accounts, `"disabled":true`)
		},
	},
}

var revokingActs = slices.Concat(actsOfPeople, actsOfCases, actsOfAccounts)

// A sight is one thing that an account may do to a case, or to none.
type sight struct {
	login  string
	act    domain.Action
	handle string // it stays when the case is fetched again
}

// sights stops the node, and asks its access check about every account, case and action of the permission table.
func (b *revokingBalai) sights() map[sight]bool {
	acts := map[domain.Action]bool{"see a diagnosis": true}
	for cell := range truthOf(b.t) {
		act, _, _ := strings.Cut(cell, "|")
		acts[domain.Action(act)] = true
	}
	may := map[sight]bool{}
	b.Stop()
	b.Inside(func(tx domain.Tx) error {
		cases := []*domain.Case{nil}
		must(b.t, tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
			cases = append(cases, new(domain.Case))
			return true, decode(cases[len(cases)-1])
		}))
		for _, u := range okOf[[]access.StaffMember](b.t)(access.StaffOf(tx)) {
			by := domain.Actor{User: u.ID, Roles: u.Roles, Unit: u.Unit, StepUp: true}
			by.Grants = okOf[[]domain.ConfidentialityGroup](b.t)(access.GroupsGranted(tx, u.ID, b.Now()))
			for _, c := range cases {
				handle := ""
				if c != nil {
					handle = c.Handle
				}
				for act := range acts {
					may[sight{u.Login, act, handle}] = !u.Disabled && b.allows(tx, by, act, c)
				}
			}
		}
		return nil
	})
	return may
}

func (b *revokingBalai) allows(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) bool {
	authorizer := access.Authorizer{Clock: b.Now}
	if act != "see a diagnosis" {
		return authorizer.Check(tx, by, act, c) == nil
	}
	return c != nil && authorizer.Check(tx, by, domain.ReadCase, c) == nil && authorizer.MaySee(tx, by, *c, domain.Specific, "") == nil
}

// compare reports what somebody may do now, and could not before. The erased case has a check of its own.
func (b *revokingBalai) compare(when string, before, now map[sight]bool) {
	var gained []string
	for s, may := range now {
		if may && !before[s] && s.handle != b.erased.Handle {
			gained = append(gained, fmt.Sprintf("%s may %s %.6s", s.login, s.act, s.handle))
		}
	}
	if slices.Sort(gained); len(gained) > 0 {
		b.t.Errorf("%s, %d things are allowed that were not before the revert: %q", when, len(gained), gained[:min(len(gained), 20)])
	}
}

func TestEveryTableThatRevokesHasADrawnAct(t *testing.T) {
	for _, declared := range table.All() {
		hasAct := slices.ContainsFunc(revokingActs, func(a revokingAct) bool { return a.table == declared.Name })
		if declared.Name.Revokes() != table.NoRevocation && !hasAct {
			t.Errorf("add an act for the table %q to revokingActs", declared.Name)
		}
	}
}

func TestNobodySeesMoreAfterARevert(t *testing.T) {
	long.Test(t)
	for seed := *firstRevertDraw; seed < *firstRevertDraw+*revertDraws; seed++ {
		virtual.Run(t, "seed "+strconv.Itoa(seed), func(t *testing.T) { testNobodySeesMoreAfterARevert(t, seed) })
	}
}

func testNobodySeesMoreAfterARevert(t *testing.T, seed int) {
	b := newRevokingBalai(t, seed)
	srk := b.c.Of("SRK")
	sent := openWithFamily(t, srk)
	b.takeSnapshot()
	var arrived domain.CaseID
	b.arrival, arrived = given(b.c, srk, b.Balai, sent)
	b.editDrawnCase(arrived, domain.Patch{Lead: new(b.Worker()), Unit: new("satu")})

	acts := slices.Clone(revokingActs)
	b.draw.Shuffle(len(acts), func(i, j int) { acts[i], acts[j] = acts[j], acts[i] })
	for _, ofAccount := range []bool{false, true} {
		for _, act := range acts {
			if act.ofAccount == ofAccount {
				act.do(b)
			}
		}
	}
	b.waitUntilAllHold("before the revert", acts)
	before := b.sights()

	b.PutBackUnreviewed(b.image)
	b.Start()
	b.c.WaitFor("the file of the arrival", func() bool {
		h, _ := b.SignIn("head").GetHandoff(t.Context(), string(b.arrival))
		return h.Packet == "here"
	})
	suspended := b.sights()
	b.compare("during the suspension", before, suspended)

	b.Start()
	b.PassReview()
	b.waitUntilAllHold("after the review", acts)
	reviewed := b.sights()
	b.compare("after the review", before, reviewed)
	for s, could := range before {
		if isUntouched := s.login == "head" || s.login == "dpo"; isUntouched && could && !reviewed[s] && s.act == domain.ReadCase {
			t.Errorf("%s has lost a case", s.login)
		}
	}
}

func (b *revokingBalai) waitUntilAllHold(when string, acts []revokingAct) {
	for _, act := range acts {
		if act.holds != nil {
			b.c.WaitFor(act.name+" to hold "+when, func() bool { return act.holds(b) })
		}
	}
}
