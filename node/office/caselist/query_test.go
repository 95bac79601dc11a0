package caselist

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/domaintest"
)

// A filter that can be saved keeps its meaning when it is saved again.
func FuzzFilter(f *testing.F) {
	f.Add("sex=perempuan&age=..17&age=60..<70&served=this-quarter&and.served=2026-11&sort=-age&column=village")
	f.Add("village=Desa+Karangmangu&worker=me&by=item&by=left&measure=rupiah&opened=1/2/2026..")
	f.Add("age=NaN&%zz")
	f.Fuzz(func(t *testing.T, filter string) {
		err := new(domaintest.Store).View(func(tx domain.Tx) error {
			req := request{today: dayOf(time.Date(2026, 5, 31, 0, 0, 0, 0, time.UTC)), catalogue: &catalogue{tx: tx}}
			if saved, err := req.normalize(filter); err == nil {
				if again, err := req.normalize(saved); err != nil || again != saved {
					t.Errorf("%q became %q, then %q: %v", filter, saved, again, err)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}
