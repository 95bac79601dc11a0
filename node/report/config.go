package report

import (
	"io"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/follow"
	"serasi/node/casework/referral"
)

// Spread writes worksheets as a file: format is csv or xlsx.
type Spread func(w io.Writer, format string, sheets []Worksheet) error

// Config is what a Service needs. All but Tell is required.
type Config struct {
	casework.Guard
	Spread Spread
	Clock  func() time.Time
	Balai  casework.BalaiCode
	Zone   *time.Location // of the balai: where its months begin

	// Calendar returns the working days and deadlines of the balai.
	Calendar func(casework.Tx) (care.Calendar, error)
	// Tell gives a notice to these accounts. nil: nobody is told.
	Tell func(tx casework.Tx, n access.Notice, to ...casework.UserID) error
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return casework.Lacking("report", map[string]bool{
		"Store":    c.Store == nil,
		"Gate":     c.Gate == nil,
		"Trail":    c.Trail == nil,
		"Spread":   c.Spread == nil,
		"Clock":    c.Clock == nil,
		"Zone":     c.Zone == nil,
		"Calendar": c.Calendar == nil,
		"Balai":    !casework.IsBalai(c.Balai),
	})
}

// Service holds the use cases on reports. All methods may be called concurrently.
type Service struct {
	cfg      Config
	memory   *memory
	handoffs follow.Extracts[referral.Handoff, handoffFacts]
}

// New returns the use cases.
func New(c Config) (*Service, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	svc := &Service{cfg: c}
	svc.memory = svc.newMemory()
	return svc, nil
}

func (svc *Service) now() time.Time { return svc.cfg.Clock().UTC().Round(0) }
