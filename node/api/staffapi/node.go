package staffapi

import (
	"net/http"
	"strings"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (a *API) nodeRoutes() {
	r, node := a.chapter("node"), a.cfg.Node
	r.get("/node/status", "nodeStatus", domain.ReadStatus, folderToken).does("How this node is",
		withParams(func(c call, _ AcceptLanguage) (Status, error) {
			s, err := node.Status(c, c.by)
			if err != nil {
				return s, err
			}
			s.Degraded, s.Reached = translateAll(c.lang, s.Degraded), c.lang.Words(s.Reached)
			s.WhyUnready = c.lang.Words(s.WhyUnready)
			return s, nil
		}))
	r.get("/health", "health", domain.ReadStatus, folderToken).does(
		"What is not as it should be: causes, what caseworkers notice, evidence and the first step",
		withParams(func(c call, _ AcceptLanguage) (health.Checkup, error) {
			checkup, err := node.Checkup(c, c.by)
			if err != nil {
				return checkup, err
			}
			return checkup.In(c.lang), nil
		}))
	r.get("/watch", "watch", access.Watch, folderToken).does(
		"How every balai is, the worst first: faults, first steps, figures and 90 days; and the handoffs that are late by the ledger",
		withParams(func(c call, _ AcceptLanguage) (health.ClusterHealth, error) {
			w, err := node.Watch(c, c.by)
			return w.In(c.lang), err
		}))
	r.get("/me/watching", "getWatching", access.Watch).does("Of which balai you are told when they have a critical fault, and when they recover",
		passActor(node.Watching))
	r.put("/me/watching", "setWatching", access.Watch).does("Choose those balai, with step-up; the messages go where /me/alerts says", passBody(node.SetWatching))
	r.get("/node/log", "log", domain.ManageNode, folderToken).does(
		"The last lines of the log, JSON each, oldest first",
		noInput(func(c call) (logOut, error) {
			lines, err := node.Tail(c, c.by)
			return logOut{orEmpty(lines)}, err
		}))
	r.post("/node/backup", "backup", domain.ManageNode, readOnly, streams).does(
		"A consistent encrypted copy of this node's store, made while it runs (an age file)",
		withBody(func(c call, b backupInBody) (download, error) {
			write, err := node.ExportBackup(c, c.by, b.Recipient)
			if err != nil {
				return download{}, err
			}
			h := http.Header{"Content-Type": {"application/age"}}
			h.Set("Content-Disposition", `attachment; filename="serasi-backup.age"`)
			return download{h, write}, nil
		}))
	r.post("/audit/verify", "verifyAudit", domain.ReadAudit, or(domain.ManageNode)).does(
		"Recompute the chain of the audit trail and compare it with the ledger; 409 if a line was altered, lost or put in between",
		noInput(func(c call) (chain, error) {
			lines, head, err := node.VerifyTrail(c, c.by)
			return chain{lines, head}, err
		}))
	r.get("/node/footprint", "footprint", domain.ManageNode).does("What the node used since it started: processor, disk, lines",
		passActor(node.Footprint))
	r.get("/node/backups", "backups", domain.ManageNode, forRoot).does("The backups the node keeps, and when one was last made and tested",
		passActor(node.Backups))
	r.put("/node/backups/key", "setBackupKey", domain.ManageNode).does(
		"Set the recovery key, which starts backups and backup peers. Once there is a kepala balai: with step-up and a second person",
		withBody(func(c call, b backupKeyInBody) (backupKeyResult, error) {
			waits, err := node.SetBackupKey(c, c.by, b.Recipient)
			return backupKeyResult{waits}, err
		}))
	r.post("/node/backups", "backUp", domain.ManageNode, forRoot, created).does(
		"Make one more backup in the folder of the node; a copy elsewhere is still needed",
		noInput(func(c call) (health.Backups, error) {
			if err := node.BackUp(c, c.by); err != nil {
				return health.Backups{}, err
			}
			return node.Backups(c, c.by)
		}))
	r.get("/openapi.json", "openapi", noRight, public).doesHTTP("This document", a.serveSpec)

	r.prefix = ""
	// healthz succeeds however the node is, because a restart would mend nothing else.
	r.get("/healthz", "healthz", noRight, public).does("The process answers",
		withParams(func(c call, _ AcceptLanguage) (Health, error) { return a.health(c), nil }))
	r.get("/readyz", "readyz", noRight, public).does("The node can work",
		withParams(func(c call, _ AcceptLanguage) (Health, error) {
			h := a.health(c)
			if !h.Ready {
				return h, domain.Unavailable.Because("this node is not ready: %s", strings.Join(h.Flags, ", "))
			}
			return h, nil
		}))
	r.get(metricsPath, "metrics", domain.ManageNode, folderToken).doesHTTP(
		"Prometheus text; needs a token of scope metrics or node", a.metrics)
}

func (a *API) health(c call) Health {
	h := a.cfg.Node.Health(c)
	h.Flags = translateAll(c.lang, h.Flags)
	return h
}

type logOut struct {
	Lines []string `json:"lines"`
}

// A chain describes an audit trail that was verified.
type chain struct {
	Lines uint64 `json:"lines"`
	Head  string `json:"head" doc:"hash of the last line"`
}

type backupKeyInBody struct {
	Recipient string `json:"recipient" maxLength:"4000" doc:"The public half of a recovery key"`
}

type backupKeyResult struct {
	Waits bool `json:"waits" doc:"A second person was asked. The key is in force once they confirm"`
}

type backupInBody struct {
	Recipient string `json:"recipient,omitempty" maxLength:"5000" doc:"age recipient; without it: the recovery key of this node"`
}
