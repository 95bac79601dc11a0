package bench

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

// benchHospitals refer and follow by FHIR while the staff work.
type benchHospitals struct {
	*benchOffice
	referrals, reads int // a second
	tokens           []string
	http             *http.Client

	mu   sync.Mutex // guards what follows
	sent []benchReferral
	took map[string][]float64 // milliseconds, by the kind of call
	err  error
}

type benchReferral struct{ token, number, id string }

// referralsOfOneHospital stays below what a partner may have unanswered.
const referralsOfOneHospital = 150

// connect gives tokens to as many hospitals as a time needs, and sends the first referral.
func (h *benchHospitals) connect(ctx context.Context, long time.Duration) error {
	if h.referrals+h.reads == 0 {
		return nil
	}
	h.took, h.http = map[string][]float64{}, &http.Client{Timeout: time.Minute, Transport: &http.Transport{MaxIdleConnsPerHost: 64}}
	if err := h.OpenPublicPorts(ctx); err != nil {
		return err
	}
	for i := range h.referrals*int(long.Seconds())/referralsOfOneHospital + 1 {
		who := client.PartnerBody{Name: fmt.Sprintf("Rumah sakit %03d", i), Kind: "rumah sakit"}
		token, err := demo.ConnectApp(ctx, h.As(h.only.Code, demo.Head), who, client.AppTerms{Purpose: "bench", Scopes: []string{"fhir"}})
		if err != nil {
			return err
		}
		h.tokens = append(h.tokens, token)
	}
	err := h.refer(ctx, 0)
	clear(h.took)
	return err
}

// work calls until hours ends. A call does not wait for the one before, so a slow node does not lessen its own load.
func (h *benchHospitals) work(hours context.Context) error {
	var calls sync.WaitGroup
	began := time.Now()
	due := func(n, perSecond int) time.Duration {
		return time.Until(began.Add(time.Duration(n) * time.Second / time.Duration(perSecond)))
	}
	pace := func(perSecond int, call func(context.Context, int) error) {
		for n := 1; perSecond > 0 && hours.Err() == nil && poll.Pause(hours, due(n, perSecond)) == nil; n++ {
			calls.Go(func() {
				err := call(context.WithoutCancel(hours), n)
				h.mu.Lock()
				defer h.mu.Unlock()
				h.err = cmp.Or(h.err, err)
			})
		}
	}
	calls.Go(func() { pace(h.referrals, h.refer) })
	calls.Go(func() { pace(h.reads, h.read) })
	calls.Wait()
	return h.err
}

// refer sends the n-th referral. Staff accept every fifth with consent: to tell of a case costs most.
func (h *benchHospitals) refer(ctx context.Context, n int) error {
	r := benchReferral{token: h.tokens[n%len(h.tokens)], number: fmt.Sprint("RJK-", n)}
	var answer struct {
		Entry []struct{ Resource struct{ ID string } }
	}
	if err := h.call(ctx, "FHIR referral", r.token, "", demo.HospitalReferral(r.number, anyOne(h.names)), &answer); err != nil {
		return err
	}
	r.id = answer.Entry[0].Resource.ID
	h.mu.Lock()
	h.sent = append(h.sent, r)
	h.mu.Unlock()
	if n%5 != 0 {
		return nil
	}
	_, err := h.Session(h.only.Code, demo.Worker).DecideInbound(ctx, r.id, client.ReferralDecision{Accept: true, Agrees: "person"})
	return err
}

// read reads a Task eight times in ten, and else searches by a number or for what has just changed.
func (h *benchHospitals) read(ctx context.Context, n int) error {
	h.mu.Lock()
	r := h.sent[rand.IntN(len(h.sent))]
	h.mu.Unlock()
	kind, path := "FHIR read", "/Task/"+r.id
	switch n % 10 {
	case 0:
		kind, path = "FHIR search", "/Task?_include=Task:focus&identifier="+r.number
	case 5:
		kind, path = "FHIR search", "/Task?_lastUpdated=gt"+url.QueryEscape(time.Now().Add(-5*time.Second).Format(time.RFC3339))
	}
	return h.call(ctx, kind, r.token, path, "", &struct{}{})
}

func (h *benchHospitals) call(ctx context.Context, kind, token, path, body string, answer any) error {
	began := time.Now()
	err := CallFHIR(ctx, h.http, token, h.only.Public+"/fhir"+path, body, answer)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.took[kind] = append(h.took[kind], time.Since(began).Seconds()*1000)
	return err
}

// CallFHIR gets an address or, with a body, posts to it.
func CallFHIR(ctx context.Context, by *http.Client, token, address, body string, answer any) error {
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	req, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(body))
	if err != nil {
		return err
	}
	req.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {demo.FHIRType}}
	resp, err := by.Do(req)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(resp.Body)
	if err = cmp.Or(err, resp.Body.Close()); err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s: %s", address, resp.Status, text)
	}
	return cmp.Or(err, json.Unmarshal(text, answer))
}

// findings are the times as the hospitals saw them.
func (h *benchHospitals) findings(long time.Duration) (all []finding) {
	for _, kind := range []string{"FHIR referral", "FHIR read", "FHIR search"} {
		if ms, n := slices.Sorted(slices.Values(h.took[kind])), len(h.took[kind]); n > 0 {
			note := fmt.Sprintf("%d calls, %.1f a second; p50 %.1f, p99 %.1f", n, float64(n)/long.Seconds(), ms[n/2], ms[n*99/100])
			all = append(all, finding{kind + ", p95", ms[n*95/100], "ms", note})
		}
	}
	return all
}
