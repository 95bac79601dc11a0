package integration_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A nursedCase is a resident with a lead, a nurse and a medicine.
type nursedCase struct {
	*nodetest.Balai
	t                   *testing.T
	id, house, medicine string
}

func newNursedCase(t *testing.T, b *nodetest.Balai) nursedCase {
	n := nursedCase{Balai: b, t: t, id: string(b.Open("Zqsumirah", nil).ID)}
	nurse := b.Hire("nurse", staffing.Nurse, "read", "write")
	b.Hire("other", domain.Worker, "read", "write")
	var house client.House
	b.Must("head", http.MethodPost, "/houses", client.HousePlan{Name: "Cempaka", Beds: []client.Bed{{Name: "1"}}}, &house)
	staff := client.NewAssignments{Staff: []client.Assignee{{User: string(nurse), As: "perawat"}}}
	b.Must("head", http.MethodPost, "/workplaces/"+house.ID+"/staff", staff, nil)
	today := b.Now().In(time.FixedZone("WIB", 7*3600)).Format(time.DateOnly)
	b.Must("worker", http.MethodPost, "/cases/"+n.id+"/stays", map[string]string{"bed": house.Beds[0].ID, "from": today}, nil)
	n.house, n.medicine = house.ID, n.prescribe("Parasetamol", "")
	return n
}

func (n nursedCase) prescribe(name, group string) string {
	var made struct{ ID string }
	order := map[string]string{"name": name, "dose": "1 tablet", "prescriber": "dokter"}
	if group != "" {
		order["secrecy"] = group
	}
	n.Must("worker", http.MethodPost, "/cases/"+n.id+"/medicines", order, &made)
	return made.ID
}

// giveCare saves a dose, an allergy, a danger, a note and a roll call.
func (n nursedCase) giveCare() {
	ctx, nurse := n.t.Context(), n.As("nurse")
	dose := client.NewDose{Medicine: n.medicine, Step: 1, Outcome: "taken", GivenAt: n.Now(), Extra: true, Remark: "Zqdosis"}
	must(n.t, errOf(nurse.WriteDose(ctx, n.id, dose)))
	must(n.t, errOf(nurse.SetAllergies(ctx, n.id, 0, client.AllergyInput{To: "Zqalergi"})))
	must(n.t, errOf(nurse.AddOwnNote(ctx, n.id, client.OwnNote{Text: "Zqcatatan", Danger: "other"})))
	must(n.t, nurse.TakeRollCall(ctx, n.house, client.RollCall{}))
}

// reads checks an answer or its refusal. A text that begins with ! must be absent.
func (n nursedCase) reads(login, path string, texts ...string) {
	n.t.Helper()
	var answer json.RawMessage
	err := n.Do(login, http.MethodGet, path, nil, &answer)
	n.finds(login+" at "+path, fmt.Sprint(string(answer), err), texts...)
}

func (n nursedCase) finds(where, got string, texts ...string) {
	n.t.Helper()
	for _, text := range texts {
		if word, isAbsent := strings.CutPrefix(text, "!"); strings.Contains(got, word) == isAbsent {
			n.t.Errorf("%s: want %q in %.3000s", where, text, got)
		}
	}
}

const (
	missingWork   = "/node/missing-work"
	behindWarning = "Data terbaru belum ada di server ini"
	careWarning   = "Sejak pemulihan, catatan pemberian obat"
	noDoseGiven   = "Belum pernah tercatat diberikan"
)

// The folder with the work is not the one that this restore sets aside, so nothing of it is taken over.
func TestWorkThatIsSetAsideIsListedByCase(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWorkThatIsSetAside)
}

