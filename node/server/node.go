// Package server assembles one balai's server: it wires all features together, starts them in order and stops them
// in reverse.
//
// member.Init and member.Join make the data folder of a node, Open starts from it, Run works
// until it is told to stop, Close ends. Everything a node must know to run
// stands in datadir.Config; there are no globals, so many nodes live in one process.
//
// This file shows the order, and rooms.go lists and wires the rooms. The rest of the wiring is in
// together.go, apps.go, machinery.go and doors.go. The data folder is in package datadir, all about keys
// and the federation in package member, and the ports, the backups and the monitor have packages of those names.
package server

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"serasi/federation/link"
	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/office/training"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/platform/telemetry"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/housekeeping"
	"serasi/node/server/httpserver"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/replication"
)

// Node is a balai's node. No part of it knows the Node: each holds the parts it needs.
type Node struct {
	folder *datadir.Folder
	member *member.Member
	tracer *telemetry.Tracer

	rooms

	doors   doors
	backups *backup.Keeper
	keeping *peerbackup.Service
	monitor *monitor.Monitor
	people  *httpserver.Staff
	public  *httpserver.Public
	tail    *monitor.LogTail
	house   *housekeeping.Housekeeper
	dead    chan error // why the node cannot go on; holds one

	startWait *startWait

	training *training.Mode
	ground   *practiceGround // nil, unless this node is the practice ground of another
}

// ErrRejoin means that the raft files of this node are of no use any more, and that a majority
// without it has all its events: call member.RejoinUnattended, which keeps all cases, and open it again.
var ErrRejoin = errors.New("node: must rejoin the ledger under a new raft id")

// Open starts what a node needs to work alone, and its part in the federation
// if it has been admitted. Nothing moves before Run. The error says what to do
// if the folder holds no node. A node whose raft files are lost or of no use opens
// without a vote, and Run returns ErrRejoin once a rejoin would lose nothing.
func Open(cfg datadir.Config) (*Node, error) {
	n, err := open(cfg, nil)
	datadir.NoteFailure(cfg, err)
	return n, err
}

func open(cfg datadir.Config, ground *practiceGround) (n *Node, err error) {
	if err := cfg.Check(); err != nil {
		return nil, fmt.Errorf("settings: %w", err)
	}
	n = &Node{tail: &monitor.LogTail{}, dead: make(chan error, 1), startWait: newStartWait()}
	n.ground = ground
	cfg.Log = n.tail.Attach(cfg.Log)
	if n.folder, err = datadir.Open(cfg, n.fail); err != nil {
		return nil, err
	}
	n.folder.Facts = new(feature.Facts)
	n.member = member.New(n.folder)
	n.people = httpserver.NewStaff(n.folder)
	n.public = httpserver.NewPublic(n.folder, n.people, n.linkPort)
	for _, step := range []func() error{
		n.folder.NoticeCopy, // before any room writes
		n.member.RepairLedger,
		n.openRooms,
		n.openAlerts,
		n.openReleases,
		n.openMonitor,
		n.openTraining,
		func() error { n.keeping.RepeatNoes(context.Background()); return nil },
		n.openMember, // other balai can call from here on
		n.noteStart,
		n.openDoors, // people can connect from here on; Run answers them
	} {
		if err := step(); err != nil {
			return nil, errors.Join(withRemedy(err), n.Close())
		}
	}
	return n, nil
}

// Run works until ctx ends, and then returns nil; or until the node cannot go
// on, and returns why. ErrAgain asks the caller to Close and Open again.
func (n *Node) Run(ctx context.Context) error {
	var all sync.WaitGroup
	defer all.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	load, started := n.house.Indexes.BeginLoad(), make(chan struct{})
	n.handoffs.AlignAfter(started)
	finishCheck := n.handoffs.BeginStartCheck()
	all.Go(func() {
		select {
		case <-started: // reading all handoffs would slow the start down
			finishCheck(ctx)
		case <-ctx.Done():
		}
	})
	all.Go(func() { n.house.Run(ctx, load, started) })
	all.Go(func() { n.runUntilReplaced(ctx, started) })
	all.Go(func() { n.months.Run(ctx, started) })
	all.Go(func() { n.people.Run(ctx, n.fail) })
	all.Go(func() { n.monitor.Run(ctx) })
	all.Go(func() { n.monitor.ProbeDisk(ctx) })
	all.Go(func() { n.monitor.KeepDays(ctx) })
	all.Go(func() { n.runTraining(ctx) })
	for _, sender := range n.alerts {
		all.Go(func() { sender.Run(ctx) })
	}
	all.Go(func() {
		if err := n.member.AwaitAdmission(ctx); err != nil {
			n.fail(err)
		}
	})
	select {
	case <-ctx.Done():
		n.folder.ForgetStart()
		all.Wait()
		n.shutDown(ctx)
		return nil
	case err := <-n.dead:
		datadir.NoteFailure(n.folder.Config, err) // the next start that succeeds forgets it
		return withRemedy(err)
	}
}

// shutdownLimit is how long a clean stop waits for other balai. The service manager allows a minute.
const shutdownLimit = 10 * time.Second

