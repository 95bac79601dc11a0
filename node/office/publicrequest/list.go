package publicrequest

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

func (s *Service) forStaff(r *record) (PublicRequest, error) {
	shown, err1 := r.shownToStaff()
	news, err2 := s.ownNews(r)
	alike, err3 := loadOf(r.tx, r.Network)
	return PublicRequest{
		Card:         r.Card,
		Number:       r.ID.Number(),
		AskersNumber: r.askersNumber(),
		State:        r.state(s.cfg.Now()),
		Said:         shown.Said,
		Added:        shown.Added,
		Replies:      shown.Replies,
		Confirmed:    r.ComesTo.Day != "" && r.ComesTo == r.Appointment,
		MayReply:     r.To == "" && !r.Recalled && !r.Unheard && (r.Case == "" && !r.Unnamed || news.Progress != (caseload.Progress{})),
		Alike:        max(alike-1, 0),
		Crowded:      r.Crowded,
	}, cmp.Or(err1, err2, err3)
}

// Get returns one request. The error is Forbidden or NotFound.
func (s *Service) Get(ctx context.Context, by domain.Actor, id ID) (out PublicRequest, err error) {
	err = s.cfg.ForReading().Read(ctx, by, access.AnswerRequests, "public request", func(tx *domain.GuardedTx) error {
		r, err := s.loadFor(tx, by, id)
		if err == nil {
			tx.Line.Why, tx.Line.Case = id.Number(), r.Case
			out, err = s.forStaff(r)
		}
		if err == nil && out.MayReply && !out.Complaint {
			out.Free, err = s.freeAppointments(tx, true)
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

// A Query asks for a page of requests. An empty field does not filter.
type Query struct {
	State   string // one of States
	Number  string // a part of any number that it has had, or a whole code
	Network string
	Cursor  string
	Limit   int // 0: 50
}

// PublicRequests is a page of the list.
type PublicRequests struct {
	Items  []PublicRequest  `json:"items"`
	Next   string           `json:"next,omitempty"`
	Counts map[string]int   `json:"counts" doc:"By state; a waiting request with an appointment counts in both"`
	WentTo domain.BalaiCode `json:"wentTo,omitempty" doc:"If a whole number finds nothing here: the balai to which that request was passed"`
}

// List returns a page: what is due first, and of the answered the newest.
func (s *Service) List(ctx context.Context, by domain.Actor, q Query) (out PublicRequests, err error) {
	var f domain.Checker
	f.OneOfOrEmpty("state", q.State, States...)
	err = s.cfg.ForReading().Read(ctx, by, access.AnswerRequests, "public requests", func(tx *domain.GuardedTx) error {
		all, err := allCards(tx)
		cards, counts := s.matches(tx, by, all, q)
		if len(counts) == 0 {
			out.WentTo = s.wentTo(all, q.Number)
		}
		page, bad := paging.Cut(cards, func(c storedCard) paging.Key { return c.sortKey(q.State) }, q.Cursor, cmp.Or(q.Limit, 50))
		out.Counts, out.Next = counts, page.Next
		for _, c := range page.Items {
			r, err := load(tx, c.ID)
			if err != nil {
				return err
			}
			one, err := s.forStaff(r)
			if err != nil {
				return err
			}
			out.Items = append(out.Items, one)
		}
		return cmp.Or(err, domain.JoinFieldErrors(f...), bad)
	})
	return stored.ZeroOnError(out, err)
}

// matches returns the requests that fit q.
func (s *Service) matches(
	tx *domain.GuardedTx, by domain.Actor, cards []storedCard, q Query,
) (fitting []storedCard, counts map[string]int) {
	counts = map[string]int{}
	now, codeHash := s.cfg.Now(), hexDigest(normalizeCode(q.Number))
	for _, c := range cards {
		named := q.Number == "" || s.hasNumber(c, q.Number) || c.CodeHash == codeHash
		if !named || q.Network != "" && q.Network != c.Network || c.Deleting || !s.mayRead(tx, by, c) {
			continue
		}
		states := []string{c.state(now)}
		if states[0] != Appointed && c.Appointment.Day >= domain.DayOf(now) {
			states = append(states, Appointed)
		}
		for _, state := range states {
			counts[state]++
		}
		if q.State == "" || slices.Contains(states, q.State) {
			fitting = append(fitting, c)
		}
	}
	return fitting, counts
}

// sortKey puts what one network sent in bulk behind all others that wait.
func (c storedCard) sortKey(view string) paging.Key {
	key := paging.By.First(c.Answered.IsZero()).Newest(c.Answered).First(!c.Crowded || c.From != "").Oldest(c.WaitsFrom)
	if view == Appointed {
		key = paging.By.Oldest(c.Appointment.In(time.UTC))
	}
	return key.Text(string(c.ID))
}

// Table returns the whole list without anything that an asker typed.
func (s *Service) Table(ctx context.Context, by domain.Actor, q Query, lang domain.Language) (paging.Table, error) {
	t := paging.New("permintaan", lang,
		"Nomor|Masuk|Jenis|Bidang|Keadaan|Janji|Dijawab|Hasil|Dari|Ke",
		"Number|Received|Kind|Field|State|Appointment|Answered|Outcome|From|To")
	moment := func(t time.Time) string {
		if t.IsZero() {
			return ""
		}
		return t.In(s.cfg.Zone).Format("2006-01-02 15:04")
	}
	word := func(code string) string {
		if lang == domain.English {
			return code
		}
		return indonesianCodes[code]
	}
	return paging.Fill(t, func(cursor string) (domain.Page[PublicRequest], error) {
		q.Cursor, q.Limit = cursor, 1000
		page, err := s.List(ctx, by, q)
		return domain.Page[PublicRequest]{Items: page.Items, Next: page.Next}, err
	}, func(r PublicRequest) []string {
		kind := "request"
		if r.Complaint {
			kind = "complaint"
		}
		return []string{
			r.Number, moment(r.At), word(kind), string(r.Bidang.OrDefault()), word(r.State),
			r.Appointment.Key(), moment(r.Answered), word(r.Outcome), string(r.From), string(r.To),
		}
	})
}

// indonesianCodes are for tables and for the first note of a case.
var indonesianCodes = map[string]string{
	"request": "permintaan", "complaint": "pengaduan",
	Waiting: "menunggu", Appointed: "janji", Passed: "diteruskan", Answered: "dijawab",
	Served: "dilayani", Referred: "dirujuk", Closed: "ditutup", Spam: "sampah", BecameCase: "menjadi kasus",
	"self": "diri sendiri", "family": "keluarga", "neighbour": "tetangga", "volunteer": "relawan desa",
	"child": "anak", "adult": "dewasa", "older": "lansia",
}
