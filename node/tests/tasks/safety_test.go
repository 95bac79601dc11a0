package tasks_test

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"serasi/node/domain/referral"
	"serasi/node/referrals/partnerapp"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The facts of safety, as staff must read them.
const (
	allergen = "Amoksisilin"
	medicine = "Metotreksat"
	dosage   = "3 tablet"
	warning  = "bunuh diri"
)

// A way starts or accepts a referral. uses names the calls of a use case that it passes through, as "caller Method".
// TestEveryWayOfAReferralIsInTheTableOfSafety (node/tests/architecture) finds all such calls, and looks for each here.
type way struct {
	name string
	uses []string
	take func(j journey)
}

const (
	letterTerms = `"to":"GWA","reason":"perlu asrama","wanted":"asrama"`
	prepareCall = `worker: POST /prepared {"ask":true,"offer":{"kind":"transfer","cases":["$case"],` + letterTerms + `}} -> draft=id`
	signCall    = `head: POST /prepared/$draft/sign@/prepared/$draft -> handoff=sent.0`
	sends       = "Kirim rujukan"
)

// typedLetter is a referral form whose writer has deleted the health text.
func typedLetter() url.Values {
	return url.Values{
		"to": {"GWA"}, "kind": {"transfer"}, "residential": {"0"}, "reason": {"perlu asrama"}, "wanted": {"asrama"}, "health": {""},
	}
}

// waysToOffer leave the offer of $case in $handoff.
var waysToOffer = []way{
	{"REST transfer", []string{"staffapi.handoffCalls.offerOne Offer"}, func(j journey) {
		j.must(`head: POST /cases/$case/transfers {` + letterTerms + `} -> handoff=id`)
	}},
	{"REST transfer in own words", nil, func(j journey) {
		j.must(`head: POST /cases/$case/transfers {` + letterTerms + `,"health":"Sehat."} -> handoff=id`)
	}},
	{"REST service referral", nil, func(j journey) {
		j.must(`head: POST /cases/$case/referrals {` + letterTerms + `} -> handoff=id`)
	}},
	{"REST group", []string{"staffapi.handoffCalls.handoffRoutes Offer"}, func(j journey) {
		j.addCompanion()
		j.must(`head: POST /groups {"kind":"transfer","cases":["$companion","$case"],` + letterTerms + `} -> handoff=handoffs.1.id`)
	}},
	{"REST send on", []string{"staffapi.handoffCalls.handoffRoutes SendOn"}, func(j journey) {
		j.must(`head: POST /handoffs/$came/onward {"to":"GWA","reason":"keluarga ditemukan","text":"Anaknya di Gowa."} -> handoff=id`)
	}},
	{"REST prepared", []string{"staffapi.handoffCalls.preparedRoutes Prepare", "staffapi.handoffCalls.preparedRoutes SignPrepared"},
		func(j journey) {
			j.must(prepareCall)
			j.wantPage("head", "/rujukan/disiapkan/$draft", allergen, medicine) // the head reads what will be sent
			j.must(signCall)
		}},
	{"REST changed draft", []string{"staffapi.handoffCalls.preparedRoutes ChangePrepared"}, func(j journey) {
		j.must(prepareCall,
			`worker: PUT /prepared/$draft@ {"ask":true,"offer":{"kind":"transfer","cases":["$case"],`+letterTerms+`}}`, signCall)
	}},
	{"Refer", []string{"handoffui.pageRequest.sendReferral Offer"}, func(j journey) {
		j.press("head", "/kasus/$case/rujuk", sends, typedLetter())
		j.noteOffer()
	}},
	{"Refer, signed later", []string{"handoffui.pageRequest.prepare Prepare", "handoffui.pageRequest.signPrepared SignPrepared"},
		func(j journey) {
			j.referAgain(typedLetter())
			j.press("head", "/rujukan/disiapkan/$draft", signs, nil)
			j.noteOffer()
		}},
	{"Refer, changed by the head",
		[]string{"handoffui.pageRequest.prepare ChangePrepared", "handoffui.pageRequest.sendReferral SignPrepared"},
		func(j journey) {
			j.referAgain(typedLetter())
			j.press("head", "/kasus/$case/rujuk?siapan=$draft", sends, typedLetter())
			j.noteOffer()
		}},
	{"collective offer", nil, func(j journey) {
		j.addCompanion()
		typed := typedLetter()
		typed.Del("health")
		typed.Set(j.expand("healths.$case"), "")
		j.press("head", "/rujukan/kolektif?kasus=$companion&kasus=$case", sends, typed)
		j.noteOffer()
	}},
	{"Send on", nil, func(j journey) {
		j.pressOnward("Teruskan ke balai lain", url.Values{"to": {"GWA"}, "residential": {"0"}, "wanted": {"asrama"}})
	}},
	{"signed on another basis", []string{"handoffui.pageRequest.signPrepared ChangePrepared"}, func(j journey) {
		j.vars["to"] = "MGL"
		j.must(strings.Replace(prepareCall, "GWA", "MGL", 1))
		j.press("head", "/rujukan/disiapkan/$draft", signs, url.Values{"basis": {"vital interest"}, "basisWhy": {"darurat"}})
		j.noteOffer()
	}},
	{"a group without somebody who has not agreed", []string{"handoffui.pageRequest.leaveOutBlocked ChangePrepared"}, func(j journey) {
		j.vars["companion"] = string(j.Of("SRK").Open(j.expand("Teman Ke $n"), nil).ID)
		j.must(strings.Replace(prepareCall, `"$case"`, `"$companion","$case"`, 1))
		j.press("head", "/rujukan/disiapkan/$draft", "Lanjutkan tanpa PM yang terhambat", nil)
		j.must(signCall)
	}},
	{"Send back, with a consent that is given now", nil, func(j journey) {
		j.vars["to"] = "MGL"
		j.pressOnward("Kembalikan ke balai asal", url.Values{"residential": {"0"}, "givenBy": {"person"}, "how": {"spoken"}})
	}},
}

