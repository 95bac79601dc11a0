package referral

import (
	"strings"
	"time"

	"serasi/node/domain/danger"
)

// DangerNews is the mark of a person as it stands since their offer was made.
type DangerNews struct {
	Signs []danger.Sign `json:"signs,omitempty"`
	At    time.Time     `json:"at"` // by the clock of the source, and later than the news before
}

// Current is the summary with the newest that is known of danger, or nil.
func (t Told) Current() *Summary {
	if t.Summary == nil || t.Danger == nil {
		return t.Summary
	}
	s := *t.Summary
	s.Dangers = danger.KindsOf(t.Danger.Signs)
	return &s
}

// InWords returns s as it travels. FromWords, also that of release 1.1, removes a first line of Health that begins
// like a warning. Without the added line, it would remove such a line that staff have typed.
func (s Summary) InWords() Summary {
	s.Journey = s.householdLine() + s.Journey
	if len(s.Dangers) > 0 {
		s.Health = danger.Warning(s.Dangers) + "\n" + s.Health
	}
	return s
}

// FromWords undoes InWords for a summary that another balai made.
func (s Summary) FromWords() Summary {
	s.Journey = strings.TrimPrefix(s.Journey, s.householdLine())
	if s.Dangers = danger.Sorted(s.Dangers); len(s.Dangers) > 0 && strings.HasPrefix(s.Health, danger.WarningLead) {
		_, s.Health, _ = strings.Cut(s.Health, "\n")
	}
	return s
}