func testWorkThatIsSetAside(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	n, ctx := newNursedCase(t, c.Of("MGL")), t.Context()
	erased, erasedLater, hidden := n.Open("Zqdihapus", nil), n.Open("Zqnanti", nil), n.Open("Zqrahasia", nil)
	sheet := n.Backup()
	n.WaitKept()
	image := n.ImageUnknownToLedger()
	atPeers := n.Open("Paimin", nil)
	eraseCase(t, n.Balai, erased)
	n.WaitKept()
	n.Stop()
	n.PutBack(image)
	withoutWork := n.Dir + "-copy"
	must(t, os.CopyFS(withoutWork, os.DirFS(n.Dir)))

	t.Log("a node that reaches no peer works as before")
	c.Cut("MGL")
	n.Start()
	n.Note(erased.ID, "progress", "Zqdihapus bercerita")
	n.Note(erasedLater.ID, "progress", "Zqnanti bercerita")
	n.Open("Tanpa Jaringan", nil)
	n.finds("the first page", pageOf(t, n.Balai, "worker", "/"), "!"+behindWarning)

	t.Log("once it has reached one, it remembers, warns, and takes only care")
	c.Heal("MGL")
	c.WaitFor("it to notice", func() bool { return n.Checkup().Has("keeper.newer") })
	c.Kill("MGL")
	c.Cut("MGL")
	n.Start()
	for _, page := range []string{"/", "/wisma/" + n.house + "/obat", "/dampingan/" + n.id, "/server-lama"} {
		n.finds(page, pageOf(t, n.Balai, "nurse", page), behindWarning)
	}
	n.finds("registering", fmt.Sprint(errOf(n.TryOpen("", "Ditolak"))), "lacks recent work")
	n.finds("offering", fmt.Sprint(errOf(n.TryOffer(hidden.ID, "SRK", nil))), "lacks recent work")
	n.giveCare()
	n.Note(hidden.ID, "progress", "Zqrahasia reaktif")
	n.Edit(okOf[caseload.Overview](t)(n.Case(hidden.ID)).Case, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})

	t.Log("the head allows all work, alone and without a network")
	if n.As("worker").GoOnWhileBehind(ctx) == nil {
		t.Error("a worker has decided")
	}
	n.finds("the head's page", pageOf(t, n.Balai, "head", "/server-lama"), "/server-lama/lanjut")
	must(t, n.As("head").GoOnWhileBehind(ctx))
	late := n.Open("Zqbaru", nil)

	t.Log("the peers' copy is fetched, under another root key")
	n.Stop()
	c.Heal("MGL")
	former := n.Dir
	setAside := func() {
		must(t, os.Rename(former, datadir.FormerName(n.Dir, time.Now().Add(-time.Minute))))
		must(t, os.Rename(withoutWork, datadir.FormerName(n.Dir, time.Now())))
	}
	got, err := n.ComeBack(nodetest.Comeback{Key: sheet, Inviter: c.Of("SRK"), Meanwhile: setAside})
	if err != nil || len(got.FormerFolders) != 2 || got.FormerFolders[0].Incomplete {
		t.Fatalf("came back as %+v: %v", got, err)
	}
	n.Start()
	n.WaitLevel()
	must(t, errOf(n.Case(atPeers.ID)))
	if next := n.Open("Sesudah Pulih", nil); late.Number <= atPeers.Number || next.Number <= late.Number {
		t.Errorf("the numbers are %s, %s and %s", atPeers.Number, late.Number, next.Number)
	}
	n.reads("worker", missingWork, "Zqdosis", "Zqalergi", "Zqcatatan", `"dangers"`, "Zqbaru", "reaktif", "Zqnanti", "!Zqdihapus", "!Paimin")
	n.reads("nurse", missingWork, "Zqdosis", "Zqalergi", `"dangers"`, "!Zqcatatan", "!Zqbaru", "!Zqrahasia")
	n.reads("head", missingWork, "Zqcatatan", "Zqbaru", "!Zqrahasia")
	for _, login := range []string{"other", "desk", "dpo", "admin"} {
		n.reads(login, missingWork, `"gaps"`, "!Zq")
	}
	for _, login := range []string{"worker", "nurse"} {
		n.reads(login, "/errands", "set aside care")
		n.finds("the page", pageOf(t, n.Balai, login, "/server-lama"), "Zqalergi", "yang masih perlu dicatat ulang: ", "!"+behindWarning)
	}
	charts := []string{"/wisma/" + n.house + "/obat", "/wisma/" + n.house + "/cetak", "/dampingan/" + n.id + "/obat"}
	for _, page := range charts {
		n.finds(page, pageOf(t, n.Balai, "nurse", page), careWarning, "!"+noDoseGiven)
	}
	eraseCase(t, n.Balai, erasedLater)
	n.reads("worker", missingWork, "!Zqnanti")
	n.finishAll()
	n.finds("the page", pageOf(t, n.Balai, "admin", "/server-lama"), "Tidak ada daftar dari folder ini")
	for _, page := range charts {
		n.finds(page, pageOf(t, n.Balai, "nurse", page), "!"+careWarning, noDoseGiven)
	}
}

