package staffapi_test

import "serasi/node/cases/caseload"

func everyDangerCall(w *world, do doer) {
	at := base + "/cases/" + string(w.filed().ID)
	var incident caseload.ReportedIncident
	var seen caseload.DangerView
	w.do("budi", "POST", at+"/incident-reports", `{"event":"kekerasan","account":"Dipukul tamu"}`).want(201).into(&incident)
	w.do("budi", "GET", at+"/danger", "").want(200).into(&seen)
	signs := `"signs":["` + seen.Mark.Signs[0].ID + `"]`
	do(w, "budi", "POST", at+"/incident-reports", `{"event":"sakit","account":"Demam"}`, 201)
	do(w, "budi", "POST", at+"/incident-reports/"+incident.ID+"/handling", `{"done":"Tamu dilarang datang"}`, 200)
	do(w, "budi", "GET", at+"/incident-reports", "", 200)
	do(w, "head", "POST", at+"/danger/known", "{"+signs+"}", 204)
	do(w, "head", "POST", at+"/danger/lower", "{"+signs+`,"reason":"slip","words":"Tertukar dengan orang lain"}`, 200)
	do(w, "budi", "GET", at+"/danger", "", 200)
}
