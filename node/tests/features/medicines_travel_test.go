package features_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

const senderPhone = "0293 000114"

// A journey takes a resident from WIB to WITA. It begins on the 2nd at 05:00 WIB.
type journey struct {
	*nodetest.Cluster
	sender, next resident
	handoff      domain.HandoffID
}

func withJourney(t *testing.T, test func(*journey)) {
	virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) {
		c := nodetest.Start(t, nil, "TMG", "GWA", "MGL")
		j := &journey{Cluster: c, sender: firstResident(t, c.Of("TMG")), next: firstResident(t, c.Of("GWA"))}
		var profile directory.Profile
		j.sender.Must("head", http.MethodGet, "/directory/own", nil, &profile)
		profile.Phone = senderPhone
		j.sender.Must("head", http.MethodPut, "/directory/own", nodetest.At{Version: profile.Version, Body: profile}, nil)
		test(j)
	})
}

func (j *journey) accept() {
	j.handoff = j.sender.Offer(j.sender.id, "GWA", nil).ID
	j.next.WaitStage(j.handoff, "offered")
	j.next.Act(j.handoff, "accept", nil)
	j.next.WaitPacket(j.handoff)
	j.sender.WaitStage(j.handoff, "accepted")
	j.next.id = j.next.Handoff(j.handoff).Case
}

func (j *journey) depart() {
	j.sender.Act(j.handoff, "depart", nil)
	j.next.WaitStage(j.handoff, "departed")
}

func (j *journey) receive() {
	j.next.Act(j.handoff, "receive", nil)
	j.next.WaitStage(j.handoff, "received")
	j.next.id = j.next.Handoff(j.handoff).Case
	j.next.Assign(j.next.id)
}

// nightCarer gives the person a bed in a house whose carer may give doses.
func (r resident) nightCarer() string {
	carer := r.assign("painem", staffing.Carer)
	carer.GivesDoses = true
	r.Must("head", http.MethodPost, r.staffPath(), access.NewAssignments{Staff: []access.Assignee{carer}}, nil)
	r.post("/stays", care.Admission{Bed: r.house.Beds[1].ID, From: "2027-01-02"}, nil)
	return "painem"
}

func (r resident) sheetOf(login string) (sheet medicines.TravelSheet, text string) {
	r.t.Helper()
	var raw json.RawMessage
	r.Must(login, http.MethodGet, r.path("/travel-sheet"), nil, &raw)
	if err := json.Unmarshal(raw, &sheet); err != nil {
		r.t.Fatal(err)
	}
	return sheet, string(raw)
}

