package partnerintake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
)

// A PartnerService holds the use cases of the partners. All methods may be called concurrently.
type PartnerService struct{ *core }

// What the audit trail calls the acts of agents.
const (
	partnerReads  domain.Action = "partner reads"
	partnerWrites domain.Action = "partner writes"
)

// sees keeps a secret referral to its writer, those who sign, and whoever has to take its next step.
// Only the partner's own mark counts: a secrecy that the balai added must make no difference.
func (a Agent) sees(k Card) bool {
	switch {
	case k.Partner != a.Partner.Code, (k.Shredded || a.Role == Program) && k.Sent.IsZero():
		return false
	case k.Writer == a.actor.User, a.May(MaySign), slices.Contains(k.StandIns, a.ID()):
		return true
	case k.Discreet:
		return k.State != Draft && a.MayAdvance(k.State)
	}
	return a.May(MaySeeAll)
}

// shownToPartner is the only view of a referral that leaves the PartnerService.
func (rec *record) shownToPartner() InboundReferral {
	out := rec.shown(rec.partnerHears())
	out.edits, out.standIns, out.stranded = rec.Edits, rec.StandIns, rec.Stranded
	out.labels = rec.Labels
	if out.Paper {
		out.ReferralText = ReferralText{Number: out.Number, Name: out.Name}
	}
	switch {
	case rec.Recalled:
		out.State = Withdrawn
	case out.Progress.Referred != "": // what was written may say where the person went
		answer := *out.Answer
		answer.Text = ""
		out.Answer, out.Messages = &answer, nil
	case out.Veiled && rec.State != Withdrawn:
		out.State = Received
	case rec.State == Sent:
		out.Owed, out.Due = OwesAnswer, rec.Due
	}
	return out
}

// visible hides old cards by their age alone. Otherwise one that stays would tell of a case that is still open.
func (s *PartnerService) visible(a Agent, rec *record) bool {
	if rec.Writer == "" && !rec.partnerHears() { // the person may have brought the paper, and its entry would tell that they came
		return false
	}
	return a.sees(rec.Card) && (rec.partnerHears() || !s.cardIsOld(rec.Card))
}

// A Day is the first page of an agent.
type Day struct {
	InboundReferrals
	Todo    []InboundReferral // with a step, an answer or a visit that is up to this agent
	Letters []Letter
}

// Day returns a page of the agent's referrals, and all that waits for them.
func (s *PartnerService) Day(ctx context.Context, a Agent, q Query) (day Day, err error) {
	err = s.read(ctx, a, MayDraft, ofReferral, func(tx *domain.GuardedTx) error {
		cards, err := s.cardsWhere(tx, func(k *Card) bool { return a.sees(*k) })
		if err != nil {
			return err
		}
		slices.SortStableFunc(cards, func(x, y *Card) int { return x.Sent.Compare(y.Sent) })
		var all []InboundReferral
		told, known := map[ID]domain.CaseID{}, senders{}
		for _, k := range cards {
			rec, err := s.forList(tx, a, *k, known)
			if err != nil {
				return err
			}
			if !s.visible(a, rec) {
				continue
			}
			if a.Role == Program && rec.partnerHears() {
				told[k.ID] = k.Case
			}
			r := rec.shownToPartner()
			if all = append(all, r); s.waitsFor(a, *k, r) {
				day.Todo = append(day.Todo, r)
			}
		}
		slices.SortStableFunc(day.Todo, func(x, y InboundReferral) int {
			return cmp.Or(cmp.Compare(x.PartnerDue(), y.PartnerDue()), x.Urgency.Rank()-y.Urgency.Rank())
		})
		day.InboundReferrals, err = q.page(all, PartnerFilters)
		for _, r := range day.Items { // a program keeps what a person only glances at
			tx.AlsoAbout(told[r.ID])
		}
		if err != nil || !a.May(MayReply) {
			return err
		}
		letters, err := s.cfg.Partners.OpenLettersTo(tx, a.Partner)
		for _, o := range letters {
			day.Letters = append(day.Letters, letterOf(o))
		}
		return err
	})
	return stored.ZeroOnError(day, err)
}

func (s *PartnerService) waitsFor(a Agent, k Card, r InboundReferral) bool {
	if r.State == Draft {
		return k.Writer == a.actor.User || a.StandsIn(r)
	}
	if r.State == Declined { // the person still needs help from somebody
		return s.dayOf(k.Changed).Until(s.cfg.Today()) <= newsDays
	}
	visit := r.NextVisit()
	return a.MayTakeStep(r) || r.Asked() != nil ||
		a.May(MayVisit) && visit != "" && s.cfg.Today().Until(visit) <= visitMargin
}

