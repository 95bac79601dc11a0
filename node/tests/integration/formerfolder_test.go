package integration_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

const folderTask = `"former folder"`

// restoreSettingAside restores a balai from its backup peer as serasi restore does, and returns its former folder.
func restoreSettingAside(t *testing.T, b, inviter *nodetest.Balai, sheet nodetest.Saved) (name string) {
	t.Helper()
	former := b.Dir
	setAside := func() {
		path := datadir.FormerName(b.Dir, time.Now())
		name = filepath.Base(path)
		must(t, os.Rename(former, path))
	}
	must(t, errOf(b.ComeBack(nodetest.Comeback{Key: sheet, Inviter: inviter, Meanwhile: setAside})))
	return name
}

func pathOfSetAside(b *nodetest.Balai, name string) string {
	return filepath.Join(b.Dir, datadir.SetAsideFolder, name)
}

func isOnDisk(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func (n nursedCase) awaitFolderTask(c *nodetest.Cluster) {
	n.t.Helper()
	c.WaitFor("the head's task", func() bool {
		tasks, _ := n.As("head").ListErrands(n.t.Context(), client.ListErrandsQuery{})
		return strings.Contains(fmt.Sprint(tasks), "former folder")
	})
}

func TestTheHeadDestroysAFormerFolderAfterATestedBackup(t *testing.T) {
	virtual.Test(t, testTheHeadDestroysAFormerFolder)
}

func testTheHeadDestroysAFormerFolder(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
	n, ctx := nursedCase{Balai: c.Of("MGL"), t: t}, t.Context()
	erased, stays := n.Open("Zqdihapus", nil), n.Open("Paimin", nil)
	letter := n.Document(stays.ID, "letter", "Surat", "Yth. Kepala Balai")
	sheet := n.Backup()
	c.WaitFor("a tested backup", func() bool { return !okOf[client.Backups](t)(n.As("admin").Backups(ctx)).Proven.IsZero() })
	n.WaitKept()
	c.Cut("MGL")
	order := map[string]string{"name": "Zqtertinggal", "dose": "1 tablet", "prescriber": "dokter"} // an order is only listed
	n.Must("worker", http.MethodPost, "/cases/"+string(stays.ID)+"/medicines", order, nil)
	c.Kill("MGL")
	c.Heal("MGL")
	name := restoreSettingAside(t, n.Balai, c.Of("SRK"), sheet)
	folder := pathOfSetAside(n.Balai, name)
	if !isOnDisk(filepath.Join(folder, "backups")) || len(datadir.FormerFoldersBeside(n.Dir)) > 0 {
		t.Fatal("the former folder is not in the data folder with its backups")
	}

	t.Log("the node takes a document from there that neither its copy nor a peer gives it")
	blobs := okOf[[]string](t)(filepath.Glob(filepath.Join(n.Dir, "blobs", "*")))
	for _, blob := range blobs {
		must(t, os.Remove(blob))
	}
	noBackups := filepath.Join(n.Dir, "backups")
	must(t, os.WriteFile(noBackups, nil, 0o600))
	c.Cut("MGL")
	n.Start()
	c.WaitFor("the document", func() bool {
		content, _ := client.ReadAll(n.As("worker").GetDocument(ctx, string(stays.ID), string(letter.ID)))
		return len(blobs) > 0 && string(content) == "Yth. Kepala Balai"
	})
	c.Heal("MGL")
	n.WaitLevel()

	t.Log("while backups fail, the folder stays, and a receipt names it")
	n.reads("head", "/errands", "!"+folderTask)
	n.finds("destroying", fmt.Sprint(n.As("head").DestroyFormerFolder(ctx, name)), "until this node has tested a backup")
	eraseCase(t, n.Balai, erased)
	n.reads("dpo", "/erasures", name)
	receipt := "/privasi/hapus/" + okOf[client.Page[client.Erasure]](t)(n.As("dpo").ListErasures(ctx)).Items[0].ID
	n.finds("the receipt", pageOf(t, n.Balai, "dpo", receipt), name)

	t.Log("the first backup is tested, although the former node tested one this week")
	must(t, os.Remove(noBackups))
	n.Must("admin", http.MethodPost, "/node/backups", nil, nil)
	n.awaitFolderTask(c)
	n.reads("supervisor", "/errands", "!"+folderTask)
	page := pageOf(t, n.Balai, "head", "/server-lama?folder="+name)
	n.finds("the task's page", page, "Zqtertinggal", "perlu dicatat ulang: 1.", "Seluruh isinya sudah terbaca", "/server-lama/musnahkan")
	for _, login := range []string{"admin", "supervisor", "worker", "dpo"} {
		if n.As(login).DestroyFormerFolder(ctx, name) == nil {
			t.Fatalf("%s has destroyed it", login)
		}
	}
	if n.As("head").DestroyFormerFolder(ctx, "blobs") == nil {
		t.Error("something else than a former folder can be named")
	}

	must(t, n.As("head").DestroyFormerFolder(ctx, name))
	if isOnDisk(folder) {
		t.Error("the folder is still there")
	}
	n.reads("head", "/errands", "!"+folderTask)
	n.reads("dpo", "/erasures", "!"+name)
	n.reads("worker", missingWork, "Zqtertinggal", `!"folders"`)
}

func TestAFormerFolderSurvivesASecondRestore(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL")
		n := nursedCase{Balai: c.Of("MGL"), t: t}
		sheet := n.Backup()
		var names []string
		for range 2 {
			n.WaitKept()
			n.Stop()
			names = append(names, restoreSettingAside(t, n.Balai, c.Of("SRK"), sheet))
			n.Start()
			n.WaitLevel()
			n.awaitFolderTask(c)
		}
		must(t, n.As("head").DestroyFormerFolder(t.Context(), names[1]))
		if !isOnDisk(pathOfSetAside(n.Balai, names[0])) {
			t.Error("the first folder went with the second")
		}
		n.reads("head", "/errands", names[0], "!"+names[1])
	})
}

