package table

// The rows of Settings. Their ids are stored: never rename one.

// Accounts and the audit trail.
var _ = settings(
	Setting{ID: "duty", Row: "access.Duty", Holds: Colleagues},
	Setting{ID: "first code", Row: "access.firstCode"},
	Setting{ID: "account links", Row: "[]access.link", Holds: Colleagues},
	Setting{ID: "erased traces ", Prefix: true, Row: "[]string"},
	Setting{ID: "erasure after repair ", Prefix: true, Row: "privacy.pendingSearch"},
	Setting{ID: "erased identity", Row: "feature.IdentityHashes"}, // keyed hashes, under an owner that is destroyed after the repair
	Setting{ID: "second factor", Row: "access.FactorPolicy"},
	Setting{ID: "had a head", Row: "bool"},
	Setting{ID: "unknown logins", Row: "access.unknownLogins"},
	Setting{ID: "came back", Row: "time.Time"},
	Setting{ID: "reverted ledger", Row: "string"},
	Setting{ID: "suspension", Row: "access.suspension", Holds: Colleagues},
	Setting{ID: "audit head", Row: "access.trailHead"},
	Setting{ID: "alerts by ", Prefix: true, Row: "map[domain.UserID]alert.record", Holds: Colleagues},
	Setting{ID: "key of access tokens", Row: "string"},
	Setting{ID: "open data", Row: "bool"},
)

// The node and its machine.
var _ = settings(
	Setting{ID: "identity", Row: "datadir.Identity"},
	Setting{ID: "zone corrections/", Prefix: true, Row: "timezone.Corrections"},
	Setting{ID: "operator settings", Row: "map[string]string"},
	Setting{ID: "disk", Row: "string"},
	Setting{ID: "new copy", Row: "bool"},
	Setting{ID: "starts", Row: "[]time.Time"},
	Setting{ID: "not kept: jobs", Row: "map[string]schedule.Record"},
	Setting{ID: "pulse", Row: "time.Time"},
	Setting{ID: "acme", Row: "httpserver.acmeState"},
	Setting{ID: "authority", Row: "httpserver.authorities"},
	Setting{ID: "running time", Row: "int64"},
	Setting{ID: "training", Row: "training.Setting"},
	Setting{ID: "restored", Row: "handoff.restoration, store.Restored"},
	Setting{ID: "replaced", Row: "access.Replacement"},
	Setting{ID: "not kept: left", Row: "member.departure"},
	Setting{ID: "not kept: members last seen", Row: "map[ledger.NodeID]time.Time"},
)

// Backups, backup peers and revocations.
var _ = settings(
	Setting{ID: "backup recipient", Row: "string"},
	Setting{ID: "backed up", Row: "time.Time"},
	Setting{ID: "backup proven", Row: "time.Time"},
	Setting{ID: "backup lacks", Row: "int"},
	Setting{ID: "backup key is new", Row: "bool"},
	Setting{ID: "recovery key typed back", Row: "backup.typedBack"},
	Setting{ID: "told of old copy", Row: "time.Time"},
	Setting{ID: "keepers", Row: "peerbackup.settings"},
	Setting{ID: "copies handed out", Row: "[]peerbackup.handed"},
	Setting{ID: "not kept: chain", Row: "peerbackup.chain"},
	Setting{ID: "not kept: proven", Row: "map[domain.BalaiCode]time.Time"},
	Setting{ID: "not kept: lag", Row: "peerbackup.savedLag"},
	Setting{ID: "no ", Prefix: true, Row: "revocation.Record"},
	Setting{ID: "not kept: no heard ", Prefix: true, Row: "revocation.Record"},
	Setting{ID: "not kept: no stale ", Prefix: true, Row: "revocation.Record"},
	Setting{ID: "not kept: pending revocations ", Prefix: true, Row: "revocation.PendingList"},
	Setting{ID: "lost arrival ", Prefix: true, Row: "revocation.Arrival"},
	Setting{ID: "deferred revocations ", Prefix: true, Row: "[]revocation.Deferred"},
	Setting{ID: "salt of noes", Row: "string"},
	Setting{ID: "takeover of revocations", Row: "peerbackup.takeover"},
	Setting{ID: "revocation list use ", Prefix: true, Row: "datarights.listUse"},
)

