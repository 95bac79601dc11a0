package datarights

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/feature"
)

// knows reports whether by may know of a wish. The data protection officer answers for all. Of a secret case
// all others need the grant, and once it is erased it is the head's.
func knows(by domain.Actor, r row, c domain.Case) bool {
	switch {
	case slices.Contains(by.Roles, domain.DPO) && !r.hidesOwnOffer(): // that is no request of the person, and only shows the secret
		return true
	case c.ID != "":
		return c.OpensTo(by.Grants)
	}
	return !r.Secret || slices.Contains(by.Roles, domain.Head)
}

// isVeiled reports whether by knows of a wish only by office. Who holds something of a secret case tells what
// the secret is, or where the person is.
func isVeiled(by domain.Actor, c domain.Case) bool { return c.ID != "" && !c.OpensTo(by.Grants) }

var errNeedsGrant = domain.Forbidden.Because("this case is confidential; ask the head for the grant")

// open returns a wish and its case, which is zero if there is none or it was erased.
func (s *Service) open(tx *domain.GuardedTx, by domain.Actor, act domain.Action, id string) (r row, c domain.Case, err error) {
	if err := tx.May(act, nil); err != nil {
		return r, c, err
	}
	r, found, err := load(tx, id)
	if found && r.Case != "" {
		if c, err = tx.Case(act, r.Case); errors.Is(err, domain.NotFound) {
			err = nil
		}
	}
	if err == nil && (!found || !knows(by, r, c)) {
		err = errNoNotice
	}
	return r, c, err
}

// shown is the wish of r with the lines that other balai have told of.
func (r *row) shown(by domain.Actor, c domain.Case) SubjectNotice {
	w := r.SubjectNotice
	w.Heard = w.From != ""
	if w.Lines = r.allLines(func(RecipientStatus) bool { return true }); c.ID != "" {
		w.Secret = c.NeedsGrant()
	}
	if isVeiled(by, c) {
		return w.unnamed()
	}
	return w
}

// unnamed says of no other holder who it is.
func (n SubjectNotice) unnamed() SubjectNotice {
	n.From, n.Lines = "", slices.Clone(n.Lines)
	for i, l := range n.Lines {
		n.Lines[i] = l.unnamed()
	}
	return n
}

// visible calls f for those of some rows that by may know of, oldest first.
func visible(tx *domain.GuardedTx, by domain.Actor, act domain.Action, want func(row) bool, f func(row, domain.Case)) error {
	all, err := rowsWhere(tx, want)
	for _, r := range all {
		var c domain.Case
		if r.Case != "" && err == nil {
			c, _, err = tx.Listed(act, r.Case)
		}
		if err != nil {
			return err
		}
		if knows(by, r, c) {
			f(r, c)
		}
	}
	return err
}

// The views of the list.
const (
	ViewOpen    = "open"
	ViewOverdue = "overdue"
	ViewEnded   = "ended"
)

// Views are those of the list, in the order of the work.
var Views = []string{ViewOpen, ViewOverdue, ViewEnded}

// A Query asks for a page of the wishes.
type Query struct {
	View   string // one of Views; "": all
	Cursor string
	Limit  int
}

// A NoticeList is a page of the wishes: the open ones first, by their deadline, and then the newest.
type NoticeList struct {
	Items  []SubjectNotice `json:"items"`
	Next   string          `json:"next,omitempty" doc:"Cursor of the next page"`
	Counts map[string]int  `json:"counts" doc:"By view"`
}

func (s *Service) viewsOf(w SubjectNotice) []string {
	switch due := w.Deadline(); {
	case !w.IsOpen():
		return []string{ViewEnded}
	case !due.IsZero() && due.Before(s.now()):
		return []string{ViewOpen, ViewOverdue}
	}
	return []string{ViewOpen}
}

// List returns the wishes that were recorded here or told of. It needs the right to oversee the balai.
func (s *Service) List(ctx context.Context, by domain.Actor, q Query) (NoticeList, error) {
	var f domain.Checker
	f.OneOfOrEmpty("view", q.View, Views...)
	limit, err := paging.Limit(q.Limit)
	if err := errors.Join(err, domain.JoinFieldErrors(f...)); err != nil {
		return NoticeList{}, err
	}
	all, err := s.All(ctx, by)
	if err != nil {
		return NoticeList{}, err
	}
	counts := map[string]int{}
	for _, w := range all {
		for _, view := range s.viewsOf(w) {
			counts[view]++
		}
	}
	all = slices.DeleteFunc(all, func(w SubjectNotice) bool { return q.View != "" && !slices.Contains(s.viewsOf(w), q.View) })
	page, err := paging.Cut(all, func(w SubjectNotice) paging.Key {
		return paging.By.First(w.IsOpen()).Oldest(w.Deadline()).Newest(w.At).Text(w.ID)
	}, q.Cursor, limit)
	return NoticeList{page.Items, page.Next, counts}, err
}

