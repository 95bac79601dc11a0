package national

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/replication/ledger"
)

// A toldRow holds the true counts behind the last figures that left this node for a balai and month.
type toldRow struct {
	Statement string `json:"statement"` // its id
	Counts    counts `json:"counts"`
}

var nationalCountsTable = stored.Table[toldRow]{Name: table.NationalCounts}

// A history is what was said of one balai and month.
type history struct {
	balai   listed
	month   report.Month
	last    Statement // the one that counts, or else a void one. Revision 0: nothing
	latest  Statement // the highest revision under any key, which is what earlier releases count
	first   Statement // the first with figures
	figured Statement // the last with figures
	truth   counts    // behind those, if they left this node and it has not lost them
	signed  int       // how many of them this node's key has
	near    neighbours
}

// A shelf has the statements of a month, and of those before and after it.
type shelf struct{ earlier, now, later []Statement }

func (s *Service) shelfOf(tx domain.Tx, m report.Month) (shelf, error) {
	earlier, err1 := s.statementsOf(tx, m.Add(-1))
	now, err2 := s.statementsOf(tx, m)
	later, err3 := s.statementsOf(tx, m.Add(1))
	return shelf{earlier, now, later}, errors.Join(err1, err2, err3)
}

func (s *Service) historyOf(tx domain.Tx, all shelf, b listed, m report.Month) (history, error) {
	earlier, err1 := s.saidOf(tx, all.earlier, b, m.Add(-1))
	h, err2 := s.saidOf(tx, all.now, b, m)
	later, err3 := s.saidOf(tx, all.later, b, m.Add(1))
	h.near = neighbours{earlier.asNeighbour(), later.asNeighbour()}
	return h, errors.Join(err1, err2, err3)
}

func (h history) asNeighbour() neighbour {
	return neighbour{h.first.Figures, h.figured.Figures, h.truth}
}

// saidOf keeps a balai's own word apart from what was entered for it, or any member could
// make it hide everything.
func (s *Service) saidOf(tx domain.Tx, all []Statement, b listed, m report.Month) (history, error) {
	h := history{balai: b, month: m}
	for _, one := range all {
		if one.Balai != b.id || one.entered() != (b.id != string(s.cfg.Balai)) {
			continue
		}
		if one.signed.publicKey().Equal(s.ownKey()) {
			h.signed++
		}
		h.add(one)
	}
	var told toldRow
	_, err := nationalCountsTable.Get(tx, domain.NodeOwner, h.row(), &told)
	if slices.ContainsFunc(all, func(st Statement) bool { return st.id == told.Statement && st.signed.Text == h.figured.signed.Text }) {
		h.truth = told.Counts
	}
	return h, err
}

// add minds void statements too: their figures have left, and a correction must not uncover what they hid.
func (h *history) add(one Statement) {
	if h.last.Revision == 0 || one.outranks(h.last) {
		h.last = one
	}
	if one.follows(h.latest) {
		h.latest = one
	}
	if one.Figures != nil && one.follows(h.figured) {
		h.figured = one
	}
	if one.Figures != nil && (h.first.Revision == 0 || h.first.follows(one)) {
		h.first = one
	}
}

func (h history) row() string { return string(h.month) + "/" + h.balai.id }

// says reports whether the last statement stands for these counts already.
func (h history) says(c counts) bool {
	switch {
	case h.last.Revision == 0 || h.last.Withdrawn || h.last.void:
		return false
	case h.last.Flaw != "":
		return h.last.Flaw == c.flaw()
	case h.truth != nil && h.last.signed.Text == h.figured.signed.Text:
		return maps.Equal(h.truth.withoutZeros(), c.withoutZeros())
	}
	// Which neighbours had left before it is lost with the counts.
	return c.flaw() == "" && slices.ContainsFunc([]neighbours{{}, {earlier: h.near.earlier}, {later: h.near.later}, h.near}, func(near neighbours) bool {
		return maps.Equal(h.last.Figures, near.veil(c, nil, nil))
	})
}

