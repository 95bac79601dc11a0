package browser_test

import (
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var programmePages = []pageRow{
	{name: "proposals", as: "worker", path: "/usulan", says: "Usulan program"},
	{name: "proposal for many", as: "head", path: "/usulan/baru", says: "Usulkan ke program"},
	{name: "proposal, wrong", as: "worker", path: "/usulan/baru?kasus={case}", says: "Ada yang perlu diperbaiki", do: (*tab).submit},
	{name: "own lists", as: "head", path: "/daftar-balai", says: "Program tambahan"},
}

func TestAProposalInTheBrowser(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	srk.Must("head", "POST", "/partners", map[string]string{"name": "Dinsos Contoh", "kind": "dinsos"}, nil)
	p := open(t, srk)
	p.signIn("head")
	p.visit("/usulan/baru?kasus=" + string(srk.Open("Wagiyem", nil).ID))
	p.fill("programme", "PKH")
	p.fill("partner", "M00001")
	p.pick("givenBy", "person")
	p.pick("how", "written")
	p.submit()
	p.faultless("id")
	p.click("Tanda tangani surat")
	at := "/usulan/" + p.part(2)
	p.visit(at + "/lampiran")
	p.see("Usulan PKH", "1. Wagiyem")
	p.faultless("id")
	p.visit(at)
	p.pick("answer", "granted")
	p.submit()
	p.see("1 diterima")
}