// shutDown tells the other members, hands over leadership and sends the last changes to the backup peers.
func (n *Node) shutDown(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownLimit)
	defer cancel()
	var all sync.WaitGroup
	defer all.Wait()
	all.Go(func() { n.monitor.ShutDown(ctx) })
	if !n.member.IsReplaced() {
		n.keeping.Flush(ctx)
	}
}

// runUntilReplaced runs what acts in the balai's name: towards other balai, partners, the public and the
// folder of backups. A replaced machine must leave all that to the new one.
func (n *Node) runUntilReplaced(ctx context.Context, started <-chan struct{}) {
	if n.member.IsReplaced() {
		n.startWait.end(ctx)
		return
	}
	running := ctx
	var all sync.WaitGroup
	defer all.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	for _, r := range roomsThatAre[interface{ Run(context.Context) }](n) {
		all.Go(func() { r.Run(ctx) })
	}
	all.Go(func() { n.public.Run(ctx, n.requests.ApplySwitch) })
	all.Go(func() { n.backups.Run(ctx) })
	all.Go(func() { n.keeping.AskAtStart(ctx, func() { n.startWait.end(running) }) })
	all.Go(func() { <-started; <-n.startWait.over; n.keeping.Run(ctx) })
	all.Go(func() { n.releases.Run(ctx) })
	select {
	case <-ctx.Done():
	case <-n.member.Replaced():
		stop()
		all.Wait()
		if err := n.public.Close(); err != nil {
			n.folder.Log.Error("the public port of a replaced machine did not close", "err", err)
		}
	}
}

// Close stops the node, the doors first and the folder last, and returns every fault
// on the way. Run must have returned, if it was called.
func (n *Node) Close() error {
	defer n.tracer.Close()
	err := errors.Join(n.folder.RemoveToken(), n.people.Close(), n.public.Close(), n.member.Close())
	return errors.Join(err, n.folder.Close())
}

// fail keeps the first reason why the node cannot go on.
func (n *Node) fail(err error) {
	select {
	case n.dead <- err:
	default:
	}
}

// reopenInNewZone leaves a second for the answer, and for the page to which it redirects.
func (n *Node) reopenInNewZone() {
	n.folder.ForgetStart()
	time.AfterFunc(time.Second, func() { n.fail(fmt.Errorf("its time zone was corrected: %w", member.ErrAgain)) })
}

// withRemedy adds to an error of the ledger what the caller should do about it.
func withRemedy(err error) error {
	switch {
	case errors.Is(err, replication.ErrRestart):
		return errors.Join(member.ErrAgain, err)
	case errors.Is(err, replication.ErrRejoin):
		return errors.Join(ErrRejoin, err)
	default:
		return err
	}
}

// Adjust gives a running node what it can take of new settings: the budget of
// proposals, what it carries for others, the room to keep free on the disk, and the certificates for staff and
// public, which it reads again even if the names are the old ones. It ignores the rest of
// cfg. With an error nothing changes; the error is Invalid if the certificate is.
func (n *Node) Adjust(cfg datadir.Config) error {
	if !n.folder.Config.InsecureHTTP {
		if err := httpserver.CheckPublicFiles(cfg.Public); err != nil {
			return unusable("public-certificate", err)
		}
		if err := n.people.Certificates.Use(cfg); err != nil {
			return unusable("certificate", err)
		}
		if err := n.public.Use(cfg); err != nil {
			return unusable("public-certificate", err)
		}
	}
	if conn := n.member.Connection(); conn != nil {
		conn.Ledger().SetBudget(cfg.Tuning.Budget)
		conn.SetCarrying(cfg)
	}
	n.folder.DB.SetMinFree(cfg.Tuning.MinFree)
	n.folder.RememberSettings(cfg.Settings)
	return nil
}

// Code is the code of the balai.
func (n *Node) Code() string { return string(n.folder.ID.Code) }

// URL is the address of the people's port.
func (n *Node) URL() string { return n.people.URL() }

// Addr is the address of the port between balai, or "" if the node is not a
// member yet.
func (n *Node) Addr() string {
	if between := n.linkPort(); between != nil {
		return between.Addr().String()
	}
	return ""
}

func (n *Node) linkPort() *link.Port {
	if conn := n.member.Connection(); conn != nil {
		return conn.Port()
	}
	return nil
}

// Status is the node as an operator sees it.
func (n *Node) Status(ctx context.Context) (staffapi.Status, error) { return n.monitor.Status(ctx) }

// StoreStats returns what the store has done since the start.
func (n *Node) StoreStats() store.Stats { return n.folder.DB.Stats() }

// Checkup is how the node finds itself and the others.
func (n *Node) Checkup(ctx context.Context) health.Checkup { return n.monitor.Checkup(ctx) }

// Members are the balai of the federation as this node knows them.
func (n *Node) Members(ctx context.Context) ([]membership.Member, error) { return n.member.List(ctx) }

// HasAccount reports whether anybody can sign in yet.
func (n *Node) HasAccount() bool { return n.accounts.Any() }

// FirstLink returns a link that makes the first account, to be shown on the terminal
// of the machine and nowhere else. The error is Conflict if there is an account.
func (n *Node) FirstLink(ctx context.Context) (access.AccountLink, error) {
	return n.people.Addressed(n.accounts.FirstLink(ctx))
}

// BalaiName returns what this node calls a balai now.
func (n *Node) BalaiName(code domain.BalaiCode) string { return n.folder.Names.Of(code).Name }
