package features_test

import (
	"maps"
	"net/http"
	"testing"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/batch"
	"serasi/node/referrals/programme"
	"serasi/node/tests/nodetest"
)

func TestCasesAreSharedOutEvenly(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(7)
		own, ayu, bayu := b.Worker(), b.Hire("ayu", domain.Worker), b.Hire("bayu", domain.Worker)
		wantLeads := func(want map[domain.UserID]int) {
			t.Helper()
			got := map[domain.UserID]int{}
			for _, id := range ids {
				got[b.caseOf(id).Lead]++
			}
			if !maps.Equal(got, want) {
				t.Errorf("the workers have %v, want %v", got, want)
			}
		}
		preview := b.preview("supervisor", assignment(ids, ayu, bayu, own), counts{batch.Ready: 4, batch.LeftOut: 3})
		outdated := b.preview("head", assignment(ids[3:], ayu), counts{batch.Ready: 4})
		b.press("supervisor", "start", preview, counts{batch.Done: 4, batch.LeftOut: 3})
		b.wantReason(b.press("head", "start", outdated, counts{batch.LeftOut: 4}), ids[4], "changed this meanwhile")
		wantLeads(map[domain.UserID]int{own: 3, ayu: 2, bayu: 2})
		b.press("supervisor", "undo", preview, counts{batch.TakenBack: 4, batch.LeftOut: 3})
		wantLeads(map[domain.UserID]int{own: 7})
	})
}

func TestReceiptsAndUndoRespectALaterCorrection(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(3)
		done := b.press("worker", "start", b.preview("worker", aid(ids...), counts{batch.Ready: 3}), counts{batch.Done: 3})
		record := b.services(ids[0])[0]
		record.Data.Value = 50_000
		b.Must("worker", http.MethodPut, "/cases/"+string(ids[0])+"/services/"+string(record.ID), nodetest.At{Version: 1, Body: record.Data}, nil)
		if list := b.receipts(done, ""); len(list.Lines) != 3 || list.Total != 350_000 || list.Lines[0].Name != "Warga Aa" {
			t.Errorf("the receipt list is %+v", list)
		}
		b.wantReason(b.press("worker", "undo", done, counts{batch.TakenBack: 2, batch.Kept: 1}), ids[0], "changed afterwards")
		if list := b.receipts(done, ""); list.Total != 50_000 {
			t.Errorf("after the undo the receipt list is %+v", list)
		}
	})
}

func TestVisitsAndReferralsLeaveOutTheDead(t *testing.T) {
	atBatchBalai(t, func(_ *testing.T, b batchBalai) {
		ids := b.openMany(3)
		b.Close(b.caseOf(ids[0]))
		visit := forCases(batch.ScheduleVisit, ids, batch.BatchInput{Visit: &batch.PlannedVisit{What: "Kunjungan", Due: today().Plus(7)}})
		preview := b.preview("worker", visit, counts{batch.Ready: 2, batch.LeftOut: 1})
		b.wantReason(preview, ids[0], "has died")
		b.press("worker", "start", preview, counts{batch.Done: 2, batch.LeftOut: 1})
		b.wantReason(b.preview("worker", visit, counts{batch.LeftOut: 3}), ids[1], "already has")
		b.press("worker", "undo", preview, counts{batch.TakenBack: 2, batch.LeftOut: 1})
		b.preview("worker", visit, counts{batch.Ready: 2, batch.LeftOut: 1})

		referral := b.preview("worker", forCases(batch.Refer, ids, batch.BatchInput{}), counts{batch.Ready: 2, batch.LeftOut: 1})
		b.wantStatus(http.StatusConflict, "worker", http.MethodPost, "/batches/"+referral.ID+"/start", nil)
	})
}