// withoutZeros is for comparing: a figure becomes 0 when the balai begins to keep its records, and that corrects nothing.
func (c counts) withoutZeros() counts {
	c = maps.Clone(c)
	maps.DeleteFunc(c, func(_ string, n int) bool { return n == 0 })
	return c
}

// next returns the statement that would follow. Without counts it takes an entry back.
func (s *Service) next(h history, c counts) Statement {
	st := Statement{
		Format: statementFormat, Federation: s.cfg.Federation, Month: h.month,
		Balai: h.balai.id, Name: h.balai.name, Region: h.balai.region, Signer: s.cfg.Balai,
		Revision: h.latest.Revision + 1, At: s.cfg.Clock().UTC().Truncate(time.Second), Withdrawn: c == nil,
	}
	if st.Revision > maxRevision { // another has taken the last, and among equals the later counts
		if st.Revision = maxRevision; !st.At.After(h.latest.At) {
			st.At = h.latest.At.Add(time.Second)
		}
	}
	if st.Flaw = c.flaw(); st.Flaw == "" && c != nil {
		st.Figures = h.near.veil(c, h.figured.Figures, h.truth)
	}
	return st
}

// say signs and keeps the next statement. The others fetch it.
func (s *Service) say(tx domain.Tx, h history, c counts) error {
	st := s.next(h, c)
	if h.signed >= maxRevision {
		return domain.TooMany.Because("this month was corrected too often")
	}
	t, err := sign(st, s.cfg.Key)
	if err == nil {
		_, err = t.read()
	}
	if err == nil {
		err = s.publish(tx, st, t)
	}
	if err != nil || st.Figures == nil {
		return err
	}
	return nationalCountsTable.Put(tx, domain.NodeOwner, h.row(), toldRow{t.id(), c})
}

// publish keeps a statement of this node, and names it in the next notice.
func (s *Service) publish(tx domain.Tx, st Statement, t signedText) error {
	if err := keep(tx, st, t, true); err != nil {
		return err
	}
	tx.After(s.exchange.Ring)
	return noticeRow.Put(tx, string(st.Month)+"/"+t.id())
}

// mayCorrect refuses while this node cannot know what has left before.
func (s *Service) mayCorrect() error {
	if s.keyIsBarred() {
		return domain.Unavailable.Because("the federation does not take this from this node: %s", ledger.KeyRetired)
	}
	if s.informed.Load() || s.isAlone() {
		return nil
	}
	return domain.Unavailable.Because("this node has not yet heard which monthly reports the other balai hold; try again when its network is back")
}

// Wrote learns of each row that the store has written.
func (s *Service) Wrote(t table.Name, _, _ string) {
	if t == table.Reports {
		s.unstated.Store(true)
		s.exchange.Ring()
	}
}

// stateSigned makes the first statement of each signed month that has none.
func (s *Service) stateSigned(ctx context.Context) error {
	var months []report.Month
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		return stored.EachID(tx, table.Reports, domain.NodeOwner, string(firstMonth), func(month string) (bool, error) {
			all, err := s.statementsOf(tx, report.Month(month))
			if own, found := current(all)[string(s.cfg.Balai)]; !found || own.entered() {
				months = append(months, report.Month(month))
			}
			return true, err
		})
	})
	if err != nil || len(months) == 0 {
		return err
	}
	self, err := s.self()
	for _, m := range months {
		if err != nil {
			break
		}
		err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
			h, err := s.ownHistory(tx, self, m)
			forged := h.last.void && h.last.signed.Unvouched // what officers voided of this node's own is for the head to send again
			if err != nil || h.last.Revision > 0 && !forged {
				return err
			}
			totals, _, err := s.cfg.Reports.SignedTotals(tx, m)
			if err != nil {
				return err
			}
			return s.say(tx, h, countsOf(m, totals))
		})
	}
	return err
}

func (s *Service) ownHistory(tx domain.Tx, self listed, m report.Month) (history, error) {
	all, err := s.shelfOf(tx, m)
	if err != nil {
		return history{}, err
	}
	return s.historyOf(tx, all, self, m)
}

