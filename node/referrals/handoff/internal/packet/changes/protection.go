package changes

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
)

// No entry arrives without the secrecy groups of its case, or without a death. This release takes both from every set.
// Release 0.6 takes them only from the other end of its own transfer, until that one's last word, and 0.5 never.
// For those the entries wait. They get a warning and a task in their place, and the author gets a task too.

// A transfer is a handoff with its correspondence.
type transfer struct {
	record.Record
	record.Correspondence
}

// takeProtection puts into the addenda of set the groups and the death that are news from the other end of rec.
func takeProtection(tx domain.Tx, id domain.CaseID, rec record.Record, state *record.ChangeState, set *changeSet) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	if rec.SharesChanges() {
		set.ToldGroups = knownGroups(set.Heard)
	}
	if set.LostGroups > 0 && len(state.Groups) >= set.LostGroups { // this balai was told of the true ones
		set.Groups = state.Groups
	}
	taken := record.Protection{Groups: state.Groups, Death: state.Death}
	hasLastWord := rec.IsOver() && rec.Follow != record.FollowWanted
	if hasLastWord {
		if err := set.dropDisprovedDeath(tx, c); err != nil {
			return err
		}
	}
	set.noteNews(c, &taken, !hasLastWord)
	if len(set.ToldGroups) > 0 && set.LostGroups == 0 {
		set.ToldGroups = knownGroups(slices.Concat(set.ToldGroups, set.Groups))
	}
	state.Groups, state.Death = taken.Groups, taken.Death
	return nil
}

func knownGroups(said []domain.Secrecy) []domain.Secrecy {
	return slices.DeleteFunc(slices.Clone(domain.Secrecies), func(g domain.Secrecy) bool { return !slices.Contains(said, g) })
}

// takeEarlierProtection is takeProtection for a balai that had the case before the one that sent it here.
func takeEarlierProtection(tx domain.Tx, id domain.CaseID, set *changeSet) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	first, err := firstTransferOf(tx, id)
	if err != nil {
		return err
	}
	if err := set.dropDisprovedDeath(tx, c); err != nil {
		return err
	}
	set.noteNews(c, &first.Changes.Earlier, false)
	if first.Held == "" {
		return nil
	}
	return record.PutCorrespondence(tx, first.Record, first.Correspondence)
}

// firstTransferOf returns the earliest accepted transfer of a case here. It is zero if there is none.
func firstTransferOf(tx domain.Tx, id domain.CaseID) (first transfer, _ error) {
	links, err := stored.Rows[caseload.HandoffLink](tx, table.CaseHandoffs, id)
	if err != nil {
		return first, err
	}
	for _, link := range links {
		rec, _, err := record.Load(tx, link.Handoff)
		if err != nil {
			return first, err
		}
		if rec.Accepted && (first.ID == "" || rec.Created.Before(first.Created)) {
			first.Record = rec
		}
	}
	if first.Held == "" {
		return first, nil
	}
	first.Correspondence, err = record.LoadCorrespondence(tx, first.Record)
	return first, err
}

// dropDisprovedDeath is for an author who does not care for the person any more. Its copy may still have a death that was
// taken back since. A death that it has recorded itself also comes as a notice, which staff here decide.
func (s *changeSet) dropDisprovedDeath(tx domain.Tx, c domain.Case) error {
	if s.Death.Day == "" {
		return nil
	}
	steps, err := stored.Rows[domain.Step](tx, table.Steps, c.ID)
	if err != nil {
		return err
	}
	const easternIndonesia = 9 * time.Hour
	knownAlive := caseload.Bundle{Case: c, Steps: steps}.DeathTakenBack()
	if dayBegins := s.Death.Day.In(time.UTC).Add(-easternIndonesia); knownAlive.After(dayBegins) {
		s.Death = record.DeathClaim{}
	}
	return nil
}

// noteNews takes each group and each claim of a death once, so that the responsible balai can lift it. An author who
// does not care for the person any more can take back only a death that came from afar.
func (s *changeSet) noteNews(c domain.Case, taken *record.Protection, authorCares bool) {
	for _, group := range knownGroups(s.Groups) {
		if !slices.Contains(taken.Groups, group) {
			taken.Groups, s.NewGroups = append(taken.Groups, group), append(s.NewGroups, group)
		}
	}
	s.ToldDeath.Day, s.ToldDeath.Written = s.Death.Day, s.DeathWritten
	isOwnDeath := c.Died != "" && c.Died != taken.Death.Day
	if s.Death.Outranks(taken.Death.Of(c)) && (authorCares || !isOwnDeath) {
		taken.Death, s.NewDeath = s.Death, &s.Death.Day
	}
}

// hasArrived reports whether the other end has confirmed something that protects, and so has taken it.
func (t transfer) hasArrived(protection changeSet, at domain.BalaiCode) bool {
	return at == t.Other() && len(entriesOf(protection, at).without(t.Changes.Arrived)) == 0
}

// lacksGroup reports whether a balai may have the case without one of its groups.
func (t transfer) lacksGroup(c domain.Case, to domain.BalaiCode) bool {
	return slices.ContainsFunc(c.Groups(), func(g domain.Secrecy) bool {
		wentWithFile := slices.Contains(t.Changes.Groups, g) || t.Summary != nil && slices.Contains(t.Summary.Groups(), g)
		return !wentWithFile && !t.hasArrived(changeSet{Groups: []domain.Secrecy{g}}, to)
	})
}

