// Package zone is a DNS server on loopback whose records a test writes, so that no test asks a real one.
package zone

import (
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/miekg/dns"

	"serasi/node/tests/nodetest/hosts"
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

// ServeAsResolver also answers in a namespace, at the address that its programs read from resolv.conf.
func (z *Zone) ServeAsResolver(internet *hosts.Internet, ns hosts.Namespace) {
	z.t.Helper()
	config, err := dns.ClientConfigFromFile("/etc/resolv.conf")
	if err != nil || len(config.Servers) == 0 {
		config = &dns.ClientConfig{Servers: []string{"127.0.0.1"}} // as Go's resolver assumes
	}
	internet.Run(ns, "ip address replace %s dev lo", config.Servers[0])
	server := &dns.Server{Handler: z}
	err = ns.Inside(func() (err error) {
		server.PacketConn, err = net.ListenPacket("udp", net.JoinHostPort(config.Servers[0], "53"))
		return err
	})
	if err != nil {
		z.t.Fatal(err)
	}
	go func() { _ = server.ActivateAndServe() }() // ends with its socket
	z.t.Cleanup(func() { _ = server.PacketConn.Close() })
}
