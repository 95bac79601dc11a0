package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// These revocations say what somebody has now. A restored node takes away what it has beyond that, and adds nothing,
// because the thief of an old disk can forge a record.

// The topics of the revocations. The words are stored.
const (
	rolesTopic        = "roles"
	partnerRolesTopic = "partner roles"
	dutyTopic         = "duty"
	teamPlaceTopic    = "team place"
)

// LostUnitOfAccount replaces a unit that a supervisor had left in work which a restore has lost. No case has this unit.
const LostUnitOfAccount = "Unit akun hilang saat pemulihan"

// StaffRules returns the rules for the roles and the unit of an account, for duty, and for a changed place in a team.
func (a *Accounts) StaffRules() revocation.Rules {
	return revocation.Rules{
		{Table: table.Users, Topic: rolesTopic, Read: readRoles, Apply: a.inTransaction(a.revokeRoles)},
		{Table: table.PartnerUsers, Topic: partnerRolesTopic, Read: readRoles, Apply: a.inTransaction(a.revokePartnerRoles)},
		{Table: table.Settings, Topic: dutyTopic, OnlyRow: dutyRow.ID, Read: readDuty, Apply: a.inTransaction(a.revokeDuty)},
		{Table: table.Teams, Topic: teamPlaceTopic, OfCase: true, Read: readTeamPlace, Apply: a.inTransaction(a.narrowTeamPlace)},
	}
}

func (a *Accounts) inTransaction(apply func(domain.Tx, revocation.Effect) error) func(context.Context, revocation.Effect) error {
	return func(ctx context.Context, e revocation.Effect) error {
		err := a.store.Update(ctx, func(tx domain.Tx) error { return apply(tx, e) })
		if errors.Is(err, domain.NotFound) { // it began after this store was copied
			return nil
		}
		return err
	}
}

func (a *Accounts) recordRepetition(tx domain.Tx, what string) error {
	return a.trail.Record(tx, lineOf(domain.Actor{Via: "node"}, "end access", domain.Done, what))
}

func encodeSays(v any) (says string, known bool, _ error) {
	text, err := json.Marshal(v)
	return string(text), true, err
}

func decodeSays[T any](says string) (v T, _ error) {
	if err := json.Unmarshal([]byte(says), &v); err != nil {
		return v, fmt.Errorf("read a revocation of access: %w", err)
	}
	return v, nil
}

// laterRoles is what the revocation of roles says, as JSON.
type laterRoles struct {
	Roles []domain.Role `json:"roles"`
	Unit  string        `json:"unit"` // a hash, because a revocation holds no text
}

func hashOfUnit(unit string) string { return hashOf("unit " + unit)[:16] }

// readRoles says nothing of an account that was never changed.
func readRoles(tx domain.Tx, e revocation.Effect) (says string, known bool, _ error) {
	row, err := stored.As[domain.User](e.Table).Row(tx, e.Owner, e.ID)
	if row.Version <= 1 {
		return "", false, err
	}
	return encodeSays(laterRoles{Roles: slices.Sorted(slices.Values(row.Roles)), Unit: hashOfUnit(row.Unit)})
}

// lesserRoles has, for a role, those that open no case beyond it, except through a place in a team.
var lesserRoles = map[domain.Role][]domain.Role{
	domain.Head:       {domain.FrontDesk},
	domain.Supervisor: {domain.Worker, domain.FrontDesk},
	domain.Worker:     {domain.FrontDesk},
}

func includesRole(roles []domain.Role, role domain.Role) bool {
	return slices.ContainsFunc(roles, func(has domain.Role) bool { return has == role || slices.Contains(lesserRoles[has], role) })
}

// narrow returns u with what both u and the record allow. A supervisor who became a worker thus goes on as a worker.
func (later laterRoles) narrow(u domain.User) domain.User {
	var roles []domain.Role
	for _, role := range slices.Concat(u.Roles, later.Roles) {
		isInBoth := includesRole(u.Roles, role) && includesRole(later.Roles, role)
		isImplied := !slices.Contains(u.Roles, role) && includesRole(roles, role)
		if isInBoth && !isImplied && !slices.Contains(roles, role) {
			roles = append(roles, role)
		}
	}
	// An IT admin never sees a case, whatever their other roles are. So that role takes access away by being there.
	if slices.Contains(u.Roles, domain.AdminIT) != slices.Contains(later.Roles, domain.AdminIT) {
		roles = slices.DeleteFunc(roles, isBarredToAdmin)
	}
	u.Roles = roles
	if slices.Contains(roles, domain.Supervisor) && hashOfUnit(u.Unit) != later.Unit {
		u.Unit = LostUnitOfAccount
	}
	return u
}

