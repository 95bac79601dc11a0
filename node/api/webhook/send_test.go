package webhook_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest/wait"
)

func (c call) signedWith(secret string) bool {
	return must(standardwebhooks.NewWebhook(secret)).VerifyIgnoringTimestamp(c.body, c.header) == nil
}

func (w *world) log(state string) []webhook.WebhookDelivery {
	return must(w.Deliveries(ctx, head, hospital, state, "", 0)).Items
}

func TestASecretChangesWithoutAGap(t *testing.T) {
	w := newWorld(t)
	first := w.listen(hospital)
	if again := w.listen(hospital); again != "" || must(w.Get(ctx, head, hospital)).Secret != "" {
		t.Error("the secret is shown twice")
	}
	second := must(w.NewSecret(ctx, head, hospital)).Secret
	for i, formerSigns := range []bool{true, false} {
		w.refer(hospital, fmt.Sprint("RS-", i))
		w.pass(4 * 24 * time.Hour)
		c := w.at[hospital].take()[0]
		if !c.signedWith(second) || c.signedWith(first) != formerSigns || c.header.Get("Webhook-Id") != c.ID ||
			c.header.Get("Webhook-Timestamp") != fmt.Sprint(w.now().Unix()) || !strings.HasPrefix(c.header.Get("Content-Type"), "application/cloudevents+json") {
			t.Errorf("after %d days: %v", 4*i+4, c.header)
		}
	}
	if lines := fmt.Sprint(w.trail.lines); strings.Contains(lines, "whsec_") || strings.Contains(lines, "/serasi") {
		t.Errorf("the trail has a secret, or the path of the address: %s", lines)
	}
}

func TestAReceiverThatIsDownForADayMissesNothing(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	w.listen(clinic)
	w.at[hospital].answers(status(http.StatusBadGateway))
	for hour := range 24 {
		w.refer(hospital, fmt.Sprint("RS-", hour))
		w.refer(clinic, fmt.Sprint("K-", hour))
		w.pass(time.Hour)
		w.got(clinic, "received")
	}
	if hook := must(w.Get(ctx, head, hospital)); hook.Waiting != 24 || hook.Failing.IsZero() || hook.Stopped != "" || w.told != nil {
		t.Fatalf("%+v, and the head was told %q", hook, w.told)
	}
	w.at[hospital].take()
	w.at[hospital].answers(nil)
	w.pass(time.Minute)
	got := w.got(hospital, strings.TrimSpace(strings.Repeat("received ", 24)))
	for _, e := range w.feed(hospital, "").Items {
		if !slices.Contains(got, e) {
			t.Errorf("%+v is missing", e)
		}
	}
}

func TestAReceiverThatHangsDelaysNoOther(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	w.listen(clinic)
	hangs := make(chan struct{})
	w.at[hospital].answers(func(http.ResponseWriter, call) { <-hangs })
	running, stop := context.WithCancel(ctx)
	var node sync.WaitGroup
	node.Go(func() { w.Run(running) })
	defer func() {
		stop()
		node.Wait()
		close(hangs)
	}()
	w.refer(hospital, "RS-1")
	wait.For(t, "the call that hangs", func() bool { return len(w.at[hospital].take()) > 0 })
	w.refer(clinic, "K-1")
	wait.For(t, "the other call", func() bool { return len(w.at[clinic].take()) > 0 })
	if log := w.log(webhook.Waiting); len(log) != 1 || len(log[0].Tries) > 0 {
		t.Errorf("the first call has ended before: %+v", log)
	}
}

func TestRetryAfterIsHeeded(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	w.at[hospital].answers(func(a http.ResponseWriter, _ call) {
		a.Header().Set("Retry-After", "3600")
		a.WriteHeader(http.StatusTooManyRequests)
	})
	w.refer(hospital, "RS-1")
	w.pass(0)
	first := w.got(hospital, "received")
	w.at[hospital].answers(nil)
	w.refer(hospital, "RS-2")
	w.pass(59 * time.Minute)
	w.got(hospital, "")
	w.pass(time.Minute)
	if again := w.got(hospital, "received received"); again[0] != first[0] {
		t.Errorf("%+v, want %+v", again[0], first[0])
	}
	if tries := w.log("")[1].Tries; len(tries) != 2 || tries[0].Status != 200 || tries[1].Status != 429 {
		t.Errorf("the log has %+v", tries)
	}

	now := w.now()
	for text, want := range map[string]time.Duration{
		"": 0, "-5": 0, "soon": 0, "120": 2 * time.Minute, "99999999999999999999999": 24 * time.Hour,
		now.Add(time.Hour).Format(http.TimeFormat): time.Hour, now.Add(-time.Hour).Format(http.TimeFormat): 0,
	} {
		if got := (webhook.Outcome{Status: 503, RetryAfter: text}).Wait(now); got != want {
			t.Errorf("%q: %v, want %v", text, got, want)
		}
	}
}

