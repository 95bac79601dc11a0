package integration_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func todayAt(b *nodetest.Balai) string {
	return b.Now().In(time.FixedZone("WIB", 7*3600)).Format(time.DateOnly)
}

// A suspendedBalai has an ordinary resident, and expects a confidential person who has no lead yet.
type suspendedBalai struct {
	nursedCase // the ordinary resident
	r          *revertedBalai
	handoff    string
	secret     string // the id of the confidential person's case
	bed        string // a free one, in a house with a nurse
}

// newSuspendedBalai gives the grant to the head, the supervisor, the worker, the nurse and "colleague".
// "duty" is on duty, and has none. Only with peerAnswers does the balai have backup peers.
func newSuspendedBalai(t *testing.T, peerAnswers bool) suspendedBalai {
	r := &revertedBalai{t: t}
	if peerAnswers {
		r = newRevertedBalai(t)
	} else {
		r.c = nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
		r.Balai = r.c.Of("MGL")
	}
	s, srk, ctx := suspendedBalai{nursedCase: newNursedCase(t, r.Balai), r: r}, r.c.Of("SRK"), t.Context()
	r.HireConfirmed("colleague", "read")
	r.HireConfirmed("duty", "read")
	idOf := func(login string) string { return okOf[client.WhoYouAre](t)(r.As(login).Me(ctx)).User }
	for _, login := range []string{"head", "supervisor", "worker", "nurse", "colleague"} {
		in := client.NewGrant{User: idOf(login), Group: "HIV", Until: r.Now().AddDate(0, 1, 0), Why: "merawat di wisma"}
		must(t, errOf(r.As("head").CreateGrant(ctx, in)))
	}
	must(t, errOf(r.As("head").SetDuty(ctx, client.Duty{Users: []string{idOf("duty")}})))
	var house client.House
	r.Must("head", http.MethodPost, "/houses", client.HousePlan{Name: "Melati", Beds: []client.Bed{{Name: "1"}}}, &house)
	nurses := client.NewAssignments{Staff: []client.Assignee{{User: idOf("nurse"), As: string(staffing.Nurse)}}}
	r.Must("head", http.MethodPost, "/workplaces/"+house.ID+"/staff", nurses, nil)

	srk.GrantAllToHead()
	sent := nursedCase{Balai: srk, t: t, id: string(srk.Open("Zqponirah", map[string]any{"secrecy": []string{"HIV"}, "need": "Zqberkas"}).ID)}
	sent.prescribe("Zqtenofovir", "HIV")
	srk.Note(domain.CaseID(sent.id), "progress", "Zqberkas catatan")
	offer := srk.Offer(domain.CaseID(sent.id), "MGL", map[string]any{"reason": "Zqberkas alasan"}).ID
	r.WaitStage(offer, "offered")
	r.Act(offer, "accept", nil)
	r.WaitPacket(offer)
	s.handoff, s.secret, s.bed = string(offer), string(r.Handoff(offer).Case), house.Beds[0].ID

	if peerAnswers {
		r.takeSnapshot()
		r.Open("Paimin", nil)
		r.revert()
	} else {
		file := r.Backup()
		r.Stop()
		r.RestoreSuspended(file)
		r.Start()
	}
	for _, login := range []string{"admin", "head", "supervisor", "worker", "nurse", "colleague", "duty"} {
		r.RenewToken(login)
	}
	r.c.WaitFor("the suspension", func() bool { return r.Checkup().Has("access.suspended") })
	r.WaitLevel()
	return s
}

// hasTask waits until somebody has a task about a case or a handoff.
func (s suspendedBalai) hasTask(login, about string, kinds ...string) {
	s.t.Helper()
	s.r.c.WaitFor(login+" to have the task "+kinds[0], func() bool {
		tasks := okOf[client.Errands](s.t)(s.As(login).ListErrands(s.t.Context(), client.ListErrandsQuery{}))
		return slices.ContainsFunc(tasks.Items, func(e client.Errand) bool {
			return slices.Contains(kinds, e.Kind) && (e.Case == about || e.Handoff == about)
		})
	})
}

// takeIn receives the confidential person, and gives her a lead and a bed. file is what the handoff shows of her file.
func (s suspendedBalai) takeIn(file string) {
	t, ctx, head := s.t, s.t.Context(), s.As("head")
	arrival := client.NewHandoffNote{Kind: "arrived", Text: "sehat", SureOfTime: true}
	refused(t, errOf(s.As("duty").AddHandoffNote(ctx, s.handoff, arrival)), http.StatusNotFound, "")
	must(t, errOf(head.AddHandoffNote(ctx, s.handoff, arrival)))
	s.hasTask("head", s.handoff, tasklist.ToHandOver, tasklist.Travels)
	s.reads("head", "/handoffs/"+s.handoff, `"receive"`, file)
	s.finds("the handoff's page", pageOf(t, s.Balai, "head", "/rujukan/"+s.handoff), "/serah-terima", file)
	s.finds("the form of the handover", pageOf(t, s.Balai, "head", "/rujukan/"+s.handoff+"/serah-terima"), "form.receivedBy")
	s.Act(domain.HandoffID(s.handoff), "receive", nil)
	s.WaitStage(domain.HandoffID(s.handoff), "received")

	worker := okOf[client.WhoYouAre](t)(s.As("worker").Me(ctx)).User
	must(t, head.GiveWorker(ctx, s.secret, client.GiveWorkerInput{Worker: worker}))
	bed := client.Admission{Bed: s.bed, From: todayAt(s.Balai)}
	refused(t, errOf(s.As("duty").Admit(ctx, s.secret, bed)), http.StatusNotFound, "")
	s.finds("the form for the bed", pageOf(t, s.Balai, "worker", "/kasus/"+s.secret+"/hunian/masuk"), s.bed, "Zqponirah")
	must(t, errOf(s.As("worker").Admit(ctx, s.secret, bed)))
}

