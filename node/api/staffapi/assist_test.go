package staffapi_test

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/training"
	"serasi/node/platform/access"
)

func (w *world) newTraining() *training.Mode {
	return training.New(domain.Guard{Store: w.store, Authorizer: access.Authorizer{}, Trail: w.accounts.trail}, nil)
}

func everyProfessionCall(w *world, do doer) {
	c := w.filed()
	at := base + "/assisted/" + string(c.ID)
	var task struct{ ID string }
	w.do("budi", "POST", base+"/cases/"+string(c.ID)+"/tasks", `{"what":"Kunjungi","due":"2026-12-30"}`).want(201).into(&task)
	do(w, "budi", "GET", base+"/assisted", "", 200)
	do(w, "budi", "GET", base+"/assisted.csv", "", 200)
	do(w, "budi", "POST", at+"/notes", `{"text":"Sehat"}`, 201)
	do(w, "budi", "POST", at+"/tasks/"+task.ID+"/done", "", 204)
	do(w, "budi", "GET", at, "", 200)
	do(w, "head", "PUT", base+"/offline", `{"allowed":true}`, 200)
	do(w, "budi", "GET", base+"/offline", "", 200)
	do(w, "budi", "POST", base+"/offline/visits", `{"sealed":"AAAA"}`, 422)
	do(w, "head", "GET", base+"/offline/visits", "", 200)
	do(w, "head", "POST", base+"/offline/visits/"+task.ID+"/pass", `{"to":"`+string(w.users["budi"].ID)+`"}`, 404)
	do(w, "head", "PUT", base+"/training", `{"on":true}`, 200)
	do(w, "desk", "GET", base+"/training", "", 200)
	do(w, "head", "POST", base+"/training/reset", "", 204)
	everyOwnPartCall(w, do, c)
	everyDispatchCall(w, do, c)
	everyDangerCall(w, do)
	everyRetractionCall(w, do)
}

func everyDispatchCall(w *world, do doer, c domain.Case) {
	at := w.do("budi", "POST", base+"/letters", `{"kind":"report","case":"`+string(c.ID)+`"}`).want(201).Header().Get("Location")
	id := at[strings.LastIndexByte(at, '/')+1:]
	listed := func(want bool) {
		w.t.Helper()
		body := do(w, "head", "GET", base+"/dispatches", "", 200).Body.String()
		if strings.Contains(body, id) != want || strings.Contains(body, string(c.ID)) {
			w.t.Errorf("listed should be %v, and without the case: %s", want, body)
		}
	}
	tag := w.do("budi", "PATCH", at, `{"to":{"name":"Dinas Sosial"}}`, ifMatch(`"1"`)).want(200).Header().Get("ETag")
	for _, step := range [][2]string{{"budi", "submit"}, {"head", "check"}, {"head", "initial"}, {"head", "sign"}} {
		listed(false)
		tag = w.do(step[0], "POST", at+"/acts/"+step[1], `{}`, ifMatch(tag)).want(200).Header().Get("ETag")
	}
	listed(true)
	do(w, "head", "GET", base+"/dispatches.csv", "", 200)
	do(w, "head", "POST", base+"/dispatches/"+id, `{"note":""}`, 422)
	do(w, "head", "POST", base+"/dispatches/"+id, `{"note":"pos"}`, 200)
	do(w, "head", "POST", base+"/dispatches/"+id, `{"note":"pos"}`, 409)
	c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
	err := w.store.Update(w.t.Context(), func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) })
	if err != nil {
		w.t.Fatal(err)
	}
	listed(false)
	do(w, "head", "POST", base+"/dispatches/"+id, `{"note":"pos"}`, 404)
}
