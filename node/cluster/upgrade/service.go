package upgrade

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"reflect"
	"slices"
	"sync"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/health"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
)

// Config is what a Service needs.
type Config struct {
	Dir        string // the data folder
	Self       domain.BalaiCode
	Version    string    // of this program
	Made       time.Time // of this program; zero if it does not know
	Members    Members
	Node       Node
	SpareBytes func() uint64 // bytes that the disk can spare
	Every      time.Duration // between two looks at what the others have; 0: ten seconds
	Log        *slog.Logger

	Sittings func() (multisig.Sittings, error) // nil: only signatures of today's sitting count
	Night    Night
}

// Members is the federation as this feature needs it.
type Members interface {
	broadcast.Members
	Council() (multisig.Council, error)
}

// Node decides who may do what, and keeps the audit trail.
type Node interface {
	Allow(ctx context.Context, by domain.Actor, act domain.Action) error
	Record(ctx context.Context, line domain.AuditEntry) error
}

// A Service keeps the releases of one node. Use it from any goroutine.
type Service struct {
	cfg      Config
	shelf    shelf
	exchange *broadcast.Exchange
	trip     trip    // only Run uses it
	failure  Failure // never changes while the node runs

	mu      sync.Mutex // guards the shelf and all below
	council multisig.Council
	list    list
	text    []byte                         // the list as it is saved and sent; nil until a council has judged it
	served  map[domain.BalaiCode]time.Time // when each was last given a piece

	earlier    []string // sittings before the council's whose signatures still count
	lastSigned entry
	dates      releaseDates
}

// New returns the service of a data folder. It fetches nothing before Run.
func New(c Config) *Service {
	c.Every = cmp.Or(max(c.Every, 0), 10*time.Second)
	s := &Service{cfg: c, shelf: shelfOf(c.Dir), served: map[domain.BalaiCode]time.Time{}}
	s.trip = trip{shunned: map[domain.BalaiCode]bool{}}
	s.exchange = broadcast.NewList(broadcast.Config{
		Topic: broadcast.Releases, Call: peer.Releases, Self: c.Self, Members: c.Members, Every: c.Every, Log: c.Log, Download: s.download,
	}, broadcast.List{Own: s.ownStock, Merge: s.takeList})
	s.failure = s.shelf.loadFailure(c.Made)
	s.lastSigned = s.shelf.loadLastSigned()
	s.dates = s.shelf.loadDates()
	text, err := os.ReadFile(s.shelf.path(listFile))
	if err == nil {
		err = json.Unmarshal(text, &s.list)
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		c.Log.Warn("the list of releases cannot be read; it comes again from the other members", "err", err)
	}
	return s
}

// take adds entries to the list, and judges it anew if the officers have changed. The caller holds mu.
func (s *Service) take(more ...entry) error {
	c, err := s.cfg.Members.Council()
	if err == nil && c.K == 0 {
		err = domain.Unavailable.Because("this node has not heard yet who the federation officers are")
	}
	if err != nil || len(more) == 0 && reflect.DeepEqual(c, s.council) {
		return err
	}
	earlier, err := s.earlierSittings(c)
	if err != nil {
		return err
	}
	next := merged(c, earlier, slices.Concat(s.list, more))
	text, err := json.Marshal(next)
	if err != nil {
		return err
	}
	if len(next)+len(s.list) > 0 && !slices.Equal(text, s.text) {
		if err := s.shelf.saveList(text); err != nil {
			return err
		}
		if err := s.rememberSigned(next); err != nil {
			return err
		}
		if err := s.shelf.clear(s.withLapsed(next).shelved()); err != nil {
			s.cfg.Log.Warn("an old package stays on the disk", "err", err)
		}
		s.exchange.Ring()
	}
	s.council, s.earlier, s.list, s.text = c, earlier, next, text
	return nil
}

func (s *Service) earlierSittings(c multisig.Council) ([]string, error) {
	if s.cfg.Sittings == nil {
		return nil, nil
	}
	all, err := s.cfg.Sittings()
	return all.BeforeSwitches(c.Sitting), err
}