// One person arrives in both histories, and another only in the one that is set aside.
func TestAnArrivalThatIsTakenAgainIsNotListedToRegister(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnArrivalThatIsTakenAgain)
}

func testAnArrivalThatIsTakenAgain(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	srk, n := c.Of("SRK"), nursedCase{Balai: c.Of("MGL"), t: t}
	caseOf := func(h domain.HandoffID) domain.CaseID {
		c.WaitFor("the case of the transfer", func() bool { return n.Inbox()[h].Case != "" })
		return n.Inbox()[h].Case
	}
	receive := func(name string) domain.HandoffID {
		id := srk.Open(name, nil).ID
		srk.Note(id, "progress", "Zqpengirim")
		h := srk.Offer(id, "MGL", nil).ID
		n.WaitStage(h, "offered")
		n.Act(h, "accept", nil)
		n.WaitPacket(h)
		n.Act(h, "receive", nil)
		n.WaitStage(h, "received")
		return h
	}
	sheet := n.Backup()
	n.WaitKept()
	image := n.ImageUnknownToLedger()
	inBoth := receive("Paimin")
	first := caseOf(inBoth)
	n.WaitKept()
	n.Stop()
	n.PutBack(image)
	n.Start()
	c.WaitFor("it to notice", func() bool { return n.Checkup().Has("keeper.newer") })
	must(t, n.As("head").GoOnWhileBehind(t.Context()))
	second := caseOf(inBoth)
	n.Assign(second)
	n.Must("worker", http.MethodPut, "/cases/"+string(second)+"/allergies", nodetest.At{Body: client.AllergyInput{To: "Zqalergi"}}, nil)
	n.id = string(second)
	n.prescribe("Zqobat", "")
	caseOf(receive("Sumini"))

	n.Stop()
	former := n.Dir
	setAside := func() { must(t, os.Rename(former, datadir.FormerName(n.Dir, time.Now()))) }
	must(t, errOf(n.ComeBack(nodetest.Comeback{Key: sheet, Inviter: srk, Meanwhile: setAside})))
	c.Cut("MGL") // so that Sumini's file cannot have come again yet
	n.Start()
	n.finds("the page without her file", pageOf(t, n.Balai, "head", "/server-lama"), "Sumini", "Cari dulu PM ini", "!Daftarkan PM lagi")
	c.Heal("MGL")
	n.WaitLevel()
	items := map[string]client.SetAsideItem{}
	c.WaitFor("Sumini's work to find her case", func() bool {
		clear(items)
		for _, item := range okOf[client.MissingWork](t)(n.As("head").GetMissingWork(t.Context())).SetAside {
			items[item.Name] = item
		}
		return !items["Sumini"].Absent
	})
	if got := items["Paimin"]; first == second || got.Absent || got.Case != string(first) {
		t.Errorf("the case %s became %s, and is listed as %+v", first, second, got)
	}
	n.finds("the entries", fmt.Sprint(items["Paimin"].Entries), "Zqobat", "!Zqalergi", "!Zqpengirim", "!persons")
	n.reads("head", "/cases/"+string(first)+"/medicines", `"setAside":true`, "Zqalergi")
	n.finds("the page with her file", pageOf(t, n.Balai, "head", "/server-lama"), "!Cari dulu PM ini", "!Daftarkan PM lagi")
}

func (n nursedCase) finishAll() {
	ctx := n.t.Context()
	for _, login := range []string{"worker", "head"} {
		for _, item := range okOf[client.MissingWork](n.t)(n.As(login).GetMissingWork(ctx)).SetAside {
			if n.As("other").FinishSetAside(ctx, item.ID) == nil {
				n.t.Error("somebody who cannot open the case has removed its list")
			}
			must(n.t, n.As(login).FinishSetAside(ctx, item.ID))
		}
	}
}

// damageCaseRow flips a bit in the row that says how confidential a case is.
func damageCaseRow(t *testing.T, dir, id string) {
	path := filepath.Join(dir, "node.db")
	db, err := bbolt.Open(path, 0o600, nil)
	must(t, err)
	var value []byte
	must(t, db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("rows")).ForEach(func(k, v []byte) error {
			if bytes.Contains(k, []byte(id+"\x05cases")) {
				value = bytes.Clone(v)
			}
			return nil
		})
	}))
	must(t, db.Close())
	content, err := os.ReadFile(path)
	must(t, err)
	flipped := bytes.Clone(value)
	flipped[len(flipped)-1] ^= 1
	must(t, os.WriteFile(path, bytes.ReplaceAll(content, value, flipped), 0o600))
}

