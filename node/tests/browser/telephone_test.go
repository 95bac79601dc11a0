package browser_test

import (
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// An emergency offer that is not delivered sends its worker and the head to the telephone.
func TestAnUndeliveredEmergencySaysTelephone(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	there, head, worker := open(t, mgl), open(t, srk), open(t, srk)
	there.signIn("head")
	there.visit("/direktori/balai")
	there.fill("name", "Sentra Antasena")
	there.fill("phone", "0293 555 0100")
	there.submit()
	worker.signIn("worker")
	c.WaitFor("the number to spread", func() bool {
		worker.visit("/direktori?balai=MGL")
		return worker.says("0293 555 0100")
	})
	offer := func(name, urgency, to string) {
		of := srk.Open(name, map[string]any{"urgency": urgency})
		srk.Assign(of.ID)
		srk.Offer(of.ID, to, nil)
	}
	const number, none = "Telepon 0293 555 0100", "Nomor balai itu tidak ada di direktori"
	shown := func(p *tab, login string) (int, int) {
		if p.visit("/"); p.where() != "/" || p.says("Layar terkunci") {
			p.forget()
			p.signIn(login)
		}
		var n [2]int
		p.must(quote([]string{number, none})+".map(s => document.body.innerText.split(s).length - 1)", &n)
		return n[0], n[1]
	}

	mgl.Stop()
	offer("Ani Contoh", "24h", "MGL") // the ledger has it, and that balai does not
	offer("Budi Contoh", "3d", "MGL")
	c.WaitFor("the ledger to have both", func() bool { return len(srk.Outbox("pending")) == 0 })
	c.Cut("SRK")
	offer("Citra Contoh", "24h", "GWA") // it cannot leave
	srk.SetClock(10 * time.Minute)
	if a, b := shown(worker, "worker"); a+b > 0 {
		t.Errorf("too early:\n%s", worker.text())
	}
	srk.SetClock(15 * time.Minute)
	for login, p := range map[string]*tab{"worker": worker, "head": head} {
		if a, b := shown(p, login); a != 1 || b != 1 {
			t.Errorf("the %s reads:\n%s", login, p.text())
		}
	}
	srk.SetClock(0)
	c.Heal("SRK")
	mgl.Start()
	c.WaitFor("all to be delivered", func() bool {
		for _, h := range srk.Handoffs("out", "") {
			if h.Ticks.Delivered.IsZero() {
				return false
			}
		}
		return true
	})
	c.Check()
	c.Cut("SRK")
	srk.SetClock(15 * time.Minute)
	if a, b := shown(worker, "worker"); a+b > 0 {
		t.Errorf("though delivered:\n%s", worker.text())
	}
}
