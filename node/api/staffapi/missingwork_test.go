package staffapi_test

import (
	"context"
	"strings"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
)

// missingWork stands for a restored node, which takes a federation.
type missingWork struct{}

func (missingWork) List(context.Context, domain.Actor) (restorereview.MissingWork, error) {
	item := restorereview.SetAsideItem{ID: "1", Entries: []restorestate.SetAsideEntry{{Kind: "notes", At: time.Now()}}}
	return restorereview.MissingWork{Behind: &restorestate.Gap{To: time.Now()}, SetAside: []restorereview.SetAsideItem{item}}, nil
}

func (missingWork) Finish(context.Context, domain.Actor, string) error { return nil }

func (missingWork) ConfirmCheck(context.Context, domain.Actor, domain.CaseID) error { return nil }

func (missingWork) DestroyFolder(context.Context, domain.Actor, string) error { return nil }

var _ = addFeature("missing work", func(*world) staffapi.Calls {
	return staffapi.MissingWorkCalls(missingWork{}, func(context.Context, domain.Actor) error { return nil })
}, func(w *world, do doer) {
	id := strings.Repeat("a", 32)
	do(w, "head", "GET", base+"/node/missing-work", "", 200)
	do(w, "head", "DELETE", base+"/node/missing-work/"+id, "", 204)
	do(w, "head", "DELETE", base+"/node/former-folders/serasi.former-20270103-093000", "", 204)
	do(w, "head", "POST", base+"/cases/"+id+"/repair-check", "", 204)
	do(w, "head", "POST", base+"/keepers/go-on", "", 204)
})
