package fhir_test

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/partnerintake"
)

const toSari = `"subject":{"reference":"urn:uuid:0b6c1b1e-0000-4000-8000-000000000001"}`

func TestABundleIsOneReferralInTheRegister(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a := w.call(200, "POST", "/", sample("referral"))
	id := idIn(a)
	a.has("type", "transaction-response", "entry.#", "5",
		"entry.0.response.location", "Patient/"+id, "entry.1.response.location", "ServiceRequest/"+id,
		"entry.2.response.location", "Task/"+id, "entry.2.response.status", "201 Created", "entry.2.resource.focus.reference", "ServiceRequest/"+id,
		"entry.3.response.outcome.issue.0.details.text", "kept as a note of the referral",
		"entry.4.response.outcome.issue.0.details.text", "kept as a document of the referral")
	want := partnerintake.ReferralText{
		Number: "RJK-1", Name: "Sari Dwi", Born: "2015-08", Sex: "P", NIK: nik, Phone: "0812 0000 0001", Urgency: domain.Within3d,
		Address: "Jalan Contoh 3, Surakarta, RT 2, kode wilayah 33.72.01",
		Need: `Diminta: Fisioterapi
Catatan: Belum bisa berjalan sendiri.
Perujuk: dr. Contoh
Nomor rekam medis: RM-0042
Nama lain: Ai
Dapat dihubungi: Sumi, ibu, 0812 0000 0002
Diagnosis: Contracture of joint (M24.5)
Nomor lain: 0001234567890`,
	}
	r := w.arrived(id)
	if got := fmt.Sprintf("%+v", r.ReferralText); got != fmt.Sprintf("%+v", want) || r.State != partnerintake.Sent || r.Case != "" {
		t.Errorf("staff read %s: %s\nwant %+v", r.State, got, want)
	}
	if d := r.Documents; len(d) != 1 || d[0].Title != "Resume medis" || d[0].Media != "application/pdf" || d[0].Kind != "medical" {
		t.Errorf("the documents are %+v", d)
	}
	for _, personal := range []string{nik, "0001234567890", "RM-0042", "Sari"} {
		if w.store.Holds(table.PartnerReferralCards, personal) {
			t.Errorf("%s is on the card, which outlives an erasure", personal)
		}
	}
	w.get("/Patient/"+id).has("name.0.text", "Sari Dwi", "identifier.0.value", nik, "birthDate", "2015-08", "gender", "female")
	w.get("/ServiceRequest/"+id).has("identifier.0.value", "RJK-1", "status", "active", "priority", "urgent", "note.0.text", want.Need)
	w.get("/Task/"+id).has("identifier.0.value", "TGS-1", "requester.reference", "Organization/100000001", "owner.identifier.value", "SRK")
}

func TestTheSameReferralTwiceCountsOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	id := w.refer(sample("referral"))
	again := strings.ReplaceAll(sample("referral", "01:00:00", "01:05:00"), "0b6c1b1e", "ffffffff")
	w.call(200, "POST", "", again, "Prefer", "return=minimal").has("entry.2.response.status", "200 OK", "entry.2.response.location", "Task/"+id, "entry.2.resource", "")
	w.call(409, "POST", "", sample("referral", "Sari", "Siti"))

	const unnumbered = `{"resourceType":"ServiceRequest","status":"active","intent":"order","subject":{"reference":"#p"},"contained":[{"resourceType":"Patient","id":"p","name":[{"text":"Tono"}]}]}`
	long := strings.Replace(unnumbered, `"status"`, `"identifier":[{"value":"`+strings.Repeat("7", 90)+`"}],"status"`, 1)
	for _, body := range []string{unnumbered, long} {
		first := w.call(201, "POST", "/ServiceRequest", body)
		w.call(200, "POST", "/ServiceRequest", body).has("id", first.at("id"))
		if w.get(first.Header().Get("Location")); w.arrived(first.at("id")).Name != "Tono" {
			t.Errorf("the contained Patient is lost: %+v", w.arrived(first.at("id")))
		}
	}
	w.call(201, "POST", "/ServiceRequest", unnumbered, "If-None-Exist", "identifier=urn:rs|77").has("identifier.0.value", "77")
	w.get("/ServiceRequest?identifier="+strings.Repeat("7", 90)).has("total", "1")
	if n := w.referrals(); n != 4 {
		t.Errorf("%d referrals, want 4", n)
	}
}

