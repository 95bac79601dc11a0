package node

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/alert"
	"serasi/node/api"
	"serasi/node/backup"
	"serasi/node/bench"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/casework/referral"
	"serasi/node/exchange"
	"serasi/node/folder"
	"serasi/node/health"
	"serasi/node/keeping"
	"serasi/node/member"
	"serasi/node/membership"
	"serasi/node/programme"
	"serasi/node/store"
	"serasi/node/waits"
	"serasi/node/web/today"
	"serasi/node/web/words"
	"serasi/replication/ledger"
)

// The settings of a node. Package folder documents their fields.
type (
	Config = folder.Config
	Tuning = folder.Tuning
	System = folder.System
	Public = folder.Public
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
	Restoring = keeping.Restoring
	// Restored is what RestoreNewest found.
	Restored = keeping.Restored
)

// The types of REST, for programs that call it and need not know the rooms behind it.
type (
	Case        = casework.Case
	Person      = casework.Person
	Claim       = casework.Claim
	Card        = casework.Card
	Overview    = caseload.Overview
	Note        = casework.Note
	Document    = casework.Document
	Consent     = casework.Consent
	Warning     = casework.Warning
	Handoff     = referral.Handoff
	Queued      = referral.Queued
	Line        = casework.Line
	Custody     = referral.Custody
	Event       = membership.Event
	Head        = membership.Head
	Member      = membership.Member
	Invitation  = membership.Invitation
	BalaiCode   = casework.BalaiCode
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
	Status      = api.Status
	Health      = api.Health
	Checkup     = health.Checkup
	Ailment     = health.Ailment
	Silent      = health.Silent
	Contact     = health.Contact
	Lamp        = health.Lamp
	Language    = casework.Language
	User        = api.User
	AccountLink = access.AccountLink
	Linked      = access.LinkedAccount
	Admitted    = access.Admitted
	Colleague   = casework.Colleague
	Token       = api.Token
	Problem     = api.Problem
	Erasure     = access.Erasure
	Second      = access.Second
	Errand      = waits.Errand
	Errands     = waits.Errands
	Import      = exchange.Upload
	ImportRow   = exchange.ImportRow
)

// A Page is one page of a list.
type Page[T any] = casework.Page[T]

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
func Roles() string { return casework.Joined(access.Roles) }

// Clusters are the clusters in force today, by code and name.
func Clusters() string { return casework.Joined(exchange.ClusterNames(time.Now())) }

// ActReasons are the coded reasons that a step of a handoff may give.
func ActReasons(act string) string { return casework.Joined(referral.ActReasons(act)) }

// Place names the region of a code.
func Place(code string) string { return casework.Place(code) }

// ProposalState returns what people call the state of a proposal, in the language id or en.
func ProposalState(state, lang string) string { return programme.StateName(state, Language(lang)) }

// ReadForm reads the JSON of a balai's own form. Its error names the line of a mistake.
func ReadForm(raw []byte) (forms.Form, error) { return forms.Read(raw) }

// ErrandWords say what waits and what it is about, as the pages do.
func ErrandWords(l Language, e Errand) (what, about string) {
	books, err := words.OpenWithUnit(time.Local, l.Unit())
	if err != nil {
		return e.Kind, e.Words
	}
	ctx := words.With(context.Background(), books[l.Base()])
	what, about = today.TaskWords(ctx, e)
	return what, words.Dotted(about, words.Advice(ctx, e.Kind))
}

// Words returns what was said in English in a language, id or en.
func Words(lang, english string) string { return casework.Language(lang).Words(english) }

// Explain returns what a person may read of an error of this package, with the
// fields at fault, if it has such words.
func Explain(language string, err error) (words string, fields map[string]string) {
	kind, words := casework.Say(casework.Language(language), err)
	if kind == casework.Internal {
		return "", nil
	}
	fields = map[string]string{}
	for _, f := range casework.SayFaults(casework.Language(language), err) {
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
	books, err := words.OpenWithUnit(time.Local, l.Unit())
	if err != nil {
		return cause
	}
	return words.Cause(words.With(context.Background(), books[l.Base()]), referral.Cause(cause), balai, since)
}

// LoginFaults says what is wrong with a new login as it was typed.
func LoginFaults(typed string) []casework.Fault { return access.LoginFaults(typed) }
