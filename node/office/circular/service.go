package circular

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Config is what a Service needs.
type Config struct {
	feature.Base
	Members Members
	Care    Care
	Notify  func(tx domain.Tx, n access.Notice, to ...domain.UserID) error
	// AwaitLedger waits until this node's ledger lacks nothing.
	AwaitLedger func(context.Context) (uint64, error)
	Every       time.Duration // between two looks at what the others have; 0: ten seconds
}

// Members is the federation as this feature needs it.
type Members interface {
	broadcast.Members
	Council() (multisig.Council, error)
	Sittings() (multisig.Sittings, error)
	Codes() []domain.BalaiCode
}

// Care has the balai's calendar and its list of services.
type Care interface {
	// TakeDecree puts the holidays of one year in place of those that were known.
	TakeDecree(tx domain.Tx, days []care.Holiday) error
	// TakeCatalogue puts these services in place of those that were proposed.
	TakeCatalogue(tx domain.Tx, lines []care.CatalogueLine) error
	// DropDecree and DropCatalogue return to what came with the program.
	DropDecree(tx domain.Tx, year string) error
	DropCatalogue(tx domain.Tx) error
}

// A Service keeps the circulars of one node. Use it from any goroutine.
type Service struct {
	cfg      Config
	exchange *broadcast.Exchange

	// Only Run uses this.
	judged multisig.Council // before whom the list was last judged; none since the start
}

// New returns the service. It fetches nothing before Run.
func New(c Config) *Service {
	c.Every = cmp.Or(max(c.Every, 0), 10*time.Second)
	s := &Service{cfg: c}
	s.exchange = broadcast.NewList(
		broadcast.Config{
			Topic: broadcast.Circulars, Call: peer.Circulars, Self: c.Balai, Members: c.Members, Every: c.Every, News: c.News, Log: c.Log,
		},
		broadcast.List{Own: s.ownStock, Merge: s.takeList})
	return s
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Run: s.Run}
}

// eventHandlers say that no fact about a person concerns a circular.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("a circular is about no person and no account")
}

func listOf(tx domain.Tx) (list, error) {
	l, err := circularsTable.Rows(tx, domain.NodeOwner)
	for i := range l {
		l[i].text, _ = ParseText(l[i].Signed.Text) // it was read before it was kept
	}
	return list(l).bounded(), err
}

func fileOf(tx domain.Tx, checksum string) ([]byte, error) {
	return circularFilesTable.Row(tx, domain.NodeOwner, checksum)
}

// take adds signatures to the list, and puts into use what is published by them. file is that of more, unless it is here.
func (s *Service) take(tx domain.Tx, c officers, file []byte, more ...signed) (list, error) {
	was, err := listOf(tx)
	if err != nil {
		return nil, err
	}
	next := was.with(c, s.cfg.Clock().UTC(), more...)
	if sum := broadcast.Checksum(file); file != nil && next.hasFile(sum) {
		err = circularFilesTable.Put(tx, domain.NodeOwner, sum, file)
		if err != nil {
			return nil, err
		}
	}
	for _, e := range was {
		if _, stays := next.find(e.text.ID()); !stays {
			if err := tx.Delete(table.Circulars, domain.NodeOwner, e.text.ID()); err != nil {
				return nil, err
			}
		}
		if !next.hasFile(e.text.Checksum) {
			if err := tx.Delete(table.CircularFiles, domain.NodeOwner, e.text.Checksum); err != nil {
				return nil, err
			}
		}
	}
	if err := s.revertWithdrawn(tx, next); err != nil {
		return nil, err
	}
	for i := range next {
		if err := s.carryOut(tx, &next[i], next.isNewest(next[i])); err != nil {
			return nil, err
		}
		if err := circularsTable.Put(tx, domain.NodeOwner, next[i].text.ID(), next[i]); err != nil {
			return nil, err
		}
	}
	tx.After(s.exchange.Ring)
	return next, nil
}

var circularFilesTable = stored.Table[[]byte]{Name: table.CircularFiles}

