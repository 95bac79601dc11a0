package health

import (
	"slices"

	"serasi/node/domain"
)

// An AdminMail is where the backup peers of a balai write if its server falls silent.
type AdminMail struct {
	Address  string          `json:"address"`
	Language domain.Language `json:"language,omitempty"`
}

// MaxAdminMails keeps a member from having its backup peers write to many.
const MaxAdminMails = 3

// criticalWords are the causes for the critical checks that causeWords lacks, by code or by its first part.
var criticalWords = map[EventCause]string{
	"node":            "the program cannot start",
	"network":         "the network connection failed",
	"member":          "the federation refuses its key",
	"group":           "the voters decide nothing",
	"ledger":          "its ledger is not that of the others",
	"ledger.damaged":  "the files of its ledger are damaged",
	"ledger.failing":  "the files of its ledger are damaged",
	"ledger.copied":   "the voters decide nothing",
	"ledger.outdated": "the voters decide nothing",
	"node.alone":      "the voters decide nothing",
	"node.returning":  "the voters decide nothing",
	"peer.odd":        "its ledger is not that of the others",
	"peer.torn":       "its node does not follow the ledger",
	"peer":            "a fault that its own node can name",
	"revocation":      "an erasure or a withdrawal was not applied",
	"version":         "its program is too old",
	"release":         "its program is too old",
}

var silenceSteps = map[EventCause]string{
	CauseNotStarted: "Switch the server on.",
	CauseShutdown:   "Switch the server on.",
	CauseNotRunning: "Run serasi doctor on the server.",
	CauseNetwork:    "Check the router and the internet connection.",
	CauseNoAnswer:   "Check the power of the server, then its internet connection.",
}

// IsSilence reports whether the cause is that a server does not answer.
func (c EventCause) IsSilence() bool { return silenceSteps[c] != "" }

// FirstStep says in English what to do first. Like Words, it is this program's own text.
func (c EventCause) FirstStep() string {
	if i := slices.IndexFunc(checks, func(k check) bool { return k.code == string(c) }); i >= 0 {
		return checks[i].step
	}
	return silenceSteps[c]
}