func TestDoctorNamesAFolderThatAnEarlierReleaseSetAside(t *testing.T) {
	virtual.Test(t, testDoctorNamesAnEarlierFolder)
}

func testDoctorNamesAnEarlierFolder(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK")
	n, ctx := nursedCase{Balai: c.Of("SRK"), t: t}, t.Context()
	n.Backup()
	n.Stop()
	beside := datadir.FormerName(n.Dir, time.Now())
	name := filepath.Base(beside)
	must(t, os.CopyFS(beside, os.DirFS(n.Dir)))
	n.Start()
	c.WaitFor("the finding", func() bool { return n.Checkup().Has("former.outside") })
	n.finds("the finding", fmt.Sprint(n.Checkup().Findings), beside)
	eraseCase(t, n.Balai, n.Open("Zqdihapus", nil))
	n.reads("dpo", "/erasures", name)
	n.Must("admin", http.MethodPost, "/node/backups", nil, nil)
	n.reads("head", "/errands", "!"+folderTask)
	n.finds("destroying", fmt.Sprint(n.As("head").DestroyFormerFolder(ctx, name)), "cannot delete that folder")

	t.Log("the admin follows the step")
	must(t, os.Rename(beside, pathOfSetAside(n.Balai, name)))
	c.WaitFor("the finding to end", func() bool { return !n.Checkup().Has("former.outside") })
	virtual.Sleep(11 * time.Minute)
	n.awaitFolderTask(c)
	n.finds("the page", pageOf(t, n.Balai, "head", "/server-lama"), "Tidak semuanya terbaca")
	must(t, n.As("head").DestroyFormerFolder(ctx, name))
	if isOnDisk(pathOfSetAside(n.Balai, name)) {
		t.Error("the folder is still there")
	}
}
