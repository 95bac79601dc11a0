package staffapi_test

import (
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

var _ = addFeature("shifts", func(w *world) staffapi.Calls {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	shared := feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now}
	return staffapi.ShiftCalls(shift.New(shared, w.cases, nil), w.cases, w.accounts.Accounts)
}, everyShiftCall)

func everyShiftCall(w *world, do doer) {
	at, today := w.open(), w.clock.now().UTC().Format(time.DateOnly)
	id := tail(at)
	var dormitory care.Dormitory
	var medicine, course struct{ ID string }
	w.do("head", "POST", base+"/houses", `{"name":"Cempaka","beds":[{"name":"1"}]}`).want(201).into(&dormitory)
	w.do("budi", "POST", at+"/stays", `{"bed":"`+string(dormitory.Beds[0].ID)+`","from":"`+today+`"}`).want(201)
	w.do("budi", "POST", at+"/medicines", `{"name":"Metformin","dose":"1","prescriber":"dokter","times":["00:00"]}`).want(201).into(&medicine)
	home, staff := base+"/houses/"+string(dormitory.ID), base+"/workplaces/"+string(dormitory.ID)+"/staff"
	do(w, "budi", "POST", at+"/rounds", `{"time":"00:00","doses":[{"medicine":"`+medicine.ID+`","step":1,"outcome":"taken"}]}`, 204)
	do(w, "budi", "POST", home+"/roll-call", `{"changes":[{"case":"`+id+`","state":"izin"}]}`, 204)
	do(w, "budi", "POST", home+"/still-here", `{"case":"`+id+`"}`, 204)
	do(w, "budi", "POST", home+"/notes", `{"notes":[{"case":"`+id+`","text":"Pulang dua hari"}]}`, 204)
	do(w, "budi", "POST", at+"/timeline/search", `{"q":"pulang"}`, 200)
	do(w, "budi", "POST", base+"/group-sessions", `{"activity":"Senam","component":"K4a","present":["`+id+`"]}`, 204)

	details := `{"name":"Menjahit","trade":"menjahit","from":"` + today + `","until":"` + today + `","places":1}`
	w.do("head", "POST", base+"/courses", details).want(201).into(&course)
	w.do("budi", "PUT", at+"/courses/"+course.ID, "{}").want(200)
	attendance := base + "/courses/" + course.ID + "/attendance"
	do(w, "budi", "POST", attendance, `{"present":["`+id+`"]}`, 204)
	for _, path := range []string{home + "/shift?with=notes", home + "/dose-charts", attendance, staff, base + "/workplaces"} {
		do(w, "budi", "GET", path, "", 200)
	}

	// The tests of package shift have the nurse and the photo that let these succeed.
	do(w, "head", "POST", staff, `{"staff":[{"user":"`+string(w.users["desk"].ID)+`","as":"perawat"}]}`, 422)
	do(w, "head", "DELETE", staff+"/"+string(w.users["desk"].ID), "", 204)
	do(w, "budi", "POST", at+"/portrait", "{}", 204)
	do(w, "budi", "GET", at+"/portrait", "", 404)
}
