package alert_test

import (
	"cmp"
	"crypto/tls"
	"encoding/base64"
	"io"
	"net"
	"net/http"
	"net/textproto"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

const secret = "rahasia-uji"

// servers are a mail relay and a telephone gateway that keep what they take.
type servers struct {
	down, refuses, noTLS atomic.Bool
	mechanisms           atomic.Value // that the relay lists; PLAIN if none is stored
	signIns              atomic.Int32

	mu    sync.Mutex // guards taken
	taken []string
}

func (s *servers) keep(text []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.taken = append(s.taken, string(text))
}

func (s *servers) drain() (all []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, s.taken = s.taken, nil
	return all
}

func (s *servers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	switch {
	case s.down.Load():
		panic(http.ErrAbortHandler)
	case r.Header.Get("Authorization") != "Bearer "+secret:
		s.signIns.Add(1)
		http.Error(w, r.Header.Get("Authorization"), http.StatusUnauthorized)
	case s.refuses.Load() && r.URL.Path != "/moved":
		http.Redirect(w, r, "/moved", http.StatusTemporaryRedirect)
	default:
		s.keep(body)
	}
}

// startRelay returns the address of the relay.
func (s *servers) startRelay(t *testing.T, secure *tls.Config, tlsAtOnce bool) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if tlsAtOnce {
		ln = tls.NewListener(ln, secure)
	}
	var running sync.WaitGroup
	t.Cleanup(func() { _ = ln.Close(); running.Wait() })
	running.Go(func() {
		for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
			if !s.down.Load() {
				s.speakSMTP(conn, secure)
			}
			_ = conn.Close()
		}
	})
	return ln.Addr().String()
}

func (s *servers) speakSMTP(conn net.Conn, secure *tls.Config) {
	text := textproto.NewConn(conn)
	say := func(line string) { _ = text.PrintfLine("%s", line) }
	ask := func(question string) string {
		say("334 " + base64.StdEncoding.EncodeToString([]byte(question)))
		line, _ := text.ReadLine()
		answer, _ := base64.StdEncoding.DecodeString(line)
		return string(answer)
	}
	mechanisms, _ := cmp.Or[any](s.mechanisms.Load(), "PLAIN").(string)
	say("220 ready")
	for line, err := text.ReadLine(); err == nil; line, err = text.ReadLine() {
		_, encrypted := conn.(*tls.Conn)
		switch verb, rest, _ := strings.Cut(line, " "); {
		case verb == "EHLO" && !s.noTLS.Load():
			say("250-relay\r\n250-STARTTLS\r\n250 AUTH " + mechanisms)
		case verb == "STARTTLS":
			say("220 go on")
			conn = tls.Server(conn, secure)
			text = textproto.NewConn(conn)
		case verb == "AUTH" && !strings.Contains(mechanisms, strings.Fields(rest)[0]):
			say("504 unrecognized authentication type")
		case verb == "AUTH" && encrypted && rest == "LOGIN" && ask("Username:") == "serasi" && ask("Password:") == secret:
			say("235 welcome")
		case verb == "AUTH" && encrypted && rest == "PLAIN "+base64.StdEncoding.EncodeToString([]byte("\x00serasi\x00"+secret)):
			say("235 welcome")
		case verb == "AUTH":
			s.signIns.Add(1)
			say("535 " + rest)
		case verb == "RCPT" && s.refuses.Load():
			say("550 unknown " + rest)
		case verb == "DATA":
			say("354 go on")
			mail, _ := text.ReadDotBytes()
			s.keep(mail)
			say("250 taken")
		case verb == "QUIT":
			return // without a goodbye, as some relays do
		default:
			say("250 ok")
		}
	}
}
