package integration_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/restorereview"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

const laterPassword = "kata sandi yang lebih baru"

// A revertedBalai has backup peers and no vote. Only they can tell it of a revert, unless it was restarted after the snapshot.
type revertedBalai struct {
	*nodetest.Balai
	t     *testing.T
	c     *nodetest.Cluster
	file  nodetest.Saved
	image nodetest.Image
}

func newRevertedBalai(t *testing.T) *revertedBalai {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	return &revertedBalai{Balai: c.Of("MGL"), t: t, c: c}
}

func (r *revertedBalai) takeSnapshot() {
	r.file = r.Backup()
	r.WaitKept()
	r.image = r.ImageUnknownToLedger()
	r.WaitKept()
}

// showVoterLaterState makes sure that the voter notices a revert to the snapshot too.
func (r *revertedBalai) showVoterLaterState() {
	srk := r.c.Of("SRK")
	decline(r.c, srk, r.c.Of("GWA"), srk.Open("Sesudah snapshot", nil).ID)
	r.WaitLevel()
	r.Stop()
	r.Start()
	r.WaitLevel()
	r.c.CutOneWay("SRK", r.Code) // else the leader might fill the gap in its log before it has asked
}

// revert stops the node without waiting for its backup peers.
func (r *revertedBalai) revert() {
	r.Stop()
	r.PutBackUnreviewed(r.image)
	r.Start()
}

func (r *revertedBalai) signInWith(login, password string) (*client.Client, error) {
	c := r.As("")
	issued, err := c.SignIn(r.t.Context(), client.SignInInput{Login: login, Password: password, StepUp: true})
	c.Token = issued.Token
	return c, err
}

func (r *revertedBalai) replacePassword(login string) {
	r.t.Helper()
	owner := r.SignIn(login)
	me, err := owner.Me(r.t.Context())
	must(r.t, err)
	must(r.t, owner.SetPassword(r.t.Context(), me.User, client.SetPasswordInput{Old: nodetest.Password, Password: laterPassword}))
}

// recoverPassword waits while earlier wrong tries throttle it, which takes 15 minutes at most.
func (r *revertedBalai) recoverPassword(in client.PasswordRecovery) (err error) {
	for range 31 {
		err = r.As("").RecoverPassword(r.t.Context(), in)
		if !client.IsStatus(err, http.StatusTooManyRequests) {
			break
		}
		virtual.Sleep(30 * time.Second)
	}
	return err
}

func countSuspensions(t *testing.T, reader *client.Client) (count int) {
	t.Helper()
	for line, err := range client.All(func(cursor string) (client.Page[client.Line], error) {
		return reader.Audit(t.Context(), client.AuditQuery{Cursor: cursor})
	}) {
		must(t, err)
		if line.Act == "suspend access" {
			count++
		}
	}
	return count
}

// reviewWithoutAdmin has the head and the data protection officer follow their tasks, without links.
func reviewWithoutAdmin(t *testing.T, head, officer *client.Client) {
	t.Helper()
	for _, reviewer := range []*client.Client{head, officer} {
		tasks, err := reviewer.ListErrands(t.Context(), client.ListErrandsQuery{})
		must(t, err)
		if !slices.ContainsFunc(tasks.Items, func(e client.Errand) bool { return e.Kind == restorereview.ToReadmit }) {
			t.Errorf("a reviewer has no task: %+v", tasks.Items)
		}
		must(t, errOf(reviewer.ConfirmReview(t.Context(), client.ReviewAnswer{})))
	}
}

func TestRevertRevokesReplacedPasswordsAndOwnersReturnOffline(t *testing.T) {
	virtual.Test(t, testRevertRevokesReplacedPasswords)
}

