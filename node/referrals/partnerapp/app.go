package partnerapp

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerintake"
)

// A Scope is one thing that the head can allow a program. The words are stored.
type Scope string

// The scopes.
const (
	Referrals Scope = "referrals" // hand in, follow, add to and withdraw, by REST
	Requests  Scope = "requests"  // the same for requests from the public
	FHIR      Scope = "fhir"      // the same as Referrals, by FHIR
	Changes   Scope = "changes"   // the feed, and webhooks
	Results   Scope = "results"   // answer what the balai proposed to the partner
	Directory Scope = "directory" // all balai and their free places, by REST and HSDS
	Months    Scope = "months"    // the figures of the whole country
	Central   Scope = "central"   // call other balai through this one

	// AnyScope is not given: each program that was let in has it.
	AnyScope Scope = "any"
)

// Scopes are all scopes, in the order in which people read them.
var Scopes = []Scope{Referrals, Requests, FHIR, Changes, Results, Directory, Months, Central}

// MaxPurpose is the most characters of a purpose.
const MaxPurpose = 200

// AppTerms are what the head allows a program.
type AppTerms struct {
	Purpose string  `json:"purpose" doc:"Why it gets data; stands in the audit trail with each of its calls"`
	Scopes  []Scope `json:"scopes" doc:"referrals, requests, fhir, changes, results, directory, months, central"`
}

func (t AppTerms) check() (f domain.Checker) {
	f.Need("purpose", t.Purpose, MaxPurpose)
	if len(t.Scopes) == 0 {
		f.Addf("scopes", "is missing")
	}
	f.Codes("scopes", domain.StringsOf(t.Scopes...), func(s string) bool { return slices.Contains(Scopes, Scope(s)) })
	return f
}

// An AppToken lets a program in.
type AppToken struct {
	ID      string    `json:"id" doc:"As the audit trail names it"`
	Through string    `json:"through,omitempty" doc:"It is no secret, but admits the central counter that has this code at another balai: SRK/M00004"`
	Made    time.Time `json:"made"`
	Expires time.Time `json:"expires"`
	Secret  string    `json:"secret,omitempty" doc:"Shown this once"`
}

// An App is the program of a partner.
type App struct {
	Partner domain.BalaiCode `json:"partner"`
	Name    string           `json:"name" doc:"Of the partner"`
	AppTerms
	On      bool       `json:"on" doc:"It has a token that works, and the balai works with the partner"`
	Ended   bool       `json:"ended,omitempty" doc:"The balai works with the partner no more"`
	Off     time.Time  `json:"off,omitzero" doc:"When the head switched it off"`
	Tokens  []AppToken `json:"tokens,omitempty" doc:"Those that have not ended, oldest first"`
	Use     AppUse     `json:"use"`
	Version uint64     `json:"version"`
}

// appRow is a row of table.Apps.
type appRow struct {
	Partner domain.BalaiCode `json:"partner"`
	AppTerms
	Off     time.Time  `json:"off,omitzero"`
	Tokens  []tokenRow `json:"tokens,omitempty"`
	Version uint64     `json:"version"`
}

var appsTable = stored.Table[appRow]{Name: table.Apps}

type tokenRow struct {
	Hash    string    `json:"hash"`
	Through string    `json:"through,omitempty"`
	Made    time.Time `json:"made"`
	Expires time.Time `json:"expires"`
}

func (t tokenRow) id() string { return t.Hash[:32] }

// Config is what the feature needs. All of it is required.
type Config struct {
	feature.Base
	Desk *partnerintake.PartnerService
}

// A Service holds the use cases. Its methods may be called concurrently.
type Service struct {
	cfg Config

	mu      sync.Mutex // guards unsaved
	unsaved map[domain.BalaiCode]*useRow
	saving  sync.RWMutex // keeps a reader from missing what is on its way to the store
}

// New returns the use cases, or says what cfg lacks.
func New(cfg Config) (*Service, error) {
	s := &Service{cfg: cfg, unsaved: map[domain.BalaiCode]*useRow{}}
	return s, domain.Lacking("partnerapp", map[string]bool{"Desk": cfg.Desk == nil})
}

func (s *Service) now() time.Time { return s.cfg.Clock().UTC().Round(0) }

var errNoApp = domain.NotFound.Because("this partner has no program")

func load(tx domain.Tx, code domain.BalaiCode) (row appRow, err error) {
	if found, err := appsTable.Get(tx, domain.NodeOwner, code, &row); err != nil || !found {
		return appRow{Partner: code}, cmp.Or(err, errNoApp)
	}
	return row, nil
}

func allRows(tx domain.Tx) ([]appRow, error) {
	return appsTable.Rows(tx, domain.NodeOwner)
}

func (row *appRow) save(tx domain.Tx) error {
	row.Version++
	return appsTable.Put(tx, domain.NodeOwner, row.Partner, *row)
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Run: s.Run}
}

// eventHandlers say that nothing follows here from any fact.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("a program belongs to a partner, and hears of people only through district.Desk")
}
