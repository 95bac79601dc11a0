package staffapi_test

import (
	"context"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/flows"
	"serasi/node/tests/featuretest"
	"serasi/replication/ledger"
)

// emptyLedger has no event yet.
type emptyLedger struct{}

func (emptyLedger) Get([]byte) []byte                          { return nil }
func (emptyLedger) Scan(_, _ []byte, _ func(_, _ []byte) bool) {}
func (l emptyLedger) View(f func(ledger.View) error) error     { return f(ledger.On(l)) }

var _ = addFeature("flows", func(w *world) staffapi.Calls {
	return staffapi.FlowCalls(flows.New(flows.Config{
		Base:        featuretest.Base("MGL", w.store, w.clock.now),
		Index:       flows.NewIndex(emptyLedger{}),
		SinceLeader: func() time.Duration { return time.Hour },
		Silent:      func() map[domain.BalaiCode]time.Time { return nil },
	}))
}, func(w *world, do doer) {
	for _, path := range []string{"", "/file", "/open", "/open/file"} {
		do(w, "head", "GET", base+"/flows"+path, "", 200)
		do(w, "budi", "GET", base+"/flows"+path, "", 403)
	}
	var sum flows.Summary
	do(w, "head", "GET", base+"/flows?by=month&periods=3&until=2026-11-22", "", 200).into(&sum)
	if sum.From != "2026-09-01" || !sum.IsBehind {
		w.t.Errorf("%+v", sum)
	}
	w.do("head", "GET", base+"/flows?until=2026-02-30", "").want(422).fault("query.until")
})

// echoFeed returns the cursor that it was given.
type echoFeed struct{}

func (echoFeed) HandoffChanges(_ context.Context, _ domain.Actor, q referral.ChangeQuery) (referral.HandoffChanges, error) {
	return referral.HandoffChanges{Items: []referral.Handoff{}, Cursor: q.After + " " + q.Wait.String()}, nil
}

var _ = addFeature("handoff changes", func(*world) staffapi.Calls { return staffapi.HandoffChangeCalls(echoFeed{}) },
	func(w *world, do doer) {
		for query, want := range map[string]string{"": " 25s", "?wait=0": " 0s"} {
			var got referral.HandoffChanges
			do(w, "head", "GET", base+"/handoff-changes"+query, "", 200).into(&got)
			if got.Cursor != want {
				w.t.Errorf("%q asks for %q", query, got.Cursor)
			}
		}
	})
