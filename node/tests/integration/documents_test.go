package integration_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The person has arrived, and two of three documents have not. One of those turns out to be somebody else's.
func TestWorkGoesOnWhileDocumentsAreOnTheirWay(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "TMG", "KPG", "PLU")
		r, ctx, tmg, kpg := noticeRound{c, t}, t.Context(), c.Of("TMG"), c.Of("KPG")
		id := tmg.Open("Sumirah", nil).ID
		file := client.File{Name: "salah.txt", Content: strings.NewReader("milik orang lain")}
		wrong, err := tmg.As("worker").AddDocument(ctx, string(id), client.AddDocumentInput{Kind: "photo", Title: "Salah"}, file)
		r.ok(err)
		photo := tmg.Document(id, "photo", "Foto kegiatan", "foto")
		paper := tmg.Document(id, "medical", "Resep", "resep")
		held := make(chan struct{})
		goOn := sync.OnceFunc(func() { close(held) })
		defer goOn()
		kpg.At("document.stored", func() { <-held })
		h := tmg.Offer(id, "KPG", nil)
		kpg.WaitStage(h.ID, "offered")
		kpg.Act(h.ID, "accept", nil)
		kpg.WaitStage(h.ID, "accepted")
		kpg.Act(h.ID, "receive", nil)
		tmg.WaitStage(h.ID, "received")
		c.WaitFor("the sender to see the first document", func() bool { return tmg.Handoff(h.ID).Documents.Arrived == 1 })

		there := kpg.Handoff(h.ID).Case
		read := func(document string) string {
			content, err := client.ReadAll(kpg.As("head").GetDocument(ctx, string(there), document))
			return fmt.Sprint(string(content), err)
		}
		says := func(what string, got any, want string) {
			t.Helper()
			if !strings.Contains(fmt.Sprint(got), want) {
				t.Errorf("%s: %v, want %q", what, got, want)
			}
		}
		for _, b := range []*nodetest.Balai{tmg, kpg} {
			says("the page at "+b.Code, pageOf(t, b, "head", "/rujukan/"+string(h.ID)), "1 dari 3 dokumen sudah tiba")
		}
		says("the paper, which goes before photos", read(string(paper.ID)), "resep")
		says("the photo", read(string(photo.ID)), "still on its way")
		packed, err := client.ReadAll(kpg.As("head").ArchiveCase(ctx, string(there), client.ArchiveCaseInput{Kind: "whole"}))
		r.ok(err)
		archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
		r.ok(err)
		page, err := fs.ReadFile(archive, "index.html")
		r.ok(err)
		says("the archive", string(page), "belum tiba dari balai sebelumnya, tidak disertakan: Foto kegiatan")
		erase := func() error {
			return errOf(tmg.As("head").AskErasure(ctx, string(id), client.NewErasure{Reason: "masa simpan habis", Letter: "7/2026"}))
		}
		says("an erasure at the sender", erase(), "KPG has not yet received everything")

		retraction := r.retract(tmg, id, wrong.ID)
		goOn()
		c.WaitDocuments()
		virtual.Sleep(time.Minute)
		says("the retracted document", read(wrong.ID), "no such document")
		says("the progress", *tmg.Handoff(h.ID).Documents, "{3 3 0}")

		r.undo(tmg, id, retraction)
		c.WaitFor("the document that was brought back", func() bool { return strings.Contains(read(wrong.ID), "milik orang lain") })
		c.WaitFor("the sender to be free to erase", func() bool { return erase() == nil })
		c.Check()
	})
}

func TestADocumentOnItsWayRaisesNoAlarm(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "TMG", "KPG")
		tmg, kpg := c.Of("TMG"), c.Of("KPG")
		id := tmg.Open("Sumirah", nil).ID
		tmg.Document(id, "photo", "Foto kegiatan", "foto")
		tmg.Document(id, "medical", "Resep", "resep")
		held := make(chan struct{})
		goOn := sync.OnceFunc(func() { close(held) })
		defer goOn()
		kpg.At("document.stored", func() { <-held })
		h := tmg.Offer(id, "KPG", nil)
		kpg.WaitStage(h.ID, "offered")
		kpg.Act(h.ID, "accept", nil)
		kpg.WaitStage(h.ID, "accepted")
		kpg.Act(h.ID, "receive", nil)
		tmg.WaitStage(h.ID, "received")
		tmg.Stop()
		goOn()
		for range 3 { // each start looks for lost documents
			kpg.Stop()
			kpg.Start()
			virtual.Sleep(30 * time.Second)
		}
		if kpg.Checkup().Has("job.failing") {
			t.Error("the search for lost documents fails")
		}
		tmg.Start()
		c.WaitDocuments()
		c.Check()
	})
}
