package staffapi_test

import (
	"fmt"
	"strings"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/care/fieldwork"
	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

var _ = addFeature("field work", func(w *world) staffapi.Calls {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	shared := feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: w.disk.newID}
	return staffapi.FieldCalls(fieldwork.New(fieldwork.Config{Base: shared, Cases: w.cases}))
}, everyFieldCall)

func everyFieldCall(w *world, do doer) {
	at, id, device := base+"/field", tail(w.open()), strings.Repeat("d", 32)
	do(w, "head", "PUT", at, `{"allowed":true,"contact":"Piket","phone":"0293555010"}`, 200)
	do(w, "budi", "GET", at, "", 200)
	var pack fieldwork.FieldPack
	do(w, "budi", "POST", at+"/packs", fmt.Sprintf(`{"device":%q,"label":"Biru","cases":[%q]}`, device, id), 200).into(&pack)
	do(w, "budi", "GET", at+"/packs/"+pack.ID, "", 200)
	do(w, "budi", "GET", at+"/packs/"+pack.ID+"/changes?have="+pack.Version+"&entries="+device, "", 200)
	do(w, "head", "GET", at+"/phones", "", 200)
	do(w, "budi", "POST", at+"/reports", fmt.Sprintf(`{"device":%q,"unsent":2}`, device), 200)
	do(w, "sari", "GET", at+"/unsent", "", 200)
	do(w, "head", "GET", at+"/phones/"+device, "", 200)
	do(w, "head", "POST", at+"/phones/"+device+"/lost", "", 204)
	now := w.clock.now().Format(time.RFC3339)
	for i := range 2 {
		const entry = `{"id":"%032d","kind":"visit","pack":%q,"case":%q,"at":%q,"written":%[4]q,"values":{"text":["Sehat"]}}`
		sealed, err := phoneseal.Seal(pack.Key, "serasi field entry 1", string(pack.User), fmt.Appendf(nil, entry, i, pack.ID, id, now))
		if err != nil {
			w.t.Fatal(err)
		}
		do(w, "budi", "POST", at+"/entries", fmt.Sprintf(`{"writer":%q,"sealed":%q,"clock":%q}`, pack.User, sealed, now), 200)
	}
	var waiting domain.Page[fieldwork.WaitingEntry]
	do(w, "budi", "GET", at+"/entries", "", 200).into(&waiting)
	do(w, "budi", "GET", at+"/entries/"+waiting.Items[0].ID, "", 200)
	do(w, "budi", "POST", at+"/entries/"+waiting.Items[0].ID+"/file", `{"accept":"phone lost"}`, 200)
	do(w, "budi", "POST", at+"/entries/"+waiting.Items[1].ID+"/discard", "", 204)
}