// isBarredToAdmin reports whether a role allows something that an IT admin may never do.
func isBarredToAdmin(role domain.Role) bool {
	for _, byRole := range permissions {
		if byRole[domain.AdminIT].never && byRole[role].may {
			return true
		}
	}
	return false
}

// withPendingRoles returns an account without the roles and the unit whose loss was heard, and is not carried out yet.
func withPendingRoles(tx domain.Tx, row account) (account, error) {
	topic := rolesTopic
	if partners, ok := tx.(partnerTx); ok {
		tx, topic = partners.tx, partnerRolesTopic
	}
	says, err := revocation.PendingOf(tx, revocation.Subject(topic, string(row.ID)))
	if says == "" {
		return row, err
	}
	if later, malformed := decodeSays[laterRoles](says); malformed == nil { // a forged record must lock nobody out for good
		row.User = later.narrow(row.User)
	}
	return row, nil
}

func (a *Accounts) revokeRoles(tx domain.Tx, e revocation.Effect) error {
	later, err := decodeSays[laterRoles](e.Says)
	if err != nil {
		return err
	}
	row, err := getAccount(tx, domain.UserID(e.ID))
	if err != nil {
		return err
	}
	next := later.narrow(row.User)
	wasPromoted := slices.Contains(next.Roles, domain.Worker) && !slices.Contains(later.Roles, domain.Worker)
	if wasPromoted {
		if err := a.leaveFullTeamPlaces(tx, row.ID); err != nil {
			return err
		}
	}
	if slices.Equal(next.Roles, row.Roles) && next.Unit == row.Unit {
		return nil
	}
	if slices.Contains(row.Roles, domain.Head) { // or one person alone could do what takes two
		if err := headRow.Put(tx, true); err != nil {
			return err
		}
	}
	list := entranceList{facts: a.facts}
	if err := list.shutOut(row.ID, func(row *account) { row.Roles, row.Unit = next.Roles, next.Unit })(tx); err != nil {
		return err
	}
	if err := keepRightToReview(tx, row); err != nil {
		return err
	}
	return a.recordRepetition(tx, "roles:"+row.Login)
}

// leaveFullTeamPlaces takes an account out of the teams in which it reads the file. They open it to a worker,
// but not to the supervisor whom that worker has become.
func (a *Accounts) leaveFullTeamPlaces(tx domain.Tx, user domain.UserID) error {
	var cases []domain.CaseID
	err := TeamsTable.ScanAll(tx, func(owner, id string, decode func(*TeamMember) error) (bool, error) {
		if id != string(user) {
			return true, nil
		}
		var m TeamMember
		err := decode(&m)
		if !m.Narrow {
			cases = append(cases, domain.CaseID(owner))
		}
		return true, err
	})
	if err != nil {
		return err
	}
	for _, id := range cases {
		if err := leaveTeam(tx, user, id, a.clock()); err != nil {
			return err
		}
	}
	return nil
}

// keepRightToReview lets the last head and the last IT admin review, although they have just lost that role. Their
// successors' accounts may be lost, and without a review nobody could make new ones. was is the account before the loss.
func keepRightToReview(tx domain.Tx, was account) error {
	s, on, err := suspensionOf(tx)
	if !on {
		return err
	}
	for _, role := range []domain.Role{domain.Head, domain.AdminIT} {
		holders, err := activeAccounts(tx, func(row account) bool { return row.Password != "" && slices.Contains(row.Roles, role) })
		if err != nil {
			return err
		}
		if len(holders) > 0 || !slices.Contains(was.Roles, role) {
			continue
		}
		if s.ReviewRoles == nil {
			s.ReviewRoles = map[domain.UserID][]domain.Role{}
		}
		s.ReviewRoles[was.ID] = append(s.ReviewRoles[was.ID], role)
	}
	return s.put(tx)
}

// revokePartnerRoles closes the account of a partner's user whose role has changed. Staff open it again with the right one.
func (a *Accounts) revokePartnerRoles(tx domain.Tx, e revocation.Effect) error {
	later, err := decodeSays[laterRoles](e.Says)
	if err != nil {
		return err
	}
	row, err := getAccount(partnerTx{tx}, domain.UserID(e.ID))
	if err != nil {
		return err
	}
	if row.Disabled || slices.Equal(later.narrow(row.User).Roles, row.Roles) {
		return nil
	}
	list, now := entranceList{facts: a.facts}, a.clock().UTC()
	if err := list.shutOut(row.ID, func(row *account) { row.Disabled, row.Left = true, now })(partnerTx{tx}); err != nil {
		return err
	}
	return a.recordRepetition(tx, "partner-account:"+row.Login)
}

