package integration_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestLostDocumentsAreShownAskedForAndBlockNothing(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testLostDocumentsAreShownAskedForAndBlockNothing)
}

func testLostDocumentsAreShownAskedForAndBlockNothing(t *testing.T) {
	c := nodetest.Start(t, nodetest.WithBackupPeers, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	key := mgl.Backup()
	sent := srk.Open("Sumirah", nil)
	fromSRK := srk.Document(sent.ID, "other", "Surat rujukan", "dari pengirim")
	came := handOver(srk, mgl, sent.ID)
	own, closed := mgl.Open("Paimin", nil), mgl.Open("Tukiyem", nil)
	forGood := mgl.Document(own.ID, "other", "Surat dokter", "tidak ada salinannya")
	onPaper := mgl.Document(closed.ID, "other", "Surat desa", "masih ada di laptop")
	mgl.Close(closed)
	mgl.WaitKept()
	mgl.Stop()
	blobs, err := os.ReadDir(filepath.Join(mgl.Dir, "blobs"))
	must(err)
	for _, blob := range blobs { // as if none had left before the fire
		must(os.Remove(filepath.Join(srk.Dir, "kept", "MGL", "pieces", blob.Name())))
	}
	got, err := mgl.ComeBack(nodetest.Comeback{Key: key, Inviter: srk})
	if err != nil || got.MissingDocuments != 3 {
		t.Fatalf("came back as %+v: %v", got, err)
	}

	t.Log("before the ledger is heard, custody is being checked and the loss shows")
	c.Cut("MGL")
	mgl.Start()
	checking := func() bool {
		page, err := mgl.As("head").ListCases(t.Context(), client.ListCasesQuery{})
		return err == nil && slices.ContainsFunc(page.Items, func(card client.Card) bool { return card.Checking })
	}
	c.WaitFor("the list to say that custody is being checked", checking)
	read := func(id domain.CaseID, d domain.Document) (string, error) {
		content, err := client.ReadAll(mgl.As("head").GetDocument(t.Context(), string(id), string(d.ID)))
		return string(content), err
	}
	if _, err := read(own.ID, forGood); err == nil || !strings.Contains(err.Error(), "is lost") || mgl.Documents(own.ID)[0].Lost.IsZero() {
		t.Errorf("a lost document: %v", err)
	}
	c.Heal("MGL")
	mgl.WaitLevel()
	c.WaitFor("custody to be known", func() bool { return !checking() })

	t.Log("the sender's document comes by itself, and the uploader is asked for the others")
	c.WaitFor("the document from SRK", func() bool { text, _ := read(came, fromSRK); return text == "dari pengirim" })
	var tasks []client.Due
	waitTasks := func(n int) {
		t.Helper()
		c.WaitFor("the tasks of the uploader", func() bool {
			page, err := mgl.As("worker").ListTasks(t.Context(), client.ListTasksQuery{})
			tasks = slices.DeleteFunc(page.Items, func(d client.Due) bool { return !strings.Contains(d.What, "dokumen yang hilang") })
			return err == nil && len(tasks) == n
		})
	}
	waitTasks(2)
	mgl.Document(closed.ID, "other", "Lagi", "masih ada di laptop")
	if text, err := read(closed.ID, onPaper); text != "masih ada di laptop" || len(mgl.Documents(closed.ID)) != 1 {
		t.Errorf("after the same file was uploaded: %q, %v", text, err)
	}
	waitTasks(1)
	_, err = mgl.As("worker").FinishTask(t.Context(), tasks[0].Case, tasks[0].ID, client.FinishTaskInput{Result: "tidak ada lagi"})
	must(err)
	waitTasks(0)

	t.Log("backup, export and handoff go on, and name what is missing")
	const line = "Dokumen hilang, tidak disertakan: Surat dokter"
	mgl.BackupAgain(key)
	mgl.WaitKept()
	packed, err := client.ReadAll(mgl.As("head").ArchiveCase(t.Context(), string(own.ID), client.ArchiveCaseInput{Kind: "whole"}))
	must(err)
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	must(err)
	if page, err := fs.ReadFile(archive, "index.html"); !bytes.Contains(page, []byte(line)) {
		t.Errorf("the archive does not name the lost document: %v", err)
	}
	there := handOver(mgl, srk, own.ID)
	var history json.RawMessage
	srk.Must("head", http.MethodGet, "/cases/"+string(there)+"/timeline", nil, &history)
	if !bytes.Contains(history, []byte(line)) || len(srk.Documents(there)) != 0 {
		t.Errorf("the next balai sees %s", history)
	}
	if back := handOver(srk, mgl, there); mgl.Documents(back)[0].Lost.IsZero() {
		t.Error("the loss is forgotten when the case returns")
	}
}
