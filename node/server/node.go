// Package server assembles one balai's server: it wires all features together, starts them in order and stops them
// in reverse.
//
// member.Init and member.Join create the data folder of a node. Open starts a node from that folder, Run works until
// it is told to stop, and Close releases the ports and files. All settings are in datadir.Config. There are no
// globals, so many nodes can live in one process.
//
// Read node.go for the order of the start and the stop, features.go for the order of the features, and ports.go for
// the ports. Each folder of node has one file, such as wire_care.go, that opens and serves its features.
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
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
	"serasi/node/server/httpserver"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/node/web"
	"serasi/replication"
)

// Node is the running server of one balai, with all its parts. No part refers back to the Node: each is given only what it needs.
type Node struct {
	folder     *datadir.Folder
	member     *member.Member
	staffPort  *httpserver.Staff
	publicPort *httpserver.Public

	services

	// calls and sections are the REST endpoints and the web pages of all features, collected for the HTTP servers.
	calls    []staffapi.Calls
	sections []web.Section

	logTail   *monitor.LogTail
	fatal     chan error // holds the first error that makes the node stop
	startWait *startWait
	ground    *practiceGround // ground is nil unless this node is the practice copy that a real node runs for training its staff.
}

// ErrRejoin means that this node's Raft files are unusable or that the federation was recovered without it, and that
// the other nodes have every ledger event that it had. Call Rejoin, which keeps all cases, and open the node again.
var ErrRejoin = errors.New("node: must rejoin the ledger under a new raft id")

// Open starts what a node needs to work alone, and its part in the federation if it has been admitted. The features
// do no background work before Run. If the folder holds no node, the error says what to do.
//
// A node whose Raft files are lost or unusable opens without a vote. Its Run returns ErrRejoin as soon as a rejoin
// would lose nothing.
func Open(cfg datadir.Config) (*Node, error) {
	n, err := open(cfg, nil)
	datadir.NoteFailure(cfg, err)
	return n, err
}

func open(cfg datadir.Config, ground *practiceGround) (*Node, error) {
	n, err := newNode(cfg, ground)
	if err != nil {
		return nil, err
	}
	err = runSteps(
		n.checkData,
		n.repairLedger,
		n.openFeatures,
		n.openPorts,
	)
	if err != nil {
		return nil, errors.Join(withRemedy(err), n.Close())
	}
	return n, nil
}