// open returns a referral that the agent may see, and names it in the trail.
func (s *PartnerService) open(tx *domain.GuardedTx, a Agent, id ID) (*record, error) {
	rec, err := s.load(tx, id)
	if err != nil || !s.visible(a, rec) {
		return nil, cmp.Or(err, errNoReferral)
	}
	tx.Line.Case, tx.Line.Why = rec.Case, string(id)
	return rec, nil
}

func (s *PartnerService) change(ctx context.Context, a Agent, id ID, what string, f func(domain.Tx, *record) error) error {
	return s.write(ctx, a, MayDraft, what, func(tx *domain.GuardedTx) error {
		rec, err := s.open(tx, a, id)
		if err != nil {
			return err
		}
		if err := f(tx, rec); err != nil {
			return err
		}
		return s.save(tx, rec)
	})
}

// Get returns one referral.
func (s *PartnerService) Get(ctx context.Context, a Agent, id ID) (out InboundReferral, err error) {
	err = s.read(ctx, a, MayDraft, ofReferral, func(tx *domain.GuardedTx) error {
		rec, err := s.open(tx, a, id)
		if err == nil {
			out = rec.shownToPartner()
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

var errMoved = domain.Conflict.Because("this referral is at another step by now; open it again")

// Draft writes a new referral or, with an id, changes the draft that the agent saw at version. Submit
// passes it on to be checked. The error is Conflict with both texts if a colleague has changed it since.
func (s *PartnerService) Draft(ctx context.Context, a Agent, id ID, version int, in ReferralText, submit bool) (ID, error) {
	return s.draft(ctx, a, id, version, in, func(_ domain.Tx, rec *record) error {
		if submit {
			s.step(a, rec, Checking, "")
		}
		return nil
	})
}

// DraftAndPassOn is Draft, and then PassOn. Nothing is kept if either fails.
func (s *PartnerService) DraftAndPassOn(ctx context.Context, a Agent, id ID, version int, in ReferralText) (ID, error) {
	return s.draft(ctx, a, id, version, in, func(tx domain.Tx, rec *record) error {
		return s.advance(tx, a, rec, len(a.StepsFrom(Draft)), "")
	})
}

func (s *PartnerService) draft(
	ctx context.Context, a Agent, id ID, version int, in ReferralText, then func(domain.Tx, *record) error,
) (ID, error) {
	write := func(tx domain.Tx, rec *record) error {
		if rec.State != Draft {
			return errMoved
		}
		if id != "" {
			if rec.Edits != version {
				return domain.Stale(rec.file.ReferralText, in)
			}
			rec.Edits++
		}
		rec.file.ReferralText, rec.Discreet = in, in.isDiscreet()
		if err := domain.JoinFieldErrors(in.check(s.cfg.Today())...); err != nil {
			return err
		}
		return then(tx, rec)
	}
	if id != "" {
		return id, s.change(ctx, a, id, ofReferral, write)
	}
	rec := &record{Card: Card{ID: ID(s.cfg.NewID()), Partner: a.Partner.Code, State: Draft, Writer: a.actor.User}}
	return rec.ID, s.write(ctx, a, MayDraft, ofReferral, func(tx *domain.GuardedTx) error {
		if err := cmp.Or(write(tx, rec), checkRoom(tx, rec.Partner)); err != nil {
			return err
		}
		tx.Line.Why = string(rec.ID)
		return s.save(tx, rec)
	})
}

// isDiscreet reports whether the partner itself calls the referral secret.
func (t ReferralText) isDiscreet() bool { return len(t.Confidentiality) > 0 }

func (s *PartnerService) step(a Agent, rec *record, to State, why string) {
	rec.file.Steps = append(rec.file.Steps, ChainStep{From: rec.State, By: a.Name, At: s.now(), Why: why})
	rec.State = to
}

// takeStep runs f if the referral has as many steps as the agent saw. Nobody then signs a text that
// was sent back and changed meanwhile.
func (s *PartnerService) takeStep(ctx context.Context, a Agent, id ID, seen int, f func(domain.Tx, *record) error) error {
	return s.change(ctx, a, id, "step of a referral", func(tx domain.Tx, rec *record) error {
		if !rec.State.Unsent() || len(rec.file.Steps) != seen {
			return errMoved
		}
		if !a.MayTakeStep(rec.shownToPartner()) {
			return errNoRight
		}
		return f(tx, rec)
	})
}

// Advance takes the next step of the chain. The signature needs the partner's number, and sends the referral.
func (s *PartnerService) Advance(ctx context.Context, a Agent, id ID, seen int, number string) error {
	return s.takeStep(ctx, a, id, seen, func(tx domain.Tx, rec *record) error { return s.advance(tx, a, rec, 1, number) })
}

// PassOn is Advance for all of Agent.StepsFrom. Each step is recorded.
func (s *PartnerService) PassOn(ctx context.Context, a Agent, id ID, seen int, number string) error {
	return s.takeStep(ctx, a, id, seen, func(tx domain.Tx, rec *record) error {
		return s.advance(tx, a, rec, len(a.StepsFrom(rec.State)), number)
	})
}

// StepsFrom returns the step of an unsent referral at s, and those in a row after it that are the agent's by role.
func (a Agent) StepsFrom(s State) []State {
	steps := []State{s}
	for _, next := range Chain[slices.Index(Chain, s)+1:] {
		if !next.Unsent() || !a.MayAdvance(next) {
			break
		}
		steps = append(steps, next)
	}
	return steps
}

func (s *PartnerService) advance(tx domain.Tx, a Agent, rec *record, steps int, number string) error {
	for range steps {
		s.step(a, rec, Chain[slices.Index(Chain, rec.State)+1], "")
	}
	if rec.State != Sent {
		return nil
	}
	rec.file.Number = cmp.Or(number, rec.file.Number)
	return s.send(tx, rec, s.now())
}

// Return sends a referral back to its writer. The chain then begins again.
func (s *PartnerService) Return(ctx context.Context, a Agent, id ID, seen int, why string) error {
	return s.takeStep(ctx, a, id, seen, func(_ domain.Tx, rec *record) error {
		var f domain.Checker
		f.Need("why", why, domain.MaxValue)
		s.step(a, rec, Draft, why)
		return domain.JoinFieldErrors(f...)
	})
}

// Withdraw discards a draft, or takes back a referral whose answer the partner does not know.
// Staff read the latter before it is deleted. The partner sees the same whether or not it was answered.
func (s *PartnerService) Withdraw(ctx context.Context, a Agent, id ID) error {
	err := s.change(ctx, a, id, "withdrawal of a referral", func(_ domain.Tx, rec *record) error {
		switch rec.shownToPartner().State {
		case Draft:
			if rec.Shredded = true; rec.Writer == a.actor.User || slices.Contains(rec.StandIns, a.ID()) {
				return nil
			}
		case Sent, Received:
			rec.withdraw(s.now())
		case Withdrawn:
			if a.Role == Program { // it sends again what got no answer
				return errRepeated
			}
			return errMoved
		default:
			return errMoved
		}
		return a.need(MaySign)
	})
	if errors.Is(err, errRepeated) {
		return nil
	}
	return err
}

func (k *Card) withdraw(now time.Time) {
	if k.State == Sent {
		k.State, k.Withdrawn = Withdrawn, now
	} else {
		k.Recalled, k.Consent = true, ""
	}
	k.markUnread(now)
}

// Write sends a message to the balai. It needs a text or a report.
func (s *PartnerService) Write(ctx context.Context, a Agent, id ID, text string, report care.SafetyReport) error {
	if err := domain.JoinFieldErrors(report.Check()...); err != nil {
		return err
	}
	return s.change(ctx, a, id, ofMessage, func(tx domain.Tx, rec *record) error {
		if !rec.shown(true).TakesMessages() {
			return errNoMessages
		}
		reported := rec.file.Safety.NewIn(report)
		if text == "" && reported.IsEmpty() && !report.IsEmpty() { // the balai has all of it already
			return nil
		}
		return s.hearMessage(tx, rec, PartnerMessage{By: a.Name, Text: text}, escalation{}, reported)
	})
}

// hearMessage files a message of the partner, with what it newly reports. The case is hidden before the words reach it.
func (s *PartnerService) hearMessage(tx domain.Tx, rec *record, m PartnerMessage, raised escalation, reported care.SafetyReport) error {
	tx = domain.UnguardedTx(tx)
	rec.markUnread(s.now())
	rec.doubt(s.now(), m.Text)
	if rec.Case != "" && raised.any() {
		if err := s.cfg.Cases.Escalate(tx, rec.Case, raised.urgency, raised.groups); err != nil {
			return err
		}
	}
	if err := s.hearSafety(tx, rec, reported, m.Text); err != nil {
		return err
	}
	if !reported.IsEmpty() {
		m.Text = cmp.Or(m.Text, moreOnSafety)
	}
	return s.addMessage(tx, rec, "", m)
}

// Visit writes a visit of after-care into the case. It counts as that of month 3 or 6 if its day fits.
func (s *PartnerService) Visit(ctx context.Context, a Agent, id ID, v care.Visit) error {
	return s.change(ctx, a, id, "aftercare visit", func(tx domain.Tx, rec *record) error {
		if err := a.need(MayVisit); err != nil || !rec.progress.Aftercare {
			return cmp.Or(err, domain.Conflict.Because("no visit can be written for this referral"))
		}
		v.Way, v.Month = "lewat mitra", 0
		for _, month := range care.AftercareMonths {
			if v.Day >= rec.progress.Left.Months(month).Plus(-visitMargin) {
				v.Month = month
			}
		}
		var f domain.Checker
		f.Prose("condition", v.Condition, MaxText, true)
		f.Prose("problems", v.Problems, MaxText, false)
		f.Prose("next", v.Next, MaxText, false)
		if v.Day.Valid() && v.Day < rec.progress.Left {
			f.Addf("day", "is before the person left the balai")
		}
		rec.file.Visits = append(rec.file.Visits, v)
		rec.markUnread(s.now())
		rec.doubt(s.now(), v.Condition, v.Problems, v.Next)
		// The record has no field for an author from outside, and older nodes must be able to read it.
		v.Condition += fmt.Sprintf("\n(%s, %s)", a.Name, a.Partner.Name)
		if err := domain.JoinFieldErrors(f...); err != nil {
			return err
		}
		return s.cfg.Cases.AddOutsideVisit(domain.UnguardedTx(tx), rec.Case, v)
	})
}

// A Letter is what the balai referred to the partner. The name and the annex travel on paper only.
type Letter struct {
	ID                               domain.HandoffID
	Number, Initials, Reason, Wanted string
	Due                              domain.Day
	Answer                           string // one of referral.Replies, once it is answered
}

func letterOf(o referral.PartnerReferral) Letter {
	answer := cmp.Or(o.Reply, new(referral.Reply)).Answer
	return Letter{o.ID, o.Number, o.Initials, o.Letter.Reason, o.Letter.Wanted, o.Due, answer}
}

// openLetter returns a letter that the agent's partner may read, and names it in the trail.
func (s *PartnerService) openLetter(tx *domain.GuardedTx, a Agent, id domain.HandoffID) (referral.PartnerReferral, error) {
	o, found, err := s.cfg.Partners.OpenLetterTo(tx, a.Partner, id)
	if !found {
		return o, cmp.Or(err, errNoReferral)
	}
	tx.Line.Case, tx.Line.Handoff = o.Case, o.ID
	return o, nil
}

// Letter returns one referral of the balai to the agent's partner.
func (s *PartnerService) Letter(ctx context.Context, a Agent, id domain.HandoffID) (Letter, error) {
	var o referral.PartnerReferral
	err := s.read(ctx, a, MayReply, "letter to a partner", func(tx *domain.GuardedTx) (err error) {
		o, err = s.openLetter(tx, a, id)
		return err
	})
	return stored.ZeroOnError(letterOf(o), err)
}

// Reply answers such a referral in the agent's name.
func (s *PartnerService) Reply(ctx context.Context, a Agent, id domain.HandoffID, in referral.Reply) error {
	in.Signed = a.Name
	return s.write(ctx, a, MayReply, "answer of a partner", func(tx *domain.GuardedTx) error {
		o, err := s.openLetter(tx, a, id)
		if err != nil {
			return err
		}
		return s.cfg.Partners.FileReply(tx, o, in)
	})
}

// SetPlaces tells all balai how many places the agent's LKS has free today.
func (s *PartnerService) SetPlaces(ctx context.Context, a Agent, in partner.FreePlaces) error {
	return s.write(ctx, a, MayCount, "places", func(tx *domain.GuardedTx) error {
		return s.cfg.Partners.FilePlaces(tx, a.Partner.Code, in)
	})
}
