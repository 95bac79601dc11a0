package features_test

import (
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A transfer takes a resident on insulin from TMG to GWA, whose clocks are an hour ahead. MGL only votes.
type transfer struct {
	*nodetest.Cluster
	sender, next resident
	id           domain.HandoffID
	insulin      care.ID
}

// withOffer begins on the 2nd at 21:00 in TMG. The doses are due at 22:30 and 07:00.
func withOffer(t *testing.T, test func(*transfer)) {
	virtual.TestAt(t, jan(2, 21, 0), func(t *testing.T) {
		x := &transfer{Cluster: nodetest.Start(t, nil, "TMG", "GWA", "MGL")}
		x.sender, x.next = firstResident(t, x.Of("TMG")), resident{Balai: x.Of("GWA"), t: t}
		x.next.Must("head", http.MethodPost, "/houses", object{"name": "Melati", "beds": []care.Bed{{Name: "1"}}}, &x.next.house)
		x.sender.setAllergies(object{})
		x.insulin = x.sender.add(order("Insulin", "10 unit", "07:00 22:30"))
		x.id = x.sender.Offer(x.sender.id, "GWA", object{"residential": true}).ID
		x.next.WaitStage(x.id, "offered")
		test(x)
	})
}

func (x *transfer) accept() {
	x.next.Act(x.id, "accept", object{"worker": x.next.Worker()})
	x.awaitFile()
	x.sender.WaitStage(x.id, "accepted")
}

func (x *transfer) awaitFile() {
	x.next.WaitPacket(x.id)
	x.next.id = x.next.Handoff(x.id).Case
}

func (x *transfer) depart() {
	x.sender.Act(x.id, "depart", nil)
	x.sender.WaitStage(x.id, "departed")
	x.next.WaitStage(x.id, "departed")
}

func (x *transfer) noteArrival(when time.Time) {
	note := referral.NewHandoffNote{Kind: referral.NoteArrived, When: when, Text: "lelah", SureOfTime: !when.IsZero()}
	x.next.Must("worker", http.MethodPost, "/handoffs/"+string(x.id)+"/notes", note, nil)
}

func (x *transfer) admit() {
	x.next.post("/stays", care.Admission{Bed: x.next.house.Beds[0].ID, From: "2027-01-02"}, nil)
}

// giveInsulin does what the chart asks for after a journey, and records the night's dose with one tap.
func (x *transfer) giveInsulin() {
	x.next.post("/doses/return", object{"changed": "no"}, nil)
	x.next.step(x.insulin, "/continue", nil)
	x.next.wantOpen("2 22:30 []")
	dose := taken(x.insulin, "22:30")
	dose.IfOffered = true
	x.next.same(x.next.write(dose).Flags, "[]")
}

func (r resident) file() domain.Case {
	r.t.Helper()
	o, err := r.Case(r.id)
	if err != nil {
		r.t.Fatal(err)
	}
	return o.Case
}

// stays lists the balai of each stay, and whether it has ended.
func (r resident) stays() (list []string) {
	var file care.File
	r.Must("head", http.MethodGet, r.path("/stays"), nil, &file)
	for _, s := range file.Care.Stays {
		list = append(list, fmt.Sprint(s.Balai, " ", s.Data.Until != ""))
	}
	slices.Sort(list)
	return list
}

func (r resident) takenBeds() int {
	var houses struct{ Items []care.DormitoryView }
	r.Must("head", http.MethodGet, "/houses", nil, &houses)
	return houses.Items[0].Taken
}

// page signs in, and returns the HTML at a path.
func (r resident) page(login, path string) string {
	r.t.Helper()
	jar, _ := cookiejar.New(nil) // it fails only for bad options
	browser := &http.Client{Transport: virtual.Transport(r.t), Jar: jar}
	defer browser.CloseIdleConnections()
	answer, err := browser.PostForm(r.URL()+"/masuk", url.Values{"login": {login}, "password": {nodetest.Password}, "_kembali": {path}})
	if err != nil {
		r.t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		r.t.Fatalf("no page at %s: %s, %v", path, answer.Status, err)
	}
	return html.UnescapeString(string(text))
}

func (r resident) wantOnPage(login, path string, texts ...string) {
	r.t.Helper()
	page := r.page(login, path)
	for _, text := range texts {
		if !strings.Contains(page, text) {
			r.t.Errorf("%s does not show %q to %s", path, text, login)
		}
	}
}

func TestANightArrivalIsCaredForWithoutTheSenderOrAMajority(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		next := x.next
		x.depart()
		x.Kill("TMG", "MGL")
		next.refuses(http.StatusLocked, "worker", next.path("/doses"), taken(x.insulin, "22:30"))
		next.same(len(next.tasks("worker", tasklist.ToGiveDose)), "0")

		x.noteArrival(time.Time{})
		next.same([]int{len(next.tasks("worker", tasklist.NoBed)), len(next.tasks("worker", tasklist.ToCheckMedicines))}, "[1 1]")
		front := "/kasus/" + string(next.id)
		next.wantOnPage("worker", front, "belum serah terima", front+"/hunian/masuk", front+"/kejadian/baru")
		next.wantOnPage("worker", front+"/layanan", "Beri tempat tidur", front+"/obat/kembali")
		x.admit()
		next.assign("night", staffing.Nurse)
		dayNurse := object{"user": next.Hire("day", staffing.Nurse, "read", "write"), "as": staffing.Nurse}
		next.Must("head", http.MethodPost, next.path("/team"), dayNurse, nil)
		next.wantOpen("2 22:30 [unreconciled return]")
		next.same(len(next.tasks("day", tasklist.ToCheckMedicines)), "1")
		next.wantOnPage("night", "/dampingan/"+string(next.id)+"/obat", "Insulin", "Cocokkan sekarang")
		next.wantOnPage("night", "/wisma/"+string(next.house.ID)+"/obat", "Warga A Contoh", "Insulin")
		x.giveInsulin()
		next.rollCall("hadir")
		next.Must("night", http.MethodPost, "/assisted/"+string(next.id)+"/notes", object{"kind": "progress", "text": "tidur"}, nil)
		next.setAllergies(object{"to": "udang"})
		next.Must("night", http.MethodPost, next.path("/incident-reports"), object{"event": "sakit", "account": "muntah"}, nil)
		var shift client.HouseShift
		next.Must("night", http.MethodGet, "/houses/"+string(next.house.ID)+"/shift", nil, &shift)
		next.same([]any{len(shift.Residents), next.file().State}, "[1 arriving]")

		next.Act(x.id, "receive", object{"form": nodetest.Record})
		virtual.Sleep(2 * time.Minute)
		x.Of("TMG").Start()
		x.Of("MGL").Start()
		next.WaitStage(x.id, "received")
		x.sender.WaitStage(x.id, "received")
		x.WaitFor("the last entries", func() bool { return !next.chart("").Incomplete })
		next.same([]any{next.stays(), next.takenBeds(), x.sender.takenBeds()}, "[[GWA false TMG true] 1 0]")
		next.same([]any{len(next.tasks("worker", tasklist.NoBed)), len(next.tasks("day", tasklist.ToCheckMedicines))}, "[0 0]")
		next.wantDoses(2, 3, "2 22:30 10 unit, 3 07:00 10 unit, 3 22:30 10 unit")
		next.same([]any{next.chart("").Status.BackAt.IsZero(), next.chart("").Rows[0].Slots[1].Flags}, "[true []]")
		x.Check()
	})
}