func testRevertRevokesReplacedPasswords(t *testing.T) {
	r, ctx := newRevertedBalai(t), t.Context()
	r.Hire("nurse", staffing.Nurse)
	r.Hire("carer", staffing.Carer)
	dismissed := r.Hire("dismissed", domain.Supervisor, "read")
	r.takeSnapshot()
	owners := []string{"head", "admin", "nurse"}
	r.Must("admin", http.MethodPatch, "/users/"+string(dismissed), nodetest.At{Version: 2, Body: map[string]bool{"disabled": true}}, nil)
	for _, login := range owners {
		r.replacePassword(login)
	}
	r.revert()

	t.Log("the very first requests wait for a backup peer")
	refused(t, errOf(r.As("dismissed").Me(ctx)), http.StatusUnauthorized, "")
	for _, login := range append(owners, "dismissed") {
		refused(t, errOf(r.signInWith(login, nodetest.Password)), http.StatusUnauthorized, "")
	}

	t.Log("the owners return without a network, and the replaced password helps nobody")
	r.c.Kill("MGL")
	r.c.Cut("MGL")
	r.Start()
	for what, in := range map[string]client.PasswordRecovery{
		"only the replaced password": {Login: "head", Password: nodetest.Password, Previous: nodetest.Password},
		"only the new password":      {Login: "head", Password: laterPassword},
		"her own colleague":          {Login: "head", Password: laterPassword, Colleague: "head", ColleaguePassword: laterPassword},
		"a dismissed colleague":      {Login: "head", Password: laterPassword, Colleague: "dismissed", ColleaguePassword: nodetest.Password},
	} {
		if err := r.recoverPassword(in); !client.IsStatus(err, http.StatusUnauthorized) {
			t.Errorf("%s: %v, want a refusal", what, err)
		}
	}
	for _, login := range []string{"head", "admin"} {
		must(t, r.recoverPassword(client.PasswordRecovery{Login: login, Password: laterPassword, Previous: nodetest.Password}))
	}
	browser := newHomeBrowser(t)
	form := url.Values{"login": {"nurse"}, "password": {laterPassword}}
	if _, page := browser.send("POST", r.URL()+"/masuk", form); !strings.Contains(page, "Konfirmasi kata sandi Anda") {
		t.Errorf("signing in does not lead the nurse to the recovery: %.1000s", page)
	}
	form.Set("colleague", "carer")
	form.Set("colleague-password", nodetest.Password)
	if _, page := browser.send("POST", r.URL()+access.PasswordPage, form); !strings.Contains(page, "yang sekarang berlaku lagi.") {
		t.Errorf("the carer cannot vouch for the nurse: %.1000s", page)
	}
	browser.CloseIdleConnections()
	for _, login := range owners {
		must(t, errOf(r.signInWith(login, laterPassword)))
		refused(t, errOf(r.signInWith(login, nodetest.Password)), http.StatusUnauthorized, "")
	}

	t.Log("the review needs no IT admin, and the same revert suspends nothing again")
	head, err := r.signInWith("head", laterPassword)
	must(t, err)
	reviewWithoutAdmin(t, head, r.SignIn("dpo"))
	r.Stop()
	r.c.Heal("MGL")
	r.Start()
	refused(t, errOf(r.As("dismissed").Me(ctx)), http.StatusUnauthorized, "")
	must(t, errOf(r.As("worker").Me(ctx)))
	if count := countSuspensions(t, head); count != 1 {
		t.Errorf("access was suspended %d times", count)
	}
}

func TestRestoreWithTheNewPasswordRevokesNothing(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testRestoreWithTheNewPasswordRevokesNothing)
}

func testRestoreWithTheNewPasswordRevokesNothing(t *testing.T) {
	r := newRevertedBalai(t)
	key := r.Backup()
	r.WaitKept()
	r.replacePassword("worker")
	file := r.BackupAgain(key) // the list of revocations has no record of it yet
	r.replacePassword("desk")
	r.Stop()
	must(t, errOf(r.ComeBack(nodetest.Comeback{Key: file, WithFile: true})))
	r.Start()
	must(t, errOf(r.signInWith("worker", laterPassword)))
	refused(t, errOf(r.signInWith("desk", nodetest.Password)), http.StatusUnauthorized, "")
	r.c.WaitFor("the newer backup to be found", func() bool { return r.Checkup().Has("keeper.newer") })
	if count := countSuspensions(t, r.As("head")); count != 1 {
		t.Errorf("a restore from an old file suspended access %d times", count)
	}
}

