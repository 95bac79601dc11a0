package integration_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// Whoever works through a list of those who wait takes each page out of that list.
func TestNoListLosesThoseWhoWait(t *testing.T) { virtual.Test(t, testNoListLosesThoseWhoWait) }

func testNoListLosesThoseWhoWait(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	type row struct{ ID, Number string }
	workThrough := func(list string, serve func(row)) {
		t.Helper()
		var served []string
		for cursor, more := "", true; more; more = cursor != "" {
			var page domain.Page[row]
			srk.Must("worker", http.MethodGet, list+"&limit=2&cursor="+cursor, nil, &page)
			for _, r := range page.Items {
				serve(r)
				served = append(served, r.Number)
			}
			cursor = page.Next
		}
		if slices.Sort(served); len(served) != 4 || len(slices.Compact(served)) != 4 {
			t.Errorf("of the four in %s were served: %v", list, served)
		}
		refused(t, srk.Do("worker", http.MethodGet, list+"&cursor=2", nil, nil), http.StatusUnprocessableEntity, "")
	}

	var trip row
	srk.Must("worker", http.MethodPost, "/trips", map[string]string{"kind": "visit", "place": "Selo", "day": "2020-01-02"}, &trip)
	srk.Must("head", http.MethodPost, "/partners", client.PartnerBody{Name: "LKS Kasih", Kind: "lks", Contact: "Bu Endah"}, nil)
	for i, name := range []string{"Paimin", "Suparno", "Ngatini", "Karto"} {
		srk.Must("worker", http.MethodPost, "/trips/"+trip.ID+"/people", map[string]string{"need": "basic", "name": name}, nil)
		srk.Must("desk", http.MethodPost, "/inbound", client.PaperReferral{Partner: "M00001", Number: fmt.Sprint(i, "/KASIH"), Name: name, Need: "tongkat"}, nil)
	}
	workThrough("/trips/"+trip.ID+"/people?view=waiting", func(r row) {
		srk.Must("worker", http.MethodPost, "/trips/"+trip.ID+"/help", map[string]string{"number": r.Number}, nil)
	})
	workThrough("/inbound?filter=owed", func(r row) {
		var after client.InboundReferral
		srk.Must("worker", http.MethodPost, "/inbound/"+r.ID+"/decision", client.ReferralDecision{Accept: true}, &after)
		if after.Owed != "" {
			t.Fatalf("it stays in the list, owed %s", after.Owed)
		}
	})
	c.Check()
}
