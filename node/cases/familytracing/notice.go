package familytracing

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Posting is a notice as it is written. Only its traits are shown to other balai.
type Posting struct {
	Traits
	Details
	Phone string `json:"phone,omitempty" doc:"At which you can be called once you say maybe to another notice; without one, that of the balai"`
}

// A Notice is one of this balai.
type Notice struct {
	ID string `json:"id"`
	Posting
	At     time.Time     `json:"at"`
	By     domain.UserID `json:"by"`
	Until  domain.Day    `json:"until" doc:"The last day on which it is up"`
	Ended  domain.Day    `json:"ended,omitempty"`
	Paused bool          `json:"paused,omitempty" doc:"The node was restored since: it is down until somebody posts it again"`
	Pairs  []Posted      `json:"pairs,omitempty" doc:"Notices of other balai that fit and that nobody has judged, the nearest first"`
}

type noticeRow struct {
	Notice
	Passed []string `json:"passed,omitempty"` // notices of other balai that were judged, as passedAs names them
}

var tracingNoticesTable = stored.Table[noticeRow]{Name: table.TracingNotices}

// passedAs has the balai, because each chooses its ids itself and could take that of another's notice.
func passedAs(of domain.BalaiCode, notice string) string { return string(of) + "/" + notice }

// Post puts up a notice. A case has one of each kind: if that is up already, it is changed and stays for NoticeDays more.
//
// The error is Invalid, Conflict if nothing may leave the case, and TooMany if this balai has too many up.
func (s *Service) Post(ctx context.Context, by domain.Actor, id domain.CaseID, p Posting) (Notice, error) {
	var n noticeRow
	p.Phone = s.colleague(by, p.Phone).Phone
	err := s.cfg.WriteCase(ctx, by, Right, "post a notice", id, func(r *domain.GuardedTx, c domain.Case) error {
		if err := cmp.Or(refusal(obstacleToBegin(r, c)), domain.JoinFieldErrors(p.check(s.cfg.Now())...)); err != nil {
			return err
		}
		up, err := trackingRecords(r, func(m TrackingRecord) bool { return m.Slip != nil })
		if err != nil {
			return err
		}
		was, again := domain.First(up, func(m TrackingRecord) bool { return m.Case == id && m.Slip.Kind == p.Kind })
		if !again && len(up) >= maxNotices {
			return domain.TooMany.Because("this balai has %d notices up; take one down first", maxNotices)
		}
		m, err1 := s.newMatter(r, aNotice, cmp.Or(was.ID, s.cfg.NewID()), id, NoticeDays)
		_, err2 := tracingNoticesTable.Get(r, id, m.ID, &n)
		m.Slip, n.Notice = &Slip{m.ID, p.Traits, m.Until}, Notice{ID: m.ID, Posting: p, At: m.Since, By: by.User, Until: m.Until}
		if err := cmp.Or(err1, err2); err != nil {
			return err
		}
		return s.saveNotice(r, m, n)
	})
	if err != nil {
		return Notice{}, err
	}
	n.Pairs = s.pairsOf(n, s.board())
	return n.Notice, nil
}

func (p Posting) check(now time.Time) []domain.FieldError {
	f := p.Traits.check()
	if len(f) == 0 && !slices.Contains(Provinces(), p.Province) {
		f.Addf("province", "is not a province")
	}
	if len(f) == 0 && p.Month > now.Format(monthLayout) {
		f.Addf("month", "is in the future")
	}
	return slices.Concat(f, p.Details.check(), Colleague{Phone: p.Phone}.check())
}

// saveNotice also says whether somebody has pairs to read.
func (s *Service) saveNotice(tx domain.Tx, m TrackingRecord, n noticeRow) error {
	s.want(&m, s.wantOf(n, s.board()))
	if err := tracingNoticesTable.Put(tx, m.Case, m.ID, n); err != nil {
		return err
	}
	return m.put(tx)
}

func (s *Service) wantOf(n noticeRow, stated board) string {
	switch {
	case n.Paused:
		return WantsRenewal
	case len(s.pairsOf(n, stated)) > 0:
		return WantsReading
	}
	return ""
}

func (s *Service) pairsOf(n noticeRow, stated board) (pairs []Posted) {
	if n.Ended != "" || n.Paused {
		return nil
	}
	for code, st := range stated {
		for _, slip := range st.Notices {
			if code != s.cfg.Balai && n.fits(slip.Traits) && !slices.Contains(n.Passed, passedAs(code, slip.ID)) {
				pairs = append(pairs, Posted{Slip: slip, Balai: code})
			}
		}
	}
	slices.SortFunc(pairs, func(a, b Posted) int {
		return cmp.Or(n.distance(a.Traits)-n.distance(b.Traits), cmp.Compare(b.Month, a.Month), cmp.Compare(a.ID, b.ID))
	})
	return pairs
}

// A Judgement is what somebody makes of a notice of another balai, beside one of their own.
type Judgement struct {
	Balai  domain.BalaiCode `json:"balai"`
	Notice string           `json:"notice" doc:"Its id"`
	Maybe  bool             `json:"maybe,omitempty" doc:"It may be the same person: that balai is told who you are, and gets marks and place once it agrees too. Else it is shown no more"`
}

// Judge says of a notice of another balai whether it may be about the same person as one of this case.
// It need not be one that the program has paired.
//
// The error is NotFound, Invalid, and Conflict if either notice is down or nothing may leave the case.
func (s *Service) Judge(ctx context.Context, by domain.Actor, id domain.CaseID, notice string, j Judgement) error {
	theirs, up := domain.First(s.board()[j.Balai].Notices, func(n Slip) bool { return n.ID == j.Notice })
	return s.cfg.WriteCase(ctx, by, Right, "judge a notice", id, func(r *domain.GuardedTx, c domain.Case) error {
		var n noticeRow
		m, err1 := trackingRecordOf(r, notice)
		found, err2 := tracingNoticesTable.Get(r, id, notice, &n)
		switch err := cmp.Or(err1, err2); {
		case err != nil || !found:
			return cmp.Or(err, errNoTrackingRecord)
		case n.Ended != "" || n.Paused || !up:
			return domain.Conflict.Because("one of the two notices is not up any more")
		case j.Balai == s.cfg.Balai || theirs.Kind == n.Kind:
			return domain.JoinFieldErrors(domain.FieldError{Field: "notice", Words: "must be of another balai, and found if yours is sought"})
		}
		if judged := passedAs(j.Balai, j.Notice); !slices.Contains(n.Passed, judged) {
			n.Passed = append(n.Passed, judged)
		}
		if err := s.saveNotice(r, m, n); err != nil || !j.Maybe {
			return err
		}
		if err := refusal(obstacleOf(r, c)); err != nil {
			return err
		}
		link, contact, err := s.contactBetween(r, id, j.Balai, notice, j.Notice)
		if err != nil || contact.Agreed {
			return err
		}
		contact.Slip, contact.Here = &theirs, n.Kind == Found
		return s.agree(r, link, &contact, by.User, s.colleague(by, n.Phone), n.Details)
	})
}
