package protective

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps/notes"
)

// An offer and its file say how the person stood when they were packed, and addenda follow only later. A
// mark of danger cannot wait for them: whoever fetches and receives the person must know. So it goes
// by itself whenever it changes. If it does not arrive, as at an older node, people are asked to telephone.

const kindDanger peerqueue.Kind = "danger"

type dangerMessage struct {
	referral.DangerNews
	Handoff domain.HandoffID `json:"handoff"`
}

// dangerToTell returns the news that the destination of rec lacks, or nil. While it is held it may not be
// sent, and people decide what to say by telephone.
func (svc *Service) dangerToTell(tx domain.Tx, rec record.Record) (_ *referral.DangerNews, held bool, err error) {
	if !rec.WatchesPerson() {
		return nil, false, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) {
		return nil, false, nil
	}
	_, refusal := svc.cfg.Disclosure.MayLeave(tx, rec)
	if held = disclosure.ObstacleIn(refusal) != 0; held {
		refusal = nil
	}
	p, failed := record.LoadCorrespondence(tx, rec)
	if err := errors.Join(err, refusal, failed); err != nil || p.Summary == nil || held && c.Died != "" {
		return nil, false, err
	}
	held = held || p.HasUntoldSecret(c) // those who read the offer need no grant for it
	file, err := caseload.DangersOf(tx, c, svc.cfg.Balai)
	if err != nil {
		return nil, false, err
	}
	news, told := referral.DangerNews{Signs: file.Travelling(), At: svc.cfg.Records.Now()}, referral.DangerNews{}
	if p.Danger != nil {
		told = *p.Danger
	}
	if slices.EqualFunc(news.Signs, told.Signs, func(a, b danger.Sign) bool { return a.ID == b.ID }) && (held || !p.DangerHeld) {
		return nil, false, nil
	}
	if !news.At.After(told.At) {
		news.At = told.At.Add(time.Millisecond)
	}
	return &news, held, nil
}

