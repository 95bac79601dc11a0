package webhook

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
)

// A Webhook is the address at which the program of a partner is called, and how the calls go.
type Webhook struct {
	Partner     domain.BalaiCode `json:"partner"`
	Name        string           `json:"name" doc:"Of the partner"`
	URL         string           `json:"url,omitempty" doc:"Absent if there is none"`
	Hears       bool             `json:"hears" doc:"The program is on and has the scope changes. Nothing is sent otherwise"`
	Secret      string           `json:"secret,omitempty" doc:"That signs the calls. Shown this once"`
	FormerUntil time.Time        `json:"formerUntil,omitzero" doc:"Until when the secret before signs too"`
	Stopped     string           `json:"stopped,omitempty" doc:"Why nothing is sent until the address is saved again: gone (it answered 410), silent (for three days) or restored (this node was)"`
	StoppedAt   time.Time        `json:"stoppedAt,omitzero"`
	Failing     time.Time        `json:"failing,omitzero" doc:"Since when it has taken nothing"`
	Delivered   time.Time        `json:"delivered,omitzero" doc:"When it last took an event"`
	Waiting     int              `json:"waiting,omitempty"`
	Failed      int              `json:"failed,omitempty" doc:"Events that it refused at each try, while it took others"`
}

// A WebhookTry is one call.
type WebhookTry struct {
	At     time.Time `json:"at"`
	Status int       `json:"status,omitempty" doc:"Of the answer"`
	Fault  string    `json:"fault,omitempty" doc:"Why there was none: own-network, name, connection, certificate or timeout"`
}

// A WebhookDelivery is one event on its way. It does not say of which referral.
type WebhookDelivery struct {
	ID    string       `json:"id" doc:"Of the event, as the receiver knows it"`
	Kind  string       `json:"kind" doc:"received, message, accepted, declined, served, referred, left or withdrawn"`
	At    time.Time    `json:"at"`
	State string       `json:"state" doc:"waiting, delivered or failed"`
	Next  time.Time    `json:"next,omitzero" doc:"Not before then is it tried again"`
	Tries []WebhookTry `json:"tries,omitempty" doc:"The last twelve, newest first"`
}

// ofWebhook is what the audit trail calls a webhook.
const ofWebhook = "webhook of a partner"

func load(tx domain.Tx, code domain.BalaiCode) (hookRow, error) {
	if !partner.IsPartner(code) {
		return hookRow{}, domain.NotFound.Because("there is no such partner")
	}
	if _, err := partner.Load(tx, code); err != nil {
		return hookRow{}, err
	}
	return hookOf(tx, code)
}

// read runs f for whoever keeps the programs. It names nobody, so only a refusal is in the trail.
func (s *Service) read(ctx context.Context, by domain.Actor, code domain.BalaiCode, f func(domain.Tx, hookRow) error) error {
	return s.cfg.Deny(ctx, by.Did(partnerapp.Right, ofWebhook), s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if err := s.cfg.ForReading().Authorizer.Check(tx, by, partnerapp.Right, nil); err != nil {
			return err
		}
		h, err := load(tx, code)
		if err != nil {
			return err
		}
		return f(tx, h)
	}))
}

func (s *Service) shown(tx domain.Tx, h hookRow) (Webhook, error) {
	p, err := partner.Load(tx, h.Partner)
	w := Webhook{Partner: h.Partner, Name: p.Name, URL: h.URL, Stopped: h.Stopped, StoppedAt: h.StoppedAt, Failing: h.Failing, Delivered: h.Delivered}
	if s.now().Before(h.FormerUntil) {
		w.FormerUntil = h.FormerUntil
	}
	counts := map[string]int{}
	failed := eachEvent(tx, h.Partner, "", func(e eventRow) (bool, error) {
		counts[e.State]++
		return true, nil
	})
	w.Waiting, w.Failed = counts[Waiting], counts[Failed]
	return w, cmp.Or(err, failed)
}

// finish adds what is asked outside a transaction.
func (s *Service) finish(w Webhook, err error) (Webhook, error) {
	if err != nil {
		return Webhook{}, err
	}
	callers, err := s.cfg.Callers(partnerapp.Changes)
	w.Hears = slices.ContainsFunc(callers, func(c partnerapp.Caller) bool { return c.Partner.Code == w.Partner })
	return w, err
}

// Get returns the webhook of a partner, which has no URL if there is none.
func (s *Service) Get(ctx context.Context, by domain.Actor, code domain.BalaiCode) (w Webhook, err error) {
	err = s.read(ctx, by, code, func(tx domain.Tx, h hookRow) (err error) {
		w, err = s.shown(tx, h)
		return err
	})
	return s.finish(w, err)
}

