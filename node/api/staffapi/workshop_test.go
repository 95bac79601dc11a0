package staffapi_test

import (
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/care/workshop"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/directory"
)

func (w *world) newWorkshop() *workshop.Service {
	post, err := peerqueue.New(peerqueue.Config{
		Self:    "SRK",
		Store:   w.store,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "BTR"} },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
		NewID:   w.disk.newID,
		Clock:   w.clock.now,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	s, err := workshop.New(workshop.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Balai: "SRK",
			Zone:  time.UTC,
			Clock: w.clock.now,
			NewID: w.disk.newID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:   w.cases,
		Courier: post,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

func everyWorkshopCall(w *world, do doer) {
	var made struct{ ID string }
	theCase := do(w, "budi", "POST", base+"/cases", intake, 201).Header().Get("Location")
	do(w, "head", "PUT", base+"/workshop/promises", `{"items":[{"device":"kruk","days":7}]}`, 200, header("If-Match", `"0"`))
	do(w, "budi", "POST", theCase+"/devices", `{"device":"kruk"}`, 201).into(&made)
	device := "/devices/" + made.ID
	do(w, "budi", "PATCH", base+device, `{"step":"diukur"}`, 200, header("If-Match", `"1"`))
	do(w, "budi", "PUT", base+device+"/order", `{"to":"BTR"}`, 200, header("If-Match", `"2"`))

	const details = `{"name":"Pijat","trade":"pijat","from":"2026-03-01","until":"2030-01-01","places":4}`
	do(w, "budi", "POST", base+"/courses", details, 201).into(&made)
	course := "/courses/" + made.ID
	do(w, "budi", "PUT", base+course, details, 200, header("If-Match", `"1"`))
	do(w, "budi", "PUT", theCase+course, `{}`, 200)
	do(w, "desk", "GET", base+"/workshop/promises", "", 200)
	for _, path := range []string{"/devices", "/devices.csv", device, "/courses", "/courses.csv", course, course + "/participants.csv"} {
		do(w, "budi", "GET", base+path, "", 200)
		do(w, "desk", "GET", base+path, "", 403)
	}

	var findings []string
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems) {
		findings = append(findings, `{"item":"`+item+`","condition":"baik"}`)
	}
	report := `{"site":"Manahan","day":"2026-03-01","findings":[` + strings.Join(findings, ",") + `]}`
	do(w, "head", "POST", base+"/directory/own/sites", report, 201).into(&made)
	do(w, "head", "GET", base+"/directory/own/sites.csv?show=periksa", "", 200)
	do(w, "head", "DELETE", base+"/directory/own/sites/"+made.ID, "", 204)
}
