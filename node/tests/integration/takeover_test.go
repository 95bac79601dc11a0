package integration_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

const chartTask = "chart restored"

func (n nursedCase) giveDose(remark string) {
	n.t.Helper()
	virtual.Sleep(2 * time.Minute) // the node refuses a second dose in the same minute
	dose := client.NewDose{Medicine: n.medicine, Step: 1, Outcome: "taken", GivenAt: n.Now(), Extra: true, Remark: remark}
	must(n.t, errOf(n.As("nurse").WriteDose(n.t.Context(), n.id, dose)))
}

// revertTo starts the node on an earlier image of its disk, and waits until it has heard that its backup peers have more.
func (n nursedCase) revertTo(c *nodetest.Cluster, image nodetest.Image) {
	n.t.Helper()
	n.WaitKept()
	n.Stop()
	n.PutBack(image)
	n.Start()
	c.WaitFor("the node to notice the revert", func() bool { return n.Checkup().Has("keeper.newer") })
}

func (n nursedCase) wantContent(id domain.CaseID, d domain.Document, want string) {
	n.t.Helper()
	content, err := client.ReadAll(n.As("worker").GetDocument(n.t.Context(), string(id), string(d.ID)))
	if string(content) != want {
		n.t.Errorf("the document has %q, want %q: %v", content, want, err)
	}
}

func TestWorkOfARevertedNodeComesBackByItself(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWorkOfARevertedNodeComesBack)
}

func testWorkOfARevertedNodeComesBack(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
	n, ctx := newNursedCase(t, c.Of("MGL")), t.Context()
	id, file := domain.CaseID(n.id), "/cases/"+n.id
	erased, hidden := n.Open("Zqdihapus", nil), n.Open("Zqrahasia", nil)
	n.giveDose("Zqpagi")
	sheet := n.Backup()
	n.WaitKept()
	image := n.ImageUnknownToLedger()
	n.giveDose("Zqsiang") // both histories append to the nurse's one row of the day
	eraseCase(t, n.Balai, erased)
	n.revertTo(c, image)

	scan := n.Document(id, "medical", "Hasil lab", "Zqisi")
	note := n.Note(id, "progress", "Zqcatatan")
	n.giveDose("Zqsore")
	must(t, errOf(n.As("nurse").SetAllergies(ctx, n.id, 0, client.AllergyInput{To: "penisilin"})))
	must(t, errOf(n.As("nurse").AddOwnNote(ctx, n.id, client.OwnNote{Text: "Zqbahaya", Danger: "other"})))
	n.Note(hidden.ID, "progress", "Zqreaktif")
	n.Edit(okOf[caseload.Overview](t)(n.Case(hidden.ID)).Case, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})

	n.Stop()
	restoreSettingAside(t, n.Balai, c.Of("SRK"), sheet)
	for range 2 { // the second start must add nothing
		n.Start()
		n.WaitLevel()
		n.wantContent(id, scan, "Zqisi")
		taken, _ := domain.First(n.Notes(id), func(other domain.Note) bool { return other.ID == note.ID })
		if taken.Text != note.Text || taken.By != note.By || !taken.Written.Equal(note.Written) {
			t.Errorf("the note came back as %+v, want %+v", taken, note)
		}
		chart := pageOf(t, n.Balai, "nurse", "/dampingan/"+n.id+"/obat")
		n.finds("the chart", chart, "penisilin", "!"+careWarning)
		n.wantDosesOnce("Zqpagi", "Zqsiang", "Zqsore")
		n.reads("nurse", file+"/danger", `"other"`)
		n.reads("nurse", "/errands", chartTask, "!set aside")
		n.reads("worker", "/errands", chartTask, "!set aside care", "repair check")
		n.reads("worker", missingWork, "!Zqsumirah", "!Zqreaktif", "!Zqdihapus")
		n.reads("worker", "/cases/"+string(hidden.ID)+"/notes", "Zqreaktif")
		n.reads("head", "/cases/"+string(hidden.ID)+"/notes", "!Zqreaktif")
		n.Stop()
	}
	n.Start()
	order := map[string]string{"name": "Penisilin", "dose": "1 tablet", "prescriber": "dokter"}
	n.finds("an order of penicillin", fmt.Sprint(n.Do("worker", http.MethodPost, file+"/medicines", order, nil)), "allerg")

	t.Log("the backup peer gets the work too, so it outlives the disk and the former folder in it")
	n.WaitKept()
	n.Stop()
	must(t, errOf(n.ComeBack(nodetest.Comeback{Key: sheet, Inviter: c.Of("SRK")})))
	n.Start()
	n.wantContent(id, scan, "Zqisi")
	n.wantDosesOnce("Zqpagi", "Zqsiang", "Zqsore")
}

// wantDosesOnce counts the doses that the case has stored with each remark.
func (n nursedCase) wantDosesOnce(remarks ...string) {
	n.t.Helper()
	var chart client.MedicineChart
	n.Must("nurse", http.MethodGet, "/cases/"+n.id+"/medicines", nil, &chart)
	for _, remark := range remarks {
		count := 0
		for _, slot := range chart.Rows[0].Slots {
			count += strings.Count(fmt.Sprint(slot.Written), remark)
		}
		if count != 1 {
			n.t.Errorf("the chart has the dose %s %d times", remark, count)
		}
	}
}

func TestNothingIsTakenOverAfterATheft(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
		n := nursedCase{Balai: c.Of("MGL"), t: t}
		id := n.Open("Paimin", nil).ID
		sheet := n.Backup()
		virtual.Sleep(time.Minute)
		n.Note(id, "progress", "Zqpencuri")
		n.Stop()
		stolen := n.Dir
		setAside := func() { must(t, os.Rename(stolen, datadir.FormerName(n.Dir, time.Now()))) }
		how := nodetest.Comeback{Key: sheet, WithFile: true, UndoRevocations: true, Before: setAside}
		must(t, errOf(n.ComeBack(how)))
		n.Start()
		n.reads("worker", "/cases/"+string(id)+"/notes", "!Zqpencuri")
		n.reads("worker", missingWork, "Zqpencuri")
	})
}

// The person arrived only at the reverted node, so the restored node gets her case later, and under another id.
func TestWorkOnAnArrivalComesBackWithItsCase(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWorkOnAnArrivalComesBack)
}

func testWorkOnAnArrivalComesBack(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
	srk, n := c.Of("SRK"), nursedCase{Balai: c.Of("MGL"), t: t}
	sheet := n.Backup()
	n.WaitKept()
	image := n.ImageUnknownToLedger()
	n.Open("Paimin", nil)
	n.revertTo(c, image)
	must(t, n.As("head").GoOnWhileBehind(t.Context()))
	h := srk.Offer(srk.Open("Sumini", nil).ID, "MGL", nil).ID
	n.WaitStage(h, "offered")
	n.Act(h, "accept", nil)
	n.WaitPacket(h)
	n.Act(h, "receive", nil)
	n.WaitStage(h, "received")
	caseHere := func() domain.CaseID {
		c.WaitFor("the case of the transfer", func() bool { return n.Inbox()[h].Case != "" })
		return n.Inbox()[h].Case
	}
	n.Assign(caseHere())
	scan := n.Document(caseHere(), "medical", "Hasil lab", "Zqisi")

	n.Stop()
	restoreSettingAside(t, n.Balai, srk, sheet)
	n.Start()
	id := caseHere()
	c.WaitFor("the document", func() bool { return len(n.Documents(id)) == 1 })
	n.Assign(id)
	n.wantContent(id, scan, "Zqisi")
	n.reads("head", missingWork, "!Hasil lab")
}
