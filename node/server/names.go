package server

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/caseload"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
	"serasi/node/office/importexport"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/referrals/programme"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/bench"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/web/i18n"
	"serasi/node/web/office/tasklistui"
	"serasi/replication/ledger"
)

// The settings of a node. Package folder documents their fields.
type (
	Config = datadir.Config
	Tuning = datadir.Tuning
	System = datadir.System
	Public = datadir.Public
	Alerts = alert.Settings
	// CallFormat says how a telephone gateway wants a message.
	CallFormat = alert.Format
)

// What the commands on a stopped node take and return.
type (
	Founding = member.Founding
	Made     = member.Made
	Return   = member.Return
	Recovery = member.Recovery
	Survivor = member.Survivor
	Affected = member.Affected
	Bench    = bench.Bench
	Figure   = bench.Figure

	KeptBackup = backup.File
	// Restoring says from what RestoreNewest builds a node.
	Restoring = peerbackup.Restoring
	// Restored is what RestoreNewest found.
	Restored = peerbackup.Restored
)

// The types of REST, for programs that call it and need not know the rooms behind it.
type (
	Case        = domain.Case
	Person      = domain.Person
	Claim       = domain.Claim
	Card        = domain.Card
	Overview    = caseload.Overview
	Note        = domain.Note
	Document    = domain.Document
	Consent     = domain.Consent
	Warning     = domain.Warning
	Handoff     = referral.Handoff
	Queued      = referral.Queued
	Line        = domain.Line
	Custody     = referral.Custody
	Event       = membership.Event
	Head        = membership.Head
	Member      = membership.Member
	Invitation  = membership.Invitation
	BalaiCode   = domain.BalaiCode
	Motion      = membership.Motion
	Matter      = membership.Matter
	MotionTerms = membership.MotionTerms
	Effect      = membership.Effect
	Quorum      = membership.Quorum
	Realm       = membership.Realm
	Estate      = membership.Estate
	Membership  = membership.Membership
	Signature   = membership.Signature
	Decision    = membership.Decision
	Status      = staffapi.Status
	Health      = staffapi.Health
	Checkup     = health.Checkup
	Ailment     = health.Ailment
	Silent      = health.Silent
	Contact     = health.Contact
	Lamp        = health.Lamp
	Language    = domain.Language
	User        = staffapi.User
	AccountLink = access.AccountLink
	Linked      = access.LinkedAccount
	Admitted    = access.Admitted
	Colleague   = domain.Colleague
	Token       = staffapi.Token
	Problem     = staffapi.Problem
	Erasure     = access.Erasure
	Second      = access.Second
	Errand      = tasklist.Errand
	Errands     = tasklist.Errands
	Import      = importexport.Upload
	ImportRow   = importexport.ImportRow
)

// A Page is one page of a list.
type Page[T any] = domain.Page[T]

// DataVersions are the versions of what a node keeps.
type DataVersions = health.DataVersions

// What a checkup says of a node and of what ails it.
const (
	CutOff  = health.CutOff
	Healthy = health.Healthy
	Grave   = health.Grave
)

// The readiness list of a checkup.
type (
	ReadinessItem = health.ReadinessItem
	ItemID        = health.ItemID
	ItemState     = health.ItemState
)

// The items of the readiness list, and their states.
const (
	ItemAddress     = health.ItemAddress
	ItemCertificate = health.ItemCertificate
	ItemRecoveryKey = health.ItemRecoveryKey
	ItemBackup      = health.ItemBackup
	ItemBackupPeers = health.ItemBackupPeers
	ItemDocuments   = health.ItemDocuments
	ItemTestMessage = health.ItemTestMessage
	ItemPhone       = health.ItemPhone
	ItemWatched     = health.ItemWatched
	ItemHolidays    = health.ItemHolidays

	ItemOK            = health.ItemOK
	ItemNotApplicable = health.ItemNotApplicable
	ItemTodo          = health.ItemTodo
	ItemWaiting       = health.ItemWaiting
	ItemUnknown       = health.ItemUnknown
)

// KnownVersions are the newest versions of the ledger and of the store's format that
// this program reads and writes.
func KnownVersions() (ledgerVersion, storeFormat int) { return int(ledger.Version), store.Format }

// ErasureReasons are the coded reasons to erase a person.
func ErasureReasons() []string { return slices.Clone(access.ErasureReasons) }

// Roles are the roles that an account may hold.
func Roles() string { return domain.Joined(access.Roles) }

// Clusters are the clusters in force today, by code and name.
func Clusters() string { return domain.Joined(importexport.ClusterNames(time.Now())) }

// ActReasons are the coded reasons that a step of a handoff may give.
func ActReasons(act string) string { return domain.Joined(referral.ActReasons(act)) }

// Place names the region of a code.
func Place(code string) string { return domain.Place(code) }

// ProposalState returns what people call the state of a proposal, in the language id or en.
func ProposalState(state, lang string) string { return programme.StateName(state, Language(lang)) }

// ReadForm reads the JSON of a balai's own form. Its error names the line of a mistake.
func ReadForm(raw []byte) (forms.Form, error) { return forms.Read(raw) }

// ErrandWords say what waits and what it is about, as the pages do.
func ErrandWords(l Language, e Errand) (what, about string) {
	books, err := i18n.OpenWithUnit(time.Local, l.Unit())
	if err != nil {
		return e.Kind, e.Words
	}
	ctx := i18n.With(context.Background(), books[l.Base()])
	what, about = tasklistui.TaskWords(ctx, e)
	return what, i18n.Dotted(about, i18n.Advice(ctx, e.Kind))
}

// Words returns what was said in English in a language, id or en.
func Words(lang, english string) string { return domain.Language(lang).Words(english) }

// Explain returns what a person may read of an error of this package, with the
// fields at fault, if it has such words.
func Explain(language string, err error) (words string, fields map[string]string) {
	kind, words := domain.Say(domain.Language(language), err)
	if kind == domain.Internal {
		return "", nil
	}
	fields = map[string]string{}
	for _, f := range domain.SayFaults(domain.Language(language), err) {
		fields[f.Field] = f.Words
	}
	return words, fields
}

// WriteFigure prints one figure as a line of a table for people.
func WriteFigure(w io.Writer, f Figure) {
	spread := "" // a single operation has none
	if f.P99 > 0 {
		spread = fmt.Sprintf("p50 %9v   p99 %9v", f.P50.Round(time.Microsecond), f.P99.Round(time.Microsecond))
	}
	_, _ = fmt.Fprintf(w, "%-34s %5d at once %10.0f /s   %-29s   %s\n", f.Name, f.Workers, f.PerSec, spread, f.Note)
}

// BalaiName returns what this node calls a balai now.
func (n *Node) BalaiName(code BalaiCode) string { return n.folder.Names.Of(code).Name }

// CauseWords say what a handoff with a balai waits for, as the pages do. since may be empty.
func CauseWords(l Language, cause, balai, since string) string {
	books, err := i18n.OpenWithUnit(time.Local, l.Unit())
	if err != nil {
		return cause
	}
	return i18n.Cause(i18n.With(context.Background(), books[l.Base()]), referral.Cause(cause), balai, since)
}

// LoginFaults says what is wrong with a new login as it was typed.
func LoginFaults(typed string) []domain.Fault { return access.LoginFaults(typed) }
