package staffapi_test

import "serasi/node/cases/caseload"

// everyClosureCall closes a case with a standing risk, and ends its warning when the person returns.
func everyClosureCall(w *world, do doer) {
	const person = `"claims":[{"kind":"name","value":"Siti Rahayu","standing":"stated"}],"urgency":"normal","basis":"public task"`
	const closure = `{"reason":"reunifikasi","outcome":"sebagian","destination":"Selo","after":"Kunjungan",
		"contact":"Pak Darmo","contactDay":"2026-04-01"}`
	var first, second caseload.Overview
	var request caseload.ClosureRequest
	do(w, "budi", "POST", base+"/cases", `{`+person+`,"alert":"Kejang"}`, 201).into(&first)
	at := base + "/cases/" + string(first.Case.ID)
	do(w, "budi", "POST", at+"/incident-reports", `{"event":"kekerasan","account":"Dipukul tamu"}`, 201)
	do(w, "budi", "POST", at+"/closure", closure, 200)
	do(w, "head", "POST", at+"/send-back", `{"subject":"closure","reason":"Terlalu dini"}`, 200)
	do(w, "budi", "DELETE", at+"/closure", "", 204)
	do(w, "budi", "POST", at+"/closure", closure, 200).into(&request)
	do(w, "head", "POST", at+"/closure/"+string(request.ID)+"/approve", "", 200)
	do(w, "head", "GET", at, "", 200).into(&first)
	do(w, "head", "POST", at+"/danger/follow-up", `{"signs":["`+first.Danger.Signs[0].ID+`"],"words":"Kakaknya sudah ditelepon"}`, 204)

	do(w, "budi", "POST", base+"/cases", `{`+person+`,"again":"`+string(first.Case.ID)+`"}`, 201).into(&second)
	at = base + "/cases/" + string(second.Case.ID)
	do(w, "budi", "GET", at, "", 200).into(&second)
	do(w, "budi", "POST", at+"/warnings/"+second.Protection.Warnings[0].ID+"/end", `{"why":"Sudah pulih"}`, 204)
}
