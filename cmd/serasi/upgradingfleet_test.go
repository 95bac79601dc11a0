package main

import (
	"testing"
	"time"

	"serasi/cmd/serasi/internal/bench"
	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
)

// An upgradingFleet is nodes on loopback that begin with an earlier program.
type upgradingFleet struct {
	*bench.Fleet
	t       *testing.T
	officer officer.Key
}

func foundWithProgram(t *testing.T, program string, codes []string) upgradingFleet {
	d := &demo.Cluster{App: cli.Silent(), Dir: t.TempDir(), Processes: map[string]*demo.Process{}}
	d.State = &demo.State{Password: demo.NewPassword()}
	for _, code := range codes {
		d.State.Nodes = append(d.State.Nodes, &demo.Node{Code: code, Zone: "WIB"})
	}
	d.UseProgram(func(string) string { return program })
	f := upgradingFleet{Fleet: &bench.Fleet{Cluster: d, Seats: len(codes)}, t: t}
	t.Cleanup(func() { f.must(d.StopAll()) })
	f.must(d.ChoosePorts())
	f.must(d.SetClocks(time.Now()))
	var err error
	f.officer, err = officer.NewKey()
	f.must(err)
	first := d.State.Nodes[0]
	cfg, err := d.Prepare(first)
	f.must(err)
	made, err := member.Init(t.Context(), cfg,
		member.Founding{Code: first.Code, Zone: first.Zone, K: 1, Officers: [][]byte{f.officer.Public()}})
	f.must(err)
	f.must(d.StartWithAdmin(t.Context(), first, made))
	for _, n := range d.State.Nodes[1:] {
		f.must(d.Admit(t.Context(), first, n, []officer.Key{f.officer}))
	}
	f.must(f.WaitForVoters(t.Context()))
	return f
}

func (f upgradingFleet) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f upgradingFleet) admin(code string) *client.Client { return f.As(code, demo.Admin) }

func (f upgradingFleet) restart(code string) {
	demo.KeptConnections.CloseIdleConnections() // a node that stops would wait for them
	f.must(f.Processes[code].Stop())
	f.must(f.Start(f.t.Context(), f.Node(code)))
}

func (f upgradingFleet) upgrade(code string) {
	f.UseProgram(nil)
	f.restart(code)
}
