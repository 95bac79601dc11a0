package danger

import (
	"serasi/node/domain"
	"strings"
)

// An Entry is one thing that happened to a mark or to an incident. One of its parts is set. Entries
// are only added and name what they are about, so no clock decides what holds.
type Entry struct {
	Raised   *Sign     `json:"raised,omitempty"`   // a sign that no saved answer of this case tells
	Lowered  *Lowering `json:"lowered,omitempty"`  //
	Reported string    `json:"reported,omitempty"` // an incident that waits for somebody to see to it
	Handled  *Handled  `json:"handled,omitempty"`  //

	Confidentiality domain.ConfidentialityGroup `json:"secrecy,omitempty"` // of a lowering: the group whose grant its signs need
}

// Handled says what was done about an incident.
type Handled struct {
	Incident string `json:"incident"`
	Done     string `json:"done"`
	Task     string `json:"task,omitempty"` // what is still to do
	Private  bool   `json:"private,omitempty"`
}

// Check returns what is wrong with e. A later release may set a part that is not known here.
func (e Entry) Check() []domain.FieldError {
	var f domain.Checker
	if e.Raised != nil {
		f.Within("raised", e.Raised.Check())
	}
	if e.Lowered != nil {
		f.Within("lowered", e.Lowered.Check())
	}
	if h := e.Handled; h != nil {
		f.NeedID("handled.incident", h.Incident)
		f.Need("handled.done", h.Done, domain.MaxText)
		f.ID("handled.task", h.Task)
	}
	f.ID("reported", e.Reported)
	f.OneOfOrEmpty("secrecy", string(e.Confidentiality), domain.StringsOf(domain.ConfidentialityGroups...)...)
	return f
}

// Private reports whether not every reader of the case may read e.
func (e Entry) Private() bool { return e.Group() != "" || e.Confidential() }

// Group returns the secrecy group whose grant e needs, or "".
func (e Entry) Group() domain.ConfidentialityGroup {
	if e.Raised != nil && e.Confidentiality == "" {
		return e.Raised.Confidentiality
	}
	return e.Confidentiality
}

// Confidential reports whether e tells of a confidential note.
func (e Entry) Confidential() bool { return e.Handled != nil && e.Handled.Private }

// InWords says e in Indonesian.
func (e Entry) InWords() string {
	switch {
	case e.Raised != nil:
		return Warning([]Kind{e.Raised.Kind}) + " Sejak " + e.Raised.Since.UTC().Format("02-01-2006 15.04 UTC") + "."
	case e.Lowered != nil && e.Lowered.Reason == Slip:
		return "Tanda bahaya dicabut karena salah isi. " + e.Lowered.Words
	case e.Lowered != nil:
		return "Tanda bahaya dicabut sesudah asesmen baru. " + e.Lowered.Words
	case e.Handled != nil:
		return "Kejadian sudah ditangani. " + e.Handled.Done
	}
	return "Sebuah kejadian dilaporkan; isinya ada di catatan."
}

// Warning says in one Indonesian line what is feared and what to do, for a node that knows no mark.
func Warning(kinds []Kind) string {
	return WarningLead + Names(kinds, domain.Indonesian) + ". " + releasedAdvice.Replace(Advice(kinds, domain.Indonesian))
}

// releasedAdvice restores the first wording, because nodes of every release recognise a Warning by its text.
var releasedAdvice = strings.NewReplacer(
	shield.ID, "Jangan beri tahu siapa pun di mana ia berada.",
	keepWatch.ID, "Awasi ia dengan saksama.",
)

// WarningLead begins each Warning. Programs read it, so it never changes.
const WarningLead = "BAHAYA: "
