package integration_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

// A colleague works at one balai of a history, and tries again what was not answered.
type colleague struct {
	h     *history
	at    *nodetest.Balai
	dice  *rand.Rand
	cases []domain.Case // known here, wherever they are now
	wrote int
}

// work goes on until stop is closed.
func (p *colleague) work(stop <-chan struct{}) {
	for {
		p.act(stop)
		select {
		case <-stop:
			return
		case <-time.After(time.Duration(2000+p.dice.IntN(12_000)) * time.Millisecond):
		}
	}
}

func (p *colleague) act(stop <-chan struct{}) {
	p.wrote++
	key := fmt.Sprintf("%s-%d-%d", p.at.Code, p.h.seed, p.wrote)
	switch roll := p.dice.IntN(100); {
	case len(p.cases) < 3 || roll < 8:
		p.insist(stop, func() error {
			c, err := p.at.TryOpen(key, "Uji "+key)
			if err == nil {
				p.cases = append(p.cases, c)
			}
			return err
		})
	case roll < 12:
		c := p.cases[p.dice.IntN(len(p.cases))]
		p.heard(p.at.TryDocument(c.ID, c.Handle, strings.Repeat("Surat "+key+"\n", 100)))
	case roll < 45:
		c := p.cases[p.dice.IntN(len(p.cases))]
		p.insist(stop, func() error { return p.at.TryNote(key, c.ID, c.Handle, "Catatan "+key) })
	case roll < 60:
		c, to := p.cases[p.dice.IntN(len(p.cases))], p.h.Balai[p.dice.IntN(len(p.h.Balai))]
		if to != p.at {
			p.heard(errOf(p.at.TryOffer(c.ID, to.Code, nil)))
		}
	default:
		if open := p.handoffs(); len(open) > 0 {
			p.answer(open[p.dice.IntN(len(open))], false)
		}
	}
}

func errOf[T any](_ T, err error) error { return err }

// insist repeats a write until it is answered.
func (p *colleague) insist(stop <-chan struct{}, write func() error) {
	until(stop, func() bool { err := write(); p.heard(err); return !nodetest.Unanswered(err) })
}

// heard counts acknowledged writes. It accepts a refusal, but not an internal error.
func (p *colleague) heard(err error) {
	var no *nodetest.Problem
	switch {
	case err == nil:
		p.h.done.Add(1)
	case errors.As(err, &no) && no.Status >= 500 && no.Status != http.StatusServiceUnavailable && no.Status != http.StatusInsufficientStorage:
		p.h.t.Errorf("%s answers %v", p.at.Code, err)
	}
}

// handoffs are the open ones of the balai.
func (p *colleague) handoffs() []referral.Handoff {
	var page domain.Page[referral.Handoff]
	if p.at.Do("head", http.MethodGet, "/handoffs?state=open&limit=100", nil, &page) != nil {
		return nil
	}
	return page.Items
}

// answer takes the next step of a handoff. Whoever is about to go home takes only steps that
// end it: a file that was lost has to be offered again.
func (p *colleague) answer(h referral.Handoff, last bool) {
	acts := []string{"accept", "receive", "depart", "confirm-cancel"}
	if h.Packet == "lost" || !last && p.dice.IntN(8) == 0 {
		acts = []string{"confirm-cancel", "decline", "withdraw", "cancel"}
	}
	for _, act := range acts {
		if !slices.Contains(h.Actions, act) {
			continue
		}
		in := map[string]any{}
		if reasons := referral.ActReasons(act); reasons != nil {
			in["reason"] = reasons[0]
		}
		if act == "receive" {
			in["form"] = nodetest.Record
		}
		err := p.at.TryAct(h.ID, act, in)
		p.heard(err)
		if err == nil && act == "receive" && h.Case != "" {
			p.cases = append(p.cases, domain.Case{ID: h.Case, Handle: h.Handle})
		}
		return
	}
}

// finish takes one step of each open handoff, and reports what was open.
func (p *colleague) finish() (left []string) {
	for _, h := range p.handoffs() {
		p.answer(h, true)
		left = append(left, fmt.Sprintf("%s: %s to %s of %s is %s, packet %s, may %v, %q waits; %s", p.at.Code, h.ID, h.To, h.Handle, h.Stage, h.Packet, h.Actions, h.Pending, h.Trouble))
	}
	return left
}
