package browser_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

var dangerPages = []pageRow{
	{name: "case in danger", as: "worker", path: "/kasus/{endangered}", says: "belum membaca"},
	{name: "mark", as: "head", path: "/kasus/{endangered}/bahaya", says: "Dasar penandaan"},
	{name: "mark, lowered without a reason", as: "head", path: "/kasus/{endangered}/bahaya", says: "Ada yang perlu diperbaiki", do: func(p *tab) {
		p.leave(func() { p.hit(`[...document.querySelectorAll('main form button')].pop()`, "the button that lowers") })
	}},
	{name: "mark, for the team", as: "nurse", path: "/bahaya/{endangered}", says: "Saya sudah tahu"},
	{name: "incident to see to", as: "worker", path: "/kasus/{endangered}/kejadian/{reported}", says: "Dipukul tamunya"},
	{name: "incidents of a case", as: "worker", path: "/kasus/{endangered}/layanan", says: "Belum ditangani"},
	{name: "incident, of a nurse", as: "nurse", path: "/dampingan/{endangered}/kejadian", says: "Kronologi"},
}

// endanger gives the world somebody with a serious incident.
func (w *world) endanger() {
	id := w.srk.Open("Gita Contoh", nil).ID
	var team domain.Page[access.TeamMember]
	var incident struct{ ID string }
	w.srk.Must("head", "GET", "/cases/"+w.ids["case"]+"/team", nil, &team)
	nurse, _ := domain.First(team.Items, func(m access.TeamMember) bool { return m.As == "perawat" })
	w.srk.Must("head", "POST", "/cases/"+string(id)+"/team", access.NewTeamMember{User: nurse.User, As: nurse.As}, nil)
	w.srk.Must("worker", "POST", "/cases/"+string(id)+"/incident-reports", map[string]string{"event": "kekerasan", "account": "Dipukul tamunya."}, &incident)
	w.ids["endangered"], w.ids["reported"] = string(id), incident.ID
}

const suicidePlan = "Risiko tinggi: punya rencana bunuh diri"

// watchOver puts somebody on duty who reads no case, and opens a tab for each of those who must know.
func watchOver(t *testing.T, b *nodetest.Balai) (worker, supervisor, duty *tab) {
	b.Must("head", "PUT", "/duty", access.Duty{Users: []domain.UserID{b.Hire("piket", domain.Worker)}}, nil)
	worker, supervisor, duty = open(t, b), open(t, b).withoutScript(), open(t, b)
	worker.signIn("worker")
	supervisor.signIn("supervisor")
	duty.signIn("piket")
	return worker, supervisor, duty
}

// seesOnTop waits until the first row of the first page has some words.
func (p *tab) seesOnTop(words string) {
	p.t.Helper()
	wait.For(p.t, words+" on top of the first page", func() bool {
		p.visit("/")
		var top bool
		p.must("(document.querySelector('main .rows li')?.innerText ?? '').includes("+quote(words)+")", &top)
		return top
	})
}

func TestDangerShowsHereAndAtTheNextBalai(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	id := srk.Open("Sari Contoh", nil).ID
	at := "/kasus/" + string(id)
	worker, supervisor, duty := watchOver(t, srk)

	worker.visit(at + "/formulir/F2")
	worker.pick("bunuh_diri", "rencana")
	supervisor.seesOnTop(suicidePlan) // nobody has saved yet
	worker.submit()
	for _, p := range []*tab{worker, supervisor, duty} {
		p.seesOnTop(suicidePlan)
	}
	supervisor.shootBoth("danger-today")
	duty.click("Baca")
	duty.see("S. C.", "Jangan ditinggal sendiri.")
	duty.shootBoth("danger-duty")
	duty.click("Saya sudah tahu")
	worker.visit("/kasus?saring=danger")
	worker.see("Sari Contoh")
	worker.shootBoth("danger-list")
	for _, tab := range []string{"/rencana", "/layanan", ""} {
		worker.visit(at + tab)
		worker.see(suicidePlan, "piket", "sudah tahu", "belum membaca")
	}
	worker.see("Buat rencana keselamatan")
	worker.shootBoth("danger-case")
	supervisor.visit(at + "/bahaya")
	supervisor.unfold("document.querySelector('#cabut form')")
	supervisor.shootBoth("danger-mark")

	var h referral.Handoff
	srk.Must("head", http.MethodPost, "/cases/"+string(id)+"/transfers", map[string]any{
		"to": "MGL", "residential": true, "reason": "uji", "wanted": "tempat", "basis": "vital interest", "basisWhy": "darurat",
	}, &h)
	mgl.WaitStage(h.ID, "offered")
	workerThere, supervisorThere, dutyThere := watchOver(t, mgl)
	supervisorThere.visit("/rujukan/" + string(h.ID))
	supervisorThere.see(suicidePlan)
	supervisorThere.shootBoth("danger-offer")
	mgl.Must("head", http.MethodPost, "/handoffs/"+string(h.ID)+"/accept", map[string]any{"worker": mgl.Worker()}, nil)
	mgl.WaitPacket(h.ID)
	for _, p := range []*tab{workerThere, supervisorThere, dutyThere} {
		p.seesOnTop(suicidePlan)
	}

	srk.WaitStage(h.ID, "accepted")
	worker.visit("/rujukan/pengantar/" + string(h.ID))
	if worker.see("Jangan ditinggal sendiri."); worker.says("bunuh diri") {
		t.Error("the driver reads why")
	}
	worker.visit(at + "/kejadian/baru") // the file has left already
	worker.pick("kind", "kekerasan")
	worker.fill("account", "Dipukul tamunya.")
	worker.shootBoth("danger-incident-form")
	worker.click("Simpan dan laporkan")
	dutyThere.seesOnTop("ada kejadian serius")
}

func TestANursesIncidentIsUrgentAndShowsItsWords(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	id := b.Open("Slamet Contoh", nil).ID
	joinTeam(b, "yanti", staffing.Nurse, id)
	nurse, worker := open(t, b).withoutScript(), open(t, b)
	nurse.signIn("yanti")
	nurse.visit("/dampingan/" + string(id))
	nurse.click("Catat kejadian")
	nurse.pick("kind", "kecelakaan")
	nurse.fill("account", "Jatuh, kepalanya terbentur, muntah.")
	nurse.pick("serious", "1")
	nurse.click("Simpan dan laporkan")
	nurse.see("Risiko tinggi: ada kejadian serius")
	nurse.shootBoth("danger-nurse")

	worker.signIn("worker")
	worker.seesOnTop("Ada kejadian yang belum ditangani")
	worker.click("Baca dan tangani")
	worker.see("Jatuh, kepalanya terbentur, muntah.")
	worker.shootBoth("danger-incident")
	worker.fill("done", "Dibawa ke RSUD.")
	worker.fill("next", "Pasang pegangan")
	worker.click("Catat sudah ditangani")
	worker.visit("/kasus/" + string(id) + "/layanan")
	worker.see("belum selesai", "Pasang pegangan")
	worker.shootBoth("danger-services")
	worker.click("Catat selesai")
	if worker.see("kepalanya terbentur"); worker.says("belum selesai") {
		t.Error("the incident is still open")
	}
}