func TestTheSheetHasCurrentDataWithoutTheOtherServers(t *testing.T) {
	withJourney(t, func(j *journey) {
		r := j.sender
		stopped := r.add(order("Amoksisilin 500 mg", "1 kapsul", "07:00"))
		changed := r.add(order("Metformin 500 mg", "1 tablet", "05:00 23:30"))
		r.add(order("Glibenklamid 5 mg", "1 tablet", "03:00", "startsAt", jan(2, 2, 0)))
		r.same(client.IsStatus(r.Do("worker", http.MethodGet, r.path("/travel-sheet"), nil, nil), http.StatusConflict), "true")
		j.accept()
		j.next.Stop()
		j.Of("MGL").Stop()

		page := r.browser("worker").open("/rujukan/" + string(j.handoff) + "/jadwalkan").follow("Cetak lembar jalan")
		page.says("Warga A Contoh", "Alergi belum diketahui", "!Tidak ada alergi", senderPhone, "WITA", "!mungkin tidak lengkap")
		first, _ := r.sheetOf("worker")
		r.same(r.chart("").LastChange.After(first.At), "false")

		virtual.Sleep(time.Minute)
		r.write(taken(changed, "05:00"))
		r.same(r.chart("").LastChange.After(first.At), "true")
		r.step(stopped, "/stop", object{"why": "ruam"})
		r.setAllergies(object{"to": "amoksisilin (bibir bengkak)"})
		r.step(changed, "", order("Metformin 500 mg", "2 tablet", "05:00 23:30", "startsAt", jan(3, 0, 0)))
		r.add(order("Diazepam rektal 10 mg", "1 tube", "", "asNeededFor", "kejang", "maxPer24h", 2))
		r.add(order("Amoksisilin sirup", "5 ml", "09:00", "despiteAllergy", true))
		r.add(order("Amoksisilin tetes", "1 ml", "10:00", "despiteAllergy", true))
		page.open("/kasus/"+string(r.id)+"/obat").says("harus dicetak ulang").follow("Cetak lembar jalan").says(
			"Alergi: amoksisilin (bibir bengkak)", "Amoksisilin 500 mg: dihentikan 2 Jan, 05.0", "Alasan: ruam",
			"2 Jan, 23.30 WIB (3 Jan, 00.30 WITA)", "3 Jan, 05.00 WIB (06.00 WITA) · 2 tablet", "Mulai 3 Jan, 00.00 WIB (01.00 WITA)",
			"1 dosis belum dicatat, terbaru: 2 Jan, 03.00 WIB", "untuk kejang, paling banyak 2 kali", "Resep dr. Laksmi",
			"Obat ditunda. Telepon balai asal dahulu.", "!2 Jan, 09.00 WIB",
		)
		sheet, _ := r.sheetOf("worker")
		r.same(sheet.Medicines[0].Last.Given.What, "Metformin 500 mg, 1 tablet")
		var trail json.RawMessage
		r.Must("dpo", http.MethodGet, "/audit?case="+string(r.id), nil, &trail)
		r.same(strings.Count(string(trail), `"travel sheet"`) > 0, "true")
	})
}

func TestOnlyAGrantPrintsAConfidentialMedicine(t *testing.T) {
	withJourney(t, func(j *journey) {
		r := j.sender
		r.assign("dewi", staffing.Nurse)
		r.assign("painem", staffing.Carer)
		r.add(order("Metformin", "1", "07:00"))
		r.Offer(r.id, "GWA", nil)
		before, _ := r.sheetOf("dewi")
		r.same([]bool{before.InPart, before.Withheld}, "[true false]")

		r.add(order("TLD", "1", "21:00"))
		r.step(r.add(order("Nevirapin", "1", "21:00")), "/stop", object{"why": "ruam"})
		r.setAllergies(object{"to": "nevirapin, udang"})
		for login, want := range map[string]string{"worker": "[false true true true]", "dewi": "[true true false false]"} {
			sheet, text := r.sheetOf(login)
			text = strings.ToLower(text)
			r.same([]bool{sheet.InPart, strings.Contains(text, "udang"), strings.Contains(text, `"tld"`), strings.Contains(text, "nevirapin")}, want)
		}
		r.browser("dewi").open("/dampingan/"+string(r.id)+"/obat").follow("Cetak lembar jalan").
			says("Metformin", "!TLD", "yang lengkap, telepon", senderPhone, "Minta penanggung jawab kasus mencetak")
		r.same(client.IsStatus(r.Do("painem", http.MethodGet, r.path("/travel-sheet"), nil, nil), http.StatusForbidden), "true")
	})
}

