package browser_test

import (
	"os"
	"path/filepath"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestALostDocumentIsShownAsLost(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	opened := srk.Open("Ani Contoh", nil)
	srk.Document(opened.ID, "letter", "Surat pengantar", "masih ada")
	lost := srk.Document(opened.ID, "letter", "Surat dokter", "hasil pemeriksaan")
	srk.Stop()
	if err := os.Remove(filepath.Join(srk.Dir, "blobs", lost.Blob)); err != nil {
		t.Fatal(err)
	}
	srk.Start()
	c.WaitFor("the node to notice", func() bool { return !srk.Documents(opened.ID)[0].Lost.IsZero() })
	p := open(t, srk)
	p.signIn("worker")
	p.visit("/kasus/" + string(opened.ID) + "/dokumen")
	p.see("Surat dokter", "Berkasnya tidak ada lagi di server ini")
	p.shootBoth("dokumen-hilang")
	p.quiet()
	srk.Document(opened.ID, "letter", "Surat dokter", "hasil pemeriksaan")
	p.visit("/kasus/" + string(opened.ID) + "/dokumen")
	if p.says("Berkasnya tidak ada lagi") {
		t.Error("the document is still lost after it was uploaded again")
	}
}