func TestTheHeadIsToldOfADeadAddress(t *testing.T) {
	for why, tt := range map[string]struct{ status, calls int }{webhook.Gone: {http.StatusGone, 1}, webhook.Silent: {http.StatusNotFound, 10}} {
		w := newWorld(t)
		w.listen(hospital)
		w.at[hospital].answers(status(tt.status))
		w.refer(hospital, "RS-1")
		for range 5 * 24 {
			w.pass(time.Hour)
		}
		hook, calls := must(w.Get(ctx, head, hospital)), w.at[hospital].take()
		if hook.Stopped != why || len(calls) != tt.calls || !slices.Equal(w.told, []string{"webhook RSUD Contoh"}) {
			t.Fatalf("%s: %+v after %d calls, and the head was told %q", why, hook, len(calls), w.told)
		}
		w.is(domain.Conflict, errorOf(w.SendAgain(ctx, head, hospital, calls[0].ID)))

		w.at[hospital].answers(nil)
		w.refer(hospital, "RS-2")
		w.pass(time.Hour)
		w.got(hospital, "")
		w.listen(hospital)
		w.pass(0)
		w.got(hospital, "received received")
	}
}

func TestOneEventThatIsRefusedStopsNoOtherAndIsSentAgainByHand(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	refused := string(w.refer(hospital, "RS-0"))
	w.at[hospital].answers(func(a http.ResponseWriter, c call) {
		if c.Subject == refused {
			a.WriteHeader(http.StatusBadRequest)
		}
	})
	for i := 1; i <= 12; i++ {
		w.pass(25 * time.Hour)
		w.refer(hospital, fmt.Sprint("RS-", i))
		w.pass(time.Minute)
	}
	failed := w.log(webhook.Failed)
	if len(failed) != 1 || len(w.log(webhook.Delivered)) != 12 || !slices.Equal(w.told, []string{"undelivered RSUD Contoh"}) {
		t.Fatalf("the log has %+v, and the head was told %q", w.log(""), w.told)
	}
	w.at[hospital].take()
	w.at[hospital].answers(nil)
	w.is(domain.Forbidden, errorOf(w.SendAgain(ctx, worker, hospital, failed[0].ID)))
	w.listen(clinic)
	w.is(domain.NotFound, errorOf(w.SendAgain(ctx, head, clinic, failed[0].ID)))
	must(w.SendAgain(ctx, head, hospital, failed[0].ID))
	w.pass(0)
	if got := w.got(hospital, "received"); got[0].ID != failed[0].ID || len(w.log(webhook.Failed)) > 0 {
		t.Errorf("%+v", got)
	}
}

func TestARemovedAddressIsNotCalled(t *testing.T) {
	w := newWorld(t)
	first := w.listen(hospital)
	w.refer(hospital, "RS-1")
	w.is(nil, w.Look(ctx))
	must(w.Remove(ctx, head, hospital))
	w.pass(time.Hour)
	w.is(domain.NotFound, errorOf(w.NewSecret(ctx, head, hospital)))
	if second := w.listen(hospital); second == "" || second == first {
		t.Error("the secret has outlived its address")
	}
	w.pass(time.Hour)
	if w.got(hospital, ""); len(w.feed(hospital, "").Items) != 1 {
		t.Error("the feed has lost the event")
	}
}

// The address may have been given up, and a consent withdrawn, in the time that the node has forgotten.
func TestAfterARestoreNothingIsSentUntilTheHeadSaysSo(t *testing.T) {
	w := newWorld(t)
	w.listen(hospital)
	w.refer(hospital, "RS-1")
	w.is(nil, w.Look(ctx))
	w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error {
		return errorOf(access.AuditTrail{Clock: w.now}.Suspend(tx, access.AfterBackup, w.now()))
	}))
	w.pass(time.Hour)
	w.store.Drop(func(k domaintest.Key) bool { return k.ID == access.SuspensionRow.ID }) // the review is done
	w.pass(time.Hour)
	if w.got(hospital, ""); must(w.Get(ctx, head, hospital)).Stopped != webhook.Restored || len(w.told) != 1 {
		t.Errorf("it is not stopped, or the head was told %q", w.told)
	}
	w.listen(hospital)
	w.pass(0)
	w.got(hospital, "received")
}

func FuzzRetryAfter(f *testing.F) {
	f.Add("120")
	f.Add("Mon, 02 Mar 2026 04:00:00 GMT")
	f.Fuzz(func(t *testing.T, text string) {
		if got := (webhook.Outcome{Status: 429, RetryAfter: text}).Wait(time.Unix(1772420400, 0)); got < 0 || got > 24*time.Hour {
			t.Error(got)
		}
	})
}
