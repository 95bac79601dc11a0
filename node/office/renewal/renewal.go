// Package renewal lists what ends on a date unless somebody renews it, such as grants, keys and agreements.
//
// Package tasklist makes the reminders from this list. To add something, give it a row in [Sources] and a kind of task.
// A test in node/tests/architecture fails for a stored end date that is neither read here nor exempt.
package renewal

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/partnerapp"
)

// A Source reads all expiries of one kind.
type Source struct {
	Kind  expiry.Kind
	Right domain.Action // of whoever renews; "": only the holder can
	Role  domain.Role   // who is reminded first

	read func(reader) ([]expiry.Expiry, error)
}

// Sources has one row for each kind.
var Sources = []Source{
	{expiry.Grant, domain.GrantSecrecy, domain.Head, reader.grants},
	{expiry.ProgramKey, partnerapp.Right, domain.Head, reader.programKeys},
	{expiry.Token, "", "", reader.tokens},
	{expiry.Agreement, domain.SetUp, domain.Supervisor, reader.agreements},
	{expiry.Accreditation, domain.SetUp, domain.Supervisor, reader.accreditations},
	{expiry.Certificate, domain.WriteReport, domain.Supervisor, reader.certificates},
	{expiry.Assignment, domain.SetDuty, domain.Supervisor, reader.assignments},
	{expiry.Delegation, domain.Offer, domain.Head, reader.delegations},
}

// Read returns the expiries, also those of the past: it does not depend on the time.
func (s Source) Read(tx domain.Tx, zone *time.Location) ([]expiry.Expiry, error) {
	staff, err := access.StaffOf(tx)
	if err != nil {
		return nil, err
	}
	r := reader{tx: tx, zone: zone, active: map[domain.UserID]domain.User{}}
	for _, m := range staff {
		if !m.Disabled {
			r.active[m.ID] = m.User
		}
	}
	list, err := s.read(r)
	for i := range list {
		list[i].Kind = s.Kind
	}
	return slices.DeleteFunc(list, func(e expiry.Expiry) bool { return e.Ends.IsZero() }), err
}
