package main

import (
	"context"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/zone"
	"serasi/testdata/long"
)

// relays returns the two relays, the leader first.
func (w *internet) relays() (leader, follower string) {
	w.until("a relay to lead", func() bool {
		leader = w.status("SRK").Raft.Leader
		return leader == "SRK" || leader == "BTR"
	})
	if leader == "SRK" {
		return leader, "BTR"
	}
	return leader, "SRK"
}

// whileFlapping silences a balai at the start of each minute, until work ends.
func (w *internet) whileFlapping(code string, silence time.Duration, work func()) {
	var flapping sync.WaitGroup
	defer flapping.Wait()
	ctx, cancel := context.WithCancel(w.t.Context())
	defer cancel()
	modem := w.sites[code].modem
	flapping.Go(func() {
		for ctx.Err() == nil {
			modem.Set(hosts.Quality{Loss: 1})
			_ = poll.Pause(ctx, silence)
			modem.Set(goodModem)
			_ = poll.Pause(ctx, time.Minute-silence)
		}
	})
	work()
}

// dropIncoming has a balai's modem drop the packets that an nftables expression matches.
func (w *internet) dropIncoming(code, match string) {
	w.network.Run(w.sites[code].modem.Host, `nft 'add table ip cut; add chain ip cut in { type filter hook prerouting priority -300; }
		add rule ip cut in iifname "wan" %s drop'`, match)
}

func (w *internet) cutBetween(one string, others ...string) {
	for _, other := range others {
		w.dropIncoming(one, "ip saddr "+w.sites[other].modem.Address)
		w.dropIncoming(other, "ip saddr "+w.sites[one].modem.Address)
	}
}

// restartWith gives one node further settings, until its next start.
func (w *internet) restartWith(n *demo.Node, settings ...string) {
	w.must(w.Processes[n.Code].Stop())
	common := w.Env
	w.Env = slices.Concat(common, settings)
	w.startAtSite(n)
	w.Env = common
}

func TestModemsThatFlapOrForget(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	for _, code := range []string{"MGL", "GWA", "PLU"} {
		w.network.Run(w.sites[code].router, "echo 30 >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established")
	}
	w.transfer("before the idle time", "MGL", "GWA", 200_000)
	<-time.After(75 * time.Second)
	w.transfer("NAT that forgets after 30 s", "MGL", "GWA", 200_000)

	w.whileFlapping("MGL", 20*time.Second, func() { w.transfer("a relayed member down for 20 s a minute", "MGL", "GWA", 200_000) })

	leader, _ := w.relays()
	w.sites["MGL"].modem.Set(withGoodDelay(hosts.Quality{UpLoss: 0.3}))
	w.whileFlapping(leader, 8*time.Second, func() { w.transfer("30 % loss upwards, and a flapping leader", "MGL", "GWA", 200_000) })
	w.sites["MGL"].modem.Set(goodModem)
	w.follow()
}

func TestModemsThatReachOnlySome(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	leader, _ := w.relays()
	w.cutBetween(leader, "MGL", "GWA")
	w.transfer("the leader cut from two of four", "MGL", "GWA", 200_000)
	w.cutBetween(leader, "PLU") // those behind NAT never reach each other directly
	w.transfer("all pairs cut, except those with one relay", "PLU", leader, 200_000)
	w.follow()
}

