package report

import (
	"io"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Spread writes worksheets as a file: format is csv or xlsx.
type Spread func(w io.Writer, format string, sheets []Worksheet) error

// Config is what a Service needs. Base, Spread and Calendar are required.
type Config struct {
	feature.Base
	Spread Spread

	// Calendar returns the working days and deadlines of the balai.
	Calendar func(domain.Tx) (care.Calendar, error)
	// BalaiName says what a balai is called. nil: a file has only its code.
	BalaiName func(domain.BalaiCode) string
	// Damaged counts the cases that the store cannot read whole. nil: none.
	Damaged func() int
	// Notify gives a notice to these accounts. nil: nobody is told.
	Notify func(tx domain.Tx, n access.Notice, to ...domain.UserID) error
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return domain.Lacking("report", map[string]bool{
		"Spread":   c.Spread == nil,
		"Calendar": c.Calendar == nil,
	})
}

// Service holds the use cases on reports. All methods may be called concurrently.
type Service struct {
	cfg      Config
	memory   *memory
	handoffs rowcache.Extracts[handoffRow, handoffFacts]
}

// New returns the use cases.
func New(c Config) (*Service, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	if c.Damaged == nil {
		c.Damaged = func() int { return 0 }
	}
	svc := &Service{cfg: c}
	svc.memory = svc.newMemory()
	return svc, nil
}

func (svc *Service) now() time.Time { return svc.cfg.Clock().UTC().Round(0) }
