package staffapi_test

func everyRetractionCall(w *world, do doer) {
	at := base + "/cases/" + string(w.filed().ID)
	var note, retraction struct{ ID string }
	w.do("budi", "POST", at+"/notes", `{"text":"Milik orang lain"}`).want(201).into(&note)
	retract := `{"entry":"` + note.ID + `","reason":"wrong-person"}`
	do(w, "budi", "GET", at+"/entries?kind=notes", "", 200)
	move := `{"entry":"` + note.ID + `","reason":"wrong-person","moveTo":"` + string(w.filed().ID) + `"}`
	do(w, "budi", "POST", at+"/retractions/preview", move, 200)
	do(w, "budi", "POST", at+"/retractions", retract, 200)
	w.do("budi", "POST", at+"/retractions", retract).want(200).into(&retraction)
	do(w, "head", "GET", at+"/retractions", "", 200)
	do(w, "head", "POST", at+"/retractions/"+retraction.ID+"/review", `{"undo":true}`, 200)
}
