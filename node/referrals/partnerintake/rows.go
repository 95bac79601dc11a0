package partnerintake

import (
	"cmp"
	"errors"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
)

// Config is what the feature needs. All of it is required.
type Config struct {
	feature.Base
	Accounts *access.Accounts // of the staff; those of partners take their settings from it
	Cases    *caseload.Cases
	Partners *partner.Register
	Blobs    partner.Blobs
}

// core is what StaffService and PartnerService share.
type core struct {
	cfg    Config
	agents *access.PartnerAccounts
	cards  rowcache.Rows[Card]

	receiving sync.Map // a *sync.Mutex for each partner; see Receive
}

// Open returns the side of the staff; StaffService.Desk returns that of the partners.
func Open(cfg Config) (*StaffService, error) {
	if err := domain.Lacking("district", map[string]bool{
		"Accounts": cfg.Accounts == nil,
		"Blobs":    cfg.Blobs == nil,
		"Cases":    cfg.Cases == nil,
		"Partners": cfg.Partners == nil,
	}); err != nil {
		return nil, err
	}
	cfg.Cases.UseIntakeChannel(care.ByReferral, intakeChannel{})
	agents, err := cfg.Accounts.ForPartners()
	return &StaffService{&core{cfg: cfg, agents: agents}}, err
}

func (c *core) now() time.Time { return c.cfg.Clock().UTC().Round(0) }

func (c *core) dayOf(t time.Time) domain.Day { return domain.DayOf(t.In(c.cfg.Zone)) }

// ofReferral is what the audit trail calls a referral of a partner.
const ofReferral = "referral of a partner"

// errNoReferral is also the answer about a referral that the reader may not know of.
var errNoReferral = domain.NotFound.Because("there is no such referral")

// A record is one referral inside one transaction.
type record struct {
	Card
	file     ReferralFile
	sender   partner.Partner
	progress caseload.Progress
}

func (c *core) load(tx domain.Tx, id ID) (*record, error) {
	if !domain.IsID(string(id)) {
		return nil, errNoReferral
	}
	var k Card
	if found, err := PartnerReferralCardsTable.Get(tx, domain.NodeOwner, id, &k); err != nil || !found {
		return nil, cmp.Or(err, errNoReferral)
	}
	return c.complete(tx, k)
}

func (c *core) complete(tx domain.Tx, k Card) (*record, error) {
	return c.completeFrom(tx, k, senders{})
}

func (c *core) completeFrom(tx domain.Tx, k Card, known senders) (rec *record, err error) {
	rec = &record{Card: k}
	if rec.sender, err = known.of(tx, k.Partner); err != nil || k.Shredded {
		return rec, err
	}
	if _, err := partnerReferralsTable.Get(tx, k.ID, k.ID, &rec.file); err != nil || k.Consent == "" {
		return rec, err
	}
	rec.progress, err = c.cfg.Cases.ProgressFor(tx, k.Case, k.Outsider(c.cfg.Balai, ""))
	return rec, err
}

func (c *core) save(tx domain.Tx, rec *record) error {
	entries := max(len(rec.file.Steps), len(rec.file.Messages), len(rec.file.Visits))
	if entries > maxEntries || rec.file.Safety.Longest() > care.MaxReported {
		return domain.Conflict.Because("this referral holds as many entries as it can; use the phone")
	}
	// Just after a start an accepted referral looks unanswered, and a withdrawal would end its news for good.
	// Every withdrawal waits, so that the refusal tells nothing.
	if !c.cfg.Cases.ProgressKnown() && (rec.Recalled || rec.State == Withdrawn) {
		return domain.Unavailable.Because("this node is not ready yet")
	}
	rec.Changed = c.now()
	if rec.Shredded {
		return putCard(tx, rec.Card)
	}
	rec.Number, rec.Urgency, rec.Confidentiality = rec.file.Number, rec.file.urgency(), rec.file.Confidentiality
	rec.Documents = len(rec.file.Documents)
	office, err := c.officeOf(tx, rec.Partner)
	if err != nil {
		return err
	}
	rec.StandIns, rec.Stranded = office.standIns(rec.Card)
	if err := putCard(tx, rec.Card); err != nil {
		return err
	}
	return partnerReferralsTable.Put(tx, rec.ID, rec.ID, rec.file)
}

// send puts a referral before the balai, with the time that the balai has for its answer.
func (c *core) send(tx domain.Tx, rec *record, at time.Time) error {
	var f domain.Checker
	f.Need("number", rec.file.Number, MaxNumber)
	term, err := c.cfg.Cases.AnswerIn(tx, rec.file.urgency())
	if err != nil {
		return err
	}
	rec.State, rec.Sent, rec.Due, rec.ByAge = Sent, at, at.Add(term), rec.Discreet
	rec.doubt(c.now(), rec.file.Need)
	rec.file.Safety = rec.file.Safety.Normalized()
	rec.heedWarnings(c.now(), rec.file.Safety)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return err
	}
	return care.CountInMonth(tx, c.cfg.Today(), 1, rec.file.Bidang.AskedFigure())
}

