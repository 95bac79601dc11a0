// Package inbox merges the lists of several features into one inbox and one list of what was sent to other balai
// and to partners.
//
// It stores nothing and decides nothing. Each feature says what the reader may see and records the read,
// and package tasklist says what comes first.
package inbox

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

// The boxes.
const (
	In        = "in"
	Out       = "out"
	Questions = "questions" // the part of In that asks for a place without a name
)

// The channels by which something comes or goes.
const (
	Home       = "home"
	Partner    = "partner"
	Balai      = "balai"
	Complaints = "complaint"
	Prepared   = "prepared" // it has not left yet
)

// Channels are those of each box, in the order of the pages.
var Channels = map[string][]string{In: {Home, Partner, Balai, Complaints}, Out: {Prepared, Balai, Partner}, Questions: {Balai}}

// The views of a box. All but the last are also the states of an Item.
const (
	Waiting = "waiting"
	Ongoing = "ongoing" // it came in, and the next step is somebody else's or has its day
	Ended   = "ended"
	All     = "all"
)

// An Item is one thing in a box. The Kind of its task is the next step here, if there is one.
type Item struct {
	todo.TaskItem
	Type    string        `json:"type" doc:"request, complaint, referral, handoff, question, letter or prepared"`
	ID      string        `json:"id,omitempty" doc:"For the calls of its type; a complaint from the public page is a request"`
	Channel string        `json:"door"`
	State   string        `json:"state" doc:"waiting, ongoing or ended"`
	Status  string        `json:"status,omitempty" doc:"The state or stage that the calls of its type give; died for an open handoff whose person has died"`
	Party   string        `json:"party,omitempty" doc:"The partner, the place of a request, or who prepared it"`
	Way     string        `json:"way,omitempty" doc:"By which a complaint came"`
	Topic   string        `json:"topic,omitempty" doc:"Of a complaint"`
	Sex     string        `json:"sex,omitempty"`
	Group   string        `json:"group,omitempty" doc:"Of a collective handoff"`
	Staff   domain.UserID `json:"staff,omitempty" doc:"Who sees to a handoff"`
	Notes   []string      `json:"notes,omitempty" doc:"Of a handoff: trouble, pending, unreconciled; died, if it has ended"`

	Undelivered bool      `json:"-"` // an offer that the other balai does not know of yet
	Askers      string    `json:"askersNumber,omitempty" doc:"The number that the asker was given, if another balai gave it"`
	Closed      time.Time `json:"closed,omitzero" doc:"When it was answered or ended"`
	behind      bool      // one network sent it in bulk
	matches     bool      // its feature found it by a number or a code
}

// A Query asks for a page of a box. A filter of one channel leaves the other channels as they are.
type Query struct {
	Box     string // "": In
	Channel string `json:"Door"` // "": all
	View    string // "": Waiting, or All with a Text or a Status
	Text    string // a part of a name or of a number, or the code of a request
	Status  string // as the list of Channel takes it

	Network string           // of requests
	Partner domain.BalaiCode // of referrals and letters
	Other   domain.BalaiCode // of handoffs, as are the next four: see referral.HandoffQuery
	Staff   domain.UserID
	Group   string
	Late    bool
	Within  int

	Cursor string
	Limit  int // 1 to 100; 0: 50
}

// Items are a page of a box.
type Items struct {
	Items     []Item           `json:"items"`
	Next      string           `json:"next,omitempty" doc:"Cursor of the next page"`
	Counts    map[string]int   `json:"counts" doc:"Of this view, for each door that you may look at"`
	Emergency int              `json:"emergency,omitempty" doc:"How many on all pages need help within 24 hours"`
	WentTo    domain.BalaiCode `json:"wentTo,omitempty" doc:"If the text is the number of a request that was passed on: the balai that has it"`
	Partial   bool             `json:"partial,omitempty" doc:"The scopes of your token leave a door out"`
	Total     int              `json:"total,omitempty" doc:"How many all pages have together"`
}

// Services have the lists. All are required.
type Services struct {
	Requests  *publicrequest.Service
	District  *partnerintake.StaffService
	Registers *registers.Service
	Directory *directory.Directory
	Partners  *partner.Register
	Handoffs  referral.Service
	TaskIndex *tasklist.Index
}

// A reading is one look at a box.
type reading struct {
	Services
	Query
	by     domain.Actor
	now    time.Time // in the zone of the balai
	wentTo domain.BalaiCode
}

// A source is the list of one feature.
type source struct {
	box, channel string
	rights       []domain.Action // one of them opens it
	read         func(*reading, context.Context) ([]Item, error)
}

var sources = []source{
	{In, Home, []domain.Action{access.AnswerRequests}, (*reading).requests},
	{In, Partner, []domain.Action{access.AnswerRequests}, (*reading).referrals},
	{In, Balai, []domain.Action{domain.PrepareAnswer}, (*reading).handoffs},
	{In, Balai, []domain.Action{domain.PrepareAnswer}, (*reading).questions},
	{In, Complaints, []domain.Action{domain.ReadReport}, (*reading).complaints},
	{Out, Prepared, []domain.Action{domain.PrepareAnswer}, (*reading).prepared},
	{Out, Balai, []domain.Action{domain.PrepareAnswer}, (*reading).handoffs},
	{Out, Partner, []domain.Action{domain.Find, domain.SetUp}, (*reading).letters},
	{Questions, Balai, []domain.Action{domain.PrepareAnswer}, (*reading).questions},
}