func TestASignedHandoverBeginsCareWhileItWaitsForAMajority(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.Kill("TMG", "MGL")
		x.next.Act(x.id, "receive", object{"form": nodetest.Record})
		x.next.same(len(x.next.tasks("worker", tasklist.ToGiveDose)), "1")
		x.admit()
		x.giveInsulin()
		x.next.same(x.next.file().State, "arriving")
	})
}

func TestCareAfterAnArrivalReachesTheSenderIfTheTransferIsCancelled(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.sender.clock(jan(2, 21, 40))
		x.sender.wantOpen("2 22:30 []")
		x.sender.SetClock(0)
		x.accept()
		sender, next := x.sender, x.next
		x.depart()
		x.noteArrival(time.Time{})
		x.admit()
		x.giveInsulin()
		next.add(order("Parasetamol", "500 mg", "12:00"))
		next.setAllergies(object{"to": "udang"})
		next.post("/incident-reports", object{"event": "kekerasan", "account": "dipukul di jalan"}, nil)

		sender.Act(x.id, "cancel", client.Said{Reason: "gagal berangkat"})
		next.WaitStage(x.id, "cancelling")
		next.Act(x.id, "confirm-cancel", nil)
		next.WaitStage(x.id, "cancelled")
		sender.WaitStage(x.id, "cancelled")
		x.noteReturn(next)
		x.noteReturn(sender)
		x.WaitFor("what the destination wrote", func() bool { return slices.Equal(sender.stays(), []string{"GWA true", "TMG false"}) })
		x.WaitFor("its order", func() bool { return len(sender.chart("").List) == 2 })
		next.same([]int{next.takenBeds(), len(next.tasks("worker", tasklist.ToGiveDose)), sender.takenBeds()}, "[0 0 1]")
		chart := sender.chart("")
		sender.same([]any{chart.Allergies.Data.To, chart.Rows[0].Slots[1].State, len(chart.Brought)}, "[udang taken 2]")
		sender.same([]int{len(sender.tasks("worker", tasklist.IncidentOpen)), len(sender.tasks("worker", tasklist.ToCheckMedicines))}, "[1 1]")

		sender.post("/doses/return", object{"changed": "no"}, nil)
		sender.step(x.insulin, "/continue", nil)
		sender.clock(jan(3, 7, 0))
		sender.wantOpen("3 07:00 []")
	})
}