func TestACarerComparesTheSheetAndCopiesTheJourney(t *testing.T) {
	withJourney(t, func(j *journey) {
		r := j.sender
		insulin, same := r.add(order("Insulin", "10 unit", "05:10 19:00")), r.add(order("Fenitoin", "1", "07:00"))
		other := r.add(order("Metformin", "1", "07:05"))
		j.accept()
		j.depart()
		sheet, _ := r.sheetOf("worker")
		virtual.Sleep(time.Until(jan(2, 5, 15)))
		j.receive()
		next := j.next
		page := next.browser(next.nightCarer()).open("/dampingan/" + string(next.id) + "/obat").follow("Cocokkan sekarang")
		onTheWay := next.chart("").Return[0]
		next.same(onTheWay.At.Equal(sheet.Medicines[0].Next[0].At), "true")

		dose := "obat-" + string(insulin) + "2027-01-020510"
		page.send("changed", "no", "giver", "Bayu Aji", dose, "taken", dose+"-jam", "05.12",
			"sama-"+string(insulin), "yes", "sama-"+string(same), "yes", "sama-"+string(other), "no",
			"obat-"+string(insulin), "withheld", "obat-"+string(same), "withheld", "obat-"+string(other), "withheld")
		page.says("Ada yang perlu diperbaiki", "zona waktu apa?” belum diisi.")
		page.send("zona", "WIB").says("Sebelum memberikan obat yang belum cocok", senderPhone)
		next.wantOpen("2 07:05 [unreconciled], 2 07:00 []")
		given := next.chart("").Status.Lines[0].Last.Given
		next.same([]any{given.GivenAt.Equal(jan(2, 5, 12)), given.Giver, given.Estimated}, "[true Bayu Aji false]")

		page.open("/dampingan/" + string(next.id) + "/obat").says(senderPhone).follow("Cocokkan lagi")
		page.send("changed", "no", "sama-"+string(other), "yes")
		next.wantOpen("2 07:05 [], 2 07:00 []")
		next.same(next.chart("").Status.Sheet, "")
	})
}

func TestAComparisonLiftsNoStopAndNoAllergy(t *testing.T) {
	withJourney(t, func(j *journey) {
		r := j.sender
		lines := []care.ID{
			r.add(order("Amoksisilin", "1", "07:00")), r.add(order("Ibuprofen", "1", "06:50")), r.add(order("Fenitoin", "1", "06:40")),
		}
		j.accept()
		j.depart()
		j.Cut("TMG")
		r.step(lines[0], "/stop", object{"why": "ruam"})
		r.setAllergies(object{"to": "ibuprofen"})
		j.receive()
		next := j.next
		carer, path := next.nightCarer(), next.path("/doses/return")
		report := medicines.ReturnReport{Changed: medicines.Changed, Matching: lines}
		next.refuses(http.StatusUnprocessableEntity, carer, path, report)
		report.Basis = next.chartOf(carer, "").Basis
		next.Must(carer, http.MethodPost, path, report, nil)
		next.wantOpen("2 07:00 [unreconciled], 2 06:50 [unreconciled], 2 06:40 [unreconciled]")
		next.same([]any{next.chart("").Status.Sheet, next.chart("").CameFrom}, "[differs TMG]")

		next.setAllergies(object{"to": "fenitoin"})
		report.Changed = medicines.Unchanged
		next.refuses(http.StatusConflict, carer, path, report)
		report.Basis = next.chartOf(carer, "").Basis
		next.Must(carer, http.MethodPost, path, report, nil)
		next.wantOpen("2 07:00 [], 2 06:50 [], 2 06:40 [allergy]")
		j.WaitFor("the doubt about a sender that is cut off", func() bool { return next.chart("").Incomplete })
		j.Heal("TMG")
		j.WaitFor("the last entries", func() bool { return !next.chart("").Incomplete })
		next.wantOpen("2 06:50 [allergy], 2 06:40 [allergy]")

		report.Basis = next.chartOf(carer, "").Basis
		next.refuses(http.StatusConflict, carer, path, report)
	})
}

func TestACarerComparesTheSheetAtNightWithoutTheOtherServers(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.sender.Stop()
		x.Of("MGL").Stop()
		x.noteArrival(time.Now())
		x.admit()
		next, carer := x.next, x.next.assign("painem", staffing.Carer)
		carer.GivesDoses = true
		next.Must("head", http.MethodPost, next.staffPath(), access.NewAssignments{Staff: []access.Assignee{carer}}, nil)
		next.wantOpen("2 22:30 [unreconciled return]")
		page := next.browser("painem").open("/dampingan/" + string(next.id) + "/obat").follow("Cocokkan sekarang")
		page.send("changed", "no", "sama-"+string(x.insulin), "yes", "obat-"+string(x.insulin), "withheld").says("!belum cocok")
		next.wantOpen("2 22:30 []")
		next.same(next.file().State == domain.Arriving, "true")
	})
}