// carryOut puts a published circular into use and tells the head, each once. What only a later program can read
// waits for that program.
func (s *Service) carryOut(tx domain.Tx, e *entry, newest bool) error {
	if !e.counts() || e.Used || !newest && e.text.Kind != Form {
		return nil
	}
	file, err := fileOf(tx, e.text.Checksum)
	if err != nil {
		return err
	}
	if content, unread := contentOf(e.text, file); unread == nil {
		e.Withdraws = content.withdraws
		e.Used, err = true, s.use(tx, content)
	}
	if err != nil || e.Told || !newest {
		return err
	}
	users, err := domain.UsersTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return err
	}
	var heads []domain.UserID
	for _, u := range users {
		if !u.Disabled && slices.Contains(u.Roles, domain.Head) {
			heads = append(heads, u.ID)
		}
	}
	e.Told = true
	return s.cfg.Notify(tx, access.Notice{Kind: access.NoticeCircular, About: e.text.ID(), By: e.text.Title}, heads...)
}

// The states of a circular at one node.
const (
	Gathering  = "gathering" // fewer than k of today's officers have signed it
	Published  = "published"
	Replaced   = "replaced"   // by a later version
	Withdrawn  = "withdrawn"  // by k officers
	Unreadable = "unreadable" // published, and only a later program can put it into use
)

// Circulars are all that a node knows.
type Circulars struct {
	Council multisig.Council   `json:"council" doc:"Whose signatures count"`
	Items   []Circular         `json:"items" doc:"The newest first"`
	Differ  []domain.BalaiCode `json:"differ,omitempty" doc:"Members that do not say that they have the same in force: away, or of an earlier release"`
	Since   time.Time          `json:"since,omitzero" doc:"When the council last changed. A proposal made earlier has lapsed"`
}

// A Circular is a text, and how it stands at this node.
type Circular struct {
	ID string `json:"id"`
	Text
	Signed     string    `json:"text" doc:"What officers sign"`
	State      string    `json:"state" enum:"gathering,published,replaced,unreadable,withdrawn"`
	Signatures int       `json:"signatures" doc:"Of today's officers. If they are too few, a balai that lacks it does not get it"`
	Needed     int       `json:"needed"`
	Arrived    time.Time `json:"arrived,omitzero" doc:"When it was published at this node"`
	Clash      bool      `json:"clash,omitempty" doc:"Another text was published as the same version, so balai may differ: publish the next"`
	Withdraws  *Text     `json:"withdraws,omitempty" doc:"Of a published withdrawal: what it took back"`
}

func (l list) shown(e entry, c officers) Circular {
	return Circular{
		ID: e.text.ID(), Text: e.text, Signed: e.Signed.Text, State: l.stateOf(e), Withdraws: e.Withdraws,
		Signatures: len(e.Signed.Approvals), Needed: c.tally(e, nil).Needed, Arrived: e.Published, Clash: l.clashes(e),
	}
}

func (l list) stateOf(e entry) string {
	switch {
	case e.withdrawn:
		return Withdrawn
	case !e.published():
		return Gathering
	case !l.isNewest(e):
		return Replaced
	case !e.Used:
		return Unreadable
	}
	return Published
}

// all returns the circulars that have not lapsed, without what the other members say.
func (l list) all(c officers) Circulars {
	all := Circulars{Council: c.Council, Since: c.earliestDate()}
	for _, e := range l {
		if !e.lapsed() {
			all.Items = append(all.Items, l.shown(e, c))
		}
	}
	return all
}

// read is for all who work here. A circular is about no person, so it leaves no line in the trail.
func (s *Service) read(by domain.Actor, f func(domain.Tx, list, officers) error) error {
	c, _ := s.officers() // what is here can be read before the ledger is back
	return s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if err := s.cfg.Authorizer.Check(tx, by, domain.ReadStatus, nil); err != nil {
			return err
		}
		l, err := listOf(tx)
		if err != nil {
			return err
		}
		return f(tx, slices.DeleteFunc(l, entry.lapsed), c)
	})
}

// List returns all circulars that this node knows.
func (s *Service) List(_ context.Context, by domain.Actor) (all Circulars, err error) {
	stocks := broadcast.Notices[stock](s.exchange.View())
	members := s.cfg.Members.Codes()
	err = s.read(by, func(_ domain.Tx, l list, c officers) error {
		all = l.all(c)
		here := l.inForce()
		for _, code := range members {
			if code != s.cfg.Balai && stocks[code].InForce != here {
				all.Differ = append(all.Differ, code)
			}
		}
		return nil
	})
	slices.SortStableFunc(all.Items, func(a, b Circular) int { return b.Made.Compare(a.Made) })
	return all, err
}

// A CircularView is one circular with what it says.
type CircularView struct {
	Circular
	Content
	Changes []forms.Change `json:"changes,omitempty" doc:"Of a form: against the version before, or the program's"`
	InUse   forms.Ref      `json:"inUse,omitempty" doc:"Of a form: the version that new cases get here today"`
	File    []byte         `json:"file"`
	Reach   *CircularReach `json:"reach,omitempty" doc:"Of one that is in force"`
}