func TestWhatHasNoFieldIsANoteAndNoRefusal(t *testing.T) {
	t.Parallel()
	for want, bundle := range map[string]string{
		"Kontak: 0271-1 pes. 12":              sample("referral", "0812 0000 0001", "0271-1 pes. 12"),
		"Tanggal lahir: 2030":                 sample("referral", `"2015-08"`, `"2030"`),
		"NIK: 337201":                         sample("referral", `"value": "`+nik, `"value": "337201`),
		"Sebutan sementara: Ai":               sample("referral", "nickname", "anonymous"),
		"Tercatat meninggal: ya":              sample("referral", `"gender"`, `"deceasedBoolean":true,"gender"`),
		"Keadaan di pengirim: draft":          sample("referral", `"active"`, `"draft"`),
		"Catatan: Belum bisa ber jalan":       sample("referral", "berjalan", `ber\u0000\u202e\njalan`),
		"Waktu: dari 2026-04 sampai 2026-05":  sample("referral", `"priority"`, `"occurrencePeriod":{"start":"2026-04","end":"2026-05"},"_status":{"id":"a"},"extension":[{"url":"urn:x","valueString":"y"}],"doNotPerform":false,"priority"`),
		"Pemeriksaan: Berat, 20.50 kg, final": withEntries(`{"resourceType":"Observation","status":"final","code":{"text":"Berat"},"valueQuantity":{"value":20.50,"unit":"kg"}}`, `{"resourceType":"Provenance"}`, `null`),
		"Diagnosis: Stroke, refuted": withEntries(`{"resourceType":"Patient","id":"ibu"}`,
			`{"resourceType":"Condition",`+toSari+`,"code":{"text":"Stroke"},"verificationStatus":{"coding":[{"code":"refuted"}]}}`),
		"Isian: Berjalan: tidak":        withEntries(`{"resourceType":"QuestionnaireResponse","item":[{"linkId":"1","item":[{"linkId":"2","text":"Berjalan","answer":[{"valueBoolean":false}]}]}]}`),
		"menandai rujukan ini terbatas": sample("referral", `"gender"`, `"meta":{"security":[{"system":"http://terminology.hl7.org/CodeSystem/v3-Confidentiality","code":"R"}]},"gender"`),
		"Tidak disimpan: keterangan tentang orang lain": strings.Replace(withEntries(`{"resourceType":"CarePlan","id":"k","title":"Kehamilan","subject":{"reference":"Patient/ibu"}}`),
			`"priority"`, `"basedOn":[{"reference":"CarePlan/k"}],"priority"`, 1),
		"Diminta: Kursi roda":                       withEntries(`{"resourceType":"ServiceRequest","status":"active","code":{"text":"Kursi roda"},` + toSari + `}`),
		"Permintaan terdahulu: Operasi, completed":  withEntries(`{"resourceType":"ServiceRequest","status":"completed","code":{"text":"Operasi"},` + toSari + `}`),
		"Dokumen tidak ikut terkirim: Resume medis": sample("referral", `"data": "JVBERi0xLjQK"`, `"url":"https://rs.example/1.pdf"`),
		"Dokumen tidak dapat disimpan: Resume":      sample("referral", "JVBERi0xLjQK", "f0VMRgAAAAA="),
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			a := w.call(200, "POST", "", bundle)
			if r := w.arrived(idIn(a)); !strings.Contains(r.Need, want) || r.Name != "Sari Dwi" || w.referrals() != 1 {
				t.Errorf("staff read of %s:\n%s", r.Name, r.Need)
			}
			if strings.HasPrefix(want, "Dokumen") {
				a.has("entry.4.response.outcome.issue.0.severity", "warning")
			}
			w.decide(idIn(a), acceptAndTell)
		})
	}
}

