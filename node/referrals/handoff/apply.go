package handoff

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/steps"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/replication/ledger"
)

// arrivalTime is when the receiving balai says that the person arrived, or the ledger's time
// if that day is impossible.
func (svc *Service) arrivalTime(rec record.Record, talk []referral.Remark, at time.Time) time.Time {
	day := domain.DayOf(at.In(svc.cfg.Zone))
	for _, r := range talk {
		if r.Act == ledger.Receive.String() && r.By == rec.To && r.Day != "" && r.Day < day &&
			r.Day >= domain.DayOf(rec.EarliestEvent().In(svc.cfg.Zone)) {
			return r.Day.In(svc.cfg.Zone).Add(12 * time.Hour)
		}
	}
	return at
}

// unread replaces a message that could not be decrypted.
const unread = "[cannot be opened: it was sealed to a key that is not here any more]"

// applyEvent writes what one event means here. It depends on the event and on what
// is stored, and the same event again changes nothing.
func (svc *Service) applyEvent(tx domain.Tx, s pulledEvent) error {
	own, mine, err := svc.closeAnsweredRows(tx, s)
	if err != nil {
		return err
	}
	if s.Act == ledger.Approve { // one officer's signature: nothing is decided by it
		return nil
	}
	if s.Act == ledger.SetBack {
		return svc.followSetBack(tx, s.Time)
	}
	switch s.Subject.Kind {
	case ledger.OfHandoff:
	case ledger.OfCase:
		return svc.applyReassignment(tx, s)
	default:
		// Both acts may put a sealing key in force that is not here: the node was put back to
		// an earlier day, or it replaced the key of its restore before the renewal arrived.
		if (s.Act == ledger.Rotate || s.Act == ledger.Renew) && s.Actor == ledger.NodeID(svc.cfg.Balai) {
			tx.After(func() { loop.Ring(svc.housekeeping) })
		}
		return nil
	}
	rec, found, err := record.Load(tx, domain.HandoffID(s.h.ID.String()))
	if err != nil {
		return err
	}
	if found && rec.Event >= s.N {
		return nil
	}
	if !found {
		if rec, err = svc.newRecord(tx, s); err != nil {
			return err
		}
	}
	svc.copyLedgerState(&rec, s)
	if found && svc.parted() && svc.past.again[effectPrint(s.Event)] {
		return record.Put(tx, rec) // it was carried out before this node returned
	}
	if err := svc.storeMessage(tx, rec, s, own, mine); err != nil {
		return err
	}
	if s.Act == ledger.Withdraw && rec.WasSentInError() {
		if err := record.UncountOffer(tx, rec, svc.cfg.Zone); err != nil {
			return err
		}
	}
	if err := svc.applyToCase(tx, &rec, s); err != nil {
		if !record.IsRefusal(err) {
			return err
		}
		svc.replica.Misaligned.Store(true)
		if !rec.Forgot {
			rec.Trouble = record.InWords(err)
			svc.cfg.Log.Error("an event could not be carried out here", "event", s.N, "act", s.Act, "handoff", rec.ID, "err", err)
		}
	}
	if err := svc.documents.FollowDocuments(tx, &rec, s.Act); err != nil {
		return err
	}
	return errors.Join(record.Put(tx, rec), svc.repeatRetractions(tx, rec, s))
}

// closeAnsweredRows closes the outbox rows that an event of this balai answers, and
// returns what was written on them.
func (svc *Service) closeAnsweredRows(tx domain.Tx, s pulledEvent) (w record.Message, mine bool, err error) {
	if s.Actor != ledger.NodeID(svc.cfg.Balai) {
		return w, false, nil
	}
	rows, err := outbox.PendingOf(tx, func(r outbox.Row) bool { return answers(s, r) || overtakes(s, r) })
	if err != nil {
		return w, false, err
	}
	for _, r := range rows {
		if overtakes(s, r) {
			if err := svc.outbox.Close(tx, r, outbox.Rejected, "withdrawn before the ledger had it", 0); err != nil {
				return w, false, err
			}
			continue
		}
		mine = true
		if w, err = outbox.LoadMessage(tx, r); err != nil {
			return w, false, err
		}
		if err := svc.outbox.Close(tx, r, outbox.Committed, "", s.N); err != nil {
			return w, false, err
		}
	}
	return w, mine && w.Said(), nil
}

// answers reports whether s is what r asked for: its command, or, for a row out
// of a backup, the same act of the same handoff, which this node signed after
// the backup was made and has forgotten.
func answers(s pulledEvent, r outbox.Row) bool {
	if r.Command == s.cmd.ID {
		return true
	}
	return r.State == outbox.Undecided && r.LedgerAct() == s.Act && sameHandoff(s, r)
}