// Deliveries returns a page of the log, newest first: all, or those in one state.
func (s *Service) Deliveries(
	ctx context.Context, by domain.Actor, code domain.BalaiCode, state, cursor string, limit int,
) (domain.Page[WebhookDelivery], error) {
	var page domain.Page[eventRow]
	err := s.read(ctx, by, code, func(tx domain.Tx, _ hookRow) error {
		var f domain.Checker
		f.OneOfOrEmpty("state", state, Waiting, Delivered, Failed)
		all, err := eventsOf(tx, code, func(e eventRow) bool { return e.State != "" && (state == "" || e.State == state) })
		if err = cmp.Or(err, domain.JoinFieldErrors(f...)); err == nil {
			page, err = paging.Cut(all, func(e eventRow) paging.Key { return paging.By.TextDown(e.Place) }, cursor, limit)
		}
		return err
	})
	if err != nil {
		return domain.Page[WebhookDelivery]{}, err
	}
	return paging.Map(page, func(e eventRow) (WebhookDelivery, error) {
		return WebhookDelivery{ID: e.ID, Kind: e.Kind, At: e.At, State: e.State, Next: e.Next, Tries: e.Tries}, nil
	})
}

// change shows a secret that f has made. The trail gets only the host of the address, whose path may be a secret too.
func (s *Service) change(ctx context.Context, by domain.Actor, code domain.BalaiCode, what string, f func(domain.Tx, *hookRow) error) (w Webhook, err error) {
	err = s.cfg.Write(ctx, by, partnerapp.Right, what, func(tx *domain.GuardedTx) error {
		h, err := load(tx, code)
		if err != nil {
			return err
		}
		before := h
		if err := f(tx, &h); err != nil {
			return err
		}
		if u, err := url.Parse(cmp.Or(h.URL, before.URL)); err == nil {
			tx.Line.Why = strings.TrimSpace(string(code) + " " + u.Host)
		}
		if w, err = s.shown(tx, h); h.Secret != before.Secret {
			w.Secret = h.Secret
		}
		if err != nil {
			return err
		}
		return h.save(tx)
	})
	return s.finish(w, err)
}

func newSecret() string {
	key := make([]byte, 32)
	_, _ = rand.Read(key) // it never fails
	return "whsec_" + base64.StdEncoding.EncodeToString(key)
}

// A WebhookAddress is where a program wants to be called.
type WebhookAddress struct {
	URL string `json:"url" doc:"https, in the internet; or one that the setting webhook-allow names"`
}

// SetAddress enters or changes the address. The first gets a secret. Also with the same address it ends a stop, and all
// that was not delivered is tried at once.
func (s *Service) SetAddress(ctx context.Context, by domain.Actor, code domain.BalaiCode, in WebhookAddress) (Webhook, error) {
	return s.change(ctx, by, code, ofWebhook, func(tx domain.Tx, h *hookRow) error {
		address := strings.TrimSpace(in.URL)
		_, missing := partner.Keep(tx, code)
		if err := cmp.Or(s.cfg.Line.Check(address), missing); err != nil {
			return err
		}
		h.URL, h.Secret = address, cmp.Or(h.Secret, newSecret())
		h.Stopped, h.StoppedAt, h.Pause, h.Failing = "", time.Time{}, time.Time{}, time.Time{}
		return changeUndelivered(tx, code, (*eventRow).wait)
	})
}

func changeUndelivered(tx domain.Tx, code domain.BalaiCode, f func(*eventRow)) error {
	list, err := eventsOf(tx, code, func(e eventRow) bool { return e.State == Waiting || e.State == Failed })
	if err != nil {
		return err
	}
	for _, e := range list {
		f(&e)
		if err := e.save(tx); err != nil {
			return err
		}
	}
	return nil
}

var errNoWebhook = domain.NotFound.Because("this partner has no webhook")

// Remove forgets the address and its secrets. What waited stays in the feed. It works during the review after a restore too.
func (s *Service) Remove(ctx context.Context, by domain.Actor, code domain.BalaiCode) (Webhook, error) {
	by.TakesBack = true
	return s.change(ctx, by, code, "end of a partner's webhook", func(tx domain.Tx, h *hookRow) error {
		if h.URL == "" {
			return errNoWebhook
		}
		*h = hookRow{Partner: code, Place: h.Place}
		return changeUndelivered(tx, code, func(e *eventRow) { e.State, e.Next = "", time.Time{} })
	})
}

// NewSecret replaces the secret. The one before signs too for partnerapp.OverlapDays, so that the receiver can change over.
func (s *Service) NewSecret(ctx context.Context, by domain.Actor, code domain.BalaiCode) (Webhook, error) {
	return s.change(ctx, by, code, "secret of a partner's webhook", func(_ domain.Tx, h *hookRow) error {
		if h.URL == "" {
			return errNoWebhook
		}
		h.Secret, h.Former, h.FormerUntil = newSecret(), h.Secret, s.now().AddDate(0, 0, partnerapp.OverlapDays)
		return nil
	})
}

// SendAgain lets one event be tried at once, whatever became of it. The error is Conflict while the address is stopped.
func (s *Service) SendAgain(ctx context.Context, by domain.Actor, code domain.BalaiCode, id string) (Webhook, error) {
	return s.change(ctx, by, code, "event sent again", func(tx domain.Tx, h *hookRow) error {
		found, err := eventsOf(tx, code, func(e eventRow) bool { return e.ID == id })
		switch {
		case err != nil || h.URL == "":
			return cmp.Or(err, errNoWebhook)
		case len(found) == 0:
			return domain.NotFound.Because("there is no such record")
		case h.Stopped != "":
			return domain.Conflict.Because("nothing is sent to this address now; save it again first")
		}
		h.Pause = time.Time{}
		found[0].wait()
		return found[0].save(tx)
	})
}