// partnerHears reports whether the partner may know more than that the referral was received.
func (rec *record) partnerHears() bool {
	switch {
	case rec.Shredded, rec.Discreet && !rec.State.Unsent():
		return false
	case rec.State == Withdrawn: // an erasure shreds it early, which would tell that the person had a case here
		return false
	case rec.State == Accepted:
		return rec.progress.Accepted != ""
	case rec.State == Declined:
		return rec.Tells
	}
	return rec.Writer != "" // staff may have typed more of a paper than its sender knows
}

// shown is what both sides may know of a referral: all of its file, or only its number.
func (rec *record) shown(whole bool) InboundReferral {
	out := InboundReferral{
		ID:          rec.ID,
		Partner:     rec.Partner,
		PartnerName: rec.sender.Name,
		State:       rec.State,
		Sent:        rec.Sent,
		Paper:       rec.Writer == "",
		Veiled:      !whole || rec.Shredded,
	}
	if out.Number = rec.Number; !out.Veiled {
		out.ReferralFile, out.Progress, out.Hears = rec.file, rec.progress, rec.partnerHears()
	}
	return out
}

var errNoMessages = domain.Conflict.Because("no messages can be sent about this referral")

// addMessage appends to the correspondence, and to the case if there is one.
func (c *core) addMessage(tx domain.Tx, rec *record, staff domain.UserID, m PartnerMessage) error {
	m.At, m.FromBalai, rec.Asked = c.now(), staff != "", m.Due
	rec.file.Messages = append(rec.file.Messages, m)
	if err := m.check(); err != nil || rec.Case == "" {
		return err
	}
	err := c.noteMessage(tx, rec, staff, m)
	if errors.Is(err, domain.Conflict) && !rec.partnerHears() { // a refusal would tell that there is a case, and that it has moved
		return nil
	}
	return err
}

// noteMessage writes Indonesian, like all notes.
func (c *core) noteMessage(tx domain.Tx, rec *record, by domain.UserID, m PartnerMessage) error {
	lead := "Pesan dari "
	if m.FromBalai {
		lead = "Pesan kepada "
	}
	return c.cfg.Cases.AddSenderNote(tx, by, rec.Case, rec.sender.Name, lead+rec.sender.Name+": "+m.Text)
}

// A Query asks for a page of referrals.
type Query struct {
	Filter  string           // one of StaffFilters or PartnerFilters; empty: all
	Partner domain.BalaiCode // empty: of any
	Number  string           // a part of the partner's number, or of that of the answer
	Cursor  string
	Limit   int // 0: all
}

// InboundReferrals are a page of referrals.
type InboundReferrals struct {
	Items  []InboundReferral `json:"items"`
	Next   string            `json:"next,omitempty" doc:"Cursor of the next page"`
	Counts map[string]int    `json:"counts" doc:"How many each filter has"`
	Total  int               `json:"total,omitempty" doc:"How many all pages have together"`
}

// The views of the two lists.
var (
	StaffFilters   = []string{"all", "owed", string(Accepted), string(Declined), string(Withdrawn), "review"}
	PartnerFilters = []string{"all", "unsent", string(Sent), string(Accepted), string(Declined)}
)

func (r InboundReferral) matches(filter string) bool {
	return filter == "all" || filter == string(r.State) ||
		filter == "owed" && r.Owed != "" || filter == "unsent" && r.State.Unsent() || filter == "review" && r.Review != ""
}

// page filters, counts and sorts by what the reader sees, so that no order tells more.
func (q Query) page(all []InboundReferral, filters []string) (InboundReferrals, error) {
	var f domain.Checker
	f.OneOfOrEmpty("filter", q.Filter, filters...)
	f.Text("number", q.Number, MaxNumber)
	out := InboundReferrals{Items: []InboundReferral{}, Counts: map[string]int{}}
	for _, r := range all {
		for _, filter := range filters {
			if r.matches(filter) && r.hasNumber(q.Number) {
				out.Counts[filter]++
				if filter == cmp.Or(q.Filter, "all") {
					out.Items = append(out.Items, r)
				}
			}
		}
	}
	page, err := paging.Cut(out.Items, InboundReferral.sortKey, q.Cursor, q.Limit)
	out.Items, out.Next, out.Total = page.Items, page.Next, page.Total
	return stored.ZeroOnError(out, cmp.Or(domain.JoinFieldErrors(f...), err))
}

// sortKey puts what is due first, and then the newest.
func (r InboundReferral) sortKey() paging.Key {
	return paging.By.First(!r.Due.IsZero()).Oldest(r.Due).First(r.Sent.IsZero()).Newest(r.Sent).Text(string(r.ID))
}