// Upgrades of stored rows that are done.
var _ = settings(
	Setting{ID: "bed nights", Row: "bool"},
	Setting{ID: "lost records", Row: "bool"},
	Setting{ID: "alerts from words", Row: "bool"},
	Setting{ID: "former numbers from notes", Row: "bool"},
	Setting{ID: "import doubles reported", Row: "bool"},
	Setting{ID: "erased out of reports", Row: "bool"},
	Setting{ID: "old facts raised", Row: "bool"},
	Setting{ID: "claims under cases", Row: "bool"},
)

// Casework.
var _ = settings(
	Setting{ID: "calendar", Row: "care.Calendar"},
	Setting{ID: "caseload search key", Row: "string"},
	Setting{ID: "caseload counters", Row: "casenumbers.counters"},
	Setting{ID: "profile", Row: "caseload.DeclaredMode, directory.Profile"},
	Setting{ID: "field work", Row: "fieldwork.ruleRow"},
	Setting{ID: "offline visits", Row: "caseload.offlineRow"},
	Setting{ID: "desks", Row: "frontdesk.DeskList"},
	Setting{ID: "announcements", Row: "[]frontdesk.Announcement"},
	Setting{ID: "used referral ", Prefix: true, Row: "bool"},
	Setting{ID: "pending referrals ", Prefix: true, Row: "int"},
	Setting{ID: "import words", Row: "importexport.taughtWords"},
	Setting{ID: "letter counters", Row: "letter.counters"},
	Setting{ID: "letter settings", Row: "letter.Settings", Holds: Colleagues},
	Setting{ID: "own lists", Row: "letter.OwnLists, letter.OwnLists"},
	Setting{ID: "proposal drafts for ", Prefix: true, Row: "[]string"},
	Setting{ID: "booking hours", Row: "publicrequest.BookingHours"},
	Setting{ID: "request secret", Row: "string"},
	Setting{ID: "public risk", Row: "string"},
	Setting{ID: "public port", Row: "bool"},
	Setting{ID: "tracing key", Row: "familytracing.storedKey"},
	Setting{ID: "work orders of ", Prefix: true, Row: "[]care.ID"},
)

// Handoffs. Each row "key" is a sealing key, under an owner of its own.
var _ = settings(
	Setting{ID: "erased handoff ", Prefix: true, Row: "bool"},
	Setting{ID: "handoff cursor", Row: "replica.Cursor"},
	Setting{ID: "not kept: ledger silence", Row: "handoff.savedSilence"},
	Setting{ID: "sealing keys", Row: "sealkeys.keyList"},
	Setting{ID: "key", Row: "sealkeys.sealingKey"},
	Setting{ID: "outbox counter", Row: "uint64"},
	Setting{ID: "prepared counter", Row: "int"},
	Setting{ID: "anchored", Row: "handoff.anchored"},
	Setting{ID: "record readers", Row: "[]domain.BalaiCode"},
	Setting{ID: "reconciled", Row: "handoff.Reconciled"},
	Setting{ID: "past", Row: "handoff.pastHistory"},
)

// Between balai.
var _ = settings(
	Setting{ID: "courier life", Row: "peerqueue.storedLife"},
	Setting{ID: "courier asked by ", Prefix: true, Row: "string"},
	Setting{ID: "courier time", Row: "time.Time"},
	Setting{ID: "officer names", Row: "[]string", Holds: Colleagues},
	Setting{ID: "not kept: deferred invitations ", Prefix: true, Row: "[]member.deferredInvitation"},
	Setting{ID: "not kept: withdrawn invitations ", Prefix: true, Row: "[]string"},
	Setting{ID: "statements ", Prefix: true, Row: "[]federation.Statement"},
	Setting{ID: "national notice", Row: "string"},
	Setting{ID: "published services", Row: "[]care.CatalogueLine"},
	Setting{ID: "published forms", Row: "map[forms.Ref]time.Time"},
	Setting{ID: "withdrawn forms", Row: "[]forms.Ref"},
	Setting{ID: "published laws", Row: "[]letter.Law"},
)
