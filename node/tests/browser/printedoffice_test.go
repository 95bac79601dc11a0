package browser_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// printArchive prints the page in the archive of a case, which people open without a node.
func printArchive(t *testing.T, b *nodetest.Balai, c domain.Case) {
	packed, err := client.ReadAll(b.SignIn("head").ArchiveCase(t.Context(), string(c.ID), client.ArchiveCaseInput{Kind: "whole"}))
	if err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		t.Fatal(err)
	}
	unpacked := httptest.NewServer(http.FileServerFS(archive))
	t.Cleanup(unpacked.Close)
	reader := openWindow(t, b)
	reader.origin = unpacked.URL
	wantOnSheets(t, "the archive", reader.printed("/"), everySheet, herName, herAllergy)
}

func TestThePrintsOfTheOfficeNameTheirPersonOnEachSheet(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needPDFs(t)
	nodetest.AvoidMidnight(5 * time.Minute)
	cluster := startChecked(t, "SRK")
	w := &world{c: cluster, srk: cluster.Of("SRK")}
	w.srk.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
	head := openWindow(t, w.srk)
	head.signIn("head")
	printForwardedRequest(t, w, head)
	printComplaint(t, w.srk, head)
	printPartnersReferral(t, w.srk)
	printReceipts(t, w)
}

// printForwardedRequest expects the number on the person's own sheet, which is also printed after their name was erased.
func printForwardedRequest(t *testing.T, w *world, head *tab) {
	c := w.srk.Open(herName, nil)
	w.writeToHospital(c.ID)
	w.srk.Must("head", http.MethodPut, "/cases/"+string(c.ID)+"/restriction", map[string]string{"why": "atas permintaannya"}, nil)
	at := "/privasi/terusan/" + w.noticeOf(w.srk, "restriction")
	wantOnSheets(t, "the letter of a forwarded request", head.printedOn(halfSheet, at+"/surat/M00001"), everySheet, herName)
	wantOnSheets(t, "the sheet of forwarded requests", head.printedOn(halfSheet, at+"/lembar"), everySheet, c.Number)
}

// printComplaint expects its number, because a complaint may have no name.
func printComplaint(t *testing.T, b *nodetest.Balai, head *tab) {
	var complaint struct{ ID string }
	b.Must("head", http.MethodPost, "/complaints", map[string]any{
		"at": time.Now().Add(-time.Hour), "way": "surat", "topic": "layanan", "from": herName,
		"words": strings.Repeat("Atap kamar bocor setiap kali hujan. ", 50),
	}, &complaint)
	wantOnSheets(t, "a complaint", head.printedOn(halfSheet, "/pengaduan/"+complaint.ID), everySheet, complaint.ID)
}

func printPartnersReferral(t *testing.T, b *nodetest.Balai) {
	agent := openWindow(t, b)
	agent.origin = b.PublicURL()
	agent.draftAsAgent()
	agent.fill("number", "8/RS")
	agent.submit()
	wantOnSheets(t, "a partner's referral", agent.printedOn(halfSheet, "/meja/kiriman/"+agent.part(3)+"/surat"), everySheet, "Wagiman")
}

// printReceipts expects a name beside each line of aid, on the same sheet.
func printReceipts(t *testing.T, w *world) {
	const people, aid = 20, "Sembako"
	b := w.srk
	var cases []domain.CaseID
	for n := range people {
		cases = append(cases, b.Open(fmt.Sprintf("Warga%c Penerima", 'a'+n), nil).ID)
	}
	today := domain.DayOf(time.Now().In(time.FixedZone("WIB", 7*3600)))
	service := map[string]any{"day": today, "component": "K1", "activity": aid, "base": "komunitas", "value": 150_000}
	var batch struct{ ID string }
	b.Must("worker", http.MethodPost, "/batches", map[string]any{"action": "service", "cases": cases, "service": service}, &batch)
	b.Must("worker", http.MethodPost, "/batches/"+batch.ID+"/start", nil, nil)
	var receipts struct{ Lines []struct{} }
	w.c.WaitFor("the aid to be entered", func() bool {
		err := b.Do("worker", http.MethodGet, "/batches/"+batch.ID+"/receipts", nil, &receipts)
		return err == nil && len(receipts.Lines) == people
	})
	worker := openWindow(t, b)
	worker.signIn("worker")
	sheets := worker.printed("/bersama/" + batch.ID + "/tanda-terima")
	wantOnSheets(t, "the receipt list", sheets, aid, "Penerima")
	for i, sheet := range sheets {
		if names, lines := strings.Count(sheet, "Warga"), strings.Count(sheet, aid); names != lines {
			t.Errorf("the receipt list: sheet %d has %d names for %d lines of aid", i+1, names, lines)
		}
	}
}
