package api

import (
	"log/slog"
	"net/http"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/counter"
	"serasi/node/directory"
	"serasi/node/district"
	"serasi/node/exchange"
	"serasi/node/letter"
	"serasi/node/once"
	"serasi/node/partner"
	"serasi/node/programme"
	"serasi/node/report"
	asking "serasi/node/request"
	"serasi/node/training"
	"serasi/node/waits"
	"serasi/node/workshop"
)

// Config is what an API needs. All but Rooms, Log, Clock and MaxBody is required.
type Config struct {
	Cases     *caseload.Cases
	Forms     *caseload.Forms
	Counter   *counter.Service
	Care      *caseload.Care
	Workshop  *workshop.Service
	Handoffs  referral.Service
	Directory *directory.Directory
	Partners  *partner.Register
	District  *district.Register
	Letters   *letter.Service
	Reports   *report.Service
	Requests  *asking.Service
	Imports   *exchange.Service
	Proposals *programme.Service
	Access    Access
	People    *access.Privacy
	Logins    *access.Sessions
	Privacy   *access.Privacy
	Ledger    Ledger
	Members   Members
	Own       Own
	Node      Node
	Trail     Trail
	Waits     *waits.Index
	Training  *training.Mode
	Replays   *once.Book   // remembers the writes that name an Idempotency-Key
	Metrics   http.Handler // Prometheus text

	Rooms []Calls // of the rooms that are not named above

	Version string           // of the program, for the OpenAPI document
	Log     *slog.Logger     // nil: discard
	Clock   func() time.Time // nil: time.Now
	MaxBody int64            // bytes of a JSON body; 0: 1 MiB. Documents have casework.MaxDocument
}

// Calls are the calls of one room. A function such as OutreachCalls makes them.
type Calls func(*API)

const defaultMaxBody = 1 << 20

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return casework.Lacking("api", map[string]bool{
		"Counter": c.Counter == nil,
		"Cases":   c.Cases == nil, "Forms": c.Forms == nil, "Care": c.Care == nil, "Workshop": c.Workshop == nil,
		"Handoffs":  c.Handoffs == nil,
		"Directory": c.Directory == nil, "Partners": c.Partners == nil, "District": c.District == nil, "Letters": c.Letters == nil,
		"Imports": c.Imports == nil, "Access": c.Access == nil, "People": c.People == nil, "Logins": c.Logins == nil,
		"Proposals": c.Proposals == nil,
		"Privacy":   c.Privacy == nil, "Ledger": c.Ledger == nil, "Members": c.Members == nil, "Own": c.Own == nil,
		"Requests": c.Requests == nil,
		"Node":     c.Node == nil, "Trail": c.Trail == nil, "Waits": c.Waits == nil, "Replays": c.Replays == nil,
		"Metrics": c.Metrics == nil, "Reports": c.Reports == nil, "Version": c.Version == "", "MaxBody": c.MaxBody < 0,
	})
}

func (c Config) withDefaults() Config {
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.Clock == nil {
		c.Clock = time.Now
	}
	if c.MaxBody == 0 {
		c.MaxBody = defaultMaxBody
	}
	return c
}
