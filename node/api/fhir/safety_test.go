package fhir_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/api/partnerapi"
	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/partnerintake"
)

// admit accepts a referral, and makes the worker the lead of its case.
func (w *world) admit(id string) domain.CaseID {
	w.t.Helper()
	c := must(w.cases.Get(ctx, head, w.decide(id, acceptAndTell))).Case
	if c.Lead != worker.User {
		must(w.cases.Edit(ctx, head, c.ID, c.Version, domain.Patch{Lead: &worker.User}))
	}
	return c.ID
}

func (w *world) chart(id domain.CaseID) medicines.MedicineChart {
	return must(medicines.Over(w.cases).Chart(ctx, worker, id, ""))
}

// order reports whether an order of a medicine is saved. Only an allergy may stop it.
func (w *world) order(id domain.CaseID, name string) bool {
	w.t.Helper()
	in := medicines.NewPrescription{Name: name, Dose: "1 tablet", Times: []string{"19:00"}, Prescriber: "dr. Contoh"}
	_, err := medicines.Over(w.cases).Add(ctx, worker, id, in)
	if faults := domain.FieldErrors(err); len(faults) == 1 && faults[0].Field == "despiteAllergy" {
		return false
	}
	w.ok(err)
	w.now = w.now.Add(time.Second)
	return true
}

func (w *world) chartTasks() []todo.TaskItem {
	return must(w.taskIndex.TaskItems(ctx, worker, tasklist.TaskQuery{Kind: tasklist.MedicinesHeld})).Items
}

