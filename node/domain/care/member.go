package care

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// PartMembers is the part of care with the members of a household or community.
const PartMembers = "members"

// Whom a case is for, in the words of the list of categories.
const (
	ForPerson    = "person"
	ForFamily    = "family"
	ForCommunity = "community"
)

const (
	roleResident    = "resident"
	maxPeopleInLine = 10_000
)

// MemberRoles are what somebody is in a household. A resident belongs to a community.
var MemberRoles = []string{"head", "spouse", "child", "parent", "relative", roleResident}

// A HouseholdMember belongs to the household or community that a case is for. It never says
// whether the member has a case, too: every reader of the household would learn that.
type HouseholdMember struct {
	Name    string     `json:"name"`
	Role    string     `json:"role" enum:"head,spouse,child,parent,relative,resident"`
	Sex     string     `json:"sex,omitempty" doc:"L or P"`
	Born    int        `json:"born,omitempty" doc:"The year"`
	Persons int        `json:"persons,omitempty" doc:"How many the line stands for, if more than one"`
	Need    string     `json:"need,omitempty"`
	Since   domain.Day `json:"since" doc:"Served with the household from this day"`
	Until   domain.Day `json:"until,omitempty" doc:"The first day on which they no longer belong to it"`
}

var MembersTable = stored.Table[Record[HouseholdMember]]{Name: table.Members}

// Check returns what is wrong with m.
func (m HouseholdMember) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("name", m.Name, domain.MaxValue)
	f.OneOf("role", m.Role, MemberRoles...)
	f.OneOfOrEmpty("sex", m.Sex, "L", "P")
	f.Text("need", m.Need, domain.MaxValue)
	f.NeedDay("since", m.Since)
	f.Day("until", m.Until)
	f.InOrder("until", m.Since, m.Until)
	if m.Born != 0 && (m.Born < 1900 || m.Since.Valid() && m.Born > m.Since.In(time.UTC).Year()) {
		f.Addf("born", "is not a possible year of birth")
	}
	if m.Persons < 0 || m.Persons > maxPeopleInLine {
		f.Addf("persons", "must lie between 0 and %d", maxPeopleInLine)
	}
	return f
}

// BelongsOn reports whether m is a member on a day.
func (m HouseholdMember) BelongsOn(day domain.Day) bool {
	return m.Since <= day && (m.Until == "" || day < m.Until)
}

// HouseholdOn returns whom a case with these categories and members is for on a day, and how
// many members it has. Members make a case of any category that of a family or community.
func HouseholdOn(day domain.Day, ppks []string, members []Record[HouseholdMember]) (unit string, people int) {
	var units []string
	if len(ppks) > 0 {
		main, _ := domain.CategoryOf(ppks[0])
		units = append(units, main.Unit)
	}
	var counted []HouseholdMember
	for _, r := range members {
		if !r.Data.BelongsOn(day) || slices.ContainsFunc(counted, r.Data.isSameAs) {
			continue
		}
		counted = append(counted, r.Data)
		people += max(r.Data.Persons, 1)
		if r.Data.Role == roleResident {
			units = append(units, ForCommunity)
		}
	}
	switch {
	case slices.Contains(units, ForCommunity):
		return ForCommunity, people
	case people > 0 || slices.Contains(units, ForFamily):
		return ForFamily, people
	}
	return ForPerson, 0
}
