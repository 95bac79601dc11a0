// Package zone is a DNS server on loopback whose records a test writes, so that no test asks a real one.
package zone

import (
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/miekg/dns"
)

// A Zone answers over UDP and TCP.
type Zone struct {
	Addr   string
	Broken atomic.Bool // it answers SERVFAIL

	t       testing.TB
	records atomic.Pointer[[]dns.RR]
}

// Start serves these lines of a zone file until the test ends.
func Start(t testing.TB, lines ...string) *Zone {
	t.Helper()
	z := &Zone{t: t}
	z.Set(lines...)
	for z.Addr == "" {
		packets, err := net.ListenPacket("udp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = packets.Close() })
		streams, err := net.Listen("tcp", packets.LocalAddr().String())
		if err != nil { // that port is taken for TCP
			continue
		}
		z.Addr = streams.Addr().String()
		for _, server := range []*dns.Server{{PacketConn: packets}, {Listener: streams}} {
			started := make(chan struct{})
			server.Handler, server.NotifyStartedFunc = z, func() { close(started) }
			go func() { _ = server.ActivateAndServe() }()
			<-started
			t.Cleanup(func() { _ = server.Shutdown() })
		}
	}
	return z
}

// Set replaces all records.
func (z *Zone) Set(lines ...string) {
	z.t.Helper()
	var records []dns.RR
	for _, line := range lines {
		r, err := dns.NewRR(line)
		if err != nil {
			z.t.Fatal(err)
		}
		records = append(records, r)
	}
	z.records.Store(&records)
}

// ServeDNS answers as a resolver does: it follows an alias.
func (z *Zone) ServeDNS(w dns.ResponseWriter, question *dns.Msg) {
	reply, name := new(dns.Msg).SetReply(question), question.Question[0].Name
	for _, r := range *z.records.Load() {
		if !strings.EqualFold(r.Header().Name, name) {
			continue
		}
		alias, isAlias := r.(*dns.CNAME)
		if isAlias {
			name = alias.Target
		}
		if isAlias || r.Header().Rrtype == question.Question[0].Qtype {
			reply.Answer = append(reply.Answer, r)
		}
	}
	if z.Broken.Load() {
		reply.Answer, reply.Rcode = nil, dns.RcodeServerFailure
	}
	if w.LocalAddr().Network() == "udp" {
		reply.Truncate(dns.MinMsgSize)
	}
	_ = w.WriteMsg(reply)
}
