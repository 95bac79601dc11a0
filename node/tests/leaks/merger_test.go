package leaks_test

import (
	"net/http"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/merger"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The story fills the tables of a balai, which then merges. The successor must have every row that is declared to
// move, and its staff without a grant must see nothing of a confidential or erased person.
func TestAMergerLosesNoRowAndLeaksNoMarker(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAMerger)
}

func testAMerger(t *testing.T) {
	w := newWorld(t)
	old, heir := w.cluster.Of(home), w.cluster.Of(away)
	for _, f := range fates {
		if slices.Contains([]string{"erased", "secret", "later secret", "secret episode after an ordinary one"}, f.name) {
			w.bring(f, true)
			w.stopIfFailed()
		}
	}
	for _, p := range w.people {
		if p.fate.name == "erased" {
			file, err := old.Case(domain.CaseID(p.knows["cases"]))
			if err != nil {
				t.Fatal(err)
			}
			w.cluster.Erased(file.Case)
		}
		w.tell(p, chapters(p.fate.after)...)
	}
	w.stopIfFailed()
	finishWhatHoldsCases(old)

	w.cluster.Merge(old, heir)
	rows := old.RowsBeforeMerger()
	old.ApproveMerger()
	heir.ApproveMerger()
	w.cluster.WaitFor("all cases to move", func() bool {
		m := old.Merger()
		if m.Blocked > 0 {
			t.Fatalf("the merger is blocked: %+v", m)
		}
		return m.Stage == merger.Done
	})
	if m, err := old.SignIn("admin").Membership(t.Context()); err != nil || slices.Contains(m.Stays, "archive") {
		t.Errorf("erased cases keep the merged balai from leaving: %v, %v", m.Stays, err)
	}
	for was, is := range rows.CheckMovedTo(heir) {
		if p := w.caseOf[was]; p != nil {
			w.cases[away], w.caseOf[is], w.ownerOf[is], w.sideCases[is] = append(w.cases[away], is), p, p, w.sideCases[was]
		}
	}
	slices.Sort(w.cases[away])

	now := round{w, func(p *person, by *account, seen string) string {
		if p.fate != nil && p.fate.hiddenFrom(by, seen) {
			return p.name
		}
		return ""
	}}
	there := w.staffAtlas()
	w.explore(heir, there)
	now.readAll(w.readers[away], there)
	heir.Stop()
	now.searchRows(heir)
	heir.Start()
	report(t, w.hits.unlisted(readExceptions(t, linesOf(t, "exceptions.txt"))))
	t.Logf("%d markers, %d reads", len(w.markers), w.reads.Load())
	heir.GrantAllToHead()
	w.cluster.Check()
}

func finishWhatHoldsCases(b *nodetest.Balai) {
	var open domain.Page[referral.PartnerReferral]
	b.Must("head", http.MethodGet, "/outside?state=open", nil, &open)
	for _, o := range open.Items {
		b.Must("head", http.MethodPost, "/outside/"+string(o.ID)+"/recall", map[string]string{"text": "balai digabung"}, nil)
	}
	for _, login := range []string{"supervisor", "worker"} {
		for _, e := range b.WaitingEntries(login) {
			b.Must(login, http.MethodPost, "/field/entries/"+e.ID+"/discard", nil, nil)
		}
	}
}