// awaitsLastWord reports whether a balai that runs release 0.6 would still take protection under t.
func (t transfer) awaitsLastWord(to domain.BalaiCode) bool {
	_, tookAddenda := t.Ready[packet.PartAddenda]
	isOver := t.Settled || tookAddenda || t.Changes.Held
	return to == t.Other() && (!t.HasEnded() || !isOver)
}

// holdIfUnprotected replaces the entries of out by a warning, if a balai would drop what protects them.
func (svc *Service) holdIfUnprotected(out *outgoing, t transfer, c domain.Case, to domain.BalaiCode) error {
	lacksDeath := out.set.Death.Day != "" && !t.hasArrived(changeSet{Death: out.set.Death}, to)
	if (lacksDeath || t.lacksGroup(c, to)) && !t.awaitsLastWord(to) {
		takes, isKnown := svc.cfg.TakesAnyProtection(to)
		if !isKnown {
			return replica.ErrNotSeenYet
		}
		out.isHeld = !takes
	}
	var err error
	switch {
	case out.isHeld:
		out.set = changeSet{}
		out.set.Addenda, err = warningFor(svc, t.Record, c)
	case t.Changes.Told:
		ending := care.ProtectionEntry{Ends: []string{string(idOfWarning(t.Record, "warning"))}, Why: warningEnded}
		out.set.Addenda, err = out.set.WithProtectionEntry(recordOf(svc, t.Record, c, "end", ending))
	}
	return err
}

// The file is Indonesian. These texts do not say why the entries wait.
const (
	warningText  = "Obat, alergi dan catatan mungkin belum lengkap. Telepon "
	taskText     = "Telepon hari ini: ada catatan yang baru dapat diterima setelah SERASI di sini diperbarui. Tanyakan isinya kepada "
	warningEnded = "Catatannya sudah diterima"
)

func idOfWarning(rec record.Record, part string) care.ID {
	sum := sha256.Sum256([]byte("held " + part + " " + string(rec.ID)))
	return care.ID(hex.EncodeToString(sum[:16]))
}

func recordOf[T any](svc *Service, rec record.Record, c domain.Case, part string, data T) care.Record[T] {
	return care.Record[T]{
		ID: idOfWarning(rec, part), Case: c.ID, Balai: svc.cfg.Balai, Written: c.Changed, Handoff: rec.ID, Version: 1, Data: data,
	}
}

// warningFor uses only rows that release 0.5 knows.
func warningFor(svc *Service, rec record.Record, c domain.Case) (caseload.Addenda, error) {
	author := string(svc.cfg.Balai)
	if phone := svc.cfg.DutyPhone(svc.cfg.Balai); phone != "" {
		author += ", " + phone
	}
	a := caseload.Addenda{Handoff: rec.ID}
	a.Care.Tasks = append(a.Care.Tasks, recordOf(svc, rec, c, "task", care.Task{What: taskText + author, Due: svc.cfg.Today()}))
	return a.WithProtectionEntry(recordOf(svc, rec, c, "warning", care.ProtectionEntry{Warning: warningText + author}))
}

// noteHeld asks the lead to phone, once for each balai.
func noteHeld(svc *Service, rec *record.Record, state *record.ChangeState, from domain.BalaiCode) {
	state.Held, state.Told = true, true
	if rec.WithheldFrom != from {
		rec.Withheld, rec.WithheldFrom = svc.cfg.Records.Now(), from
	}
}

// addendaOrWarning is what a balai gets that runs release 0.5 or earlier.
func addendaOrWarning(
	ctx context.Context, svc *Service, rec record.Record, id domain.CaseID, to domain.BalaiCode, of caseload.Owed,
) (a caseload.Addenda, _ error) {
	var isHeld bool
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		c, err := domain.CaseOf(tx, id)
		if err != nil {
			return err
		}
		p, err := record.LoadCorrespondence(tx, rec)
		if err != nil {
			return err
		}
		isHeld = transfer{rec, p}.lacksGroup(c, to)
		if isHeld {
			a, err = warningFor(svc, rec, c)
		} else {
			a, err = svc.addendaFor(tx, id, to, of)
		}
		return err
	})
	if err != nil || !isHeld {
		return a, err
	}
	return a, svc.cfg.Records.Update(ctx, rec.ID, func(tx domain.Tx, rec record.Record) error { return holdLate(svc, tx, rec, to) })
}

// holdLate keeps the late addenda owed, although a balai was told of them. ReaddressLate offers them again.
func holdLate(svc *Service, tx domain.Tx, rec record.Record, from domain.BalaiCode) error {
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	noteHeld(svc, &rec, &p.Changes, from)
	if err := putBoth(tx, rec, p); err != nil {
		return err
	}
	row, err := lateRowOf(tx, rec.Handle)
	if err != nil {
		return err
	}
	if row.Case == "" {
		row = record.LateAddenda{Case: rec.Case, Handoff: rec.ID, At: svc.cfg.Records.Now()}
	}
	row.To = ""
	return tx.Put(table.LateAddenda, domain.NodeOwner, rec.Handle, row)
}

// releaseHeld ends the wait and the task to phone, once a balai has confirmed the entries.
func releaseHeld(rec *record.Record, state *record.ChangeState) {
	if state.Held {
		state.Held, rec.Withheld, rec.WithheldFrom = false, time.Time{}, ""
	}
}
