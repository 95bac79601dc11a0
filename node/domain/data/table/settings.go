package table

// The rows of Settings. Their ids are stored: never rename one.

// Accounts and the audit trail.
var _ = settings(
	Setting{ID: "duty", Holds: Colleagues},
	Setting{ID: "first code"},
	Setting{ID: "account links", Holds: Colleagues},
	Setting{ID: "erased traces ", Prefix: true},
	Setting{ID: "erasure after repair ", Prefix: true},
	Setting{ID: "erased identity"}, // keyed hashes, under an owner that is destroyed after the repair
	Setting{ID: "second factor"},
	Setting{ID: "had a head"},
	Setting{ID: "unknown logins"},
	Setting{ID: "came back"},
	Setting{ID: "reverted ledger"},
	Setting{ID: "suspension", Holds: Colleagues},
	Setting{ID: "audit head"},
	Setting{ID: "alerts by ", Prefix: true, Holds: Colleagues},
	Setting{ID: "key of access tokens"},
	Setting{ID: "open data"},
)

// The node and its machine.
var _ = settings(
	Setting{ID: "identity"},
	Setting{ID: "zone corrections/", Prefix: true},
	Setting{ID: "operator settings"},
	Setting{ID: "disk"},
	Setting{ID: "new copy"},
	Setting{ID: "starts"},
	Setting{ID: "not kept: jobs"},
	Setting{ID: "pulse"},
	Setting{ID: "acme"},
	Setting{ID: "authority"},
	Setting{ID: "running time"},
	Setting{ID: "training"},
	Setting{ID: "restored"},
	Setting{ID: "replaced"},
	Setting{ID: "not kept: left"},
	Setting{ID: "not kept: members last seen"},
)

// Backups, backup peers and revocations.
var _ = settings(
	Setting{ID: "backup recipient"},
	Setting{ID: "backed up"},
	Setting{ID: "backup proven"},
	Setting{ID: "backup lacks"},
	Setting{ID: "backup key is new"},
	Setting{ID: "recovery key typed back"},
	Setting{ID: "told of old copy"},
	Setting{ID: "keepers"},
	Setting{ID: "copies handed out"},
	Setting{ID: "not kept: chain"},
	Setting{ID: "not kept: proven"},
	Setting{ID: "not kept: lag"},
	Setting{ID: "no ", Prefix: true},
	Setting{ID: "not kept: no heard ", Prefix: true},
	Setting{ID: "not kept: no stale ", Prefix: true},
	Setting{ID: "not kept: pending revocations ", Prefix: true},
	Setting{ID: "lost arrival ", Prefix: true},
	Setting{ID: "deferred revocations ", Prefix: true},
	Setting{ID: "salt of noes"},
	Setting{ID: "takeover of revocations"},
	Setting{ID: "revocation list use ", Prefix: true},
)

// Upgrades of stored rows that are done.
var _ = settings(
	Setting{ID: "bed nights"},
	Setting{ID: "lost records"},
	Setting{ID: "alerts from words"},
	Setting{ID: "former numbers from notes"},
	Setting{ID: "import doubles reported"},
	Setting{ID: "erased out of reports"},
	Setting{ID: "old facts raised"},
	Setting{ID: "claims under cases"},
)

// Casework.
var _ = settings(
	Setting{ID: "calendar"},
	Setting{ID: "caseload search key"},
	Setting{ID: "caseload counters"},
	Setting{ID: "profile"},
	Setting{ID: "field work"},
	Setting{ID: "offline visits"},
	Setting{ID: "desks"},
	Setting{ID: "announcements"},
	Setting{ID: "used referral ", Prefix: true},
	Setting{ID: "pending referrals ", Prefix: true},
	Setting{ID: "import words"},
	Setting{ID: "letter counters"},
	Setting{ID: "letter settings", Holds: Colleagues},
	Setting{ID: "own lists"},
	Setting{ID: "proposal drafts for ", Prefix: true},
	Setting{ID: "booking hours"},
	Setting{ID: "request secret"},
	Setting{ID: "public risk"},
	Setting{ID: "public port"},
	Setting{ID: "tracing key"},
	Setting{ID: "work orders of ", Prefix: true},
)

// Handoffs. Each row "key" is a sealing key, under an owner of its own.
var _ = settings(
	Setting{ID: "erased handoff ", Prefix: true},
	Setting{ID: "handoff cursor"},
	Setting{ID: "not kept: ledger silence"},
	Setting{ID: "sealing keys"},
	Setting{ID: "key"},
	Setting{ID: "outbox counter"},
	Setting{ID: "handoff changes"},
	Setting{ID: "prepared counter"},
	Setting{ID: "anchored"},
	Setting{ID: "record readers"},
	Setting{ID: "reconciled"},
	Setting{ID: "past"},
)

// Between balai.
var _ = settings(
	Setting{ID: "courier life"},
	Setting{ID: "courier asked by ", Prefix: true},
	Setting{ID: "courier time"},
	Setting{ID: "officer names", Holds: Colleagues},
	Setting{ID: "not kept: deferred invitations ", Prefix: true},
	Setting{ID: "not kept: withdrawn invitations ", Prefix: true},
	Setting{ID: "statements ", Prefix: true},
	Setting{ID: "national notice"},
	Setting{ID: "published services"},
	Setting{ID: "published forms"},
	Setting{ID: "withdrawn forms"},
	Setting{ID: "published laws"},
)