func TestPowerCutSuspendsNothing(t *testing.T) { virtual.Test(t, testPowerCutSuspendsNothing) }

func testPowerCutSuspendsNothing(t *testing.T) {
	c := nodetest.Start(t, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	mgl := c.Of("MGL")
	mgl.Backup()
	mgl.WaitKept()
	for _, sinceSave := range []time.Duration{0, 3 * time.Second, 3100 * time.Millisecond, 5 * time.Second} {
		mgl.Open("Paimin", nil)
		virtual.Sleep(sinceSave) // before, around and after its batch
		c.Kill("MGL")
		mgl.Start()
		mgl.WaitLevel()
		mgl.WaitKept()
	}
	if count := countSuspensions(t, mgl.As("head")); count != 0 {
		t.Errorf("access was suspended %d times", count)
	}
}

func TestRevertedVoterSuspendsOnceForEachRevert(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Each(t, []string{"only the ledger shows it", "backup peers show it too"}, func(t *testing.T, how string) {
		c := nodetest.Start(t, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		srk, gwa := c.Of("SRK"), c.Of("GWA")
		if how == "backup peers show it too" {
			gwa.Backup()
			gwa.WaitKept()
		}
		for revert := 1; revert <= 2; revert++ {
			c.WaitFor("GWA to vote", func() bool { return status(t, gwa).Raft.Voters == 3 })
			gwa.Stop()
			image := gwa.Image()
			gwa.Start()
			gwa.Open("Paimin", nil)
			for range 2 { // the leader stores how far a voter has got only with later entries
				given(c, srk, c.Of("MGL"), srk.Open("Sesudah snapshot", nil).ID)
				gwa.WaitLevel()
			}
			gwa.Stop()
			gwa.PutBackUnreviewed(image)
			gwa.Start()
			c.WaitFor("GWA to notice", func() bool {
				checkup := gwa.Checkup()
				return checkup.Has("ledger.reverted") && checkup.Has("access.suspended")
			})
			refused(t, errOf(gwa.As("worker").Me(t.Context())), http.StatusUnauthorized, "")
			reviewWithoutAdmin(t, gwa.SignIn("head"), gwa.SignIn("dpo"))
			gwa.Stop()
			gwa.Start()
			c.WaitFor("GWA to abstain", func() bool {
				return gwa.Checkup().Has("ledger.reverted") && errOf(gwa.As("head").Me(t.Context())) == nil
			})
			if count := countSuspensions(t, gwa.As("head")); count != revert {
				t.Fatalf("%d reverts have suspended access %d times", revert, count)
			}
			gwa.Stop()
			gwa.Rejoin()
			gwa.Start()
			gwa.WaitLevel()
			if gwa.Checkup().Has("keeper.newer") {
				must(t, gwa.As("head").GiveUpNewerCopy(t.Context()))
				gwa.WaitKept()
			}
		}
	})
}

func TestCleanStopSendsTheLastRevocation(t *testing.T) {
	t.Parallel()
	virtual.Each(t, []string{"after a while", "right after a start", "the voter notices too"}, func(t *testing.T, when string) {
		r := newRevertedBalai(t)
		dismissed := r.Hire("dismissed", domain.Worker, "read")
		r.takeSnapshot()
		switch when {
		case "right after a start":
			r.Stop()
			r.Start()
		case "the voter notices too":
			r.showVoterLaterState()
		}
		r.replacePassword("desk") // the list takes the next revocation only two seconds after this one
		virtual.Sleep(time.Millisecond)
		r.Must("admin", http.MethodPatch, "/users/"+string(dismissed), nodetest.At{Version: 1, Body: map[string]bool{"disabled": true}}, nil)
		r.revert()
		r.PassReview()
		refused(t, errOf(r.As("dismissed").Me(t.Context())), http.StatusUnauthorized, "")
		if when == "the voter notices too" {
			r.WaitReopened()
			refused(t, errOf(r.As("dismissed").Me(t.Context())), http.StatusUnauthorized, "")
			must(t, errOf(r.As("worker").Me(t.Context())))
		}
	})
}

// The clock of this test is virtual, so its times are exact.
func TestStartWaitsForSilentBackupPeersTenSecondsAtMost(t *testing.T) {
	virtual.Test(t, testStartWaitsForSilentBackupPeers)
}

func testStartWaitsForSilentBackupPeers(t *testing.T) {
	r := newRevertedBalai(t)
	r.Backup()
	r.WaitKept()
	restart := func(change func()) (health, rest time.Duration) {
		r.Stop()
		change()
		r.Start()
		began := time.Now()
		must(t, r.As("").Do(t.Context(), client.Request{Method: http.MethodGet, Path: "/healthz"}, nil))
		health = time.Since(began)
		must(t, errOf(r.As("worker").ListErrands(t.Context(), client.ListErrandsQuery{})))
		return health, time.Since(began)
	}
	if _, rest := restart(func() { r.c.Silence("GWA") }); rest >= time.Second {
		t.Errorf("with one peer that answers, the task list took %s", rest)
	}
	health, rest := restart(func() { r.c.Silence("MGL") })
	if health >= time.Second || rest < time.Second || rest > 10*time.Second+100*time.Millisecond {
		t.Errorf("with silent peers, the health check took %s and the task list %s", health, rest)
	}
	if _, rest := restart(func() { r.c.Cut("MGL") }); rest >= 5*time.Second {
		t.Errorf("with peers that fail at once, the task list took %s", rest)
	}
}

func TestTeamKeepsCareOfConfidentialResidentDuringSuspension(t *testing.T) {
	t.Parallel()
	virtual.Each(t, []string{"confidential in the snapshot", "made confidential since"}, func(t *testing.T, when string) {
		r, ctx := newRevertedBalai(t), t.Context()
		n := newNursedCase(t, r.Balai)
		nurse, err := n.As("nurse").Me(ctx)
		must(t, err)
		carer := string(r.Hire("carer", staffing.Carer))
		r.Hire("stranger", staffing.Nurse)
		teacher := string(r.Hire("teacher", staffing.Instructor))
		staff := []client.Assignee{{User: carer, As: "pengasuh", GivesDoses: true}}
		r.Must("head", http.MethodPost, "/workplaces/"+n.house+"/staff", client.NewAssignments{Staff: staff}, nil)
		r.Must("head", http.MethodPost, "/cases/"+n.id+"/team", client.NewTeamMember{User: teacher, As: "instruktur"}, nil)
		grant := func(users ...string) {
			for _, user := range users {
				in := client.NewGrant{User: user, Group: "HIV", Until: r.Now().AddDate(0, 1, 0), Why: "merawat di wisma"}
				must(t, errOf(r.As("head").CreateGrant(ctx, in)))
			}
		}
		hide := func() {
			grant(nurse.User)
			view, _ := r.Case(domain.CaseID(n.id))
			r.Edit(view.Case, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
		}
		grant(carer)
		n.prescribe("Zqtenofovir", "HIV")
		if when == "confidential in the snapshot" {
			hide()
		}
		r.takeSnapshot()
		r.Open("Paimin", nil)
		if when == "made confidential since" {
			hide()
		}
		r.revert()
		for _, login := range []string{"nurse", "carer", "worker", "stranger", "teacher", "supervisor"} {
			r.RenewToken(login)
		}
		r.c.WaitFor("the suspension", func() bool { return r.Checkup().Has("access.suspended") })

		n.giveCare()
		for _, login := range []string{"nurse", "carer", "worker"} {
			n.reads(login, "/cases/"+n.id+"/medicines", "Parasetamol", "Zqtenofovir", "Zqdosis", "Zqalergi")
			n.reads(login, "/cases/"+n.id+"/danger", `"other"`)
			n.reads(login, "/houses/"+n.house+"/shift", "Zqsumirah")
			n.finds(login+"'s page", pageOf(t, r.Balai, login, "/dampingan/"+n.id), "Zqsumirah", "Zqalergi")
		}
		n.reads("worker", "/cases/"+n.id, "Zqsumirah") // a backup peer has answered, and has not taken the case from its lead
		for _, login := range []string{"stranger", "teacher", "supervisor"} {
			for _, path := range []string{"/cases/" + n.id + "/medicines", "/assisted/" + n.id, "/houses/" + n.house + "/shift"} {
				n.reads(login, path, "!Zq")
			}
		}
	})
}

// Whoever has an old disk can forge both the evidence and an erasure, so two people confirm before anything is destroyed.
func TestRevertRepeatsAnErasureAfterTheReview(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testRevertRepeatsAnErasureAfterTheReview)
}

func testRevertRepeatsAnErasureAfterTheReview(t *testing.T) {
	r := newRevertedBalai(t)
	erased := r.Open("Zqdihapus", nil)
	r.takeSnapshot()
	eraseCase(t, r.Balai, erased)
	r.revert()
	refused(t, errOf(r.SignIn("worker").GetCase(t.Context(), string(erased.ID))), http.StatusNotFound, "")
	virtual.Sleep(time.Minute)
	r.PassReview()
	r.c.WaitFor("the erasure", func() bool {
		return strings.Contains((&revocations{Balai: r.Balai}).read("dpo", "/erasures"), erased.Number)
	})
}

func TestRestoreFromAFileBringsNoErasedArrivalBack(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Each(t, []string{"the restore hears the peers", "only the node hears them"}, func(t *testing.T, how string) {
		r := newRevertedBalai(t)
		srk := r.c.Of("SRK")
		file := r.Backup()
		_, id := given(r.c, srk, r.Balai, srk.Open("Zqdihapus", nil).ID)
		given(r.c, srk, r.Balai, srk.Open("Zqtetap", nil).ID)
		r.Assign(id)
		arrived, _ := r.Case(id)
		eraseCase(t, r.Balai, arrived.Case)
		r.WaitKept()
		r.Stop()
		if how == "only the node hears them" {
			r.Restore(file)
		} else {
			must(t, errOf(r.ComeBack(nodetest.Comeback{Key: file, WithFile: true})))
		}
		r.Start()
		r.WaitLevel()
		seen := func() string {
			reader := &revocations{Balai: r.Balai}
			return reader.read("head", "/cases") + reader.read("head", "/handoffs")
		}
		r.c.WaitFor("the other case to return", func() bool { return strings.Contains(seen(), "Zqtetap") })
		virtual.Sleep(time.Minute)
		if strings.Contains(seen(), "Zqdihapus") {
			t.Error("the erased case is back")
		}
	})
}

func TestRestoreFromAFileKeepsScopesAndDirectoryClosed(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testRestoreFromAFileKeepsScopesAndDirectoryClosed)
}

func testRestoreFromAFileKeepsScopesAndDirectoryClosed(t *testing.T) {
	r := newRevertedBalai(t)
	r.Must("head", http.MethodPost, "/partners", map[string]string{"name": "Puskesos Contoh", "kind": "puskesos"}, nil)
	allow := func(isPublic bool, scopes ...string) {
		r.Must("head", http.MethodPut, "/partners/M00001/app", map[string]any{"purpose": "rujukan", "scopes": scopes}, nil)
		r.Must("head", http.MethodPut, "/open-data", map[string]bool{"on": isPublic}, nil)
	}
	allow(true, "referrals", "changes")
	file := r.Backup()
	r.WaitKept()
	allow(false, "referrals", "months")
	r.Stop()
	must(t, errOf(r.ComeBack(nodetest.Comeback{Key: file, WithFile: true})))
	r.Start()
	var app struct{ Scopes []string }
	r.Must("head", http.MethodGet, "/partners/M00001/app", nil, &app)
	if !slices.Equal(app.Scopes, []string{"referrals"}) {
		t.Errorf("the program has the scopes %q", app.Scopes)
	}
	apps, err := r.As("head").ListApps(t.Context())
	must(t, err)
	if apps.OpenData {
		t.Error("the directory is public again")
	}
}
