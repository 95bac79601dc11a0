package browser_test

import (
	"fmt"
	"net/http"
	"strconv"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{
	{name: "group, departure", as: "head", path: "/rujukan/kelompok/{group}/berangkat", says: "Ikut perjalanan ini?"},
	{name: "group, nobody to answer", as: "head", path: "/rujukan/kelompok/{group}/jawab", says: "Tidak termasuk dalam langkah ini"},
	{name: "group, nobody arrives", as: "head", path: "/rujukan/kelompok/{group}/tiba", says: "Tidak termasuk dalam langkah ini"},
	{name: "arrivals, beds", as: "worker", path: "/kedatangan/tempat-tidur", says: "Tempat tidur bagi yang baru tiba"},
	{name: "arrivals, medicines", as: "worker", path: "/kedatangan/obat", says: "Cocokkan obat PM yang baru tiba"},
})

// A groupScene is a mother, her baby and further adults, who are offered to a balai with 24 beds.
type groupScene struct {
	tmg, kpg *nodetest.Balai
	from, to *tab
	made     []referral.Handoff
	path     string
}

func newGroupScene(t *testing.T, size int) groupScene {
	t.Helper()
	needBrowser(t)
	c := startChecked(t, "TMG", "KPG")
	s := groupScene{tmg: c.Of("TMG"), kpg: c.Of("KPG")}
	house := client.HousePlan{Name: "Melati"}
	for i := range 24 {
		house.Beds = append(house.Beds, client.Bed{Name: strconv.Itoa(i + 1)})
	}
	s.kpg.Must("head", http.MethodPost, "/houses", house, nil)
	var ids []domain.CaseID
	for i := range size {
		name, age := fmt.Sprintf("Warga %c", 'A'+i), 25+2*i
		if i == 1 {
			age = 1
		}
		ids = append(ids, s.tmg.Open(name, map[string]any{"claims": []client.ClaimInput{
			{Kind: "name", Value: name, Standing: "stated"}, {Kind: "born", Value: strconv.Itoa(time.Now().Year() - age), Standing: "stated"},
		}}).ID)
	}
	s.tmg.Must("worker", http.MethodPost, "/cases/"+string(ids[0])+"/relations", client.Relation{Other: string(ids[1]), Kind: "child"}, nil)
	s.made = s.tmg.OfferGroup(ids, "KPG", map[string]any{"residential": true})
	s.path = "/rujukan/kelompok/" + s.made[0].Group
	s.wait("offered", s.made...)
	s.from, s.to = open(t, s.tmg), open(t, s.kpg)
	s.from.signIn("head")
	s.to.signIn("head")
	return s
}

func (s groupScene) wait(stage string, list ...referral.Handoff) {
	for _, h := range list {
		s.tmg.WaitStage(h.ID, stage)
		s.kpg.WaitStage(h.ID, stage)
	}
}

func (p *tab) inspectGroupPage(name string) {
	p.shootBoth(name)
	p.axe("light")
	p.narrow("light")
}

// The count begins on the task list each time, and includes a click into each field that is typed in.
func TestAGroupOf15FromAnswerToArrivalInFewClicks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	s := newGroupScene(t, 15)
	from, to := s.from, s.to
	typeIn := func(p *tab, name, text string) {
		before := p.clicks
		p.fill(name, text)
		p.clicks = max(p.clicks, before+1)
	}
	to.fromToday(3, s.path+"/jawab", func() {
		to.see("Perlu 15 tempat tidur", "24 tempat tidur kosong", "Anaknya: W. B.")
		to.inspectGroupPage("group-answer")
		to.press("Pilih “Terima”")
		to.click("Kirim jawaban")
	})
	s.wait("accepted", s.made...)
	from.fromToday(5, s.path+"/berangkat", func() {
		typeIn(from, "form.handedBy", "Pak Darto")
		typeIn(from, "text", "Bus dinas")
		from.inspectGroupPage("group-departure")
		from.press("Pilih “Ikut”")
		from.click("Catat keberangkatan")
	})
	s.wait("departed", s.made...)
	to.visit("/hunian")
	to.see("9 tempat tidur kosong", "15 dijanjikan", "W. O.")
	to.shootBoth("group-beds")
	to.fromToday(4+len(s.made), s.path+"/tiba", func() {
		typeIn(to, "form.belongings", "Satu tas")
		to.inspectGroupPage("group-arrival")
		to.press("Pilih “Tiba”")
		for _, h := range s.made {
			to.pick(referral.PersonField(h.ID)+".form.condition.none", "1")
		}
		to.click("Catat serah terima")
	})
	s.wait("received", s.made...)
	for _, h := range s.made {
		here, err := s.kpg.Case(s.kpg.Handoff(h.ID).Case)
		if record := s.tmg.Handoff(h.ID).Talk[0].Form; err != nil || record["handedBy"] != "Pak Darto" || here.Case.Lead == "" {
			t.Errorf("the record is %v and the lead %q: %v", record, here.Case.Lead, err)
		}
	}
	from.quiet()
	to.quiet()
}

