package staffapi_test

import (
	"encoding/json"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
	"serasi/node/office/answers"
	"serasi/node/office/caselist"
	"serasi/node/office/circular"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

func (alone) KnowsNoQuestions(domain.BalaiCode) bool { return false }

var _ = addFeature("questions", func(w *world) staffapi.Calls {
	base := featuretest.Base("SRK", w.store, w.clock.now)
	base.Zone = time.UTC
	lists := caselist.New(caselist.Config{Base: base, Cases: w.cases, Tasks: tasktest.IndexOver(w.cases)})
	return staffapi.QuestionCalls(answers.New(answers.Config{
		Base: base, Members: alone{}, Circulars: w.newCirculars(), Lists: lists, National: w.newNational(),
	}))
}, everyQuestionCall)

func everyQuestionCall(w *world, do doer) {
	do(w, "head", "GET", base+"/question-attributes", "", 200)
	w.do("head", "POST", base+"/question-papers", `{"title":"Nama","filter":"by=name","repeat":"once"}`).want(422).fault("body.filter")
	var paper circular.Paper
	do(w, "head", "POST", base+"/question-papers", `{"title":"Per jenis kelamin","filter":"by=sex","repeat":"week"}`, 200).into(&paper)
	approval := multisig.Text{Federation: paper.Federation, Purpose: circular.Purpose, Body: paper.Text}.Sign(onlyOfficer)
	signature, _ := json.Marshal(circular.CircularSignature{Text: paper.Text, Approval: approval, File: paper.File})
	w.do("sari", "POST", base+"/circulars/signatures", string(signature)).want(200)

	var all domain.Page[answers.Asked]
	do(w, "head", "GET", base+"/questions", "", 200).into(&all)
	if len(all.Items) != 2 {
		w.t.Fatalf("%+v", all)
	}
	at := base + "/questions/" + all.Items[1].ID
	do(w, "budi", "GET", at, "", 403)
	do(w, "head", "GET", at, "", 200)
	do(w, "head", "GET", at+"/file", "", 200)

	var own answers.Own
	do(w, "head", "GET", at+"/own", "", 200).into(&own)
	do(w, "head", "POST", at+"/agreement", `{"hash":"00"}`, 409)
	do(w, "head", "POST", at+"/agreement", `{"hash":"`+own.Hash+`"}`, 204)
	do(w, "head", "POST", at+"/refusal", "", 204)
	if do(w, "head", "GET", at+"/own", "", 200).into(&own); own.State != answers.Refused {
		w.t.Errorf("after a refusal: %+v", own)
	}
}
