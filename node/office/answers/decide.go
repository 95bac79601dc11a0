package answers

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
)

// repliesTable has a row for each open question that the head has decided. A row that is no refusal is an agreement,
// with the answer of the last round.
var repliesTable = stored.Table[decision]{Name: table.NationalAnswers}

type decision struct {
	Reply    reply     `json:"reply"`
	CameBack time.Time `json:"cameBack,omitzero"` // the node's last restore before the decision
}

// holds is false for an agreement from before a restore, because the head may have stopped it in the time that was lost.
func (d decision) holds(cameBack time.Time) bool {
	return d.Reply.IsRefused || d.CameBack.Equal(cameBack)
}

func decidedReply(tx domain.Tx, id string) (_ reply, isDecided bool, _ error) {
	cameBack, err := access.CameBackAt(tx)
	if err != nil {
		return reply{}, false, err
	}
	var d decision
	found, err := repliesTable.Get(tx, domain.NodeOwner, id, &d)
	if err != nil {
		return reply{}, false, err
	}
	if !found || !d.holds(cameBack) {
		return reply{}, false, nil
	}
	return d.Reply, true, nil
}

func putReply(tx domain.Tx, id string, r reply) error {
	cameBack, err := access.CameBackAt(tx)
	if err != nil {
		return err
	}
	return repliesTable.Put(tx, domain.NodeOwner, id, decision{r, cameBack})
}

// Own is where this balai stands in a question.
type Own struct {
	State  string    `json:"state" enum:"answered,refused,undecided,unable"`
	At     time.Time `json:"at,omitzero" doc:"Of its last answer, or of its refusal"`
	Answer *Table    `json:"answer,omitempty" doc:"What has left; before an agreement, what would leave. Absent if it cannot count that"`
	Hash   string    `json:"hash,omitempty" doc:"Agreeing to that answer needs it"`
}

// Own returns what this balai has answered to an open question, or would answer.
// The error is Forbidden, NotFound, Conflict if the question is not open, or Unavailable.
func (s *Service) Own(ctx context.Context, by domain.Actor, id string, lang domain.Language) (Own, error) {
	var q asked
	var attributes []caselist.CaseAttribute
	var r reply
	var isDecided bool
	err := s.cfg.Read(ctx, by, domain.ReadReport, "answer "+id, func(tx *domain.GuardedTx) (err error) {
		if q, err = s.openQuestion(tx, id); err != nil {
			return err
		}
		if attributes, err = caselist.SharedAttributes(tx, lang, s.cfg.Now()); err != nil {
			return err
		}
		r, isDecided, err = decidedReply(tx, id)
		return err
	})
	if err != nil {
		return Own{}, err
	}
	own := Own{State: Undecided, At: r.At}
	if isDecided {
		own.State = r.state()
	}
	if own.State == Undecided || own.State == Refused {
		if r, err = s.countOrUnable(ctx, q); err != nil {
			return Own{}, err
		}
		own.Hash = r.hash()
	}
	if !r.IsUnable {
		own.Answer = addUp(q, attributes, []reply{r}, lang)
	}
	return own, nil
}

var errNotOpen = domain.Conflict.Because("this question is not open: it has ended, or the officers have not signed it yet")

func (s *Service) openQuestion(tx domain.Tx, id string) (asked, error) {
	q, err := s.question(tx, id)
	if err != nil {
		return asked{}, err
	}
	if q.State != Open {
		return asked{}, errNotOpen
	}
	return q, nil
}

// countOrUnable takes a question about a form that this balai lacks, or keeps confidential, for one that it cannot answer.
func (s *Service) countOrUnable(ctx context.Context, q asked) (reply, error) {
	r, err := s.count(ctx, q)
	if errors.Is(err, domain.Invalid) {
		return reply{IsUnable: true, At: s.cfg.Clock().UTC().Truncate(time.Minute), Round: q.round(s.cfg.Clock())}, nil
	}
	return r, err
}

// hash is empty if there is nothing to agree to.
func (r reply) hash() string {
	if r.IsUnable {
		return ""
	}
	return broadcast.Checksum(fmt.Appendf(nil, "%s %d %v", r.Period, r.Few, r.Cells))[:32]
}

var errChanged = domain.Conflict.Because("the answer has changed since you saw it, or there is none; look at it again")

// Agree sends the answer that Own has shown with this hash. A repeated question is then answered in each round,
// until Refuse is called. The error is Forbidden, NotFound, Conflict or Unavailable.
func (s *Service) Agree(ctx context.Context, by domain.Actor, id, hash string) error {
	var q asked
	err := s.cfg.Authorize(ctx, by, domain.SignReport, "answer "+id, func(tx domain.Tx) (err error) {
		q, err = s.openQuestion(tx, id)
		return err
	})
	if err != nil {
		return err
	}
	r, err := s.countOrUnable(ctx, q)
	if err != nil {
		return err
	}
	if r.IsUnable || r.hash() != hash {
		return errChanged
	}
	return s.decide(ctx, by, id, "agree to answer "+id, r)
}

// Refuse tells all balai that this one does not answer a question. Their sums drop an answer that it has sent before.
// The error is Forbidden, NotFound, or Conflict if the question is not open.
func (s *Service) Refuse(ctx context.Context, by domain.Actor, id string) error {
	return s.decide(ctx, by, id, "refuse to answer "+id, reply{IsRefused: true, At: s.cfg.Clock().UTC().Truncate(time.Minute)})
}

func (s *Service) decide(ctx context.Context, by domain.Actor, id, what string, r reply) error {
	return s.cfg.Write(ctx, by, domain.SignReport, what, func(tx *domain.GuardedTx) error {
		if _, err := s.openQuestion(tx, id); err != nil {
			return err
		}
		tx.After(func() { loop.Wake(s.bell) })
		return putReply(tx, id, r)
	})
}
