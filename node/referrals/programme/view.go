package programme

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
)

// A Proposal is a proposal as one reader may see it. Its state follows from its People alone.
type Proposal struct {
	ID        string           `json:"id" doc:"Also that of its letter"`
	Programme string           `json:"programme"`
	Partner   domain.BalaiCode `json:"partner"`
	Office    string           `json:"office"`
	State     string           `json:"state" doc:"draft, sent, overdue or done"`
	Secret    bool             `json:"secret,omitempty"`
	At        time.Time        `json:"at"`
	Due       domain.Day       `json:"due,omitempty"`
	Letter    *letter.Card     `json:"letter,omitempty"`
	People    []Nominee        `json:"people" doc:"Only those whose case you may read"`
	Printable bool             `json:"printable,omitempty" doc:"You may print its list of names"`
	Version   uint64           `json:"version"`
}

// A Nominee is one person of a Proposal.
type Nominee struct {
	Case     domain.CaseID `json:"case"`
	Number   string        `json:"number"`
	Name     string        `json:"name"`
	State    string        `json:"state" doc:"draft, sent, granted, refused, withdrawn or left out"`
	NoNIK    bool          `json:"noNik,omitempty"`
	Basis    domain.Basis  `json:"basis"`
	BasisWhy string        `json:"basisWhy,omitempty"`
	Obstacle string        `json:"obstacle,omitempty" doc:"Why the person must not be named to the office now"`
	Answered domain.Day    `json:"answered,omitempty"`
	Source   string        `json:"source,omitempty" doc:"Of the answer"`
}

// Count returns how many people are in one of some states.
func (p Proposal) Count(states ...string) (n int) {
	for _, person := range p.People {
		if slices.Contains(states, person.State) {
			n++
		}
	}
	return n
}

func (s *Service) view(tx *domain.GuardedTx, by domain.Actor, b Batch) (Proposal, error) {
	p := Proposal{
		ID:        b.ID,
		Programme: b.Programme,
		Partner:   b.Partner,
		Office:    b.Office,
		State:     b.State,
		Secret:    b.Secret,
		At:        b.At,
		Due:       b.Due,
		People:    []Nominee{},
		Version:   b.Version,
	}
	members, err := b.members(tx, domain.ReadCase)
	if err != nil || b.Secret && len(members) == 0 {
		return p, err
	}
	for _, m := range members {
		nominee, err := s.nominee(tx, by, b, m)
		if err != nil {
			return p, err
		}
		p.People = append(p.People, nominee)
	}
	if b.State == Sent && p.Count(Sent) == 0 {
		p.State = Done
	} else if b.State == Sent && b.Due < s.cfg.Today() {
		p.State = Overdue
	}
	var filed letter.Filing
	if found, err := filingsTable.Get(tx, domain.NodeOwner, b.ID, &filed); err != nil || !found {
		return p, err
	}
	p.Letter = &letter.Card{Filing: filed, To: letter.NotTold}
	if tx.Admit(domain.Find, b.ID, nil, nil) == nil { // the letter names nobody, and has a key of its own
		*p.Letter, err = s.cfg.Letters.CardFor(tx, by, filed)
	}
	return p, err
}

func (s *Service) nominee(tx domain.Tx, by domain.Actor, b Batch, m member) (Nominee, error) {
	person, personErr := domain.PersonFor(tx, s.cfg.Authorizer, by, m.c)
	state, answer, err := m.Standing(tx)
	n := Nominee{
		Case:     m.Case,
		Number:   m.c.Number,
		Name:     person.Name(),
		State:    state,
		NoNIK:    person.Value(domain.DetailNIK) == "",
		Basis:    m.Basis,
		BasisWhy: m.BasisWhy,
		Answered: answer.Day,
		Source:   answer.Source,
	}
	if err == nil && state == m.State && state != Withdrawn {
		_, n.Obstacle, err = s.release(tx, b, m.Nomination)
	}
	return n, errors.Join(personErr, err)
}

