package features_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/batch"
	"serasi/node/tests/nodetest"
)

func (b batchBalai) approvePlans(ids ...domain.CaseID) {
	b.t.Helper()
	goal := care.Goal{Problem: "sulit berjalan", Aim: "berjalan", Component: "K4a", Activity: "terapi", Base: "keluarga"}
	goal.From, goal.Until = today(), today().Plus(90)
	for _, id := range ids {
		at := "/cases/" + string(id) + "/plan"
		b.Must("worker", http.MethodPost, at+"/goals", nodetest.At{Body: goal}, nil)
		b.Must("worker", http.MethodPut, at, nodetest.At{Version: 1, Body: care.PlanHead{WithPerson: true}}, nil)
		b.Must("head", http.MethodPost, at+"/approve", nodetest.At{Version: 2, Body: object{}}, nil)
	}
}

func meeting(ids []domain.CaseID, staff ...domain.UserID) batch.NewBatch {
	return forCases(batch.Review, ids, batch.BatchInput{Meeting: &batch.ReviewMeeting{Day: today(), Staff: staff}})
}

func TestOneMeetingReviewsManyPlans(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(4)
		b.approvePlans(ids[:3]...)
		b.Must("worker", http.MethodPost, "/cases/"+string(ids[2])+"/incident-reports", object{"event": "kekerasan", "account": "Dipukul"}, nil)
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodPost, "/batches", meeting(ids))
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodPost, "/batches", meeting(ids, domain.UserID(ids[0])))
		in := meeting(ids, b.Worker(), b.Hire("ayu", "psikolog"))
		preview := b.preview("worker", in, counts{batch.Ready: 2, batch.LeftOut: 2})
		b.wantReason(preview, ids[2], "high risk")
		b.wantReason(preview, ids[3], "no approved plan")
		conferences := func() []care.Record[care.Conference] {
			var page domain.Page[care.Record[care.Conference]]
			b.Must("head", http.MethodGet, "/cases/"+string(ids[1])+"/conferences", nil, &page)
			return page.Items
		}
		b.press("worker", "start", preview, counts{batch.Done: 2, batch.LeftOut: 2})
		if got := conferences(); len(got) != 1 || len(got[0].Data.People) != 2 || got[0].Data.People[1].Role != "psikolog" {
			t.Errorf("the conferences are %+v", got)
		}
		b.wantReason(b.preview("worker", in, counts{batch.LeftOut: 4}), ids[0], "already has a conference")
		b.press("worker", "undo", preview, counts{batch.TakenBack: 2, batch.LeftOut: 2})
		if got := conferences(); len(got) != 0 {
			t.Errorf("after the undo the conferences are %+v", got)
		}
	})
}