// Releases are what a node knows of new programs.
type Releases struct {
	Council multisig.Council `json:"council" doc:"Whose signatures count"`
	Version string           `json:"version" doc:"Of the program that this node runs"`
	Made    time.Time        `json:"made,omitzero" doc:"Of that program"`
	Items   []Release        `json:"items" doc:"The newest first. Only the first that is signed travels"`

	EarlierSittings []string `json:"earlierSittings,omitempty" doc:"Sittings that only a switch has ended; their signatures still count"`

	Night   *NightPlan         `json:"night,omitempty" doc:"Absent unless this balai installs releases with nobody present"`
	Nightly []domain.BalaiCode `json:"nightly,omitempty" doc:"Members that say that they do so"`
}

// A Release is a manifest, what the officers have said of it, and how far it has come.
type Release struct {
	Version   string              `json:"version"`
	Made      time.Time           `json:"made"`
	State     string              `json:"state" enum:"gathering,signed,withdrawn"`
	Text      string              `json:"text" doc:"The manifest, which officers sign"`
	Approvals []multisig.Approval `json:"approvals" doc:"Of today's officers"`
	Here      map[string]int64    `json:"here" doc:"Bytes of its packages at this node, by platform"`
	Fetched   []domain.BalaiCode  `json:"fetched" doc:"Members that say they hold the package for their platform"`
	Running   []domain.BalaiCode  `json:"running" doc:"Members that say they run it"`
	Failed    []domain.BalaiCode  `json:"failed,omitempty" doc:"Members that say it did not come up there"`

	BeforeSwitch int `json:"beforeSwitch,omitempty" doc:"Approvals from before a switch, which releases up to 0.6 do not count"`
}

// Releases returns what this node knows.
func (s *Service) Releases(ctx context.Context, by domain.Actor) (Releases, error) {
	if err := s.cfg.Node.Allow(ctx, by, domain.ReadStatus); err != nil {
		return Releases{}, err
	}
	return s.Known()
}

// Known is Releases for a caller that has asked for the right itself.
func (s *Service) Known() (Releases, error) {
	all, err := s.known()
	s.checkLedgerCanSpare(all.Night)
	return all, err
}

func (s *Service) known() (Releases, error) {
	stocks := broadcast.Notices[stock](s.exchange.View())
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.take(); err != nil {
		return Releases{}, err
	}
	stocks[s.cfg.Self] = s.stock()
	all := Releases{Council: s.council, Version: s.cfg.Version, Made: s.cfg.Made, Items: []Release{}, EarlierSittings: s.earlier}
	all.Night, all.Nightly = s.nightPlan(stocks), nightlyAmong(stocks)
	for _, e := range s.withLapsed(s.list) {
		r := Release{
			Version: e.Version, Made: e.Made, State: e.state, Text: e.Text, Approvals: append([]multisig.Approval{}, e.Approvals...),
			Here: map[string]int64{}, Fetched: []domain.BalaiCode{}, Running: []domain.BalaiCode{},
			Failed: failedAt(stocks, e.Version),
		}
		r.BeforeSwitch = len(e.Approvals) - len(ValidApprovals(s.council, nil, e.Text, e.Approvals))
		for _, b := range e.Builds {
			r.Here[b.Platform] = s.shelf.has(b)
		}
		for code, has := range stocks {
			if b, built := e.For(has.Platform); built && has.holds(b) {
				r.Fetched = append(r.Fetched, code)
			}
			if has.Runs == e.Version {
				r.Running = append(r.Running, code)
			}
		}
		slices.Sort(r.Fetched)
		slices.Sort(r.Running)
		all.Items = append(all.Items, r)
	}
	return all, nil
}

// Progress says how far this node is.
func (s *Service) Progress() (p health.Release) {
	stocks := broadcast.Notices[stock](s.exchange.View())
	s.mu.Lock()
	defer s.mu.Unlock()
	stocks[s.cfg.Self] = s.stock()
	p.Failed, p.FailedAt = s.failure.Version, s.failure.At
	current, signed := s.list.current()
	judged := s.text != nil || len(s.list) == 0
	if judged && !signed && s.lastSigned.Made.After(s.cfg.Made) {
		p.Lapsed = s.lastSigned.Version
	}
	if b, built := current.For(Platform); built && s.shelf.has(b) == b.Bytes {
		p.Fetched, p.Waits = current.Version, current.Made.After(s.cfg.Made)
		p.Failures = len(failedAt(stocks, current.Version))
	}
	if plan := s.nightPlan(stocks); plan != nil && plan.Version != "" {
		p.Night = plan.State.Stated()
	}
	for _, e := range s.list {
		if e.Version == s.cfg.Version && e.state == Signed {
			p.Running = e.Version
		}
		p.Withdrawn = p.Withdrawn || e.Version == s.cfg.Version && e.state == Withdrawn
	}
	p.Withdrawn = p.Withdrawn && p.Running == "" // or it was only a build that differed
	return p
}

