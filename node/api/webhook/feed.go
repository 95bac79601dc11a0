package webhook

import (
	"cmp"
	"context"
	"net/http"
	"strconv"
	"strings"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// typePrefix and the kind of news are the type of an event.
const typePrefix = "id.serasi.referral."

// An Event is a CloudEvent. It is the same in the feed and in each try of a webhook.
type Event struct {
	SpecVersion string    `json:"specversion" enum:"1.0"`
	ID          string    `json:"id" doc:"An event may come twice, and has the same id then"`
	Source      string    `json:"source" doc:"urn:serasi:balai:SRK"`
	Type        string    `json:"type" doc:"id.serasi.referral. and then received, message, accepted, declined, served, referred, left or withdrawn. Ignore other types"`
	Time        time.Time `json:"time" doc:"When the balai's server noticed that you may know it"`
	Subject     string    `json:"subject" doc:"Id of the referral"`
	ContentType string    `json:"datacontenttype" enum:"application/json"`
	Data        EventData `json:"data"`
}

// EventData has ids and a state, and nothing about a person.
type EventData struct {
	Referral string `json:"referral"`
	Balai    string `json:"balai"`
	State    string `json:"state,omitempty" doc:"What the referral has reached; a message has none. Read the referral for how it stands now"`
}

func (s *Service) cloudEvent(e eventRow) Event {
	data := EventData{Referral: string(e.Referral), Balai: string(s.cfg.Balai)}
	if e.Kind != partnerintake.NewMessage {
		data.State = e.Kind
	}
	return Event{"1.0", e.ID, "urn:serasi:balai:" + data.Balai, typePrefix + e.Kind, e.At, data.Referral, "application/json", data}
}

// Events are a page of the feed.
type Events struct {
	Items []Event `json:"items" doc:"Oldest first"`
	Next  string  `json:"next" doc:"Keep it, and give it as after: now if there are more, else later. It does not expire"`
	More  bool    `json:"more"`
}

var errAfter = domain.JoinFieldErrors(domain.FieldError{Field: "after", Words: "is not one that a page before gave"})

// Feed returns the events behind a cursor whose news the program can still read. The error is Invalid, or
// Unavailable just after a start.
func (s *Service) Feed(ctx context.Context, a partnerintake.Agent, after string, limit int) (Events, error) {
	place, err := paging.KeyIn(after)
	if err != nil || strings.Trim(string(place), "0123456789abcdef") != "" {
		return Events{}, errAfter
	}
	if limit, err = paging.Limit(limit); err != nil {
		return Events{}, err
	}
	page := Events{Items: []Event{}, Next: after}
	err = s.cfg.Desk.TellNews(ctx, a, func(tx domain.Tx) (told []partnerintake.News, err error) {
		err = eachEvent(tx, a.Partner.Code, string(place), func(e eventRow) (bool, error) {
			switch n, stands, err := s.newsOf(tx, e); {
			case err != nil:
				return false, err
			case !stands: // should it stand again before the next look, it needs a new place
				s.passedOver.Store(e.key(), true)
			case len(told) == limit:
				page.More = true
			default:
				told, page.Items, page.Next = append(told, n), append(page.Items, s.cloudEvent(e)), paging.Key(e.Place).Cursor()
			}
			return !page.More, nil
		})
		return told, err
	})
	return stored.ZeroOnError(page, err)
}

// API returns the feed, to be joined to the API at /partner/v1.
func (s *Service) API() apigateway.API {
	return apigateway.API{Path: "/partner/v1", Routes: []apigateway.Route{{
		Method: http.MethodGet, Path: "/events", Scope: partnerapp.Changes, Serve: s.serveFeed,
		Name: "listEvents", Summary: "What has changed about your referrals: the events that a webhook gets", Out: Events{},
		Example: apigateway.Example{Path: "/events?limit=1"}, // events of the same second have no fixed order; more tells of a second one
		Query: []apigateway.Param{
			{Name: "after", Doc: "The field next of the page before; without it, from the beginning"},
			{Name: "limit", Doc: "1 to 100; without it 50"},
		},
	}}}
}

func (s *Service) serveFeed(c *apigateway.Call) (apigateway.Response, error) {
	query := c.URL.Query()
	limit, err := strconv.Atoi(cmp.Or(query.Get("limit"), "0"))
	if err != nil {
		limit = -1 // which Feed refuses
	}
	s.catchUp(c.Context())
	page, err := s.Feed(c.Context(), c.Caller.Agent, query.Get("after"), limit)
	for _, e := range page.Items {
		c.Told(e.Data.State != "" && e.Data.State != string(partnerintake.Received) && e.Data.State != string(partnerintake.Withdrawn))
	}
	return apigateway.Response{Body: page}, err
}
