package wholetest_test

import (
	"net"
	"net/textproto"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node"
	"serasi/node/client"
	"serasi/node/health"
	"serasi/node/nodetest"
)

// A mailbox is a mail relay that keeps all mails.
type mailbox struct {
	mu    sync.Mutex
	mails []string
}

func (m *mailbox) listen(t *testing.T) string {
	ln, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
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
	return "smtp://" + ln.Addr().String()
}

func (m *mailbox) take(conn *textproto.Conn) {
	_ = conn.PrintfLine("220 ready")
	for line, err := conn.ReadLine(); err == nil && line != "QUIT"; line, err = conn.ReadLine() {
		if line == "DATA" {
			_ = conn.PrintfLine("354 go on")
			mail, _ := conn.ReadDotBytes()
			m.mu.Lock()
			m.mails = append(m.mails, string(mail))
			m.mu.Unlock()
		}
		_ = conn.PrintfLine("250 ok")
	}
}

func (m *mailbox) has(words ...string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.ContainsFunc(m.mails, func(mail string) bool {
		return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(mail, w) })
	})
}

// It runs in real time, because mail goes over a real socket.
func TestTheAdminOfASilentServerIsMailedFirst(t *testing.T) {
	t.Parallel()
	box := &mailbox{}
	relay := box.listen(t)
	c := nodetest.StartWithSeats(t, 1, func(cfg *node.Config) {
		nodetest.WithBackupPeers(cfg)
		cfg.Alerts = node.Alerts{Relay: relay, From: "serasi@balai.test", SignIn: "https://balai.test"}
		cfg.Tuning.AlertEvery, cfg.Tuning.Patience = 200*time.Millisecond, time.Second
	}, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	mgl.Backup()
	mgl.WaitKept()
	for _, b := range []*nodetest.Balai{srk, mgl} {
		admin, address := adminWithStepUp(t, b), "ti@"+strings.ToLower(b.Code)+".test"
		if _, err := admin.SetAlerts(t.Context(), client.AlertAddress{Mail: address}); err != nil {
			t.Fatal(err)
		}
		c.WaitFor("a test mail to confirm", func() bool {
			_, err := admin.ConfirmAlerts(t.Context(), client.AlertWays{Mail: true})
			return err == nil
		})
	}
	giveDutyPhone(t, mgl)
	awaitItem(c, mgl, health.ItemWatched, health.ItemOK)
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
