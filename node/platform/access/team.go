package access

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// TeamParts are what somebody may be in the team of a case.
var TeamParts = []string{
	"pekerja sosial", "manajer kasus", "psikolog", "perawat", "terapis", "konselor adiksi", "instruktur", "pengasuh", "pendamping",
}

// closest are the professions that work with sensitive data. The others see what they need for the
// day: an instructor does not need a diagnosis.
var closest = []string{"pekerja sosial", "manajer kasus", "psikolog", "perawat", "terapis", "konselor adiksi"}

// A TeamMember is one who helps with a case: sees it, and adds their own notes,
// documents and sections.
type TeamMember struct {
	User  domain.UserID `json:"user"`
	As    string        `json:"as"`
	Since time.Time     `json:"since"`
	Until time.Time     `json:"until,omitzero"` // zero: until taken out
	By    domain.UserID `json:"by"`
	// Narrow stays whatever role the account gets later, because one admin IT can change roles alone.
	Narrow bool `json:"narrow,omitempty" doc:"Sees what the profession needs, and not the file"`
	Guest  bool `json:"guest,omitempty" doc:"Only until she has answered what she was asked"`

	Through Workplace `json:"through,omitzero" doc:"The house or course whose staff they are; absent if they were added to this case"`

	GivesDoses bool `json:"givesDoses,omitempty" doc:"A carer whom the head lets give the listed doses in the person's house"`
}

var PastTeamsTable = stored.Table[TeamMember]{Name: table.PastTeams}

var TeamsTable = stored.Table[TeamMember]{Name: table.Teams}

// Holds reports whether m helps at that time.
func (m TeamMember) Holds(at time.Time) bool {
	return !at.Before(m.Since) && (m.Until.IsZero() || at.Before(m.Until))
}

// SeesSpecific reports whether m works with what is of class Specific.
func (m TeamMember) SeesSpecific() bool { return slices.Contains(closest, m.As) }

// NewTeamMember puts somebody into the team of a case.
type NewTeamMember struct {
	User  domain.UserID `json:"user"`
	As    string        `json:"as" doc:"What they do: psikolog, perawat, pengasuh and so on"`
	Until time.Time     `json:"until,omitzero" doc:"When it ends; left out: when they are taken out"`
}

// Check returns what is wrong with n at that time.
func (n NewTeamMember) Check(at time.Time) []domain.FieldError {
	var f domain.Checker
	f.Need("user", string(n.User), domain.MaxValue)
	f.ID("user", string(n.User))
	f.OneOf("as", n.As, TeamParts...)
	if !n.Until.IsZero() && !n.Until.After(at) {
		f.Addf("until", "lies in the past")
	}
	return f
}

// teamMemberOf returns only a member who was added to the case. Decisions need Authorizer.MemberOf.
func teamMemberOf(tx domain.Tx, user domain.UserID, id domain.CaseID) (m TeamMember, found bool, err error) {
	if id == "" || user == "" {
		return m, false, nil
	}
	found, err = TeamsTable.Get(tx, id, user, &m)
	return m, found && err == nil, wrapError("team", err)
}

// Team returns who helps with a case: those who were added to it, then the staff of its house and courses.
func (a *Accounts) Team(ctx context.Context, by domain.Actor, id domain.CaseID) ([]TeamMember, error) {
	var list []TeamMember
	err := a.guard.ReadCase(ctx, by, domain.ReadCase, "team", id, func(tx *domain.GuardedTx, _ domain.Case) (err error) {
		list, err = ShownTeam(tx, id, a.clock())
		return err
	})
	return stored.ZeroOnError(list, err)
}

// AddMember puts somebody into the team of a case, or changes what they do
// there. Those who assign the case may. The error is Invalid with the faulty
// fields, NotFound or Forbidden.
func (a *Accounts) AddMember(ctx context.Context, by domain.Actor, id domain.CaseID, in NewTeamMember) (TeamMember, error) {
	now := a.clock().UTC()
	if err := domain.JoinFieldErrors(in.Check(now)...); err != nil {
		return TeamMember{}, err
	}
	m := TeamMember{User: in.User, As: in.As, Since: now, Until: in.Until.UTC(), By: by.User}
	err := a.guard.WriteCase(ctx, by, domain.Assign, "team", id, func(tx *domain.GuardedTx, c domain.Case) error {
		row, err := getAccount(tx, in.User)
		m.Narrow = !slices.ContainsFunc(row.Roles, readsCases)
		if err = cmp.Or(checkNewHelper(tx, m.Narrow), err); err != nil {
			return err
		}
		if row.Disabled || slices.Contains(row.Roles, domain.AdminIT) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "user", Words: "cannot help with a case"})
		}
		if m.Narrow && slices.ContainsFunc(row.Roles, onlyAssists) && !slices.Contains(row.Roles, domain.Role(m.As)) {
			return domain.JoinFieldErrors(domain.FieldError{Field: "as", Words: "is not the profession of this account"})
		}
		if err := keepPastMember(tx, m.User, id, now); err != nil {
			return err
		}
		if err := indexMember(tx, m.User, id, true); err != nil {
			return err
		}
		if err := TeamsTable.Put(tx, id, m.User, m); err != nil {
			return fmt.Errorf("team: %w", err)
		}
		if m.Narrow && slices.ContainsFunc(row.Roles, onlyAssists) {
			return nil // the person appears on their first page, and a notice would lead to the file
		}
		return a.Tell(tx, Notice{Kind: NoticeTeam, Case: id, Number: c.Number, By: by.Name}, m.User)
	})
	return stored.ZeroOnError(m, err)
}

// DropMember takes somebody out of the team of a case; a second call changes nothing.
func (a *Accounts) DropMember(ctx context.Context, by domain.Actor, id domain.CaseID, user domain.UserID) error {
	return a.guard.WriteCase(ctx, by, domain.Assign, "team", id, func(tx *domain.GuardedTx, _ domain.Case) error {
		return leaveTeam(tx, user, id, a.clock())
	})
}

func leaveTeam(tx domain.Tx, user domain.UserID, id domain.CaseID, now time.Time) error {
	if err := keepPastMember(tx, user, id, now); err != nil {
		return err
	}
	if err := tx.Delete(table.Teams, string(id), string(user)); err != nil {
		return err
	}
	return indexMember(tx, user, id, false)
}