// waysToAccept accept $handoff at $to.
var waysToAccept = []way{
	{"REST", []string{"staffapi.handoffCalls.handoffRoutes Act"}, func(j journey) {
		j.must(`head@$to: POST /handoffs/$handoff/accept {"worker":"$lead"}`)
	}},
	{"REST for a group", []string{"staffapi.handoffCalls.groupRoutes ActOnGroup"}, func(j journey) {
		j.must(`head@$to: POST /groups/$group/answer {"people":[{"handoff":"$handoff","act":"accept","said":{"worker":"$lead"}}]}`)
	}},
	{"its page", []string{"handoffui.pageRequest.takeStep Act"}, func(j journey) {
		j.press(j.expand("head@$to"), "/rujukan/$handoff", "Terima", url.Values{"worker": {j.vars["lead"]}})
	}},
	{"the page of a group", []string{"handoffui.pageRequest.saveGroup ActOnGroup"}, func(j journey) {
		accepts := url.Values{referral.PersonField(j.handoffID()) + ".act": {"accept"}, "worker": {j.vars["lead"]}}
		j.press(j.expand("head@$to"), "/rujukan/kelompok/$group/jawab", "Kirim jawaban", accepts)
	}},
}

func TestEveryOfferBringsAllFactsOfSafety(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		j := journey{worldOf(nodetest.Start(t, nil, "SRK", "MGL", "GWA"))}
		for i, offer := range waysToOffer {
			accept := waysToAccept[i%len(waysToAccept)]
			t.Logf("offered by %s, and accepted by %s", offer.name, accept.name)
			j.meetPersonAtRisk()
			offer.take(j)
			j.wantPage(j.expand("head@$to"), "/rujukan/$handoff", allergen, medicine, dosage, warning)
			j.must(`head: GET /letters?handoff=$handoff -> letter=items.0.id`)
			j.wantPage("head", "/surat/$letter", allergen, medicine, dosage)
			offered := j.Of("SRK").Handoff(j.handoffID())
			if offered.Kind != referral.Transfer { // a service referral sends only its summary
				continue
			}
			j.vars["lead"], j.vars["group"] = string(j.Of(j.vars["to"]).Worker()), offered.Group
			if offered.Group == "" {
				j.vars["group"] = j.vars["handoff"]
			}
			accept.take(j)
			j.must(`head@$to: GET /handoffs/$handoff -> packet==here there=case`, `head@$to: POST /handoffs/$handoff/receive {}`,
				`head@$to: GET /handoffs/$handoff -> stage==received`)
			j.wantFactsInCase(j.expand("worker@$to"))
		}
		j.Check()
	})
}