func TestASuspensionStopsNoCare(t *testing.T) {
	t.Parallel()
	virtual.Each(t, []string{"no backup peer answers", "a backup peer has answered"}, func(t *testing.T, when string) {
		peerAnswers, ctx := when == "a backup peer has answered", t.Context()
		s, file := newSuspendedBalai(t, peerAnswers), "!Zqberkas"
		if peerAnswers {
			file = "Zqberkas"
		}
		at := "/cases/" + s.secret
		s.takeIn(file)

		t.Log("those who hold the grant open the chart, and the file only once a peer has answered")
		must(t, errOf(s.As("nurse").SetAllergies(ctx, s.secret, 0, client.AllergyInput{To: "Zqalergi"})))
		for _, login := range []string{"nurse", "worker", "supervisor", "head"} {
			s.reads(login, at+"/medicines", "Zqtenofovir", "Zqalergi")
		}
		for _, login := range []string{"worker", "supervisor", "head"} {
			s.reads(login, at+"/notes", file)
			s.finds(login+"'s page", pageOf(t, s.Balai, login, "/kasus/"+s.secret), "Zqponirah", "Zqalergi", "Melati", file)
		}
		for _, login := range []string{"duty", "colleague"} {
			s.reads(login, at+"/medicines", "!Zq")
			s.reads(login, "/assisted/"+s.secret, "!Zq")
		}

		t.Log("dangers reach the supervisor, the head and whoever is on duty")
		for _, id := range []string{s.secret, s.id} {
			s.Must("nurse", http.MethodPost, "/cases/"+id+"/incident-reports", selfHarmReport, nil)
			for _, login := range []string{"worker", "supervisor", "head"} {
				s.hasTask(login, id, tasklist.InDanger, tasklist.ToProtect, tasklist.IncidentOpen)
				s.reads(login, "/cases/"+id+"/danger", `"signs"`)
			}
		}
		s.hasTask("duty", s.id, tasklist.InDanger)
		s.reads("duty", at+"/danger", "!signs")

		t.Log("emergency access works, and is audited")
		emergency := client.NewGlass{Reason: "keadaan darurat", Why: "pingsan di wisma, perlu daftar obatnya"}
		refused(t, errOf(s.As("duty").BreakGlass(ctx, s.secret, emergency)), http.StatusNotFound, "")
		must(t, errOf(s.As("colleague").BreakGlass(ctx, s.secret, emergency)))
		s.reads("colleague", at+"/medicines", "Zqtenofovir", "Zqalergi")
		s.reads("colleague", at+"/danger", `"signs"`, "Melati")
		s.reads("colleague", at+"/notes", file)
		must(t, errOf(s.As("duty").BreakGlass(ctx, s.id, emergency)))
		s.reads("duty", "/cases/"+s.id+"/medicines", "Parasetamol")
		if isOpen := errOf(s.As("duty").GetCase(ctx, s.id)) == nil; isOpen != peerAnswers {
			t.Errorf("emergency access opens the ordinary file: %v", isOpen)
		}
		s.PassReview()
		s.reads("head", "/emergencies", "Uji colleague", "Uji duty")
		s.reads("head", "/audit?case="+s.secret, string(domain.BreakGlass))
	})
}

var selfHarmReport = map[string]string{"event": "menyakiti diri", "account": "melukai tangannya"}

// Their successors' accounts are lost with the revert, so without them nobody could end the suspension.
func TestTheLastHeadLosesHerRoleAndStillReviews(t *testing.T) {
	virtual.Test(t, testTheLastHeadLosesHerRoleAndStillReviews)
}

func testTheLastHeadLosesHerRoleAndStillReviews(t *testing.T) {
	r, ctx := newRevertedBalai(t), t.Context()
	id := string(r.Open("Zqsumirah", nil).ID)
	head := okOf[client.WhoYouAre](t)(r.As("head").Me(ctx)).User
	r.takeSnapshot()
	r.Hire("successor", domain.Head)
	for _, u := range okOf[client.Page[client.User]](t)(r.As("admin").ListUsers(ctx)).Items {
		if u.ID == head {
			must(t, errOf(r.As("admin").ChangeUser(ctx, u.ID, u.Version, client.UserPatch{Roles: &[]string{string(staffing.Secretariat)}})))
		}
	}
	r.revert()

	refused(t, errOf(r.SignIn("head").GetCase(ctx, id)), http.StatusForbidden, "")
	browser := newHomeBrowser(t)
	defer browser.CloseIdleConnections()
	form := url.Values{"login": {"head"}, "password": {nodetest.Password}, "_kembali": {"/pemulihan"}}
	if _, page := browser.send(http.MethodPost, r.URL()+"/masuk", form); !strings.Contains(page, "account:worker") {
		t.Errorf("the former head gets no list to review: %.2000s", page)
	}
	for _, login := range []string{"head", "dpo"} {
		must(t, errOf(r.SignIn(login).ConfirmReview(ctx, client.ReviewAnswer{})))
	}
	must(t, errOf(r.As("worker").GetCase(ctx, id)))
	refused(t, errOf(r.SignIn("head").GetCase(ctx, id)), http.StatusForbidden, "")
}
