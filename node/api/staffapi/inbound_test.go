package staffapi_test

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerintake"
)

func (w *world) newDistrict() *partnerintake.StaffService {
	register, err := partnerintake.Open(partnerintake.Config{
		Blobs: w.disk,
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: w.accounts.trail},
			Balai: "SRK",
			Zone:  time.UTC,
			Clock: w.clock.now,
			NewID: w.disk.newID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Accounts: w.accounts.Accounts,
		Cases:    w.cases,
		Partners: w.partners,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return register
}

// everyInboundCall gives an LKS places, a scan and an account, and answers its letter.
func everyInboundCall(w *world, do doer) {
	var made struct{ ID string }
	lks := do(w, "head", "POST", base+"/partners", `{"name":"LKS Kasih","kind":"lks"}`, 201).Header().Get("Location")
	do(w, "head", "PUT", lks+"/places", `{"total":20,"free":3}`, 204)
	do(w, "budi", "GET", base+"/partners.csv?q=kasih", "", 200)
	do(w, "head", "GET", base+"/inbox?view=all", "", 200)
	do(w, "budi", "POST", base+"/inbox/search", `{"q":"kasih"}`, 200)
	do(w, "budi", "GET", base+"/sent", "", 200)
	const scan = "--b\r\nContent-Disposition: form-data; name=title\r\n\r\n12/2026\r\n" +
		"--b\r\nContent-Disposition: form-data; name=file; filename=a.pdf\r\n\r\n%PDF-1.4\r\n--b--\r\n"
	do(w, "head", "POST", lks+"/scans", scan, 201, header("Content-Type", "multipart/form-data; boundary=b")).into(&made)
	if got := do(w, "budi", "GET", lks+"/scans/"+made.ID, "", 200).Body.String(); got != "%PDF-1.4" {
		w.t.Errorf("the scan is %q", got)
	}
	do(w, "budi", "DELETE", lks+"/scans/"+made.ID, "", 403)
	do(w, "head", "DELETE", lks+"/scans/"+made.ID, "", 204)
	do(w, "budi", "GET", lks+"/scans/"+made.ID, "", 404)

	do(w, "head", "POST", lks+"/accounts", `{"login":"endah","name":"Endah","role":"kepala balai"}`, 422)
	do(w, "head", "POST", lks+"/accounts", `{"login":"endah","name":"Endah","role":"staf"}`, 201).into(&made)
	do(w, "head", "GET", lks+"/accounts", "", 200)
	do(w, "head", "GET", lks+"/accounts.csv", "", 200)
	do(w, "head", "POST", base+"/partner-accounts/"+string(w.users["budi"].ID)+"/link", "", 404)
	do(w, "head", "POST", base+"/partner-accounts/"+made.ID+"/link", "", 200)
	do(w, "head", "PUT", base+"/partner-accounts/"+made.ID, `{"disabled":true}`, 200)

	letter := `{"partner":"` + tail(lks) + `","number":"7/LKS/I","need":"kursi roda"}`
	at := do(w, "budi", "POST", base+"/inbound", letter, 201).Header().Get("Location")
	do(w, "budi", "GET", base+"/inbound?filter=owed&number=7", "", 200)
	do(w, "budi", "GET", base+"/inbound.csv", "", 200)
	do(w, "budi", "GET", at, "", 200)
	do(w, "budi", "POST", at+"/decision", `{"accept":true}`, 200)
	do(w, "budi", "POST", at+"/messages", `{"message":"Dijemput Senin"}`, 409)
	do(w, "budi", "POST", at+"/consent", `{"agrees":"person"}`, 200)
	do(w, "budi", "POST", at+"/messages", `{"message":"Dijemput Senin"}`, 200)
	do(w, "budi", "POST", at+"/settle", `{"seen":0}`, 200)
}