var errNoCircular = domain.NotFound.Because("there is no such circular here, or later ones have taken its place")

// Get returns one circular.
func (s *Service) Get(_ context.Context, by domain.Actor, id string) (v CircularView, err error) {
	stocks, members := broadcast.Notices[stock](s.exchange.View()), s.cfg.Members.Codes()
	err = s.read(by, func(tx domain.Tx, l list, c officers) (err error) {
		e, found := l.find(id)
		if !found {
			return errNoCircular
		}
		if v.File, err = fileOf(tx, e.text.Checksum); err != nil {
			return err
		}
		v.Circular = l.shown(e, c)
		if l.isNewest(e) {
			stocks[s.cfg.Balai] = l.stock()
			v.Reach = reachOf(e, l.inForce(), members, stocks)
		}
		if v.Content, _ = contentOf(e.text, v.File); v.Form == nil { // the state says if it cannot be read
			return nil
		}
		return s.compare(tx, &v)
	})
	return v, err
}

// compare says what a form changes, and whether it is the one that this balai fills in.
func (s *Service) compare(tx domain.Tx, v *CircularView) error {
	all, err := forms.Available(tx)
	if now, is := forms.Current(all, v.Name, s.cfg.Now()); is {
		v.InUse = now.Ref()
	}
	earlier := slices.DeleteFunc(all, func(f forms.Form) bool { return f.IsOwn() || f.Balai == forms.National && f.Version >= v.Version })
	if was, is := forms.Current(earlier, v.Name, s.cfg.Now()); is {
		v.Changes = v.Form.Changes(was)
	}
	return err
}

// A CircularSignature is one officer's word on a text.
type CircularSignature struct {
	Text     string            `json:"text" maxLength:"1024"`
	Approval multisig.Approval `json:"approval"`
	File     []byte            `json:"file,omitempty" doc:"At most 256 KiB. It may be left out if this node has it"`
}

// Sign takes an officer's signature to all members. The node only carries it.
//
// The error is Invalid, Forbidden, Unavailable while there is no leader, or Conflict if the version is not the next
// or the proposal has lapsed.
func (s *Service) Sign(ctx context.Context, by domain.Actor, sig CircularSignature) (signedNow Circular, err error) {
	c, unknown := s.officersOfToday(ctx)
	err = s.cfg.Write(ctx, by, domain.ManageNode, "circular", func(tx *domain.GuardedTx) error {
		t, err := ParseText(sig.Text)
		if err = cmp.Or(err, unknown); err != nil {
			return err
		}
		if len(c.Valid(Purpose, sig.Text, []multisig.Approval{sig.Approval})) == 0 {
			return domain.JoinFieldErrors(
				domain.FieldError{Field: "approval", Words: "is not that of an officer of this federation on this circular"},
			)
		}
		known, err := listOf(tx)
		if err := cmp.Or(err, c.checkDate(known, t, s.cfg.Clock()), checkFile(tx, t, &sig.File), checkLeap(known, t)); err != nil {
			return err
		}
		tx.Line.Why = fmt.Sprint(t.subject(), " ", t.Version)
		l, err := s.take(tx, c, sig.File, signed{sig.Text, []multisig.Approval{sig.Approval}})
		e, kept := l.find(t.ID())
		if err == nil && (!kept || l.clashes(e)) {
			return domain.Conflict.Because("this version, or a later one, is published already: publish the file anew")
		}
		signedNow = l.shown(e, c)
		return err
	})
	return signedNow, err
}

// longestLeap is how far a version may lie ahead of the newest here: a newcomer lacks those of former officers.
const longestLeap = 50

// checkLeap keeps honest officers from publishing the last possible version, which one stolen key can propose,
// and which nothing could follow.
func checkLeap(l list, t Text) error {
	if t.Version > l.newest(t)+longestLeap {
		return domain.Conflict.Because("this version leaps far beyond the last that was published: publish the file anew")
	}
	return nil
}

// checkFile sees that the file of a text was given or is here, and that this program can read it.
func checkFile(tx domain.Tx, t Text, file *[]byte) (err error) {
	if len(*file) == 0 {
		if *file, err = fileOf(tx, t.Checksum); err != nil {
			return err
		}
	}
	_, _, err = Paper{Text: t.String(), File: *file}.Read()
	return err
}