func (w *world) doubtsOf(by domain.Actor) int {
	all := must(w.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items
	return len(slices.DeleteFunc(all, func(e todo.TaskItem) bool { return !e.Doubt }))
}

func wantWords(t testing.TB, text string, words ...string) {
	t.Helper()
	for _, word := range words {
		if !strings.Contains(text, word) {
			t.Errorf("%q is not in: %s", word, text)
		}
	}
}

func allergy(fields string) string { return `{"resourceType":"AllergyIntolerance",` + fields + `}` }

func TestEachShapeOfAnAllergyStopsTheOrderOrGivesTheTask(t *testing.T) {
	t.Parallel()
	const (
		named   = `"code":{"text":"Amoksisilin"}`
		generic = `"code":{"coding":[{"system":"http://snomed.info/sct","code":"416098002","display":"Drug allergy"}]}`
		refuted = `"verificationStatus":{"coding":[{"code":"refuted"}]}`
	)
	type result struct{ stops, asks bool }
	stops, asks, nothing := result{true, true}, result{false, true}, result{}
	for name, shape := range map[string]struct {
		resource string
		want     result
	}{
		"text":     {allergy(named), stops},
		"display":  {allergy(`"code":{"coding":[{"code":"372687004","display":"Amoxicillin (substance)"}]}`), stops},
		"finding":  {allergy(`"code":{"text":"Antibiotik","coding":[{"display":"Allergy to amoxicillin"}]}`), stops},
		"reaction": {allergy(generic + `,"reaction":[{"substance":{"text":"Udang"}},{"substance":{"text":"Amoksisilin"}}]`), stops},
		"note":     {allergy(generic + `,"note":[{"text":"Sesak setelah minum amoksisilin"}]`), stops},
		"remark":   {allergy(`"code":{"text":"Udang"},"note":[{"text":"Juga alergi amoksisilin"}]`), stops},
		"narrative": {
			allergy(`"text":{"status":"generated","div":"<div><b>Amoksisilin</b></div>"}`), stops,
		},
		"resolved":  {allergy(named + `,"clinicalStatus":{"coding":[{"code":"resolved"}]}`), stops},
		"contained": {`{"resourceType":"Encounter","contained":[` + allergy(named) + `]}`, stops},
		"document":  {`{"resourceType":"Bundle","type":"document","entry":[{"resource":` + allergy(named) + `}]}`, stops},
		"flag":      {`{"resourceType":"Flag","status":"active","code":{"text":"Alergi amoksisilin"}}`, stops},
		"diagnosis": {`{"resourceType":"Condition","code":{"text":"Alergi amoksisilin"},"clinicalStatus":{"text":"active"}}`, stops},

		"bare code":       {allergy(`"code":{"coding":[{"system":"http://sys-ids.kemkes.go.id/kfa","code":"91000330"}]}`), asks},
		"generic":         {allergy(generic), asks},
		"empty":           {`{"resourceType":"AllergyIntolerance"}`, asks},
		"coded diagnosis": {`{"resourceType":"Condition","code":{"coding":[{"system":"icd-10","code":"Z88.0"}]}}`, asks},
		"other substance": {allergy(`"code":{"text":"Udang"}`), asks},

		"refuted":           {allergy(named + "," + refuted), nothing},
		"refuted diagnosis": {`{"resourceType":"Condition","code":{"text":"Alergi amoksisilin"},` + refuted + `}`, nothing},
		"none known":        {allergy(`"code":{"coding":[{"code":"716186003","display":"No known allergy"}]}`), nothing},
		"of another person": {allergy(named + `,"patient":{"reference":"Patient/ibu"}`), nothing},
	} {
		inWorld(t, name, func(t *testing.T, w *world) {
			id := w.admit(w.refer(withEntries(shape.resource)))
			chart := w.chart(id)
			if got := (result{!w.order(id, "Amoksisilin 500 mg"), len(w.chartTasks()) == 1}); got != shape.want {
				t.Errorf("got %+v, want %+v of %+v", got, shape.want, chart.Unlisted)
			}
			if shape.want.asks && (len(chart.Unlisted) != 1 || chart.Unlisted[0].Source != "RSUD Contoh") {
				t.Errorf("the unconfirmed allergies are %+v", chart.Unlisted)
			}
		})
	}
}

func TestALaterAllergyOnlyWarnsOfARunningOrder(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	id := w.admit(w.refer(sample("referral")))
	w.order(id, "Amoksisilin 500 mg")
	w.refer(withEntries(allergy(`"code":{"text":"Amoksisilin"}`)))

	chart, tasks := w.chart(id), w.chartTasks()
	line := chart.Status.Lines[0]
	if !line.Warned || len(line.Holds) > 0 {
		t.Errorf("the line is warned of: %t, and its holds are %v", line.Warned, line.Holds)
	}
	must(medicines.Over(w.cases).Confirm(ctx, worker, id, line.Line, line.Step, medicines.MedicineConfirmation{Basis: chart.Basis}))
	if len(tasks) != 1 || tasks[0].Urgency != domain.Within24h {
		t.Errorf("the tasks are %+v", tasks)
	}
	if w.order(id, "Amoxicillin sirup") {
		t.Error("a new order is saved")
	}

	t.Log("a refutation removes nothing, and the nurse's confirmation holds the order")
	refutation := allergy(`"code":{"text":"Amoksisilin"},"verificationStatus":{"coding":[{"code":"refuted"}]}`)
	w.refer(withEntries(refutation))
	if chart = w.chart(id); len(chart.Unlisted) != 1 || len(chart.Reported) != 2 {
		t.Errorf("after the refutation the chart has %+v", chart.Reported)
	}
	must(medicines.Over(w.cases).SetAllergies(ctx, worker, id, 0, "Amoksisilin"))
	if chart = w.chart(id); len(chart.Allergic) != 1 || len(chart.Unlisted) > 0 || chart.Status.Lines[0].Warned {
		t.Errorf("after the confirmation %v are held, and %v unconfirmed", chart.Allergic, chart.Unlisted)
	}
}

func TestAConditionalCreateStillBringsANewAllergy(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	conditional := func(resource string) string {
		const request = `{"request":{"method":"POST","url":"ServiceRequest","ifNoneExist":"identifier=urn:rs|7"},"resource":` +
			`{"resourceType":"ServiceRequest","status":"active","subject":{"reference":"Patient/P1","display":"Tono"}}}`
		return `{"resourceType":"Bundle","type":"transaction","entry":[` + request + `,{"resource":` + resource + `}]}`
	}
	id := w.refer(conditional(`{"resourceType":"Goal","description":{"text":"Berjalan"}}`))
	w.call(200, "POST", "", conditional(`{"resourceType":"Goal","description":{"text":"Berlari"}}`)).says("passed over")
	w.call(200, "POST", "", conditional(allergy(`"code":{"text":"Udang"}`))).says("kept as an allergy")
	if got := w.arrived(id).Safety.Allergies; len(got) != 1 {
		t.Errorf("the allergies are %+v", got)
	}
}

func TestADosageArrivesWholeAndOrdersNothing(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	id := w.admit(w.refer(sample("dosages")))
	chart := w.chart(id)
	if len(chart.List) > 0 || len(chart.Reported) != 2 || len(w.chartTasks()) != 1 {
		t.Fatalf("the chart has %d orders and %+v", len(chart.List), chart.Reported)
	}
	var health string
	w.ok(w.store.View(func(tx domain.Tx) error {
		health = must(caseload.ReferralText(tx, must(domain.CaseOf(tx, id)), w.now)).Health
		return nil
	}))
	wantWords(t, health, "Metotreksat 2,5 mg: 3 tablet, 1 kali tiap 1 minggu",
		"Diazepam 5 mg: 1 tablet, hanya bila perlu: ya, Hanya bila kejang, paling banyak: 2 tablet tiap 1 hari")
	for _, entry := range chart.Reported {
		w.ok(medicines.Over(w.cases).CompareReported(ctx, worker, id, entry.ID))
	}
	if chart = w.chart(id); len(chart.List) > 0 || len(chart.Reported) != 2 || len(w.chartTasks()) > 0 {
		t.Errorf("after the comparison the chart has %d orders and %+v", len(chart.List), chart.Reported)
	}
}

// fullDosage has every field of Dosage and Timing in R4, and one that R4 lacks. Each value begins with Zq or 9.
const fullDosage = `{"sequence":901,"text":"Zqa","additionalInstruction":[{"text":"Zqb","coding":[{"display":"Zqc"}]}],
	"patientInstruction":"Zqd","asNeededCodeableConcept":{"coding":[{"code":"Zqe"}]},
	"site":{"text":"Zqf"},"route":{"text":"Zqg"},"method":{"text":"Zqh"},
	"timing":{"event":["9002-01-01"],"code":{"text":"Zqi"},"repeat":{"boundsPeriod":{"start":"9003","end":"9004"},"count":905,
		"countMax":906,"duration":907,"durationMax":908,"durationUnit":"Zqj","frequency":909,"frequencyMax":910,"period":911,
		"periodMax":912,"periodUnit":"Zqk","dayOfWeek":["Zql"],"timeOfDay":["Zqm"],"when":["Zqn"],"offset":913}},
	"doseAndRate":[
		{"type":{"text":"Zqo"},"doseRange":{"low":{"value":914,"unit":"Zqp"},"high":{"value":915,"code":"Zqq"}},
			"rateRatio":{"numerator":{"value":916},"denominator":{"value":917}}},
		{"doseQuantity":{"value":918,"comparator":"Zqr"},"rateQuantity":{"value":919}}],
	"maxDosePerPeriod":{"numerator":{"value":920},"denominator":{"value":921}},"maxDosePerAdministration":{"value":922},
	"maxDosePerLifetime":{"value":923},"extension":[{"url":"urn:x/Zqs","valueString":"Zqt"}],"asNeededFor":[{"text":"Zqu"}]}`

func TestStaffReadEveryPartOfADosage(t *testing.T) {
	t.Parallel()
	var values []string
	for word := range strings.FieldsFuncSeq(fullDosage, func(r rune) bool { return strings.ContainsRune(`{}[]":,/`, r) }) {
		if strings.HasPrefix(word, "Zq") || strings.HasPrefix(word, "9") {
			values = append(values, word)
		}
	}
	for kind, field := range map[string]string{
		"MedicationRequest": "dosageInstruction", "MedicationStatement": "dosage", "MedicationDispense": "dosageInstruction",
	} {
		inWorld(t, kind, func(t *testing.T, w *world) {
			resource := fmt.Sprintf(`{"resourceType":%q,"medicationReference":{"reference":"#m"},%q:[%s],"contained":[`+
				`{"resourceType":"Medication","id":"m","code":{"text":"Racikan"},"ingredient":[{"itemCodeableConcept":{"text":"Zqv"}}]}]}`,
				kind, field, fullDosage)
			medicine := w.chart(w.admit(w.refer(withEntries(resource)))).Reported[0].Medicine
			wantWords(t, medicine.String(), append([]string{"Racikan: ", "Zqv"}, values...)...)
		})
	}
}

func TestADosageThatIsTooLongForTheChartStaysInTheReferral(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	long := strings.Repeat("pagi ", care.MaxReportedText/5) + "Zqakhir"
	id := w.refer(withEntries(`{"resourceType":"MedicationRequest","dosageInstruction":[{"text":"` + long + `"}]}`))
	r := w.arrived(id)
	wantWords(t, r.Safety.Medicines[0].Dosage, "selengkapnya di rujukan")
	whole, _ := w.blobs.Load(r.Documents[len(r.Documents)-1].Blob)
	wantWords(t, fmt.Sprint(whole), "Zqakhir")
}

func TestAWarningReachesWhoDecidesAndThenTheLead(t *testing.T) {
	t.Parallel()
	for want, bundle := range map[string]string{
		"Risiko bunuh diri": sample("reaction"),
		"Diet: Risiko tersedak": withEntries(
			`{"resourceType":"NutritionOrder","status":"active","oralDiet":{"instruction":"Risiko tersedak"}}`),
		"Risiko: Jatuh": withEntries(`{"resourceType":"RiskAssessment","status":"final","prediction":[{"outcome":{"text":"Jatuh"}}]}`),
	} {
		inWorld(t, want, func(t *testing.T, w *world) {
			referral := w.refer(bundle)
			if got := w.arrived(referral).Safety.Warnings; !slices.Equal(got, []string{want}) || w.doubtsOf(head) != 1 {
				t.Errorf("the warnings are %q, and the head has %d tasks for today", got, w.doubtsOf(head))
			}
			protection := must(w.cases.Get(ctx, worker, w.admit(referral))).Protection
			if protection.Warning() != want || w.doubtsOf(worker) != 1 {
				t.Errorf("the case warns of %q, and the lead has %d tasks for today", protection.Warning(), w.doubtsOf(worker))
			}
		})
	}
}

func TestAWarningThatHasEndedIsANote(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	r := w.arrived(w.refer(withEntries(`{"resourceType":"Flag","status":"inactive","code":{"text":"Puasa"}}`,
		`{"resourceType":"Flag","status":"active","code":{"text":"Isolasi"},"period":{"end":"2026-02"}}`)))
	if len(r.Safety.Warnings) > 0 {
		t.Errorf("the warnings are %q", r.Safety.Warnings)
	}
	wantWords(t, r.Need, "sudah berakhir: Puasa", "sudah berakhir: Isolasi")
}

func TestTheSenderHearsWhatStaffCannotRead(t *testing.T) {
	t.Parallel()
	const part = "only a part is in the referral; staff cannot read all of: "
	for want, resource := range map[string]string{
		"kept as a note of the referral": `{"resourceType":"Condition","code":{"text":"Stroke","coding":[{"code":"1","display":"CVA"}]}}`,
		part + "stage":                   `{"resourceType":"Condition","code":{"text":"Stroke"},"stage":[{"summary":{"text":"Lanjut"}}]}`,
		part + "referenceRange":          `{"resourceType":"Observation","status":"final","referenceRange":[{"text":"Di bawah 5"}]}`,
		part + "text":                    `{"resourceType":"Procedure","status":"completed","text":{"div":"<div>Amputasi</div>"}}`,
		part + "entry":                   `{"resourceType":"Bundle","entry":[{"resource":{"resourceType":"Immunization"}}]}`,

		"kept as an allergy, a medicine or a warning of the referral": allergy(`"code":{"text":"Udang"},"onsetString":"kecil"`),
	} {
		inWorld(t, want, func(_ *testing.T, w *world) {
			w.call(200, "POST", "", withEntries(resource)).has("entry.5.response.outcome.issue.0.details.text", want)
		})
	}
}

func TestWhatIsPastIsNeverThePresent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.now = time.Date(2027, 1, 9, 3, 0, 0, 0, time.UTC)
	w.token = w.addHospital("RSUD Baru")
	r := w.arrived(w.refer(sample("past")))
	if r.Name != "Joko Dikenali" || r.NIK != "3372011708620002" {
		t.Errorf("he is %s, %s", r.Name, r.NIK)
	}
	wantWords(t, r.Need, "Nama lama: Mr. X", "NIK lama: 3372010101600001")

	for i, past := range []string{`"use":"old"`, `"period":{"end":"2026"}`, `"period":{"end":"2027-01-09T08:00:00+07:00"}`} {
		patient := strings.ReplaceAll(`"name":[{PAST,"text":"Tono"}],"telecom":[{PAST,"system":"phone","value":"081200000009"}],
			"identifier":[{PAST,"system":"https://fhir.kemkes.go.id/id/nik","value":"`+nik+`"}],"address":[{PAST,"text":"Jalan Dulu 1"}],
			"contact":[{"name":{"text":"Sumi"},"telecom":[{PAST,"value":"0271"}]}]`, "PAST", past)
		id := w.call(201, "POST", "/ServiceRequest", referralOf(fmt.Sprint(i), patient)).at("id")
		if r = w.arrived(id); r.Name+r.NIK+r.Phone+r.Address != "" {
			t.Errorf("with %s the person is %+v", past, r.ReferralText)
		}
		wantWords(t, r.Need, "Nama lama: Tono", "NIK lama: "+nik, "Kontak lama: 081200000009", "Alamat lama: Jalan Dulu 1", "0271 (lama)")
	}

	t.Log("a later message ends the name of the first")
	const record = `"identifier":[{"system":"urn:rm","value":"7"}],`
	id := w.call(201, "POST", "/ServiceRequest", referralOf("x", record+`"name":[{"text":"Mr. X"}]`)).at("id")
	w.call(200, "POST", "/ServiceRequest", referralOf("x", record+`"name":[{"use":"old","text":"Mr. X"},{"text":"Joko"}]`))
	if name := w.arrived(id).Name; name != "Joko" {
		t.Errorf("he is %s", name)
	}
}