// meetPersonAtRisk makes $case somebody who came from MGL by $came, and who has agreed to go to GWA.
func (j journey) meetPersonAtRisk() {
	j.T.Helper()
	j.newRound(afterHandover)
	j.meetPerson(afterHandover)
	j.vars["to"] = "GWA"
	j.must(`head: GET /handoffs?case=$case -> came=items.0.id`,
		`worker: POST /cases/$case/consents `+agreesToGWA,
		`worker: PUT /cases/$case/allergies@0 {"to":"`+allergen+`"}`,
		`worker: POST /cases/$case/medicines {"name":"`+medicine+`","dose":"`+dosage+`","prescriber":"dokter","times":["23:30"]}`,
		`worker: POST /cases/$case/forms {"form":"F2"} -> sheet=id`,
		`worker: page /kasus/$case/formulir/$sheet/keselamatan _versi=0 bunuh_diri=rencana`)
}

const agreesToGWA = `{"scope":"sharing","recipient":"GWA","purpose":"rujukan","givenBy":"person","how":"spoken"}`

func (j journey) addCompanion() {
	j.T.Helper()
	j.vars["companion"] = string(j.Of("SRK").Open(j.expand("Teman Ke $n"), nil).ID)
	j.must(`head: POST /cases/$companion/consents ` + agreesToGWA)
}

func (j journey) noteOffer() {
	j.T.Helper()
	j.must(`head: GET /handoffs?box=out&case=$case -> handoff=items.0.id`)
}

// pressOnward follows a link on the page of the transfer by which the person came, and sends its form.
func (j journey) pressOnward(link string, typed url.Values) {
	j.T.Helper()
	j.wantPage("head", "/rujukan/$came", link)
	typed.Set("reason", "Anaknya ada di sana.")
	for _, a := range dom.Elements(j.user("head").page, "a") {
		if dom.Text(a) == link {
			j.press("head", dom.Attr(a, "href"), sends, typed)
		}
	}
	j.noteOffer()
	j.must(`head: GET /handoffs/$handoff -> follows==$came to==$to`)
}

// wantFactsInCase checks the case $there as its lead finds it.
func (j journey) wantFactsInCase(lead string) {
	j.T.Helper()
	j.wantPage(lead, "/kasus/$there/obat", allergen, medicine, dosage)
	j.wantPage(lead, "/kasus/$there", warning)
	order := `{"name":"` + allergen + ` 500 mg","dose":"1 tablet","prescriber":"dokter","times":["23:30"]}`
	_, err := j.user(lead).call("POST", j.expand("/cases/$there/medicines"), order, "", new(any))
	if !strings.Contains(fmt.Sprint(err), "despiteAllergy") {
		j.T.Fatalf("an order of the allergen gives %v", err)
	}
}

const (
	reportedFacts = `"safety":{"allergies":[{"substance":"` + allergen + `"}],"warnings":["Risiko ` + warning + `"],` +
		`"medicines":[{"name":"` + medicine + `","dosage":"` + dosage + ` seminggu sekali"}]}`
	bundle = `{"resourceType":"Bundle","type":"transaction","entry":[
{"fullUrl":"urn:uuid:5a1e0000-0000-4000-8000-000000000001","request":{"method":"POST","url":"Patient"},
 "resource":{"resourceType":"Patient","name":[{"text":"$name"}]}},
{"request":{"method":"POST","url":"ServiceRequest"},"resource":{"resourceType":"ServiceRequest","status":"active","intent":"order",
 "identifier":[{"system":"https://rs.example/rujukan","value":"R-$n"}],"code":{"text":"Perawatan"},"subject":` + patient + `}},
{"request":{"method":"POST","url":"AllergyIntolerance"},"resource":{"resourceType":"AllergyIntolerance",
 "code":{"text":"` + allergen + `"},"patient":` + patient + `}},
{"request":{"method":"POST","url":"MedicationStatement"},"resource":{"resourceType":"MedicationStatement","status":"active",
 "medicationCodeableConcept":{"text":"` + medicine + `"},"subject":` + patient + `,
 "dosage":[{"doseAndRate":[{"doseQuantity":{"value":3,"unit":"tablet"}}]}]}},
{"request":{"method":"POST","url":"Flag"},"resource":{"resourceType":"Flag","status":"active",
 "code":{"text":"Risiko ` + warning + `"},"subject":` + patient + `}}]}`
	patient = `{"reference":"urn:uuid:5a1e0000-0000-4000-8000-000000000001"}`
)

