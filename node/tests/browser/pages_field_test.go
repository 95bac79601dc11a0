package browser_test

import (
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

var _ = addRows([]pageRow{
	{name: "rule for field work", as: "head", path: "/lapangan/aturan", says: "Siapa yang ditelepon"},
	{name: "entries from the field", as: "worker", path: "/lapangan/isian", says: "Tidak ada isian"},
	{name: "upload of entries", as: "worker", path: "/lapangan/isian/unggah", says: "File isian"},
	{name: "phones", as: "dpo", path: "/privasi/telepon", says: "Belum ada data PM"},
})

func TestPeopleDecideAboutALostPhoneAndItsEntries(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	b := nodetest.Start(t, nil, "PLU").Of("PLU")
	p := open(t, b)
	inspect := func(name string) {
		p.wellSaid("id")
		fieldPhone{tab: p}.inspect(name)
	}
	p.signIn("head")
	p.visit("/lapangan/aturan")
	p.press("Izinkan data PM")
	p.fill("contact", "petugas piket")
	p.fill("phone", "0451 555 0100")
	p.submit()
	inspect("rule")

	known := b.Open("Paimin Wiryo", nil)
	b.Claim(known.ID, domain.DetailNIK, "7271010101500001", domain.Stated, "")
	phone := b.TakeAlong("worker", known.ID)
	p.visit("/privasi/telepon/" + phone.Device)
	p.click("Laporkan hilang")
	p.see("Dilaporkan hilang", known.Number)
	inspect("lost")

	phone.Send(fieldwork.FieldEntry{Kind: fieldwork.KindVisit, Case: known.ID, Values: forms.Values{"text": {"Sehat"}}})
	phone.Send(fieldwork.FieldEntry{Kind: fieldwork.KindPerson, Values: forms.Values{"name": {"Paimin W"}, "nik": {"7271010101500001"}}})
	p.forget()
	p.signIn("worker")
	p.visit("/lapangan/isian")
	inspect("entries")
	p.click("Masukkan sekaligus (2)")
	p.see("masuk berkas: 1", "mungkin sudah terdaftar")
	p.visit("/lapangan/isian/" + b.WaitingEntries("worker")[0].ID)
	inspect("duplicate")
	p.pick("case", string(known.ID))
	p.click("Masukkan ke berkas")
	p.see("Tidak ada isian")
	if cases, notes := len(b.Cases()), len(b.Notes(known.ID)); cases != 1 || notes != 2 {
		t.Errorf("%d cases and %d notes", cases, notes)
	}
}