// Filled returns q with the values that its empty fields stand for.
func (q Query) Filled() Query {
	q.Box = cmp.Or(q.Box, In)
	if q.View == "" && (q.Text+q.Status != "" || q.Box == Questions) {
		q.View = All
	}
	q.View = cmp.Or(q.View, Waiting)
	return q
}

func (q Query) check() error {
	var f domain.Checker
	f.OneOfOrEmpty("box", q.Box, In, Out, Questions)
	f.OneOfOrEmpty("door", q.Channel, Channels[q.Box]...)
	f.OneOfOrEmpty("view", q.View, Waiting, Ongoing, Ended, All)
	f.Text("text", q.Text, domain.MaxValue)
	if q.Status != "" && q.Channel == "" {
		f.Addf("door", "is missing")
	}
	return domain.JoinFieldErrors(f...)
}

// List returns a page of a box: what is urgent first, then by deadline, and of what has ended the newest.
//
// The error is Invalid, or Forbidden if by may look at none of the channels asked for.
func (services Services) List(ctx context.Context, by domain.Actor, q Query) (Items, error) {
	q = q.Filled()
	limit, err := paging.Limit(q.Limit)
	if err = cmp.Or(q.check(), err); err != nil {
		return Items{}, err
	}
	r, out := &reading{Services: services, Query: q, by: by, now: services.TaskIndex.Now()}, Items{Counts: map[string]int{}}
	all, err := r.gather(ctx, &out)
	if err != nil {
		return Items{}, err
	}
	var shown []Item
	for _, it := range all {
		if q.View != All && it.State != q.View || !it.isFoundBy(q.Text) {
			continue
		}
		if out.Counts[it.Channel]++; q.Channel == "" || it.Channel == q.Channel {
			shown = append(shown, it)
			if it.Urgency == domain.Within24h {
				out.Emergency++
			}
		}
	}
	page, err := paging.Cut(shown, Item.sortKey, q.Cursor, limit)
	out.Items, out.Next, out.WentTo = page.Items, page.Next, r.wentTo
	out.Total = page.Total
	return out, err
}

// gather reads each list of the box that the reader may look at, and notes its channel in out.
func (r *reading) gather(ctx context.Context, out *Items) (all []Item, err error) {
	list := slices.DeleteFunc(slices.Clone(sources), func(s source) bool { return s.box != r.Box })
	closed := func(s source) bool {
		return !slices.ContainsFunc(s.rights, func(act domain.Action) bool { return access.Authorizer{}.Ever(r.by, act) })
	}
	if slices.ContainsFunc(list, func(s source) bool { return !closed(s) }) { // else a feature refuses, and records that
		list = slices.DeleteFunc(list, func(s source) bool { return closed(s) && s.channel != r.Channel })
	}
	var refused error
	for _, s := range list {
		items, err := s.read(r, ctx)
		if errors.Is(err, domain.Forbidden) && r.by.Token != "" && s.channel != r.Channel {
			refused, out.Partial = err, true
			continue
		}
		if err != nil {
			return nil, err
		}
		all, out.Counts[s.channel] = append(all, items...), 0
	}
	if len(out.Counts) == 0 {
		return nil, refused
	}
	return r.withSecret(ctx, all, out.Counts)
}

// withSecret tells whoever gives grants what the page of the day tells them: that something secret
// waits, and how urgent it is. Otherwise nobody might answer it.
func (r *reading) withSecret(ctx context.Context, all []Item, channels map[string]int) ([]Item, error) {
	if r.Box != In {
		return all, nil
	}
	secret, err := r.TaskIndex.AwaitingGrant(ctx, r.by)
	_, seesPartners := channels[Partner]
	for _, e := range secret {
		if i := slices.IndexFunc(all, func(it Item) bool { return it.Secret && it.Handoff == e.Handoff }); e.Handoff != "" && i >= 0 {
			all[i].Urgency = e.Urgency
		} else if e.Handoff == "" && seesPartners && r.Partner == "" && r.statusAt(Partner) == "" {
			all = append(all, Item{TaskItem: e, Type: "referral", Channel: Partner, State: Waiting})
		}
	}
	return all, err
}

// statusAt is the filter of the list behind a channel.
func (r *reading) statusAt(channel string) string {
	if r.Channel != channel {
		return ""
	}
	return r.Status
}

func (it Item) isFoundBy(text string) bool {
	fold := func(s string) string { return strings.ReplaceAll(caseload.FoldNumber(s), ".", "") }
	return text == "" || it.matches || slices.ContainsFunc([]string{it.Name, it.Number, it.Party}, func(s string) bool {
		return s != "" && strings.Contains(fold(s), fold(text))
	})
}

// sortKey keeps a flood from one network behind all else that waits.
func (it Item) sortKey() paging.Key {
	if it.State == Ended {
		return paging.By.First(false).Newest(cmp.Or(it.Closed, it.Since)).Text(it.ID)
	}
	return paging.By.First(true).First(it.State == Waiting).First(!it.behind).Text(tasklist.Place(it.TaskItem)).Text(it.ID)
}
