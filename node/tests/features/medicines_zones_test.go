package features_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// statusOn has each dose of a day with its instant in WIB.
func (r resident) statusOn(day int) (doses []string) {
	r.t.Helper()
	for _, row := range r.chart(domain.DayOf(jan(day, 0, 0))).Rows {
		for _, s := range row.Slots {
			doses = append(doses, fmt.Sprint(s.At.In(jan(day, 0, 0).Location()).Format("15:04 "), s.State, s.Flags))
		}
	}
	return doses
}

func (r resident) giveOffered(line care.ID, clock string) {
	r.t.Helper()
	dose := taken(line, clock)
	dose.IfOffered = true
	r.write(dose)
}

func TestTheNursesCheckTheTimesAfterAZoneCorrection(t *testing.T) {
	withResident(t, func(r resident) {
		r.assign("day", staffing.Nurse)
		early := r.add(order("Metformin 500 mg", "1 tablet", "05:00")) // meant for 07:00 WIT
		right := r.add(order("Amlodipin 5 mg", "1 tablet", "12:00"))
		r.add(order("Parasetamol 500 mg", "1 tablet", ""))
		r.giveOffered(early, "05:00")
		r.clock(jan(2, 6, 30))
		r.same(len(r.tasks("day", tasklist.ToCheckDoseTimes)), "0")

		r.CorrectZone("WIT")
		r.same(r.statusOn(2), "[05:00 taken[] 10:00 later[]]")
		r.same([]int{len(r.tasks("day", tasklist.ToCheckDoseTimes)), len(r.tasks("worker", tasklist.ToCheckDoseTimes))}, "[1 0]")
		r.step(early, "", order("Metformin 500 mg", "1 tablet", "07:00"))
		r.same(len(r.tasks("day", tasklist.ToCheckDoseTimes)), "1")
		r.browser("worker").open("/kasus/" + string(r.id) + "/obat").says("Zona waktu sekarang WIT").
			press("Jamnya sudah benar").says("!Zona waktu sekarang")
		r.same(len(r.tasks("day", tasklist.ToCheckDoseTimes)), "0")

		r.clock(jan(2, 10, 0))
		r.wantOpen("2 12:00 []")
		r.giveOffered(right, "12:00")
		r.wantDoses(3, 3, "3 07:00 1 tablet, 3 12:00 1 tablet")
	})
}

func TestAnHourThatIsRepeatedLosesNoDoseAndOffersNoneAgain(t *testing.T) {
	withResident(t, func(r resident) {
		r.CorrectZone("WITA")
		line, asNeeded := r.add(order("Metformin 500 mg", "1 tablet", "08:00")), r.add(order("Parasetamol 500 mg", "1 tablet", ""))
		r.clock(jan(2, 7, 0))
		r.giveOffered(line, "08:00")
		r.giveOffered(asNeeded, "")
		r.CorrectZone("WIB")
		r.clock(jan(2, 8, 0))
		r.wantOpen("")
		r.write(medicines.NewDose{Medicine: asNeeded, Outcome: care.DoseTaken})
		r.same(len(r.chart("").Rows[1].Slots), "2")
		r.same(r.statusOn(2)[0], "07:00 taken[]")
	})
}

func TestACorrectedZoneFollowsATransferredCase(t *testing.T) {
	withJourney(t, func(j *journey) {
		r := j.sender
		line := r.add(order("Metformin 500 mg", "1 tablet", "05:00 10:00 19:00", "timeCritical", true))
		r.giveOffered(line, "05:00")
		r.CorrectZone("WIT")
		j.WaitFor("GWA to hear of the zone", func() bool {
			found, err := j.next.As("head").Directory(r.t.Context(), client.DirectoryQuery{Q: "Kartini"})
			return err == nil && len(found.Items) == 1 && found.Items[0].Profile.Zone == "WIT"
		})
		for _, b := range j.Balai {
			b.SetClock(time.Until(jan(2, 10, 0)))
		}
		r.same(r.statusOn(2), "[05:00 taken[] 08:00 late[] 17:00 later[]]")
		j.Leader().ConfirmTime()
		j.accept()
		j.depart()
		j.receive()
		r.same(j.next.statusOn(2), "[05:00 taken[] 08:00 late[] 18:00 later[]]")

		j.next.CorrectZone("WIB")
		r.same(j.next.statusOn(2), "[05:00 taken[] 08:00 late[] 19:00 later[]]")
	})
}