// Get returns one proposal. The error is NotFound or Forbidden.
func (s *Service) Get(ctx context.Context, by domain.Actor, id string) (p Proposal, err error) {
	err = s.cfg.Read(ctx, by, domain.Find, ofProposal, func(tx *domain.GuardedTx) error {
		b, _, err := load(tx, id)
		if err == nil {
			p, err = s.view(tx, by, b)
		}
		if err == nil {
			p.Printable, err = s.printable(tx, b, p.Letter)
		}
		return err
	})
	return stored.ZeroOnError(p, err)
}

// A Query asks for a page of proposals. Empty fields do not filter.
type Query struct {
	State     string
	Programme string
	Case      domain.CaseID
	Cursor    string
	Limit     int // 0: all
}

// A ProposalList is a page of proposals: the overdue ones first, then the newest.
type ProposalList struct {
	Items  []Proposal     `json:"items"`
	Next   string         `json:"next,omitempty"`
	Counts map[string]int `json:"counts" doc:"By state, whichever state was asked for"`
	Total  int            `json:"total,omitempty" doc:"How many all pages have together"`
}

// List returns the proposals with somebody whose case by may read.
func (s *Service) List(ctx context.Context, by domain.Actor, q Query) (ProposalList, error) {
	out := ProposalList{Counts: map[string]int{}}
	var f domain.Checker
	f.OneOfOrEmpty("state", q.State, States...)
	err := s.cfg.Read(ctx, by, domain.Find, ofProposal, func(tx *domain.GuardedTx) error {
		all, err := ProposalsTable.Rows(tx, domain.NodeOwner)
		for _, b := range all {
			if q.Programme != "" && b.Programme != q.Programme {
				continue
			}
			b.Cases = slices.DeleteFunc(b.Cases, func(id domain.CaseID) bool { return q.Case != "" && id != q.Case })
			p, err := s.view(tx, by, b)
			if err != nil {
				return err
			}
			if len(p.People) == 0 {
				continue
			}
			if out.Counts[p.State]++; q.State == "" || q.State == p.State {
				out.Items = append(out.Items, p)
			}
		}
		return err
	})
	rank := map[string]int64{Overdue: -2, Draft: -1, Done: 1}
	key := func(p Proposal) paging.Key { return paging.By.Least(rank[p.State]).Newest(p.At).Text(p.ID) }
	page, bad := paging.Cut(out.Items, key, q.Cursor, q.Limit)
	if err := cmp.Or(err, domain.JoinFieldErrors(f...), bad); err != nil {
		return ProposalList{}, err
	}
	out.Items, out.Next, out.Total = page.Items, page.Next, page.Total
	return out, nil
}

var stateNames = map[string]domain.Label{
	Draft:     {ID: "Menunggu tanda tangan", EN: "Waits for the signature"},
	Sent:      {ID: "Menunggu jawaban", EN: "Waits for an answer"},
	Overdue:   {ID: "Lewat batas", EN: "Overdue"},
	Done:      {ID: "Selesai", EN: "Done"},
	Granted:   {ID: "Diterima", EN: "Granted"},
	Refused:   {ID: "Ditolak", EN: "Refused"},
	Withdrawn: {ID: "Ditarik", EN: "Withdrawn"},
	LeftOut:   {ID: "Tidak ikut dikirim", EN: "Left out"},
}

// StateName returns what people call a state.
func StateName(state string, l domain.Language) string { return stateNames[state].In(l) }

// Table is the whole list with a row for each person, by case number.
func (s *Service) Table(ctx context.Context, by domain.Actor, q Query, l domain.Language) (paging.Table, error) {
	q.Cursor, q.Limit = "", 0
	list, err := s.List(ctx, by, q)
	t := paging.New("usulan", l,
		"Nomor kasus|Program|Instansi|Surat|Batas jawaban|Keadaan|Dijawab",
		"Case number|Programme|Office|Letter|Answer due|State|Answered")
	for _, p := range list.Items {
		number := cmp.Or(p.Letter, &letter.Card{}).Number
		for _, n := range p.People {
			t.Rows = append(t.Rows, []string{
				n.Number, Title(p.Programme), p.Office, number, string(p.Due), StateName(n.State, l), string(n.Answered),
			})
		}
	}
	return t, err
}
