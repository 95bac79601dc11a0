package answers

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"

	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// Run answers each new round of the questions that the head has agreed to, and keeps this balai's statement current.
func (s *Service) Run(ctx context.Context) {
	logged := ""
	for turn := range s.cfg.News.Every(ctx, s.cfg.Every, s.bell) {
		err := s.Step(ctx)
		if ctx.Err() != nil {
			return
		}
		if err != nil && err.Error() != logged {
			logged = err.Error()
			s.cfg.Log.Warn("a question to all balai is not answered yet; it is tried again", "err", err)
		}
		turn.AgainIf(err != nil)
	}
}

// Step does once what Run repeats.
func (s *Service) Step(ctx context.Context) error {
	if !s.cfg.Members.Announcements(broadcast.Answers).Member {
		return nil
	}
	d, err := s.decisions()
	if err != nil {
		return err
	}
	// A refusal is announced even if a count has failed.
	dropErr := s.drop(ctx, d.void)
	answerErr := s.answerNewRounds(ctx, d)
	announceErr := s.announce()
	return errors.Join(dropErr, answerErr, announceErr)
}

// decisions are the open questions, and what the head has decided about them.
type decisions struct {
	open    []asked
	replies map[string]reply
	void    []string // rows of questions that have ended
}

func (s *Service) decisions() (d decisions, err error) {
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		d, err = s.readDecisions(tx)
		return err
	})
	return d, err
}

func (s *Service) readDecisions(tx domain.Tx) (decisions, error) {
	all, err := s.questions(tx)
	if err != nil {
		return decisions{}, err
	}
	cameBack, err := access.CameBackAt(tx)
	if err != nil {
		return decisions{}, err
	}
	d := decisions{open: slices.DeleteFunc(all, func(q asked) bool { return q.State != Open }), replies: map[string]reply{}}
	err = repliesTable.Each(tx, domain.NodeOwner, "", func(id string, row decision) error {
		isOpen := slices.ContainsFunc(d.open, func(q asked) bool { return q.ID == id })
		switch {
		case !isOpen:
			d.void = append(d.void, id)
		case row.holds(cameBack):
			d.replies[id] = row.Reply
		}
		return nil
	})
	return d, err
}

func (s *Service) drop(ctx context.Context, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, id := range ids {
			if err := tx.Delete(table.NationalAnswers, domain.NodeOwner, id); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *Service) answerNewRounds(ctx context.Context, d decisions) (err error) {
	for _, id := range slices.Sorted(maps.Keys(d.replies)) {
		q, _ := domain.First(d.open, func(q asked) bool { return q.ID == id })
		if last := d.replies[id]; !last.IsRefused && last.Round != q.round(s.cfg.Clock()) {
			failure := s.answerAgain(ctx, q)
			err = errors.Join(err, failure)
		}
	}
	return err
}

var theNode = domain.Actor{Via: "node"}

func (s *Service) answerAgain(ctx context.Context, q asked) error {
	r, err := s.countOrUnable(ctx, q)
	if err != nil {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		last, isDecided, err := decidedReply(tx, q.ID)
		if err != nil {
			return err
		}
		if !isDecided || last.IsRefused { // the head has stopped it during the count
			return nil
		}
		if err := s.cfg.Record(tx, theNode.Did(domain.SignReport, "answer "+q.ID+" of "+string(r.Round))); err != nil {
			return err
		}
		return putReply(tx, q.ID, r)
	})
}

// announce states even that nothing is decided, because that replaces a statement from before a restore.
func (s *Service) announce() error {
	d, err := s.decisions()
	if err != nil {
		return err
	}
	text, err := writeStatement(d.replies)
	if err != nil {
		return err
	}
	if bytes.Equal(text, s.cfg.Members.Announcements(broadcast.Answers).Notices[s.cfg.Balai]) {
		return nil
	}
	return s.cfg.Members.Announce(broadcast.Answers, text)
}
