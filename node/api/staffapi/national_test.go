package staffapi_test

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"io"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/referrals/directory"
	"serasi/node/tests/featuretest"
	"serasi/replication/ledger"
)

// onlyMember is a federation of one.
type onlyMember struct{}

func (onlyMember) Fetch(context.Context, domain.BalaiCode, peer.Call, string, int64) ([]byte, error) {
	return nil, io.EOF
}

func (w *world) newNational() *national.Service {
	base := featuretest.Base("MGL", w.store, w.clock.now)
	base.Zone = time.UTC
	s, err := national.New(national.Config{
		Base: base, Key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), Members: onlyMember{}, Reports: newReports(w.t, w.store, w.clock),
		Spread: importexport.WriteSheets, ReadSheets: importexport.ReadSheets,
		KeyHistory: func(context.Context) (json.RawMessage, error) { return nil, nil },
		Directory: func() ([]directory.Candidate, error) {
			return []directory.Candidate{{Profile: directory.Profile{Name: "Sentra Efata", Region: "53.71"}}}, nil
		},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

var _ = addFeature("national", func(w *world) staffapi.Calls { return staffapi.NationalCalls(w.newNational()) }, everyNationalCall)

func everyNationalCall(w *world, do doer) {
	at := base + "/national/" + string(report.MonthOf(w.clock.now().UTC()).Add(-2))
	do(w, "head", "POST", at+"/tables", `{"tables":[{"balai":"Efata","figures":{"open":20,"in":9,"out":2,"close":27}}]}`, 200)
	w.do("head", "POST", at+"/tables", `{"tables":[{"balai":"Efata","figures":{"open":20}}]}`).want(422).fault("body.tables[0].figures.in")
	var c national.Country
	do(w, "head", "GET", base+"/national", "", 200).into(&c)
	if c.Total.Figures[national.Closing].N != 27 || !c.Total.Figures[national.Out].Hidden() {
		w.t.Errorf("%+v", c.Total)
	}
	for _, path := range []string{"", "/columns", "/file?format=csv", "/file", "/statements", "/blank", "/own"} {
		do(w, "head", "GET", at+path, "", 200)
		do(w, "budi", "GET", at+path, "", 403)
	}
	do(w, "head", "POST", at+"/correction", `{"hash":"00"}`, 409)
	do(w, "head", "POST", at+"/withdrawal", `{"balai":"efata"}`, 204)
	const form = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"t.csv\"\r\n\r\nBalai;Awal;Masuk;Keluar;Akhir\nEfata;20;0;0;20\n\r\n--x--\r\n"
	do(w, "head", "POST", at+"/tables/file", form, 200, media("multipart/form-data; boundary=x"))
	w.do("head", "POST", at+"/tables/file", `{}`, media("application/json")).want(415)
}

func (onlyMember) Announce(string, []byte) error       { return nil }
func (onlyMember) Announcements(string) broadcast.View { return broadcast.View{Member: true} }

func (onlyMember) Keys(domain.BalaiCode) ledger.Keys { return ledger.Keys{} }
