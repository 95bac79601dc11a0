package tests_test

import (
	"bytes"
	"fmt"
	"net"
	"net/mail"
	"net/textproto"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// Debian's programs, and their addresses in the guide.
const (
	prometheus          = "prometheus"
	alertmanager        = "prometheus-alertmanager"
	prometheusAddress   = "127.0.0.1:9090"
	alertmanagerAddress = "127.0.0.1:9093"
)

// storyMinute is how long a minute of the shipped files lasts in a test.
const storyMinute = 1500 * time.Millisecond

const metricsToken = "srs_metrics"

// monitoring is Prometheus and Alertmanager as the guide sets them up, with a mail server.
type monitoring struct {
	t        *testing.T
	dir      string
	args     map[string]string
	running  map[string]*exec.Cmd
	subjects chan string
}

var alertmanagers atomic.Int32 // that were started

func startMonitoring(t *testing.T, node string) *monitoring {
	m := &monitoring{t: t, dir: t.TempDir(), running: map[string]*exec.Cmd{}, subjects: make(chan string, 100)}
	mailServer := listen(t, "127.0.0.1")
	unused := listen(t, fmt.Sprint("127.0.1.", alertmanagers.Add(1))) // on a shared address, another test could take the port
	must(t, unused.Close())
	go m.serveMail(mailServer)
	local := strings.NewReplacer(
		"127.0.0.1:8400", node,
		prometheusAddress, "127.0.0.1:0",
		alertmanagerAddress, unused.Addr().String(),
		"mail.balai.example:587", mailServer.Addr().String()+"\n  smtp_require_tls: false",
	)
	for _, name := range []string{"prometheus.yml", "serasi.rules.yml", "alertmanager.yml"} {
		text := local.Replace(shortenTimes(string(read(t, "monitoring/"+name))))
		must(t, os.WriteFile(filepath.Join(m.dir, name), []byte(text), 0o600))
	}
	must(t, os.WriteFile(filepath.Join(m.dir, "serasi.token"), []byte(metricsToken+"\n"), 0o600))
	m.args = map[string]string{
		prometheus:   "--config.file=prometheus.yml --storage.tsdb.path=series",
		alertmanager: "--config.file=alertmanager.yml --storage.path=notified",
	}
	for program, own := range m.args {
		m.args[program] = local.Replace(shortenTimes(own + " " + recipeArguments(t, "health.md", program)))
	}
	t.Cleanup(func() { m.stop(prometheus, alertmanager) })
	m.restart(alertmanager, prometheus)
	return m
}

func recipeArguments(t *testing.T, page, program string) string {
	t.Helper()
	line := regexp.MustCompile(`(?m)^echo 'ARGS="(.*)"' >/etc/default/` + program + `$`)
	found := line.FindSubmatch(read(t, "guide/manual/"+page))
	if found == nil {
		t.Fatalf("%s gives %s no arguments", page, program)
	}
	return string(found[1])
}

var timeSetting = regexp.MustCompile(`((?:for|interval|wait): |(?:delay|period)=)(\d+[smh])\b`)

func shortenTimes(text string) string {
	return timeSetting.ReplaceAllStringFunc(text, func(setting string) string {
		parts := timeSetting.FindStringSubmatch(setting)
		d, _ := time.ParseDuration(parts[2]) // the pattern allows nothing else
		return fmt.Sprintf("%s%.0fms", parts[1], d.Minutes()*float64(storyMinute.Milliseconds()))
	})
}

// Debian's Alertmanager reads its templates from /usr/share, also if its package was only unpacked elsewhere.
const runWithOwnShare = `mount --bind "$(dirname "$(command -v "$0")")/../share" /usr/share; exec "$0" "$@"`

func (m *monitoring) restart(programs ...string) {
	m.stop(programs...)
	for _, program := range programs {
		args := strings.Fields(m.args[program] + " --log.level=error")
		cmd := exec.Command("unshare", append([]string{"--mount", "sh", "-ec", runWithOwnShare, program}, args...)...)
		cmd.Dir, cmd.Stderr = m.dir, m.t.Output()
		must(m.t, cmd.Start())
		m.running[program] = cmd
	}
}

func (m *monitoring) stop(programs ...string) {
	for _, program := range programs {
		cmd := m.running[program]
		if cmd == nil {
			continue
		}
		delete(m.running, program)
		_ = cmd.Process.Signal(syscall.SIGTERM) // Wait tells if it has ended before
		if err := cmd.Wait(); err != nil {
			m.t.Errorf("%s: %v", program, err)
		}
	}
}

func listen(t *testing.T, host string) net.Listener {
	ln, err := net.Listen("tcp", host+":0")
	must(t, err)
	t.Cleanup(func() { _ = ln.Close() })
	return ln
}

func (m *monitoring) serveMail(ln net.Listener) {
	for c, err := ln.Accept(); err == nil; c, err = ln.Accept() {
		m.takeMail(textproto.NewConn(c))
	}
}

// takeMail agrees to every command of SMTP. A broken session shows as a missing mail.
func (m *monitoring) takeMail(c *textproto.Conn) {
	defer c.Close()
	c.PrintfLine("220 ready")
	for command, err := c.ReadLine(); err == nil; command, err = c.ReadLine() {
		switch command {
		case "QUIT":
			c.PrintfLine("221 bye")
			return
		case "DATA":
			c.PrintfLine("354 go on")
			text, _ := c.ReadDotBytes()
			if message, err := mail.ReadMessage(bytes.NewReader(text)); err == nil {
				m.subjects <- message.Header.Get("Subject")
			}
		}
		c.PrintfLine("250 ok")
	}
}