func TestAnArrivalWithoutADepartureEndsTheSendersReminders(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.noteArrival(time.Time{})
		x.WaitFor("the note", func() bool { return !x.sender.Handoff(x.id).Arrived.IsZero() })
		x.sender.clock(jan(2, 22, 30))
		x.sender.wantOpen("")
		x.sender.same(len(x.sender.tasks("worker", tasklist.ToGiveDose)), "0")
	})
}

func TestAnArrivalCanBeNotedBeforeTheFileAndCorrected(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.Kill("TMG")
		x.next.Act(x.id, "accept", object{"worker": x.next.Worker()})
		x.next.WaitStage(x.id, "accepted")
		x.noteArrival(jan(2, 20, 50))
		x.Of("TMG").Start()
		x.awaitFile()
		x.next.same(x.next.file().Arrived.Equal(jan(2, 20, 50)), "true")
		x.admit()
		x.noteArrival(jan(2, 20, 40))
		x.next.same(x.next.file().Arrived.Equal(jan(2, 20, 40)), "true")
	})
}

func TestSomebodyWhoComesBackIsCaredForFromTheArrival(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.next.Act(x.id, "receive", object{"form": nodetest.Record})
		x.next.WaitStage(x.id, "received")
		x.sender.WaitStage(x.id, "received")
		x.sender, x.next = x.next, x.sender
		x.id = x.sender.Offer(x.sender.id, "TMG", object{"residential": true}).ID
		x.next.WaitStage(x.id, "offered")
		x.accept()
		x.depart()
		x.next.refuses(http.StatusLocked, "worker", x.next.path("/doses"), taken(x.insulin, "22:30"))
		x.noteArrival(time.Time{})
		x.next.same(len(x.next.tasks("worker", tasklist.NoBed)), "1")
		x.admit()
		x.next.clock(jan(2, 22, 0))
		x.next.wantOpen("2 22:30 [unreconciled return]")
		x.giveInsulin()
	})
}

func TestSomebodyWhoDiesAfterTheArrivalGetsNoBedOrDose(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.noteArrival(time.Time{})
		x.admit()
		next := x.next
		next.post("/death", object{"day": "2027-01-02"}, nil)
		next.wantOpen("")
		next.same([]int{next.takenBeds(), len(next.tasks("worker", tasklist.NoBed))}, "[0 0]")
		next.refuses(http.StatusConflict, "worker", next.path("/stays"), care.Admission{Bed: next.house.Beds[0].ID, From: "2027-01-02"})
		next.Act(x.id, "receive", object{"form": nodetest.Record})
		next.WaitStage(x.id, "received")
		next.wantOnPage("worker", "/kasus/"+string(next.id), "/kematian")
		next.same(len(next.tasks("worker", tasklist.ToCloseAfterDeath)), "1")
	})
}

func TestADeathOnTheRoadStandsOnTheGroupsArrivalPage(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.sender.post("/death", object{"day": "2027-01-02"}, nil)
		x.WaitFor("the news", func() bool { return x.next.Handoff(x.id).Died })
		x.next.wantOnPage("head", "/rujukan/kelompok/"+string(x.id)+"/tiba", "PM meninggal dunia", "form.condition")
	})
}
