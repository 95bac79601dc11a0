package server

import (
	"fmt"
	"net/http"
	"strings"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/peer"
	"serasi/node/platform/store"
	"serasi/node/server/member"
	"serasi/node/server/monitor"
	"serasi/node/web"
)

// openPorts lets other balai and then people reach the node.
func (n *Node) openPorts() error {
	return runSteps(
		n.joinFederation,
		n.monitor.NoteStart,
		n.openHTTPPorts,
	)
}

// joinFederation opens the port between balai and starts Raft and gossip, so other balai can call from now on.
// A node that is not admitted yet does this in Run, after its admission.
func (n *Node) joinFederation() error {
	return n.member.Open(member.Deps{
		Handoffs:          n.handoffs,
		Directory:         n.directory,
		Courier:           n.peerQueue,
		Tracer:            n.tracer,
		CountCases:        n.mergers.CountCases,
		UnfinishedWork:    n.mergers.Unfinished,
		AnswerBackupCall:  n.peerBackups.Answer,
		AnswerRelayedCall: n.relayAfterPeers,
		ServerPlan:        n.monitor.CurrentPlan,
		Majority:          monitor.Majority(n.monitor),
		CannotStore:       n.monitor.CannotStore,
		MayRejoin:         n.mayRejoin,
		OnLedgerFailure:   n.monitor.LedgerFailed,
		StopNode:          n.fail,
		Fetchable: []member.Fetchable{
			{Call: peer.CustodyWitness, Give: n.custody.Give},
			{Call: peer.TracingEvaluation, Give: n.tracing.Give},
			{Call: peer.Months, Give: n.national.Give},
			{Call: peer.Circulars, Give: n.circulars.Give},
			{Call: peer.Releases, Give: n.releases.Give},
		},
	})
}

// openHTTPPorts puts REST and the pages on the staff's port, and the public pages and the partners' APIs on the
// public port. People can connect from now on, and Run answers them.
func (n *Node) openHTTPPorts() error {
	n.folder.WriteTokens()
	n.serveFolders()
	rest, err := n.newStaffAPI()
	if err != nil {
		return fmt.Errorf("the people's port: %w", err)
	}
	n.site, err = n.newSite()
	if err != nil {
		return fmt.Errorf("the people's port: pages: %w", err)
	}
	if n.ground != nil {
		// A training copy listens on no port. The real node passes the trainees' requests to its pages.
		n.ground.pages = n.site
		return nil
	}

	counted := n.monitor.Meter.CountRequests
	n.publicPort.Pages = counted("public", n.afterPeers(n.gateway.Before(n.site.PublicHandler())))
	staff := splitRESTFromPages(counted("api", rest.Handler()), n.site.WithTraining(counted("pages", n.site.Handler())))
	staff = aheadOfBackgroundWork(staff)
	return n.staffPort.Open(n.folder, n.replays, n.afterPeers(staff), func() {
		n.site.Stop()
		rest.Stop()
	})
}

// serveFolders collects the REST calls and pages of all features. Every service exists by now, so the order is free.
func (n *Node) serveFolders() {
	n.servePlatform()
	n.serveCluster()
	n.serveCases()
	n.serveReferrals()
	n.serveCare()
	n.serveOffice()
	n.serveAPI()
	n.serveWeb()
	n.serveServer()
}

// serve adds the REST calls of a feature, and its pages if it has any.
func (n *Node) serve(calls staffapi.Calls, pages ...web.Section) {
	n.calls = append(n.calls, calls)
	n.sections = append(n.sections, pages...)
}

// aheadOfBackgroundWork lets the writes of a request overtake those for which nobody waits.
func aheadOfBackgroundWork(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(store.WithPriority(r.Context())))
	})
}

// splitRESTFromPages gives API calls and health checks to rest, and all other requests to pages.
func splitRESTFromPages(rest, pages http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/api/") || isHealthCheck(r.URL.Path) {
			rest.ServeHTTP(w, r)
			return
		}
		pages.ServeHTTP(w, r)
	})
}
