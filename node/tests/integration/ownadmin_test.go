package integration_test

import (
	"net/textproto"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A mailbox is a mail relay that keeps all mails.
type mailbox struct {
	mu    sync.Mutex
	mails []mail
}

type mail struct {
	at   time.Time
	text string
}

func (m *mailbox) listen(t *testing.T) alert.Settings {
	ln, err := virtual.Host(t).Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	t.Cleanup(func() { _ = ln.Close(); running.Wait() })
	running.Go(func() {
		for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
			m.take(textproto.NewConn(conn))
			_ = conn.Close()
		}
	})
	relay := "smtp://" + ln.Addr().String()
	return alert.Settings{Relay: relay, From: "serasi@balai.test", SignIn: "https://balai.test", MailDialer: virtual.Host(t)}
}

func (m *mailbox) take(conn *textproto.Conn) {
	_ = conn.PrintfLine("220 ready")
	for line, err := conn.ReadLine(); err == nil && line != "QUIT"; line, err = conn.ReadLine() {
		if line == "DATA" {
			_ = conn.PrintfLine("354 go on")
			text, _ := conn.ReadDotBytes()
			m.mu.Lock()
			m.mails = append(m.mails, mail{time.Now(), string(text)})
			m.mu.Unlock()
		}
		_ = conn.PrintfLine("250 ok")
	}
}

func (m mail) has(words ...string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(m.text, w) })
}

func (m *mailbox) with(words ...string) []mail {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(m.mails), func(one mail) bool { return !one.has(words...) })
}

func (m *mailbox) has(words ...string) bool { return len(m.with(words...)) > 0 }

func adminMail(code string) string { return "ti@" + strings.ToLower(code) + ".test" }

// startWithMail runs balai that back each other up, and whose admins have confirmed a mail address.
func startWithMail(t *testing.T, codes ...string) (*nodetest.Cluster, *mailbox) {
	return startTunedWithMail(t, func(*datadir.Config) {}, codes...)
}

func startTunedWithMail(t *testing.T, tune func(*datadir.Config), codes ...string) (*nodetest.Cluster, *mailbox) {
	box := &mailbox{}
	alerts := box.listen(t)
	t.Cleanup(func() {
		for _, m := range box.with("Subject: SERASI:") {
			t.Log(m.at, strings.Split(m.text, "\n")[1:3])
		}
	})
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		nodetest.WithBackupPeers(cfg)
		cfg.Alerts = alerts
		tune(cfg)
	}, codes...)
	for _, b := range c.Balai {
		b.Backup()
		admin := adminWithStepUp(t, b)
		if _, err := admin.SetAlerts(t.Context(), client.AlertAddress{Mail: adminMail(b.Code)}); err != nil {
			t.Fatal(err)
		}
		c.WaitFor("a test mail to confirm", func() bool {
			_, err := admin.ConfirmAlerts(t.Context(), client.AlertWays{Mail: true})
			return err == nil
		})
		giveDutyPhone(t, b)
	}
	for _, b := range c.Balai {
		b.WaitKept()
		awaitItem(c, b, health.ItemWatched, health.ItemOK)
	}
	return c, box
}

func TestTheAdminOfASilentServerIsMailedFirst(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testOwnAdminFirst)
}

func testOwnAdminFirst(t *testing.T) {
	c, box := startWithMail(t, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	mgl.Stop()
	c.WaitFor("the mail to its own admin", func() bool {
		return box.has("To: <ti@mgl.test>", "kritis pada "+mgl.Name(), "Sejak: ", "Langkah pertama: Nyalakan servernya.", "0800")
	})
	mgl.Start()
	c.WaitFor("the recovery", func() bool { return box.has("To: <ti@mgl.test>", mgl.Name()+" sudah pulih") })
	if box.has("To: <ti@srk.test>", "kritis pada "+mgl.Name()) {
		t.Error("the watcher was told of a short outage that the server's own admin knew of")
	}
	for _, contact := range srk.Checkup().Balais {
		if contact.Said != nil && contact.Said.Admins != nil {
			t.Errorf("the checkup shows %v", contact.Said.Admins)
		}
	}
}