func TestLongNotesAndABinaryAreDocuments(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	bundle := withEntries(`{"resourceType":"Binary","id":"b","contentType":"text/plain","data":"aGFz\naWw="}`,
		`{"resourceType":"DocumentReference","description":"Hasil","content":[{"attachment":{"url":"Binary/b"}}]}`,
		`{"resourceType":"Binary","id":"c","data":"aWJ1"}`,
		`{"resourceType":"DocumentReference","subject":{"reference":"Patient/ibu"},"content":[{"attachment":{"url":"Binary/c"}},{"attachment":{"data":"aWJ1"}}]}`)
	r := w.arrived(w.refer(strings.Replace(bundle, "Belum bisa", strings.Repeat("pānjang ", 6000)+"terakhir", 1)))
	var got []string
	for _, d := range r.Documents {
		content := string(must(io.ReadAll(must(w.blobs.OpenBlob("", d.Blob)))))
		got = append(got, fmt.Sprint(d.Title, " ", content == "hasil" || strings.Contains(content, "terakhir") && strings.Contains(content, "M24.5")))
	}
	if !slices.Equal(got, []string{"Resume medis false", "Hasil true", "Keterangan lengkap true"}) || !strings.HasSuffix(r.Need, "Keterangan lengkap.)") {
		t.Errorf("documents: %q\nnotes: %s", got, r.Need)
	}
}

func TestWhatCouldBeMisreadIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	const modifier = `"modifierExtension":[{"url":"urn:x","valueBoolean":true}],`
	for _, c := range []struct {
		status           int
		code, path, body string
	}{
		{422, "extension", "Bundle.entry[1].resource.modifierExtension", sample("referral", `"priority"`, modifier+`"priority"`)},
		{422, "extension", "Bundle.entry[0].resource.contact[0].modifierExtension", sample("referral", `"relationship"`, modifier+`"relationship"`)},
		{422, "extension", "Bundle.modifierExtension", sample("referral", `"type"`, `"`+nik+`":{`+modifier+`"a":1},"type"`)},
		{422, "business-rule", "Bundle.entry[1].resource.doNotPerform", sample("referral", `"priority"`, `"doNotPerform":true,"priority"`)},
		{422, "business-rule", "Bundle.entry[2].resource.activity[0].detail.doNotPerform", sample("approval", `"kind"`, `"doNotPerform":true,"kind"`)},
		{422, "business-rule", "Bundle.entry[5].resource", withEntries(`{"resourceType":"ServiceRequest","subject":{"reference":"Patient/2"}}`)},
		{422, "business-rule", "Bundle.entry[1].resource", `{"resourceType":"Bundle","type":"transaction","entry":[
			{"resource":{"resourceType":"Task","for":{"display":"Ani"}}},{"resource":{"resourceType":"Task","for":{"display":"Ana"}}}]}`},
		{422, "business-rule", "Bundle.entry[1].resource", sample("referral", "000000000001", "00000000000f")},
		{422, "business-rule", "Bundle.entry[4].resource", sample("referral", "JVBERi0xLjQK", "bukan base64!")},
		{422, "business-rule", "Bundle.entry[0].resource.owner", strings.ReplaceAll(sample("approval"), "/SRK", "/100000008")},
		{422, "business-rule", "", strings.ReplaceAll(sample("approval"), "referral-approval-request", "referral-pre-request")},
		{422, "business-rule", "", sample("approval", `"tag"`, `"security":[{"system":"urn:serasi:secrecy","code":"TPO"}],"tag"`)},
		{422, "business-rule", "", `{"resourceType":"Bundle","type":"transaction"}`},
		{400, "invalid", "", sample("referral", "transaction", "batch")},
		{400, "invalid", "", sample("referral")[:900]},
		{400, "invalid", "", sample("referral") + "{}"},
		{413, "too-long", "", withEntries(slices.Repeat([]string{`{"resourceType":"Basic"}`}, 500)...)},
		{413, "too-long", "", sample("referral", "Belum bisa", strings.Repeat("a", 100_000))},
		{413, "too-long", "", "[" + strings.Repeat("0,", 100_000) + "0]"},
	} {
		a := w.call(c.status, "POST", "", c.body).has("issue.0.code", c.code, "issue.0.expression.0", c.path)
		if strings.Contains(a.Body.String(), nik) {
			t.Errorf("an error repeats the NIK: %s", a.Body)
		}
	}
	w.call(422, "POST", "/Task", `{"resourceType":"Task","status":"requested"}`)
	w.call(422, "POST", "/Task", `{"resourceType":"Task","for":{"reference":"Patient/`+strings.Repeat("a", 32)+`"}}`)
	w.call(400, "POST", "/Task", sample("referral"))
	w.call(415, "POST", "", "<Bundle/>", "Content-Type", "application/fhir+xml")
	if n := w.referrals(); n != 0 {
		t.Errorf("%d referrals are in the register", n)
	}
}