func TestModemsOfRelays(t *testing.T) {
	long.ProofOnly(t)
	w, ctx := newModemFederation(t, ""), t.Context()
	w.restartWith(w.State.Nodes[0], "SERASI_LISTEN=0.0.0.0:7400") // it was founded on its first address
	w.follow()
	leader, follower := w.relays()
	w.sites[leader].modem.Set(withGoodDelay(hosts.Quality{UpKbit: 512}))
	s, err := w.NewSending(ctx, leader, "PLU", 0)
	w.must(err)
	_, err = w.AttachTo(ctx, s, 16_000_000)
	w.must(err)
	thick, err := w.SendOne(ctx, s)
	w.must(err)
	_, err = w.Act(ctx, "PLU", thick.ID, "accept")
	w.must(err)
	w.await("PLU", thick.ID, func(h client.Handoff) bool { return h.Got > 200_000 })
	for range 3 {
		w.transfer("the leader's 512 kbit/s full of documents", "MGL", "GWA", 20_000)
	}
	w.sites[leader].modem.Set(goodModem)
	w.await("PLU", thick.ID, func(h client.Handoff) bool { return h.Packet == "here" })

	w.renumber(leader)
	w.transfer("a new address at the leader, which also relays", leader, "GWA", 200_000)
	w.follow()
	w.dropIncoming(follower, "tcp dport 7400")
	w.renumber(follower)
	w.transfer("a relay fails over to carrier NAT", follower, "GWA", 200_000)
	w.follow()
}

func TestModemsOfARelayWithoutPower(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	w.transfer("before the power cut", "MGL", "GWA", 200_000)
	leader, _ := w.relays()
	w.sites[leader].modem.Set(hosts.Quality{Loss: 1})
	w.transfer("the leader, which also relays, has lost its power", "MGL", "GWA", 200_000)
	w.sites[leader].modem.Set(goodModem)
	w.follow()
}

func TestModemsOfALeaderThatPauses(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	for i := range 20 {
		leader, _ := w.relays()
		process, pause := w.Processes[leader].Cmd.Process, 6200*time.Millisecond+time.Duration(i)*40*time.Millisecond
		began := time.Now()
		w.must(process.Signal(syscall.SIGSTOP))
		<-time.After(pause)
		w.must(process.Signal(syscall.SIGCONT))
		<-time.After(200 * time.Millisecond) // so that it has checked its lease
		w.must(poll.Every(t.Context(), 100*time.Millisecond, time.Minute, context.DeadlineExceeded, func() (bool, error) {
			return w.status("SRK").Raft.Role == "leader" || w.status("BTR").Raft.Role == "leader", nil
		}))
		t.Logf("a pause of %v: a leader after %.1f s", pause, time.Since(began).Seconds())
		<-time.After(5 * time.Second)
	}
	w.transfer("after the pauses", "MGL", "GWA", 200_000)
}

func TestModemsWithADNSName(t *testing.T) {
	long.ProofOnly(t)
	const name = "btr.balai.test"
	w := newModemFederation(t, "")
	btr, plu := w.sites["BTR"], w.sites["PLU"]
	names := zone.Start(t, name+". A "+btr.address)
	for _, s := range w.sites {
		names.ServeAsResolver(w.network, s.host)
	}
	w.restartWith(w.State.Nodes[1], "SERASI_ADVERTISE="+name+":7400")
	w.until("PLU to learn the name", func() bool {
		all, err := w.As("PLU", demo.Admin).ListMembers(t.Context())
		return err == nil && slices.ContainsFunc(all.Items, func(m client.Member) bool { return m.Address == name+":7400" })
	})
	w.must(w.Processes["PLU"].Stop())
	w.cutBetween("PLU", "SRK")
	moved := name + ". A " + w.renumber("BTR")
	names.Set(moved)
	w.startAtSite(w.State.Nodes[4])
	w.transfer("dynamic DNS, at a member that was off", "PLU", "GWA", 200_000)

	w.network.Run(btr.host, "ip address add 2001:db8::1/64 dev wan nodad; ip route add default via 2001:db8::2")
	w.network.Run(plu.router, `ip -4 address flush dev wan; echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
		ip address add 2001:db8::2/64 dev wan nodad; ip address add 2001:db8:1::1/64 dev lan nodad`)
	w.network.Run(plu.host, "ip -4 address flush dev eth0; ip address add 2001:db8:1::2/64 dev eth0 nodad")
	w.network.Run(plu.host, "ip route add default via 2001:db8:1::1")
	w.awaitDoctor("PLU", "wan.cut", name)
	names.Set(moved, name+". AAAA 2001:db8::1")
	w.transfer("only IPv6, once the name has such an address", "PLU", "GWA", 200_000)
	w.follow()
}
