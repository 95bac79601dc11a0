package demo

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"path"
	"strconv"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

const PartnerLogin, demoDistrictDesk = "mitra", "SLRT Contoh Karanganyar"

// playDistrict gives the first balai an SLRT that has sent people, unless an earlier start did.
func (d *Cluster) playDistrict(ctx context.Context) error {
	first := d.State.Nodes[0]
	if first.Public == "" {
		return nil
	}
	chief := d.As(first.Code, Head)
	if known, err := chief.ListPartners(ctx, client.ListPartnersQuery{Q: "slrt"}); err != nil || len(known.Items) > 0 {
		return err
	}
	const lks = "M00001"
	slrt, err := chief.AddPartner(ctx, client.PartnerBody{
		Name:    demoDistrictDesk,
		Kind:    "slrt",
		Address: "Jalan Contoh 7, Karanganyar",
		Agreements: []client.Memo{
			{Number: "Kesepakatan Contoh", From: "2020-08-30", Until: "2040-08-29", Partners: []string{lks}, Others: "lima balai"},
		},
	})
	if err != nil {
		return err
	}
	if err := chief.SetPartnerPlaces(ctx, lks, client.FreePlaces{Total: 24, Free: 5}); err != nil {
		return err
	}
	owner := client.NewPartnerAccount{Login: PartnerLogin, Name: "Endah Contoh", Role: "manajer"}
	account, err := chief.AddPartnerAccount(ctx, slrt.Code, owner)
	if err != nil {
		return err
	}
	jar, _ := cookiejar.New(nil) // never fails without options
	browser := http.Client{Jar: jar, Transport: d.connections(FreshConnections).Transport}
	agent := &demoAgent{ctx: ctx, browser: browser, origin: first.Public}
	agent.post("/meja/awal", url.Values{"link": {account.Link.Code}, "password": {d.State.Password}, "again": {d.State.Password}})
	return agent.sendPeople(d.As(first.Code, Worker), d.now().In(format.WIB))
}

// demoAgent fills in the forms of a person at a partner. It keeps its first error.
type demoAgent struct {
	ctx     context.Context
	browser http.Client
	origin  string
	err     error
}

// sendPeople leaves one person at home again, one declined, one unanswered and one unsigned.
func (a *demoAgent) sendPeople(staff *client.Client, now time.Time) error {
	home := a.refer("377/SLRT", "Sutinah", "1960", "P", "Tongkat dan latihan berjalan setelah jatuh.")
	declined := a.refer("398/SLRT", "Eko Prasetyo", "1999", "L", "Operasi lutut.")
	waiting := a.refer("421/SLRT", "Harjo Suwito", "1954", "L", "Tinggal sendiri dan tidak lagi dapat memasak.")
	a.refer("", "Sutrisno", "1978", "L", "Kaki palsu; yang lama patah.")
	taken, err1 := staff.DecideInbound(a.ctx, home, client.ReferralDecision{Accept: true, Agrees: "person", Text: "Silakan datang."})
	_, err2 := staff.DecideInbound(a.ctx, declined, client.ReferralDecision{
		Agrees: "person",
		Text:   "Balai tidak melakukan operasi. Mintalah rujukan puskesmas ke rumah sakit.",
	})
	_, err3 := staff.WriteInbound(a.ctx, waiting, client.NewPartnerMessage{
		Message: "Apakah ada keluarga yang dapat kami telepon?",
		Due:     now.AddDate(0, 0, 3).Format(time.DateOnly),
	})
	if err := cmp.Or(a.err, err1, err2, err3); err != nil {
		return fmt.Errorf("the district's desk: %w", err)
	}
	given := client.Service{Day: taken.Progress.Accepted, Component: "K1", Activity: "Tongkat diberikan", Base: "harian"}
	_, err1 = staff.AddService(a.ctx, taken.Case, given)
	_, err2 = staff.DischargeCase(a.ctx, taken.Case, 1, client.Discharge{
		Reason:      "tujuan tercapai",
		Outcome:     "tercapai",
		Destination: "rumah sendiri",
		After:       "Dikunjungi fasilitator SLRT.",
	})
	return cmp.Or(err1, err2)
}

// refer takes a referral through the chain; without a number it stops before the signature.
func (a *demoAgent) refer(number, name, born, sex, need string) (id string) {
	page := a.post("/meja/kirim", url.Values{
		"name": {name}, "born.y": {born}, "sex": {sex}, "need": {need}, "agrees": {"person"},
		"urgency": {"normal"}, "buat": {"ajukan"},
	})
	for step := 1; step < 3 || step == 3 && number != ""; step++ {
		a.post(page, url.Values{"buat": {"lanjut"}, "langkah": {strconv.Itoa(step)}, "number": {number}})
	}
	return path.Base(page)
}

// post sends a form and returns the page that it leads to.
func (a *demoAgent) post(page string, fields url.Values) string {
	req, err := http.NewRequestWithContext(a.ctx, http.MethodPost, a.origin+page, strings.NewReader(fields.Encode()))
	if a.err = cmp.Or(a.err, err); a.err != nil {
		return ""
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	a.browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	resp, err := a.browser.Do(req)
	if a.err = err; err != nil {
		return ""
	}
	if a.err = resp.Body.Close(); resp.StatusCode != http.StatusSeeOther {
		a.err = fmt.Errorf("%s: %s", page, resp.Status)
	}
	return resp.Header.Get("Location")
}