func TestThePagesAskWhyAFamilyIsParted(t *testing.T) {
	long.Test(t)
	t.Parallel()
	s := newGroupScene(t, 3)
	from, to, mother, baby := s.from, s.to, s.made[0], s.made[1]
	to.visit("/rujukan/" + string(baby.ID))
	to.see("Mereka satu keluarga", "Orang tuanya: W. A.")
	to.click("Jawab untuk semuanya")
	to.pick(referral.PersonField(baby.ID)+".act", "decline")
	to.press("Pilih “Terima”")
	to.fill("reason", "penuh")
	to.click("Kirim jawaban")
	to.proveAgain()
	to.see(baby.Summary.Number + ": langkah ini memisahkan anak")
	to.shootBoth("group-refused")
	to.fill(referral.PersonField(baby.ID)+".separation", "masih dirawat")
	to.click("Kirim jawaban")
	s.wait("accepted", mother, s.made[2])
	s.wait("declined", baby)

	worker := open(t, s.tmg)
	worker.signIn("worker")
	worker.visit(s.path + "/berangkat")
	worker.fill("form.handedBy", "Pak Darto")
	worker.fill("clock", "23.00")
	worker.press("Pilih “Ikut”")
	worker.click("Jadwalkan")
	worker.see("Jadwal dicatat untuk 2 orang")
	from.visit(s.path + "/berangkat")
	if escort := from.value("form.handedBy"); escort != "Pak Darto" {
		t.Errorf("the head finds the escort %q", escort)
	}
	from.visit("/rujukan/" + string(mother.ID) + "/berangkat")
	from.see("Anaknya: W. B.", "tidak ikut pindah", "masih dirawat")
	from.click("Catat keberangkatan")
	from.proveAgain()
	from.see("memisahkan anak dari pengasuhnya")
	from.shootBoth("group-single")
	from.fill("separation", "diasuh neneknya")
	from.click("Catat keberangkatan")
	s.wait("departed", mother)
}

func TestACollectiveReferralNamesWhoCannotGo(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	tmg := startChecked(t, "TMG", "KPG").Of("TMG")
	gone, unasked := tmg.Open("Gita Contoh", nil), tmg.Open("Hadi Contoh", nil)
	worker := open(t, tmg)
	worker.signIn("worker")
	worker.visit("/rujukan/kolektif?kasus=" + string(gone.ID) + "&kasus=" + string(unasked.ID))
	worker.pickTransfer("0")
	worker.fill("to", "KPG")
	worker.fill("reason", "banjir")
	worker.fill("wanted", "tempat")
	tmg.Offer(gone.ID, "KPG", nil)
	worker.submit()
	worker.see("Gita Contoh, "+gone.Number+": ", "dirujuk tanpa orang ini", "Hadi Contoh, "+unasked.Number+": ")
}

func TestTheBedFormHousesAFamilyInOneCase(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	kpg := startChecked(t, "KPG").Of("KPG")
	var house client.House
	plan := client.HousePlan{Name: "Melati", Beds: []client.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}}}
	kpg.Must("head", http.MethodPost, "/houses", plan, &house)
	id := string(kpg.Open("Marni Contoh", nil).ID)
	kpg.Must("worker", http.MethodPost, "/cases/"+id+"/members", client.HouseholdMember{Name: "Arif", Role: "child", Since: "2020-01-02"}, nil)
	worker := open(t, kpg)
	worker.signIn("worker")
	worker.visit("/kasus/" + id + "/hunian/masuk")
	worker.fill("bed", house.Beds[0].ID)
	worker.pick("familyBeds", house.Beds[1].ID)
	worker.submit()
	worker.visit("/hunian")
	worker.see("1 tempat tidur kosong", "Keluarga Marni Contoh")
}
