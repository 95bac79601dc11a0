package staffapi

import (
	"log/slog"
	"net/http"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/platform/idempotency"
)

// Config is what the REST server needs. A feature gets its services from the node, not from here.
// All but Features, Log, Clock and MaxBody is required.
type Config struct {
	Features []Calls

	Access  Access
	Node    Node
	Imports *importexport.Service // lists as CSV
	Replays *idempotency.Book     // remembers the writes that name an Idempotency-Key
	Metrics http.Handler          // Prometheus text

	Version string           // of the program, for the OpenAPI document
	Log     *slog.Logger     // nil: discard
	Clock   func() time.Time // nil: time.Now
	MaxBody int64            // bytes of a JSON body; 0: 1 MiB. Documents have domain.MaxDocument

	UnitName string // what Indonesian messages call a centre: balai (or empty), or sentra

	Damaged func() int // counts the cases that a damaged database may lack; nil: none

	Majority func() health.MajorityNotice // nil: there always is one
	Zone     string                       // of the balai: WIB, WITA or WIT
}

// Calls are the calls of one feature. A function such as OutreachCalls makes them.
type Calls func(*API)

const defaultMaxBody = 1 << 20

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return domain.Lacking("api", map[string]bool{
		"Access":  c.Access == nil,
		"Node":    c.Node == nil,
		"Imports": c.Imports == nil,
		"Replays": c.Replays == nil,
		"Metrics": c.Metrics == nil,
		"Version": c.Version == "",
		"MaxBody": c.MaxBody < 0,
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
