package browser_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// rowsWithRed counts the rows that have text or a background in the colour of the risk mark.
const rowsWithRed = `(() => {
	const red = getComputedStyle(document.querySelector('.tag-urgent')).backgroundColor;
	const isRed = e => [getComputedStyle(e).color, getComputedStyle(e).backgroundColor].includes(red);
	return [...document.querySelectorAll('main .rows > li')].filter(li => [...li.querySelectorAll('*')].some(isRed)).length;
})()`

func TestAMissedVisitIsOnThePhonesFirstScreen(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	tmg := startChecked(t, "TMG").Of("TMG")
	plan := func(id domain.CaseID, what string, days int) {
		tmg.Must("worker", "POST", "/cases/"+string(id)+"/tasks", care.Task{What: what, Due: domain.DayOf(tmg.Now()).Plus(days)}, nil)
	}
	for i := range 60 {
		id := tmg.Open(fmt.Sprintf("Warga %c%c", 'A'+i/26, 'a'+i%26), nil).ID
		plan(id, "Lengkapi berkas", -200+i)
		plan(id, "Salin kartu keluarga", -100+i)
	}
	id := tmg.Open("Marsudi Contoh", nil).ID
	plan(id, "Kunjungan rumah", -2)
	worker := signedInWithoutScript(t, tmg, "worker")
	worker.visit("/kasus/" + string(id) + "/formulir/F2")
	worker.pick("bunuh_diri", "rencana")
	worker.submit()
	worker.visit("/")
	worker.see("Buat rencana keselamatan", "Kunjungan rumah") // neither danger hides the other
	worker.shootBoth("morning-alarm")
	worker.click("Isi rencana keselamatan")
	worker.must(`document.querySelectorAll('main form :is(textarea, input[type=text])').forEach(e => e.value = 'Bersama kakak')`, nil)
	worker.submit()

	for name, p := range map[string]*tab{"worker": worker, "supervisor": signedInWithoutScript(t, tmg, "supervisor")} {
		p.visit("/bahaya/" + string(id))
		if p.says("Saya sudah tahu") {
			p.click("Saya sudah tahu")
		}
		p.width(360)
		for _, words := range []string{"Marsudi Contoh", "Risiko tinggi", "Kunjungan rumah"} {
			p.seesOnTop(words)
		}
		p.endsAbove(640, "main .rows > li")
		var rows, red int
		p.must("document.querySelectorAll('main .rows > li').length", &rows)
		p.must(rowsWithRed, &red)
		if rows > tasklist.UsualRows || red != 1 {
			t.Errorf("the %s has %d rows, %d of them with red", name, rows, red)
		}
		p.shootBoth("morning-" + name)
	}
	worker.see("Tugas (120)")
	worker.key("Kerjakan berurutan")
	worker.see("Warga Aa")
	worker.submit()
	worker.see("Warga Ab", "Tersisa 119.")
	worker.shootBoth("morning-next")
}

func signedInWithoutScript(t *testing.T, b *nodetest.Balai, login string) *tab {
	p := open(t, b).withoutScript()
	p.signIn(login)
	return p
}