func TestARepairOpensNothing(t *testing.T) { virtual.Test(t, testARepairOpensNothing) }

func testARepairOpensNothing(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
	n, ctx := newNursedCase(t, c.Of("SRK")), t.Context()
	file, id := "/cases/"+n.id, domain.CaseID(n.id)
	admin := nodetest.Admin{Balai: n.Balai, Sheet: n.Backup()}
	c.WaitFor("a daily backup", func() bool { return len(dailyBackups(t, n.Balai)) > 0 })
	virtual.Sleep(time.Minute)
	n.giveCare()
	nurse := okOf[client.WhoYouAre](t)(n.As("nurse").Me(ctx)).User
	n.Must("worker", http.MethodPost, file+"/notes", map[string]string{"kind": "progress", "text": "Zqreaktif", "for": nurse}, nil)
	n.Must("worker", http.MethodPost, file+"/people", client.SomeoneDetails{Name: "Zqcalo", Barred: true}, nil)
	n.Document(id, "medical", "Zqlab", "reaktif")
	n.prescribe("Zqobat", "HIV")
	n.reads("nurse", "/assisted/"+n.id, "Zqreaktif")
	was, _ := n.Case(id)
	n.Edit(was.Case, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
	n.Stop()
	damageCaseRow(t, n.Dir, n.id)
	n.Start()
	c.WaitFor("the damage to be found", func() bool { return datadir.RepairFillsGaps(n.Dir) })
	n.finds("a page", pageOf(t, n.Balai, "head", "/akun"), "Sebagian catatan di server ini rusak")
	if got := admin.Repair(); got.Replaced || got.Unchecked != 1 {
		t.Fatalf("the repair: %+v", got)
	}
	n.Start()
	n.WaitLevel()

	for _, login := range []string{"head", "supervisor", "desk"} {
		for _, path := range []string{file, file + "/notes", file + "/documents", "/cases", missingWork} {
			n.reads(login, path, "!Zq")
		}
		if n.As(login).ConfirmRepairCheck(ctx, n.id) == nil {
			t.Fatalf("%s has checked it without the grants", login)
		}
	}
	n.reads("nurse", "/assisted/"+n.id, "Zqcatatan", "!Zqreaktif")
	n.reads("supervisor", "/assisted/"+n.id, "Zqcalo", "!Zqreaktif", "!Zqcatatan")
	for _, login := range []string{"nurse", "supervisor"} {
		n.reads(login, "/errands", "!Zqreaktif")
		n.reads(login, "/assisted", "!Zqreaktif")
	}
	n.reads("nurse", file+"/medicines", "Parasetamol", "Zqdosis", "Zqalergi", "!Zqobat")
	n.reads("nurse", file+"/danger", `"other"`)
	n.reads("head", "/errands", "repair check", "!Zq")
	n.reads("worker", "/errands", "repair check")
	n.reads("worker", file+"/notes", "Zqreaktif")

	n.GrantAllToHead()
	export := func() error {
		return errOf(client.ReadAll(n.SignIn("head").ArchiveCase(ctx, n.id, client.ArchiveCaseInput{Kind: "whole"})))
	}
	n.finds("exporting", fmt.Sprint(export()), "must check it first")
	n.finds("offering", fmt.Sprint(errOf(n.TryOffer(id, "MGL", nil))), "must check it first")
	must(t, n.As("head").ConfirmRepairCheck(ctx, n.id))
	must(t, export())
	n.reads("worker", "/errands", "!repair check")
}

func TestARepairThatIsCutShortLeavesNoNodeBehind(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
		admin := nodetest.Admin{Balai: c.Of("MGL"), Sheet: c.Of("MGL").Backup()}
		admin.WaitKept()
		admin.Stop()
		must(t, os.WriteFile(filepath.Join(admin.Dir, "node.db"), make([]byte, 64<<10), 0o600))
		var killed nodetest.Image
		admin.Adjust(func(cfg *datadir.Config) { cfg.Point = func(string) { killed = admin.Image() } })
		admin.Repair()
		admin.PutBack(killed)
		admin.Start()
		admin.PassReview()
		admin.WaitKept()
		admin.Open("Paimin", nil)
	})
}