func TestARestoreKeepsTheZoneOfItsBackup(t *testing.T) {
	virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) {
		r := firstResident(t, nodetest.Start(t, nil, "TMG", "MGL", "SRK").Of("MGL"))
		r.giveOffered(r.add(order("Metformin 500 mg", "1 tablet", "05:00 19:00")), "05:00")
		before := r.Backup()
		r.CorrectZone("WIT")
		after := r.Backup()
		for _, tt := range []struct {
			saved nodetest.Saved
			want  string
		}{{after, "[05:00 taken[] 17:00 later[]]"}, {before, "[05:00 taken[] 19:00 later[]]"}} {
			r.Stop()
			r.Restore(tt.saved)
			r.Start()
			r.same(r.statusOn(2), tt.want)
		}
	})
}

// 23:30 WIB on 31 January is February in WIT, but the response was counted in January.
func TestAZoneCorrectionChangesNoSignedReport(t *testing.T) {
	virtual.TestAt(t, jan(31, 23, 30), func(t *testing.T) {
		r := resident{Balai: nodetest.Start(t, nil, "TMG").Of("TMG"), t: t}
		r.Note(r.Open("Paimin", nil).ID, "rapid assessment", "Ditemui di terminal.")
		r.clock(jan(32, 0, 30))
		var signed, january, february report.Report
		r.Must("head", http.MethodGet, "/reports/2027-01", nil, &signed)
		r.Must("head", http.MethodPost, "/reports/2027-01/sign", object{"hash": signed.Hash}, &signed)
		r.CorrectZone("WIT")
		r.Must("head", http.MethodGet, "/reports/2027-01", nil, &january)
		r.Must("head", http.MethodGet, "/reports/2027-02", nil, &february)
		r.same([]any{january.Hash == signed.Hash, len(january.Corrections)}, "[true 0]")
		r.same([]float64{january.Figure("response").Value, february.Figure("response").Value}, "[1 0]")
	})
}

func TestAZoneThatContradictsTheUnitIsNamedUntilSomebodyChooses(t *testing.T) {
	withResident(t, func(r resident) {
		wantNamed := func(tasks int) {
			r.t.Helper()
			r.same(len(r.tasks("head", directory.ZoneDiffers)), fmt.Sprint(tasks))
			for try := 0; r.Checkup().Has("zone.differs") != (tasks > 0); try++ {
				if try == 60 {
					r.t.Fatalf("the checkup does not agree with %d tasks", tasks)
				}
				virtual.Sleep(time.Second)
			}
		}
		wantNamed(0)
		page := r.browser("head").open("/direktori/nama").press("Simpan nama balai", "sentra", "28")
		page.says("Sentra Gau Mabaji berada di WITA, tetapi server ini memakai WIB")
		wantNamed(1)
		page.press("Simpan nama balai", "zone", "WIB").says("Zona waktunya WIB")
		wantNamed(0)
		page.open("/direktori/nama").press("Simpan nama balai", "sentra", "31").says("berada di WIT,")
		wantNamed(1)

		var own client.Profile
		r.Must("head", http.MethodGet, "/directory/own", nil, &own)
		own.Zone = "WIT"
		for path, body := range map[string]any{"": nodetest.At{Version: own.Version, Body: own}, "/identity": object{"zone": "CET"}} {
			r.same(client.IsStatus(r.Do("head", http.MethodPut, "/directory/own"+path, body, nil), http.StatusUnprocessableEntity), "true")
		}
		r.CorrectZone("WIT")
		wantNamed(0)
	})
}