// dangerToTake returns the signs that came for a case whose file is still on its way or has just come.
func dangerToTake(tx domain.Tx, rec record.Record) ([]danger.Sign, error) {
	if rec.Box != referral.In || rec.Kind != referral.Transfer || rec.Case == "" || rec.Erased || rec.Held == "" {
		return nil, nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil || p.Danger == nil || p.DangerTaken {
		return nil, err
	}
	return p.Danger.Signs, nil
}

func (svc *Service) dangerIsDue(tx domain.Tx, rec record.Record) (bool, error) {
	news, _, err1 := svc.dangerToTell(tx, rec)
	signs, err2 := dangerToTake(tx, rec)
	return news != nil || len(signs) > 0, errors.Join(err1, err2)
}

// followDanger tells the destination of a mark that has changed. At the destination it puts such a mark on the case.
func (svc *Service) followDanger(tx domain.Tx, rec record.Record) error {
	news, held, err1 := svc.dangerToTell(tx, rec)
	signs, err2 := dangerToTake(tx, rec)
	if err := errors.Join(err1, err2); err != nil || news == nil && len(signs) == 0 {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if news != nil {
		p.Danger, p.DangerUnheard, p.DangerHeld = news, len(news.Signs) > 0, held
		if !held {
			if err := svc.sendDanger(tx, rec, *news); err != nil {
				return err
			}
		}
		if err := record.PutCorrespondence(tx, rec, p); err != nil {
			return err
		}
		return record.Put(tx, rec)
	}
	if err := svc.cfg.Cases.TakeSigns(tx, rec.Case, signs); errors.Is(err, domain.NotFound) || errors.Is(err, domain.Conflict) {
		return nil // the case is looked at again when its file has come
	} else if err != nil {
		return err
	}
	p.DangerTaken = true
	return record.PutCorrespondence(tx, rec, p)
}

func (svc *Service) sendDanger(tx domain.Tx, rec record.Record, news referral.DangerNews) error {
	permit, err := svc.cfg.Disclosure.MayLeave(tx, rec)
	if disclosure.ObstacleIn(err) != 0 {
		return nil
	} else if err != nil {
		return err
	}
	err = svc.dangers.Send(tx, permit, peerqueue.Message{
		To: rec.To, Kind: kindDanger, About: "danger of " + string(rec.ID), Owner: rec.Held, Ref: dangerRef(rec, news), Body: dangerMessage{
			news, rec.ID,
		},
		Vital: true,
	})
	if errors.Is(err, domain.Invalid) { // that balai is no member any more
		return nil
	}
	return err
}

func dangerRef(rec record.Record, news referral.DangerNews) string {
	return fmt.Sprint(rec.ID, " ", news.At.UnixNano())
}

// dangerDone notes that the other balai has the newest news. Until then people are asked to telephone.
func (svc *Service) dangerDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	id, _, _ := strings.Cut(m.Ref, " ")
	rec, found, err := record.Load(tx, domain.HandoffID(id))
	if !found || rec.Erased || outcome != peerqueue.Delivered && outcome != peerqueue.Stopped {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil || !p.DangerUnheard || dangerRef(rec, *p.Danger) != m.Ref {
		return err
	}
	p.DangerUnheard, p.DangerHeld = outcome == peerqueue.Stopped, outcome == peerqueue.Stopped
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return err
	}
	return record.Put(tx, rec)
}

func (svc *Service) receiveDanger(tx domain.Tx, from domain.BalaiCode, m dangerMessage) error {
	bad := func(s danger.Sign) bool { return len(s.Check()) > 0 }
	if !domain.IsID(string(m.Handoff)) || len(m.Signs) > domain.MaxRows || slices.ContainsFunc(m.Signs, bad) {
		return notes.ErrNoteNotNow
	}
	notYet := domain.Unavailable.Because("there is no such handoff")
	rec, found, err := record.Load(tx, m.Handoff)
	switch {
	case err != nil || rec.Erased:
		return err
	case !found: // the news may overtake the ledger
		return notYet
	case rec.Box != referral.In || from != rec.From:
		return notes.ErrNoteNotNow
	}
	p, err := record.LoadCorrespondence(tx, rec)
	switch {
	case err != nil || p.Danger != nil && !m.At.After(p.Danger.At):
		return err
	case !rec.KeepsNotes(p) && !rec.HasEnded():
		return notYet
	case !rec.KeepsNotes(p):
		return nil
	}
	if rec.Case != "" { // an older program erased cases without marking their handoffs
		if _, err := domain.CaseOf(tx, rec.Case); errors.Is(err, domain.NotFound) {
			return nil
		}
	}
	p.Danger, p.DangerTaken = &referral.DangerNews{At: m.At}, false
	for _, s := range m.Signs {
		p.Danger.Signs = append(p.Danger.Signs, s.Bare())
	}
	if err := record.PutCorrespondence(tx, rec, p); err != nil {
		return err
	}
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	return svc.followDanger(tx, rec)
}

// openDangers are the marks of people whom this balai has offered to another.
type openDangers struct{ *Service }

func (svc *Service) joinDangers() {
	svc.dangers = svc.cfg.Courier.Join("marks", openDangers{svc})
	peerqueue.Handle(svc.dangers, kindDanger, peerqueue.Handler[dangerMessage]{
		Receive: svc.receiveDanger, Done: svc.dangerDone, Urgent: dangerIsNews,
	})
}

func (svc openDangers) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	err = record.Each(tx, func(r record.Record) (bool, error) {
		if !r.WatchesPerson() {
			return true, nil
		}
		p, err := record.LoadCorrespondence(tx, r)
		if p.Danger != nil && !p.Danger.At.IsZero() {
			open = append(open, peerqueue.OpenItem{With: r.To, ID: string(r.ID)})
		}
		return true, err
	})
	return open, err
}

func (svc openDangers) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	rec, err := record.Need(tx, domain.HandoffID(t.ID))
	if err != nil || !rec.WatchesPerson() {
		return err
	}
	p, err1 := record.LoadCorrespondence(tx, rec)
	c, err2 := domain.CaseOf(tx, rec.Case)
	if errors.Is(err2, domain.NotFound) || p.Danger == nil || p.HasUntoldSecret(c) {
		return err1
	}
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	return svc.sendDanger(tx, rec, *p.Danger)
}

// End has nothing to do: a balai that has left expects nobody.
func (openDangers) End(domain.Tx, peerqueue.OpenItem) error { return nil }
