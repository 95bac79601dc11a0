package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/privacy"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/merger"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func isToldOf(b *nodetest.Balai, login, kind string) bool {
	var notices domain.Page[access.Notice]
	b.Must(login, http.MethodGet, "/notices", nil, &notices)
	return slices.ContainsFunc(notices.Items, func(n access.Notice) bool { return n.Kind == kind })
}

// successorsCase returns what has become of a case at the successor, or the zero Case.
func successorsCase(old, heir *nodetest.Balai, was domain.Case) domain.Case {
	stub, _ := old.Case(was.ID)
	now, _ := heir.Case(heir.Handoff(stub.Case.Handoff).Case)
	return now.Case
}

func TestAMergerMovesEveryCaseAndEndsWithLeaving(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAMerger)
}

func testAMerger(t *testing.T) {
	c := nodetest.Start(t, nil, "TMG", "KPG")
	heir, old := c.Of("TMG"), c.Of("KPG")
	served, asking, dead := old.Open("Sulastri", nil), old.Open("Paimin", nil), old.Open("Darmi", nil)
	old.Must("worker", http.MethodPost, "/cases",
		map[string]any{"secrecy": []string{"HIV"}, "basis": served.Basis, "urgency": served.Urgency}, nil)
	old.Document(served.ID, "other", "Surat", "surat dari desa")
	old.Note(dead.ID, "progress", "dirawat anaknya")
	old.Close(dead)
	var request privacy.SubjectRequest
	old.Must("head", http.MethodPost, "/cases/"+string(asking.ID)+"/requests",
		map[string]string{"kind": "salinan", "from": "penerima manfaat", "words": "minta salinan berkas"}, &request)
	old.Must("head", http.MethodPut, "/cases/"+string(served.ID)+"/restriction", map[string]string{"why": "atas permintaan sendiri"}, nil)
	closed, _ := old.Case(dead.ID)

	c.Merge(old, heir)
	if !isToldOf(old, "head", access.NoticeMerger) || !isToldOf(heir, "head", access.NoticeMerger) {
		t.Error("a head was not told")
	}
	if _, err := old.TryOpen("", "Orang Baru"); err == nil || !strings.Contains(err.Error(), heir.Name()) {
		t.Errorf("a registration at the merged balai: %v", err)
	}
	if old.Do("supervisor", http.MethodPost, "/mergers/approvals", map[string]string{"from": "KPG"}, nil) == nil {
		t.Error("a supervisor approved")
	}

	// Until the other head approves, only one closed case is frozen. If its offer ends, it is closed as before.
	old.ApproveMerger()
	c.WaitFor("the first offer", func() bool { return heir.Merger().UnderWay == 1 })
	offered, _ := old.Case(dead.ID)
	heir.Act(offered.Case.Handoff, "decline", map[string]string{"reason": "lainnya"})
	old.WaitStage(offered.Case.Handoff, "declined")
	if again, _ := old.Case(dead.ID); again.Case.State != domain.Closed || !again.Case.Ended.Equal(closed.Case.Ended) {
		t.Errorf("after a declined offer the closed case is %+v", again.Case)
	}
	old.Must("head", http.MethodPut, "/cases/"+string(dead.ID)+"/hold", privacy.NewHold{Needed: "Pengadilan Negeri", Paper: "7/2026"}, nil)

	old.Stop()
	heir.ApproveMerger()
	old.Start()
	c.WaitFor("all but the blocked case to move", func() bool { return old.Merger().Moved == 3 && old.Merger().Blocked == 1 })
	if m := old.Merger(); m.Stage != merger.Moving || m.BlockedCases[0].Case != asking.ID {
		t.Errorf("the merger stands at %+v", m)
	}
	old.Must("head", http.MethodPost, "/cases/"+string(asking.ID)+"/requests/"+request.ID+"/answer",
		map[string]any{"refused": true, "answer": "bukan orang yang berhak"}, nil)
	old.ApproveMerger()
	c.WaitFor("the last case", func() bool { return old.Merger().Stage == merger.Done && heir.Merger().Moved == 4 })

	was, now := closed.Case, successorsCase(old, heir, dead)
	if now.State != domain.Closed || !now.Ended.Equal(was.Ended) || now.Reason != was.Reason || now.Died != was.Died {
		t.Errorf("the closed case was %+v, and is %+v", was, now)
	}
	heir.Must("head", http.MethodGet, "/cases/"+string(now.ID)+"/hold", nil, nil)
	heir.Must("head", http.MethodGet, "/cases/"+string(successorsCase(old, heir, served).ID)+"/restriction", nil, nil)
	if seen := len(heir.Cases()); seen != 3 {
		t.Errorf("%d of the four cases are seen without a grant, want 3", seen)
	}
	if list := heir.Handoffs(referral.In, ""); len(list) > 0 || !isToldOf(old, "admin", access.NoticeMergerDone) {
		t.Errorf("the referral list has %d transfers of the merger, or the admin was not told of its end", len(list))
	}
	heir.GrantAllToHead()
	c.Check()

	admin := old.SignIn("admin")
	c.WaitFor("the merged balai to leave", func() bool {
		_, err := admin.LeaveFederation(t.Context(), client.LeaveFederationInput{Code: "KPG"})
		return err == nil
	})
	c.WaitFor("the successor to hear it", func() bool { return heir.Merger().Stage == merger.Done })
}

func TestAMergerSurvivesARestoreAtEitherEnd(t *testing.T) {
	for _, code := range []string{"TMG", "KPG"} {
		t.Run(code, func(t *testing.T) { virtual.Test(t, func(t *testing.T) { testAMergerAndARestore(t, code) }) })
	}
}

func testAMergerAndARestore(t *testing.T, code string) {
	c := nodetest.StartWithSeats(t, 1, nil, "PLU", "TMG", "KPG")
	heir, old, unlucky := c.Of("TMG"), c.Of("KPG"), c.Of(code)
	dead := old.Open("Darmi", nil)
	old.Close(dead)
	c.Merge(old, heir)
	saved := unlucky.Backup()
	old.ApproveMerger()
	c.WaitFor("the offer", func() bool { return heir.Merger().UnderWay == 1 })
	// This comes after the file was packed.
	old.Must("head", http.MethodPut, "/cases/"+string(dead.ID)+"/restriction", map[string]string{"why": "atas permintaan anaknya"}, nil)
	heir.ApproveMerger()
	hasMoved := func() bool {
		now := successorsCase(old, heir, dead)
		return old.Merger().Stage == merger.Done && now.State == domain.Closed &&
			heir.Do("head", http.MethodGet, "/cases/"+string(now.ID)+"/restriction", nil, nil) == nil
	}
	c.WaitFor("the case to move", hasMoved)
	unlucky.Stop()
	unlucky.Restore(saved)
	unlucky.Start()
	c.WaitFor("the case to be where it was", hasMoved)
	c.Check()
}