// overtakes reports whether s is the withdrawal of an offer that waits in r: the
// ledger will never take that offer.
func overtakes(s pulledEvent, r outbox.Row) bool {
	return s.Act == ledger.Withdraw && r.Offer != nil && sameHandoff(s, r)
}

func sameHandoff(s pulledEvent, r outbox.Row) bool { return string(r.Handoff) == s.h.ID.String() }

// newRecord makes the row of a handoff that is new here: an offer to us, or one
// of our own that this node forgot because it was restored.
func (svc *Service) newRecord(tx domain.Tx, s pulledEvent) (rec record.Record, err error) {
	h := s.h
	rec = record.Record{Stored: referral.Stored{Handoff: referral.Handoff{
		ID:          domain.HandoffID(h.ID.String()),
		Kind:        record.KindWord(h.Kind),
		Box:         referral.In,
		From:        domain.BalaiCode(h.From),
		To:          domain.BalaiCode(h.To),
		Residential: h.Residential,
		Packet:      record.PacketNone,
		Created:     h.Offered.Time(),
	}}, Content: h.Content, SealKey: h.SealKey, Salt: record.NewSalt()}
	if rec.Merger, err = svc.isMerger(h); err != nil {
		return rec, err
	}
	if !h.Group.IsZero() && !rec.Merger {
		rec.Group = h.Group.String()
	}
	if !h.Case.IsZero() {
		rec.Handle = h.Case.String()
	}
	rec.Held = string(rec.ID)
	if h.Side(ledger.NodeID(svc.cfg.Balai)) == ledger.Destination {
		rec.Erased, err = takeErasedMark(tx, rec.ID)
		return rec, err
	}
	rec.Box, rec.Forgot = referral.Out, true
	if rec.Handle == "" {
		return rec, nil
	}
	if rec.Case, err = svc.records.ConfirmCase(tx, rec.Handle, s.caseSeen); err != nil || rec.Case == "" {
		return rec, err
	}
	rec.Held = string(rec.Case)
	if rec.Merger {
		err = caseload.BeginSuccession(tx, rec.Case, rec.ID, svc.records.Now())
	} else if h.Stage == ledger.Received {
		err = svc.cfg.Cases.Unclose(tx, rec.Case)
	}
	if err != nil {
		return rec, err
	}
	mark, err := svc.cfg.Cases.MarkOf(tx, rec.Case)
	if err != nil {
		return rec, err
	}
	if _, err = svc.cfg.Cases.Freeze(tx, "", rec.Case, mark, rec.ID, rec.To); err != nil {
		if !record.IsRefusal(err) {
			return rec, err
		}
		svc.replica.Misaligned.Store(true) // it may have left more than once since
	}
	return rec, nil
}

// copyLedgerState copies into rec what the event and the ledger say.
func (svc *Service) copyLedgerState(rec *record.Record, s pulledEvent) {
	rec.Event = s.N
	if s.Act != ledger.Deliver && s.Act != ledger.Read && s.Act != ledger.Fade {
		rec.Aside = record.WallTime(0) // the other side is there after all
		rec.Stage, rec.Head, rec.Last = s.Outcome.Stage.String(), s.Outcome.Head, s.Act.String()
		if s.Act == ledger.Depart && rec.Departed.IsZero() { // else the sender has said when
			rec.Departed = s.Time.Time()
		}
		switch s.Act {
		case ledger.Accept:
			rec.Ticks.Accepted = record.WallTime(s.Time)
		case ledger.Cancel:
			rec.CancelAsked = record.WallTime(s.Time)
		default:
		}
		rec.HideVoidDeparture()
		if s.step.Reason != 0 {
			rec.Reason = steps.ReasonWord(s.Act, s.step.Reason)
		}
	}
	h := s.h
	rec.CopyTimes(h)
	rec.Conditional, rec.Redirect, rec.Epoch = h.Conditional, domain.BalaiCode(h.Redirect), max(rec.Epoch, s.Outcome.Epoch)
}