// OwnMonth is what this balai has told the country of a month, and what a correction would tell.
type OwnMonth struct {
	Month      report.Month `json:"month"`
	Signed     bool         `json:"signed" doc:"The head has signed the report here"`
	Revision   int          `json:"revision" doc:"Of what has left; 0: nothing yet"`
	At         time.Time    `json:"at,omitzero"`
	Sent       Figures      `json:"sent,omitempty"`
	Correction Figures      `json:"correction,omitempty" doc:"What would leave now; absent while the cases say what was sent"`
	Flaw       string       `json:"flaw,omitempty" doc:"How the figures of today do not add up"`
	Hash       string       `json:"hash,omitempty" doc:"What sending the correction is given; empty if there is none"`
	Before     bool         `json:"before,omitempty" doc:"It ended before this balai began with SERASI, and cannot be signed"`
}

// Own returns the month of this balai. The error is Invalid or Forbidden.
func (s *Service) Own(ctx context.Context, by domain.Actor, m report.Month) (OwnMonth, error) {
	own, _, err := s.own(ctx, by, m)
	return own, err
}

func (s *Service) own(ctx context.Context, by domain.Actor, m report.Month) (own OwnMonth, now counts, err error) {
	if err := domain.JoinFieldErrors(m.Check()...); err != nil {
		return own, nil, err
	}
	self, err := s.self()
	if err != nil {
		return own, nil, err
	}
	err = s.cfg.Read(ctx, by, domain.ReadReport, "national "+string(m), func(tx *domain.GuardedTx) error {
		h, err := s.ownHistory(tx, self, m)
		if err != nil {
			return err
		}
		own = OwnMonth{Month: m, Revision: h.last.Revision, At: h.last.At, Sent: h.last.Figures}
		if _, own.Signed, err = s.cfg.Reports.SignedTotals(tx, m); err != nil {
			return err
		}
		if !own.Signed {
			own.Before, err = s.cfg.Reports.IsBefore(ctx, tx, m)
			return err
		}
		if own.Revision == 0 {
			return nil
		}
		totals, err := s.cfg.Reports.LiveTotals(ctx, tx, m)
		if now = countsOf(m, totals); err == nil && !h.says(now) {
			next := s.next(h, now)
			own.Correction, own.Flaw, own.Hash = next.Figures, next.Flaw, hashOf(next)
		}
		return err
	})
	if err != nil {
		return OwnMonth{}, nil, err
	}
	return own, now, nil
}

func hashOf(st Statement) string {
	sum := sha256.Sum256(fmt.Append(nil, st.Month, st.Revision, st.Flaw, st.Figures))
	return hex.EncodeToString(sum[:16])
}

var errStale = domain.Conflict.Because("the correction has changed since you saw it, or there is none; look at it again")

// Correct sends what the cases say today of a month that has left. hash is that of Own. Nothing is
// corrected by itself: each correction hides more, and a restored node would correct what it has lost.
//
// The error is that of Own, Conflict, or Unavailable.
func (s *Service) Correct(ctx context.Context, by domain.Actor, m report.Month, hash string) (OwnMonth, error) {
	own, now, err := s.own(ctx, by, m)
	if err != nil {
		return own, err
	}
	self, err := s.self()
	if err != nil {
		return OwnMonth{}, err
	}
	err = s.cfg.Write(ctx, by, domain.SignReport, "correct national "+string(m), func(tx *domain.GuardedTx) error {
		h, err := s.ownHistory(tx, self, m)
		if err != nil {
			return err
		}
		next := s.next(h, now)
		if own.Hash == "" || hash != hashOf(next) {
			return errStale
		}
		if err := s.mayCorrect(); err != nil {
			return err
		}
		own = OwnMonth{Month: m, Signed: true, Revision: next.Revision, At: next.At, Sent: next.Figures}
		return s.say(tx, h, now)
	})
	return stored.ZeroOnError(own, err)
}

// read runs f for somebody who may read the country.
func (s *Service) read(ctx context.Context, by domain.Actor, m report.Month, what string, f func(*domain.GuardedTx) error) error {
	if m != "" {
		if err := domain.JoinFieldErrors(m.CheckPeriod()...); err != nil {
			return err
		}
	}
	return s.cfg.Read(ctx, by, access.ReadNational, what, f)
}