func TestACourseTakesOnlyItsFreePlaces(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		var course workshop.CourseView
		details := object{"name": "Menjahit", "trade": care.Trades[0], "from": today(), "until": today().Plus(30), "places": 3}
		b.Must("head", http.MethodPost, "/courses", details, &course)
		ids, in := b.openMany(4), batch.BatchInput{Course: course.ID}
		b.press("worker", "start", b.preview("worker", forCases(batch.Enrol, ids[:1], in), counts{batch.Ready: 1}), counts{batch.Done: 1})
		preview := b.preview("worker", forCases(batch.Enrol, ids, in), counts{batch.Ready: 2, batch.LeftOut: 2})
		b.wantReason(preview, ids[0], "already has")
		b.wantReason(preview, ids[3], "no free place")
		b.press("worker", "start", preview, counts{batch.Done: 2, batch.LeftOut: 2})
		b.press("worker", "undo", preview, counts{batch.TakenBack: 2, batch.LeftOut: 2})
		b.Must("head", http.MethodGet, "/courses/"+string(course.ID), nil, &course)
		if course.Free != 2 {
			t.Errorf("%d places are free after the undo, want 2", course.Free)
		}
	})
}

func TestProposedPeopleShareOneDraft(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		b.Must("head", http.MethodPost, "/partners", object{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
		ids, terms := b.openMany(3), &batch.ProposalTerms{Programme: "PKH", Partner: "M00001"}
		in := forCases(batch.Propose, ids, batch.BatchInput{Proposal: terms})
		b.wantReason(b.preview("worker", in, counts{batch.LeftOut: 3}), ids[0], "consent")
		terms.Basis, terms.BasisWhy = domain.ByVitalInterest, "banjir"
		propose := func() batch.Batch {
			return b.press("worker", "start", b.preview("worker", in, counts{batch.Ready: 3}), counts{batch.Done: 3})
		}
		b.press("worker", "undo", propose(), counts{batch.TakenBack: 3})
		second := propose()
		var list programme.ProposalList
		b.Must("head", http.MethodGet, "/proposals", nil, &list)
		if len(list.Items) != 1 || len(list.Items[0].People) != 3 {
			t.Fatalf("the proposals are %+v", list.Items)
		}
		draft := list.Items[0]
		b.Must("head", http.MethodPost, "/proposals/"+draft.ID+"/sign", nodetest.At{Version: draft.Version, Body: object{}}, nil)
		b.wantReason(b.press("worker", "undo", second, counts{batch.Kept: 3}), ids[0], "signed already")
	})
}

func TestClosingLeavesOutAPersonAtRisk(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(3)
		b.Must("worker", http.MethodPost, "/cases/"+string(ids[0])+"/incident-reports", object{"event": "kekerasan", "account": "Dipukul"}, nil)
		closure := &care.Discharge{Reason: domain.EndedHere, Outcome: care.Outcomes[0], Destination: "Rumah", After: "Dipantau desa"}
		preview := b.preview("worker", forCases(batch.Close, ids, batch.BatchInput{Closure: closure}), counts{batch.Ready: 2, batch.LeftOut: 1})
		b.wantReason(preview, ids[0], "needs approval")
		wantState := func(id domain.CaseID, want domain.State) {
			t.Helper()
			if got := b.caseOf(id).State; got != want {
				t.Errorf("the case is %v, want %v", got, want)
			}
		}
		wantState(ids[1], domain.Open)
		b.press("worker", "start", preview, counts{batch.Done: 2, batch.LeftOut: 1})
		wantState(ids[0], domain.Open)
		wantState(ids[1], domain.Closed)
		referral := b.preview("worker", forCases(batch.Refer, ids, batch.BatchInput{}), counts{batch.Ready: 1, batch.LeftOut: 2})
		b.wantReason(referral, ids[1], "is closed")
		b.press("worker", "undo", preview, counts{batch.TakenBack: 2, batch.LeftOut: 1})
		wantState(ids[1], domain.Open)
	})
}

func TestAReturningPersonGetsAidOnce(t *testing.T) {
	atBatchBalai(t, func(_ *testing.T, b batchBalai) {
		first := b.Open("Darmi", nil)
		ending := nodetest.At{Version: first.Version, Body: object{"reason": domain.EndedHere}}
		b.Must("worker", http.MethodPost, "/cases/"+string(first.ID)+"/close", ending, nil)
		second := b.Open("Darmi", object{"again": first.ID})
		b.wantReason(b.preview("worker", aid(first.ID, second.ID), counts{batch.Ready: 1, batch.LeftOut: 1}), first.ID, "same person")
	})
}
