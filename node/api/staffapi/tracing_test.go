package staffapi_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/familytracing"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

const soughtAtMGL = "0123456789abcdef0123456789abcdef"

// newTracing has one other balai, which seeks somebody.
func (w *world) newTracing() *familytracing.Service {
	both := func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL"} }
	post, err := peerqueue.New(peerqueue.Config{
		Self: "SRK", Store: w.store, Members: both, NewID: newTripID, Clock: w.clock.now,
		Send: func(context.Context, domain.BalaiCode, []byte) error { return nil },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	s, err := familytracing.New(familytracing.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: newTripID,
		},
		Cases: w.cases, Courier: post, Members: both, Peers: struct{ peer.Fetcher }{}, // no other balai answers
		PhoneOf:          func(domain.BalaiCode) string { return "0271 000" },
		PublishStatement: func([]byte) error { return nil },
		Statements: func() map[domain.BalaiCode][]byte {
			const statement = `{"format":1,"notices":[{"id":%q,"kind":"sought","sex":"P","age":"60-74","province":"32","month":"2020-01","until":%q}]}`
			return map[domain.BalaiCode][]byte{"MGL": fmt.Appendf(nil, statement, soughtAtMGL, domain.DayOf(w.clock.now()).Plus(9))}
		},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	w.tracingCourier = post
	return s
}

var _ = addFeature("tracing", func(w *world) staffapi.Calls { return staffapi.TracingCalls(w.newTracing()) }, everyTracingCall)

func everyTracingCall(w *world, do doer) {
	const intake = `{"claims":[{"kind":"name","value":"Sutinah","standing":"stated"}],"ppks":["13"],"urgency":"normal","basis":"public task"}`
	at := do(w, "budi", "POST", base+"/cases", intake, 201).Header().Get("Location") + "/tracing"
	var question, notice struct{ ID string }
	do(w, "budi", "POST", at+"/questions", `{"basis":"consent"}`, 422).fault("body.name")
	do(w, "budi", "POST", at+"/questions", `{"basis":"consent","year":"1955"}`, 201).into(&question)
	do(w, "budi", "DELETE", at+"/"+question.ID, "", 204)
	do(w, "budi", "POST", at+"/notices", `{"kind":"found","sex":"P","age":"60-74","province":"33","month":"2020-02"}`, 201).into(&notice)
	if text := do(w, "desk", "GET", base+"/tracing/notices?sex=P", "", 200).Body.String(); strings.Count(text, `"province"`) != 2 || strings.Contains(text, `"case"`) {
		w.t.Errorf("the counter sees %s", text)
	}
	do(w, "desk", "GET", base+"/tracing/budgets", "", 200)
	do(w, "desk", "GET", at, "", 403)
	do(w, "budi", "POST", at+"/notices/"+notice.ID+"/judge", `{"balai":"MGL","notice":"`+soughtAtMGL+`","maybe":true}`, 204)
	word := fmt.Sprintf(`{"courier":%q,"kind":"tracing contact","body":{"to":%q,"from":%q,"who":{"phone":"021 000"}}}`, newTripID(), notice.ID, soughtAtMGL)
	if err := w.tracingCourier.Hear(w.t.Context(), "MGL", []byte(word)); err != nil {
		w.t.Fatal(err)
	}
	var file struct{ Contacts []struct{ ID string } }
	do(w, "budi", "GET", at, "", 200).into(&file)
	do(w, "budi", "POST", at+"/contacts/"+file.Contacts[0].ID+"/agree", `{}`, 200)
	do(w, "budi", "POST", at+"/contacts/"+file.Contacts[0].ID+"/reunion", `{}`, 204)
	do(w, "budi", "POST", at+"/wish", `{"unwilling":true}`, 204)
	do(w, "budi", "POST", at+"/questions", `{"basis":"consent","year":"1955"}`, 409)
}
