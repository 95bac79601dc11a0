package webhook

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// waits lie between the tries of one event, as Standard Webhooks advises: a little over three days in all.
var waits = []time.Duration{
	5 * time.Second, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 10 * time.Hour, 14 * time.Hour, 20 * time.Hour, longestWait,
}

const (
	longestWait = 24 * time.Hour
	breath      = 5 * time.Second // after a failure, before any other event goes to that address
	keptTries   = 12
)

// isDue takes a time that is further ahead than any wait for one of a clock that has been set back since.
func isDue(now, at time.Time) bool { return !at.After(now) || at.After(now.Add(2*longestWait)) }

// Send does once what Run does again and again: it tries each event that is due.
func (s *Service) Send(ctx context.Context) error {
	var all sync.WaitGroup
	defer all.Wait()
	return s.dispatch(ctx, &all)
}

func (s *Service) dispatch(ctx context.Context, all *sync.WaitGroup) error {
	var hooks []hookRow
	var suspended error
	err := s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		hooks, err = allHooks(tx)
		suspended = access.NotSuspended(tx)
		return err
	})
	for _, h := range hooks {
		if !h.calls() {
			continue
		}
		if errors.Is(suspended, domain.Forbidden) {
			stopErr := s.stopAfterRestore(ctx, h.Partner)
			err = cmp.Or(err, stopErr)
		} else if _, busy := s.sending.LoadOrStore(h.Partner, true); !busy {
			all.Go(func() {
				defer s.sending.Delete(h.Partner)
				s.sendAll(ctx, h.Partner)
			})
		}
	}
	return err
}

// sendAll tries what is due at one address, oldest first.
func (s *Service) sendAll(ctx context.Context, code domain.BalaiCode) {
	for more := true; more && ctx.Err() == nil; {
		var err error
		if more, err = s.sendNext(ctx, code); unlessStarting(err) != nil && ctx.Err() == nil {
			s.cfg.Log.Error("an event could not be sent", "partner", code, "err", err)
			select { // a full disk must not fill the log
			case <-ctx.Done():
			case <-time.After(time.Minute):
			}
		}
	}
}

// nextDue returns no event while the address rests.
func (s *Service) nextDue(code domain.BalaiCode) (h hookRow, e *eventRow, err error) {
	now := s.now()
	err = s.cfg.Store.View(func(tx domain.Tx) error {
		if h, err = hookOf(tx, code); err != nil || !h.calls() || !isDue(now, h.Pause) {
			return err
		}
		due, err := s.known(tx, code, func(e *eventRow) bool { return e.State == Waiting && isDue(now, e.Next) })
		if len(due) > 0 {
			e = slices.MinFunc(due, func(a, b *eventRow) int { return cmp.Compare(a.Place, b.Place) })
		}
		return err
	})
	return h, e, err
}

var errStale = errors.New("the program can read this no more")

// sendNext asks anew for each event whether the program is let in, and may still know what it tells.
func (s *Service) sendNext(ctx context.Context, code domain.BalaiCode) (more bool, err error) {
	h, e, err := s.nextDue(code)
	if err != nil || e == nil {
		return false, err
	}
	callers, err := s.cfg.Callers(partnerapp.Changes)
	c, on := domain.First(callers, func(c partnerapp.Caller) bool { return c.Partner.Code == code })
	if err != nil || !on {
		return false, err
	}
	err = s.cfg.Desk.TellNews(ctx, c.Agent, func(tx domain.Tx) ([]partnerintake.News, error) {
		n, stands, err := s.newsOf(tx, *e)
		if !stands {
			return nil, cmp.Or(err, errStale)
		}
		return []partnerintake.News{n}, nil
	})
	if errors.Is(err, errStale) {
		err = s.cfg.Store.Update(ctx, e.remove)
		return err == nil, err
	}
	header, body, unsigned := s.signed(h, *e)
	if err = cmp.Or(err, unsigned); err != nil {
		return false, err
	}
	s.cfg.CrashPoint("webhook.due")
	out := s.cfg.Line.Post(ctx, h.URL, header, body)
	s.cfg.CrashPoint("webhook.posted")
	if ctx.Err() != nil { // the node stops, which is no fault of the address
		return false, nil
	}
	err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.note(tx, h, e.key(), out) })
	return err == nil, err
}

