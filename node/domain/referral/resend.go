package referral

// A ResendState says what has become of a summary or message that its recipient could not decrypt, because the
// recipient's key was lost with a disk. Programs depend on these words.
type ResendState string

// The states. The empty state means that nothing is unreadable.
const (
	ResendWaiting ResendState = "waiting" // The two nodes are sending it again by themselves.
	ResendFailed  ResendState = "failed"  // Its author no longer has it or may not send it, or runs a release before 1.2.
)

// Resend says whether one balai cannot read what the other wrote in a handoff.
type Resend struct {
	Incoming ResendState `json:"incoming,omitempty" doc:"Of what the other balai wrote: waiting or failed"`
	Outgoing ResendState `json:"outgoing,omitempty" doc:"Of what this balai wrote: waiting or failed"`
}

// Has reports whether either direction is in a state.
func (r Resend) Has(state ResendState) bool { return r.Incoming == state || r.Outgoing == state }

// UnreadableText is the stored text of a remark that stands for a summary or message which could not be decrypted.
const UnreadableText = "[cannot be opened: it was sealed to a key that is not here any more]"

// IsUnreadable reports whether r only stands for a summary or message that could not be decrypted.
func (r Remark) IsUnreadable() bool { return r.Text == UnreadableText }
