package changes

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/record"
)

// No entry arrives without the secrecy groups of its case, or without a death. Both are taken from every set.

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

func knownGroups(said []domain.ConfidentialityGroup) []domain.ConfidentialityGroup {
	return slices.DeleteFunc(slices.Clone(domain.ConfidentialityGroups), func(g domain.ConfidentialityGroup) bool {
		return !slices.Contains(said, g)
	})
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
	links, err := caseload.CaseHandoffsTable.Rows(tx, id)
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
	steps, err := domain.StepsTable.Rows(tx, c.ID)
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
