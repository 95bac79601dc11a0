package api_test

import (
	"context"
	"strings"
	"time"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/internal/restorestate"
	"serasi/node/internal/setaside"
)

// missingWork stands for a restored node, which takes a federation.
type missingWork struct{}

func (missingWork) List(context.Context, casework.Actor) (setaside.MissingWork, error) {
	item := setaside.SetAsideItem{ID: "1", Entries: []restorestate.SetAsideEntry{{Kind: "notes", At: time.Now()}}}
	return setaside.MissingWork{Behind: &restorestate.Gap{To: time.Now()}, SetAside: []setaside.SetAsideItem{item}}, nil
}

func (missingWork) Finish(context.Context, casework.Actor, string) error { return nil }

func (missingWork) ConfirmCheck(context.Context, casework.Actor, casework.CaseID) error { return nil }

var _ = addRoom("missing work", func(*world) api.Calls {
	return api.MissingWorkCalls(missingWork{}, func(context.Context, casework.Actor) error { return nil })
}, func(w *world, do doer) {
	id := strings.Repeat("a", 32)
	do(w, "head", "GET", base+"/node/missing-work", "", 200)
	do(w, "head", "DELETE", base+"/node/missing-work/"+id, "", 204)
	do(w, "head", "POST", base+"/cases/"+id+"/repair-check", "", 204)
	do(w, "head", "POST", base+"/keepers/go-on", "", 204)
})