// runSteps calls the steps in order, and stops at the first one that fails.
func runSteps(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// newNode opens the data folder, and creates the parts that Close stops. None of them listens yet.
func newNode(cfg datadir.Config, ground *practiceGround) (*Node, error) {
	if err := cfg.Check(); err != nil {
		return nil, fmt.Errorf("settings: %w", err)
	}
	n := &Node{logTail: &monitor.LogTail{}, fatal: make(chan error, 1), startWait: newStartWait(), ground: ground}
	cfg.Log = n.logTail.Attach(cfg.Log)
	folder, err := datadir.Open(cfg, n.fail)
	if err != nil {
		return nil, err
	}
	n.folder = folder
	n.folder.Facts = new(feature.Facts)
	n.member = member.New(n.folder)
	n.staffPort = httpserver.NewStaff(n.folder)
	n.publicPort = httpserver.NewPublic(n.folder, n.staffPort, n.linkPort)
	return n, nil
}

// checkData detects a data folder that was copied from elsewhere. A copy may be out of date and admit users who were
// locked out since, so access is then suspended, as after a restore from a backup. It must run before any feature writes.
func (n *Node) checkData() error { return n.folder.NoticeCopy() }

// repairLedger rebuilds the ledger's files if an earlier run found them damaged. Raft itself starts later, in
// openPorts, because the node can answer other balai only once its features are open.
func (n *Node) repairLedger() error { return n.member.RepairLedger() }

// openFeatures creates the node's features, and then the services that monitor, maintain and back them up.
func (n *Node) openFeatures() error {
	return runSteps(
		n.openServices,
		n.checkFeatures,
		n.openAlerts,
		n.openReleases,
		n.openHousekeeping,
		n.openBackups,
		n.openMonitor,
		n.openAdmin,
		n.openTraining,
		n.reapplyRevocations,
		n.takeOverSavedWork,
	)
}

// Run does the node's background work and answers requests. It returns nil after ctx has ended, or the error that
// made the node stop. After member.ErrAgain the caller should Close the node and Open it again.
func (n *Node) Run(ctx context.Context) error {
	var workers sync.WaitGroup
	defer workers.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	n.startWorkers(ctx, &workers)

	select {
	case <-ctx.Done():
		// The node records each start in order to notice repeated crashes. This stop is no crash, so its start is taken off that record.
		n.folder.ForgetStart()
		workers.Wait()
		n.shutDown(ctx)
		return nil
	case err := <-n.fatal:
		// The error stays in the data folder for the IT admin, until the next start succeeds.
		datadir.NoteFailure(n.folder.Config, err)
		err = withRemedy(err)
		if errors.Is(err, member.ErrAgain) {
			stop()
			workers.Wait()
			n.prepareReopening(ctx)
		}
		return err
	}
}

// startWorkers starts every goroutine of a running node. They all end with ctx.
func (n *Node) startWorkers(ctx context.Context, workers *sync.WaitGroup) {
	// started is closed after the background maintenance has made its first pass over all cases. Other work that reads
	// every case or every transfer waits for that, because it would slow the start down.
	started := make(chan struct{})
	loadIndexes := n.housekeeper.Indexes.BeginLoad()
	n.handoffs.AlignAfter(started)
	finishStartCheck := n.handoffs.BeginStartCheck()
	workers.Go(func() {
		select {
		case <-started:
			finishStartCheck(ctx)
		case <-ctx.Done():
		}
	})
	workers.Go(func() { n.housekeeper.Run(ctx, loadIndexes, started) })
	workers.Go(func() { n.runUntilReplaced(ctx, started) })
	workers.Go(func() { n.reportPreparer.Run(ctx, started) })
	workers.Go(func() { n.staffPort.Run(ctx, n.fail) })
	workers.Go(func() { n.monitor.Run(ctx) })
	workers.Go(func() { n.monitor.ProbeDisk(ctx) })
	workers.Go(func() { n.monitor.KeepDays(ctx) })
	workers.Go(func() { n.runTraining(ctx) })
	for _, sender := range n.alerts {
		workers.Go(func() { sender.Run(ctx) })
	}
	workers.Go(func() {
		if err := n.member.AwaitAdmission(ctx); err != nil {
			n.fail(err)
		}
	})
}

// runUntilReplaced runs all background work that has effects outside this machine, such as calls to other balai and backups.
// It stops that work if the balai is restored from a backup on another machine, so that two machines never act as one balai.
func (n *Node) runUntilReplaced(nodeCtx context.Context, started <-chan struct{}) {
	if n.member.IsReplaced() {
		n.startWait.end(nodeCtx)
		return
	}
	var workers sync.WaitGroup
	defer workers.Wait()
	ctx, stop := context.WithCancel(nodeCtx)
	defer stop()

	for _, f := range n.featuresInHookOrder() {
		if run := f.Hooks().Run; run != nil {
			workers.Go(func() { run(ctx) })
		}
	}
	workers.Go(func() { n.publicPort.Run(ctx, n.requests.ApplySwitch) })
	workers.Go(func() { n.backups.Run(ctx) })
	workers.Go(func() { n.peerBackups.AskAtStart(ctx, func() { n.startWait.end(nodeCtx) }) })
	workers.Go(func() {
		// Other balai keep backups of this node. It sends them nothing until it has asked them whether its own disk was
		// reverted to an older state.
		<-n.startWait.over
		n.peerBackups.IndexesLoaded = started
		n.peerBackups.Run(ctx)
	})
	workers.Go(func() { n.releases.Run(ctx) })

	select {
	case <-ctx.Done():
	case <-n.member.Replaced():
		stop()
		workers.Wait()
		if err := n.publicPort.Close(); err != nil {
			n.folder.Log.Error("the public port of a replaced machine did not close", "err", err)
		}
	}
}

// shutdownLimit is how long a clean stop waits for other balai. The service manager allows a minute.
const shutdownLimit = 10 * time.Second

// shutDown tells the other balai that this node stops, hands over the Raft leadership, and sends the last changes
// to the balai that keep its backups.
func (n *Node) shutDown(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownLimit)
	defer cancel()
	var workers sync.WaitGroup
	defer workers.Wait()
	workers.Go(func() { n.monitor.ShutDown(ctx) })
	if !n.member.IsReplaced() {
		n.peerBackups.Flush(ctx)
	}
}

// prepareReopening saves the last changes for the balai that keep this node's backups. It calls none of them, because
// staff wait for the node to open again.
func (n *Node) prepareReopening(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownLimit)
	defer cancel()
	n.peerBackups.CutLastBatch(ctx)
}