func typedReport(j journey) url.Values {
	return url.Values{
		"name": {j.vars["name"]}, "need": {"Perawatan"}, "urgency": {"normal"}, "number": {j.expand("R-$n")},
		"allergies": {allergen}, "medicines": {medicine + ": " + dosage + " seminggu sekali"}, "warnings": {"Risiko " + warning},
	}
}

// waysOfPartners hand in a referral with the number R-$n.
func waysOfPartners(program nodetest.Program) []way {
	send := func(j journey, path, media, body string) {
		j.T.Helper()
		if got := program.Call("POST", path, media, j.expand(body)); got.Status >= 300 {
			j.T.Fatalf("%s: %d %s", path, got.Status, got.Body)
		}
	}
	const withoutFacts = `{"number":"R-$n","name":"$name","need":"Perawatan"`
	return []way{
		{"FHIR", []string{"fhir.server.receive Receive"}, func(j journey) { send(j, "/fhir", "application/fhir+json", bundle) }},
		{"the partners' REST", []string{"partnerapi.api.handIn HandIn"}, func(j journey) {
			send(j, "/partner/v1/referrals", "", withoutFacts+","+reportedFacts+"}")
		}},
		{"a later addition", []string{"partnerapi.api.addToReferral Receive"}, func(j journey) {
			send(j, "/partner/v1/referrals", "", withoutFacts+"}")
			j.noteInbound()
			send(j, j.expand("/partner/v1/referrals/$inbound/additions"), "", `{"number":"T-$n","text":"Susulan",`+reportedFacts+"}")
		}},
		{"paper, by REST", []string{"staffapi.partnerCalls.inboundRoutes Enter"}, func(j journey) {
			j.must("worker: POST /inbound " + withoutFacts + `,"partner":"$partner",` + reportedFacts + "}")
		}},
		{"paper, on its page", []string{"partnerui.pageRequest.enterInbound Enter"}, func(j journey) {
			typed := typedReport(j)
			typed.Set("partner", j.vars["partner"])
			j.post(j.user("worker"), "/kiriman/baru", typed)
		}},
		{"the partner's page", []string{"partnerui.agentVisit.saveReferral DraftAndPassOn", "partnerui.agentVisit.saveReferral Draft"},
			func(j journey) {
				typed := typedReport(j)
				typed.Set("buat", "teruskan")
				j.postAsAgent("/meja/kirim", typed)
			}},
	}
}

var waysToAcceptPartners = []way{
	{"REST", []string{"staffapi.partnerCalls.inboundRoutes Decide"}, func(j journey) {
		j.must(`worker: POST /inbound/$inbound/decision {"accept":true}`)
	}},
	{"its page", []string{"partnerui.pageRequest.actOnInbound Decide"}, func(j journey) {
		j.post(j.user("worker"), j.expand("/kiriman/$inbound"), url.Values{"buat": {"terima"}})
	}},
}

func TestEveryReferralOfAPartnerBringsAllFactsOfSafety(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		j := journey{newWorld(t)}
		program := j.Of("SRK").Connect("RSUD Contoh", partnerapp.FHIR, partnerapp.Referrals)
		j.vars["partner"], j.vars["publicURL"] = program.Partner, program.URL
		j.must(`head: POST /partners/$partner/accounts {"login":"endah","name":"Endah","role":"manajer"} -> link=link.code`)
		j.postAsAgent("/meja/awal", url.Values{"link": {j.vars["link"]}, "password": {nodetest.Password}, "again": {nodetest.Password}})
		for i, handIn := range waysOfPartners(program) {
			accept := waysToAcceptPartners[i%len(waysToAcceptPartners)]
			t.Logf("handed in by %s, and accepted by %s", handIn.name, accept.name)
			j.newRound(firstTime)
			handIn.take(j)
			j.noteInbound()
			j.wantPage("worker", "/kiriman/$inbound", allergen, medicine, dosage, warning)
			accept.take(j)
			j.must(`worker: GET /inbound/$inbound -> there=case`)
			j.wantFactsInCase("worker")
		}
		j.Check()
	})
}

