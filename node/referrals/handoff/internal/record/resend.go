package record

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// A StepID names one step of a handoff alike at both ends: by its kind, and the time at which the ledger committed it.
type StepID struct {
	Act string    `json:"act"`
	At  time.Time `json:"at"`
}

func (id StepID) matches(act string, at time.Time) bool { return id.Act == act && id.At.Equal(at) }

// A SentMessage is what this balai keeps of its own message beside the remark, so that it can send the same message again.
// It holds no text, because an erasure must be able to change that in one place.
type SentMessage struct {
	StepID
	Salt string `json:"salt"`
}

// NoteSent keeps what OwnMessage needs to rebuild a message of this balai that the ledger has committed.
func (p *Correspondence) NoteSent(step StepID, m Message) {
	p.Sent = append(p.Sent, SentMessage{StepID: step, Salt: m.Salt})
	for i, kept := range p.Separations {
		isInMessage := func(sent Separation) bool { return sent.Handle == kept.Handle && sent.Act == kept.Act }
		if slices.ContainsFunc(m.Family.Separations, isInMessage) {
			p.Separations[i].WasSent = true
		}
	}
}

// OwnMessage rebuilds the message that the balai self sent with a step. It reports false if nothing of it is stored.
func (p Correspondence) OwnMessage(self domain.BalaiCode, step StepID) (m Message, found bool) {
	sent, wasNoted := domain.First(p.Sent, func(s SentMessage) bool { return step.matches(s.Act, s.At) })
	remark, hasRemark := domain.First(p.Talk, func(r referral.Remark) bool { return r.By == self && step.matches(r.Act, r.At) })
	m = Message{Salt: sent.Salt, Act: step.Act, Text: remark.Text, Form: remark.Form, Day: remark.Day}
	for _, separation := range p.Separations {
		if separation.WasSent && separation.Act == step.Act {
			separation.WasSent = false
			m.Family.Separations = append(m.Family.Separations, separation)
		}
	}
	return m, wasNoted || hasRemark
}

// AddPlaceholder adds the remark that stands for a summary or message of another balai that cannot be read here.
func (p *Correspondence) AddPlaceholder(author domain.BalaiCode, step StepID) {
	p.Talk = append(p.Talk, referral.Remark{Act: step.Act, By: author, At: step.At, Text: referral.UnreadableText})
}

// PlaceholderOf returns the index in Talk of the placeholder for a step of author, or -1.
func (p Correspondence) PlaceholderOf(author domain.BalaiCode, step StepID) int {
	return slices.IndexFunc(p.Talk, func(r referral.Remark) bool {
		return r.By == author && r.IsUnreadable() && step.matches(r.Act, r.At)
	})
}

// UnreadableSteps returns the steps of author that have a placeholder, the oldest first.
func (p Correspondence) UnreadableSteps(author domain.BalaiCode) (steps []StepID) {
	for _, r := range p.Talk {
		if r.By == author && r.IsUnreadable() {
			steps = append(steps, StepID{Act: r.Act, At: r.At})
		}
	}
	return steps
}
