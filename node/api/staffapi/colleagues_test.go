package staffapi_test

import "serasi/node/domain"

func everyOwnPartCall(w *world, do doer, c domain.Case) {
	at, own := base+"/cases/"+string(c.ID), base+"/assisted/"+string(c.ID)
	const metformin = `{"name":"Metformin","dose":"1 tablet","prescriber":"dr. Laksmi"`
	var made struct{ ID string }
	do(w, "budi", "POST", at+"/medicines", metformin+`,"times":["07:00"]}`, 201).into(&made)
	line := at + "/medicines/" + made.ID
	do(w, "budi", "PUT", line, metformin+"}", 200, ifMatch(`"1"`))
	do(w, "budi", "POST", line+"/continue", "", 200, ifMatch(`"2"`))
	do(w, "budi", "POST", at+"/doses", `{"medicine":"`+made.ID+`","outcome":"taken"}`, 200)
	do(w, "budi", "POST", line+"/confirm", "{}", 200, ifMatch(`"2"`))
	do(w, "budi", "POST", at+"/medicine-preview", `{"line":"`+made.ID+`","order":`+metformin+`,"times":["07:00"]}}`, 200)
	do(w, "budi", "POST", at+"/doses/backlog", `{"before":"2020-01-04T00:00:00Z","outcome":"unknown","remark":"kertas hilang"}`, 200)
	do(w, "budi", "POST", at+"/doses/return", `{"changed":"no"}`, 204)
	do(w, "budi", "POST", at+"/rounds/take-back", `{"day":"2020-01-04","time":"07:00","written":"2020-01-04T00:00:00Z"}`, 204)
	do(w, "budi", "POST", line+"/stop", `{"why":"sembuh"}`, 200, ifMatch(`"2"`))
	do(w, "budi", "PUT", at+"/allergies", `{"to":"udang"}`, 200, ifMatch(`"0"`))
	do(w, "budi", "GET", at+"/medicines", "", 200)
	do(w, "budi", "POST", at+"/reported/"+made.ID+"/compared", "", 404)
	do(w, "budi", "GET", at+"/day-doubts?day=2020-01-04", "", 200)
	do(w, "budi", "POST", at+"/earlier-aid", `{"item":"kursi roda"}`, 200)
	do(w, "budi", "GET", base+"/earlier-imports", "", 403)
	do(w, "budi", "POST", base+"/earlier-imports/repair", "{}", 403)

	// The tests of whole nodes have the accounts and the plan that let these succeed.
	do(w, "budi", "POST", own+"/sessions", `{"activity":"latihan"}`, 422)
	do(w, "budi", "DELETE", own+"/sessions/"+made.ID, "", 404)
	w.do("budi", "POST", at+"/forms", `{"form":"F3"}`).want(201).into(&made)
	do(w, "budi", "POST", at+"/forms/"+made.ID+"/requests", `{"section":"psikologis","to":"`+string(w.users["desk"].ID)+`"}`, 422)
	do(w, "budi", "DELETE", at+"/section-requests/"+made.ID, "", 404)
	section := own + "/sections/" + made.ID
	do(w, "budi", "GET", section, "", 404)
	do(w, "budi", "PUT", section, `{"values":{}}`, 404, ifMatch(`"0"`))
	do(w, "budi", "POST", section+"/signature", "", 404, ifMatch(`"0"`))
	do(w, "budi", "POST", section+"/decline", `{"why":"cuti"}`, 404)
}