func referralOf(number, patient string) string {
	return `{"resourceType":"ServiceRequest","identifier":[{"value":"R-` + number + `"}],"status":"active","subject":{"reference":"#p"},
		"contained":[{"resourceType":"Patient","id":"p",` + patient + `}]}`
}

func TestThePartnersRESTReportsTheSameFacts(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	post := func(status int, path string, body map[string]any) answer {
		address := strings.TrimSuffix(base, "/fhir") + partnerapi.Path + path
		return w.send("POST", address, string(must(json.Marshal(body))), "Content-Type", "application/json").is(status)
	}
	first := care.SafetyReport{
		Allergies: []care.ReportedAllergy{{Substance: "Amoksisilin", Detail: "sesak"}},
		Medicines: []care.ReportedMedicine{{Name: "Metotreksat", Dosage: "seminggu sekali"}},
	}
	post(422, "/referrals", map[string]any{"number": "R-0", "need": "Asrama", "safety": care.SafetyReport{Warnings: []string{" "}}})
	referral := post(201, "/referrals", map[string]any{"number": "R-1", "name": "Tono", "need": "Asrama", "safety": first}).at("id")
	// Without a consent the partner hears nothing more, and its report must arrive all the same.
	c := must(w.register.Decide(ctx, worker, partnerintake.ID(referral), partnerintake.ReferralDecision{Accept: true})).Case
	must(w.cases.Edit(ctx, head, c, must(w.cases.Get(ctx, head, c)).Case.Version, domain.Patch{Lead: &worker.User}))
	later := map[string]any{"safety": first.With(care.SafetyReport{Warnings: []string{"Mudah tersedak"}})}
	post(201, "/referrals/"+referral+"/additions", later)
	post(200, "/referrals/"+referral+"/additions", later)

	if got := w.chart(c).Reported; len(got) != 2 || w.order(c, "Amoksisilin 500 mg") {
		t.Errorf("the chart has %+v, or the order was saved", got)
	}
	if got := must(w.cases.Get(ctx, worker, c)).Protection.Warning(); got != "Mudah tersedak" {
		t.Errorf("the case warns of %q", got)
	}
}
