package features_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/batch"
)

func TestAConfidentialCaseIsNeitherNamedNorOnTheSharedList(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		plain, secret := b.Open("Darmi", nil).ID, b.Open("Lasmi", object{"secrecy": []string{"HIV"}}).ID
		for _, hidden := range []domain.CaseID{secret, domain.CaseID(strings.Repeat("0", 32))} {
			if got := b.preview("supervisor", aid(hidden, plain), counts{batch.Ready: 1}); got.Missing != 1 || len(got.Items) != 1 {
				t.Errorf("without a grant the preview is %+v", got)
			}
		}
		done := b.press("worker", "start", b.preview("worker", aid(secret, plain), counts{batch.Ready: 2}), counts{batch.Done: 2})
		if list := b.receipts(done, ""); len(list.Lines) != 1 || list.Lines[0].Name != "Darmi" || len(list.Separate) != 1 {
			t.Errorf("the shared list is %+v", list)
		}
		if list := b.receipts(done, "?case="+string(secret)); len(list.Lines) != 1 || list.Lines[0].Name != "Lasmi" {
			t.Errorf("the separate sheet is %+v", list)
		}

		// The final check of the cluster lists the cases as the head.
		var users client.Page[client.User]
		b.Must("admin", http.MethodGet, "/users", nil, &users)
		head, _ := domain.First(users.Items, func(u client.User) bool { return u.Login == "head" })
		grant := object{"user": head.ID, "group": "HIV", "until": time.Now().AddDate(0, 1, 0), "why": "memeriksa semua kasus"}
		b.Must("head", http.MethodPost, "/grants", grant, nil)
	})
}

func TestRefusals(t *testing.T) {
	atBatchBalai(t, func(_ *testing.T, b batchBalai) {
		ids := b.openMany(1)
		var tooMany []domain.CaseID
		for i := range batch.MaxCases + 1 {
			tooMany = append(tooMany, domain.CaseID(fmt.Sprintf("%032x", i)))
		}
		future, twoSelections, twoInputs := aid(ids...), aid(ids...), aid(ids...)
		future.Service.Day = today().Plus(2)
		twoSelections.Filter = new("")
		twoInputs.Workers = []domain.UserID{b.Worker()}
		death := &care.Discharge{Reason: care.EndedByDeath, Outcome: care.Outcomes[0]}
		for _, in := range []batch.NewBatch{
			aid(), aid("x"), aid(tooMany...), future, twoSelections, twoInputs,
			assignment(ids), assignment(ids, b.Worker(), b.Worker()), assignment(ids, domain.UserID(tooMany[1])),
			forCases(batch.Close, ids, batch.BatchInput{}), forCases(batch.Close, ids, batch.BatchInput{Closure: death}),
		} {
			b.wantStatus(http.StatusUnprocessableEntity, "supervisor", http.MethodPost, "/batches", in)
		}
		b.Hire("reader", domain.Worker, "read")
		for _, login := range []string{"desk", "admin", "head", "reader"} {
			b.wantStatus(http.StatusForbidden, login, http.MethodPost, "/batches", aid(ids...))
		}
		b.wantStatus(http.StatusForbidden, "worker", http.MethodPost, "/batches", assignment(ids, b.Worker()))

		corrected := aid()
		corrected.From = b.preview("worker", aid(ids...), counts{batch.Ready: 1}).ID
		at := "/batches/" + b.preview("worker", corrected, counts{batch.Ready: 1}).ID
		b.wantStatus(http.StatusNotFound, "worker", http.MethodPost, "/batches/"+corrected.From+"/start", nil)
		b.wantStatus(http.StatusNotFound, "supervisor", http.MethodPost, at+"/start", nil)
		b.wantStatus(http.StatusConflict, "worker", http.MethodPost, at+"/undo", nil)
		b.wantStatus(http.StatusConflict, "worker", http.MethodGet, at+"/receipts", nil)
		b.SetClock(25 * time.Hour)
		b.wantStatus(http.StatusConflict, "worker", http.MethodPost, at+"/start", nil)
		b.SetClock(0)
		b.wantServices(0, ids...)
	})
}
