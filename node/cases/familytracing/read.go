package familytracing

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
)

// A File is the tracing in one case. Each list has the newest first.
type File struct {
	Obstacle  string `json:"obstacle,omitempty" doc:"Why nothing can be asked or posted: secret, restricted, unwilling, unclassed, elsewhere, not open"`
	Unwilling bool   `json:"unwilling,omitempty" doc:"The person does not want to be looked for or found"`
	MayAct    bool   `json:"mayAct,omitempty" doc:"You may ask, post and decide"`
	MayClass  bool   `json:"-"` // the reader may give the case its category
	Left      int    `json:"left" doc:"Questions that this balai may still ask today"`
	Others    int    `json:"others" doc:"How many balai would be asked"`

	Keys  Keys    `json:"keys" doc:"What the case says, and a question would ask for"`
	Draft Posting `json:"draft" doc:"What the case says for a notice"`
	Phone string  `json:"phone,omitempty" doc:"Of this balai"`

	Questions []Question `json:"questions"`
	Notices   []Notice   `json:"notices"`
	Contacts  []Contact  `json:"contacts"`
}

// File returns the questions, notices and contacts of a case.
func (s *Service) File(ctx context.Context, by domain.Actor, id domain.CaseID) (File, error) {
	f := File{Others: len(s.others()), Phone: s.cfg.PhoneOf(s.cfg.Balai), Questions: []Question{}, Notices: []Notice{}, Contacts: []Contact{}}
	err := s.cfg.ReadCase(ctx, by, domain.ReadCase, "tracing", id, func(r *domain.GuardedTx, c domain.Case) error {
		p, err1 := domain.PersonFor(r, s.cfg.Authorizer, by, c)
		obstacle, err2 := obstacleToBegin(r, c)
		unwilling, err3 := isUnwilling(r, c)
		asked, err4 := countsOf(r, s.budgetDay())
		f.Obstacle, f.Unwilling, f.Left, f.Keys, f.Draft = obstacle, unwilling, DailyBudget-asked[s.cfg.Balai][0], keysOf(p), s.draftOf(c, p)
		f.MayAct, f.MayClass = r.May(Right, &c) == nil, r.May(domain.WriteCase, &c) == nil
		return cmp.Or(err1, err2, err3, err4, s.readMatters(r, id, &f))
	})
	return stored.ZeroOnError(f, err)
}

func (s *Service) readMatters(tx domain.Tx, id domain.CaseID, f *File) error {
	questions, err1 := tracingQuestionsTable.Rows(tx, id)
	notices, err2 := tracingNoticesTable.Rows(tx, id)
	contacts, err3 := tracingContactsTable.Rows(tx, id)
	for _, q := range questions {
		f.Questions = append(f.Questions, q.Question)
	}
	for _, n := range notices {
		n.Pairs = s.pairsOf(n, s.board())
		f.Notices = append(f.Notices, n.Notice)
	}
	for _, c := range contacts {
		f.Contacts = append(f.Contacts, c.Contact)
	}
	slices.SortStableFunc(f.Questions, func(a, b Question) int { return b.At.Compare(a.At) })
	slices.SortStableFunc(f.Notices, func(a, b Notice) int { return b.At.Compare(a.At) })
	slices.SortStableFunc(f.Contacts, func(a, b Contact) int { return b.Since.Compare(a.Since) })
	return cmp.Or(err1, err2, err3)
}

func (s *Service) draftOf(c domain.Case, p domain.Person) Posting {
	d := Posting{
		Traits:  Traits{Kind: Found, Sex: p.Value(domain.DetailSex), Month: c.Opened.In(s.cfg.Zone).Format(monthLayout)},
		Details: Details{Marks: p.Value(domain.DetailMarks), Place: p.Value(domain.DetailFound)},
	}
	if born, known := p.Born(); known {
		youngest, oldest := born.Age(s.cfg.Now())
		d.Age = bandOf((youngest + oldest) / 2)
	}
	return d
}

// A Query asks for a page of the board. What is empty does not narrow it.
type Query struct {
	Kind   string
	Sex    string
	Cursor string
	Limit  int // 0: all
}

// Board lists the notices of all balai, those of the latest month first.
func (s *Service) Board(ctx context.Context, by domain.Actor, q Query) (page domain.Page[Posted], err error) {
	var all []Posted
	for code, st := range s.board() {
		for _, slip := range st.Notices {
			if code != s.cfg.Balai {
				all = append(all, Posted{Slip: slip, Balai: code})
			}
		}
	}
	err = s.cfg.Read(ctx, by, domain.Find, "notices", func(r *domain.GuardedTx) error {
		var f domain.Checker
		f.OneOfOrEmpty("kind", q.Kind, Found, Sought)
		f.OneOfOrEmpty("sex", q.Sex, "L", "P")
		// Ours are read from the rows: the statement would show which of them is held back for a secret.
		ours, err := trackingRecords(r, func(m TrackingRecord) bool { return m.Slip != nil && m.Wants != WantsRenewal })
		for _, m := range ours {
			c, _, failed := r.Listed(domain.ReadCase, m.Case)
			all, err = append(all, Posted{*m.Slip, s.cfg.Balai, c.ID}), cmp.Or(err, failed)
		}
		return cmp.Or(err, domain.JoinFieldErrors(f...))
	})
	if err != nil {
		return page, err
	}
	all = slices.DeleteFunc(all, func(p Posted) bool { return cmp.Or(q.Kind, p.Kind) != p.Kind || cmp.Or(q.Sex, p.Sex) != p.Sex })
	return paging.Cut(all, func(p Posted) paging.Key { return paging.By.TextDown(p.Month).Text(string(p.Balai)).Text(p.ID) }, q.Cursor, q.Limit)
}
