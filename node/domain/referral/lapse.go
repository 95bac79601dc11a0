package referral

// AfterLapse says what became of a person who had arrived when their transfer lapsed or was cancelled. The ledger has then left
// the responsibility with the sender, but paperwork never ends care. It is empty for every other handoff. The words are stored.
type AfterLapse string

// The states after such an end.
const (
	LapseInCare   AfterLapse = "in-care"  // the destination keeps the bed and the chart, and the sender offers no dose
	LapseReplaced AfterLapse = "replaced" // a new transfer was accepted, or the federation officers have moved the case
	LapseReturned AfterLapse = "returned" // the person has left the destination
)

// CareContinues reports whether h has ended without a handover, and its destination still cares for the person.
func (h Handoff) CareContinues() bool { return h.AfterLapse == LapseInCare }

// StageInFull is the stage for people, to whom "lapsed" or "cancelled" alone says that the person never came.
func (h Handoff) StageInFull() string {
	if h.AfterLapse == "" {
		return h.Stage
	}
	return h.Stage + "-" + string(h.AfterLapse)
}
