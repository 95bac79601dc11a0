package webhook_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

func TestAProgramHearsEachStepOnce(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	w.listen(clinic)
	id, refused, taken := w.refer(hospital, "RS-1"), w.refer(hospital, "RS-2"), w.refer(hospital, "RS-3")
	w.pass(time.Second)
	sent := w.got(hospital, "received received received")

	must(w.register.Write(ctx, worker, id, partnerintake.NewPartnerMessage{Text: "Kapan Wagiman bisa datang?"}))
	opened := must(w.register.Decide(ctx, worker, id, acceptAndTell)).Case
	must(w.register.Decide(ctx, worker, refused, partnerintake.ReferralDecision{Text: "penuh", Agrees: "person"}))
	w.is(nil, w.register.Desk().Withdraw(ctx, w.agents[hospital], taken))
	w.pass(time.Second)
	sent = append(sent, w.got(hospital, "message accepted declined withdrawn")...)

	edit(w, table.Cases, string(opened), func(c *domain.Case) string {
		c.State, c.Reason, c.Ended = domain.Closed, domain.EndedHere, w.now()
		return string(c.ID)
	})
	w.pass(time.Second)
	w.pass(time.Hour)
	sent = append(sent, w.got(hospital, "served left")...)
	w.got(clinic, "")

	w.trail.lines = nil
	if feed := w.feed(hospital, ""); !reflect.DeepEqual(feed.Items, sent) || len(w.feed(clinic, "").Items) > 0 {
		t.Errorf("the feed has %+v, and the webhook got %+v", feed.Items, sent)
	}
	if !slices.ContainsFunc(w.trail.lines,
		func(l domain.AuditEntry) bool { return l.Case == opened && strings.Contains(l.Why, "rujukan pasien") }) {
		t.Errorf("the trail does not name case and purpose: %+v", w.trail.lines)
	}
	want := fmt.Sprintf(`{"specversion":"1.0","id":%q,"source":"urn:serasi:balai:SRK","type":"id.serasi.referral.accepted","time":"2026-03-02T03:00:02Z",`+
		`"subject":%[2]q,"datacontenttype":"application/json","data":{"referral":%[2]q,"balai":"SRK","state":"accepted"}}`, sent[4].ID, id)
	if got := string(must(json.Marshal(sent[4]))); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// Its mere time would tell that the balai has decided.
func TestAnAnswerThatThePartnerMayNotHearIsNoEvent(t *testing.T) {
	hiv := []domain.ConfidentialityGroup{"HIV"}
	for name, tt := range map[string]struct {
		marked []domain.ConfidentialityGroup
		answer partnerintake.ReferralDecision
	}{
		"accepted without consent":     {answer: partnerintake.ReferralDecision{Accept: true}},
		"declined without consent":     {answer: partnerintake.ReferralDecision{Text: "penuh"}},
		"accepted, and found secret":   {answer: partnerintake.ReferralDecision{Accept: true, Agrees: "person", Confidentiality: hiv}},
		"declined, and found secret":   {answer: partnerintake.ReferralDecision{Text: "penuh", Agrees: "person", Confidentiality: hiv}},
		"sent as secret, and agreeing": {hiv, acceptAndTell},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.listen(hospital)
			id := w.refer(hospital, "RS-1", tt.marked...)
			w.pass(time.Second)
			w.got(hospital, "received")
			before, by := w.feed(hospital, ""), worker
			by.Grants = hiv
			must(w.register.Decide(ctx, by, id, tt.answer))
			w.pass(time.Hour)
			w.got(hospital, "")
			if after := w.feed(hospital, ""); !reflect.DeepEqual(after, before) {
				t.Errorf("the feed was %+v, and is %+v", before, after)
			}
		})
	}
}

var waysToHide = map[string]func(*world, domain.CaseID){
	"the consent is withdrawn": func(w *world, id domain.CaseID) {
		edit(w, table.Consents, string(id), func(c *domain.Consent) string {
			c.Withdrawn = w.now()
			return string(c.ID)
		})
	},
	"the case turns secret": func(w *world, id domain.CaseID) { setConfidentiality(w, id, "HIV") },
	"the person is erased": func(w *world, id domain.CaseID) {
		keys := must(feature.TableHooksOf(w.register).Erase(ctx, w.store, []domain.CaseID{id}, nil))
		w.is(nil, w.cfg.Shred(ctx, append(keys, string(id))...))
	},
}

func setConfidentiality(w *world, id domain.CaseID, groups ...domain.ConfidentialityGroup) {
	edit(w, table.Cases, string(id), func(c *domain.Case) string {
		c.Confidentiality = groups
		return string(c.ID)
	})
}

// A partner that was away must not learn that there had been something to hear.
func TestWhatIsHiddenLaterLeavesNoTrace(t *testing.T) {
	for name, hide := range waysToHide {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.listen(hospital)
			id := w.refer(hospital, "RS-1")
			w.pass(time.Second)
			before := w.feed(hospital, "")
			w.at[hospital].answers(status(http.StatusBadGateway))
			opened := must(w.register.Decide(ctx, worker, id, acceptAndTell)).Case
			w.pass(time.Second)
			w.got(hospital, "received accepted")

			hide(w, opened)
			w.at[hospital].answers(nil)
			w.passed.Add(int64(time.Hour))
			if after := w.feed(hospital, ""); !reflect.DeepEqual(after, before) { // before the node has looked
				t.Errorf("the feed was %+v, and is %+v", before, after)
			}
			w.is(nil, w.Send(ctx))
			w.pass(time.Hour)
			w.got(hospital, "")
			if after := w.feed(hospital, ""); !reflect.DeepEqual(after, before) || w.store.Holds(table.PartnerEvents, "accepted") {
				t.Errorf("the feed was %+v, and is %+v; or the event is still stored", before, after)
			}
		})
	}
}