// A ReleaseSignature is one officer's word on a manifest.
type ReleaseSignature struct {
	Text     string            `json:"text" maxLength:"2048" doc:"The manifest"`
	Withdraw bool              `json:"withdraw,omitempty" doc:"It was signed as a withdrawal"`
	Approval multisig.Approval `json:"approval"`
}

// Sign takes an officer's signature to all members. The node only carries it.
func (s *Service) Sign(ctx context.Context, by domain.Actor, sig ReleaseSignature) (Releases, error) {
	if err := s.cfg.Node.Allow(ctx, by, domain.ManageNode); err != nil {
		return Releases{}, err
	}
	if err := s.sign(ctx, by, sig); err != nil {
		return Releases{}, err
	}
	return s.Known()
}

func (s *Service) sign(ctx context.Context, by domain.Actor, sig ReleaseSignature) error {
	m, err := ParseManifest(sig.Text)
	if err != nil {
		return err
	}
	e, line := entry{Text: sig.Text, Approvals: []multisig.Approval{sig.Approval}}, by.Did("sign release", "")
	if sig.Withdraw {
		e, line = entry{Text: sig.Text, Withdrawals: e.Approvals}, by.Did("withdraw release", "")
	}
	line.Why = m.Version
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.take(); err != nil {
		return err
	}
	if !e.judge(s.council, s.earlier) {
		return domain.JoinFieldErrors(domain.FieldError{Field: "approval", Words: "is not that of an officer of this federation on this release"})
	}
	next := merged(s.council, s.earlier, slices.Concat(s.list, list{e}))
	switch i := slices.IndexFunc(next, func(x entry) bool { return x.Text == e.Text }); {
	case i < 0:
		return domain.Conflict.Because("federation officers have signed later releases than %s", m.Version)
	case next[i].state == Withdrawn && !sig.Withdraw:
		return domain.Conflict.Because("%s was withdrawn: release a later commit", m.Version)
	}
	if err := s.cfg.Node.Record(ctx, line); err != nil {
		return err
	}
	return s.take(e)
}

// A PackagePiece is the next bytes of a package.
type PackagePiece struct {
	Package string `json:"package" maxLength:"64" doc:"Its SHA-256, as the manifest has it"`
	Offset  int64  `json:"offset" minimum:"0" doc:"At most as many bytes as the node has already"`
	Data    []byte `json:"data" doc:"At most 512 KiB"`
}

// HandIn takes a piece of a package that an officer has signed. The package is checked when it is
// whole, and leaves this node once k officers have signed.
func (s *Service) HandIn(ctx context.Context, by domain.Actor, p PackagePiece) error {
	if err := s.cfg.Node.Allow(ctx, by, domain.ManageNode); err != nil {
		return err
	}
	return s.add(p)
}

func (s *Service) add(p PackagePiece) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.take(); err != nil {
		return err
	}
	b, wanted := s.list.shelved()[p.Package]
	if !wanted {
		return domain.NotFound.Because("no release that federation officers have signed names this package")
	}
	if !s.hasRoom(b) {
		return errNoRoom
	}
	if p.Offset+int64(len(p.Data)) == b.Bytes {
		defer s.exchange.Ring()
	}
	return s.shelf.add(b, p.Offset, p.Data)
}

// hasRoom reports whether the rest of a package fits twice, for serasi upgrade copies it.
func (s *Service) hasRoom(b Build) bool { return s.cfg.SpareBytes() > 2*uint64(b.Bytes-s.shelf.has(b)) }

var errNoRoom = domain.Conflict.Because("the disk of this node has no room for the package")