// noteInbound leaves the referral R-$n in $inbound.
func (j journey) noteInbound() {
	j.T.Helper()
	j.must(`worker: GET /inbound?number=R-$n -> total==1 inbound=items.0.id`)
}

func (j journey) post(u *user, path string, fields url.Values) {
	j.T.Helper()
	if err := u.post(path, fields); err != nil {
		j.T.Fatal(err)
	}
}

// postAsAgent sends a form at the public port, with the cookies of the partner's one user.
func (j journey) postAsAgent(path string, fields url.Values) {
	j.T.Helper()
	request := j.vars["publicURL"] + path
	answer, err := j.user("endah").http.PostForm(request, fields) //nolint:noctx // the bubble's network ends with the test
	if err != nil {
		j.T.Fatal(err)
	}
	defer answer.Body.Close()
	if answer.StatusCode >= 300 {
		j.T.Fatalf("%s: %s", path, answer.Status)
	}
}

func TestTheHeadSignsWhatStandsOnThePageOfAGroup(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		j := journey{worldOf(nodetest.Start(t, nil, "SRK", "MGL", "GWA"))}
		const page = "/rujukan/kelompok/$handoff/jawab"
		propose := func(act, said string) (person string) {
			j.newRound(firstTime)
			j.meetPerson(firstTime)
			j.must(`head: POST /cases/$case/transfers {"to":"MGL","reason":"perlu asrama","wanted":"asrama",`+
				`"basis":"vital interest","basisWhy":"darurat"} -> handoff=id`,
				`worker@MGL: POST /prepared {"handoff":"$handoff","act":"`+act+`","said":`+said+`,"ask":true}`)
			return referral.PersonField(j.handoffID()) + "."
		}
		// answer sends the form as the page shows it, but for what is typed.
		answer := func(typed url.Values) error {
			j.wantPage("head@MGL", page, "Kirim jawaban")
			head := j.user("head@MGL")
			buttons := dom.Elements(head.page, "button")
			send := buttons[slices.IndexFunc(buttons, func(b *html.Node) bool { return dom.Text(b) == "Kirim jawaban" })]
			fields := dom.Values(dom.Ancestor(send, "form"))
			maps.Copy(fields, typed)
			return head.post(j.expand(page), fields)
		}
		mustAnswer := func(typed url.Values) {
			if err := answer(typed); err != nil {
				t.Fatal(err)
			}
		}
		const otherReason = "tidak sesuai kapabilitas"

		person := propose("decline", `{"reason":"penuh"}`)
		if err := answer(url.Values{person + "act": {"decline"}, "reason": {otherReason}}); err == nil {
			t.Fatal("the proposal's reason and the head's differ, and the page does not ask")
		}
		mustAnswer(url.Values{person + "act": {"decline"}, person + "reason": {otherReason}})
		j.must(`head: GET /handoffs/$handoff -> stage==declined reason==tidak+sesuai+kapabilitas`)

		person = propose("wait", `{"expected":"$day+12T00:00:00+07:00"}`)
		later := strings.Split(j.expand("$day+20"), "-")
		mustAnswer(url.Values{
			person + "act": {"wait"}, person + "expected.y": {later[0]}, person + "expected.m": {later[1]}, person + "expected.d": {later[2]},
		})
		j.Of("SRK").WaitStage(j.handoffID(), "waitlisted")
		if got := j.Of("SRK").Handoff(j.handoffID()).Expected.In(jakarta).Format("2006-01-02"); got != j.expand("$day+20") {
			t.Errorf("a place is expected on %s", got)
		}

		person = propose("redirect", `{"reason":"penuh","redirect":"GWA","text":"Gowa punya asrama lansia"}`)
		mustAnswer(url.Values{person + "act": {"decline"}})
		j.must(`head: GET /handoffs/$handoff -> redirect==GWA reason==penuh`)
		j.wantPage("head", "/rujukan/$handoff", "Gowa punya asrama lansia")
		j.Check()
	})
}
