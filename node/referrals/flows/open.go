package flows

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
	"serasi/replication/ledger"
)

// An Awaited is the next thing that must happen in an open handoff. Programs depend on these words.
type Awaited string

// What a handoff can wait for.
const (
	Delivery     Awaited = "delivery" // the offer has not reached the destination's node
	Reading      Awaited = "reading"  // nobody there has opened it
	Answer       Awaited = "answer"
	Reply        Awaited = "reply" // to the destination's question
	Place        Awaited = "place" // the person is on the waiting list
	Departure    Awaited = "departure"
	Handover     Awaited = "handover"
	Cancellation Awaited = "cancellation" // the destination must confirm it
	Start        Awaited = "start"        // of a service
	Outcome      Awaited = "outcome"      // of a service
	Closing      Awaited = "closing"      // the sender must confirm that outcome
)

var awaitedAt = map[ledger.Stage]Awaited{
	ledger.Offered: Answer, ledger.Asked: Reply, ledger.Waitlisted: Place, ledger.Accepted: Handover, ledger.Departed: Handover,
	ledger.Cancelling: Cancellation, ledger.InService: Outcome, ledger.OnHold: Outcome, ledger.Reported: Closing,
}

// WaitsFor returns what an open handoff waits for, and the balai that must do it.
func WaitsFor(h ledger.Handoff) (Awaited, domain.BalaiCode) {
	awaited := awaitedAt[h.Stage]
	isUntouched := h.Stage == ledger.Offered && h.Read == 0 && h.Answered == 0
	switch {
	case isUntouched && h.Delivered == 0:
		awaited = Delivery
	case isUntouched:
		awaited = Reading
	case h.Stage == ledger.Accepted && h.Kind == ledger.Referral:
		awaited = Start
	case h.Stage == ledger.Accepted && h.Residential:
		awaited = Departure
	}
	switch awaited {
	case Reply, Departure, Closing:
		return awaited, domain.BalaiCode(h.From)
	default:
		return awaited, domain.BalaiCode(h.To)
	}
}

// An Open is one open handoff between any two balai.
type Open struct {
	Kind     string           `json:"kind" enum:"transfer,referral"`
	From     domain.BalaiCode `json:"from"`
	To       domain.BalaiCode `json:"to"`
	Stage    string           `json:"stage"`
	Offered  time.Time        `json:"offered" doc:"To the minute"`
	Age      int64            `json:"age" doc:"Seconds since then"`
	Awaited  Awaited          `json:"awaited" doc:"delivery, reading, answer, reply, place, departure, handover, cancellation, start, outcome or closing"`
	WaitsFor domain.BalaiCode `json:"waitsFor" doc:"The balai that must do that"`
	IsSilent bool             `json:"silent,omitempty" doc:"The server of that balai does not answer"`
}

// KindName is the kind of a handoff as programs get it.
func KindName(kind ledger.HandoffKind) string {
	if kind == ledger.Transfer {
		return "transfer"
	}
	return "referral"
}

// Open lists the open handoffs between all balai, the oldest first. The error is Forbidden, or Invalid for the cursor or the limit.
func (s *Service) Open(ctx context.Context, by domain.Actor, cursor string, limit int) (domain.Page[Open], error) {
	if err := s.cfg.Authorize(ctx, by, access.WatchHandoffs, "handoffs", nil); err != nil {
		return domain.Page[Open]{}, err
	}
	limit, err := paging.Limit(limit)
	if err != nil {
		return domain.Page[Open]{}, err
	}
	all, err := s.cfg.Index.Open()
	if err != nil {
		return domain.Page[Open]{}, err
	}
	page, err := paging.CutCounted(all, oldestFirst, cursor, limit, func(ledger.Handoff) (bool, error) { return true, nil })
	if err != nil {
		return domain.Page[Open]{}, err
	}
	now, silent := s.cfg.Clock(), s.cfg.Silent()
	return paging.Map(page, func(h ledger.Handoff) (Open, error) {
		o := Open{Kind: KindName(h.Kind), From: domain.BalaiCode(h.From), To: domain.BalaiCode(h.To), Stage: h.Stage.String()}
		o.Offered = h.Offered.Time().UTC().Truncate(time.Minute)
		o.Age = int64(max(0, domain.Since(now, o.Offered)).Seconds())
		o.Awaited, o.WaitsFor = WaitsFor(h)
		_, o.IsSilent = silent[o.WaitsFor]
		return o, nil
	})
}

// oldestFirst hashes the id, because the key is part of the cursor.
func oldestFirst(h ledger.Handoff) paging.Key {
	digest := sha256.Sum256(h.ID[:])
	return paging.By.Least(h.Offered.Time().Truncate(time.Minute).Unix()).Text(hex.EncodeToString(digest[:8]))
}

// OpenTable is all pages of Open, for a download.
func (s *Service) OpenTable(ctx context.Context, by domain.Actor, lang domain.Language) (paging.Table, error) {
	t := paging.New("rujukan-terbuka", lang,
		"Jenis|Dari|Ke|Tahap|Dirujuk|Lama (jam)|Menunggu|Oleh|Server tidak menjawab",
		"Kind|From|To|Stage|Offered|Age (hours)|Waits for|By|Server does not answer")
	fetch := func(cursor string) (domain.Page[Open], error) { return s.Open(ctx, by, cursor, 0) }
	return paging.Fill(t, fetch, func(o Open) []string {
		offered := o.Offered.In(s.cfg.Zone).Format("2006-01-02 15:04 MST")
		return []string{
			o.Kind, string(o.From), string(o.To), o.Stage, offered, hours(o.Age), string(o.Awaited), string(o.WaitsFor),
			strconv.FormatBool(o.IsSilent),
		}
	})
}

func hours(seconds int64) string { return strconv.FormatInt((seconds+1800)/3600, 10) }
