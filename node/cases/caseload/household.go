package caseload

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// Household returns who else moves with a family that is registered as one case. It leaves out members
// who have a linked case of their own, unless that would reveal a confidential one.
func Household(tx domain.Tx, c domain.Case, now time.Time) ([]referral.AccompanyingMember, error) {
	members, err := otherMembers(tx, c, domain.DayOf(now))
	if err != nil || len(members) == 0 {
		return nil, err
	}
	kin, err := KinOf(tx, c.ID, now)
	if err != nil {
		return nil, err
	}
	for _, k := range kin {
		if !c.Covers(k.Case) || k.Case.State == domain.Closed {
			continue
		}
		p, err := domain.PersonOf(tx, k.Case)
		if err != nil {
			return nil, err
		}
		members = slices.DeleteFunc(members, func(m care.HouseholdMember) bool { return feature.SameName(m.Name, p.Name()) })
	}
	var list []referral.AccompanyingMember
	for _, m := range members {
		list = append(list, referral.AccompanyingMember{Sex: m.Sex, AgeBand: personOfMember(m).AgeBand(now)})
	}
	return list, nil
}

func otherMembers(tx domain.Tx, c domain.Case, day domain.Day) ([]care.HouseholdMember, error) {
	rows, err1 := care.RecordsOf(tx, care.MembersTable, c.ID)
	p, err2 := domain.PersonOf(tx, c)
	return care.OthersInFamily(day, p, rows, referral.MaxHousehold), cmp.Or(err1, err2)
}

// personOfMember lets the rules about sex and age apply to a member.
func personOfMember(m care.HouseholdMember) domain.Person {
	var p domain.Person
	if m.Sex != "" {
		p.Claims = append(p.Claims, domain.IdentityDetail{Kind: domain.DetailSex, Value: m.Sex, Standing: domain.Stated})
	}
	if m.Born != 0 {
		p.Claims = append(p.Claims, domain.IdentityDetail{Kind: domain.DetailBorn, Value: strconv.Itoa(m.Born), Standing: domain.Stated})
	}
	return p
}

// checkFamilyBeds returns the places of the further beds of an admission, in words. The family may
// share the person's house. A bed in another house must suit one of its members.
func (f *caseTx) checkFamilyBeds(in care.Admission, home care.Dormitory) ([]string, error) {
	if len(in.FurtherBeds()) == 0 {
		return nil, nil
	}
	members, err := otherMembers(f.tx, f.c, f.day(f.now))
	if err != nil {
		return nil, err
	}
	var faults domain.Checker
	if len(in.FurtherBeds()) > len(members) {
		faults.Addf("familyBeds", "are more than the %d other members of this family; record the members in the case first", len(members))
		return nil, domain.JoinFieldErrors(faults...)
	}
	var places []string
	for i, id := range in.FurtherBeds() {
		dormitory, bed, err := dormitoryOfBed(f.tx, id)
		if err != nil {
			return nil, err
		}
		if err := checkBedIsFree(f.tx, bed); err != nil {
			return nil, err
		}
		suits := func(m care.HouseholdMember) bool {
			return len(dormitory.Suits(personOfMember(m), f.now.In(f.cfg.Zone))) == 0
		}
		switch {
		case id == in.Bed || slices.Contains(in.FurtherBeds()[:i], id):
			faults.Addf("familyBeds", "the bed %s is chosen twice", bed.Name)
		case dormitory.ID != home.ID && !slices.ContainsFunc(members, suits):
			faults.Addf("familyBeds", "the bed %s is in a house that suits nobody of this family", bed.Name)
		}
		places = append(places, placeOfBed(dormitory, bed))
	}
	return places, domain.JoinFieldErrors(faults...)
}