// storeMessage stores the summary or message that came with the event.
func (svc *Service) storeMessage(tx domain.Tx, rec record.Record, s pulledEvent, own record.Message, mine bool) error {
	if s.summary == nil && s.message == nil && !mine && !s.closed {
		return nil
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if err := families.StoreFamilyNews(tx, rec, &p, s.Act, s.summary, s.message); err != nil {
		return err
	}
	by := domain.BalaiCode(s.Actor)
	switch {
	case mine && !own.IsRemark(), s.message != nil && s.message.Said() && !s.message.IsRemark():
	case mine:
		p.Talk = append(p.Talk, own.Remark(by, s.Time))
	case s.message != nil:
		s.message.Act = s.Act.String() // what was done is what was signed
		if s.Act == ledger.Receive && !s.step.Record.IsZero() && s.step.Record != s.digest {
			s.message.Text = "[this is not the handover record that was signed] " + s.message.Text
		}
		p.Talk = append(p.Talk, s.message.Remark(by, s.Time))
	case s.summary != nil:
		sum := clipSummary(s.summary.FromWords())
		p.Summary = &sum
	case s.closed:
		p.Talk = append(p.Talk, referral.Remark{Act: s.Act.String(), By: by, At: s.Time.Time(), Text: unread})
	}
	return record.PutCorrespondence(tx, rec, p)
}

// clipSummary cuts what another balai wrote to what a person here could have
// written.
func clipSummary(s referral.Summary) referral.Summary {
	for _, f := range []*string{&s.Reason, &s.Wanted, &s.Given, &s.Health, &s.Journey, &s.Contact} {
		*f = envelope.Clip(*f, referral.MaxLetter)
	}
	for _, f := range []*string{&s.Initials, &s.AgeBand, &s.Sex, &s.Cluster, &s.Region, &s.Number, (*string)(&s.Bidang)} {
		*f = envelope.Clip(*f, record.MaxField)
	}
	s.PPKS, s.Ragam = s.PPKS[:min(len(s.PPKS), domain.MaxCodes)], s.Ragam[:min(len(s.Ragam), domain.MaxCodes)]
	s.AgeEstimate = referral.AgeEstimate(envelope.Clip(string(s.AgeEstimate), record.MaxField))
	s.Household = clipHousehold(s.Household)
	if s.Secrecy != nil { // nobody here could have a grant for a group that this program does not know
		known := slices.DeleteFunc(slices.Clone(*s.Secrecy), func(g domain.Secrecy) bool { return !slices.Contains(domain.Secrecies, g) })
		s.Secrecy = &known
	}
	return s
}

// applyToCase updates the local case to match the handoff.
func (svc *Service) applyToCase(tx domain.Tx, rec *record.Record, s pulledEvent) error {
	if !rec.HasFailed() { // a recovered federation may have lost the end
		if err := record.SettleLapse(tx, rec, ""); err != nil {
			return err
		}
	}
	if s.Act == ledger.Accept && rec.Kind == referral.Transfer {
		if err := svc.inheritJourney(tx, rec); err != nil {
			return err
		}
	}
	if rec.Box == referral.In {
		return svc.applyAtDestination(tx, rec, s)
	}
	if rec.Kind != referral.Transfer {
		return nil
	}
	if s.Act == ledger.Accept { // also without the case, which may be rebuilt from the copy of the destination
		rec.Accepted = true
	}
	if rec.Case == "" { // if it is here after all, alignIfNeeded corrects it
		svc.replica.Misaligned.Store(true)
		return nil
	}
	return svc.applyAtSource(tx, rec, s)
}

func (svc *Service) applyAtSource(tx domain.Tx, rec *record.Record, s pulledEvent) error {
	if err := svc.cfg.Cases.SawEpoch(tx, rec.Case, s.Outcome.Epoch); err != nil {
		return err
	}
	stage := s.Outcome.Stage
	switch {
	case s.Act == ledger.Deliver, s.Act == ledger.Read, s.Act == ledger.Fade, !stage.Ended():
	case stage == ledger.Received:
		if rec.Packet == record.PacketLost {
			rec.Trouble = ""
		}
		p, err := record.LoadCorrespondence(tx, *rec)
		if err != nil {
			return err
		}
		before, err := domain.CaseOf(tx, rec.Case)
		if err != nil {
			return err
		}
		if err := svc.keepNurses(tx, rec); err != nil {
			return err
		}
		_, err = svc.cfg.Cases.HandOver(tx, caseload.Stub{
			Case:    rec.Case,
			Handoff: rec.ID,
			To:      rec.To,
			Epoch:   s.Outcome.Epoch,
			At:      svc.arrivalTime(*rec, p.Talk, s.Time.Time()),
			Contact: contactIn(p.Talk, rec.To),
		})
		if err != nil && !record.IsRefusal(err) || !rec.Forgot && before.Revision == rec.Frozen {
			return err
		}
		return errors.Join(err, svc.changes.ForwardChanges(tx, *rec))
	default:
		if rec.Packet == record.PacketLost {
			rec.Trouble = ""
		}
		if rec.Accepted { // the other side may have written addenda
			rec.Follow = record.FollowWanted
			svc.fetches.Schedule(tx, rec.ID)
		}
		if err := svc.keepJourney(tx, rec); err != nil {
			return err
		}
		_, err := svc.cfg.Cases.Thaw(tx, rec.Case, rec.ID)
		return err
	}
	return nil
}

// contactIn is whom to call at a balai, as its handover record says.
func contactIn(talk []referral.Remark, at domain.BalaiCode) (contact string) {
	for _, r := range talk {
		if c := r.Form["receivedBy"]; r.By == at && c != "" {
			contact = c
		}
	}
	return contact
}

func (svc *Service) applyAtDestination(tx domain.Tx, rec *record.Record, s pulledEvent) error {
	transfer := rec.Kind == referral.Transfer
	switch stage := s.Outcome.Stage; {
	case s.Act == ledger.Offer:
		if s.h.Delivered == 0 && !s.h.Stage.Ended() {
			return svc.outbox.QueueReceipt(tx, *rec, ledger.Deliver)
		}
	case s.Act == ledger.Deliver, s.Act == ledger.Read, s.Act == ledger.Fade, !transfer:
	case rec.Erased && rec.Case == "" && (s.Act == ledger.Accept || stage == ledger.Received): // see stopErasedArrival
		rec.Accepted, rec.Packet = true, record.PacketGone
	case s.Act == ledger.Accept:
		rec.Accepted, rec.Packet = true, record.PacketFetching
		svc.fetches.Schedule(tx, rec.ID)
	case stage == ledger.Received:
		rec.Follow = record.FollowWanted
		svc.fetches.Schedule(tx, rec.ID)
		if rec.Case == "" { // restored: the file comes again, and the case is ours with it
			return nil
		}
		p, err := record.LoadCorrespondence(tx, *rec)
		if err == nil {
			_, err = svc.cfg.Cases.TakeOver(tx, rec.Case, rec.ID, s.Outcome.Epoch, svc.arrivalTime(*rec, p.Talk, s.Time.Time()))
		}
		if err != nil {
			return err
		}
		return svc.families.AdoptLinks(tx, *rec)
	case stage.Ended():
		return svc.endAtDestination(tx, rec)
	}
	return nil
}

// applyReassignment carries out what officers decided about a case whose balai was
// silent beyond its lease. If it was ours it is not any more: what is here is
// kept, read-only.
func (svc *Service) applyReassignment(tx domain.Tx, s pulledEvent) error {
	id, err := svc.records.ConfirmCase(tx, s.Subject.ID().String(), s.caseSeen)
	if err != nil || id == "" {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	to := domain.BalaiCode(s.Outcome.Owner)
	// The command of the officers is the transfer that moved the case.
	by := domain.HandoffID(s.cmd.ID.String())
	switch {
	case c.AwaitsHandover():
		err = svc.reassignInCare(tx, c, s)
	case to == svc.cfg.Balai && c.State != domain.Open:
		if err = svc.endOpen(tx, &c, s); err == nil {
			_, err = svc.cfg.Cases.TakeBack(tx, id, by, s.Outcome.Epoch)
		}
	case to == svc.cfg.Balai || c.State == domain.HandedOver:
		return svc.cfg.Cases.SawEpoch(tx, id, s.Outcome.Epoch)
	default:
		if err = svc.endOpen(tx, &c, s); err == nil {
			err = svc.aligner.SurrenderCase(tx, caseload.Stub{Case: id, Handoff: by, To: to, Epoch: s.Outcome.Epoch, At: s.Time.Time()})
		}
	}
	if record.IsRefusal(err) {
		svc.cfg.Log.Error("what officers decided about a case could not be carried out here", "case", id, "event", s.N, "err", err)
		return nil
	}
	return err
}

// endOpen ends the transfer that was open when a case was reassigned.
func (svc *Service) endOpen(tx domain.Tx, c *domain.Case, s pulledEvent) error {
	if _, err := record.ReplaceLapsed(tx, c.ID); err != nil {
		return err
	}
	if c.State != domain.OnOffer && c.State != domain.Arriving {
		return nil
	}
	rec, found, err := record.Load(tx, c.Handoff)
	if err != nil || !found {
		return err
	}
	endByReassignment(&rec, s)
	if c.State == domain.OnOffer && domain.BalaiCode(s.Outcome.Owner) == svc.cfg.Balai {
		if err := svc.keepJourney(tx, &rec); err != nil {
			return err
		}
	}
	if c.State == domain.OnOffer {
		_, err = svc.cfg.Cases.Thaw(tx, c.ID, rec.ID)
	} else {
		_, err = svc.cfg.Cases.Release(tx, c.ID, rec.ID)
	}
	if err != nil && !record.IsRefusal(err) {
		return err
	}
	return record.Put(tx, rec)
}

// clipHousehold keeps only the codes that this program knows.
func clipHousehold(members []referral.AccompanyingMember) []referral.AccompanyingMember {
	members = slices.Clone(members[:min(len(members), referral.MaxHousehold)])
	for i, m := range members {
		if m.Sex != "L" && m.Sex != "P" {
			members[i].Sex = ""
		}
		if !slices.Contains([]string{"0-5", "6-17", "18-59", "60+"}, m.AgeBand) {
			members[i].AgeBand = ""
		}
	}
	return members
}