func (s *Service) signed(h hookRow, e eventRow) (http.Header, []byte, error) {
	now, secrets := s.now(), []string{h.Secret}
	if now.Before(h.FormerUntil) {
		secrets = append(secrets, h.Former)
	}
	body, err := json.Marshal(s.cloudEvent(e))
	signatures := ""
	for _, secret := range secrets {
		signer, failed := standardwebhooks.NewWebhook(secret)
		if failed != nil {
			return nil, nil, failed
		}
		signature, failed := signer.Sign(e.ID, now, body)
		signatures, err = signatures+" "+signature, cmp.Or(err, failed)
	}
	header := http.Header{"Content-Type": {"application/cloudevents+json; charset=utf-8"}, "User-Agent": {"serasi"}}
	header.Set(standardwebhooks.HeaderWebhookID, e.ID)
	header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	header.Set(standardwebhooks.HeaderWebhookSignature, signatures[1:])
	return header, body, err
}

// Wait returns how long the receiver has asked to be left alone: by seconds or by a date, and a day at most.
func (o Outcome) Wait(now time.Time) time.Duration {
	if o.Status != http.StatusTooManyRequests && o.Status != http.StatusServiceUnavailable {
		return 0
	}
	if seconds, err := strconv.ParseUint(o.RetryAfter, 10, 64); err == nil || errors.Is(err, strconv.ErrRange) {
		return time.Duration(min(seconds, uint64(longestWait/time.Second))) * time.Second
	}
	if at, err := http.ParseTime(o.RetryAfter); err == nil {
		return min(max(domain.Left(now, at), 0), longestWait)
	}
	return 0
}

// note writes down a try. One at an address that the head has changed meanwhile does not count.
func (s *Service) note(tx domain.Tx, tried hookRow, key string, out Outcome) error {
	var e eventRow
	found, err1 := partnerEventsTable.Get(tx, domain.NodeOwner, key, &e)
	h, err2 := hookOf(tx, tried.Partner)
	if err := cmp.Or(err1, err2); err != nil || !found || h.URL != tried.URL {
		return err
	}
	now := s.now()
	e.Tries = append([]WebhookTry{{At: now, Status: out.Status, Fault: out.Fault}}, e.Tries[:min(len(e.Tries), keptTries-1)]...)
	if out.Status/100 == 2 {
		recovered := !h.Failing.IsZero()
		e.State, e.Next, h.Delivered, h.Failing = Delivered, time.Time{}, now, time.Time{}
		if err := e.save(tx); err != nil {
			return err
		}
		if err := h.save(tx); err != nil || !recovered {
			return err
		}
		return hurry(tx, h.Partner)
	}
	e.Round, e.Began = e.Round+1, cmp.Or(e.Began, now)
	h.Failing, h.Pause = cmp.Or(h.Failing, now), now.Add(max(breath, out.Wait(now)))
	var err error
	switch {
	case out.Status == http.StatusGone:
		err = s.stop(tx, &h, Gone)
		if err != nil {
			return err
		}
	case e.Round <= len(waits):
		wait := waits[e.Round-1]
		e.Next = now.Add(max(wait+rand.N(wait/10), out.Wait(now)))
	case h.Delivered.Before(e.Began):
		err = s.stop(tx, &h, Silent)
		if err != nil {
			return err
		}
	default:
		e.State, e.Next = Failed, time.Time{}
		err = s.tellHeads(tx, h.Partner, access.NoticeUndelivered)
		if err != nil {
			return err
		}
	}
	if err := e.save(tx); err != nil {
		return err
	}
	return h.save(tx)
}

// hurry spares the events that wait their hours, once the address is back. Each is hurried once, or one that the
// receiver cannot take would use up its tries while the others pass.
func hurry(tx domain.Tx, code domain.BalaiCode) error {
	late, err := eventsOf(tx, code, func(e eventRow) bool { return e.State == Waiting && e.Round > 0 && !e.Hurried })
	if err != nil {
		return err
	}
	for _, e := range late {
		e.Next, e.Hurried = time.Time{}, true
		if err := e.save(tx); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) stopAfterRestore(ctx context.Context, code domain.BalaiCode) error {
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		h, err := hookOf(tx, code)
		if err != nil || !h.calls() {
			return err
		}
		err = s.stop(tx, &h, Restored)
		if err != nil {
			return err
		}
		return h.save(tx)
	})
}

// stop ends the calls until the head saves the address again. Its events go on waiting.
func (s *Service) stop(tx domain.Tx, h *hookRow, why string) error {
	h.Stopped, h.StoppedAt = why, s.now()
	return s.tellHeads(tx, h.Partner, access.NoticeWebhook)
}

func (s *Service) tellHeads(tx domain.Tx, code domain.BalaiCode, kind string) error {
	p, err1 := partner.Load(tx, code)
	users, err2 := domain.UsersTable.Rows(tx, domain.NodeOwner)
	var heads []domain.UserID
	for _, u := range users {
		if !u.Disabled && slices.Contains(u.Roles, domain.Head) {
			heads = append(heads, u.ID)
		}
	}
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	return s.cfg.Notify(tx, access.Notice{Kind: kind, About: string(code), By: p.Name}, heads...)
}