func TestADiagnosisOrALabelMakesAReferralSecret(t *testing.T) {
	t.Parallel()
	label := func(system, code string) string {
		return sample("referral", `"gender"`, `"meta":{"security":[{"system":"`+system+`","code":"`+code+`"}]},"gender"`)
	}
	for bundle, want := range map[string]string{
		sample("referral", "M24.5", "B20.0"):                             "[HIV]",
		sample("referral", "M24.5", "F11.2"):                             "[NAPZA]",
		sample("referral", "M24.5", "F17.2"):                             "[]",
		label("http://terminology.hl7.org/CodeSystem/v3-ActCode", "ETH"): "[NAPZA]",
		label("urn:serasi:secrecy", "TPPO"):                              "[TPPO]",
	} {
		w := newWorld(t)
		id := w.refer(bundle)
		without := worker
		without.Grants = nil
		_, err := w.register.Get(ctx, without, partnerintake.ID(id))
		if got := fmt.Sprint(w.arrived(id).Confidentiality); got != want || (err == nil) != (want == "[]") {
			t.Errorf("the groups are %s, want %s; without a grant: %v", got, want, err)
		}
	}
}

func TestARequestForApprovalIsAnsweredAsAtSatusehat(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	a := w.call(200, "POST", "", sample("approval"))
	id := idIn(a)
	a.has("entry.0.response.location", "", "entry.0.response.outcome.issue.0.details.text", "passed over: it belongs to another organisation or person",
		"entry.1.response.location", "Task/"+id, "entry.2.response.location", "CarePlan/"+id, "entry.3.response.location", "")
	if r := w.arrived(id); r.Name != "Wagiman" || r.Number != "PRS-2" || !strings.Contains(r.Need, "setelah amputasi") || !strings.Contains(r.Need, "Rehabilitasi medik") {
		t.Errorf("staff read %+v", r.ReferralText)
	}
	w.get("/Task/"+id).has("status", "requested", "intent", "instance-order", "code.coding.0.code", "referral-approval-request", "basedOn.0.reference", "CarePlan/"+id)
	w.get("/CarePlan/"+id).has("identifier.0.value", "CP-1")
	w.decide(id, acceptAndTell)
	w.get("/Task/"+id).has("status", "completed", "output.0.type.coding.0.code", "response-referral-task", "output.0.valueCoding.code", "accepted")

	const national = "http://sys-ids.kemkes.go.id/referral-number-satusehat"
	last := `{"resourceType":"ServiceRequest","identifier":[{"system":"` + national + `","value":"N-9"}],"basedOn":[{"reference":"CarePlan/` + id + `"}],
		"status":"active","intent":"original-order","subject":{"reference":"Patient/P00000000001"},"patientInstruction":"Bawa tongkat"}`
	w.call(201, "POST", "/ServiceRequest", last).has("id", id)
	w.call(200, "POST", "/ServiceRequest", last).has("id", id)
	w.get("/Task?identifier="+national+"|N-9").has("entry.0.resource.id", id)
	if m := w.arrived(id).Messages; len(m) != 1 || !strings.Contains(m[0].Text, "Bawa tongkat") || w.referrals() != 1 {
		t.Errorf("%d referrals, and the messages %+v", w.referrals(), m)
	}

	declined, untold := w.refer(sample("approval", "PRS-2", "PRS-3", "Encounter/7", "Encounter/8")), w.refer(sample("approval", "PRS-2", "PRS-4", "Encounter/7", "Encounter/9"))
	w.decide(declined, partnerintake.ReferralDecision{Text: "Penuh.", Agrees: "guardian"})
	w.decide(untold, partnerintake.ReferralDecision{Accept: true})
	w.get("/Task/"+declined).has("status", "completed", "output.0.valueCoding.code", "rejected", "statusReason.text", "Penuh.")
	w.get("/Task/"+untold).has("status", "requested", "output", "")
}