func TestAProgramThatIsOffGetsNothingAndKeepsNothingHidden(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	first, second := w.refer(hospital, "RS-1"), w.refer(hospital, "RS-2")
	opened := must(w.register.Decide(ctx, worker, first, acceptAndTell)).Case
	w.is(nil, w.Look(ctx))
	must(w.apps.Revoke(ctx, head, hospital, ""))
	waysToHide["the person is erased"](w, opened)
	must(w.register.Decide(ctx, worker, second, acceptAndTell))
	w.pass(time.Hour)
	if w.got(hospital, ""); w.store.Holds(table.PartnerEvents, "accepted") || must(w.Get(ctx, head, hospital)).Hears {
		t.Error("it has an event that it may not read")
	}
	must(w.apps.AddToken(ctx, head, hospital, partnerapp.NewAppToken{}))
	w.pass(time.Second)
	w.got(hospital, "received received accepted")
}

func TestAReaderOfTheFeedMissesNothing(t *testing.T) {
	w := newWorld(t)
	var seen []webhook.Event
	cursor := ""
	catchUp := func(want string) {
		t.Helper()
		from := len(seen)
		for more := true; more; {
			page := must(w.Feed(ctx, w.agents[hospital], cursor, 2))
			seen, cursor, more = append(seen, page.Items...), page.Next, page.More
		}
		if got := kindsOf(seen[from:]); got != want {
			t.Fatalf("%q, want %q", got, want)
		}
	}
	catchUp("")
	ids := []partnerintake.ID{w.refer(hospital, "RS-1"), w.refer(hospital, "RS-2"), w.refer(hospital, "RS-3")}
	w.pass(time.Second)
	catchUp("received received received")
	catchUp("")

	w.pass(-time.Hour) // the clock is set back
	opened := must(w.register.Decide(ctx, worker, ids[0], acceptAndTell)).Case
	w.pass(time.Second)
	w.refer(hospital, "RS-4")
	w.pass(time.Second)
	setConfidentiality(w, opened, "HIV") // for a moment, between two looks
	catchUp("received")
	setConfidentiality(w, opened)
	w.pass(time.Second)
	catchUp("accepted")

	w.is(domain.Invalid, errorOf(w.Feed(ctx, w.agents[hospital], cursor[1:], 0)))
	w.is(domain.Invalid, errorOf(w.Feed(ctx, w.agents[hospital], "", 101)))
}

func TestAStartTakesNoEventBack(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	must(w.register.Decide(ctx, worker, w.refer(hospital, "RS-1"), acceptAndTell))
	w.is(nil, w.Look(ctx))
	before := w.feed(hospital, "")
	w.restart()
	w.is(domain.Unavailable, w.Look(ctx))
	w.is(domain.Unavailable, errorOf(w.Feed(ctx, w.agents[hospital], "", 0)))
	w.is(nil, w.Send(ctx))
	w.got(hospital, "")
	w.is(nil, w.cases.Rebuild(ctx, nil))
	w.pass(time.Second)
	if got := w.got(hospital, "received accepted"); !reflect.DeepEqual(got, before.Items) {
		t.Errorf("%+v, want %+v", got, before.Items)
	}
}

func TestAnEventThatARestoreLostComesAgainWithItsID(t *testing.T) {
	w := newWorld(t)
	w.refer(hospital, "RS-1")
	w.pass(time.Second)
	before := w.feed(hospital, "")
	w.store.Drop(func(k domaintest.Key) bool { return k.Table == table.PartnerEvents || k.Table == table.Webhooks })
	w.pass(time.Hour)
	if again := w.feed(hospital, before.Next).Items; len(again) != 1 || again[0].ID != before.Items[0].ID {
		t.Errorf("%+v, want the id of %+v", again, before.Items)
	}
}

func TestAReferralThatCannotBeReadStopsNoOther(t *testing.T) {
	w := newWorld(t)
	damaged := string(w.refer(hospital, "RS-1"))
	w.refer(hospital, "RS-2")
	w.refer(clinic, "K-1")
	w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.PartnerReferrals, damaged, damaged, "no file") }))
	if w.Look(ctx) == nil || len(w.feed(hospital, "").Items) != 1 || len(w.feed(clinic, "").Items) != 1 {
		t.Errorf("it is not reported, or the feeds are %+v and %+v", w.feed(hospital, ""), w.feed(clinic, ""))
	}
}

func FuzzCursor(f *testing.F) {
	w := newWorld(f)
	w.refer(hospital, "RS-1")
	other := w.refer(clinic, "K-1")
	w.pass(time.Second)
	f.Add(w.feed(clinic, "").Next)
	f.Add("ffff")
	f.Fuzz(func(t *testing.T, text string) {
		for _, cursor := range []string{text, paging.Key(text).Cursor()} {
			page, err := w.Feed(ctx, w.agents[hospital], cursor, 0)
			if err != nil && !errors.Is(err, domain.Invalid) || strings.Contains(fmt.Sprint(page.Items), string(other)) {
				t.Errorf("%+v, %v", page, err)
			}
		}
	})
}