// readDuty lists who is on duty, as JSON.
func readDuty(tx domain.Tx, _ revocation.Effect) (says string, known bool, _ error) {
	var d Duty
	known, err := dutyRow.Get(tx, &d)
	if !known {
		return "", false, err
	}
	return encodeSays(append([]domain.UserID{}, slices.Sorted(slices.Values(d.Users))...))
}

func (a *Accounts) revokeDuty(tx domain.Tx, e revocation.Effect) error {
	later, err := decodeSays[[]domain.UserID](e.Says)
	if err != nil {
		return err
	}
	d, err := DutyOf(tx)
	if err != nil {
		return err
	}
	before := len(d.Users)
	d.Users = slices.DeleteFunc(d.Users, func(id domain.UserID) bool { return !slices.Contains(later, id) })
	if len(d.Users) == before {
		return nil
	}
	if err := d.Put(tx); err != nil {
		return err
	}
	return a.recordRepetition(tx, dutyRow.ID)
}

// isOnDuty leaves out somebody whose end of duty was heard, and is not carried out yet.
func isOnDuty(tx domain.Tx, user domain.UserID) (bool, error) {
	d, err := DutyOf(tx)
	if !slices.Contains(d.Users, user) {
		return false, err
	}
	says, err := revocation.PendingOf(tx, revocation.Subject(dutyTopic, dutyRow.ID))
	return says == "" || strings.Contains(says, string(user)), err
}

// laterPlace is what the revocation of a changed place in a team says, as JSON.
type laterPlace struct {
	As     string    `json:"as"` // one of TeamParts
	Until  time.Time `json:"until,omitzero"`
	Narrow bool      `json:"narrow,omitempty"`
	Guest  bool      `json:"guest,omitempty"`
}

// readTeamPlace says nothing of the first place that an account has in a team, because that has replaced none.
func readTeamPlace(tx domain.Tx, e revocation.Effect) (says string, known bool, _ error) {
	m, isMember, err := teamMemberOf(tx, domain.UserID(e.ID), domain.CaseID(e.Owner))
	if !isMember {
		return "", false, err
	}
	earlier, err := PastTeamsTable.WithPrefix(tx, e.Owner, e.ID+" ")
	if len(earlier) == 0 {
		return "", false, err
	}
	return encodeSays(laterPlace{As: m.As, Until: m.Until.UTC(), Narrow: m.Narrow, Guest: m.Guest})
}

// narrow returns m with no more than the record allows. Nothing stays of a place in another profession.
func (later laterPlace) narrow(m TeamMember) (_ TeamMember, stays bool) {
	m.Narrow, m.Guest = m.Narrow || later.Narrow, m.Guest || later.Guest
	if !later.Until.IsZero() && (m.Until.IsZero() || later.Until.Before(m.Until)) {
		m.Until = later.Until
	}
	return m, m.As == later.As
}

// afterPending returns what stays of m after the revocations that were heard, and are not carried out yet.
func (m TeamMember) afterPending(pending revocation.PendingList, id domain.CaseID) (_ TeamMember, stays bool) {
	if pending.Says(table.Teams, string(m.User)) != "" {
		return m, false
	}
	subject := revocation.CaseSubject(teamPlaceTopic, id, string(m.User))
	says := pending.Says(subject.Table, subject.ID)
	if says == "" {
		return m, true
	}
	later, _ := decodeSays[laterPlace](says) // a malformed one names no profession, so nothing stays
	return later.narrow(m)
}

func (a *Accounts) narrowTeamPlace(tx domain.Tx, e revocation.Effect) error {
	later, err := decodeSays[laterPlace](e.Says)
	if err != nil {
		return err
	}
	user, id := domain.UserID(e.ID), domain.CaseID(e.Owner)
	was, isMember, err := teamMemberOf(tx, user, id)
	if !isMember {
		return err
	}
	next, stays := later.narrow(was)
	switch {
	case !stays:
		err = leaveTeam(tx, user, id, a.clock())
	case next == was:
		return nil
	default:
		err = TeamsTable.Put(tx, e.Owner, e.ID, next)
	}
	if err != nil {
		return err
	}
	line := domain.AuditEntry{Via: "node", Case: id, Act: string(domain.Assign), What: "team", Outcome: domain.Done, Why: RepeatedWhy}
	return a.trail.Record(tx, line)
}