// All is List without pages, the oldest first.
func (s *Service) All(ctx context.Context, by domain.Actor) (all []SubjectNotice, err error) {
	err = s.cfg.Read(ctx, by, domain.Oversee, ofWishes, func(tx *domain.GuardedTx) error {
		return visible(tx, by, domain.Oversee, func(row) bool { return true }, func(r row, c domain.Case) {
			all = append(all, r.shown(by, c))
		})
	})
	return stored.ZeroOnError(all, err)
}

// A NoticeView is a wish with what a person needs to decide it.
type NoticeView struct {
	SubjectNotice
	News    News         `json:"news,omitzero" doc:"Of a correction or a death, for those who keep the privacy of cases"`
	Things  []NoticeItem `json:"things,omitempty" doc:"What this balai was given"`
	HasCase bool         `json:"hasCase,omitempty" doc:"The case is still here"`
	InCare  bool         `json:"inCare,omitempty" doc:"The person is served here, or on the way"`
	Erasure string       `json:"erasure,omitempty" doc:"Id of the erasure that was asked for"`

	NeedsGrant bool `json:"needsGrant,omitempty" doc:"The case is secret and you lack its grant, so no holder is named and no news are shown"`
}

// A NoticeItem is something that another balai gave to this one.
type NoticeItem struct {
	Way  string `json:"way"`
	Path string `json:"path,omitempty" doc:"Of its page"`
}

// Get returns one wish. The error is NotFound or Forbidden.
func (s *Service) Get(ctx context.Context, by domain.Actor, id string) (v NoticeView, err error) {
	err = s.cfg.ReadVia(ctx, by, domain.Oversee, ofWishes, func(tx *domain.GuardedTx) error {
		r, c, err := s.open(tx, by, domain.Oversee, id)
		if err != nil {
			return err
		}
		v = NoticeView{
			SubjectNotice: r.shown(by, c), HasCase: c.ID != "", InCare: c.ID != "" && c.State != domain.Closed && c.State != domain.HandedOver,
		}
		if v.NeedsGrant = isVeiled(by, c); v.NeedsGrant {
			return nil
		}
		for _, t := range r.Things {
			v.Things = append(v.Things, NoticeItem{t.Way, t.Path})
		}
		if r.Kind == feature.Erasure && r.Case != "" {
			v.Erasure, err = erasureOf(tx, r.Case)
		}
		if err != nil || roleOf(by) == "" || r.Owner == "" || r.Case != "" && c.ID == "" {
			return err
		}
		if r.Case == "" {
			err = tx.Admit(domain.Oversee, r.Owner, nil, errNoNotice)
		}
		if err == nil {
			v.News, _, err = r.news(tx)
		}
		return err
	})
	return stored.ZeroOnError(v, err)
}

// A Holder is a balai or a partner that this balai knows to have something of a case.
type Holder struct {
	Holder    domain.BalaiCode `json:"holder"`
	IsPartner bool             `json:"isPartner,omitempty"`
	Name      string           `json:"name,omitempty" doc:"Of a partner"`
	Ways      []string         `json:"ways" doc:"file, referral, order, request, request origin, letter, proposal or contact"`
	Since     time.Time        `json:"since,omitzero"`
}

// CaseHolders are the holders of a case, and the wishes that were sent to them or came from them.
type CaseHolders struct {
	Number  string          `json:"number"`
	Holders []Holder        `json:"holders" doc:"Each other balai knows its own partners, and tells them itself"`
	Notices []SubjectNotice `json:"wishes" doc:"The newest first"`
}

// Holders returns who holds something of a case. The error is NotFound or Forbidden.
func (s *Service) Holders(ctx context.Context, by domain.Actor, id domain.CaseID) (out CaseHolders, err error) {
	err = s.cfg.ForReading().ReadCase(ctx, by, domain.KeepPrivacy, ofHolders, id, func(tx *domain.GuardedTx, c domain.Case) error {
		if isVeiled(by, c) {
			return errNeedsGrant
		}
		all, err := s.holders(tx, c, "")
		var r row
		for _, h := range all {
			r.add(h)
		}
		out = CaseHolders{Number: c.Number, Holders: []Holder{}, Notices: []SubjectNotice{}}
		for _, l := range r.Lines {
			out.Holders = append(out.Holders, Holder{l.Holder, l.IsPartner, l.Name, l.Ways, r.Given[l.Holder].Since})
		}
		rows, also := rowsWhere(tx, func(r row) bool { return r.Case == id })
		for _, r := range slices.Backward(rows) {
			out.Notices = append(out.Notices, r.shown(by, c))
		}
		return errors.Join(err, also)
	})
	return stored.ZeroOnError(out, err)
}