// Close closes the ports first and the data folder last. It goes on after an error, and returns all errors.
// If Run was called, it must have returned.
func (n *Node) Close() error {
	defer n.tracer.Close()
	err := errors.Join(n.folder.RemoveTokens(), n.staffPort.Close(), n.publicPort.Close(), n.member.Close())
	return errors.Join(err, n.folder.Close())
}

// fail makes Run return err. If the node has already failed, the first error is kept and err is dropped.
func (n *Node) fail(err error) {
	select {
	case n.fatal <- err:
	default:
	}
}

// reopenInNewZone restarts the node after its time zone was corrected, because every feature got the zone at the start.
// It waits a second, so that the request that made the correction and the page that follows it are still answered.
func (n *Node) reopenInNewZone() {
	n.folder.ForgetStart()
	time.AfterFunc(time.Second, func() { n.fail(fmt.Errorf("its time zone was corrected: %w", member.ErrAgain)) })
}

// withRemedy tells the caller how to recover from a failure of the Raft ledger. It adds member.ErrAgain to err if
// reopening the node helps, and ErrRejoin if the node must join Raft again under a new id.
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

// Adjust applies the settings that can change without a restart: the rate limit for ledger commands, relaying for
// other balai, the disk space to keep free, and the certificates of both HTTP ports. It ignores the rest of cfg.
// If a certificate cannot be used, the error is Invalid and the other settings stay as they were.
func (n *Node) Adjust(cfg datadir.Config) error {
	if err := n.reloadCertificates(cfg); err != nil {
		return err
	}
	if conn := n.member.Connection(); conn != nil {
		conn.Ledger().SetBudget(cfg.Tuning.Budget)
		conn.SetCarrying(cfg)
	}
	n.folder.DB.SetMinFree(cfg.Tuning.MinFree)
	n.folder.RememberSettings(cfg.Settings)
	return nil
}

// reloadCertificates reads the certificate files again even if their names are unchanged, because a renewal replaces them in place.
func (n *Node) reloadCertificates(cfg datadir.Config) error {
	if n.folder.Config.InsecureHTTP {
		return nil
	}
	// The certificate of the public website is checked first, so that a bad one does not leave only the staff's certificate replaced.
	if err := httpserver.CheckPublicFiles(cfg.Public); err != nil {
		return unusable("public-certificate", err)
	}
	if err := n.staffPort.Certificates.Use(cfg); err != nil {
		return unusable("certificate", err)
	}
	if err := n.publicPort.Use(cfg); err != nil {
		return unusable("public-certificate", err)
	}
	return nil
}

// Code returns the short code that identifies this node's balai.
func (n *Node) Code() string { return string(n.folder.ID.Code) }

// URL returns the address at which staff reach this node's web pages and REST API.
func (n *Node) URL() string { return n.staffPort.URL() }

// Addr returns the address on which this node listens for other balai, or "" if it has not joined their federation yet.
func (n *Node) Addr() string {
	if endpoint := n.linkPort(); endpoint != nil {
		return endpoint.Addr().String()
	}
	return ""
}

func (n *Node) linkPort() *link.Endpoint {
	if conn := n.member.Connection(); conn != nil {
		return conn.Port()
	}
	return nil
}

// Status returns the state of Raft, the disk, the clock and the queue of commands for the ledger. It checks no permission.
func (n *Node) Status(ctx context.Context) (staffapi.Status, error) { return n.monitor.Status(ctx) }

// StoreStats returns the statistics of the node's database since it was opened.
func (n *Node) StoreStats() store.Stats { return n.folder.DB.Stats() }

// Checkup returns the findings of the health checks about this node and the other members. It checks no permission.
func (n *Node) Checkup(ctx context.Context) health.Checkup { return n.monitor.Checkup(ctx) }

// Members returns the balai of the federation as this node knows them. It checks no permission.
func (n *Node) Members(ctx context.Context) ([]membership.Member, error) { return n.member.List(ctx) }

// HasAccount reports whether anybody can sign in yet.
func (n *Node) HasAccount() bool { return n.accounts.Any() }

// FirstLink returns a link that creates the first account. Show it only on the machine's terminal, because anybody
// who has the link can use it. The error is Conflict if an account exists.
func (n *Node) FirstLink(ctx context.Context) (access.AccountLink, error) {
	return n.staffPort.Addressed(n.accounts.FirstLink(ctx))
}

// BalaiName returns the current name of a balai, as this node knows it.
func (n *Node) BalaiName(code domain.BalaiCode) string { return n.folder.Names.Of(code).Name }
