package letter

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
)

// A Dispatch is a signed letter as the secretariat sees it: what stands on the envelope, and
// nothing of the case.
type Dispatch struct {
	ID     ID     `json:"id"`
	Number string `json:"number"`
	Date   string `json:"date"`
	Kind   Kind   `json:"kind"`
	To     string `json:"to" doc:"A dash for a private person, on a secret letter, and after a handover"`
	Sent   bool   `json:"sent,omitempty"`
	Note   string `json:"note,omitempty" doc:"How it was sent, if the reader noted that"`
}

const (
	ofDispatch = "dispatch"
	// sentDays is how long a letter stays in the book after it was sent.
	sentDays = 90
)

// Dispatches returns the signed letters that wait to be sent, and those sent lately, newest first.
func (svc *Service) Dispatches(ctx context.Context, by domain.Actor) ([]Dispatch, error) {
	list := []Dispatch{}
	since := svc.cfg.Clock().AddDate(0, 0, -sentDays)
	err := svc.cfg.Read(ctx, by, domain.KeepLetters, ofDispatch, func(r *domain.GuardedTx) error {
		cards, err := LetterCardsTable.Rows(r, domain.NodeOwner)
		for _, k := range cards {
			if k.State == Delivered && k.Changed.Before(since) {
				continue
			}
			if f, err := svc.openForDispatch(r, k); err == nil {
				list = append(list, svc.dispatchOf(f, by))
			} else if !errors.Is(err, domain.NotFound) {
				return err
			}
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(list, func(a, b Dispatch) int { return cmp.Or(cmp.Compare(b.Date, a.Date), cmp.Compare(b.Number, a.Number)) })
	return list, nil
}

// openForDispatch answers for the letter of a secret case as for one that does not exist, and so for
// the letters of handoffs between balai, which travel with them.
func (svc *Service) openForDispatch(r *domain.GuardedTx, k CardRow) (*file, error) {
	if !k.State.Final() || k.Balai != svc.cfg.Balai || k.Case == "" || k.Revoked || k.Replaced {
		return nil, errNoLetter
	}
	c, byPost, err := r.Listed(domain.KeepLetters, k.Case)
	if byPost && k.Handoff != "" {
		byPost, err = referral.OutsidesTable.Get(r, k.Case, k.Handoff, &referral.PartnerReferral{})
	}
	if err != nil || !byPost {
		return nil, cmp.Or(err, errNoLetter)
	}
	if err := r.Admit(domain.KeepLetters, k.Owner, &c, errNoLetter); err != nil {
		return nil, err
	}
	return load(r, k.ID)
}

func (svc *Service) dispatchOf(f *file, by domain.Actor) Dispatch {
	l := f.l
	d := Dispatch{ID: l.ID, Number: l.Number, Date: l.Date, Kind: l.Kind, To: svc.addressee(f, by, domain.KeepLetters), Sent: l.State == Delivered}
	// What a caseworker noted may name the family.
	if slices.ContainsFunc(l.Steps, func(s Step) bool { return s.Act == Deliver && s.By == by.User }) {
		d.Note = l.Delivered
	}
	return d
}

// NoteDispatch files a signed letter and notes how it was sent. The error is Invalid, NotFound,
// Forbidden, or Conflict if it was sent already.
func (svc *Service) NoteDispatch(ctx context.Context, by domain.Actor, id ID, note string) (d Dispatch, err error) {
	note = strings.TrimSpace(note)
	err = svc.cfg.Write(ctx, by, domain.KeepLetters, ofDispatch, func(r *domain.GuardedTx) error {
		var faults domain.Checker
		faults.Need("note", note, domain.MaxValue)
		k, err := cardOf(r, id)
		if err := cmp.Or(domain.JoinFieldErrors(faults...), err); err != nil {
			return err
		}
		f, err := svc.openForDispatch(r, k)
		if err != nil {
			return err
		}
		if filed, err := f.l.Take(Archive); err == nil {
			f.l = filed
			svc.addStep(f, by, Archive, "")
		}
		if f.l, err = f.l.Take(Deliver); err != nil {
			return err
		}
		svc.addStep(f, by, Deliver, note)
		f.l.Delivered, f.l.Changed = note, svc.cfg.Clock()
		d = svc.dispatchOf(f, by)
		return f.save()
	})
	return d, err
}

// DispatchTable is a list of Dispatches to take away.
func DispatchTable(list []Dispatch, lang domain.Language) paging.Table {
	t := paging.New("ekspedisi", lang, "Nomor|Tanggal|Jenis|Kepada|Terkirim", "Number|Date|Kind|To|Sent")
	for _, d := range list {
		sent := domain.Label{ID: "belum", EN: "not yet"}
		if d.Sent {
			sent = domain.Label{ID: "sudah", EN: "yes"}
		}
		t.Rows = append(t.Rows, []string{d.Number, d.Date, kindWords[d.Kind], d.To, sent.In(lang)})
	}
	return t
}
